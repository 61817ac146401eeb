import type { GroupSurvey, TopicCommits } from '@moldau/coordinator';
import { clampToSafeInteger, type NodeId } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import type { LagHistory } from './lag-history.ts';
import { type LagStatus, lagStatusOf, worstLagStatus } from './lag-status.ts';
import { type ClusterOffsets, ROWS_PER_PART } from './leader-offsets.ts';
import type { OffsetAges } from './offset-ages.ts';
import { queueStats, storedProgress } from './queue-stats.ts';
import { TopicProgress, UNKNOWN } from './topic-progress.ts';

type Request = messages.peer.GroupFiguresRequest;

/** The data from which a coordinator computes group stats. */
export interface GroupSources {
  readonly nodeId: NodeId;
  readonly surveys: readonly GroupSurvey[];
  readonly image: ClusterImage;
  readonly history: LagHistory;
  readonly ages: OffsetAges;
  readonly offsets: ClusterOffsets;
  readonly now: number;
}

/** An empty lag history, which stands in for a group and topic that are not tracked. */
const NO_PROGRESS = new TopicProgress();

/** Returns the topics in which the requested groups have made progress. Yields after each group. */
export function* topicsOfGroups(
  surveys: readonly GroupSurvey[],
  image: ClusterImage,
  request: Request,
): Generator<undefined, string[]> {
  const names = new Set<string>();
  for (const survey of surveys)
    for (const { id } of survey.groups(request.all ? undefined : request.groups)) {
      for (const { topic } of survey.topicsOf(id)) names.add(topic.name);
      for (const { topic } of storedProgress(survey, image, id, 0)) names.add(topic);
      yield;
    }
  return [...names];
}

/** Passes the stats of the groups to `part` in chunks. Yields after each topic of a group. */
export function* groupStats(
  sources: GroupSources,
  request: Request,
  part: (groups: messages.peer.GroupFigures[]) => void,
): Generator<undefined, void> {
  let groups: messages.peer.GroupFigures[] = [];
  let rows = 0;
  for (const survey of sources.surveys)
    for (const { id, state, type, protocolType, members } of survey.groups(request.all ? undefined : request.groups)) {
      const topics: WithStatus<messages.peer.GroupTopicFigures>[] = [];
      for (const commits of survey.topicsOf(id)) {
        topics.push(topicStats(sources, request, id, commits));
        rows += 1 + topics.at(-1)!.partitions.length;
        yield;
      }
      const summary = {
        group: id,
        coordinator: sources.nodeId,
        state,
        protocol: type,
        protocolType,
        members: members.size,
      };
      const queues = queueStats(id, storedProgress(survey, sources.image, id, sources.now), sources);
      const lags = [...topics, ...queues.map(({ lag }) => ({ lag, verdict: 'ok' as const }))];
      groups.push({ ...summary, ...aggregate(lags), topics, queues });
      rows += queues.length;
      if (++rows < ROWS_PER_PART) continue;
      part(groups);
      [groups, rows] = [[], 0];
      yield;
    }
  part(groups);
}

type WithStatus<Stats> = Stats & { readonly verdict: LagStatus };

function topicStats(
  { history, offsets, now }: GroupSources,
  request: Request,
  groupId: string,
  { topic, of }: TopicCommits,
): WithStatus<messages.peer.GroupTopicFigures> {
  const past = history.of(groupId, topic) ?? NO_PROGRESS;
  const highWatermarks = offsets.get(topic.name)?.highWatermarks;
  const partitions = topic.partitions.map(({ partition }): WithStatus<messages.peer.GroupPartitionFigures> => {
    const highWatermark = highWatermarks?.[partition] ?? UNKNOWN;
    const commit = of(partition);
    const progress =
      commit && highWatermark !== UNKNOWN ? past.progress(partition, commit, highWatermark, now) : undefined;
    return {
      partition,
      committed: clampToSafeInteger(commit?.offset ?? UNKNOWN),
      committedAt: clampToSafeInteger(commit?.commitTimestamp ?? UNKNOWN),
      highWatermark,
      lag: progress?.lag ?? UNKNOWN,
      verdict: progress === undefined ? 'ok' : lagStatusOf(progress, now),
      commits: request.history
        ? (progress?.commits ?? []).map((seen) => ({ ...seen, offset: clampToSafeInteger(seen.offset) }))
        : [],
    };
  });
  return {
    name: topic.name,
    ...aggregate(partitions),
    partitions: request.partitions ? partitions : [],
    lags: request.history ? [...past.lags] : [],
    lagsEndAt: past.lagsEndAt,
    ...past.rates,
  };
}

function aggregate(parts: readonly WithStatus<{ readonly lag: number }>[]): WithStatus<{ readonly lag: number }> {
  let sum = UNKNOWN;
  let worst: LagStatus = 'ok';
  for (const { lag, verdict: status } of parts) {
    if (lag !== UNKNOWN) sum = Math.max(sum, 0) + lag;
    worst = worstLagStatus(worst, status);
  }
  return { lag: clampToSafeInteger(sum), verdict: worst };
}
