import type { PartitionRegistration } from '@moldau/metadata';
import {
  baseOffset,
  batchBytes,
  type DecodedRecord,
  decodeBatch,
  lastOffset,
  maxTimestamp,
  recordCountOf,
} from '@moldau/records';
import type { ClusterMember } from '../../cluster/cluster-member.ts';
import type { SourceCluster } from '../../source/source-cluster.ts';
import { isSwapping, storedBatches } from '../stored-batches.ts';
import { readTransactions } from '../transaction-log.ts';

/**
 * Describes how a partition differs from its source, which has stopped changing. Undefined if its leader has committed
 * all that the source has, and has no record of another history.
 */
export function differenceFromSource(
  members: readonly ClusterMember[],
  topic: string,
  { topicId, partition, leader, mirror }: PartitionRegistration,
  source: SourceCluster,
  comparesKeys: boolean,
): string | undefined {
  const member = members[leader - 1];
  const copy = member?.running?.node.logs.get(topicId, partition);
  const log = source.log(topic, partition);
  if (copy === undefined || log === undefined) return 'has no leader, or no source';
  if (copy.cutEpoch !== mirror!.cuts.at(-1)?.leaderEpoch) return 'is being cut';
  const last = log.batches.findLast(({ stored }) => stored !== undefined)?.nextOffset ?? 0;
  if (copy.highWatermark < last || copy.endOffset > log.endOffset)
    return `has committed ${copy.highWatermark} of ${copy.endOffset}, and the source ends at ${log.endOffset}`;
  if (copy.startOffset < log.startOffset) return `starts at ${copy.startOffset}, and the source at ${log.startOffset}`;
  const directory = `${topic}-${partition}`;
  if (isSwapping(member!.machine, directory)) return 'is being compacted';
  const stored = storedBatches(member!.machine, directory);
  for (let at = 0; at < stored.length; at += batchBytes(stored, at)) {
    if (recordCountOf(stored, at) === 0 || lastOffset(stored, at) < copy.startOffset) continue;
    const batch = source.batchWithTimestamp(maxTimestamp(stored, at));
    if (batch === undefined || !log.has(batch))
      return `has a batch at ${baseOffset(stored, at)} that the source has lost`;
  }
  if (!comparesKeys) return undefined;
  const theirs = Buffer.concat(log.batches.flatMap((batch) => batch.stored ?? []));
  const [here, there] = [stored, theirs].map((batches) => newestValues(batches, copy.startOffset));
  return here === there ? undefined : `has values at the offsets ${here}, and the source at ${there}`;
}

/** The offsets of the records that a `read_committed` consumer gets, by a parser of the simulator's own. */
export function committedOffsets(batches: Buffer): number[] {
  return committedRecords(batches).map(({ offset }) => offset);
}

export function committedRecords(batches: Buffer): DecodedRecord[] {
  return readTransactions(batches, () => undefined).counted.flatMap((at) => decodeBatch(batches, at));
}

/** The offsets of the newest value of each key that has one. */
function newestValues(batches: Buffer, startOffset: number): string {
  const newest = new Map(committedRecords(batches).map((record) => [String(record.key), record]));
  const kept = [...newest.values()].filter(({ value, offset }) => value !== null && offset >= startOffset);
  return String(kept.map(({ offset }) => offset).sort((a, b) => a - b));
}
