import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, Consumer, ConsumerRecord, Producer } from '@moldau/client';
import type { ClientHistory } from '@moldau/simulator';
import { readThrough } from '../../kit/load/read-all.ts';
import { until, within } from '../../kit/until.ts';

export const TOPIC = 'web';
export const PARTITIONS = 6;
const PRODUCERS = 3;
const CONSUMERS = 2;
/** The maximum number of records that a producer sends to one partition before it pauses. */
const BURST = 60;
const PAUSE_MS = 25;
/** The size of a typical log line. */
const VALUE_BYTES = 100;
const POLL_MS = 100;
/** Longer than `delivery.timeout.ms`. */
const DELIVERY_MS = 180_000;

type Send = ClientHistory['sends'][number];

/** Producers and consumers of one topic that record all sends and reads in a history. */
export class WatchedClients {
  /** The number of failed records, by error name. */
  readonly failures = new Map<string, number>();
  readonly #client: Cluster;
  readonly #history: ClientHistory;
  readonly #acks: 'all' | '1';
  readonly #producers: readonly Producer[];
  readonly #consumers: readonly Consumer[];
  readonly #sending: Promise<unknown>;
  readonly #reading: Promise<unknown>;
  #stopped = false;
  #closed = false;

  /** Every send is recorded as `acks=all`, whatever `acks` is, so that the checks report the losses of `acks=1`. */
  constructor(client: Cluster, history: ClientHistory, acks: 'all' | '1') {
    this.#client = client;
    this.#history = history;
    this.#acks = acks;
    this.#producers = Array.from({ length: PRODUCERS }, () => client.producer({ acks }));
    for (const producer of this.#producers) producer.on('error', () => {}); // each record reports its own error
    this.#consumers = Array.from({ length: CONSUMERS }, () => client.consumer({ topics: [TOPIC], from: 'beginning' }));
    this.#sending = Promise.all(this.#producers.map((producer, number) => this.#produce(producer, number)));
    this.#reading = Promise.all(this.#consumers.map((consumer, number) => this.#consume(consumer, number)));
    for (const work of [this.#sending, this.#reading]) work.catch(() => {}); // `finish` throws it
  }

  /** By name. */
  get producers(): ReadonlyMap<string, Producer> {
    return new Map(this.#producers.map((producer, number) => [`producer-${number}`, producer]));
  }

  /** Longest time without an acknowledgement while a producer waited for one. */
  get longestGapMs(): number {
    return Math.max(...this.#producers.map(({ metrics }) => metrics.longestGapMs));
  }

  /** Resolves when every record is acknowledged or has failed, and the consumers have reached the end. */
  async finish(): Promise<void> {
    this.#stopped = true;
    const flushed = this.#sending.then(() => Promise.all(this.#producers.map((producer) => producer.flush())));
    await within('every record is acknowledged or has failed', flushed, DELIVERY_MS);
    await Promise.race([this.#reading, until('the consumers have read everything', () => this.#haveCaughtUp())]);
    this.#closed = true;
    await this.#reading;
  }

  /** Reads all partitions from start to end for the final checks. */
  async readAll(): Promise<void> {
    const contents = Array.from({ length: PARTITIONS }, () => [] as { offset: number; send: Send }[]);
    await readThrough(this.#client, TOPIC, (record) =>
      contents[record.partition]!.push({ offset: record.offset, send: this.#sendOf(record) }),
    );
    for (const [partition, records] of contents.entries())
      this.#history.finalRead({ partition, logStartOffset: 0, records });
  }

  async #produce(producer: Producer, number: number): Promise<void> {
    while (!this.#stopped) {
      const partition = Math.floor(Math.random() * PARTITIONS);
      for (let left = Math.ceil(Math.random() * BURST); left > 0; left--) this.#send(producer, number, partition);
      await producer.room();
      await sleep(PAUSE_MS);
    }
  }

  #send(producer: Producer, number: number, partition: number): void {
    const idempotent = this.#acks === 'all';
    const send = this.#history.send({ producer: number, partition, acks: 'all', idempotent });
    const value = `${send.number} `.padEnd(VALUE_BYTES, '.');
    producer.enqueue({ topic: TOPIC, partition, value }, (error, at) => {
      // After an error the record may or may not be in the log.
      if (error !== undefined) this.failures.set(error.error, (this.failures.get(error.error) ?? 0) + 1);
      else this.#history.acknowledge(send, at!.offset);
    });
  }

  async #consume(consumer: Consumer, number: number): Promise<void> {
    while (!this.#closed) {
      for (const record of await consumer.poll({ timeoutMs: POLL_MS })) {
        const { partition, offset } = record;
        const send = this.#sendOf(record);
        this.#history.read({ consumer: number, partition, offset, send, highWatermark: Number.POSITIVE_INFINITY });
      }
    }
  }

  async #haveCaughtUp(): Promise<boolean> {
    const partitions = Array.from({ length: PARTITIONS }, (_, partition) => ({ topic: TOPIC, partition }));
    const ends = await this.#client.admin.listOffsets(partitions.map((partition) => ({ ...partition, at: 'end' })));
    for (const { error } of ends) if (error !== undefined) throw error;
    return this.#consumers.every((consumer) => ends.every((end) => consumer.position(end) === end.offset));
  }

  #sendOf({ partition, offset, value }: ConsumerRecord): Send {
    const send = this.#history.sends[Number.parseInt(String(value), 10)];
    if (send?.partition === partition) return send;
    throw new Error(`no producer sent the record at offset ${offset} of partition ${partition}: ${value}`);
  }
}
