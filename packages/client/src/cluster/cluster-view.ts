import { Errors, MoldauError } from '@moldau/core';
import type { messages } from '@moldau/rpc';
import { permissionHint } from '../required-permission.ts';

export interface PartitionView {
  /** -1: none */
  readonly leader: number;
  readonly leaderEpoch: number;
}

export interface TopicView {
  /** 16 bytes; a topic deleted and made again has another. */
  readonly id: Buffer;
  /** By number. Empty when there is no such topic. */
  readonly partitions: readonly PartitionView[];
  /** This user may not know whether there is one. It has no partitions then. */
  readonly isRefused?: true;
}

/** What a client knows of the cluster. Immutable. */
export interface ClusterView {
  readonly clusterId: string;
  /** How far in the metadata log the broker was that said so. */
  readonly offset: number;
  /** `host:port` by broker id. */
  readonly brokers: ReadonlyMap<number, string>;
  /** Those somebody here asked for. */
  readonly topics: ReadonlyMap<string, TopicView>;
  /** Of this client. */
  readonly principal?: string;
}

export const NOTHING_KNOWN: ClusterView = { clusterId: '', offset: -1, brokers: new Map(), topics: new Map() };

/** The view with an answer in it. Of a broker that lags behind what is known only news is taken. */
export function updatedView(view: ClusterView, answer: messages.client.MetadataResponse): ClusterView {
  const before = answer.clusterId === view.clusterId ? view : NOTHING_KNOWN;
  const lags = answer.metadataOffset < before.offset;
  const topics = new Map(before.topics);
  for (const topic of answer.topics) {
    if (lags && before.topics.has(topic.name)) continue;
    topics.set(topic.name, topicView(topic));
  }
  if (lags) return { ...before, topics };
  const reachable = answer.brokers.filter(({ port }) => port > 0);
  const brokers = new Map(reachable.map(({ id, host, port }) => [id, addressOf(host, port)]));
  return { clusterId: answer.clusterId, offset: answer.metadataOffset, brokers, topics, principal: answer.principal };
}

function topicView({ error, id, partitions }: messages.client.Topic): TopicView {
  const missing = error === Errors.UNKNOWN_TOPIC_OR_PARTITION || error === Errors.INVALID_TOPIC_EXCEPTION;
  const inOrder = missing ? [] : partitions.toSorted((a, b) => a.partition - b.partition);
  if (error === Errors.TOPIC_AUTHORIZATION_FAILED) return { id: Buffer.from(id), partitions: [], isRefused: true };
  return { id: Buffer.from(id), partitions: inOrder.map(({ leader, leaderEpoch }) => ({ leader, leaderEpoch })) };
}

/** Why a topic has no partitions in the view, to a client that would read or write it. */
export function unusableTopic(view: ClusterView, name: string, operation: 'READ' | 'WRITE'): MoldauError {
  if (view.topics.get(name)?.isRefused)
    return new MoldauError(
      'TOPIC_AUTHORIZATION_FAILED',
      name,
      permissionHint(Errors.TOPIC_AUTHORIZATION_FAILED, [operation, 'topic', name], view),
    );
  return new MoldauError('UNKNOWN_TOPIC_OR_PARTITION', name, { hint: `create it: moldau topics create ${name}` });
}

export function addressOf(host: string, port: number): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}
