import { MoldauError } from '@moldau/core';
import { KeyReader } from './key-reader.ts';
import { MessageCodec } from './message-codec.ts';
import { MessageReader } from './message-reader.ts';
import { MessageWriter } from './message-writer.ts';
import { completed, type Fields, type Message, type MessageInput } from './schema.ts';

/** One kind of record in an internal topic: what it is about, and what holds for it. */
export interface RecordKind<Key extends Fields = Fields, Value extends Fields = Fields> {
  readonly id: number;
  /** Numbers under which older releases wrote the same. */
  readonly formerIds: readonly number[];
  readonly key: MessageCodec<Key>;
  readonly value: MessageCodec<Value>;
  /** The newest that can be read. */
  readonly version: number;
  /** The one to write: some facts fit into an older version only. */
  versionOf(value: Message<Value>): number;
}

type Table = { readonly [Type in string]: RecordKind };
type KeyOf<Kind> = Kind extends RecordKind<infer Key, Fields> ? Key : never;
type ValueOf<Kind> = Kind extends RecordKind<Fields, infer Value> ? Value : never;

/** A value of null is a tombstone: nothing holds for the key any more. */
export type RecordOf<Kinds extends Table, Type extends keyof Kinds = keyof Kinds> = {
  [Each in Type]: {
    readonly type: Each;
    readonly key: Message<KeyOf<Kinds[Each]>>;
    readonly value: Message<ValueOf<Kinds[Each]>> | null;
  };
}[Type];

export function recordKind<Key extends Fields, Value extends Fields>(kind: {
  readonly id: number;
  readonly formerIds?: readonly number[];
  readonly key: Key;
  readonly value: Value;
  readonly version: number;
  /** The first version of the value with tagged fields. */
  readonly flexibleFrom: number;
  readonly versionOf?: (value: Message<Value>) => number;
}): RecordKind<Key, Value> {
  const { id, formerIds = [], version, versionOf = () => version } = kind;
  const key = new MessageCodec(kind.key, undefined);
  return { id, formerIds, key, value: new MessageCodec(kind.value, kind.flexibleFrom), version, versionOf };
}

/** The records of one internal topic. Key and value begin with two bytes: the number of the kind, and a version. */
export class CoordinatorRecords<Kinds extends Table> {
  readonly #kinds: Kinds;
  readonly #typesById = new Map<number, string>();

  constructor(kinds: Kinds) {
    this.#kinds = kinds;
    for (const [type, { id, formerIds }] of Object.entries(kinds))
      for (const each of [id, ...formerIds]) this.#typesById.set(each, type);
  }

  /** A whole record from what matters in it; without a value it is a tombstone. */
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
   * Undefined for a kind that this release does not know. Throws a MoldauError: UNSUPPORTED_VERSION where only the
   * version is unknown, for a state half understood is worse than none; INVALID_REQUEST for what is damaged.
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
        `${type} record of version ${version}; ${kind.version} is the newest`,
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
