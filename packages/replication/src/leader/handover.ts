import type { DeadlineScheduler, Expiring, IterationTask, NodeId, Offset, WheelEntry } from '@moldau/core';
import type { Partition, PartitionHost, PartitionWatcher } from '../partition.ts';
import type { Leadership } from './leadership.ts';
import type { WriteHold } from './write-hold.ts';

/** The controller's request to give up one leadership. */
export interface HandoverTerms {
  /** The replicas that may take over. The first is preferred. */
  readonly successors: readonly NodeId[];
  /** This broker is shutting down, so the handover cannot be put off. */
  readonly isLeaving: boolean;
  /** The limit of each phase. */
  readonly timeoutMs: number;
}

export interface HandoverHost {
  readonly scheduler: DeadlineScheduler;
  readonly replicas: Pick<PartitionHost, 'scheduleIsrProposal'>;
  /** Whether the metadata image still shows this leader epoch. */
  isInImage(partition: Partition, role: Leadership): boolean;
  /** Called when a successor has come closer to the log end, or has taken over. */
  progressed(): void;
  /** `hasTimedOut` means that no successor reached the log end in time. */
  ended(handover: Handover, hasTimedOut: boolean): void;
}

/**
 * - `approaching`: writes continue, while a successor shows that it is close behind. A stalled one so pauses no write.
 * - `holding`: writes wait. A successor reaches the log end, and the leader proposes it to the controller.
 * - `guarding`: the proposal has no result yet, or the broker is shutting down. Writes continue, but each is
 *   acknowledged only at the high watermark, which the successor has reached.
 */
type Phase = 'approaching' | 'holding' | 'guarding' | 'ended';

/**
 * A planned leader change, on the leader. From the start of the hold until the election can no longer commit, the
 * leader acknowledges nothing that its successor may lack (P29). Only producers' batches wait: coordinators and markers
 * always wait for the high watermark, and a mirror acknowledges nothing.
 */
export class Handover implements WriteHold, PartitionWatcher, IterationTask, Expiring {
  readonly partition: Partition;
  readonly #role: Leadership;
  readonly #host: HandoverHost;
  #terms: HandoverTerms;
  #phase: Phase = 'approaching';
  /** The offset that a successor must reach: the log end when the approach, and then the hold, began. */
  #goal: Offset;
  /** How many offsets the successors together lacked of the goal, in memory and on disk, at the last look. */
  #lag = 0;
  /** The preferred successor has had its time, so any other may take over. */
  #isLate = false;
  #isProposed = false;
  #timer: WheelEntry | undefined;
  /** The appends that wait, oldest first. Undefined while none has to. */
  #held: (() => void)[] | undefined;

  constructor(partition: Partition, role: Leadership, terms: HandoverTerms, host: HandoverHost) {
    this.partition = partition;
    this.#role = role;
    this.#terms = terms;
    this.#host = host;
    this.#goal = partition.log.endOffset;
    partition.watch(this);
    if (terms.isLeaving) this.#startHolding();
    else this.#restartTimer();
  }

  get successors(): readonly NodeId[] {
    return this.#terms.successors;
  }

  get guardsAcknowledgments(): boolean {
    return this.#phase === 'holding' || this.#phase === 'guarding';
  }

  hold(append: () => void): boolean {
    return this.#held?.push(append) !== undefined;
  }

  /** Acts on the latest request. A proposal that was already made stays as it is. */
  renew(terms: HandoverTerms): void {
    this.#terms = terms;
    if (terms.isLeaving && this.#phase === 'approaching') this.#startHolding();
    this.partitionChanged();
  }

  /** The work is deferred, because the partition notifies its watchers before it has finished updating its state. */
  partitionChanged(): void {
    this.#host.scheduler.atIterationEnd(this);
  }

  onIterationEnd(): void {
    if (this.#phase === 'ended') return;
    const { partition } = this;
    if (partition.role !== this.#role) {
      // The controller's response can precede the metadata, without which a rejection cannot name the new leader.
      const awaitsImage = this.#isProposed && this.#phase === 'holding' && this.#host.isInImage(partition, this.#role);
      if (!awaitsImage) this.end();
    } else if (!this.#isProposed) this.#advance();
    // The proposal was rejected, or a newer partition epoch has made it invalid.
    else if (this.#role.isr.kind !== 'pending-handover') this.end();
  }

  expired(): void {
    this.#timer = undefined;
    const [phase, wasProposed] = [this.#phase, this.#isProposed];
    this.#isLate = true;
    this.onIterationEnd();
    if (this.#phase !== phase) return;
    if (this.partition.role !== this.#role) this.end();
    else if (this.#isProposed && !wasProposed) this.#restartTimer();
    else if (!this.#isProposed && !this.#terms.isLeaving) this.end(true);
    else if (phase === 'approaching') this.#startHolding();
    else this.#release('guarding');
  }

  /** Lets writes continue as usual. If this broker no longer leads, the partition rejects them. */
  end(hasTimedOut = false): void {
    this.partition.unwatch(this);
    this.#release('ended');
    if (this.partition.role !== this.#role) this.#host.progressed();
    this.#host.ended(this, hasTimedOut);
  }

  #advance(): void {
    const role = this.#role;
    const inSync = this.#terms.successors.filter((id) => role.isr.isr.includes(id));
    if (inSync.length === 0) return this.end();
    const lacks = (offset = 0) => Math.max(this.#goal - offset, 0);
    const lag = inSync.reduce((sum, id) => sum + lacks(role.position(id)) + lacks(role.replica(id)?.logEndOffset), 0);
    if (lag < this.#lag) this.#host.progressed();
    this.#lag = lag;
    const successor = (this.#isLate ? inSync : inSync.slice(0, 1)).find((id) => role.position(id) >= this.#goal);
    if (successor === undefined) return;
    if (this.#phase === 'approaching') {
      this.#startHolding();
      this.#advance();
    } else if (role.handOver(successor)) {
      this.#isProposed = true;
      this.#host.replicas.scheduleIsrProposal(this.partition);
    }
  }

  #startHolding(): void {
    this.#phase = 'holding';
    this.#held = [];
    this.#goal = this.partition.log.endOffset;
    this.#restartTimer();
  }

  /** An append that arrives during the release joins the queue, so that it cannot overtake an earlier one. */
  #release(phase: Phase): void {
    this.#phase = phase;
    this.#cancelTimer();
    for (const append of this.#held ?? []) append();
    this.#held = undefined;
  }

  #restartTimer(): void {
    const { scheduler } = this.#host;
    this.#cancelTimer();
    this.#timer = scheduler.after(this.#terms.timeoutMs, this);
  }

  #cancelTimer(): void {
    if (this.#timer !== undefined) this.#host.scheduler.cancel(this.#timer);
    this.#timer = undefined;
  }
}
