import type { Cluster, GroupMember, TopicPartition } from '@moldau/client';
import { logEdgeOf, type MoldauError, maxOf, partitionName, partitionsOf } from '@moldau/core';
import type { DescribedGroup, GroupList, GroupRow, GroupTrend, LagStatus, ResetResult } from '@moldau/operations';
import {
  describedGroup,
  durationOf,
  futureTimeWarning,
  HttpError,
  invalidRequest,
  planReset,
  type ResetTarget,
  rowError,
  shellWord,
} from '@moldau/operations';
import type { messages } from '@moldau/rpc';
import { groupStatsOf, known } from '../cache/node-stats.ts';
import { sortByName } from '../cache/sort-by-name.ts';
import type { ConsoleUser } from '../console-user.ts';
import { withAges } from '../records/lag-ages.ts';
import { readTime } from '../records/search-start.ts';
import { slicerOf } from '../time-slicer.ts';
import { longJson, pageOf } from './long-json.ts';
import { flag, list, optional, readBody, readQuery, text } from './read-json.ts';
import type { RequestContext, Route, UserContext } from './route.ts';
import { findTopic } from './topics.ts';

type GroupTopicStats = messages.peer.GroupTopicFigures;

/** Ordered from best to worst. */
const LAG_STATUSES: readonly LagStatus[] = ['ok', 'slow', 'stalled', 'rewound', 'stopped'];
/** The interval between two samples of a group's lag history. */
const STEP_MS = 10_000;
const MEMBERS_NAMED = 5;

export const groupRoutes: readonly Route[] = [
  { method: 'GET', path: 'groups', needs: 'own', handle: listGroups },
  { method: 'GET', path: 'groups/:group', needs: ['describe', 'group'], handle: describe },
  { method: 'DELETE', path: 'groups/:group', needs: ['delete', 'group'], handle: deleteGroup },
  { method: 'GET', path: 'groups/:group/trend', needs: ['describe', 'group'], handle: trend },
  { method: 'POST', path: 'groups/:group/offsets', needs: ['read', 'group'], handle: reset },
];

export function authorizeAnyGroup(user: ConsoleUser): void {
  if (!user.mayOnSome('describe', 'group')) user.authorize('describe', 'cluster');
}

/** Lists the groups. Lag and status cover only the topics that the user may describe. */
export async function groupRows({ node, user }: UserContext, reading?: string): Promise<GroupList> {
  authorizeAnyGroup(user);
  const { groups, missing } = await groupStatsOf(node).get();
  const rows: GroupRow[] = [];
  await slicerOf(node).each(groups, ({ group, state, protocol, members, coordinator, topics: all, queues }) => {
    if (!user.may('describe', 'group', group)) return;
    const seen = describable(user, all);
    const read = [...seen, ...describable(user, queues)];
    const topics = read.map(({ name }) => name);
    if (reading !== undefined && !topics.includes(reading)) return;
    const lags = read.filter(({ lag }) => lag >= 0);
    const lag = lags.length === 0 ? null : lags.reduce((sum, topic) => sum + topic.lag, 0);
    rows.push({
      group,
      state,
      protocol,
      members,
      coordinator,
      lag,
      verdict: worstOf(seen) ?? (read.length > 0 ? 'ok' : null),
      topics,
    });
  });
  return { groups: await sortByName(slicerOf(node), rows, ({ group }) => group), silent: missing };
}

async function listGroups(context: RequestContext): Promise<unknown> {
  const { topic, after } = readQuery(context.query, { topic: optional(text), after: optional(text) }, [
    'topic',
    'after',
  ]);
  const { groups, silent } = await groupRows(context, topic);
  const { rows, next } = pageOf(groups, ({ group }) => group, after);
  return longJson(context.node, { groups: rows, silent, next });
}

async function describe(context: RequestContext): Promise<DescribedGroup> {
  const { cluster, params } = context;
  const [group] = await cluster.admin.groupLag([params.group!], { ages: false });
  if (group!.error !== undefined) throw explained(params.group!, group!.error);
  return describedGroup({ ...group!, partitions: await withAges(context, group!.partitions) });
}

