import type { Offset, ProducerId } from '@moldau/core';

/**
 * The outcome of a transaction that is open at a partition's remote end. Its marker was committed when the records were
 * uploaded. It is stored in checkpoints and in the object store, so its property names are part of both formats.
 */
export interface PendingMarker {
  readonly producerId: ProducerId;
  readonly firstOffset: Offset;
  readonly committed: boolean;
}
