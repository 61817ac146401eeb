import { NO_EPOCH, NO_OFFSET } from '@moldau/core';
import type { ClientPorts } from '../client-ports.ts';
import type { LeaderCalls } from '../cluster/leader-calls.ts';
import { listOffsets } from '../cluster/list-offsets.ts';
import type { Consumer, ConsumerOptions } from '../consumer.ts';
import type { TopicPartition } from '../record.ts';
import type { OffsetResult } from './admin-contract.ts';
import type { GroupMember, GroupOffset, PartitionLag } from './group-contract.ts';
import { recordAges } from './record-ages.ts';

interface Measured {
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

/** Of each group. Logs are looked at after the offsets were read, so that what is committed meanwhile is no lag below 0. */
export async function measureLag(groups: readonly Measured[], parts: LagParts): Promise<PartitionLag[][]> {
  const wanted = groups.map(partitionsOf);
  const places = new Map(wanted.flat().map((place) => [nameOf(place), place]));
  const find = async (at: 'beginning' | 'end') => {
    const asked = Array.from(places.values(), ({ topic, partition }) => ({ topic, partition, at }));
    const found = await listOffsets(parts.leaders, asked, false, parts);
    return new Map(found.map((offset) => [nameOf(offset), offset]));
  };
  const starts = places.size === 0 ? new Map<string, OffsetResult>() : await find('beginning');
  const ends = places.size === 0 ? new Map<string, OffsetResult>() : await find('end');
  return Promise.all(
    wanted.map((partitions) => {
      const lags = partitions.map((place) => lagOf(place, starts.get(nameOf(place))!, ends.get(nameOf(place))!));
      return parts.ages ? withAges(lags, parts) : lags;
    }),
  );
}

/** By topic, then by number. */
export function byPlace(one: TopicPartition, other: TopicPartition): number {
  if (one.topic !== other.topic) return one.topic < other.topic ? -1 : 1;
  return one.partition - other.partition;
}

function nameOf({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

/** Those with an offset, and those that a member reads. */
function partitionsOf({ members, offsets }: Measured): (GroupOffset & { readonly member: string })[] {
  const readers = new Map(members.flatMap(({ id, assignment }) => assignment.map((place) => [nameOf(place), id])));
  const none = { offset: NO_OFFSET, leaderEpoch: NO_EPOCH, metadata: '' };
  const assigned = members.flatMap(({ assignment }) => assignment.map((place) => ({ ...place, ...none })));
  const all = new Map([...assigned, ...offsets].map((place) => [nameOf(place), place]));
  return Array.from(all, ([name, place]) => ({ ...place, member: readers.get(name) ?? '' })).sort(byPlace);
}

function lagOf(place: GroupOffset & { readonly member: string }, start: OffsetResult, end: OffsetResult): PartitionLag {
  const { offset } = place;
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
  return { ...place, logStartOffset, highWatermark, lag, lagMs: lag === 0 ? 0 : -1, outside, error };
}

async function withAges(lags: readonly PartitionLag[], { ports, consumer, signal }: LagParts): Promise<PartitionLag[]> {
  const behind = lags.filter(({ lag }) => lag > 0);
  const stretches = behind.map((lag) => {
    const { topic, partition, offset, logStartOffset, highWatermark } = lag;
    return { topic, partition, lag, from: Math.max(offset, logStartOffset), end: highWatermark };
  });
  const ages = await recordAges(stretches, ports, consumer, signal);
  const byLag = new Map(Array.from(ages, ([stretch, ageMs]) => [stretch.lag, ageMs]));
  return lags.map((lag) => ({ ...lag, lagMs: byLag.get(lag) ?? lag.lagMs }));
}
