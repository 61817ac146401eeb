import type { Cluster, Consumer } from '@moldau/client';
import { type Ports, sleep } from '@moldau/core';
import type { ClientHistory } from '../history/client-history.ts';
import { randomMemoryBudget } from './memory-budget.ts';
import { decodeValue } from './record-value.ts';

export interface SlowConsumerOptions {
  /** Identifies the consumer in the history. */
  readonly consumer: number;
  readonly topic: string;
  /** The mean pause between two polls. */
  readonly pauseMs: number;
  /** `max.poll.records` */
  readonly recordsMax: number;
  /** `max.partition.fetch.bytes` */
  readonly fetchBytes: number;
}

/** Reads a topic with the SDK so slowly that fetched records wait in its buffer. */
export class SlowConsumer {
  readonly #ports: Ports;
  readonly #history: ClientHistory;
  readonly #options: SlowConsumerOptions;
  readonly #consumer: Consumer;
  #hurries = false;

  constructor(ports: Ports, cluster: Cluster, history: ClientHistory, options: SlowConsumerOptions) {
    const { topic, recordsMax: maxPollRecords, fetchBytes: maxPartitionFetchBytes } = options;
    this.#ports = ports;
    this.#history = history;
    this.#options = options;
    const limits = { maxPollRecords, maxPartitionFetchBytes, ...randomMemoryBudget(ports) };
    this.#consumer = cluster.consumer({ topics: [topic], from: 'beginning', ...limits });
    void this.#read();
  }

  /** Stops pausing, so that the consumer catches up. */
  hurry(): void {
    this.#hurries = true;
  }

  hasRead(partition: number, end: number): boolean {
    return (this.#consumer.position({ topic: this.#options.topic, partition }) ?? 0) >= end;
  }

  /** Catches no errors: every record of this topic must become readable, so a consumer error fails the run. */
  async #read(): Promise<void> {
    const { consumer, pauseMs } = this.#options;
    for await (const records of this.#consumer.batches()) {
      for (const { partition, offset, value } of records) {
        const send = this.#history.sends[decodeValue(value)]!;
        // The SDK does not expose the high watermark. `AcknowledgedIsCommitted` reads it from the leaders instead.
        this.#history.read({ consumer, partition, offset, send, highWatermark: Number.POSITIVE_INFINITY });
      }
      if (!this.#hurries) await sleep(this.#ports, this.#ports.random.next() * 2 * pauseMs);
    }
  }
}
