import { MoldauError } from '@moldau/core';
import { KeyReader } from './key-reader.ts';
import { MessageCodec } from './message-codec.ts';
import { MessageReader } from './message-reader.ts';
import { MessageWriter } from './message-writer.ts';
import { completed, type Fields, type Message, type MessageInput } from './schema.ts';

/** The key and value schemas of one record type in an internal topic. */
export interface RecordKind<Key extends Fields = Fields, Value extends Fields = Fields> {
  readonly id: number;
  /** The type IDs under which older Kafka releases wrote the same record. */
  readonly legacyIds: readonly number[];
  readonly key: MessageCodec<Key>;
  readonly value: MessageCodec<Value>;
  /** The latest value version that can be read. */
  readonly version: number;
  /** Chooses the version to write, because some fields exist only in an older version. */
  versionOf(value: Message<Value>): number;
}

type Table = { readonly [Type in string]: RecordKind };
type KeyOf<Kind> = Kind extends RecordKind<infer Key, Fields> ? Key : never;
type ValueOf<Kind> = Kind extends RecordKind<Fields, infer Value> ? Value : never;

/** A record whose value is null is a tombstone, which deletes the key. */
export type RecordOf<Kinds extends Table, Type extends keyof Kinds = keyof Kinds> = {
  [Each in Type]: {
    readonly type: Each;
    readonly key: Message<KeyOf<Kinds[Each]>>;
    readonly value: Message<ValueOf<Kinds[Each]>> | null;
  };
}[Type];

export function recordKind<Key extends Fields, Value extends Fields>(kind: {
  readonly id: number;
  readonly legacyIds?: readonly number[];
  readonly key: Key;
  readonly value: Value;
  readonly version: number;
  /** The first version of the value that has tagged fields. */
  readonly flexibleFrom: number;
  readonly versionOf?: (value: Message<Value>) => number;
}): RecordKind<Key, Value> {
  const { id, legacyIds = [], version, versionOf = () => version } = kind;
  const key = new MessageCodec(kind.key, undefined);
  return { id, legacyIds, key, value: new MessageCodec(kind.value, kind.flexibleFrom), version, versionOf };
}

/** The codec for one internal topic. Each key starts with an int16 type ID, and each value with an int16 version. */
export class CoordinatorRecords<Kinds extends Table> {
  readonly #kinds: Kinds;
  readonly #typesById = new Map<number, string>();

  constructor(kinds: Kinds) {
    this.#kinds = kinds;
    for (const [type, { id, legacyIds }] of Object.entries(kinds))
      for (const each of [id, ...legacyIds]) this.#typesById.set(each, type);
  }

  /** Builds a record, with defaults for omitted fields. Without a value, the record is a tombstone. */
  make<Type extends keyof Kinds & string>(
    type: Type,
    key: MessageInput<KeyOf<Kinds[Type]>>,
    value: MessageInput<ValueOf<Kinds[Type]>> | null = null,
  ): RecordOf<Kinds, Type> {
    const kind = this.#kinds[type]!;
    const made = { type, key: completed(kind.key.fields, key), value: value && completed(kind.value.fields, value) };
    return made as unknown as RecordOf<Kinds, Type>;
  }

  encode(record: RecordOf<Kinds>): { readonly key: Buffer; readonly value: Buffer | null } {
    const kind = this.#kinds[record.type]!;
    const key = encodePart(kind.id, kind.key, 0, record.key);
    if (record.value === null) return { key, value: null };
    const version = kind.versionOf(record.value);
    return { key, value: encodePart(version, kind.value, version, record.value) };
  }

  /**
   * Returns undefined for a record type that this release does not know. Throws INVALID_REQUEST for a malformed record,
   * and UNSUPPORTED_VERSION for an unknown version of a known type, because skipping it would leave partial state.
   */
  decode(key: Buffer | null, value: Buffer | null): RecordOf<Kinds> | undefined {
    const keyReader = new KeyReader(key ?? Buffer.alloc(0));
    const id = keyReader.int16();
    const type = this.#typesById.get(id);
    if (type === undefined) return undefined;
    const kind = this.#kinds[type]!;
    const decodedKey = kind.key.read(keyReader, 0);
    if (value === null) return { type, key: decodedKey, value } as unknown as RecordOf<Kinds>;
    const reader = new MessageReader(value);
    const version = reader.int16();
    if (version < 0 || version > kind.version)
      throw new MoldauError(
        'UNSUPPORTED_VERSION',
        `cannot read ${type} record version ${version}: the latest supported version is ${kind.version}`,
      );
    return { type, key: decodedKey, value: kind.value.read(reader, version) } as unknown as RecordOf<Kinds>;
  }
}

function encodePart(prefix: number, codec: MessageCodec, version: number, message: Message<Fields>): Buffer {
  const writer = new MessageWriter(128);
  writer.int16(prefix);
  codec.write(writer, version, message);
  return writer.finish();
}
