import type { Cluster, Producer, TopicPartition } from '@moldau/client';
import { readThrough } from '../../kit/load/read-all.ts';

const EVERY_MS = 10;

/** Sends a record with acks=1 to each partition every few milliseconds, without waiting for the previous one. */
export class SteadyWrites implements Disposable {
  readonly partitions: readonly TopicPartition[];
  readonly failures: string[] = [];
  readonly #cluster: Cluster;
  readonly #producer: Producer;
  readonly #timer: NodeJS.Timeout;
  readonly #acknowledged = new Set<string>();
  /** The times of each partition's acknowledgments since `measure` began. */
  #times: number[][];
  #sent = 0;

  constructor(cluster: Cluster, partitions: readonly TopicPartition[]) {
    this.partitions = partitions;
    this.#cluster = cluster;
    this.#producer = cluster.producer({ acks: '1', lingerMs: 0 });
    this.#times = partitions.map(() => []);
    this.#timer = setInterval(() => {
      for (const index of partitions.keys()) this.#send(index).catch((error) => this.failures.push(String(error)));
    }, EVERY_MS);
  }

  get acknowledged(): number {
    return this.#acknowledged.size;
  }

  /** Runs `change`. Resolves to the longest pause, in ms, of each partition whose leader is then another. */
  async measure(change: () => Promise<unknown>): Promise<number[]> {
    const before = await this.leaders();
    await this.#flowing();
    this.#times = this.#times.map((times) => times.slice(-1));
    await change();
    await this.#flowing();
    const after = await this.leaders();
    const longestPause = (times: number[]) =>
      times.reduce((most, at, i) => Math.max(most, at - (times[i - 1] ?? at)), 0);
    return this.#times.filter((_, index) => after[index] !== before[index]).map(longestPause);
  }

  async leaders(): Promise<number[]> {
    const { topics } = await this.#cluster.admin.metadata();
    return this.partitions.map(
      ({ topic, partition }) => topics.find(({ name }) => name === topic)!.partitions[partition]!.leader,
    );
  }

  /** Stops, and resolves to the number of acknowledged records that cannot be read. */
  async lost(): Promise<number> {
    clearInterval(this.#timer);
    await this.#producer.flush();
    // A record with acks=all is committed only together with all earlier ones.
    await using careful = this.#cluster.producer();
    await Promise.all(this.partitions.map((partition) => careful.send({ ...partition, value: 'end' })));
    const missing = new Set(this.#acknowledged);
    for (const topic of new Set(this.partitions.map(({ topic }) => topic)))
      await readThrough(this.#cluster, topic, ({ value }) => missing.delete(String(value)));
    return missing.size;
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }

  async #send(index: number): Promise<void> {
    const value = String(this.#sent++);
    await this.#producer.send({ ...this.partitions[index]!, value });
    this.#acknowledged.add(value);
    this.#times[index]!.push(performance.now());
  }

  /** Resolves when every partition has acknowledged a record that was sent after this call. */
  async #flowing(): Promise<void> {
    await Promise.all(this.partitions.map((_, index) => this.#send(index)));
  }
}
