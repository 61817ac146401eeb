import { hash } from 'node:crypto';
import type { Cluster, TopicDescription, TopicResult } from '@moldau/client';
import { logEdgeOf, wordsOf } from '@moldau/core';
import type { ChangedTopic, TopicOffsets, TopicReplicas, TopicStats } from '@moldau/operations';
import { describedTopics, describeTopics, invalidRequest, rowError, topicOffsets } from '@moldau/operations';
import { ratesOf } from '../cache/node-stats.ts';
import { firstTopicRows, noTopic, visibleCluster, waitForImage } from '../cache/visible-cluster.ts';
import { readTime } from '../records/search-start.ts';
import { longJson, PAGE_ROWS, pageOf } from './long-json.ts';
import { dictionary, flag, optional, readBody, readQuery, text, whole } from './read-json.ts';
import type { RequestContext, Route } from './route.ts';

const NAMES_MAX = 100;
/** For a `limit` up to this, selecting only the first topics is faster than building the rows of all topics. */
const FEW_ROWS = 250;
/** The timeout for requests to partition leaders. It is short, because a leader may have just failed. */
const LEADER_MS = 3000;

const needs = ['describe', 'topic'] as const;

export const topicRoutes: readonly Route[] = [
  { method: 'GET', path: 'topics', needs: 'own', handle: listTopics },
  { method: 'POST', path: 'topics', needs: 'own', handle: createTopic },
  { method: 'GET', path: 'topics/figures', needs: 'own', handle: topicStats },
  { method: 'GET', path: 'topics/:topic', needs, handle: describeTopic },
  { method: 'PATCH', path: 'topics/:topic', needs: ['alter', 'topic'], handle: addPartitions },
  { method: 'DELETE', path: 'topics/:topic', needs: ['delete', 'topic'], handle: deleteTopic },
  { method: 'GET', path: 'topics/:topic/replicas', needs, handle: replicas },
  { method: 'GET', path: 'topics/:topic/offsets', needs, handle: offsets },
];

/** Throws an HttpError if the topic does not exist. */
export async function findTopic(cluster: Cluster, name: string): Promise<TopicDescription> {
  const [topic] = (await cluster.admin.metadata({ topics: [name] })).topics;
  if (topic === undefined || topic.error?.error === 'UNKNOWN_TOPIC_OR_PARTITION') throw noTopic(name);
  if (topic.error !== undefined) throw topic.error;
  return topic;
}

async function listTopics({ node, user, query }: RequestContext): Promise<unknown> {
  const { after, limit } = readQuery(query, { after: optional(text), limit: optional(whole(1, PAGE_ROWS)) }, ['after']);
  const offset = node.image.unchangedSince;
  const topics =
    limit !== undefined && limit <= FEW_ROWS
      ? await firstTopicRows({ node, user }, after ?? '', limit + 1) // an extra row shows that there is a next page
      : (await visibleCluster({ node, user })).topics;
  const { rows, next } = pageOf(topics, ({ name }) => name, after, limit);
  const etag = `W/"${offset}-${hash('sha256', `${node.clusterId} ${node.version} ${user.key}`).slice(0, 16)}"`;
  return longJson(node, { topics: rows, next }, { etag, 'cache-control': 'private, no-cache' });
}

