import type { Registry } from '@bufbuild/protobuf';
import type * as wkt from '@bufbuild/protobuf/wkt';
import { INT32_MAX } from '@moldau/core';
import {
  FIELD_NUMBER_MAX,
  has,
  isInOneof,
  jsonNameOf,
  Label,
  mapEntryNameOf,
  Type,
  type WithOptions,
} from './descriptors.ts';
import type { LinkedFile } from './linker.ts';
import { defaultLiteralOf, quoted } from './literals.ts';
import { printOptions } from './options.ts';

type Field = wkt.FieldDescriptorProto;
type Message = wkt.DescriptorProto;
/** The maps and groups among some fields, with the types that they declare. */
type InlineTypes = ReadonlyMap<Field, Message>;

const typeOf = (field: Field) => field.typeName || Type[field.type].toLowerCase();

/** Prints a `.proto` file that compiles to the same descriptor. */
export class TextPrinter {
  readonly #file: wkt.FileDescriptorProto;
  readonly #registry: Registry;
  #text = '';
  #indent = '';

  constructor({ file, registry }: LinkedFile) {
    this.#file = file.proto;
    this.#registry = registry;
  }

  /** Options are always sorted, because a descriptor does not record their order. */
  print(): { canonical: string; normalized: string } {
    const file = this.#file;
    for (const option of printOptions(file, this.#registry)) this.#line(`option ${option};`);
    this.#members(file.package && `.${file.package}`, {
      ...file,
      nestedType: file.messageType,
      field: [],
      oneofDecl: [],
    });
    for (const service of file.service) this.#service(service);
    const [open, weak] = [new Set(file.publicDependency), new Set(file.weakDependency)];
    const imports = file.dependency.map(
      (path, index) => `import ${open.has(index) ? 'public ' : ''}${weak.has(index) ? 'weak ' : ''}${quoted(path)};\n`,
    );
    const head = `syntax = "${file.syntax || 'proto2'}";\n${file.package && `package ${file.package};\n`}`;
    const whole = (lines: string[]) => [head, lines.join(''), this.#text].filter(Boolean).join('\n');
    return { canonical: whole(imports), normalized: whole(imports.toSorted()) };
  }

  #line(text: string): void {
    this.#text += `${this.#indent}${text}\n`;
  }

