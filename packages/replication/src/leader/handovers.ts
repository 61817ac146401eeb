import {
  type DeadlineScheduler,
  type Instant,
  type IterationTask,
  instantAfter,
  type Logger,
  type NodeId,
  type StreamAcceptor,
  type TopicId,
  uuidFromBytes,
} from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import { type messages, methods, serveUnary } from '@moldau/rpc';
import type { Partition } from '../partition.ts';
import { Handover, type HandoverHost, type HandoverTerms } from './handover.ts';
import type { Leadership } from './leadership.ts';

/** The most handovers at a time. Each holds writes until the controller has committed all that were proposed with it. */
const RUNNING_MAX = 500;
/** A request that has not started by then is dropped. The controller repeats it if it is still wanted. */
const QUEUED_MAX_MS = 5_000;

export interface HandoversOptions {
  readonly image: ClusterImage;
  readonly scheduler: DeadlineScheduler;
  readonly logger: Logger;
}

type Replicas = HandoverHost['replicas'] & { partition(topicId: TopicId, partition: number): Partition | undefined };

/** The controller's request for one partition. The epochs are those that the controller saw when it sent it. */
interface QueuedRequest extends HandoverTerms {
  readonly topicId: TopicId;
  readonly partition: number;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  readonly expiresAt: Instant;
}

/**
 * The result of an attempt to start a queued request. Only an `early` request stays in the queue.
 *
 * - `started`: a new handover runs, or the partition's running one has taken the request's terms.
 * - `early`: this broker has not applied the metadata on which the request is based.
 * - `obsolete`: the leadership that the request names has ended.
 * - `expired`: the request has waited for more than QUEUED_MAX_MS.
 */
type StartResult = 'started' | 'early' | 'obsolete' | 'expired';

/**
 * Starts the handovers (planned leader changes) that the controller requests of this broker, a limited number at a time.
 * `request` only queues them. The queue is tried at the end of each event-loop iteration in which a request has arrived,
 * the metadata has changed, or a handover has ended. `Handover` then takes one partition through its phases.
 */
export class Handovers implements HandoverHost, IterationTask {
  readonly scheduler: DeadlineScheduler;
  readonly #options: HandoversOptions;
  readonly replicas: Replicas;
  /** Rises whenever a handover makes progress. A shutdown waits as long as it does. */
  progress = 0;
  /** The requests that wait for a free slot or for their metadata. Each partition keeps only its latest one. */
  readonly #queued = new Map<string, QueuedRequest>();
  readonly #running = new Map<Partition, Handover>();
  /** The handovers that have timed out in this iteration. They share one warning. */
  #timedOut: Handover[] = [];
  /** Serves `/moldau.peer.v1.Broker/HandOver` on the peer listener. */
  readonly accept: StreamAcceptor = serveUnary(methods.Broker.HandOver, (request, _peer, reply) => {
    this.request(request);
    reply({});
  });

  constructor(options: HandoversOptions, replicas: Replicas) {
    this.scheduler = options.scheduler;
    this.#options = options;
    this.replicas = replicas;
  }

  request({ partitions, timeoutMs }: messages.peer.HandOverRequest): void {
    const expiresAt = instantAfter(this.scheduler.now(), QUEUED_MAX_MS);
    for (const entry of partitions) {
      const topicId = uuidFromBytes(entry.topicId) as TopicId;
      const request = { ...entry, topicId, successors: entry.successors as NodeId[], timeoutMs, expiresAt };
      this.#queued.set(`${topicId} ${entry.partition}`, request);
    }
    this.wake();
  }

  /** Call this when the metadata has changed. */
  wake(): void {
    if (this.#queued.size + this.#timedOut.length > 0) this.scheduler.atIterationEnd(this);
  }

  onIterationEnd(now: Instant): void {
    this.#logTimeouts();
    for (const [key, request] of this.#queued) {
      // A shutdown has a deadline, so no partition may wait for the slow successor of another.
      if (this.#running.size >= RUNNING_MAX && !request.isLeaving) continue;
      if (this.#tryToStart(request, now) !== 'early') this.#queued.delete(key);
    }
  }

  isInImage({ topicId, partition }: Partition, { leaderEpoch }: Leadership): boolean {
    return this.#options.image.partition(topicId, partition)?.leaderEpoch === leaderEpoch;
  }

  progressed(): void {
    this.progress++;
  }

  ended(handover: Handover, hasTimedOut: boolean): void {
    handover.partition.handover = undefined;
    this.#running.delete(handover.partition);
    if (hasTimedOut) this.#timedOut.push(handover);
    this.wake();
  }

  /** Call this after the partitions have stopped, so that they reject the writes that were held. */
  close(): void {
    this.#queued.clear();
    for (const handover of this.#running.values()) handover.end();
  }

  #tryToStart(request: QueuedRequest, now: Instant): StartResult {
    if (now > request.expiresAt) return 'expired';
    const partition = this.replicas.partition(request.topicId, request.partition);
    if (partition === undefined || partition.leaderEpoch < request.leaderEpoch) return 'early';
    const { role } = partition;
    if (role.kind !== 'leader' || role.leaderEpoch !== request.leaderEpoch) return 'obsolete';
    if (role.isr.partitionEpoch < request.partitionEpoch) return 'early';
    this.#startOrRenew(partition, role, request);
    return 'started';
  }

  #startOrRenew(partition: Partition, role: Leadership, terms: HandoverTerms): void {
    // The change that caused this request may have ended the running handover, which must notice that first.
    this.#running.get(partition)?.onIterationEnd();
    const handover = this.#running.get(partition) ?? new Handover(partition, role, terms, this);
    handover.renew(terms);
    partition.handover = handover;
    this.#running.set(partition, handover);
  }

  #logTimeouts(): void {
    const [first] = this.#timedOut;
    if (first === undefined) return;
    this.#options.logger.warn(
      'a planned leader change waits, because the successor did not reach the log end within leader.handover.timeout.ms',
      {
        topic: first.partition.topicName,
        partition: first.partition.partition,
        successors: first.successors,
        otherPartitions: this.#timedOut.length - 1,
      },
    );
    this.#timedOut = [];
  }
}
