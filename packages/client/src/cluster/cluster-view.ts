import { Errors, joinAddress, MoldauError } from '@moldau/core';
import type { messages } from '@moldau/rpc';
import { permissionHint } from '../required-permission.ts';

export interface PartitionView {
  /** The leader's broker id, or -1 if there is none. */
  readonly leader: number;
  readonly leaderEpoch: number;
}

export interface TopicView {
  /** The 16-byte topic id. A topic that is deleted and created again gets a new one. */
  readonly id: Buffer;
  /** Indexed by partition number. Empty if the topic does not exist. */
  readonly partitions: readonly PartitionView[];
  /** The principal is not authorized to describe the topic. `partitions` is empty then. */
  readonly isUnauthorized?: true;
}

/** An immutable snapshot of the cluster metadata that a client knows. */
export interface ClusterView {
  readonly clusterId: string;
  /** The metadata log offset of the broker that sent this snapshot. */
  readonly offset: number;
  /** The time of the latest recovery of the quorum, which may have lowered the offset. 0 if there was none. */
  readonly recoveredAt: number;
  /** `host:port` by broker id. */
  readonly brokers: ReadonlyMap<number, string>;
  /** The topics that this client has requested. */
  readonly topics: ReadonlyMap<string, TopicView>;
  /** This client's principal. */
  readonly principal?: string;
}

export const EMPTY_VIEW: ClusterView = {
  clusterId: '',
  offset: -1,
  recoveredAt: 0,
  brokers: new Map(),
  topics: new Map(),
};

/** Merges a Metadata response into the view. A response with older metadata only adds topics that the view lacks. */
export function updatedView(view: ClusterView, response: messages.client.MetadataResponse): ClusterView {
  const before = response.clusterId === view.clusterId ? view : EMPTY_VIEW;
  const isStale = (response.recoveredAt - before.recoveredAt || response.metadataOffset - before.offset) < 0;
  const topics = new Map(before.topics);
  for (const topic of response.topics) {
    if (isStale && before.topics.has(topic.name)) continue;
    topics.set(topic.name, topicView(topic));
  }
  if (isStale) return { ...before, topics };
  const reachable = response.brokers.filter(({ port }) => port > 0);
  const brokers = new Map(reachable.map(({ id, host, port }) => [id, joinAddress(host, port)]));
  return {
    clusterId: response.clusterId,
    offset: response.metadataOffset,
    recoveredAt: response.recoveredAt,
    brokers,
    topics,
    principal: response.principal,
  };
}

function topicView({ error, id, partitions }: messages.client.Topic): TopicView {
  const missing = error === Errors.UNKNOWN_TOPIC_OR_PARTITION || error === Errors.INVALID_TOPIC_EXCEPTION;
  const inOrder = missing ? [] : partitions.toSorted((a, b) => a.partition - b.partition);
  if (error === Errors.TOPIC_AUTHORIZATION_FAILED) return { id: Buffer.from(id), partitions: [], isUnauthorized: true };
  return { id: Buffer.from(id), partitions: inOrder.map(({ leader, leaderEpoch }) => ({ leader, leaderEpoch })) };
}

/** The error for reading or writing a topic that has no partitions in the view. */
export function unusableTopic(view: ClusterView, name: string, operation: 'READ' | 'WRITE'): MoldauError {
  if (view.topics.get(name)?.isUnauthorized)
    return new MoldauError(
      'TOPIC_AUTHORIZATION_FAILED',
      name,
      permissionHint(Errors.TOPIC_AUTHORIZATION_FAILED, [operation, 'topic', name], view),
    );
  return new MoldauError('UNKNOWN_TOPIC_OR_PARTITION', name, { hint: `create it: moldau topics create ${name}` });
}
