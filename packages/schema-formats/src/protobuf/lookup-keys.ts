import { clearField, isMessage, type Registry, toBinary } from '@bufbuild/protobuf';
import * as wkt from '@bufbuild/protobuf/wkt';
import type { LookupKeys } from '../shapes.ts';
import { elementsOf, has, isInOneof, type WithOptions } from './descriptors.ts';
import { decodeFile, isText, type LinkedFile } from './linker.ts';
import { printOptions } from './options.ts';
import { TextPrinter } from './text-printer.ts';

type Field = wkt.FieldDescriptorProto;
type Message = wkt.DescriptorProto;

/**
 * Other printers move oneofs behind the plain fields, and maps ahead of the nested messages. Confluent's normalization
 * also sorts by number, which gives the less exact keys.
 *
 * Some clients count the entry types of maps in message indexes, if their schema spells those out as a descriptor does.
 * Two such schemas are equivalent only if they agree on these indexes. This registry's own text may stem from one.
 */
export function protobufLookupKeys(linked: LinkedFile, schema: string): LookupKeys {
  const isForeignText = isText(schema) && schema !== new TextPrinter(linked).print().canonical;
  const counted = countedIndexes(linked.file.proto);
  const indexes = isForeignText && !schema.includes('map_entry') ? undefined : counted;
  const outlines = [false, true].map((sorts) => new Outline(linked, sorts).toString());
  return {
    stored: outlines.flatMap((each) => [each, `${each} ${indexes ?? 'uncounted'}`]),
    wanted: indexes === undefined ? outlines : outlines.flatMap((each) => [`${each} ${indexes}`, `${each} uncounted`]),
    imported: `${outlines[0]} ${counted}`,
  };
}

/**
 * Removes from a descriptor what Karapace loses when it stores one as text. Defaults and extension fields stay, because
 * they change how a record is decoded.
 */
export function withoutAnnotations(descriptor: string): string {
  const file = decodeFile(descriptor);
  const isData = ({ extendee }: Field) => !extendee.startsWith('.google.protobuf.');
  [file.service, file.extension] = [[], file.extension.filter(isData)];
  if (file.options) file.options.$unknown = undefined;
  for (const { proto } of elementsOf(file).slice(1)) {
    if (isMessage(proto, wkt.DescriptorProtoSchema))
      [proto.extensionRange, proto.extension] = [[], proto.extension.filter(isData)];
    if (isMessage(proto, wkt.EnumDescriptorProtoSchema)) [proto.reservedRange, proto.reservedName] = [[], []];
    if (isMessage(proto, wkt.FieldDescriptorProtoSchema))
      clearField(proto, wkt.FieldDescriptorProtoSchema.field.jsonName);
    const keepsOptions =
      isMessage(proto, wkt.DescriptorProtoSchema) || isMessage(proto, wkt.EnumValueDescriptorProtoSchema);
    if (keepsOptions && proto.options) proto.options.$unknown = undefined;
    else proto.options = undefined;
  }
  return Buffer.from(toBinary(wkt.FileDescriptorProtoSchema, file)).toString('base64');
}

/** A nested message that is the type of a field is taken for a part of records, which no message index names. */
function countedIndexes(file: wkt.FileDescriptorProto): string {
  const messages = elementsOf(file).flatMap(({ proto, name }) =>
    isMessage(proto, wkt.DescriptorProtoSchema) ? { message: proto, name } : [],
  );
  const fieldTypes = new Set(messages.flatMap(({ message }) => message.field.map(({ typeName }) => typeName)));
  const indexesIn = (scope: string, types: readonly Message[]): string[] =>
    types.flatMap(({ name, nestedType }, index) => {
      const inner = indexesIn(`${scope}.${name}`, nestedType);
      return inner.length === 0 && fieldTypes.has(`${scope}.${name}`) ? [] : `${name}=${index}(${inner})`;
    });
  return indexesIn(file.package && `.${file.package}`, file.messageType).join();
}

/** Describes a file without the orders that printers change. Messages keep theirs, because records name them by index. */
class Outline {
  readonly #file: wkt.FileDescriptorProto;
  readonly #registry: Registry;
  readonly #sorts: boolean;

  constructor({ file, registry }: LinkedFile, sorts: boolean) {
    this.#file = file.proto;
    this.#registry = registry;
    this.#sorts = sorts;
  }

  toString(): string {
    const file = this.#file;
    const open = new Set(file.publicDependency);
    const services = file.service.map((service) => [
      this.#head(service),
      service.method.map((each) => [
        this.#head(each),
        [each.clientStreaming, each.inputType, each.serverStreaming, each.outputType],
      ]),
    ]);
    return JSON.stringify([
      [this.#sorts, file.syntax, file.package, printOptions(file, this.#registry)],
      file.dependency.map((path, index) => `${path} ${open.has(index)}`).sort(),
      file.messageType.map((message) => this.#message(message)),
      file.enumType.map((type) => this.#enum(type)),
      this.#extensions(file.extension),
      services,
    ]);
  }

  #head(proto: WithOptions & { name?: string }): unknown {
    return [proto.name, printOptions(proto, this.#registry)];
  }

  #message(message: Message): unknown {
    const fields = this.#ordered(message.field);
    const oneofs = Map.groupBy(fields.filter(isInOneof), ({ oneofIndex }) => message.oneofDecl[oneofIndex]!);
    const { entries = [], others = [] } = Object.groupBy(message.nestedType, ({ options }) =>
      options?.mapEntry ? 'entries' : 'others',
    );
    return [
      this.#head(message),
      fields.filter((field) => !isInOneof(field)).map((field) => this.#field(field)),
      [...oneofs].map(([oneof, members]) => [this.#head(oneof), members.map((field) => this.#field(field))]),
      entries.sort((one, other) => (one.name < other.name ? -1 : 1)).map((entry) => this.#message(entry)),
      others.map((nested) => this.#message(nested)),
      message.enumType.map((type) => this.#enum(type)),
      this.#extensions(message.extension),
      message.extensionRange.map((range) => `${range.start} ${range.end} ${this.#head(range)}`).sort(),
      reservationsOf(message),
    ];
  }

  #field(field: Field): unknown {
    const { number, label, proto3Optional, type, typeName, jsonName, extendee } = field;
    const value = has(field, 'defaultValue') ? field.defaultValue : null;
    return [this.#head(field), number, label, proto3Optional, type, typeName, jsonName, extendee, value];
  }

  #extensions(fields: readonly Field[]): string[] {
    return fields.map((field) => JSON.stringify(this.#field(field))).sort();
  }

  /** The first value is the default. Of the names for one number, the first is decoded, and the sort is stable. */
  #enum(type: wkt.EnumDescriptorProto): unknown {
    const values = this.#ordered(type.value).map((value) => [this.#head(value), value.number]);
    return [this.#head(type), this.#file.syntax === 'proto3' ? 0 : type.value[0]?.number, values, reservationsOf(type)];
  }

  #ordered<Item extends { number: number }>(items: readonly Item[]): readonly Item[] {
    return this.#sorts ? items.toSorted((one, other) => one.number - other.number) : items;
  }
}

function reservationsOf({ reservedRange, reservedName }: Message | wkt.EnumDescriptorProto): string[] {
  return [...reservedRange.map(({ start, end }) => `${start} ${end}`), ...reservedName].sort();
}
