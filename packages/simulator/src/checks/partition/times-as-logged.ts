import type { LeaderEpoch } from '@moldau/core';
import { batchBytes, maxTimestamp, recordCountOf } from '@moldau/records';
import type { StoredSegment } from '../stored-batches.ts';
import type { PartitionCheck, Replica } from './partition-check.ts';

/** S7: a new leader knows the maximum timestamp of each segment. Retention and lookups by timestamp depend on it. */
export class TimesAsLogged implements PartitionCheck {
  readonly name = 'S7 leaders know the newest time of each segment';
  compared = 0;

  elected({ node, partition, memory }: Replica, _epoch: LeaderEpoch, stored: readonly StoredSegment[]) {
    for (const { baseOffset, bytes, maxTimestamp: known, timesKnown } of memory.segments) {
      const batches = stored.find((segment) => segment.baseOffset === baseOffset)?.batches;
      // The segment is being truncated or has not been scanned yet.
      if (batches === undefined || batches.length < bytes || !timesKnown) continue;
      this.compared++;
      let newest = -1;
      for (let at = 0; at < bytes; at += batchBytes(batches, at))
        if (recordCountOf(batches, at) > 0) newest = Math.max(newest, maxTimestamp(batches, at));
      if (known !== newest)
        return `node ${node} leads partition ${partition.partition} with ${known} as the maximum timestamp of segment ${baseOffset}, but the log has ${newest}`;
    }
    return undefined;
  }
}
