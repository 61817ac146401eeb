import { type ErrorCode, errorInfo, MoldauError } from '@moldau/core';
import type { BrokerRegistration } from '@moldau/metadata';
import type {
  BrokerRow,
  BrokerStatsList,
  ClientRow,
  ClusterSummary,
  Elections,
  HostedReplica,
} from '@moldau/operations';
import {
  balanceReport,
  checkBrokers,
  describeNodes,
  describeQuorum,
  findingsOf,
  mirrorRow,
  type Observations,
  rowError,
} from '@moldau/operations';
import { methods } from '@moldau/rpc';
import { CachedValue } from '../cache/cached-value.ts';
import { brokerStats, groupStatsOf, nodeStatsOf, ratesOf } from '../cache/node-stats.ts';
import { brokersOf, visibleCluster } from '../cache/visible-cluster.ts';
import type { ConsoleNode } from '../console-node.ts';
import { decisionLogOf } from '../events/decision-log.ts';
import { listEvents } from '../events/list-events.ts';
import { callNode, peersOf, sendKafkaRequest } from '../forwarding.ts';
import { perNode } from '../per-node.ts';
import { slicerOf } from '../time-slicer.ts';
import { HealthMonitor } from '../watch/health-monitor.ts';
import { longJson } from './long-json.ts';
import { list, optional, place, readBody, readQuery, typed, whole } from './read-json.ts';
import type { RequestContext, Route, UserContext } from './route.ts';

/** The timeout for a request to every node. It is short because one of them may be down. */
export const FAN_OUT_TIMEOUT_MS = 2000;

/** How many of the latest events are searched for the time at which a broker became inactive. */
const SEARCHED_EVENTS = 50;

const needs = ['describe', 'cluster'] as const;

export const clusterRoutes: readonly Route[] = [
  { method: 'GET', path: 'cluster', needs, handle: clusterSummary },
  { method: 'GET', path: 'brokers', needs, handle: async (context) => ({ brokers: await brokerRows(context) }) },
  {
    method: 'GET',
    path: 'brokers/figures',
    needs,
    handle: async ({ node }): Promise<BrokerStatsList> => ({ brokers: await brokerStats(node) }),
  },
  { method: 'GET', path: 'brokers/:id/partitions', needs, handle: hostedReplicas },
  { method: 'GET', path: 'nodes', needs, handle: ({ cluster }) => describeNodes(cluster) },
  {
    method: 'GET',
    path: 'balance',
    needs,
    handle: async ({ cluster }) => balanceReport(await cluster.admin.describeBalancer()),
  },
  {
    method: 'GET',
    path: 'mirrors',
    needs,
    handle: async ({ cluster }) => ({ mirrors: (await cluster.admin.describeMirrors()).map(mirrorRow) }),
  },
  { method: 'GET', path: 'quorum', needs, handle: ({ cluster }) => describeQuorum(cluster) },
  { method: 'GET', path: 'clients', needs, handle: clients },
  { method: 'POST', path: 'elections', needs: ['alter', 'cluster'], handle: elect },
];

const watchOf = perNode((node: ConsoleNode) => new HealthMonitor(node.clock));

export async function clusterSummary({ node, user }: UserContext): Promise<ClusterSummary> {
  const [{ counts, survey, throttled, hiddenReplicas }, stats, stuckGroups, gone] = await Promise.all([
    visibleCluster({ node, user }),
    nodeStatsOf(node).glance(),
    findStuckGroups({ node, user }),
    goneSince(node),
  ]);
  const watch = watchOf(node);
  const brokers = brokersOf(node);
  const responding = brokers.flatMap(({ id }) => stats?.get(id as never) ?? []);
  const findings = findingsOf({
    hasController: watch.hasController(node.leader()),
    silentVoters: node
      .voters()
      .map(({ id }) => id)
      .filter((id) => stats !== undefined && !stats.get(id)),
    brokers,
    goneSince: gone,
    lost: [],
    survey,
    throttled,
    hiddenReplicas: hiddenReplicas.values().reduce((sum, count) => sum + count, 0),
    clusterDirectory: node.clusterDirectory,
    disks: responding.map(({ nodeId: broker, diskTotalBytes: totalBytes, diskUsableBytes: usableBytes }) => {
      return { broker, path: '', totalBytes, usableBytes };
    }),
    stoppedParts: Array.from(stats ?? [], ([nodeId, figures]) => ({ nodeId, parts: figures?.stoppedParts ?? [] })),
    certificates: {
      now: new Date(node.clock.wall()),
      ends: responding.flatMap(({ nodeId: broker, certificateEndMs: ms }) =>
        ms > 0 ? { broker, end: new Date(ms) } : [],
      ),
    },
    watched: {
      slow: watch.slow(responding),
      filling: watch.filling(responding),
      stuckGroups,
      leadersElsewhere: watch.areLeadersElsewhere(user.key, survey.elsewhere, survey.partitions),
    },
  });
  return { clusterId: node.clusterId, controllerId: node.leader(), brokers: brokers.length, ...counts, findings };
}

export async function brokerRows({ node, user }: UserContext): Promise<BrokerRow[]> {
  return (await visibleCluster({ node, user })).loads.rows(brokersOf(node, user.calledHost));
}

