import type { Cluster, Consumer, Producer } from '@moldau/client';
import { until, within } from '../until.ts';
import { Ledger } from './ledger.ts';
import { NumberedLoad } from './numbered-load.ts';
import { verify } from './verify.ts';

const RECORD_BYTES = 500;
const RECORDS_PER_SECOND = 2_000;
const DELIVERY_TIMEOUT_MS = 30_000;
const TICK_MS = 10;

export interface AcceptanceLoadOptions {
  readonly topic?: string;
  readonly partitions?: number;
  readonly replicationFactor?: number;
  readonly minInsyncReplicas?: number;
  /** How much the topic holds before the steady load begins. */
  readonly storedBytes?: number;
}

/**
 * The load under which a cluster is changed: a topic that already holds data, a steady producer with `acks=all`, and a
 * consumer group. `finish` checks that no send failed, and that no acknowledged record is lost or doubled.
 */
export class AcceptanceLoad implements AsyncDisposable {
  readonly ledger: Ledger;
  readonly #client: Cluster;
  readonly #producer: Producer;
  readonly #consumer: Consumer;
  readonly #timer: NodeJS.Timeout;
  readonly #failures: string[] = [];
  readonly #consumed = new Set<number>();
  #longestStallMs = 0;

  private constructor(client: Cluster, ledger: Ledger) {
    this.ledger = ledger;
    this.#client = client;
    const timeouts = { deliveryTimeoutMs: DELIVERY_TIMEOUT_MS, requestTimeoutMs: DELIVERY_TIMEOUT_MS / 3 };
    this.#producer = client.producer({ acks: 'all', ...timeouts });
    this.#producer.on('error', () => {}); // each record reports its own error
    this.#consumer = client.consumer({ topics: [ledger.topic], group: `${ledger.topic}-readers`, from: 'beginning' });
    this.#consume().catch((error: Error) => this.#failures.push(`the consumer failed: ${error.message}`));
    const started = performance.now();
    let sent = 0;
    this.#timer = setInterval(() => {
      for (const due = ((performance.now() - started) * RECORDS_PER_SECOND) / 1000; sent < due; sent++) this.#send();
    }, TICK_MS).unref();
  }

  /** Creates and fills the topic, and resolves when the group has read what is stored. */
  static async start(client: Cluster, options: AcceptanceLoadOptions = {}): Promise<AcceptanceLoad> {
    const {
      topic = 'load',
      partitions = 24,
      replicationFactor = 3,
      minInsyncReplicas = 2,
      storedBytes = 200e6,
    } = options;
    const configs = { 'min.insync.replicas': String(minInsyncReplicas) };
    await client.admin.createTopic({ name: topic, partitions, replicationFactor, configs });
    const ledger = new Ledger(topic, partitions, RECORD_BYTES);
    const count = Math.ceil(storedBytes / RECORD_BYTES);
    const filling = new NumberedLoad(client, ledger, { count });
    await filling.done();
    await filling.producer.close();
    if (ledger.acknowledged < count) throw new Error(`filling ${topic} failed: ${[...filling.failures.keys()]}`);
    const load = new AcceptanceLoad(client, ledger);
    await until('the group has read the stored records', () => load.#consumed.size > count);
    load.takeLongestStallMs();
    return load;
  }

  /** The longest time that one record has waited for its acknowledgement since the previous call. */
  takeLongestStallMs(): number {
    const longest = Math.round(this.#longestStallMs);
    this.#longestStallMs = 0;
    return longest;
  }

  /** Ends the load, and throws unless every record was acknowledged, is stored once, and has reached the group. */
  async finish(): Promise<void> {
    clearInterval(this.#timer);
    await within('the load is delivered', this.#producer.flush());
    const hasReadAll = () => this.#failures.length > 0 || this.#consumed.size >= this.ledger.acknowledged;
    await until('the group has read every record', hasReadAll);
    if (this.#failures.length > 0) throw new Error(`${this.#failures.length} failures, such as: ${this.#failures[0]}`);
    await verify(this.#client, this.ledger);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    clearInterval(this.#timer);
    await Promise.allSettled([this.#producer.close({ timeoutMs: 0 }), this.#consumer.close({ timeoutMs: 0 })]);
  }

  #send(): void {
    const record = this.ledger.next();
    const sentAt = performance.now();
    this.#producer.enqueue(record, (error) => {
      this.#longestStallMs = Math.max(this.#longestStallMs, performance.now() - sentAt);
      if (error === undefined) this.ledger.acknowledge(record.number);
      else this.#failures.push(`a send failed: ${error.message}`);
    });
  }

  async #consume(): Promise<void> {
    for await (const { value } of this.#consumer) this.#consumed.add(Number.parseInt(String(value), 10));
  }
}
