import type { DeadlineScheduler, Instant } from '@moldau/core';
import type { Partition, PartitionWatcher } from '../partition.ts';

/** If the flush takes longer, the reader gets what is committed so far. A stalled disk must not block reads. */
const TIMEOUT_MS = 2000;

/**
 * Calls `done` when the high watermark has reached the partition's current `acknowledgedEnd`, at once if it is there already.
 * In Kafka a record that a sole replica acknowledged under acks=1 is visible to the next request. Here it is committed only
 * by the flush that follows the acknowledgement, so that request waits for the flush.
 */
export function awaitAcknowledged(partition: Partition, scheduler: DeadlineScheduler, done: () => void): void {
  const { role, acknowledgedEnd } = partition;
  if (partition.highWatermark >= acknowledgedEnd) return done();
  const finish = () => {
    partition.unwatch(watcher);
    scheduler.cancel(timeout);
    // The partition is in the middle of a change when it notifies its watchers.
    scheduler.atIterationEnd({ onIterationEnd: done });
  };
  const watcher: PartitionWatcher = {
    partitionChanged() {
      if (partition.highWatermark >= acknowledgedEnd || partition.role !== role) finish();
    },
  };
  const timeout = scheduler.at((scheduler.now() + TIMEOUT_MS) as Instant, { expired: finish });
  partition.watch(watcher);
}
