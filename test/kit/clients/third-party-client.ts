/** A record for a client to produce. It contains bytes, because strings would leave the encoding to the client. */
export interface SentRecord {
  readonly partition: number;
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  readonly headers: readonly (readonly [name: string, value: Buffer | null])[];
  /** Milliseconds since 1970, or undefined to let the client use the current time. */
  readonly timestamp: number | undefined;
}

export interface ReadRecord extends SentRecord {
  readonly offset: number;
}

export const codecs = ['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const;
export type Codec = (typeof codecs)[number];

/** The partition and offset of a record. */
export interface RecordPosition {
  readonly partition: number;
  readonly offset: number;
}

export interface ProducerStats {
  /** The number of records whose delivery failed. */
  readonly failed: number;
  /** From the client's own statistics, or null if it has none. */
  readonly retries: number | null;
}

export interface PourOptions {
  /** Applies to clients in which idempotence is optional. The default is true. */
  readonly idempotent?: boolean;
  /** The delivery timeout. Each client has its own default. */
  readonly deliveryMs?: number;
}

/**
 * The operations that scenarios need. A client omits those that it does not support, and their scenarios are skipped.
 */
export interface Session {
  createTopic?(topic: string, partitions: number, configs: Record<string, string>): Promise<unknown>;
  deleteTopic?(topic: string): Promise<unknown>;
  addPartitions?(topic: string, total: number): Promise<unknown>;
  alterConfig?(topic: string, name: string, value: string): Promise<unknown>;
  describeConfig?(topic: string, name: string): Promise<string>;
  /** Returns the names of all topics. */
  topics(): Promise<string[]>;
  /** Returns the leader of each partition. */
  leaders(topic: string): Promise<number[]>;
  /** Resolves when all in-sync replicas have acknowledged all records. */
  produce(topic: string, codec: Codec, records: readonly SentRecord[]): Promise<unknown>;
  /**
   * Produces `count` records whose values are consecutive numbers from `first`, each to partition number % PARTITIONS.
   * The idempotent producer stays open between calls. Resolves to the numbers whose delivery failed.
   */
  pour?(topic: string, first: number, count: number, options?: PourOptions): Promise<readonly number[]>;
  /** Closes the producer of `pour`. */
  endPour?(): Promise<ProducerStats>;
  /** Consumes exactly `count` records from the start of one partition. */
  consume(topic: string, partition: number, count: number): Promise<ReadRecord[]>;
  /**
   * Joins a group, consumes at least `count` records with the client's usual API, and leaves. It starts at the
   * committed offsets, or at the earliest offsets if there are none.
   */
  readInGroup?(topic: string, group: string, count: number): Promise<readonly RecordPosition[]>;
  /** Returns the offset of the first record at or after `timestamp`. If there is none, it returns -1 or the log end. */
  offsetAt(topic: string, partition: number, timestamp: number): Promise<number>;
  close(): Promise<void>;
}

export interface ThirdPartyClient {
  readonly name: string;
  /** Installs the client if it is missing, and resolves to its version. Throws if the installation fails. */
  install(): Promise<string>;
  connect(bootstrap: string): Promise<Session>;
  /** Returns the closest record that this client can produce. Some clients do not support every field. */
  toSupported?(record: SentRecord): SentRecord;
}
