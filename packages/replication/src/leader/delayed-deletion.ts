import type { DeadlineScheduler, Expiring, WheelEntry } from '@moldau/core';
import { type ErrorCode, Errors, type Offset } from '@moldau/core';
import type { Partition, PartitionWatcher } from '../partition.ts';

/** Waits until all in-sync replicas have deleted the records below an offset, the leadership ends, or time runs out. */
export class DelayedDeletion implements PartitionWatcher, Expiring {
  readonly #partition: Partition;
  readonly #offset: Offset;
  readonly #scheduler: DeadlineScheduler;
  readonly #done: (error: ErrorCode, lowWatermark: Offset) => void;
  readonly #timeout: WheelEntry;

  constructor(
    partition: Partition,
    offset: Offset,
    { scheduler, timeoutMs }: { readonly scheduler: DeadlineScheduler; readonly timeoutMs: number },
    done: (error: ErrorCode, lowWatermark: Offset) => void,
  ) {
    this.#partition = partition;
    this.#offset = offset;
    this.#scheduler = scheduler;
    this.#done = done;
    this.#timeout = scheduler.after(timeoutMs, this);
    partition.watch(this);
    this.partitionChanged();
  }

  partitionChanged(): void {
    if (this.#partition.role.kind !== 'leader') this.#finish(Errors.NOT_LEADER_OR_FOLLOWER);
    else if (this.#partition.lowWatermark >= this.#offset) this.#finish(Errors.NONE);
  }

  expired(): void {
    this.#finish(Errors.REQUEST_TIMED_OUT);
  }

  #finish(error: ErrorCode): void {
    this.#partition.unwatch(this);
    this.#scheduler.cancel(this.#timeout);
    this.#done(error, this.#partition.lowWatermark);
  }
}