async function trend({ node, user, params }: RequestContext): Promise<GroupTrend> {
  const { groups } = await node.stats.groups({ groups: [params.group!], partitions: true, history: true });
  const topics = describable(user, groups[0]?.topics ?? []);
  const timed = topics.filter(({ overMs }) => overMs > 0);
  const rate = (counter: 'written' | 'read') =>
    timed.length === 0 ? null : timed.reduce((sum, topic) => sum + (topic[counter] * 1000) / topic.overMs, 0);
  return {
    verdict: worstOf(topics),
    partitions: topics.flatMap(({ name: topic, partitions }) =>
      partitions.map((row) => ({
        topic,
        partition: row.partition,
        verdict: worstOf([row]),
        committedAt: known(row.committedAt),
      })),
    ),
    history: historyOf(topics),
    recordsIn: rate('written'),
    recordsOut: rate('read'),
    allowed: user.allowed('group', params.group!),
  };
}

/** Sums the known lag of all topics at each sample time. */
function historyOf(topics: readonly GroupTopicStats[]): GroupTrend['history'] {
  const endAt = maxOf(topics.map(({ lagsEndAt }) => lagsEndAt));
  const sums = new Map<number, number>();
  for (const { lags, lagsEndAt } of topics)
    for (const [index, lag] of lags.entries()) {
      const stepsBack = lags.length - 1 - index + Math.round((endAt - lagsEndAt) / STEP_MS);
      if (lag >= 0) sums.set(stepsBack, (sums.get(stepsBack) ?? 0) + lag);
    }
  return Array.from(sums, ([stepsBack, lag]) => [endAt - stepsBack * STEP_MS, lag] as const).sort(
    ([one], [other]) => one - other,
  );
}

function describable<Topic extends { readonly name: string }>(user: ConsoleUser, topics: readonly Topic[]): Topic[] {
  return topics.filter(({ name }) => user.may('describe', 'topic', name));
}

function worstOf(rows: readonly { readonly verdict: string }[]): LagStatus | null {
  return LAG_STATUSES.findLast((verdict) => rows.some((each) => each.verdict === verdict)) ?? null;
}

async function deleteGroup({ cluster, params }: RequestContext): Promise<object> {
  const [result] = await cluster.admin.deleteGroups([params.group!]);
  if (result!.error?.error === 'POLICY_VIOLATION') {
    const remedy = `to drop them, run moldau groups delete ${shellWord(params.group!)} --discard-dead-letters`;
    const what = `queue '${params.group}' was not deleted`;
    throw new HttpError(409, 'POLICY_VIOLATION', what, 'failed records still wait for their dead letters', remedy);
  }
  if (result!.error !== undefined) throw explained(params.group!, result!.error);
  return { group: params.group };
}

/** Resets a group's offsets in one atomic commit. */
async function reset(context: RequestContext): Promise<ResetResult> {
  const { cluster, user } = context;
  const group = context.params.group!;
  const { to, topics = [], dryRun } = readBody(context.body, { to: text, topics: optional(list(text)), dryRun: flag });
  const target = await readTarget(context, to);
  const [described] = await cluster.admin.describeGroups([group]);
  if (described!.error !== undefined && described!.error.error !== 'GROUP_ID_NOT_FOUND') throw described!.error;
  if (described!.type === 'share') throw invalidRequest(`group '${group}' is a queue`, 'use moldau queues reset');
  if (described!.members.length > 0) throw inUse(group, described!.members);
  const committed = await cluster.admin.groupOffsets(group);
  const offered = target.kind === 'each' ? target.offsets : undefined;
  const scope = topics.length > 0 ? await partitionsNamed(cluster, topics) : (offered ?? committed);
  const theirs = offered && new Set(offered.map(partitionName));
  const partitions = scope.filter((place) => theirs?.has(partitionName(place)) ?? true);
  if (partitions.length === 0)
    throw new HttpError(409, 'NO_OFFSET', 'no offsets to reset', '', 'name the topics for which to set offsets');
  for (const topic of new Set(partitions.map((place) => place.topic))) user.authorize('read', 'topic', topic);
  const before = new Map(committed.map((place) => [partitionName(place), place.offset]));
  const time = target.kind === 'place' && typeof target.at === 'object' ? target.at.timestamp : 0;
  const warning = futureTimeWarning(time, context.node.clock.wall());
  const planned = (await planReset(cluster, partitions, before, target)).map((row) =>
    warning === undefined ? row : { ...row, note: [row.note || [], warning].flat().join('; ') },
  );
  if (dryRun) return { group, partitions: planned };
  const results = await cluster.admin.alterGroupOffsets(group, planned).catch((error: MoldauError) => {
    throw explained(group, error);
  });
  const errors = new Map(results.map((result) => [partitionName(result), result.error]));
  return { group, partitions: planned.map((row) => ({ ...row, ...rowError(errors.get(partitionName(row))) })) };
}

