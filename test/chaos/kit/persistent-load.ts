import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, Consumer, Producer } from '@moldau/client';
import { Ledger } from '../../kit/load/ledger.ts';
import { verify } from '../../kit/load/verify.ts';
import { until, within } from '../../kit/until.ts';

const PARTITIONS = 12;
/** Each broker leads neighboring partitions, which it places in different log directories. */
const ASSIGNMENT = Array.from({ length: PARTITIONS }, (_, partition) =>
  [0, 1, 2].map((rank) => ((Math.floor((3 * partition) / PARTITIONS) + rank) % 3) + 1),
);
const TICK_MS = 100;
const FLOOD_RECORD = Buffer.alloc(100_000);

/**
 * Clients that keep trying through an outage of any length: an idempotent producer, a transactional one, and a group
 * that reads the former's records and commits. Requests may fail, but what was acknowledged must be there.
 */
export class PersistentLoad implements AsyncDisposable {
  readonly #client: Cluster;
  readonly #records = new Ledger('load', PARTITIONS);
  readonly #transactions = Object.assign(new Ledger('transactions', PARTITIONS), { hasMarkers: true });
  readonly #producer: Producer;
  readonly #consumer: Consumer;
  readonly #consumed = new Set<number>();
  readonly #acknowledged: number[] = [];
  readonly #producing: Promise<unknown>;
  #consumerFailure: Error | undefined;
  #commits = 0;
  #failedSends = 0;
  #isStopped = false;

  private constructor(client: Cluster) {
    this.#client = client;
    this.#producer = client.producer({ acks: 'all' });
    this.#producer.on('error', () => {}); // each record reports its own error
    this.#consumer = client.consumer({ topics: ['load'], group: 'readers', from: 'beginning' });
    this.#consume().catch((error: Error) => {
      this.#consumerFailure = error;
    });
    this.#producing = Promise.all([this.#produce(), this.#transact()]);
    this.#producing.catch(() => {}); // `finish` throws it
  }

  static async start(client: Cluster): Promise<PersistentLoad> {
    const configs = { 'min.insync.replicas': '2' };
    for (const name of ['load', 'transactions', 'flood'])
      await client.admin.createTopic({ name, assignment: ASSIGNMENT, configs });
    const load = new PersistentLoad(client);
    await load.progress();
    return load;
  }

  get summary(): string {
    return `${this.#records.acknowledged} records, ${this.#failedSends} failed sends, ${this.#transactions.acknowledged / PARTITIONS} transactions`;
  }

  /** Also offers 1 MB/s with `acks=1` for this long, which no replication holds back. */
  async flood(durationMs: number): Promise<void> {
    const producer = this.#client.producer({
      acks: 1,
      enableIdempotence: false,
      deliveryTimeoutMs: 10_000,
      requestTimeoutMs: 5000,
    });
    producer.on('error', () => {});
    for (let sent = 0, end = performance.now() + durationMs; performance.now() < end; await sleep(TICK_MS))
      producer.enqueue({ topic: 'flood', partition: sent++ % PARTITIONS, value: FLOOD_RECORD }, () => {});
    await producer.close({ timeoutMs: 0 });
  }

  /** Resolves when every kind of client has been served again. Each transaction writes to all its partitions. */
  async progress(): Promise<void> {
    const counts = () => ({
      records: this.#records.acknowledged,
      transactions: this.#transactions.acknowledged / PARTITIONS,
      commits: this.#commits,
    });
    const before = counts();
    for (const name of ['records', 'transactions', 'commits'] as const)
      await this.#until(`there are new ${name}`, () => counts()[name] >= before[name] + 3);
  }

  /** Ends the load. Throws unless every acknowledged record is stored once and in order, and has reached the group. */
  async finish(): Promise<void> {
    this.#isStopped = true;
    await within(
      'the load is delivered',
      this.#producing.then(() => this.#producer.flush()),
    );
    await this.#until('the group has read every record', () =>
      this.#acknowledged.every((number) => this.#consumed.has(number)),
    );
    for (const ledger of [this.#records, this.#transactions]) await verify(this.#client, ledger);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isStopped = true;
    await Promise.allSettled([this.#producer.close({ timeoutMs: 0 }), this.#consumer.close({ timeoutMs: 0 })]);
  }

  async #until(what: string, holds: () => boolean): Promise<void> {
    await until(what, () => this.#consumerFailure !== undefined || holds());
    if (this.#consumerFailure !== undefined) throw new Error(`the consumer failed: ${this.#consumerFailure.message}`);
  }

  async #produce(): Promise<void> {
    for (; !this.#isStopped; await sleep(TICK_MS))
      for (let left = PARTITIONS; left > 0; left--) {
        const record = this.#records.next();
        this.#producer.enqueue(record, (error) => {
          if (error !== undefined) return void this.#failedSends++;
          this.#records.acknowledge(record.number);
          this.#acknowledged.push(record.number);
        });
      }
  }

  /** Replaces its producer after each failure, as an application does when the outcome is unknown. */
  async #transact(): Promise<void> {
    while (!this.#isStopped) {
      const producer = this.#client.producer({ transactionalId: 'persistent' });
      producer.on('error', () => {});
      for (let hasFailed = false; !hasFailed && !this.#isStopped; await sleep(5 * TICK_MS)) {
        const records = Array.from({ length: PARTITIONS }, () => this.#transactions.next());
        try {
          await producer.transaction((tx) => {
            for (const record of records) tx.send(record);
          });
          for (const { number } of records) this.#transactions.acknowledge(number);
        } catch {
          hasFailed = true;
        }
      }
      await producer.close({ timeoutMs: 0 }).catch(() => {});
    }
  }

  async #consume(): Promise<void> {
    for await (const records of this.#consumer.batches()) {
      for (const { value } of records) this.#consumed.add(Number.parseInt(String(value), 10));
      await this.#consumer.commit().then(
        () => this.#commits++,
        () => {},
      );
    }
  }
}
