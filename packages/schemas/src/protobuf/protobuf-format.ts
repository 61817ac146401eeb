import type * as Runtime from '@bufbuild/protobuf';
import type * as WellKnown from '@bufbuild/protobuf/wkt';
import { andThen } from '@moldau/client/internal';
import { getOrCreate, invalidConfig } from '@moldau/core';
import type { SchemaSource } from '@moldau/schema-formats/shapes';
import type { CodecFormat } from '../registry-codec.ts';
import type { LocalReference, LocalSchema } from '../registry-contract.ts';
import {
  type FileOutline,
  messageNameAt,
  outlineOf,
  readIndexes,
  spellsOutMapEntries,
  writeIndexes,
} from './message-indexes.ts';
import type { ProtobufSchema } from './protobuf-schema.ts';

/** Registries and Confluent's clients know these files without a reference. */
export const BUILT_IN_IMPORT = /^(?:google\/protobuf|google\/type|confluent)\//;

export function protobufFormat<Value>(
  load: (module: string) => unknown,
  schema: ProtobufSchema<Value>,
): CodecFormat<Value> {
  const { fromBinary, toBinary, isMessage } = load('@bufbuild/protobuf') as typeof Runtime;
  const { FileDescriptorProtoSchema } = load('@bufbuild/protobuf/wkt') as typeof WellKnown;
  const type = schema as Runtime.DescMessage;
  if (type?.kind !== 'message' || type.file?.proto === undefined)
    throw invalidConfig(
      'schemas.protobuf() needs the schema of a message',
      'pass one of protoc-gen-es 2, such as OrderSchema',
    );
  const afterId = writeIndexes(indexesOf(type));
  const outlines = new WeakMap<SchemaSource, FileOutline>();
  const outline = (source: SchemaSource): FileOutline => {
    const { schemaType, schema: text } = source;
    if (schemaType !== 'PROTOBUF') throw new TypeError(`the record's schema is ${schemaType}, not PROTOBUF`);
    if (!outlines.has(source))
      outlines.set(
        source,
        /[;{]/.test(text) ? outlineOf(text) : fromBinary(FileDescriptorProtoSchema, Buffer.from(text, 'base64')),
      );
    return outlines.get(source)!;
  };
  const read = (data: Buffer) => fromBinary(type, data) as Value;
  return {
    ...localSchemaOf(type.file, (proto) => toBinary(FileDescriptorProtoSchema, proto)),
    message: type.typeName,
    afterId,
    problemWith(text) {
      const name = spellsOutMapEntries(text) ? messageNameAt(outlineOf(text), indexesOf(type)) : type.typeName;
      if (name === type.typeName) return undefined;
      return `Java's clients read a record of ${type.typeName} as ${name}, because the text spells out the entry type of a map ahead of it; use a top-level message for records`;
    },
    encode(value) {
      if (isMessage(value, type)) return toBinary(type, value);
      throw new TypeError(`the value is not a message ${type.typeName}: make it with create() of @bufbuild/protobuf`);
    },
    decode(payload, _, writer) {
      if (writer === undefined) return read(payload);
      if (afterId.every((byte, index) => payload[index] === byte)) return read(payload.subarray(afterId.length));
      const { indexes, data } = readIndexes(payload);
      // Only the writer's schema distinguishes another message from this one at another position.
      return andThen(writer(), (source) => {
        const name = messageNameAt(outline(source), indexes);
        if (name === type.typeName) return read(data);
        throw new TypeError(`the record holds ${name ?? `an unknown message [${indexes}]`}, not ${type.typeName}`);
      });
    },
  };
}

function indexesOf(type: Runtime.DescMessage): number[] {
  const { parent, file } = type;
  return parent ? [...indexesOf(parent), parent.nestedMessages.indexOf(type)] : [file.messages.indexOf(type)];
}

function localSchemaOf(
  root: Runtime.DescFile,
  serialize: (file: WellKnown.FileDescriptorProto) => Uint8Array,
): LocalSchema {
  const imports = new Map<Runtime.DescFile, LocalReference>();
  const reference = (file: Runtime.DescFile) =>
    getOrCreate(imports, file, () => ({ ...describe(file), name: file.proto.name, subject: file.proto.name }));
  const describe = ({ proto, dependencies }: Runtime.DescFile): LocalSchema => {
    const [schema, reordered] = [proto, { ...proto, messageType: proto.messageType.map(withMapsFirst) }].map((each) =>
      Buffer.from(serialize(each)).toString('base64'),
    );
    return {
      schemaType: 'PROTOBUF',
      schema: schema!,
      ...(reordered !== schema && { reordered }),
      references: dependencies.filter(({ name }) => !BUILT_IN_IMPORT.test(name)).map(reference),
    };
  };
  return describe(root);
}

/**
 * Java's clients and Karapace print maps ahead of nested messages. A registry must treat that as another descriptor,
 * because Python's message indexes count the entry types of maps. Those of this codec do not, so it can use either.
 */
function withMapsFirst(message: WellKnown.DescriptorProto): WellKnown.DescriptorProto {
  const rank = ({ options }: WellKnown.DescriptorProto) => (options?.mapEntry ? 0 : 1);
  return { ...message, nestedType: message.nestedType.map(withMapsFirst).sort((a, b) => rank(a) - rank(b)) };
}
