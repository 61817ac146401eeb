import type { DeadlineScheduler } from '@moldau/core';
import type { Partition, PartitionWatcher } from '../partition.ts';

/** The longest wait for the flush. A reader then gets what is committed, so that a stalled disk cannot block it. */
const TIMEOUT_MS = 2000;

/**
 * Waits until the records that a sole in-sync replica has acknowledged under acks=1 are committed, then calls `done`.
 * In Kafka the next request sees such records at once. Here they are committed only by the flush that follows the
 * acknowledgment, so the request waits for that flush. If none is pending, `done` is called synchronously.
 */
export function awaitAcknowledged(partition: Partition, scheduler: DeadlineScheduler, done: () => void): void {
  const { role, acknowledgedEnd } = partition;
  if (partition.highWatermark >= acknowledgedEnd) return done();
  const finish = () => {
    partition.unwatch(watcher);
    scheduler.cancel(timeout);
    // Defer `done`, because the partition notifies its watchers before it has finished updating its state.
    scheduler.atIterationEnd({ onIterationEnd: done });
  };
  const watcher: PartitionWatcher = {
    partitionChanged() {
      if (partition.highWatermark >= acknowledgedEnd || partition.role !== role) finish();
    },
  };
  const timeout = scheduler.after(TIMEOUT_MS, { expired: finish });
  partition.watch(watcher);
}
