// The records of the checkpoint topic on the target. Keys and values are JSON, so that any console consumer shows them.
// Each key begins with the id of its copy, which is also its transactional id.
import { partitionName, type Uuid } from '@moldau/core';
import { COPY_CHECKPOINT_TOPIC, type KafkaClient, LATEST, listOffsets } from '@moldau/kafka-client';
import { decodeBatch, type RecordContent } from '@moldau/records';
import { CopyError } from './copy-error.ts';
import { scanLog } from './scan-log.ts';

export const CHECKPOINT_TOPIC = COPY_CHECKPOINT_TOPIC;
export const CHECKPOINT_PARTITION = { topic: CHECKPOINT_TOPIC, partition: 0 } as const;
const FORMAT = 1;

/** The records below `sourceOffset` were copied to offsets below `targetOffset`, and all later ones to it or above. */
export interface Checkpoint {
  readonly sourceOffset: number;
  readonly targetOffset: number;
}

/** How far a partition is copied. Each transaction replaces it. */
export interface Position extends Checkpoint {
  readonly sourceTopicId: Uuid;
  readonly targetTopicId: Uuid;
  /** The leader epoch of the source's last batch before `sourceOffset`, or -1. */
  readonly sourceEpoch: number;
  /** The deletion mark of a `LogPosition`, if the source reports its compaction. */
  readonly compactedTo?: number | undefined;
  /** The copy's producer id, which identifies the batches of its aborted transactions. */
  readonly producerId: number;
  /** Whether the copy has written records, so that a transaction marker follows `targetOffset`. */
  readonly hasRecords: boolean;
  /** Whether another producer has written to the target partition. Group offsets are then not translated. */
  readonly isShared: boolean;
  /** Below this offset both logs are the same, because the source was a mirror of the target. Otherwise 0. */
  readonly promotionOffset: number;
  /** The source received its records from `sourceOffset` on after this time, or the target had none before them. */
  readonly syncedAt: number;
}

export interface StoredPartition {
  position: Position | undefined;
  /** The target offset of each older checkpoint, by its source offset. */
  readonly history: Map<number, number>;
}

export interface StoredCopy {
  /** The process that last started this copy. */
  owner: string | undefined;
  /** By `partitionName` on the target. */
  readonly partitions: Map<string, StoredPartition>;
}

export function ownerRecord(copyId: string, owner: string): RecordContent {
  return record([copyId], { owner });
}

export function positionRecord(copyId: string, topic: string, partition: number, position: Position): RecordContent {
  return record([copyId, topic, partition], position);
}

/** Without `targetOffset`, the record is the tombstone of that checkpoint. */
export function checkpointRecord(
  copyId: string,
  topic: string,
  partition: number,
  sourceOffset: number,
  targetOffset?: number,
): RecordContent {
  return record([copyId, topic, partition, sourceOffset], targetOffset === undefined ? undefined : { targetOffset });
}

function record(key: readonly (string | number)[], value: object | undefined): RecordContent {
  return { key: JSON.stringify(key), value: value === undefined ? null : JSON.stringify({ format: FORMAT, ...value }) };
}

/** Reads what the copy has committed. It waits for every transaction that is open in the checkpoint topic. */
export async function loadCheckpoints(target: KafkaClient, copyId: string): Promise<StoredCopy> {
  const stored: StoredCopy = { owner: undefined, partitions: new Map() };
  const [end] = await listOffsets(target, [CHECKPOINT_PARTITION], LATEST);
  const ownKeys = JSON.stringify([copyId]).slice(0, -1);
  for await (const { bytes, isVisible } of scanLog(target, CHECKPOINT_PARTITION, 0, end!, 'read_committed')) {
    if (!isVisible) continue;
    for (const { key, value, offset, timestamp } of decodeBatch(bytes))
      if (key?.toString().startsWith(ownKeys)) apply(stored, key, value, offset, timestamp);
  }
  return stored;
}

function apply(stored: StoredCopy, key: Buffer, value: Buffer | null, offset: number, timestamp: number): void {
  const [, topic, partition, sourceOffset] = parse(key, offset);
  const { format, ...fields } = value === null ? { format: FORMAT } : parse(value, offset);
  if (format !== FORMAT) throw unreadable(offset);
  if (topic === undefined) {
    stored.owner = fields.owner;
    return;
  }
  const name = partitionName({ topic, partition });
  const found = stored.partitions.get(name) ?? { position: undefined, history: new Map() };
  stored.partitions.set(name, found);
  // An earlier version did not store `syncedAt`.
  if (sourceOffset === undefined) found.position = value === null ? undefined : { syncedAt: timestamp, ...fields };
  else if (value === null) found.history.delete(sourceOffset);
  else found.history.set(sourceOffset, fields.targetOffset);
}

function parse(json: Buffer, offset: number) {
  try {
    return JSON.parse(json.toString()) ?? {};
  } catch {
    throw unreadable(offset);
  }
}

function unreadable(offset: number): CopyError {
  const cause = 'a newer version of moldau or another program has written it';
  return new CopyError('rejected', `cannot read the record at offset ${offset} of ${CHECKPOINT_TOPIC}: ${cause}`);
}