async function findStuckGroups({
  node,
  user,
}: Pick<UserContext, 'node' | 'user'>): Promise<Observations['stuckGroups']> {
  const stuckGroups: Observations['stuckGroups'][number][] = [];
  const isStuck = ({ verdict }: { readonly verdict: string }) => verdict === 'stalled' || verdict === 'stopped';
  await slicerOf(node).each((await groupStatsOf(node).glance())?.groups ?? [], ({ group, topics }) => {
    const topic = topics.find((each) => isStuck(each) && user.may('describe', 'topic', each.name));
    if (topic !== undefined && user.may('describe', 'group', group))
      stuckGroups.push({ group, topic: topic.name, lag: topic.lag, verdict: topic.verdict });
  });
  return stuckGroups;
}

async function hostedReplicas({ node, user, params }: RequestContext): Promise<unknown> {
  const id = whole(0)(typed(params.id!), 'the broker id');
  checkBrokers([id], { brokers: brokersOf(node) });
  const { errorCode, results } = await sendKafkaRequest(node, user, id, 'describeLogDirs', { topics: null });
  if (errorCode !== 0)
    throw new MoldauError(errorInfo(errorCode as ErrorCode).name, `describing the log directories of broker ${id}`);
  const hosted: HostedReplica[] = [];
  await slicerOf(node).each(
    results.flatMap(({ topics }) => topics),
    ({ name: topic, partitions }) => {
      if (!user.may('describe', 'topic', topic)) return;
      for (const { partitionIndex: partition, partitionSize: bytes, isFutureKey } of partitions) {
        if (isFutureKey) continue;
        const { leader, isr } = node.image.topicNamed(topic)?.partitions[partition] ?? {};
        hosted.push({ topic, partition, bytes, leads: leader === id, inSync: isr?.includes(id as never) ?? false });
      }
    },
  );
  await slicerOf(node).next();
  return longJson(node, { partitions: hosted.sort((one, other) => other.bytes - one.bytes) });
}

async function clients({ node, query }: RequestContext): Promise<unknown> {
  const { broker: only } = readQuery(query, { broker: optional(whole(0)) });
  const brokers = brokersOf(node);
  if (only !== undefined) checkBrokers([only], { brokers });
  const ids = only === undefined ? brokers.map(({ id }) => id) : [only];
  const responses = await Promise.all(
    ids.map((id) =>
      callNode(node, peersOf(node), id, methods.Broker.Clients, {}, FAN_OUT_TIMEOUT_MS).catch(() => undefined),
    ),
  );
  const rows: ClientRow[] = [];
  for (const [index, response] of responses.entries())
    await slicerOf(node).each(response?.clients ?? [], (client) => {
      const { connection, principal, address, listener, requests } = client;
      const broker = ids[index]!;
      const requestRate = ratesOf(node).of(`${broker} client ${connection}`, { at: response!.nowMs, value: requests });
      const named = { clientId: client.clientId || null, software: client.software || null };
      const protocol = client.protocol as ClientRow['protocol'];
      rows.push({ broker, connection, principal, address, ...named, listener, protocol, requests, requestRate });
    });
  return longJson(node, { clients: rows, silent: ids.filter((_, index) => responses[index] === undefined) });
}

async function elect({ cluster, body }: RequestContext): Promise<Elections> {
  const { partitions } = readBody(body, { partitions: optional(list(place)) });
  if (partitions?.length === 0) return { elected: 0, results: [] };
  const all = await cluster.admin.electLeaders(partitions === undefined ? {} : { partitions });
  const needed = all.filter(({ error }) => error?.error !== 'ELECTION_NOT_NEEDED');
  return {
    elected: needed.filter(({ error }) => error === undefined).length,
    results: needed.map(({ topic, partition, error }) => ({ topic, partition, ...rowError(error) })),
  };
}

/** Caches the time per broker registration. A change of state creates a new registration object. */
const goneTimesOf = perNode((_: ConsoleNode) => new WeakMap<BrokerRegistration, CachedValue<{ time?: number }>>());

/** Returns when each inactive broker was fenced or began to shut down, if the metadata log still has that record. */
async function goneSince(node: ConsoleNode): Promise<Map<number, number | undefined>> {
  const times = goneTimesOf(node);
  const gone = [...node.image.brokers.values()].filter(({ fenced, shuttingDown }) => fenced || shuttingDown);
  const found = gone.map(async (broker) => {
    if (!times.has(broker))
      times.set(broker, new CachedValue(node, Number.POSITIVE_INFINITY, () => lookUpGoneTime(node, broker.id)));
    return [broker.id, (await times.get(broker)!.glance())?.time] as const;
  });
  return new Map(await Promise.all(found));
}

async function lookUpGoneTime(node: ConsoleNode, id: number): Promise<{ time?: number }> {
  const wanted = { limit: SEARCHED_EVENTS, mayDescribe: () => false };
  const listed = await listEvents(decisionLogOf(node), node.image, wanted).catch(() => undefined); // the time is optional
  return listed?.events.find(({ kind, broker }) => kind === 'broker' && broker === id) ?? {};
}
