import { type ErrorCode, Errors } from '@moldau/core';
import type { AbortedTransaction } from '../producers/aborted-index.ts';
import type { ServedBatches } from './batch-cache.ts';

interface Aborted {
  /** For readers of what is committed: whose batches to drop, from their first offset to their next marker. */
  readonly aborted?: readonly AbortedTransaction[];
}

/** `cold`: not in memory; `load` it, then read again. */
export type LogRead<Piece = Buffer> =
  | (Omit<ServedBatches, 'batches'> & Aborted & { readonly batches: Piece[] })
  | { readonly kind: 'cold' }
  | { readonly kind: 'error'; readonly error: ErrorCode };

export const COLD = { kind: 'cold' } as const;
export const OUT_OF_RANGE = { kind: 'error', error: Errors.OFFSET_OUT_OF_RANGE } as const;
export const STORAGE_ERROR = { kind: 'error', error: Errors.KAFKA_STORAGE_ERROR } as const;
