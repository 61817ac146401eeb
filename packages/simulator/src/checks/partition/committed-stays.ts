import type { PartitionCheck, Replica } from './partition-check.ts';

/** P7, P8: between restarts, a replica's high watermark never decreases and never exceeds its log end offset. */
export class CommittedStays implements PartitionCheck {
  readonly name = 'P7 P8 what is committed stays';
  readonly needsFlush = true;
  compared = 0;

  changed({ node, partition, highWatermark }: Replica): string | undefined {
    this.compared++;
    const { log } = partition;
    if (log.highWatermark >= highWatermark && log.endOffset >= log.highWatermark) return undefined;
    return `partition ${partition.partition} of node ${node} ends at ${log.endOffset}, its high watermark is ${log.highWatermark} after ${highWatermark}`;
  }
}
