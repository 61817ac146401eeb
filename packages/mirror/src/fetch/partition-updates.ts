import { type DeadlineScheduler, Errors, type IterationTask, type NodeId } from '@moldau/core';
import type { messages } from '@moldau/rpc';

type Update = messages.peer.MirrorPartitionUpdate;

/** Sends AlterMirrorPartitions to the active controller. `done` receives undefined if no controller has responded. */
export type AlterMirrorPartitions = (
  request: messages.peer.AlterMirrorPartitionsRequest,
  done: (response: messages.peer.AlterMirrorPartitionsResponse | undefined) => void,
) => void;

export interface PendingUpdate {
  readonly update: Update;
  /** False once the leadership that made the update has ended. */
  isWanted(): boolean;
  committed(): void;
}

const RETRY_MS = 200;

/** Stores the state of mirror partitions in the metadata, with one request at a time for all of this broker's. */
export class PartitionUpdates implements IterationTask {
  readonly #brokerId: NodeId;
  readonly #send: AlterMirrorPartitions;
  readonly #scheduler: DeadlineScheduler;
  #queued: PendingUpdate[] = [];
  #isBusy = false;

  constructor(brokerId: NodeId, send: AlterMirrorPartitions, scheduler: DeadlineScheduler) {
    this.#brokerId = brokerId;
    this.#send = send;
    this.#scheduler = scheduler;
  }

  /** Repeats the update until it is committed, rejected or no longer wanted. Only a deposed leader's is rejected. */
  add(pending: PendingUpdate): void {
    this.#queued.push(pending);
    this.#scheduler.atIterationEnd(this);
  }

  onIterationEnd(): void {
    if (this.#isBusy) return;
    const sent = this.#queued.filter((pending) => pending.isWanted());
    this.#queued = [];
    if (sent.length === 0) return;
    this.#isBusy = true;
    this.#send({ brokerId: this.#brokerId, partitions: sent.map(({ update }) => update) }, (response) => {
      if (response?.error !== Errors.NONE) {
        this.#queued = [...sent, ...this.#queued];
        this.#scheduler.after(RETRY_MS, { expired: () => this.#sendNext() });
        return;
      }
      for (const [index, pending] of sent.entries())
        if (response.errors[index] === Errors.NONE && pending.isWanted()) pending.committed();
      this.#sendNext();
    });
  }

  #sendNext(): void {
    this.#isBusy = false;
    if (this.#queued.length > 0) this.#scheduler.atIterationEnd(this);
  }
}
