import type { TopicPartition } from '@moldau/core';
import type { KafkaClient } from '@moldau/kafka-client';
import { baseOffset, type DecodedRecord, decodeBatch, nextOffset, recordCountOf, scanRecords } from '@moldau/records';
import type { Checkpoint } from './checkpoints.ts';
import type { PartitionCopy } from './partition-copy.ts';
import { scanLog } from './scan-log.ts';

/**
 * Returns the target offset that follows the last copied record below a source offset. It counts the source's records
 * from a checkpoint, and advances by as many on the target. If compaction or retention has since removed records on
 * either side, the result is too low, so a consumer may repeat records but never skips one.
 */
export async function translateOffset(
  { source, target }: { readonly source: KafkaClient; readonly target: KafkaClient },
  copy: PartitionCopy,
  sourceOffset: number,
): Promise<number> {
  const located = copy.locate(sourceOffset);
  if (typeof located === 'number') return located;
  const { checkpoint, next } = located;
  const { count, last } = await countRecords(source, copy.plan.source, checkpoint.sourceOffset, sourceOffset);
  if (last === undefined) return checkpoint.targetOffset;
  const result = await advance(target, copy.plan.target, checkpoint.targetOffset, next.targetOffset, count);
  if (!copy.plan.isSourceCompacted) return result;
  // Each replica compacts by itself. A new leader may have records that the copy never saw, which makes the count too high.
  const [original, copied] = await Promise.all([
    recordAt(source, copy.plan.source, last),
    recordAt(target, copy.plan.target, result - 1),
  ]);
  return original && copied && isSameRecord(original, copied) ? result : checkpoint.targetOffset;
}

/**
 * Whether the target has, from `targetOffset` on, all records that the source has from `sourceOffset` on. It counts
 * toward the next checkpoint, so unlike a translation it stays exact when retention removes older records.
 */
export async function keepsLaterRecords(
  { source, target }: { readonly source: KafkaClient; readonly target: KafkaClient },
  copy: PartitionCopy,
  { sourceOffset, targetOffset }: Checkpoint,
): Promise<boolean> {
  const located = copy.locate(sourceOffset);
  if (typeof located === 'number' || targetOffset > located.next.targetOffset) return false;
  const [unread, left] = await Promise.all([
    countRecords(source, copy.plan.source, sourceOffset, located.next.sourceOffset),
    countRecords(target, copy.plan.target, targetOffset, located.next.targetOffset),
  ]);
  return left.count >= unread.count;
}

/** Counts the committed records from `from` up to `end`. `last` is the offset of the last one. */
async function countRecords(client: KafkaClient, where: TopicPartition, from: number, end: number) {
  let count = 0;
  let last: number | undefined;
  for await (const { bytes, isVisible } of scanLog(client, where, from, end, 'read_committed')) {
    if (!isVisible) continue;
    const [first, next] = [baseOffset(bytes), nextOffset(bytes)];
    if (first >= from && next <= end && recordCountOf(bytes) === next - first) {
      count += next - first;
      last = next - 1;
      continue;
    }
    scanRecords(bytes, 0, (offset) => {
      if (offset >= from && offset < end) [count, last] = [count + 1, offset];
      return offset < end;
    });
  }
  return { count, last };
}

/** Skips markers and aborted batches. An offset that the log no longer has counts, because it may have held a record. */
async function advance(client: KafkaClient, where: TopicPartition, from: number, end: number, count: number) {
  let result = from + count;
  for await (const { bytes, isVisible } of scanLog(client, where, from, end, 'read_committed')) {
    if (baseOffset(bytes) >= result) break;
    if (!isVisible) result += nextOffset(bytes) - Math.max(baseOffset(bytes), from);
    if (nextOffset(bytes) >= result) break;
  }
  return Math.min(result, end);
}

async function recordAt(client: KafkaClient, where: TopicPartition, offset: number) {
  for await (const { bytes, isVisible } of scanLog(client, where, offset, offset + 1, 'read_committed'))
    if (isVisible) return decodeBatch(bytes).find((record) => record.offset === offset);
  return undefined;
}

/** Timestamps are left out, because a target with LogAppendTime replaces them. */
function isSameRecord(one: DecodedRecord, other: DecodedRecord): boolean {
  const isSame = (a: Buffer | null, b: Buffer | null) => (a === null || b === null ? a === b : a.equals(b));
  return isSame(one.key, other.key) && isSame(one.value, other.value);
}
