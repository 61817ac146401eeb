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
import type { ConsoleUser } from '../console-user.ts';
import { perNode } from '../per-node.ts';
import { replicationFactor, topicBalance } from '../stats/topic-balance.ts';
import { sleepAtMost, slicerOf } from '../time-slicer.ts';
import { FirstByName } from './first-by-name.ts';
import { sortByName } from './sort-by-name.ts';

/** This node's metadata image, limited to the topics that a user may describe. */
export interface VisibleCluster {
  /** The metadata log offset that this was computed at. ACL changes advance it too, so they invalidate the cache. */
  readonly offset: number;
  /** Sorted by name. An unchanged row keeps its object identity. */
  readonly topics: readonly TopicRow[];
  /** Includes the other topics, because Describe on the cluster shows the same totals for each node. */
  readonly loads: BrokerLoads;
  readonly survey: PartitionSurvey;
  /** Internal topics are not counted. */
  readonly counts: { readonly topics: number; readonly partitions: number };
  /** Topics that have an active reassignment throttle. */
  readonly throttled: readonly string[];
  /** How many replicas of the other topics each broker has. */
  readonly hiddenReplicas: ReadonlyMap<number, number>;
}

interface Viewer {
  readonly node: ConsoleNode;
  readonly user: ConsoleUser;
}

const CACHED_USERS_MAX = 16;
const IMAGE_WAIT = { everyMs: 5, msMax: 1000 };

/** Keyed by `ConsoleUser.key`, least recently used first. */
const seenOf = perNode((_: ConsoleNode) => new Map<string, { offset: number; seen: Promise<VisibleCluster> }>());
const rowsOf = perNode((_: ConsoleNode) => new WeakMap<TopicImage, TopicRow>());

/**
 * Returns the user's view of the cluster. It is computed without blocking the event loop, and cached until the metadata
 * changes.
 */
export function visibleCluster({ node, user }: Viewer): Promise<VisibleCluster> {
  const all = seenOf(node);
  const offset = node.image.unchangedSince;
  const previous = all.get(user.key);
  const kept = previous?.offset === offset ? previous : { offset, seen: computeVisibleCluster({ node, user }, offset) };
  all.delete(user.key);
  all.set(user.key, kept);
  if (all.size > CACHED_USERS_MAX) all.delete(all.keys().next().value!);
  return kept.seen;
}

/** Returns the first `count` rows after the name `after`, without visiting the partitions of other topics. */
export async function firstTopicRows({ node, user }: Viewer, after: string, count: number): Promise<TopicRow[]> {
  const slicer = slicerOf(node);
  const first = new FirstByName<TopicImage>(count);
  await slicer.each(node.image.topics.values(), (topic) => {
    if (topic.name > after && first.wants(topic) && user.may('describe', 'topic', topic.name)) first.add(topic);
  });
  const active = activeAmong(brokersOf(node));
  const rows: TopicRow[] = [];
  await slicer.each(first.sorted(), (topic) => rows.push(rowOf(node, topic, active)));
  return rows;
}

/**
 * Lists the brokers with the address of their first client listener. If a listener has no host, `calledHost` is used:
 * the name by which the user reached this node.
 */
export function brokersOf({ image }: ConsoleNode, calledHost = ''): ClusterDescription['brokers'] {
  const brokers = Array.from(image.brokers.values(), ({ id, endpoints, rack = '', fenced, shuttingDown, epoch }) => {
    const { host = '', port = 0 } = endpoints.find(({ name }) => name !== 'PEER') ?? {};
    const state = fenced ? 'fenced' : shuttingDown ? 'shutting-down' : 'active';
    return { id, host: host || calledHost, port, rack, state, epoch };
  });
  return brokers.sort((one, other) => one.id - other.id);
}

/** Throws an HttpError if the topic does not exist. Authorize first, because this reveals whether it exists. */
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
    `create it with moldau topics create ${shellWord(name)}`,
  );
}

/**
 * Waits briefly until this node's image contains a change that the controller made, so that the user's next request
 * sees it.
 */
export async function waitForImage(node: ConsoleNode, isApplied: () => boolean): Promise<void> {
  const deadline = node.clock.now() + IMAGE_WAIT.msMax;
  while (!isApplied() && node.clock.now() < deadline) await sleepAtMost(node, IMAGE_WAIT.everyMs);
}

async function computeVisibleCluster({ node, user }: Viewer, offset: number): Promise<VisibleCluster> {
  const { image } = node;
  const slicer = slicerOf(node);
  const brokers = brokersOf(node);
  const active = activeAmong(brokers);
  const [loads, survey] = [new BrokerLoads(), new PartitionSurvey(brokers)];
  const rows: TopicRow[] = [];
  const counts = { topics: 0, partitions: 0 };
  const hasRate = THROTTLE_RATE_SETTINGS.some((name) => image.configs.of(ResourceType.BROKER, '').has(name));
  const throttled: string[] = [];
  const hiddenReplicas = new Map<number, number>();
  for (const topic of image.topics.values()) {
    if (slicer.isOver) await slicer.next();
    if (!user.may('describe', 'topic', topic.name)) {
      await slicer.each(topic.partitions, (partition) => {
        loads.add(partition);
        for (const id of partition.replicas) hiddenReplicas.set(id, (hiddenReplicas.get(id) ?? 0) + 1);
      });
      continue;
    }
    rows.push(rowOf(node, topic, active));
    if (!isInternalTopic(topic.name)) {
      counts.topics++;
      counts.partitions += topic.partitions.length;
    }
    if (hasRate && listsThrottledReplicas((name) => image.configs.of(ResourceType.TOPIC, topic.name).get(name)))
      throttled.push(topic.name);
    for (const partition of topic.partitions) {
      if (partition.partition % 256 === 255 && slicer.isOver) await slicer.next();
      const isShort = partition.isr.length < partition.replicas.length;
      loads.add(partition);
      survey.add(topic.name, partition, isShort ? effectiveMinInsyncReplicas(image, topic.name, partition) : 1);
    }
  }
  return {
    offset,
    topics: await sortByName(slicer, rows, ({ name }) => name),
    loads,
    survey,
    counts,
    throttled,
    hiddenReplicas,
  };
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
    underReplicated,
    skew,
    leaderSkew,
    spread,
    preferred,
  };
  const previous = rowsOf(node).get(topic);
  const fields = Object.keys(row) as (keyof TopicRow)[];
  if (previous !== undefined && fields.every((field) => previous[field] === row[field])) return previous;
  rowsOf(node).set(topic, row);
  return row;
}