async function topicStats({ node, user, query }: RequestContext): Promise<TopicStats[]> {
  const names = wordsOf(readQuery(query, { names: optional(text) }, ['names']).names ?? '');
  if (names.length > NAMES_MAX)
    throw invalidRequest(`the request for topic statistics has ${names.length} names`, `request at most ${NAMES_MAX}`);
  for (const name of names) user.authorize('describe', 'topic', name);
  const nodes = [...(await node.stats.nodes(names)).values()].filter((its) => its !== undefined);
  const responding = new Set(nodes.map(({ nodeId }) => nodeId));
  return names.map((name) => {
    const allowed = user.allowed('topic', name);
    const topic = node.image.topicNamed(name);
    const shares = nodes.flatMap(({ nodeId, uptimeMs, topics }) => {
      const share = topics.find((each) => each.name === name);
      return share === undefined ? [] : { nodeId, uptimeMs, ...share };
    });
    const isWhole = shares.length > 0 && topic?.partitions.every(({ leader }) => responding.has(leader));
    const sum = (parts: readonly (number | null)[]) =>
      isWhole && !parts.includes(null) ? parts.reduce<number>((all, part) => all + part!, 0) : null;
    const rate = (counter: 'bytesIn' | 'recordsIn') =>
      sum(
        shares.map((its) =>
          ratesOf(node).of(`${its.nodeId} ${counter} ${name}`, { at: its.uptimeMs, value: its[counter] }),
        ),
      );
    return {
      name,
      records: sum(shares.map(({ records }) => records)),
      bytes: sum(shares.map(({ leaderBytes }) => leaderBytes)),
      bytesIn: rate('bytesIn'),
      recordsIn: rate('recordsIn'),
      allowed,
      ...rowError(topic === undefined ? noTopic(name) : undefined),
    };
  });
}

async function describeTopic({ cluster, params }: RequestContext): Promise<unknown> {
  return describedTopics(await describeTopics(cluster, [await findTopic(cluster, params.topic!)]));
}

async function replicas({ cluster, params }: RequestContext): Promise<TopicReplicas> {
  const { name: topic, partitions } = await findTopic(cluster, params.topic!);
  const led = partitions.filter(({ leader }) => leader >= 0).map(({ partition }) => ({ topic, partition }));
  const states = await cluster.admin.describeReplicas(led, { timeoutMs: LEADER_MS });
  return {
    partitions: states.map(({ partition, logStartOffset, highWatermark, logEndOffset, bytes, replicas, error }) => {
      return { partition, logStartOffset, highWatermark, logEndOffset, bytes, replicas, ...rowError(error) };
    }),
  };
}

async function offsets({ node, cluster, params, query }: RequestContext): Promise<TopicOffsets> {
  const { at = 'end' } = readQuery(query, { at: optional(text) }, ['at']);
  const place = logEdgeOf(at) ?? { timestamp: readTime('at', at, node.clock.wall()) };
  return await topicOffsets(cluster, await findTopic(cluster, params.topic!), place);
}

async function createTopic(context: RequestContext): Promise<ChangedTopic> {
  const { name, validateOnly, partitions, replicationFactor, configs } = readBody(context.body, {
    name: text,
    partitions: optional(whole(1)),
    replicationFactor: optional(whole(1, 2 ** 15 - 1)),
    configs: optional(dictionary(text)),
    validateOnly: flag,
  });
  context.user.authorize('create', 'topic', name);
  const topic = {
    name,
    partitions: partitions ?? -1,
    replicationFactor: replicationFactor ?? -1,
    configs: configs ?? {},
  };
  const made = changed(await context.cluster.admin.createTopic(topic, { validateOnly }));
  await waitForImage(context.node, () => validateOnly || partitionCount(context, name) >= made.partitions);
  return made;
}

async function addPartitions(context: RequestContext): Promise<ChangedTopic> {
  const { node, cluster, params, body } = context;
  const { partitions } = readBody(body, { partitions: whole(1) });
  const grown = changed(await cluster.admin.createPartitions(params.topic!, partitions));
  await waitForImage(node, () => partitionCount(context, grown.name) >= partitions);
  return grown;
}

async function deleteTopic({ node, cluster, params }: RequestContext): Promise<ChangedTopic> {
  const gone = changed((await cluster.admin.deleteTopics([params.topic!]))[0]!);
  await waitForImage(node, () => node.image.topicNamed(gone.name)?.id !== gone.id);
  return gone;
}

function partitionCount({ node }: RequestContext, topic: string): number {
  return node.image.topicNamed(topic)?.partitions.length ?? 0;
}

function changed({ name, id, partitions, replicationFactor, error }: TopicResult): ChangedTopic {
  if (error !== undefined) throw error;
  return { name, id, partitions, replicationFactor };
}
