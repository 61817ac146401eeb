// Turns what brokers answer into what people are told.
import { checkOptions, type ErrorCode, Errors, errorInfo, MoldauError, uuidFromBytes } from '@moldau/core';
import type { messages, Sendable } from '@moldau/rpc';
import type { TopicPartition } from '../record.ts';
import {
  type Authenticated,
  type AuthorizationDetail,
  type Permission,
  permissionHint,
} from '../required-permission.ts';
import type { NewTopic, TopicResult } from './admin-contract.ts';

/** Undefined for NONE. `message` is added where it says more than the error does; else `needs` name a missing right. */
export function errorOf(
  code: number,
  what: string,
  message = '',
  ...needs: readonly AuthorizationDetail[]
): MoldauError | undefined {
  if (code === Errors.NONE) return undefined;
  const { name, meaning } = errorInfo(code);
  if (message === '' || message === meaning) return new MoldauError(name, what, permissionHint(code, ...needs));
  return new MoldauError(name, what, { detail: message });
}

export function partitionError(
  { topic, partition, error }: TopicPartition & { readonly error: number },
  client: Authenticated,
  message?: string,
  operation: Permission[0] = 'DESCRIBE',
): MoldauError | undefined {
  return errorOf(
    error,
    `${topic}-${partition}`,
    message,
    [operation, 'topic', topic],
    ['ALTER', 'the cluster'],
    client,
  );
}

/** `done` is the error that says that an earlier attempt did it. */
export function topicResult(result: messages.client.TopicResult, done: ErrorCode): TopicResult {
  const { name, id, partitions, replicationFactor, message } = result;
  const error = result.error === done ? undefined : errorOf(result.error, `topic ${name}`, message);
  return { name, id: uuidFromBytes(id), partitions, replicationFactor, error };
}

/** Throws its error. */
export function only([result]: readonly TopicResult[]): TopicResult {
  if (result === undefined) throw new MoldauError('UNKNOWN_SERVER_ERROR', 'the broker answered nothing');
  if (result.error !== undefined) throw result.error;
  return result;
}

/** Nothing was done, and the same may work in a moment. After a timeout it may have been done. */
export function isTransient(code: number): boolean {
  return code !== Errors.REQUEST_TIMED_OUT && code !== Errors.UNKNOWN_TOPIC_OR_PARTITION && errorInfo(code).retriable;
}

/** Who is throttled is told when to ask again. */
export function allTransient({ topics, throttle }: messages.client.TopicResults): boolean {
  return throttle === undefined && topics.length > 0 && topics.every(({ error }) => isTransient(error));
}

/** Attempts to change topics. One may answer that nobody knows what became of it: then another finds out. */
export class TopicAttempts {
  /** What was asked may have been done by an attempt before the last. */
  uncertain = false;

  readonly again = (results: messages.client.TopicResults): boolean => {
    const timedOut = results.topics.some(({ error }) => error === Errors.REQUEST_TIMED_OUT);
    this.uncertain ||= timedOut;
    return timedOut || allTransient(results);
  };
}

/** Kafka's requests have 16 bits for the number of replicas. */
const REPLICAS_MAX = 2 ** 15 - 1;

/** Throws for zeros: in the message they would mean the default. */
export function newTopic(topic: NewTopic): Sendable<messages.client.NewTopic> {
  checkOptions(topic, { name: true, partitions: true, replicationFactor: true, configs: true, assignment: true });
  const { name, partitions = -1, replicationFactor = -1, configs = {}, assignment = [] } = topic;
  if (partitions === 0) throw new MoldauError('INVALID_PARTITIONS', `topic ${name} without partitions`);
  if (replicationFactor === 0) throw new MoldauError('INVALID_REPLICATION_FACTOR', `topic ${name} without replicas`);
  if (replicationFactor > REPLICAS_MAX)
    throw new MoldauError('INVALID_REPLICATION_FACTOR', `topic ${name}: ${replicationFactor}, at most ${REPLICAS_MAX}`);
  return {
    name,
    partitions,
    replicationFactor,
    configs: new Map(Object.entries(configs)),
    assignment: assignment.map((replicas) => ({ replicas })),
  };
}