  #block(head: string, owner: WithOptions | undefined, body?: () => void): void {
    this.#line(`${head} {`);
    this.#indent += '  ';
    if (owner) for (const option of printOptions(owner, this.#registry)) this.#line(`option ${option};`);
    body?.();
    this.#indent = this.#indent.slice(2);
    this.#line('}');
  }

  #brackets(owner: WithOptions, first: readonly string[] = []): string {
    const options = [...first, ...printOptions(owner, this.#registry)];
    return options.length === 0 ? '' : ` [${options.join(', ')}]`;
  }

  #message(head: string, scope: string, message: Message): void {
    this.#block(head, message, () => {
      this.#members(scope, message);
      for (const range of message.extensionRange)
        this.#line(`extensions ${span(range.start, range.end - 1, FIELD_NUMBER_MAX)}${this.#brackets(range)};`);
      this.#reserved(message, FIELD_NUMBER_MAX, 1);
    });
  }

  #reserved({ reservedRange, reservedName }: Message | wkt.EnumDescriptorProto, max: number, beyond: 0 | 1): void {
    const ranges = reservedRange.map(({ start, end }) => span(start, end - beyond, max));
    for (const list of [ranges, reservedName.map(quoted)])
      if (list.length > 0) this.#line(`reserved ${list.join(', ')};`);
  }

  /** Maps and groups declare nested types, so fields and messages are interleaved to keep each type at its index. */
  #members(
    scope: string,
    parent: Pick<Message, 'field' | 'extension' | 'nestedType' | 'enumType' | 'oneofDecl'>,
  ): void {
    const queues = [parent.field, parent.extension].map((fields) => {
      const inline = inlineTypes(scope, fields, parent.nestedType);
      const statements = Map.groupBy(fields, (field) => (isInOneof(field) ? field.oneofIndex : field)).values();
      return { inline, statements, types: new Set(inline.values()) };
    });
    const printed = new Set<Message | undefined>();
    const print = (fields: Field[], inline: InlineTypes) => {
      const body = () => {
        for (const field of fields) this.#field(field, inline.get(field));
      };
      const oneof = isInOneof(fields[0]!) && parent.oneofDecl[fields[0]!.oneofIndex];
      if (oneof) this.#block(`oneof ${oneof.name}`, oneof, body);
      else if (fields[0]!.extendee) this.#block(`extend ${fields[0]!.extendee}`, undefined, body);
      else body();
      for (const field of fields) printed.add(inline.get(field));
    };
    for (const type of parent.nestedType) {
      const queue = queues.find(({ types }) => types.has(type));
      if (queue === undefined) this.#message(`message ${type.name}`, `${scope}.${type.name}`, type);
      else while (!printed.has(type)) print(queue.statements.next().value!, queue.inline);
    }
    for (const { statements, inline } of queues) for (const fields of statements) print(fields, inline);
    for (const type of parent.enumType) {
      this.#block(`enum ${type.name}`, type, () => {
        for (const value of type.value) this.#line(`${value.name} = ${value.number}${this.#brackets(value)};`);
        this.#reserved(type, INT32_MAX, 0);
      });
    }
  }

  #field(field: Field, inline: Message | undefined): void {
    const options = has(field, 'defaultValue') ? [`default = ${defaultLiteralOf(field)}`] : [];
    if (field.jsonName !== jsonNameOf(field.name)) options.push(`json_name = ${quoted(field.jsonName)}`);
    const tail = `= ${field.number}${this.#brackets(field, options)}`;
    const isImplicit = this.#file.syntax === 'proto3' && field.label === Label.OPTIONAL && !field.proto3Optional;
    const label = isImplicit || isInOneof(field) ? '' : `${Label[field.label].toLowerCase()} `;
    if (inline === undefined) this.#line(`${label}${typeOf(field)} ${field.name} ${tail};`);
    else if (field.type === Type.GROUP) this.#message(`${label}group ${inline.name} ${tail}`, field.typeName, inline);
    else this.#line(`map<${inline.field.map(typeOf).join(', ')}> ${field.name} ${tail};`);
  }

  #service(service: wkt.ServiceDescriptorProto): void {
    this.#block(`service ${service.name}`, service, () => {
      for (const method of service.method) {
        const input = `${method.clientStreaming ? 'stream ' : ''}${method.inputType}`;
        const output = `${method.serverStreaming ? 'stream ' : ''}${method.outputType}`;
        this.#block(`rpc ${method.name}(${input}) returns (${output})`, method);
      }
    });
  }
}

function span(first: number, last: number, max: number): string {
  return first === last ? `${first}` : `${first} to ${last === max ? 'max' : last}`;
}

/** An entry type that `map<>` would rename or move is left out, and is printed as a message with `map_entry`. */
function inlineTypes(scope: string, fields: readonly Field[], types: readonly Message[]): InlineTypes {
  const indexes = new Map(types.map(({ name }, index) => [`${scope}.${name}`, index]));
  const inline = new Map<Field, Message>();
  let last = -1;
  for (const field of fields) {
    const index = indexes.get(field.typeName) ?? -1;
    if (index <= last || !(field.type === Type.GROUP || isPlainMap(field, types[index]!))) continue;
    inline.set(field, types[index]!);
    last = index;
  }
  return inline;
}

function isPlainMap(field: Field, entry: Message): boolean {
  if (!entry.options?.mapEntry || field.label !== Label.REPEATED || entry.name !== mapEntryNameOf(field.name))
    return false;
  if (entry.options.$unknown || entry.field.some(({ options }) => options)) return false;
  return entry.field.map(({ name, number }) => name + number).join() === 'key1,value2';
}
