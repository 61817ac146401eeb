import type { ShareOpening, ShareOperation, ShareProgress, ShareResult } from '@moldau/coordinator';
import { type ErrorCode, Errors, type Instant, instantAfter, type Uuid } from '@moldau/core';
import type { TopicIdPartition } from '../share-interface.ts';
import type { StateClient, StateWriter } from './state-writer.ts';

/** A leader delivers records only this long after it has sent a call that the coordinator then confirmed (Q3). */
export const LEASE_MS = 2000;
const RENEW_AFTER_MS = LEASE_MS / 2;

/** The share-partition whose state is stored. */
export interface LeaseHolder {
  readonly hasChanges: boolean;
  takeChanges(): Omit<ShareProgress, 'sequence'>;
  opened(progress: ShareProgress): void;
  /** The coordinator has confirmed a call. */
  confirmed(): void;
  /** The coordinator has rejected a call, so the state in memory is void. */
  rejected(error: ErrorCode): void;
}

export interface StateLeaseOptions extends TopicIdPartition {
  readonly leaderEpoch: number;
  readonly writer: Pick<StateWriter, 'schedule'>;
  /** Returns a number that is greater than `floor` and than all earlier results on this broker. */
  nextNumber(floor?: number): number;
  readonly holder: LeaseHolder;
}

/**
 * A leader's right to use and change the stored state of one share-partition. It opens the state, and then sends one
 * write at a time, which it repeats unchanged until the coordinator responds.
 */
export class StateLease implements StateClient {
  /** Empty until the state is open. */
  stateId = '' as Uuid;
  readonly #options: StateLeaseOptions;
  #opening: ShareOpening | undefined;
  #writerEpoch: number;
  #sequence = 0;
  #write: { readonly change: ShareProgress; readonly waiters: Set<() => void> } | undefined;
  /** They wait for the changes that are not in a write yet. */
  #waiters = new Set<() => void>();
  /** When the call in flight, and the last confirmed one, were sent. `number` orders them among the sessions. */
  #sent: { readonly at: Instant; readonly number: number } | undefined;
  #confirmed = { at: Number.NEGATIVE_INFINITY as Instant, number: 0 };
  #newestSession = 0;
  #isClosed = false;

  constructor(options: StateLeaseOptions) {
    this.#options = options;
    this.#writerEpoch = options.nextNumber();
  }

  get renewAt(): Instant {
    return instantAfter(this.#confirmed.at, RENEW_AFTER_MS);
  }

  get isStored(): boolean {
    return this.#write === undefined && !this.#options.holder.hasChanges;
  }

  isValid(now: Instant): boolean {
    return now - this.#confirmed.at < LEASE_MS;
  }

  open(opening: ShareOpening): void {
    this.#opening = opening;
    this.#options.writer.schedule(this, true);
  }

  /**
   * Whether records may be delivered now, and renews the lease in time. A session needs a confirmation from after its
   * start, because the group may have been reset just before. `session` is the number that it drew then.
   */
  use(now: Instant, session = 0): boolean {
    this.#newestSession = Math.max(this.#newestSession, session);
    const isConfirmed = session <= this.#confirmed.number;
    if ((!isConfirmed || now >= this.renewAt) && this.#sent === undefined) this.#options.writer.schedule(this, true);
    return isConfirmed && this.isValid(now);
  }

  /** Stores the holder's changes soon, although no client waits for them. */
  changed(): void {
    if (this.#options.holder.hasChanges) this.#options.writer.schedule(this, false);
  }

  /** Calls `stored` when all changes so far are committed, or never. Returns a function that stops the wait. */
  whenStored(stored: () => void): () => void {
    const { holder, writer } = this.#options;
    const waiters = holder.hasChanges ? this.#waiters : this.#write?.waiters;
    if (waiters === undefined) stored();
    else waiters.add(stored);
    if (waiters === this.#waiters) writer.schedule(this, true);
    return () => void waiters?.delete(stored);
  }

  close(): void {
    this.#isClosed = true;
  }

  nextOperation(now: Instant): ShareOperation | undefined {
    const { topicId, partition, leaderEpoch, holder, nextNumber } = this.#options;
    if (this.#isClosed) return undefined;
    if (this.#write === undefined && holder.hasChanges) {
      this.#write = { change: { ...holder.takeChanges(), sequence: ++this.#sequence }, waiters: this.#waiters };
      this.#waiters = new Set();
    }
    this.#sent = { at: now, number: nextNumber() };
    const identity = { topicId, partition, stateId: this.stateId, leaderEpoch, writerEpoch: this.#writerEpoch };
    return { ...identity, open: this.#opening, write: this.#write?.change };
  }

  completed({ error, stateId, writerEpoch, progress }: ShareResult): void {
    const { holder, writer, nextNumber } = this.#options;
    const sent = this.#sent!;
    this.#sent = undefined;
    if (this.#isClosed) return;
    if (error === Errors.FENCED_STATE_EPOCH && this.#opening !== undefined) {
      this.#writerEpoch = nextNumber(writerEpoch);
      return writer.schedule(this, true);
    }
    if (error !== Errors.NONE) return holder.rejected(error);
    this.#confirmed = sent;
    if (this.#opening !== undefined) {
      this.#opening = undefined;
      this.stateId = stateId!;
      this.#sequence = progress!.sequence;
      holder.opened(progress!);
    }
    const waiters = this.#write?.waiters ?? [];
    this.#write = undefined;
    if (this.#newestSession > sent.number || this.#waiters.size > 0) writer.schedule(this, true);
    for (const stored of waiters) stored();
    if (!this.#isClosed) holder.confirmed();
  }
}
