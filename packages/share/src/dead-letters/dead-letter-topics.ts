import { type ErrorCode, Errors, errorInfo, type StreamAcceptor, type TopicId } from '@moldau/core';
import { ACCEPTS_DEAD_LETTERS, deadLetterNameError, nodeSetting, peerAddress, ResourceType } from '@moldau/metadata';
import { call, methods, serveUnary } from '@moldau/rpc';
import { shareError } from '../share-error.ts';
import type { ShareHost } from '../share-host.ts';
import type { ShareError } from '../share-interface.ts';
import type { DeadLetterSink } from './dead-letter-writer.ts';

type Done = (error?: ShareError) => void;

const APPEND_TIMEOUT_MS = 5000;
const CALL_TIMEOUT_MS = APPEND_TIMEOUT_MS + 1000;

/**
 * Appends dead letters at the leader of their partition. No ACL applies to them, so each append requires a topic whose
 * name and config allow it.
 */
export class DeadLetterTopics implements DeadLetterSink {
  readonly #host: ShareHost;
  /** The compacted topics of which this broker has warned. */
  readonly #compacted = new Set<TopicId>();

  constructor(host: ShareHost) {
    this.#host = host;
  }

  /** Dead letters are copies of records on their way out, so they share the memory of responses. */
  whenMemoryAllows(bytes: number, write: () => void): void {
    const { responses } = this.#host.memory;
    const claimed = Math.min(bytes, responses.slow.limitBytes >> 2);
    if (responses.slow.availableBytes >= claimed) return write();
    const reservation = responses.reserve(responses.slow, claimed, () => {
      reservation.release();
      write();
    });
  }

  append(topicName: string, sourcePartition: number, batch: Buffer, done: Done): void {
    const pool = this.#host.memory.responses.slow;
    const { length } = batch;
    pool.charge(length);
    this.#send(topicName, sourcePartition, batch, (error) => {
      pool.release(length);
      done(error);
    });
  }

  #send(topicName: string, sourcePartition: number, batch: Buffer, done: Done): void {
    const { image, nodeId, transport, clock, timers } = this.#host;
    const topic = image.topicNamed(topicName);
    const error = this.#check(topicName);
    if (error !== undefined) return done(error);
    if (topic === undefined) return this.#create(topicName, done);
    const { partition, leader } = topic.partitions[sourcePartition % topic.partitions.length]!;
    const failed = (code: ErrorCode, why: string) => done(shareError(code, `${topicName}-${partition}: ${why}`));
    const appended: Done = (error) => (error ? failed(error.errorCode, error.errorMessage) : done());
    if (leader === nodeId) return this.#appendHere(topic.id, partition, batch, appended);
    const address = peerAddress(image.brokers.get(leader));
    if (address === undefined) return failed(Errors.LEADER_NOT_AVAILABLE, 'the partition has no leader');
    const options = { timeoutMs: CALL_TIMEOUT_MS, clock, timers, traffic: 'data' } as const;
    call(transport, address, methods.Shares.Append, { topicId: topic.id, partition, batch }, options, (_, response) => {
      if (response === undefined) failed(Errors.REQUEST_TIMED_OUT, `its leader, broker ${leader}, does not respond`);
      else if (response.error !== Errors.NONE) failed(response.error as ErrorCode, response.message);
      else done();
    });
  }

  /** Serves the appends of other brokers. */
  readonly accept: StreamAcceptor = serveUnary(methods.Shares.Append, ({ topicId, partition, batch }, _peer, reply) =>
    this.#appendHere(topicId as TopicId, partition, Buffer.from(batch), (error) =>
      reply({ error: error?.errorCode ?? Errors.NONE, message: error?.errorMessage ?? '' }),
    ),
  );

  #check(topicName: string): ShareError | undefined {
    const { image, configuration } = this.#host;
    const nameError = deadLetterNameError(image, configuration, topicName);
    if (nameError !== undefined) return shareError(Errors.INVALID_TOPIC_EXCEPTION, `'${topicName}': ${nameError}`);
    const accepts = image.configs.of(ResourceType.TOPIC, topicName).get(ACCEPTS_DEAD_LETTERS)?.toLowerCase() === 'true';
    if (accepts || image.topicNamed(topicName) === undefined) return undefined;
    return shareError(
      Errors.POLICY_VIOLATION,
      `topic '${topicName}' does not accept dead letters; set its config ${ACCEPTS_DEAD_LETTERS}=true`,
    );
  }

  /** It always fails, and the next attempt finds the topic. */
  #create(topicName: string, done: Done): void {
    const { image, configuration } = this.#host;
    const missing = (remedy: string) =>
      done(shareError(Errors.UNKNOWN_TOPIC_OR_PARTITION, `there is no topic '${topicName}'; ${remedy}`));
    if (!nodeSetting(image.configs, configuration, 'errors.deadletterqueue.auto.create.topics.enable'))
      return missing(`create it with the config ${ACCEPTS_DEAD_LETTERS}=true`);
    this.#host.createDeadLetterTopic(topicName, (failure) =>
      missing(failure === undefined ? 'the broker is creating it' : `the broker cannot create it: ${failure}`),
    );
  }

  /** A topic can be compacted after its queue was created. Rejecting its dead letters would stall that queue. */
  #warnIfCompacted(topicId: TopicId, name: string): void {
    const { image, configuration, logger } = this.#host;
    const policy = image.configs.of(ResourceType.TOPIC, name).get('cleanup.policy');
    const isCompacted = (policy ?? nodeSetting(image.configs, configuration, 'log.cleanup.policy')).includes('compact');
    if (!isCompacted || this.#compacted.has(topicId)) return;
    this.#compacted.add(topicId);
    logger.warn(
      `dead-letter topic '${name}' keeps only the last dead letter of each key; set its cleanup.policy=delete`,
    );
  }

  #appendHere(topicId: TopicId, partition: number, batches: Buffer, done: Done): void {
    const { image, replicas, clock } = this.#host;
    const topic = image.topics.get(topicId);
    const error = topic === undefined ? shareError(Errors.UNKNOWN_TOPIC_ID) : this.#check(topic.name);
    if (error !== undefined) return done(error);
    this.#warnIfCompacted(topicId, topic!.name);
    const partitions = [{ topicId, topicName: topic!.name, partition, batches }];
    replicas.append({ acks: -1, timeoutMs: APPEND_TIMEOUT_MS, partitions }, clock.wall(), ([result]) => {
      const { error, message = errorInfo(error).meaning } = result!;
      done(error === Errors.NONE ? undefined : shareError(error, message));
    });
  }
}
