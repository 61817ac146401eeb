import { type Clock, type ErrorCode, Errors, OWN_PRODUCER_IDS_FROM, type ProducerId } from '@moldau/core';
import { methods } from '@moldau/rpc';
import type { ControllerChannel } from '../../lifecycle/controller-channel.ts';

export interface ProducerIdsOptions {
  readonly brokerId: number;
  readonly brokerEpoch: () => number;
  readonly controller: ControllerChannel;
  readonly clock: Clock;
}

type Waiter = (error: ErrorCode, id?: ProducerId) => void;

const TIMEOUT_MS = 5000;
/**
 * A controller of an earlier version allocates ids that other clusters issue too. Such a block is used only for this
 * long, so that the broker has a better one soon after the controller's upgrade.
 */
const LOW_BLOCK_MS = 10_000;

/** Hands out producer ids from blocks that the controller has allocated to this broker alone (I6). */
export class ProducerIds {
  readonly #options: ProducerIdsOptions;
  #next = 0;
  #end = 0;
  #allocatedAt = 0;
  readonly #waiting: Waiter[] = [];
  #isAllocating = false;

  constructor(options: ProducerIdsOptions) {
    this.#options = options;
  }

  take(done: Waiter): void {
    if (this.#hasId) return done(Errors.NONE, this.#next++ as ProducerId);
    this.#waiting.push(done);
    this.#allocateBlock();
  }

  /** Calls `done` when an id is available for `tryTake`, or when the allocation has failed. */
  prepare(done: (error: ErrorCode) => void): void {
    this.take((error, id) => {
      // Return the id to the block: no client has seen it.
      if (id !== undefined && this.#next === id + 1) this.#next = id;
      done(error);
    });
  }

  /** Returns an id without waiting. If none is left, returns undefined and requests the next block. */
  tryTake(): ProducerId | undefined {
    if (this.#hasId) return this.#next++ as ProducerId;
    this.#allocateBlock();
    return undefined;
  }

  get #hasId(): boolean {
    const isLow = this.#end < OWN_PRODUCER_IDS_FROM;
    return this.#next < this.#end && !(isLow && this.#options.clock.now() > this.#allocatedAt + LOW_BLOCK_MS);
  }

  #allocateBlock(): void {
    if (this.#isAllocating) return;
    this.#isAllocating = true;
    const { brokerId, brokerEpoch, controller } = this.#options;
    const request = { brokerId, brokerEpoch: brokerEpoch() };
    controller.call(methods.Controller.AllocateProducerIds, request, { timeoutMs: TIMEOUT_MS }, (error, response) => {
      this.#isAllocating = false;
      const failed = error !== undefined || response!.error !== Errors.NONE;
      if (!failed) {
        this.#allocatedAt = this.#options.clock.now();
        this.#next = response!.first;
        this.#end = response!.first + response!.count;
      }
      // Waiters that the block cannot serve request another one. After a failure all waiters get an error that clients
      // retry. COORDINATOR_NOT_AVAILABLE would make an idempotent Java producer look for a transaction coordinator that
      // it does not have.
      for (const waiter of this.#waiting.splice(0)) {
        if (failed) waiter(Errors.COORDINATOR_LOAD_IN_PROGRESS);
        else this.take(waiter);
      }
    });
  }
}
