import type { Cluster, Consumer } from '@moldau/client';
import { pushAll } from '@moldau/core';
import { decodeValue } from '../record-value.ts';
import type { Reading } from './transaction-checker.ts';
import { TRANSACTIONAL_TOPIC } from './transactional-topic.ts';

/** Reads a partition with the SDK, whose default isolation level is read_committed. */
export class SdkReader implements Reading {
  readonly #consumer: Consumer;
  readonly #partition: { readonly topic: string; readonly partition: number };
  readonly numbers: number[] = [];

  constructor(cluster: Cluster, partition: number) {
    this.#partition = { topic: TRANSACTIONAL_TOPIC, partition };
    this.#consumer = cluster.consumer({ assignments: [{ ...this.#partition, from: 'beginning' }] });
    void this.#read();
  }

  get position(): number {
    return this.#consumer.position(this.#partition) ?? 0;
  }

  async #read(): Promise<void> {
    for await (const records of this.#consumer.batches())
      pushAll(
        this.numbers,
        records.map(({ value }) => decodeValue(value)),
      );
  }
}
