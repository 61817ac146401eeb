import type { Failure, TopicPartition } from './failure.ts';

/** Text where the bytes are UTF-8, else base64; null stays null. */
export type JsonBytes = string | { readonly base64: string } | null;

/** `auto` reads JSON, also behind a registry's prefix, and with `schema.registry.url` what begins with the id of a schema. */
export type Format = 'auto' | 'json' | 'text' | 'hex' | 'msgpack' | 'avro' | 'protobuf';

/** `int32` and `int64` are big-endian, as Java's serializers write them. */
export type KeyFormat = 'text' | 'int32' | 'int64' | 'hex' | 'avro';

/** The query of `GET topics/NAME/records`, or the body of `POST topics/NAME/search`, which has room for a schema. */
export interface Search {
  /** `newest` (default), `beginning`, `end`, `offset:N`, `time:2026-03-01T14:03Z`, or the `next` of an earlier answer. */
  readonly from?: string;
  /** Left out: all of them, or with `key` the one that murmur2 gives. `all`: all of them even then. */
  readonly partition?: number | 'all';
  /** In the format of `keyAs`. An Avro key is JSON, and is searched for in all partitions. */
  readonly key?: string;
  /** `text` by default. */
  readonly keyAs?: KeyFormat;
  /** The Avro schema of the keys, in JSON. */
  readonly keySchema?: string;
  /** CEL over `key`, `value`, `headers`, `timestamp`, `partition` and `offset`. */
  readonly where?: string;
  readonly as?: Format;
  /** Shows and filters Avro's decimals, dates and times as such, and not as their underlying bytes and numbers. */
  readonly logicalTypes?: boolean;
  /** Of Avro in JSON, or the text of a `.proto` file. */
  readonly schema?: string;
  /** Of Protobuf; the first of the schema unless told. */
  readonly message?: string;
  /** 50 unless told, 10,000 at most. */
  readonly limit?: number;
  /** Goes on with what is written, until the visitor leaves: 50 records a second at most, the others are counted. */
  readonly follow?: boolean;
  /** Nothing under 8 MiB is cut: for saving. */
  readonly whole?: boolean;
}

/** A line of `consume --format json`. In lists a key, a value and the headers together are cut after 4 KiB each. */
export interface RecordLine extends TopicPartition {
  readonly offset: number;
  readonly timestamp: number;
  readonly key: JsonBytes;
  readonly value: JsonBytes;
  readonly headers: readonly (readonly [name: string, value: JsonBytes])[];
  readonly leaderEpoch: number;
  /** The size of a value that was cut. */
  readonly bytes?: number;
  /** The key or the headers were cut. */
  readonly cut?: true;
  /** The value as JSON text, where it was MessagePack, Avro, Protobuf or JSON behind a registry's prefix; cut as the value is. Numbers keep all digits. */
  readonly decoded?: string;
  /** Why the value is not what `as` says. */
  readonly undecoded?: string;
  /** The key as JSON text, where `keyAs` is `int32`, `int64` or `avro`. */
  readonly decodedKey?: string;
  /** Why the key does not have the format of `keyAs`. */
  readonly undecodedKey?: string;
}

export interface Progress {
  readonly read: number;
  /** Offsets that there are to look at. */
  readonly of: number;
  readonly matched: number;
  /** Records on which `where` failed, and why the first did. */
  readonly failed: number;
  readonly failure?: string;
  /** With `follow`: matches that were not sent. */
  readonly skipped?: number;
}

/** Why a search ended. After `end` there is no more for now. */
export type SearchEnd = 'end' | 'limit' | 'time' | 'bytes';

/**
 * The answer is NDJSON. Partitions are merged by time: the oldest record first, with `newest` the newest. The last
 * line is `next`, which with `newest` leads further back, or `error`.
 */
export type SearchLine =
  | RecordLine
  | { readonly progress: Progress }
  | { readonly next: string; readonly ended: SearchEnd }
  | { readonly error: Failure };

// `GET topics/NAME/records/PARTITION/OFFSET?as=` answers one RecordLine, whole up to 1 MiB, else with the first 64 KiB; so does
// `POST` with `{ as, schema, message, keyAs, keySchema, logicalTypes }`. `GET …/OFFSET/value` and `…/OFFSET/key` are the bytes themselves, as a download.

/** A line of `POST topics/NAME/records`, which takes NDJSON, or one of them as JSON. Nothing is sent if one is wrong. */
export interface NewRecord {
  readonly key?: JsonBytes;
  readonly value: JsonBytes;
  readonly headers?: RecordLine['headers'];
  readonly partition?: number;
  readonly timestamp?: number | string;
}

/** In the order of the lines. */
export interface Produced {
  readonly records: number;
  readonly failed: number;
  readonly results: readonly ({ readonly partition: number; readonly offset: number } | { readonly error: Failure })[];
}

/** `POST redrive`: all records from `from` on (`beginning` unless told) that match, 10,000 at most. */
export interface Redrive
  extends Pick<
    Search,
    'from' | 'partition' | 'key' | 'keyAs' | 'keySchema' | 'where' | 'as' | 'schema' | 'message' | 'logicalTypes'
  > {
  readonly topic: string;
  /** Overrules the headers. */
  readonly to?: string;
  readonly dryRun?: boolean;
}

export interface Redriven {
  /** Topic null: these name no other topic, and stay. With an error: these cannot go there, and nothing at all is sent. */
  readonly topics: readonly { readonly topic: string | null; readonly records: number; readonly error?: Failure }[];
  /** Copies that their topic refused, and why it refused the first. */
  readonly failed: number;
  readonly failure?: Failure;
  /** There are more: give it as `from`. */
  readonly next?: string;
}
