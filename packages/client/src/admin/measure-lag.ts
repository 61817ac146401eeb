import { NO_EPOCH, NO_OFFSET, partitionName } from '@moldau/core';
import type { ClientPorts } from '../client-ports.ts';
import type { LeaderCalls } from '../cluster/leader-calls.ts';
import { listOffsets } from '../cluster/list-offsets.ts';
import type { Consumer, ConsumerOptions } from '../consumer.ts';
import type { TopicPartition } from '../record.ts';
import type { OffsetResult } from './admin-contract.ts';
import type { GroupMember, GroupOffset, PartitionLag } from './group-contract.ts';
import { recordAges } from './record-ages.ts';

interface GroupState {
  readonly members: readonly GroupMember[];
  readonly offsets: readonly GroupOffset[];
}

interface LagParts {
  readonly ports: ClientPorts;
  readonly leaders: LeaderCalls;
  readonly consumer: (options: ConsumerOptions) => Consumer;
  readonly ages: boolean;
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
}

/**
 * Measures the lag of each group. The log end offsets are read after the committed offsets. In the opposite order, a
 * commit in between could appear to be beyond the log end.
 */
export async function measureLag(groups: readonly GroupState[], parts: LagParts): Promise<PartitionLag[][]> {
  const partitionsByGroup = groups.map(partitionsOf);
  const distinct = new Map(partitionsByGroup.flat().map((entry) => [partitionName(entry), entry]));
  const find = async (at: 'beginning' | 'end') => {
    const queries = Array.from(distinct.values(), ({ topic, partition }) => ({ topic, partition, at }));
    const found = await listOffsets(parts.leaders, queries, false, parts);
    return new Map(found.map((offset) => [partitionName(offset), offset]));
  };
  const starts = distinct.size === 0 ? new Map<string, OffsetResult>() : await find('beginning');
  const ends = distinct.size === 0 ? new Map<string, OffsetResult>() : await find('end');
  return Promise.all(
    partitionsByGroup.map((partitions) => {
      const lags = partitions.map((entry) =>
        lagOf(entry, starts.get(partitionName(entry))!, ends.get(partitionName(entry))!),
      );
      return parts.ages ? withAges(lags, parts) : lags;
    }),
  );
}

export function byTopicPartition(one: TopicPartition, other: TopicPartition): number {
  if (one.topic !== other.topic) return one.topic < other.topic ? -1 : 1;
  return one.partition - other.partition;
}

/** Returns the partitions that have a committed offset or are assigned to a member. */
function partitionsOf({ members, offsets }: GroupState): (GroupOffset & { readonly member: string })[] {
  const readers = new Map(
    members.flatMap(({ id, assignment }) => assignment.map((entry) => [partitionName(entry), id])),
  );
  const none = { offset: NO_OFFSET, leaderEpoch: NO_EPOCH, metadata: '' };
  const assigned = members.flatMap(({ assignment }) => assignment.map((entry) => ({ ...entry, ...none })));
  const all = new Map([...assigned, ...offsets].map((entry) => [partitionName(entry), entry]));
  return Array.from(all, ([name, entry]) => ({ ...entry, member: readers.get(name) ?? '' })).sort(byTopicPartition);
}

function lagOf(entry: GroupOffset & { readonly member: string }, start: OffsetResult, end: OffsetResult): PartitionLag {
  const { offset } = entry;
  const error = start.error ?? end.error;
  const [logStartOffset, highWatermark] = [start.offset, end.offset];
  const isKnown = error === undefined && offset !== NO_OFFSET;
  const lag = isKnown ? Math.max(highWatermark - offset, 0) : -1;
  const outside = !isKnown
    ? null
    : offset < logStartOffset
      ? 'below-start'
      : offset > highWatermark
        ? 'above-end'
        : null;
  return { ...entry, logStartOffset, highWatermark, lag, lagMs: lag === 0 ? 0 : -1, outside, error };
}

async function withAges(lags: readonly PartitionLag[], { ports, consumer, signal }: LagParts): Promise<PartitionLag[]> {
  const behind = lags.filter(({ lag }) => lag > 0);
  const ranges = behind.map((lag) => {
    const { topic, partition, offset, logStartOffset, highWatermark } = lag;
    return { topic, partition, lag, from: Math.max(offset, logStartOffset), end: highWatermark };
  });
  const ages = await recordAges(ranges, ports, consumer, signal);
  const byLag = new Map(Array.from(ages, ([range, ageMs]) => [range.lag, ageMs]));
  return lags.map((lag) => ({ ...lag, lagMs: byLag.get(lag) ?? lag.lagMs }));
}
