// Converts options between a `.proto` file's spelling and a descriptor, by way of Protobuf's text format.

import { clone, type DescExtension, type DescField, type DescMessage, type Registry } from '@bufbuild/protobuf';
import { mergeFromText, toText } from '@bufbuild/protobuf/txtpb';
import type { UninterpretedOption } from '@bufbuild/protobuf/wkt';
import { getOrCreate } from '@moldau/core';
import { invalid } from '../shapes.ts';
import { type Element, explained, NO_EDITIONS, type Options, optionsTypeOf, type WithOptions } from './descriptors.ts';

interface Extensions {
  readonly registry: Registry;
  find(name: string): DescExtension | undefined;
}

/** Gathers options such as `(a).b = 1` and `(a).c = 2` into one message. */
class MessageText {
  readonly fields: string[] = [];
  readonly children = new Map<string, MessageText>();

  toString(): string {
    return [...this.fields, ...Array.from(this.children, ([name, child]) => `${name} { ${child} }`)].join(' ');
  }
}

export function optionNameOf({ name }: UninterpretedOption): string {
  return name.map(({ namePart, isExtension }) => (isExtension ? `(${namePart})` : namePart)).join('.');
}

/** Gives values to the options whose definitions are known. The others stay uninterpreted. */
export function interpretOptions({ proto, name }: Element, extensions?: Extensions): void {
  if (!proto.options?.uninterpretedOption.length) return;
  const type = optionsTypeOf(proto);
  const options = clone(type, proto.options) as Options; // the ranges of one `extensions` statement share theirs
  const root = new MessageText();
  options.uninterpretedOption = options.uninterpretedOption.filter((option) => !add(option, root, type, extensions));
  explained(`an option of ${name || 'the file'} is invalid`, () =>
    mergeFromText(type, options, String(root), { registry: extensions?.registry }),
  );
  proto.options = options;
}

function add(option: UninterpretedOption, root: MessageText, type: DescMessage, extensions?: Extensions): boolean {
  if (/^features\b/.test(optionNameOf(option))) invalid(NO_EDITIONS);
  const path: (DescField | DescExtension)[] = [];
  for (const { namePart, isExtension } of option.name) {
    const fields = (path.length === 0 ? type : path.at(-1)!.message)?.fields;
    const field = isExtension ? extensions?.find(namePart) : fields?.find(({ name }) => name === namePart);
    if (field === undefined) return false;
    path.push(field);
  }
  const names = path.map((field) => (field.kind === 'extension' ? `[${field.typeName}]` : field.name));
  const value = option.aggregateValue;
  const isMessage = path.at(-1)!.fieldKind === 'message' && value.startsWith('{');
  const text = isMessage ? value.slice(1, -1) : `${names.pop()}: ${value}`;
  names.reduce((parent, name) => getOrCreate(parent.children, name, () => new MessageText()), root).fields.push(text);
  return true;
}

/** Returns each option as `name = value`, in an order that does not depend on the source. */
export function printOptions(proto: WithOptions, registry: Registry): string[] {
  if (proto.options === undefined) return [];
  const type = optionsTypeOf(proto);
  const known: Options = Object.assign(clone(type, proto.options), { uninterpretedOption: [] });
  const lines = toText(type, known, { registry, printUnknownFields: true }).split('\n').values();
  return [
    ...entriesOf(lines, type, registry).map(([name, value]) => `${name.replace(/\[(.*)]/, '(.$1)')} = ${value}`),
    ...proto.options.uninterpretedOption.map((option) => `${optionNameOf(option)} = ${option.aggregateValue}`),
  ];
}

/** Consumes the lines of one message. It sorts the entries of maps, which compilers write in any order. */
function entriesOf(lines: Iterator<string>, type: DescMessage | undefined, registry: Registry): [string, string][] {
  const values = new Map<string, string[]>();
  const fieldOf = (name: string) =>
    name.startsWith('[') ? registry.getExtension(name.slice(1, -1)) : type?.fields.find((field) => field.name === name);
  for (;;) {
    const [, name, value = ''] = /^ *(\S+?):? (.*)$/s.exec(lines.next().value ?? '') ?? [];
    if (name === undefined) break;
    if (/^\d/.test(name)) invalid(`an option uses field ${name} of ${type?.typeName}, which no import defines`);
    const field = fieldOf(name);
    const inner = field?.fieldKind === 'map' ? registry.getMessage(field.proto.typeName.slice(1)) : field?.message;
    const entries = value === '{' && entriesOf(lines, inner, registry).map((entry) => entry.join(': '));
    getOrCreate(values, name, () => []).push(entries ? `{ ${entries.join(', ')} }` : value);
  }
  return [...values].flatMap(([name, list]) =>
    (fieldOf(name)?.fieldKind === 'map' ? list.sort() : list).map((value): [string, string] => [name, value]),
  );
}
