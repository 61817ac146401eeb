// Branded types for numbers and ids. They cost nothing at run time, and keep an offset from being passed where a leader
// epoch is expected.

declare const brand: unique symbol;
type Branded<Value, Name extends string> = Value & { readonly [brand]: Name };

/** Position of a record in a partition's log: 0, 1, 2, … below 2^53. Sentinels have names of their own. */
export type Offset = Branded<number, 'Offset'>;
/** The term of a partition leader or of the metadata quorum's leader. It increases with every leader change. */
export type LeaderEpoch = Branded<number, 'LeaderEpoch'>;
/** The version of a partition's leader, ISR and replicas. It increases with every change. */
export type PartitionEpoch = Branded<number, 'PartitionEpoch'>;
/** The id of a node: `node.id`, also known as `broker.id`. */
export type NodeId = Branded<number, 'NodeId'>;
/**
 * Identifies one registration of a broker. It is the metadata offset of the record, so later incarnations have larger
 * epochs.
 */
export type BrokerEpoch = Branded<number, 'BrokerEpoch'>;
/** 16 bytes as Kafka prints them: 22 characters of base64url. Topic, directory, incarnation and cluster ids. */
export type Uuid = Branded<string, 'Uuid'>;
export type TopicId = Uuid;
/** A producer id. The controller allocates it and never reuses it. */
export type ProducerId = Branded<number, 'ProducerId'>;

/** Milliseconds of a monotonic clock: for deadlines and durations only. */
export type Instant = Branded<number, 'Instant'>;
/** Milliseconds since 1970 by the wall clock: for timestamps of records only. */
export type Timestamp = Branded<number, 'Timestamp'>;

/** The largest int32 of the protocols, which is also the longest delay of `setTimeout`. */
export const INT32_MAX = 2 ** 31 - 1;

/**
 * Limits a number to ±(2^53 - 1). A Kafka client may commit any 64-bit offset, and a mirror copies any timestamp. A
 * larger one would make a whole gRPC message fail, including its other entries.
 */
export function clampToSafeInteger(number: number): number {
  return Math.max(Math.min(number, Number.MAX_SAFE_INTEGER), Number.MIN_SAFE_INTEGER);
}

export const NO_OFFSET = -1 as Offset;
export const NO_EPOCH = -1 as LeaderEpoch;
export const NO_LEADER = -1 as NodeId;
export const NO_PRODUCER = -1 as ProducerId;
/**
 * Each cluster issues producer ids from its own point above this one (I6). Kafka and earlier versions count from 0, so
 * a producer of another cluster may have any lower id.
 */
export const OWN_PRODUCER_IDS_FROM = (2 ** 40) as ProducerId;
export const ZERO_UUID = 'AAAAAAAAAAAAAAAAAAAAAA' as Uuid;

/** Validates a number from outside as an Offset. Throws unless it is a non-negative safe integer. */
export function offset(value: number): Offset {
  if (!Number.isSafeInteger(value) || value < 0)
    throw new RangeError(`offset ${value} is invalid: an offset must be an integer from 0 to 2^53-1`);
  return value as Offset;
}

/** Never throws, because the bytes come from peers. Any length other than 16 gives ZERO_UUID. */
export function uuidFromBytes(bytes: Uint8Array): Uuid {
  if (bytes.length !== 16) return ZERO_UUID;
  return Buffer.from(bytes.buffer, bytes.byteOffset, 16).toString('base64url') as Uuid;
}

export function uuidToBytes(uuid: Uuid): Buffer {
  const bytes = Buffer.from(uuid, 'base64url');
  if (bytes.length !== 16) throw new RangeError(`'${uuid}' is not a uuid of 22 base64url characters`);
  return bytes;
}
