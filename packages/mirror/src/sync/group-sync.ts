// Copies the offsets of the source's consumer groups and share groups.
// Each broker copies those of the groups that it coordinates.
import type { CopiedOffset, CopyResponse } from '@moldau/coordinator';
import { type ErrorCode, Errors, errorInfo, mapConcurrently, NameFilter, NO_OFFSET, pushAll } from '@moldau/core';
import {
  commitsOffsets,
  committedOffsets,
  EARLIEST,
  type GroupListing,
  hasMembers,
  isShareGroup,
  type KafkaClient,
  type ListedGroup,
  listAvailableGroups,
  listGroups,
  listOffsets,
  readShareGroup,
  type ShareGroupState,
  topicsOfMembers,
  unknownStartMessage,
} from '@moldau/kafka-client';
import type { Mirror } from '@moldau/metadata';
import { messages } from '@moldau/rpc';
import { expected, MirrorError } from '../mirror-error.ts';
import { type LocalTopic, type MirrorHost, topicsOf } from '../mirror-host.ts';
import { copyShareConfigs } from './share-configs.ts';

type GroupReport = messages.peer.MirrorGroupReport;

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
  /** The source's topics that the members read, or undefined if that is unknown. */
  readonly memberTopics: ReadonlySet<string> | undefined;
  readonly offsets: readonly SourceOffset[];
  /** Undefined for a consumer group. */
  readonly share: ShareGroupState | undefined;
}

interface SourceOffset {
  readonly topic: LocalTopic;
  readonly partition: number;
  readonly offset: number;
  readonly metadata: string;
}

/** An offset that the group would continue at, although the log here starts later. */
interface OffsetBelowStart extends SourceOffset {
  readonly localStart: number;
  readonly report: GroupReport;
}

interface Round {
  readonly host: MirrorHost;
  readonly mirror: Mirror;
  /** By their names on the source. */
  readonly topics: ReadonlyMap<string, LocalTopic>;
  readonly leaders: LeaderReports;
  readonly isDecisive: boolean;
  readonly belowStart: OffsetBelowStart[];
}

export const EMPTY_ROUND: GroupRound = { groups: [], groupShards: [], problems: [] };

const GROUPS_AT_ONCE = 8;
/** Keeps a sum of offsets exact. It only has to reveal a change. */
const SUM_MODULUS = 2 ** 52;

/** With `needsAll`, it waits for an absent coordinator of the source, and throws instead of omitting its groups. */
export async function matchingGroups(client: KafkaClient, mirror: Mirror, needsAll = false): Promise<GroupListing> {
  if (mirror.groups.length === 0) return { groups: [] };
  const filter = new NameFilter(mirror.groups, mirror.excludedGroups);
  const listing = needsAll ? { groups: await listGroups(client, { needsAll }) } : await listAvailableGroups(client);
  const groups = listing.groups
    .filter((group) => (commitsOffsets(group) || isShareGroup(group)) && filter.accepts(group.groupId))
    .sort((one, other) => (one.groupId < other.groupId ? -1 : 1));
  return { ...listing, groups };
}

/** Creates `__consumer_offsets` if it is missing and the source has groups to copy. Returns whether it is needed. */
export async function prepareGroups(host: MirrorHost, mirror: Mirror, needsAll = false): Promise<boolean> {
  if (host.groups.shardCount() > 0) return mirror.groups.length > 0;
  const { groups, omission } = await matchingGroups(await host.sources.shared(mirror), mirror, needsAll);
  if (groups.length === 0 && omission !== undefined) throw omission;
  if (groups.length === 0) return false;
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
  const { groups: listed, omission } = await matchingGroups(client, mirror, options.isDecisive);
  const own = listed.filter(({ groupId }) => served.has(host.groups.shardOf(groupId)));
  const problems: string[] = [];
  if (omission !== undefined) {
    problems.push(`the offsets of some groups may not be copied: ${expected(omission).message}`);
    served.clear();
  }
  const failed = (groupId: string) => (error: unknown) => {
    problems.push(`the offsets of group '${groupId}' are not copied: ${expected(error).message}`);
    served.delete(host.groups.shardOf(groupId));
    return [];
  };
  const read = await mapConcurrently(own, GROUPS_AT_ONCE, (group) =>
    readGroup(client, group, topics, options.isDecisive).catch(failed(group.groupId)),
  );
  const groups = read.flat();
  const leaders = groups.length === 0 ? () => undefined : await options.leaders();
  const round: Round = { host, mirror, topics, leaders, isDecisive: options.isDecisive, belowStart: [] };
  const reports = await mapConcurrently(groups, GROUPS_AT_ONCE, (group) =>
    storeGroup(round, group).catch(failed(group.groupId)),
  );
  await reportSkippedRecords(client, round.belowStart).catch((error) =>
    problems.push(`cannot check whether groups would skip records: ${expected(error).message}`),
  );
  return { groups: reports.flat(), groupShards: [...served] as number[], problems };
}

/** Returns no group if it reads none of the mirror's topics. */
async function readGroup(
  client: KafkaClient,
  listed: ListedGroup,
  topics: Round['topics'],
  isDecisive: boolean,
): Promise<SourceGroup[]> {
  const { groupId } = listed;
  const share = isShareGroup(listed) ? await readShareGroup(client, groupId, (name) => topics.has(name)) : undefined;
  const all = isShareGroup(listed) ? (share?.starts ?? []) : await committedOffsets(client, groupId);
  const offsets = all.flatMap((each) => {
    const topic = topics.get(each.topic);
    return topic === undefined ? [] : { metadata: '', ...each, topic };
  });
  // Members may read a topic without a commit, or have left one in which the group still has offsets.
  const memberTopics =
    isDecisive && listed.protocolType === 'consumer' && (await hasMembers(client, listed))
      ? await topicsOfMembers(client, groupId).catch((error) => void expected(error))
      : undefined;
  const isRead = memberTopics?.values().some((name) => topics.has(name)) === true;
  if (offsets.length === 0 && share === undefined && !isRead) return [];
  return [{ groupId, hasMembers: await hasMembers(client, listed), memberTopics, offsets, share }];
}

