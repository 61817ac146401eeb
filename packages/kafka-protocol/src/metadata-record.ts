import { MoldauError } from '@moldau/core';
import type { MessageCodec } from './message-codec.ts';
import { MessageReader } from './message-reader.ts';
import { MessageWriter } from './message-writer.ts';
import { metadataRecordTable } from './metadata-record-table.ts';
import { completed, type Fields, type Message, type MessageInput } from './schema.ts';

type Table = typeof metadataRecordTable;
type FieldsOf<Type extends MetadataRecordType> = Table[Type]['codec']['fields'];

/** The name of a record type, such as 'TopicRecord' or 'PartitionRecord'. */
export type MetadataRecordType = keyof Table;

/** A metadata record of one type, with all of its fields. */
export type MetadataRecordOf<Type extends MetadataRecordType> = { readonly type: Type } & Message<FieldsOf<Type>>;

/** A record of the metadata log, discriminated by `type`. */
export type MetadataRecord = { [Type in MetadataRecordType]: MetadataRecordOf<Type> }[MetadataRecordType];

/**
 * Builds a record, with defaults for omitted fields. Example:
 * `metadataRecord('PartitionChangeRecord', { partitionId, topicId, isr })`.
 */
export function metadataRecord<Type extends MetadataRecordType>(
  type: Type,
  fields: MessageInput<FieldsOf<Type>>,
): MetadataRecordOf<Type> {
  const schema: Fields = metadataRecordTable[type].codec.fields;
  return { type, ...completed(schema, fields) } as MetadataRecordOf<Type>;
}

/** Each record starts with this frame version, its type ID and its own version. */
const FRAME_VERSION = 1;

interface Kind {
  readonly type: string;
  readonly id: number;
  readonly version: number;
  readonly codec: MessageCodec;
}

const kinds: readonly Kind[] = Object.entries(metadataRecordTable).map(([type, entry]) => ({ type, ...entry }));
const kindsByType = new Map(kinds.map((kind) => [kind.type, kind]));
const kindsById = new Map(kinds.map((kind) => [kind.id, kind]));

/** Encodes a metadata record as the value of a log record. */
export function encodeMetadataRecord(record: MetadataRecord): Buffer {
  const kind = kindsByType.get(record.type)!;
  const writer = new MessageWriter(128);
  writer.unsignedVarint(FRAME_VERSION);
  writer.unsignedVarint(kind.id);
  writer.unsignedVarint(kind.version);
  kind.codec.write(writer, kind.version, record);
  return writer.finish();
}

/**
 * Decodes the value of a log record. Throws a MoldauError: UNSUPPORTED_VERSION for a record from a newer release, which
 * must not be skipped, and INVALID_REQUEST for a malformed one.
 */
export function decodeMetadataRecord(value: Buffer): MetadataRecord {
  const reader = new MessageReader(value);
  const frame = reader.unsignedVarint();
  const id = reader.unsignedVarint();
  const version = reader.unsignedVarint();
  const kind = kindsById.get(id);
  if (frame !== FRAME_VERSION || kind === undefined || version > kind.version) {
    throw new MoldauError(
      'UNSUPPORTED_VERSION',
      `cannot read an unsupported metadata record: type ${id}, version ${version}, frame version ${frame}`,
    );
  }
  return { type: kind.type, ...kind.codec.read(reader, version) } as MetadataRecord;
}
