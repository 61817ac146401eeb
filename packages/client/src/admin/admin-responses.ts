// Converts between the brokers' admin messages and the results and errors of the SDK.
import { checkOptions, type ErrorCode, Errors, errorInfo, invalidCall, MoldauError, uuidFromBytes } from '@moldau/core';
import type { messages, Sendable } from '@moldau/rpc';
import type { PartitionResult } from '../cluster/leader-calls.ts';
import {
  type Authenticated,
  type AuthorizationDetail,
  type Permission,
  permissionHint,
} from '../required-permission.ts';
import { isTopic } from '../topic/topic.ts';
import type { NewTopic, TopicResult } from './admin-contract.ts';

/**
 * Converts an error code to a MoldauError about `what`, or to undefined for NONE. The error includes the broker's
 * `message` if that adds to the standard text. Otherwise an authorization error names the missing permission.
 */
export function errorOf(
  code: number,
  what: string,
  message = '',
  ...details: readonly AuthorizationDetail[]
): MoldauError | undefined {
  if (code === Errors.NONE) return undefined;
  const { name, meaning } = errorInfo(code);
  if (message === '' || message === meaning) return new MoldauError(name, what, permissionHint(code, ...details));
  return new MoldauError(name, what, { detail: message });
}

export function partitionError(
  { topic, partition, error, isLeaderSilent }: PartitionResult,
  client: Authenticated,
  message?: string,
  operation: Permission[0] = 'DESCRIBE',
): MoldauError | undefined {
  if (isLeaderSilent) return silentLeaderError(`${topic}-${partition}`);
  return errorOf(
    error,
    `${topic}-${partition}`,
    message,
    [operation, 'topic', topic],
    ['ALTER', 'the cluster'],
    client,
  );
}

/** Returns the fields of a result that the SDK passes on. */
export function publicFields<Result extends PartitionResult>(result: Result): Result {
  const { isLeaderSilent: _, ...fields } = result;
  return fields as Result;
}

export function silentLeaderError(partition: string, hint = 'run moldau doctor'): MoldauError {
  const what = `the leader of ${partition} does not respond`;
  return new MoldauError('LEADER_NOT_AVAILABLE', what, { hint, isLocal: true });
}

/** Converts the result for one topic. The error `alreadyDone` counts as success: an earlier attempt made the change. */
export function topicResult(result: messages.client.TopicResult, alreadyDone: ErrorCode): TopicResult {
  const { name, id, partitions, replicationFactor, message } = result;
  const error = result.error === alreadyDone ? undefined : errorOf(result.error, `topic ${name}`, message);
  return { name, id: uuidFromBytes(id), partitions, replicationFactor, error };
}

/** Returns the result of a request for one topic, or throws its error. */
export function singleResult([result]: readonly TopicResult[]): TopicResult {
  if (result === undefined)
    throw new MoldauError(
      'UNKNOWN_SERVER_ERROR',
      'the admin request for a topic failed, because the response of the broker contains no topic',
    );
  if (result.error !== undefined) throw result.error;
  return result;
}

/** Whether the request had no effect and a retry may succeed. A request that timed out may have had an effect. */
export function isTransient(code: number): boolean {
  return code !== Errors.REQUEST_TIMED_OUT && code !== Errors.UNKNOWN_TOPIC_OR_PARTITION && errorInfo(code).retriable;
}

/**
 * Whether every topic failed with a transient error. False for a throttled response, which `retryThrottled` retries
 * after the throttle time.
 */
export function allTransient({ topics, throttle }: messages.client.TopicResults): boolean {
  return throttle === undefined && topics.length > 0 && topics.every(({ error }) => isTransient(error));
}

export function hasTimedOut({ topics }: messages.client.TopicResults): boolean {
  return topics.some(({ error }) => error === Errors.REQUEST_TIMED_OUT);
}

/** The replication factor is an int16 in Kafka's requests. */
const REPLICAS_MAX = 2 ** 15 - 1;

/** Throws for zero partitions or replicas, because zero in the request would select the default. */
export function newTopic(topic: NewTopic): Sendable<messages.client.NewTopic> {
  const known = { name: true, partitions: true, replicationFactor: true, configs: true, assignment: true } as const;
  checkOptions(topic, { ...known, ...(isTopic(topic) && { key: true, value: true }) });
  if (isTopic(topic.name))
    throw invalidCall(`the \`name\` of topic ${topic.name.name} is a typed topic`, {
      hint: 'spread it instead: { ...orders, partitions: 6 }',
    });
  const { name, partitions = -1, replicationFactor = -1, configs = {}, assignment = [] } = topic;
  if (Number(partitions ?? -1) === 0)
    throw new MoldauError('INVALID_PARTITIONS', `topic ${name} needs at least 1 partition`);
  if (Number(replicationFactor ?? -1) === 0)
    throw new MoldauError('INVALID_REPLICATION_FACTOR', `topic ${name} needs at least 1 replica`);
  if (replicationFactor > REPLICAS_MAX)
    throw new MoldauError(
      'INVALID_REPLICATION_FACTOR',
      `topic ${name}: replication factor ${replicationFactor} exceeds ${REPLICAS_MAX}`,
    );
  return {
    name,
    partitions,
    replicationFactor,
    configs: new Map(Object.entries(configs)),
    assignment: assignment.map((replicas) => ({ replicas })),
  };
}