/** Lowers each offset to the end that all in-sync replicas have, so that it is never above the copied data (MI7). */
async function storeGroup(round: Round, group: SourceGroup): Promise<GroupReport[]> {
  const { host, topics, leaders, isDecisive } = round;
  const { groupId, hasMembers, memberTopics, offsets, share } = group;
  const reports = new Map<string, GroupReport>();
  const reportOf = ({ name: topic, sourceName }: LocalTopic): GroupReport => {
    const hasSourceMembers = memberTopics?.has(sourceName) ?? hasMembers;
    const fields = { group: groupId, topic, hasSourceMembers, isShareGroup: share !== undefined, problems: [] };
    if (!reports.has(topic)) reports.set(topic, messages.peer.MirrorGroupReport.create(fields));
    return reports.get(topic)!;
  };
  const sent = offsets.flatMap((source) => {
    const { topic, partition, offset, metadata } = source;
    const { topicId } = topic;
    if (host.image.mirrors.topic(topicId)?.state !== 'mirroring') return [];
    const report = reportOf(topic);
    const {
      replicatedOffset = -1,
      startOffset: localStart = -1,
      sourceEndOffset,
      leaderEpoch: copiedInEpoch = -1,
    } = leaders(topicId, partition) ?? {};
    report.sourceOffsetSum = (report.sourceOffsetSum + (offset % SUM_MODULUS)) % SUM_MODULUS;
    if (replicatedOffset < 0) report.behind++;
    // A group may have committed an offset beyond the end of the source's log, which no copy will reach.
    const isComplete = offset <= replicatedOffset || (isDecisive && replicatedOffset === sourceEndOffset);
    const clamped = { topicId, partition, offset: Math.min(offset, replicatedOffset), metadata, copiedInEpoch };
    if (offset < localStart) round.belowStart.push({ ...source, localStart, report });
    return replicatedOffset < 0 ? [] : { clamped, report, isComplete };
  });
  const clamped = sent.map((each) => each.clamped);
  const { stored, positions, problems } = await storeOffsets(round, group, clamped);
  const uncomparable = new Set<GroupReport>();
  for (const [index, { report, isComplete }] of sent.entries())
    if (stored[index]) report[isComplete ? 'copied' : 'behind']++;
    else {
      report.local++;
      if (share !== undefined && positions[index] === NO_OFFSET) uncomparable.add(report);
      else if (positions[index]! < clamped[index]!.offset) report.localBehind++;
    }
  for (const [name, [first]] of Map.groupBy(share?.unknown ?? [], ({ topic }) => topic))
    reportOf(topics.get(name)!).problems.push(`${unknownStartMessage(groupId, first!)} (after a failover, here)`);
  for (const report of uncomparable) report.problems.push(uncopiedStartMessage(report));
  for (const name of memberTopics ?? []) if (topics.has(name)) reportOf(topics.get(name)!);
  for (const report of reports.values()) pushAll(report.problems, problems);
  return [...reports.values()];
}

function uncopiedStartMessage({ group, topic }: GroupReport): string {
  return `share group '${group}' is in use here and did not begin at a copied start, so it may have skipped records of ${topic}; delete its offsets here`;
}

/** `problems` are those of a share group's configs. */
async function storeOffsets(
  { host, mirror, isDecisive }: Round,
  { groupId, share }: SourceGroup,
  offsets: CopiedOffset[],
) {
  if (share === undefined && offsets.length === 0) return { stored: [], positions: [], problems: [] };
  if (share === undefined)
    return { ...accepted(await host.groups.copyOffsets(groupId, offsets, isDecisive)), problems: [] };
  const response = accepted(await host.groups.copyShareOffsets(groupId, offsets, isDecisive));
  return { ...response, problems: await copyShareConfigs(host, mirror, groupId, share.configs, response.isInUse) };
}

function accepted<Response extends CopyResponse>(response: Response | ErrorCode): Response {
  const code = typeof response === 'number' ? response : response.errorCode;
  if (code === Errors.NONE) return response as Response;
  throw new MirrorError(Errors.COORDINATOR_NOT_AVAILABLE, `its coordinator here reports ${errorInfo(code).name}`);
}

/** The source's log starts are read after the local ones, so a copy that merely follows them is never reported. */
async function reportSkippedRecords(client: KafkaClient, offsets: readonly OffsetBelowStart[]): Promise<void> {
  const partitions = offsets.map(({ topic, partition }) => ({ topic: topic.sourceName, partition }));
  const sourceStarts = await listOffsets(client, partitions, EARLIEST);
  const reported = new Set<GroupReport>();
  for (const [index, { topic, partition, offset, localStart, report }] of offsets.entries()) {
    const first = Math.max(offset, sourceStarts[index]!);
    if (first >= localStart || reported.has(report)) continue;
    reported.add(report);
    report.problems.push(
      `group '${report.group}' has yet to read offsets ${first} to ${localStart - 1} of ${topic.name}-${partition}, which only the source has; let it read them there`,
    );
  }
}
