import type { PartitionCheck, Replica } from './partition-check.ts';

/** P3, P4: a leader epoch and an offset identify the same record on every replica, forever. */
export class EqualReplicas implements PartitionCheck {
  readonly name = 'P3 P4 replicas are equal';
  compared = 0;

  changed({ node, log, partition }: Replica): string | undefined {
    const before = log.marks.length;
    const mismatch = log.update();
    this.compared += Math.max(0, log.marks.length - before);
    if (mismatch === undefined) return undefined;
    return `${partition.topicName}-${partition.partition} of node ${node} differs up to offset ${mismatch.endOffset} of epoch ${mismatch.epoch}`;
  }
}
