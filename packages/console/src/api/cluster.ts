import { type ErrorCode, errorInfo, MoldauError } from '@moldau/core';
import type { BrokerRow, ClientRow, ClusterSummary, Elections, HostedReplica } from '@moldau/operations';
import { checkBrokers, describeQuorum, findingsOf, type Observations, rowError } from '@moldau/operations';
import { methods } from '@moldau/rpc';
import type { ConsoleNode } from '../console-node.ts';
import { askInKafka, askNode, peersOf } from '../forwarding.ts';
import { brokerFigures, groupFiguresOf, nodeFiguresOf, ratesOf } from '../memory/node-figures.ts';
import { brokersOf, seenCluster } from '../memory/seen-cluster.ts';
import { perNode } from '../per-node.ts';
import { turnsOf } from '../turns.ts';
import { goneSince } from '../watch/gone-since.ts';
import { TroubleWatch } from '../watch/trouble-watch.ts';
import { longJson } from './long-json.ts';
import { list, optional, place, readBody, readQuery, typed, whole } from './read-json.ts';
import type { Asked, Looking, Route } from './route.ts';

/** For a call of all nodes, of which one may be gone. */
export const GLANCE_MS = 2000;

const needs = ['describe', 'cluster'] as const;

export const clusterRoutes: readonly Route[] = [
  { method: 'GET', path: 'cluster', needs, answer: clusterSummary },
  { method: 'GET', path: 'brokers', needs, answer: async (asked) => ({ brokers: await brokerRows(asked) }) },
  {
    method: 'GET',
    path: 'brokers/figures',
    needs,
    answer: async ({ node }) => ({ brokers: await brokerFigures(node) }),
  },
  { method: 'GET', path: 'brokers/:id/partitions', needs, answer: heldReplicas },
  { method: 'GET', path: 'quorum', needs, answer: ({ cluster }) => describeQuorum(cluster) },
  { method: 'GET', path: 'clients', needs, answer: clients },
  { method: 'POST', path: 'elections', needs: ['alter', 'cluster'], answer: elect },
];

const watchOf = perNode((node: ConsoleNode) => new TroubleWatch(node.clock));

export async function clusterSummary({ node, visitor }: Looking): Promise<ClusterSummary> {
  const [{ counts, survey, throttled }, figures, standing, gone] = await Promise.all([
    seenCluster({ node, visitor }),
    nodeFiguresOf(node).glance(),
    standingGroups({ node, visitor }),
    goneSince(node),
  ]);
  const watch = watchOf(node);
  const brokers = brokersOf(node);
  const answering = brokers.flatMap(({ id }) => figures?.get(id as never) ?? []);
  const findings = findingsOf({
    hasController: watch.hasController(node.leader()),
    silentVoters: node.voters.map(({ id }) => id).filter((id) => figures !== undefined && !figures.get(id)),
    brokers,
    goneSince: gone,
    lost: [],
    survey,
    throttled,
    clusterDirectory: node.clusterDirectory,
    disks: answering.map(({ nodeId: broker, diskTotalBytes: totalBytes, diskUsableBytes: usableBytes }) => {
      return { broker, path: '', totalBytes, usableBytes };
    }),
    watched: {
      slow: watch.slow(answering),
      filling: watch.filling(answering),
      standing,
      leadersElsewhere: watch.areLeadersElsewhere(visitor.key, survey.elsewhere, survey.partitions),
    },
  });
  return { clusterId: node.clusterId, controllerId: node.leader(), brokers: brokers.length, ...counts, findings };
}

export async function brokerRows({ node, visitor }: Looking): Promise<BrokerRow[]> {
  return (await seenCluster({ node, visitor })).loads.rows(brokersOf(node, visitor.calledHost));
}

async function standingGroups({ node, visitor }: Pick<Looking, 'node' | 'visitor'>): Promise<Observations['standing']> {
  const standing: Observations['standing'][number][] = [];
  const stands = ({ verdict }: { readonly verdict: string }) => verdict === 'stalled' || verdict === 'stopped';
  await turnsOf(node).each((await groupFiguresOf(node).glance())?.groups ?? [], ({ group, topics }) => {
    const topic = topics.find((each) => stands(each) && visitor.may('describe', 'topic', each.name));
    if (topic !== undefined && visitor.may('describe', 'group', group))
      standing.push({ group, topic: topic.name, lag: topic.lag, verdict: topic.verdict });
  });
  return standing;
}

async function heldReplicas({ node, visitor, params }: Asked): Promise<unknown> {
  const id = whole(0)(typed(params.id!), 'the id of the broker');
  checkBrokers([id], { brokers: brokersOf(node) });
  const { errorCode, results } = await askInKafka(node, visitor, id, 'describeLogDirs', { topics: null });
  if (errorCode !== 0) throw new MoldauError(errorInfo(errorCode as ErrorCode).name, `broker ${id}`);
  const held: HostedReplica[] = [];
  await turnsOf(node).each(results[0]?.topics ?? [], ({ name: topic, partitions }) => {
    if (!visitor.may('describe', 'topic', topic)) return;
    for (const { partitionIndex: partition, partitionSize: bytes } of partitions) {
      const { leader, isr } = node.image.topicNamed(topic)?.partitions[partition] ?? {};
      held.push({ topic, partition, bytes, leads: leader === id, inSync: isr?.includes(id as never) ?? false });
    }
  });
  await turnsOf(node).next();
  return longJson(node, { partitions: held.sort((one, other) => other.bytes - one.bytes) });
}

async function clients({ node, query }: Asked): Promise<unknown> {
  const { broker: only } = readQuery(query, { broker: optional(whole(0)) });
  const brokers = brokersOf(node);
  if (only !== undefined) checkBrokers([only], { brokers });
  const ids = only === undefined ? brokers.map(({ id }) => id) : [only];
  const answers = await Promise.all(
    ids.map((id) => askNode(node, peersOf(node), id, methods.Broker.Clients, {}, GLANCE_MS).catch(() => undefined)),
  );
  const rows: ClientRow[] = [];
  for (const [index, answer] of answers.entries())
    await turnsOf(node).each(answer?.clients ?? [], (client) => {
      const { connection, principal, address, listener, requests } = client;
      const broker = ids[index]!;
      const requestRate = ratesOf(node).of(`${broker} client ${connection}`, { at: answer!.nowMs, value: requests });
      const named = { clientId: client.clientId || null, software: client.software || null };
      const protocol = client.protocol as ClientRow['protocol'];
      rows.push({ broker, connection, principal, address, ...named, listener, protocol, requests, requestRate });
    });
  return longJson(node, { clients: rows, silent: ids.filter((_, index) => answers[index] === undefined) });
}

async function elect({ cluster, body }: Asked): Promise<Elections> {
  const { partitions } = readBody(body, { partitions: optional(list(place)) });
  if (partitions?.length === 0) return { elected: 0, results: [] };
  const all = await cluster.admin.electLeaders(partitions === undefined ? {} : { partitions });
  const needed = all.filter(({ error }) => error?.error !== 'ELECTION_NOT_NEEDED');
  return {
    elected: needed.filter(({ error }) => error === undefined).length,
    results: needed.map(({ topic, partition, error }) => ({ topic, partition, ...rowError(error) })),
  };
}
