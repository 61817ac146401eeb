import {
  InvalidDataError,
  type LogPosition,
  RetriableError,
  type Sink,
  type SinkBatch,
} from '@moldau/connectors/internal';
import { getOrCreate } from '@moldau/core';
import type { DatabaseLink } from './database-link.ts';

export interface Row {
  readonly key: string;
  readonly value: string;
}

/** A database that stores the rows of one topic together with an offset and a position for each partition. */
export class SimulatedSink {
  onStored: ((batch: SinkBatch<Row>) => void) | undefined;
  onStale: (() => void) | undefined;
  readonly #offsets = new Map<number, number>();
  readonly #positions = new Map<number, LogPosition | undefined>();

  connect(link: DatabaseLink): Required<Sink<Row>> {
    return {
      open: ({ partition, logStartOffset, checkPosition }) =>
        link.call(() => {
          checkPosition?.(this.#positions.get(partition));
          return getOrCreate(this.#offsets, partition, () => logStartOffset);
        }),
      write: (batch) => link.call(() => this.#write(batch)),
    };
  }

  #write(batch: SinkBatch<Row>): void {
    const { partition, from, next, records } = batch;
    if (this.#offsets.get(partition) !== from) {
      this.onStale?.();
      throw new RetriableError(`the stored offset of partition ${partition} is not ${from}`);
    }
    if (records.some(({ value }) => value === 'invalid')) throw new InvalidDataError('a row violates a constraint');
    this.#offsets.set(partition, next);
    this.#positions.set(partition, batch.position);
    this.onStored?.(batch);
  }
}
