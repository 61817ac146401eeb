import { type ErrorCode, Errors, type Offset } from '@moldau/core';
import type { AbortedTransaction } from '../producers/transaction-index.ts';
import type { ServedBatches } from './batch-cache.ts';

interface Aborted {
  /** For `read_committed`: the consumer drops each producer's batches from `firstOffset` up to its next marker. */
  readonly aborted?: readonly AbortedTransaction[];
}

/** The result of a read. `cold` means that the batches are not cached: call `LogReader.load`, then read again. */
export type LogRead<Piece = Buffer> =
  | (Omit<ServedBatches, 'batches'> & Aborted & { readonly batches: Piece[] })
  | { readonly kind: 'cold' }
  | { readonly kind: 'error'; readonly error: ErrorCode };

export const COLD = { kind: 'cold' } as const;
export const OUT_OF_RANGE = { kind: 'error', error: Errors.OFFSET_OUT_OF_RANGE } as const;
export const STORAGE_ERROR = { kind: 'error', error: Errors.KAFKA_STORAGE_ERROR } as const;

export function nothingAt(offset: Offset): LogRead {
  return { kind: 'served', batches: [], bytes: 0, next: offset };
}
