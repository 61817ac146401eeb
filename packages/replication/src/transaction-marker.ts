import type { ProducerId, Timestamp } from '@moldau/core';
import { encodeControlBatch } from '@moldau/records';

/** What the transaction coordinator has a partition write when a transaction ends. */
export interface TransactionMarker {
  readonly producerId: ProducerId;
  readonly producerEpoch: number;
  /** Leader epoch of the coordinator's own partition. */
  readonly coordinatorEpoch: number;
  /** Of the request that ended the transaction. From 2 on `producerEpoch` is the one after that of its records (KIP-890). */
  readonly transactionVersion: number;
  readonly committed: boolean;
}

export function encodeMarker(marker: TransactionMarker, timestamp: Timestamp): Buffer {
  const { producerId, producerEpoch, coordinatorEpoch, committed } = marker;
  const type = committed ? 'commit' : 'abort';
  return encodeControlBatch({ type, coordinatorEpoch, producerId, producerEpoch, timestamp });
}
