import type { LeaderEpoch, Offset } from '@moldau/core';
import type { Log } from '@moldau/storage';
import type { InspectedLog } from './observed-log.ts';

/** A read-only view of the log of a running node. */
export class LogView implements InspectedLog {
  readonly #log: Log;

  constructor(log: Log) {
    this.#log = log;
  }

  get generation(): number {
    return this.#log.generation;
  }
  get startOffset(): Offset {
    return this.#log.startOffset;
  }
  get endOffset(): Offset {
    return this.#log.endOffset;
  }
  get writtenOffset(): Offset {
    return this.#log.writtenOffset;
  }
  get flushedOffset(): Offset {
    return this.#log.flushedOffset;
  }

  get gapsBelow(): Offset {
    return this.#log.gapsBelow;
  }

  endOffsetForEpoch(epoch: LeaderEpoch): ReturnType<InspectedLog['endOffsetForEpoch']> {
    return this.#log.endOffsetForEpoch(epoch);
  }

  read(from: Offset, maxBytes: number): Buffer | undefined {
    const read = this.#log.reader.read(from, this.#log.endOffset, maxBytes, true);
    if (read.kind !== 'served') return undefined;
    const copy = Buffer.concat(read.batches);
    for (const hold of read.holds ?? []) hold.release();
    return copy;
  }
}
