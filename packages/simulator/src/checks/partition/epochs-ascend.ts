import type { PartitionCheck, Replica } from './partition-check.ts';

/** P5: leader epochs never decrease along a log, and the epoch cache has the correct end offset for each epoch. */
export class EpochsAscend implements PartitionCheck {
  readonly name = 'P5 epochs ascend along the log';
  compared = 0;

  changed({ node, partition, log: { log, marks } }: Replica): string | undefined {
    // The epoch cache drops the epochs that retention has deleted.
    const kept = marks.slice(-2).filter(({ endOffset }) => endOffset > log.startOffset);
    const last = kept.at(-1);
    if (last?.endOffset !== log.endOffset) return undefined;
    this.compared++;
    const where = `partition ${partition.partition} of node ${node}`;
    if (kept[0]!.epoch > last.epoch) return `${where} has epoch ${last.epoch} after ${kept[0]!.epoch}`;
    for (const { epoch, endOffset } of kept) {
      // Skip a batch that does not end its epoch, or that is followed by a gap, as after a corrupt segment.
      if (endOffset < last.endOffset && (epoch === last.epoch || endOffset < last.baseOffset)) continue;
      const remembered = log.endOffsetForEpoch(epoch);
      if (remembered.epoch !== epoch || remembered.endOffset !== endOffset)
        return `${where} reports offset ${remembered.endOffset} of epoch ${remembered.epoch} as the end of epoch ${epoch}, but it ends at ${endOffset}`;
    }
    return undefined;
  }
}
