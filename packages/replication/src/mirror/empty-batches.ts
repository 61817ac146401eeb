import { type FileRegion, type Offset, releaseAll } from '@moldau/core';
import { batchBytes, recordCountOf } from '@moldau/records';
import type { LogRead } from '../replica-log.ts';

type Read = LogRead<Buffer | FileRegion>;

/**
 * Lets a consumer's read pass the empty batches that fill the gaps of a mirrored log. KafkaJS repeats a fetch forever
 * if the response has nothing else.
 */
export class EmptyBatches {
  /** The last committed range that was found to have no record. A read that waits for the disk goes on behind it. */
  #from = 0;
  #upTo = 0;

  /** Returns the first read from `fetchOffset` on that has a record, or else the one that reaches `endOffset`. */
  readPast(fetchOffset: Offset, endOffset: Offset, readAt: (from: Offset) => Read): Read {
    const isKnown = fetchOffset >= this.#from && fetchOffset < this.#upTo && this.#upTo < endOffset;
    for (let from = isKnown ? (this.#upTo as Offset) : fetchOffset; ; ) {
      const read = readAt(from);
      if (read.kind === 'cold') return { kind: 'cold', from };
      if (read.kind !== 'served' || read.bytes === 0 || read.next >= endOffset || read.batches.some(hasRecords))
        return read.kind === 'served' && read.bytes === 0 ? { ...read, next: fetchOffset } : read;
      releaseAll(read.holds);
      from = read.next;
      this.#from = fetchOffset;
      this.#upTo = from;
    }
  }

  /** Called before a cut, after which the range may have records. */
  forget(): void {
    this.#upTo = 0;
  }
}

/** A file region is too large to consist of empty batches. */
function hasRecords(piece: Buffer | FileRegion): boolean {
  if (!Buffer.isBuffer(piece)) return true;
  for (let at = 0; at < piece.length; at += batchBytes(piece, at)) if (recordCountOf(piece, at) > 0) return true;
  return false;
}
