// Copies the offsets of the source's groups. Each broker copies those of the groups that it coordinates.
import { Errors, errorInfo } from '@moldau/core';
import {
  commitsOffsets,
  committedOffsets,
  groupMemberCount,
  type KafkaClient,
  type ListedGroup,
  listGroups,
} from '@moldau/kafka-client';
import type { Mirror } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import { expected, MirrorError } from '../mirror-error.ts';
import { type LocalTopic, type MirrorHost, mapConcurrently, topicsOf } from '../mirror-host.ts';
import { NameFilter } from './name-filter.ts';

export type GroupRound = Pick<messages.peer.MirrorReport, 'groups' | 'groupShards' | 'problems'>;
export type LeaderReports = (topicId: string, partition: number) => messages.peer.MirrorLeaderReport | undefined;

export interface GroupRoundOptions {
  /** The round decides a promotion, so a deposed coordinator must not take part in it. */
  readonly isDecisive: boolean;
  readonly leaders: () => Promise<LeaderReports>;
}

interface SourceGroup {
  readonly groupId: string;
  readonly hasMembers: boolean;
  readonly offsets: readonly { topic: LocalTopic; partition: number; offset: number; metadata: string }[];
}

export const EMPTY_ROUND: GroupRound = { groups: [], groupShards: [], problems: [] };

const GROUPS_AT_ONCE = 8;
const RETRY_MS = 2000;

export async function matchingGroups(client: KafkaClient, mirror: Mirror): Promise<ListedGroup[]> {
  if (mirror.groups.length === 0) return [];
  const filter = new NameFilter(mirror.groups, mirror.excludedGroups);
  return (await client.retrying(RETRY_MS, () => listGroups(client)))
    .filter((group) => commitsOffsets(group) && filter.accepts(group.groupId))
    .sort((one, other) => (one.groupId < other.groupId ? -1 : 1));
}

/** Creates `__consumer_offsets` if it is missing and the source has groups to copy. Returns whether it is needed. */
export async function prepareGroups(host: MirrorHost, mirror: Mirror): Promise<boolean> {
  if (host.groups.shardCount() > 0) return mirror.groups.length > 0;
  if ((await matchingGroups(await host.sources.shared(mirror), mirror)).length === 0) return false;
  await host.groups.createOffsetsTopic();
  return true;
}

/** Runs one round. A failure for one group is reported, and does not keep the others from being copied. */
export async function syncGroups(host: MirrorHost, mirror: Mirror, options: GroupRoundOptions): Promise<GroupRound> {
  const served = new Set<number | undefined>(host.groups.servedShards());
  const copied = topicsOf(host.image, mirror.name).filter(({ state }) => state === 'mirroring');
  if (served.size === 0 || copied.length === 0) return { ...EMPTY_ROUND, groupShards: host.groups.servedShards() };
  const topics = new Map(copied.map((topic) => [topic.sourceName, topic]));
  const client = await host.sources.shared(mirror);
  const own = (await matchingGroups(client, mirror)).filter(({ groupId }) => served.has(host.groups.shardOf(groupId)));
  const problems: string[] = [];
  const failed = (groupId: string) => (error: unknown) => {
    problems.push(`the offsets of group '${groupId}' are not copied: ${expected(error).message}`);
    served.delete(host.groups.shardOf(groupId));
    return [];
  };
  const read = await mapConcurrently(own, GROUPS_AT_ONCE, (group) =>
    client.retrying(RETRY_MS, () => readGroup(client, group, topics)).catch(failed(group.groupId)),
  );
  const groups = read.flat();
  const leaders = groups.length === 0 ? () => undefined : await options.leaders();
  const reports = await mapConcurrently(groups, GROUPS_AT_ONCE, (group) =>
    storeGroup(host, group, leaders, options.isDecisive).catch(failed(group.groupId)),
  );
  return { groups: reports.flat(), groupShards: [...served] as number[], problems };
}

/** Returns no group if it has no offset in the mirror's topics. */
async function readGroup(
  client: KafkaClient,
  { groupId, state }: ListedGroup,
  topics: ReadonlyMap<string, LocalTopic>,
): Promise<SourceGroup[]> {
  const offsets = (await committedOffsets(client, groupId)).flatMap((committed) => {
    const topic = topics.get(committed.topic);
    return topic === undefined ? [] : { ...committed, topic };
  });
  if (offsets.length === 0) return [];
  const hasMembers = state === '' ? (await groupMemberCount(client, groupId)) > 0 : !/^(?:Empty|Dead)$/i.test(state);
  return [{ groupId, hasMembers, offsets }];
}

/** Lowers each offset to the end that all in-sync replicas have, so that it is never above the copied data (MI7). */
async function storeGroup(
  { image, groups }: MirrorHost,
  { groupId, hasMembers, offsets }: SourceGroup,
  leaders: LeaderReports,
  isDecisive: boolean,
): Promise<messages.peer.MirrorGroupReport[]> {
  const reports = new Map<string, messages.peer.MirrorGroupReport>();
  const sent = offsets.flatMap(({ topic: { topicId, name }, partition, offset, metadata }) => {
    if (image.mirrors.topic(topicId)?.state !== 'mirroring') return [];
    if (!reports.has(name))
      reports.set(name, { group: groupId, topic: name, copied: 0, behind: 0, local: 0, hasSourceMembers: hasMembers });
    const report = reports.get(name)!;
    const {
      replicatedOffset = -1,
      sourceEndOffset,
      leaderEpoch: copiedInEpoch = -1,
    } = leaders(topicId, partition) ?? {};
    if (replicatedOffset < 0) report.behind++;
    // A group may have committed an offset beyond the end of the source's log, which no copy will reach.
    const isComplete = offset <= replicatedOffset || (isDecisive && replicatedOffset === sourceEndOffset);
    const clamped = { topicId, partition, offset: Math.min(offset, replicatedOffset), metadata, copiedInEpoch };
    return replicatedOffset < 0 ? [] : { clamped, report, isComplete };
  });
  const clamped = sent.map((each) => each.clamped);
  const stored = clamped.length === 0 ? [] : await groups.copyOffsets(groupId, clamped, isDecisive);
  if (typeof stored === 'number')
    throw new MirrorError(Errors.COORDINATOR_NOT_AVAILABLE, `its coordinator here reports ${errorInfo(stored).name}`);
  for (const [index, { report, isComplete }] of sent.entries())
    if (stored[index]) report[isComplete ? 'copied' : 'behind']++;
    else report.local++;
  return [...reports.values()];
}
