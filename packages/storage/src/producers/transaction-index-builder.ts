import type { Yield } from '@moldau/core';
import { isTransactional } from '@moldau/records';
import type { LogSegment } from '../segment/log-segment.ts';
import { type BatchVisitor, scanBatches } from '../segment/scan-batches.ts';
import { ProducerState } from './producer-state.ts';
import { TransactionIndex } from './transaction-index.ts';

/** Rebuilds transaction indexes from batch headers and markers. Scan segments in order, from the first transaction. */
export class TransactionIndexBuilder {
  readonly found = new Map<LogSegment, TransactionIndex>();
  readonly #producers = new ProducerState();

  async scan(segment: LogSegment, pause: Yield): Promise<void> {
    const index = new TransactionIndex();
    const visit: BatchVisitor = (batch, at) => {
      if (isTransactional(batch, at)) this.#producers.replay(batch, at);
      return true;
    };
    await segment.file.use((file) => scanBatches(file, { from: 0, to: segment.bytes, whole: false }, visit, pause));
    const { transactions } = this.#producers;
    for (const transaction of transactions?.takeAborted(segment.nextOffset) ?? []) index.add(transaction);
    this.#producers.settledOffset = segment.nextOffset;
    transactions?.committed(segment.nextOffset);
    this.found.set(segment, index);
  }
}
