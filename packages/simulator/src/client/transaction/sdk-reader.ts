import { Cluster, type Consumer } from '@moldau/client';
import { type Ports, pushAll } from '@moldau/core';
import { decodeValue } from '../record-value.ts';
import { TRANSACTED_TOPIC } from './transacted-topic.ts';
import type { Reading } from './transaction-judge.ts';

/** Follows a partition with the SDK, which gives committed records only unless it is told otherwise. */
export class SdkReader implements Reading {
  readonly #consumer: Consumer;
  readonly #place: { readonly topic: string; readonly partition: number };
  readonly numbers: number[] = [];

  constructor(ports: Ports, brokers: readonly string[], partition: number) {
    this.#place = { topic: TRANSACTED_TOPIC, partition };
    const cluster = new Cluster({ bootstrap: brokers }, ports);
    this.#consumer = cluster.consumer({ assignments: [{ ...this.#place, from: 'beginning' }] });
    void this.#read();
  }

  get position(): number {
    return this.#consumer.position(this.#place) ?? 0;
  }

  async #read(): Promise<void> {
    for await (const records of this.#consumer.batches())
      pushAll(
        this.numbers,
        records.map(({ value }) => decodeValue(value)),
      );
  }
}
