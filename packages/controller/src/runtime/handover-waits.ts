import { type Clock, runAfter, type Timers } from '@moldau/core';
import type { ClusterImage, PartitionRegistration } from '@moldau/metadata';

/** Holds the requests that are decided once the leaders of some partitions have handed over. */
export class HandoverWaits {
  readonly #image: ClusterImage;
  readonly #ports: { readonly clock: Clock; readonly timers: Timers };
  readonly #waits = new Set<{ readonly open: PartitionRegistration[]; finish(): void }>();

  constructor(image: ClusterImage, ports: { readonly clock: Clock; readonly timers: Timers }) {
    this.#image = image;
    this.#ports = ports;
  }

  /** Calls `done` when each partition has another leader, or after `timeoutMs`. */
  add(partitions: readonly PartitionRegistration[], timeoutMs: number, done: () => void): void {
    const finish = () => {
      timer.cancel();
      this.#waits.delete(wait);
      done();
    };
    const wait = { open: [...partitions], finish };
    const timer = runAfter(this.#ports, timeoutMs, finish);
    this.#waits.add(wait);
    this.check();
  }

  /** Call this after each commit. */
  check(): void {
    const hasMoved = ({ topicId, partition, leader }: PartitionRegistration) =>
      this.#image.partition(topicId, partition)?.leader !== leader;
    for (const { open, finish } of this.#waits) {
      while (open.length > 0 && hasMoved(open.at(-1)!)) open.pop();
      if (open.length === 0) finish();
    }
  }

  close(): void {
    for (const { finish } of this.#waits) finish();
  }
}
