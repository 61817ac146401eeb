import type { ProducerId, Timestamp } from '@moldau/core';
import { encodeControlBatch } from '@moldau/records';

/** The commit or abort marker that the transaction coordinator writes to a partition. */
export interface TransactionMarker {
  readonly producerId: ProducerId;
  readonly producerEpoch: number;
  /** Leader epoch of the coordinator's own partition. */
  readonly coordinatorEpoch: number;
  /** The transaction protocol version. From version 2, `producerEpoch` is one above that of the records (KIP-890). */
  readonly transactionVersion: number;
  readonly committed: boolean;
}

export function encodeMarker(marker: TransactionMarker, timestamp: Timestamp): Buffer {
  const { producerId, producerEpoch, coordinatorEpoch, committed } = marker;
  const type = committed ? 'commit' : 'abort';
  return encodeControlBatch({ type, coordinatorEpoch, producerId, producerEpoch, timestamp });
}
