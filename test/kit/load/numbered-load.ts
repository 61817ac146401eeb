import { setImmediate, setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, Producer, ProducerOptions, ProducerRecord } from '@moldau/client';
import type { MoldauError } from '@moldau/core';
import { within } from '../until.ts';
import type { Ledger } from './ledger.ts';

/** Keeps a few thousand records in flight: enough to lose some, and few enough to flush quickly. */
const BUFFER_BYTES = 1_000_000;
const AT_ONCE = 100;
/** Longer than `delivery.timeout.ms`. */
const DELIVERY_MS = 180_000;

type Numbered = ProducerRecord & { readonly number: number };

interface LoadOptions extends ProducerOptions {
  readonly count?: number;
  /** The rate that the load offers. It is unlimited by default. */
  readonly recordsPerSecond?: number;
}

/** Sends numbered records as fast as the producer accepts them, and records the acknowledgements in a ledger. */
export class NumberedLoad {
  readonly producer: Producer;
  /** The number of failed records, by error name. */
  readonly failures = new Map<string, number>();
  readonly #ledger: Ledger;
  readonly #sending: Promise<void>;
  #stopped = false;

  /** The load ends after `count` records, or with `stop` or `abandon`. */
  constructor(
    client: Cluster,
    ledger: Ledger,
    { count = Number.POSITIVE_INFINITY, recordsPerSecond = Number.POSITIVE_INFINITY, ...options }: LoadOptions = {},
  ) {
    this.producer = client.producer({ acks: 'all', bufferMemory: BUFFER_BYTES, ...options });
    this.producer.on('error', () => {}); // each record reports its own error
    this.#ledger = ledger;
    this.#sending = this.#send(count, recordsPerSecond);
    this.#sending.catch(() => {}); // `done` throws it, unless the scenario fails earlier
  }

  get acknowledged(): number {
    return this.producer.metrics.acknowledged;
  }

  /** The number of records that are neither acknowledged nor failed. */
  get inFlight(): number {
    const { records, acknowledged, failed } = this.producer.metrics;
    return records - acknowledged - failed;
  }

  /** Resolves when every record has been acknowledged or has failed. */
  async done(): Promise<void> {
    await within(
      'the load is delivered',
      this.#sending.then(() => this.producer.flush()),
      DELIVERY_MS,
    );
  }

  /** Stops sending, and waits for the records in flight. */
  async stop(): Promise<void> {
    this.#stopped = true;
    await this.done();
  }

  /** Simulates a producer that dies with its cluster: no further record is acknowledged. */
  async abandon(): Promise<void> {
    this.#stopped = true;
    await this.producer.close({ timeoutMs: 0 });
    await this.#sending;
  }

  async #send(count: number, recordsPerSecond: number): Promise<void> {
    const delivery = (error: MoldauError | undefined, _at: unknown, { number }: Numbered) => {
      if (error === undefined) this.#ledger.acknowledge(number);
      else this.failures.set(error.error, (this.failures.get(error.error) ?? 0) + 1);
    };
    const start = performance.now();
    for (let sent = 0; sent < count && !this.#stopped; sent++) {
      const earlyMs = start + (1000 * sent) / recordsPerSecond - performance.now();
      if (earlyMs > 0) await sleep(earlyMs);
      if (!this.producer.enqueue(this.#ledger.next(), delivery)) await this.producer.room();
      else if (sent % AT_ONCE === 0) await setImmediate();
    }
  }
}
