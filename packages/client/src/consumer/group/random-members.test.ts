import { scaled, seedFailure, testSeeds } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { Cluster } from '../../cluster.ts';
import type { Consumer } from '../../consumer.ts';
import type { ConsumerRecord } from '../../record.ts';
import { startHarness } from '../../testing/client-harness.ts';

const RUNS = scaled(20, 1000);
/** A run is expensive, so only the fresh seeds run if there are any. */
const seeds = testSeeds(RUNS).slice(-RUNS);
const RECORDS = 300;
const KEYS = 5;

/** Members read in every way, fail, pause, join and leave, while their coordinator moves and removes some of them. */
class Life {
  readonly #harness: ReturnType<typeof startHarness>;
  readonly #partitions: number;
  readonly #handled = new Set<string>();
  #members: Consumer[] = [];
  #written = 0;
  #isCalm = false;

  constructor(seed: number) {
    this.#harness = startHarness({ batchSize: 200 }, seed);
    this.#partitions = 1 + this.#draw(4);
    this.#harness.brokers.create('web', this.#partitions);
  }

  async live(): Promise<void> {
    const { world } = this.#harness;
    this.#join();
    for (let step = 0; step < 40; step++) {
      if (this.#written < RECORDS) await this.#write(this.#draw(20));
      this.#disturb();
      await this.#pass(this.#draw(4000));
    }
    this.#isCalm = true;
    await this.#write(RECORDS - this.#written);
    for (const member of this.#members) member.resume();
    if (this.#members.length === 0) this.#join();
    await world.until(() => this.#handled.size === this.#written);
    await world.sleep(10_000); // The processed records are committed.
    const members = this.#members;
    this.#members = [];
    await world.settle(Promise.all(members.map((member) => member.close())));
    this.#checkCommits();
    const committed = [...this.#harness.brokers.groups.committed.values()];
    expect(committed.reduce((sum, offset) => sum + offset, 0)).toBe(this.#written);
  }

  #draw(bound: number): number {
    return Math.floor(this.#harness.world.chance() * bound);
  }

  async #write(count: number): Promise<void> {
    const { cluster, world } = this.#harness;
    const producer = cluster.producer();
    const sent = Array.from({ length: Math.min(count, RECORDS - this.#written) }, () => {
      const value = this.#written++;
      return producer.send({
        topic: 'web',
        partition: value % this.#partitions,
        key: `${value % KEYS}`,
        value: `${value}`,
      });
    });
    await world.settle(Promise.all(sent));
    await world.settle(producer.close());
  }

  #disturb(): void {
    const { brokers } = this.#harness;
    const member = this.#members[this.#draw(this.#members.length)];
    const what = this.#draw(8);
    if (what <= 1 || member === undefined) this.#join();
    else if (what === 2) brokers.groups.coordinator = 1 + this.#draw(3);
    else if (what === 3) brokers.groups.remove([...brokers.groups.members.keys()][0] ?? '');
    else if (what === 4) member.pause();
    else if (what === 5) member.resume();
    else if (what === 6) {
      this.#members = this.#members.filter((other) => other !== member);
      void member.close({ timeoutMs: this.#draw(2) * 10_000 });
    }
  }

  async #pass(ms: number): Promise<void> {
    for (let left = ms; left > 0; left -= 100) {
      await this.#harness.world.sleep(Math.min(left, 100));
      this.#checkCommits();
    }
  }

  /** Every record below a committed offset has been handled. */
  #checkCommits(): void {
    for (const [name, offset] of this.#harness.brokers.groups.committed)
      for (let below = 0; below < offset; below++)
        if (!this.#handled.has(`${name} ${below}`))
          throw new Error(`${offset} of ${name} is committed, ${below} is not done`);
  }

  #join(): void {
    if (this.#members.length > 3) return;
    const { world, brokers } = this.#harness;
    const client = new Cluster({ bootstrap: brokers.bootstrap }, world.ports);
    const maxPollRecords = 1 + this.#draw(50);
    const consumer = client.consumer({ group: 'billing', topics: ['web'], from: 'beginning', maxPollRecords });
    this.#members.push(consumer);
    void this.#work(consumer, this.#draw(4));
  }

  /** Like a typical service, a member logs a failure and continues. */
  async #work(consumer: Consumer, way: number): Promise<void> {
    const busy = new Set<string>();
    const handle = async (record: ConsumerRecord) => {
      const strand = `${record.partition} ${record.key}`;
      if (busy.has(strand)) throw new Error(`two records of ${strand} at once`);
      busy.add(strand);
      await new Promise<void>((resolve) => this.#harness.world.after(this.#draw(100), resolve));
      busy.delete(strand);
      if (!this.#isCalm && this.#draw(20) === 0) throw new Error('a bad day');
      this.#handled.add(`web-${record.partition} ${record.offset}`);
    };
    while (this.#members.includes(consumer))
      try {
        if (way === 0) for await (const record of consumer) await handle(record);
        else if (way === 1)
          for await (const records of consumer.batches()) {
            for (const record of records) await handle(record);
            await consumer.commit();
          }
        else
          await consumer.run({ concurrency: 8, by: way === 2 ? 'key' : 'partition', retries: this.#draw(3), handle });
      } catch (error) {
        if (!/a bad day|UNKNOWN_MEMBER_ID|is closed/.test(String(error))) this.#fail(error);
        await new Promise<void>((resolve) => this.#harness.world.after(10, resolve));
      }
  }

  #fail(error: unknown): void {
    this.#harness.world.after(0, () => {
      throw error;
    });
  }
}

test(`members lose no record and commit no unprocessed one in ${RUNS} random runs`, async () => {
  for (const seed of seeds) {
    try {
      await new Life(seed).live();
    } catch (error) {
      throw seedFailure(seed, 'random-members', error);
    }
  }
});
