import type { LeaderEpoch, Offset } from '@moldau/core';
import { baseOffset, batchBytes, leaderEpochOf, nextOffset } from '@moldau/records';
import type { StoredSegment } from '../stored-batches.ts';
import type { PartitionCheck, Replica } from './partition-check.ts';

/** P5: a new leader's epoch cache matches the epochs of its batches. Otherwise followers would truncate wrongly. */
export class EpochsAsLogged implements PartitionCheck {
  readonly name = 'P5 leaders know the epochs of their logs';
  compared = 0;

  elected({ node, partition, memory }: Replica, _epoch: LeaderEpoch, stored: readonly StoredSegment[]) {
    const { startOffset, segmentsEndOffset } = memory;
    for (const { batches } of stored)
      for (let at = 0; at < batches.length; at += batchBytes(batches, at)) {
        const next = nextOffset(batches, at);
        if (next <= startOffset || next > segmentsEndOffset) continue;
        this.compared++;
        const offset = Math.max(baseOffset(batches, at), startOffset) as Offset;
        const [known, logged] = [memory.epochAt(offset), leaderEpochOf(batches, at)];
        if (known !== logged)
          return `node ${node} leads partition ${partition.partition} with epoch ${known} for offset ${offset} in its epoch cache, but the batch has epoch ${logged}`;
      }
    return undefined;
  }
}
