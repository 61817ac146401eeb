import { setImmediate } from 'node:timers/promises';
import type { Cluster, Producer, ProducerOptions, ProducerRecord } from '@moldau/client';
import type { MoldauError } from '@moldau/core';
import { within } from '../../kit/until.ts';
import type { Ledger } from './ledger.ts';

/** Some thousand records on their way at any time: enough to lose some, little enough to end soon. */
const BUFFER_BYTES = 1_000_000;
const AT_ONCE = 100;
/** Longer than a producer tries. */
const DELIVERY_MS = 180_000;

type Numbered = ProducerRecord & { readonly number: number };

/** Sends numbered records as fast as they are taken, and notes in a ledger what was acknowledged. */
export class NumberedLoad {
  readonly producer: Producer;
  /** Of records that failed, by the error's name. */
  readonly failures = new Map<string, number>();
  readonly #ledger: Ledger;
  readonly #sending: Promise<void>;
  #stopped = false;

  /** Ends by itself after `count` records, else with `stop` or `abandon`. */
  constructor(
    client: Cluster,
    ledger: Ledger,
    { count = Number.POSITIVE_INFINITY, ...options }: ProducerOptions & { readonly count?: number } = {},
  ) {
    this.producer = client.producer({ acks: 'all', bufferMemory: BUFFER_BYTES, ...options });
    this.producer.on('error', () => {}); // told of each record
    this.#ledger = ledger;
    this.#sending = this.#send(count);
    this.#sending.catch(() => {}); // told by `done`; a scenario that fails does not come to it
  }

  get acknowledged(): number {
    return this.producer.metrics.acknowledged;
  }

  /** Neither acknowledged nor failed. */
  get onTheirWay(): number {
    const { records, acknowledged, failed } = this.producer.metrics;
    return records - acknowledged - failed;
  }

  /** Resolves when all that were to be sent have been acknowledged or have failed. */
  async done(): Promise<void> {
    await within(
      'the load is delivered',
      this.#sending.then(() => this.producer.flush()),
      DELIVERY_MS,
    );
  }

  /** Takes no more records; what is on its way is brought home. */
  async stop(): Promise<void> {
    this.#stopped = true;
    await this.done();
  }

  /** As if the program died with its cluster: what is not acknowledged by now never will be. */
  async abandon(): Promise<void> {
    this.#stopped = true;
    await this.producer.close({ timeoutMs: 0 });
    await this.#sending;
  }

  async #send(count: number): Promise<void> {
    const delivery = (error: MoldauError | undefined, _at: unknown, { number }: Numbered) => {
      if (error === undefined) this.#ledger.acknowledge(number);
      else this.failures.set(error.error, (this.failures.get(error.error) ?? 0) + 1);
    };
    for (let sent = 0; sent < count && !this.#stopped; sent++) {
      if (!this.producer.enqueue(this.#ledger.next(), delivery)) await this.producer.room();
      else if (sent % AT_ONCE === 0) await setImmediate();
    }
  }
}
