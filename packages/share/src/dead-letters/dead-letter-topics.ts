import {
  type ErrorCode,
  Errors,
  errorInfo,
  type NodeId,
  type Offset,
  type StreamAcceptor,
  type TopicId,
} from '@moldau/core';
import { ACCEPTS_DEAD_LETTERS, deadLetterNameError, nodeSetting, peerAddress, ResourceType } from '@moldau/metadata';
import type { Partition } from '@moldau/replication';
import { call, methods, serveUnary } from '@moldau/rpc';
import { shareError } from '../share-error.ts';
import type { ShareHost } from '../share-host.ts';
import type { ShareError } from '../share-interface.ts';
import type { AppendListener, DeadLetterSink } from './dead-letter-writer.ts';

type Done = (error?: ShareError) => void;

const APPEND_TIMEOUT_MS = 5000;
/** How often an append that has no result yet is reported, and checked for a change of leader. */
const CHECK_MS = 5000;
const COMMIT_POLL_MS = 100;
/** A last resort for a connection that has failed unnoticed. */
const CALL_TIMEOUT_MS = 10 * 60_000;

/**
 * Appends dead letters at the leader of their partition. No ACL applies to them, so each append requires a topic whose
 * name and config allow it.
 *
 * The appends are not idempotent, and each copy of a batch would make a slow disk slower. So a batch that is in the log
 * does not fail for being late. Its append lasts until it is committed, or the leader or the connection is lost.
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

  append(topicName: string, sourcePartition: number, batch: Buffer, listener: AppendListener): void {
    const { image, scheduler, memory } = this.#host;
    const topic = image.topicNamed(topicName);
    const error = this.#check(topicName);
    if (error !== undefined) return listener.done(error);
    if (topic === undefined) return this.#create(topicName, listener.done);
    const { partition, leader } = topic.partitions[sourcePartition % topic.partitions.length]!;
    const describe = (why: string) => `${topicName}-${partition}: ${why}`;
    // The charge ends at the first check, so that a stuck partition cannot keep the broker from responding to clients.
    let charged = batch.length;
    memory.responses.slow.charge(charged);
    const release = () => {
      const bytes = charged;
      charged = 0;
      if (bytes > 0) memory.responses.slow.release(bytes);
    };
    let sent: { cancel(): void } | undefined;
    let isDone = false;
    const finish: Done = (error) => {
      if (isDone) return;
      isDone = true;
      scheduler.cancel(timer);
      release();
      listener.done(error && shareError(error.errorCode, describe(error.errorMessage)));
    };
    const began = scheduler.now();
    const expired = () => {
      const late = `its leader, broker ${leader}, has not committed them yet; check its disk and the in-sync replicas`;
      const stillLeads = this.#host.image.partition(topic.id, partition)?.leader === leader;
      if (stillLeads && listener.keepsWaiting(describe(late), scheduler.now() - began)) {
        timer = scheduler.after(CHECK_MS, { expired });
        return release();
      }
      finish(shareError(stillLeads ? Errors.REQUEST_TIMED_OUT : Errors.NOT_LEADER_OR_FOLLOWER));
      sent?.cancel();
    };
    let timer = scheduler.after(CHECK_MS, { expired });
    sent = this.#send(leader, { topicId: topic.id, partition, batch }, finish);
  }

  /** Returns the call, if the leader is another broker. */
  #send(
    leader: NodeId,
    request: { topicId: TopicId; partition: number; batch: Buffer },
    done: Done,
  ): { cancel(): void } | undefined {
    const { image, nodeId, transport, clock, timers } = this.#host;
    if (leader === nodeId) return void this.#appendHere(request.topicId, request.partition, request.batch, done);
    const address = peerAddress(image.brokers.get(leader));
    if (address === undefined) return void done(shareError(Errors.LEADER_NOT_AVAILABLE, 'the partition has no leader'));
    const options = { timeoutMs: CALL_TIMEOUT_MS, clock, timers, traffic: 'data' } as const;
    return call(transport, address, methods.Shares.Append, request, options, (_, response) => {
      if (response === undefined)
        done(shareError(Errors.REQUEST_TIMED_OUT, `its leader, broker ${leader}, does not respond`));
      else done(response.error === Errors.NONE ? undefined : shareError(response.error as ErrorCode, response.message));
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
      const { error, message = errorInfo(error).meaning, nextOffset } = result!;
      const isLate = error === Errors.REQUEST_TIMED_OUT || error === Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND;
      const replica = replicas.partition(topicId, partition);
      if (isLate && nextOffset >= 0 && replica?.role.kind === 'leader') this.#whenCommitted(replica, nextOffset, done);
      else done(error === Errors.NONE ? undefined : shareError(error, message));
    });
  }

  /** Fails when the leader epoch ends, because the log may be truncated then. */
  #whenCommitted(replica: Partition, nextOffset: Offset, done: Done): void {
    const { leaderEpoch } = replica;
    const expired = () => {
      if (replica.checkLeader(leaderEpoch) !== Errors.NONE) done(shareError(Errors.NOT_LEADER_OR_FOLLOWER));
      else if (replica.highWatermark >= nextOffset) done();
      else this.#host.scheduler.after(COMMIT_POLL_MS, { expired });
    };
    expired();
  }
}
