import { firstIndex, type Offset, type ProducerId } from '@moldau/core';
import {
  baseOffset,
  batchBytes,
  decodeControlRecord,
  isControl,
  isTransactional,
  producerIdOf,
  recordCountOf,
} from '@moldau/records';
import type { PendingMarker } from '@moldau/storage';
import type { AbortedRange, SegmentIndex } from '../format/segment-index.ts';

/**
 * Finds the aborted records of a segment that consumers take for committed. Version 0.1 could upload batches from before
 * a compaction with an index from after it. An abort marker without records needs no index entry.
 */
export class UnindexedAborts {
  readonly #indexed: ReadonlyMap<ProducerId, readonly AbortedRange[]>;
  /** The first offset of each open transaction that nothing declares aborted. */
  readonly #open = new Map<ProducerId, Offset>();
  readonly found: AbortedRange[] = [];

  /** `pending` has the outcomes that the segment before has recorded for its open transactions. */
  constructor({ aborted }: SegmentIndex, pending: readonly PendingMarker[]) {
    this.#indexed = Map.groupBy(aborted, ({ producerId }) => producerId);
    for (const { producerId, firstOffset, committed } of pending)
      if (committed) this.#open.set(producerId, firstOffset);
  }

  /** Takes the segment's chunks in order. */
  add(chunk: Buffer): void {
    for (let at = 0; at < chunk.length; at += batchBytes(chunk, at)) {
      if (!isTransactional(chunk, at)) continue;
      const producerId = producerIdOf(chunk, at);
      const offset = baseOffset(chunk, at);
      const firstOffset = this.#open.get(producerId);
      if (isControl(chunk, at)) {
        this.#open.delete(producerId);
        if (firstOffset !== undefined && decodeControlRecord(chunk, at)?.type === 'abort')
          this.found.push({ producerId, firstOffset, lastOffset: offset });
      } else if (firstOffset === undefined && recordCountOf(chunk, at) > 0 && !this.#isIndexed(producerId, offset))
        this.#open.set(producerId, offset);
    }
  }

  /** The ranges of one producer do not overlap, and are in order. */
  #isIndexed(producerId: ProducerId, offset: Offset): boolean {
    const ranges = this.#indexed.get(producerId) ?? [];
    const next = firstIndex(0, ranges.length, (index) => ranges[index]!.lastOffset >= offset);
    return next < ranges.length && ranges[next]!.firstOffset <= offset;
  }
}