async function readTarget({ node, cluster, user }: RequestContext, to: string): Promise<ResetTarget> {
  const [, word, rest = ''] = /^(\w+)(?::(.*))?$/s.exec(to) ?? [];
  const number = /^[+-]?\d{1,15}$/.test(rest) ? Number(rest) : undefined;
  const ms = word === 'duration' ? durationOf(rest) : undefined;
  const now = node.clock.wall();
  const edge = logEdgeOf(to);
  if (edge !== undefined) return { kind: 'place', at: edge };
  if (word === 'offset' && number !== undefined && number >= 0) return { kind: 'offset', offset: number };
  if (word === 'shift' && number !== undefined) return { kind: 'shift', by: number };
  if (word === 'time') return { kind: 'place', at: { timestamp: readTime('to', rest, now) } };
  if (ms !== undefined) return { kind: 'place', at: { timestamp: Math.max(Math.round(now - ms), 0) } };
  if (word === 'group' && rest !== '') {
    user.authorize('describe', 'group', rest);
    return { kind: 'each', offsets: await cluster.admin.groupOffsets(rest) };
  }
  const forms = 'give earliest, latest, offset:7, shift:-100, time:2026-01-31T12:00Z, duration:2h or group:OTHER';
  throw invalidRequest(`to=${to.slice(0, 100)}: unknown reset target`, forms);
}

/** Resolves entries such as `web` and `web:0,1` to distinct partitions. */
async function partitionsNamed(cluster: Cluster, texts: readonly string[]): Promise<TopicPartition[]> {
  const places = new Map<string, TopicPartition>();
  for (const given of new Set(texts)) {
    const named = partitionsOf(given, 'topic');
    if (named === undefined)
      throw invalidRequest(
        `topics: ${given} is not a topic or a topic with partitions`,
        'write it as web, or as web:0,1',
      );
    for (const { topic, partitions } of named) {
      const count = (await findTopic(cluster, topic)).partitions.length;
      for (const partition of partitions ?? Array(count).keys()) {
        if (partition >= count) throw invalidRequest(`${topic} has no partition ${partition}, only 0 to ${count - 1}`);
        places.set(partitionName({ topic, partition }), { topic, partition });
      }
    }
  }
  return [...places.values()];
}

function inUse(group: string, members: readonly GroupMember[] = []): HttpError {
  const named = members.slice(0, MEMBERS_NAMED).map(({ id, clientId, host }) => `${clientId || id} at ${host}`);
  const more = members.length > MEMBERS_NAMED ? ` and ${members.length - MEMBERS_NAMED} more` : '';
  return new HttpError(
    409,
    'NON_EMPTY_GROUP',
    `group '${group}' has members`,
    named.join(', ') + more,
    'stop its consumers first',
  );
}

function explained(group: string, error: MoldauError): Error {
  if (error.error === 'NON_EMPTY_GROUP' || error.error === 'UNKNOWN_MEMBER_ID') return inUse(group);
  if (error.error !== 'GROUP_ID_NOT_FOUND') return error;
  return new HttpError(404, error.error, `no group '${group}'`, '', 'see moldau groups list');
}
