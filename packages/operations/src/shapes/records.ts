import type { Failure, TopicPartition } from './failure.ts';

/** Text if the bytes are UTF-8, otherwise base64. Null stays null. */
export type JsonBytes = string | { readonly base64: string } | null;

/**
 * `auto` decodes JSON, with or without a schema registry prefix. With a schema registry it also decodes values that
 * have a schema id.
 */
export type Format = 'auto' | 'json' | 'text' | 'hex' | 'msgpack' | 'avro' | 'protobuf';

/** `int32` and `int64` are big-endian, as Java's serializers write them. */
export type KeyFormat = 'text' | 'int32' | 'int64' | 'hex' | 'avro';

/** The query of `GET topics/NAME/records`, or the body of `POST topics/NAME/search`, which can carry a large schema. */
export interface Search {
  /**
   * `newest` (default), `beginning`, `end`, `offset:N`, `time:2026-03-01T14:03Z`, or the `next` of an earlier response.
   */
  readonly from?: string;
  /**
   * The default is all partitions or, with `key`, the one that murmur2 selects. `all` searches every partition even
   * with `key`.
   */
  readonly partition?: number | 'all';
  /** The key to search for, in the format of `keyAs`. An Avro key is JSON, and is searched for in all partitions. */
  readonly key?: string;
  /** The format of the keys. The default is `text`. */
  readonly keyAs?: KeyFormat;
  /** The Avro schema of the keys, in JSON. */
  readonly keySchema?: string;
  /**
   * A filter in CEL (Common Expression Language) over `key`, `value`, `headers`, `timestamp`, `partition` and `offset`.
   */
  readonly where?: string;
  readonly as?: Format;
  /** Shows and filters Avro's decimals, dates and times as such, and not as their underlying bytes and numbers. */
  readonly logicalTypes?: boolean;
  /** An Avro schema in JSON, or the text of a `.proto` file. */
  readonly schema?: string;
  /** The Protobuf message type. The default is the first one in the schema. */
  readonly message?: string;
  /** The maximum number of records to return: 50 by default, and at most 10,000. */
  readonly limit?: number;
  /**
   * Streams new records until the client disconnects. At most 50 records per second are sent; the others are only
   * counted.
   */
  readonly follow?: boolean;
  /** Returns keys and values of up to 8 MiB in full, instead of truncating them. Meant for exports. */
  readonly whole?: boolean;
}

/** A line of `consume --format json`. In lists, the key, the value and the headers are each truncated to 4 KiB. */
export interface RecordLine extends TopicPartition {
  readonly offset: number;
  readonly timestamp: number;
  readonly key: JsonBytes;
  readonly value: JsonBytes;
  readonly headers: readonly (readonly [name: string, value: JsonBytes])[];
  readonly leaderEpoch: number;
  /** The full size of a truncated value. */
  readonly bytes?: number;
  /** The key or the headers were truncated. */
  readonly cut?: true;
  /**
   * The value as JSON text, if it was MessagePack, Avro, Protobuf or JSON with a registry prefix. It is truncated like
   * the value. Numbers keep all digits.
   */
  readonly decoded?: string;
  /** Why the value does not have the format of `as`. */
  readonly undecoded?: string;
  /** The key as JSON text, where `keyAs` is `int32`, `int64` or `avro`, or a `text` key has a known schema id. */
  readonly decodedKey?: string;
  /** Why the key does not have the format of `keyAs`. */
  readonly undecodedKey?: string;
}

export interface Progress {
  readonly read: number;
  /** The total number of offsets to scan. */
  readonly of: number;
  readonly matched: number;
  /** The number of records on which `where` failed. `failure` is the first error. */
  readonly failed: number;
  readonly failure?: string;
  /** With `follow`: matches that were not sent. */
  readonly skipped?: number;
}

/** Why a search ended. `end` means that it scanned all existing records. */
export type SearchEnd = 'end' | 'limit' | 'time' | 'bytes';

/**
 * A line of the NDJSON response. Partitions are merged by timestamp, oldest first, or newest first with `newest`. The
 * last line has either `error` or `next`, which continues the search in the same direction.
 */
export type SearchLine =
  | RecordLine
  | { readonly progress: Progress }
  | { readonly next: string; readonly ended: SearchEnd }
  | { readonly error: Failure };

// `GET topics/NAME/records/PARTITION/OFFSET?as=` returns one RecordLine. A value above 1 MiB is truncated to 64 KiB.
// `POST` does the same with the body `{ as, schema, message, keyAs, keySchema, logicalTypes }`. `GET …/OFFSET/value`
// and `…/OFFSET/key` download the raw bytes.

/**
 * A record for `POST topics/NAME/records`, which takes NDJSON or a single JSON object. Nothing is sent if any record is
 * invalid.
 */
export interface NewRecord {
  readonly key?: JsonBytes;
  readonly value: JsonBytes;
  readonly headers?: RecordLine['headers'];
  readonly partition?: number;
  readonly timestamp?: number | string;
}

/** The results are in the order of the request's lines. */
export interface Produced {
  readonly records: number;
  readonly failed: number;
  readonly results: readonly ({ readonly partition: number; readonly offset: number } | { readonly error: Failure })[];
}

/** `POST redrive`: redrives up to 10,000 matching records, starting at `from` (`beginning` by default). */
export interface Redrive
  extends Pick<
    Search,
    'from' | 'partition' | 'key' | 'keyAs' | 'keySchema' | 'where' | 'as' | 'schema' | 'message' | 'logicalTypes'
  > {
  readonly topic: string;
  /** The destination topic. Overrides the origin in the headers. */
  readonly to?: string;
  readonly dryRun?: boolean;
}

export interface Redriven {
  /**
   * Record counts by destination. `topic` is null for records whose headers name no other topic; those are skipped. If
   * any destination has an error, nothing is sent.
   */
  readonly topics: readonly { readonly topic: string | null; readonly records: number; readonly error?: Failure }[];
  /** The number of records that the destination rejected. `failure` is the first error. */
  readonly failed: number;
  readonly failure?: Failure;
  /** The positions of those records in the dead-letter topic, if there are any. */
  readonly unsent?: readonly { readonly partition: number; readonly offset: number }[];
  /** The records on which the filter failed, with the first error. They are not sent. */
  readonly filterFailures?: { readonly records: number; readonly reason: string };
  /** Set if more records remain. Pass it as `from` to continue. */
  readonly next?: string;
}
