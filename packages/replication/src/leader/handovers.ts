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

interface Requested extends HandoverTerms {
  readonly topicId: TopicId;
  readonly partition: number;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  readonly until: Instant;
}

/** Starts the handovers that the controller requests of this broker, a limited number at a time. */
export class Handovers implements HandoverHost, IterationTask {
  readonly scheduler: DeadlineScheduler;
  readonly #options: HandoversOptions;
  readonly replicas: Replicas;
  /** Rises whenever a handover makes progress. A shutdown waits as long as it does. */
  progress = 0;
  /** The requests that wait for their turn, or for the metadata that they are based on. */
  readonly #queued = new Map<string, Requested>();
  readonly #running = new Map<Partition, Handover>();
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
    const until = instantAfter(this.scheduler.now(), QUEUED_MAX_MS);
    for (const entry of partitions) {
      const topicId = uuidFromBytes(entry.topicId) as TopicId;
      const requested = { ...entry, topicId, successors: entry.successors as NodeId[], timeoutMs, until };
      this.#queued.set(`${topicId} ${entry.partition}`, requested);
    }
    this.wake();
  }

  /** Call this when the metadata has changed. */
  wake(): void {
    if (this.#queued.size + this.#timedOut.length > 0) this.scheduler.atIterationEnd(this);
  }

  onIterationEnd(now: Instant): void {
    this.#logTimeouts();
    for (const [key, requested] of this.#queued) {
      // A shutdown has a deadline, so no partition may wait for the slow successor of another.
      if (this.#running.size >= RUNNING_MAX && !requested.isLeaving) continue;
      if (now > requested.until || this.#start(requested)) this.#queued.delete(key);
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

  /** Returns false if the request must wait for the metadata. */
  #start(requested: Requested): boolean {
    const partition = this.replicas.partition(requested.topicId, requested.partition);
    if (partition === undefined || partition.leaderEpoch < requested.leaderEpoch) return false;
    const { role } = partition;
    if (role.kind !== 'leader' || role.leaderEpoch !== requested.leaderEpoch) return true;
    if (role.isr.partitionEpoch < requested.partitionEpoch) return false;
    this.#running.get(partition)?.onIterationEnd(); // The change that caused this request may have ended it.
    const handover = this.#running.get(partition) ?? new Handover(partition, role, requested, this);
    handover.renew(requested);
    partition.handover = handover;
    this.#running.set(partition, handover);
    return true;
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
