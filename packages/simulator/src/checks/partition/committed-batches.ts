import type { Offset } from '@moldau/core';
import type { Commit } from './commit.ts';
import type { PartitionCheck, Replica } from './partition-check.ts';

/** Passes each batch of a partition to a listener once, in the event in which a leader commits it. */
export class CommittedBatches implements PartitionCheck {
  readonly name = 'every committed batch is observed';
  readonly needsBatches = true;
  compared = 0;
  readonly #listener: (batch: Buffer) => void;
  #committedTo: Offset;

  /** The log of a restored partition begins at `from`. */
  constructor(listener: (batch: Buffer) => void, from = 0) {
    this.#committedTo = from as Offset;
    this.#listener = listener;
  }

  committed({ log, partition }: Replica, { highWatermark }: Commit): string | undefined {
    for (const mark of log.between(this.#committedTo, highWatermark)) {
      const batch = log.batchAt(mark);
      if (batch === undefined || mark.baseOffset > this.#committedTo)
        return `the check has missed offset ${this.#committedTo} of ${partition.topicName}-${partition.partition}`;
      this.compared++;
      this.#committedTo = mark.endOffset;
      this.#listener(batch);
    }
    return undefined;
  }
}
