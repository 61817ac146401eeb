import type { ClusterDescription } from '@moldau/client';
import { effectiveMinInsyncReplicas, isInternalTopic, ResourceType, type TopicImage } from '@moldau/metadata';
import type { TopicRow } from '@moldau/operations';
import {
  BrokerLoads,
  HttpError,
  listsThrottledReplicas,
  PartitionSurvey,
  shellWord,
  THROTTLE_RATE_SETTINGS,
} from '@moldau/operations';
import type { ConsoleNode } from '../console-node.ts';
import { replicationFactor, topicBalance } from '../figures/topic-balance.ts';
import { perNode } from '../per-node.ts';
import { pause, turnsOf } from '../turns.ts';
import type { Visitor } from '../visitor.ts';
import { FirstByName } from './first-by-name.ts';
import { sortByName } from './sort-by-name.ts';

/** The image of this node, cut down to the topics that a visitor may describe. */
export interface SeenCluster {
  /** Where the image stood. Rights are part of it. */
  readonly offset: number;
  /** By name. A row that has not changed is the same object as before. */
  readonly topics: readonly TopicRow[];
  readonly loads: BrokerLoads;
  readonly survey: PartitionSurvey;
  /** Without the internal topics. */
  readonly counts: { readonly topics: number; readonly partitions: number };
  /** Topics on which a throttle of moves is at work. */
  readonly throttled: readonly string[];
}

interface Looking {
  readonly node: ConsoleNode;
  readonly visitor: Visitor;
}

const VISITORS_MAX = 16;
const HEARING = { everyMs: 5, msMax: 1000 };

/** By the key of the visitor; the one used last is the last. */
const seenOf = perNode((_: ConsoleNode) => new Map<string, { offset: number; seen: Promise<SeenCluster> }>());
const rowsOf = perNode((_: ConsoleNode) => new WeakMap<TopicImage, TopicRow>());

/** It is worked out in slices, once for each change of the image. */
export function seenCluster({ node, visitor }: Looking): Promise<SeenCluster> {
  const all = seenOf(node);
  const offset = node.image.unchangedSince;
  const former = all.get(visitor.key);
  const kept = former?.offset === offset ? former : { offset, seen: look({ node, visitor }, offset) };
  all.delete(visitor.key);
  all.set(visitor.key, kept);
  if (all.size > VISITORS_MAX) all.delete(all.keys().next().value!);
  return kept.seen;
}

/** The first `count` rows behind the name `after`. They need no look at the partitions of the others. */
export async function firstTopicRows({ node, visitor }: Looking, after: string, count: number): Promise<TopicRow[]> {
  const turns = turnsOf(node);
  const first = new FirstByName<TopicImage>(count);
  await turns.each(node.image.topics.values(), (topic) => {
    if (topic.name > after && first.wants(topic) && visitor.may('describe', 'topic', topic.name)) first.add(topic);
  });
  const active = activeAmong(brokersOf(node));
  const rows: TopicRow[] = [];
  await turns.each(first.sorted(), (topic) => rows.push(rowOf(node, topic, active)));
  return rows;
}

/** With the address of their first listener for clients. `calledHost` stands for a host that they leave open. */
export function brokersOf({ image }: ConsoleNode, calledHost = ''): ClusterDescription['brokers'] {
  const brokers = Array.from(image.brokers.values(), ({ id, endpoints, rack = '', fenced, shuttingDown, epoch }) => {
    const { host = '', port = 0 } = endpoints.find(({ name }) => name !== 'PEER') ?? {};
    const state = fenced ? 'fenced' : shuttingDown ? 'shutting-down' : 'active';
    return { id, host: host || calledHost, port, rack, state, epoch };
  });
  return brokers.sort((one, other) => one.id - other.id);
}

/** Throws an HttpError where there is none. Ask for the right first: this tells that it exists. */
export function topicNamed({ image }: ConsoleNode, name: string): TopicImage {
  const topic = image.topicNamed(name);
  if (topic === undefined) throw noTopic(name);
  return topic;
}

export function noTopic(name: string): HttpError {
  return new HttpError(
    404,
    'UNKNOWN_TOPIC_OR_PARTITION',
    `no topic '${name}'`,
    '',
    `moldau topics create ${shellWord(name)} makes it`,
  );
}

/** The controller has made a change. The visitor's next request shall find it here, unless this node is far behind. */
export async function untilHeard(node: ConsoleNode, isHeard: () => boolean): Promise<void> {
  const deadline = node.clock.now() + HEARING.msMax;
  while (!isHeard() && node.clock.now() < deadline) await pause(node, HEARING.everyMs);
}

async function look({ node, visitor }: Looking, offset: number): Promise<SeenCluster> {
  const { image } = node;
  const turns = turnsOf(node);
  const brokers = brokersOf(node);
  const active = activeAmong(brokers);
  const [loads, survey] = [new BrokerLoads(), new PartitionSurvey(brokers)];
  const rows: TopicRow[] = [];
  const counts = { topics: 0, partitions: 0 };
  const hasRate = THROTTLE_RATE_SETTINGS.some((name) => image.configs.of(ResourceType.BROKER, '').has(name));
  const throttled: string[] = [];
  for (const topic of image.topics.values()) {
    if (turns.isOver) await turns.next();
    if (!visitor.may('describe', 'topic', topic.name)) continue;
    rows.push(rowOf(node, topic, active));
    if (!isInternalTopic(topic.name)) {
      counts.topics++;
      counts.partitions += topic.partitions.length;
    }
    if (hasRate && listsThrottledReplicas((name) => image.configs.of(ResourceType.TOPIC, topic.name).get(name)))
      throttled.push(topic.name);
    for (const partition of topic.partitions) {
      if (partition.partition % 256 === 255 && turns.isOver) await turns.next();
      const isShort = partition.isr.length < partition.replicas.length;
      loads.add(partition);
      survey.add(topic.name, partition, isShort ? effectiveMinInsyncReplicas(image, topic.name, partition) : 1);
    }
  }
  return { offset, topics: await sortByName(turns, rows, ({ name }) => name), loads, survey, counts, throttled };
}

function activeAmong(brokers: ClusterDescription['brokers']): number {
  return brokers.filter(({ state }) => state === 'active').length;
}

function rowOf(node: ConsoleNode, topic: TopicImage, activeBrokers: number): TopicRow {
  const { name, id, partitions } = topic;
  const { underReplicated, skew, leaderSkew, spread, preferred } = topicBalance(partitions, activeBrokers);
  const row: TopicRow = {
    name,
    id,
    internal: isInternalTopic(name),
    partitionCount: partitions.length,
    replicationFactor: replicationFactor(partitions),
    leaderless: partitions.reduce((sum, { leader }) => sum + (leader < 0 ? 1 : 0), 0),
    ...{ underReplicated, skew, leaderSkew, spread, preferred },
  };
  const former = rowsOf(node).get(topic);
  const fields = Object.keys(row) as (keyof TopicRow)[];
  if (former !== undefined && fields.every((field) => former[field] === row[field])) return former;
  rowsOf(node).set(topic, row);
  return row;
}
