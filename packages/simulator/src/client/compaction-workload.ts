import { Cluster, type Consumer, type Producer } from '@moldau/client';
import { type Ports, runAfter } from '@moldau/core';
import { fail } from '../checks/violation.ts';
import type { ClusterWorld } from '../cluster/cluster-world.ts';
import { type KeyedRecord, NewestOfEachKey } from '../history/newest-of-each-key.ts';
import type { Party } from '../run/party.ts';
import { ClusterClient, type SimulatedTopic } from './cluster-client.ts';
import { COMPACTED_TOPIC } from './compacted-topic.ts';
import { createTopic, type TopicSpec } from './create-topic.ts';
import { OUTLAST_OUTAGES } from './outlast-outages.ts';
import { PartitionReader } from './partition-reader.ts';
import { decodeValue, encodeValue } from './record-value.ts';

export interface KeyedOptions extends Omit<TopicSpec, 'name' | 'configs'> {
  readonly configs: Readonly<Record<string, string>>;
  readonly keys: number;
  /** The mean pause between two bursts of updates. */
  readonly pauseMs: number;
}

const BURST_MAX = 8;
const PADDING_MAX = 200;
/** One in this many updates is a tombstone. */
const DELETES_EVERY = 4;
/** The attempts at the final read. A reader can see a value and then miss its tombstone, which was compacted away. */
const READS_MAX = 3;
const AGAIN_MS = 1000;

/**
 * The clients of a compacted topic: a producer overwrites a few keys, a consumer follows it, and a final reader checks
 * what remains.
 */
export class CompactionWorkload implements Party {
  readonly checkedTopics = [COMPACTED_TOPIC];
  readonly #world: ClusterWorld;
  readonly #history = new NewestOfEachKey();
  readonly #options: KeyedOptions;
  #ports: Ports | undefined;
  #client: ClusterClient | undefined;
  #topic: SimulatedTopic | undefined;
  #producer: Producer | undefined;
  #consumer: Consumer | undefined;
  readonly #followed = new Map<string, KeyedRecord>();
  #pending = 0;
  #isStopped = false;
  /** The end offset of each partition that the final reader has finished. */
  readonly #ends = new Map<number, number>();

  constructor(world: ClusterWorld, options: KeyedOptions) {
    this.#world = world;
    this.#options = options;
  }

  get checks(): readonly { readonly name: string; readonly compared: number }[] {
    return [this.#history];
  }

  /** Creates the topic and starts the clients. */
  start(): void {
    const bootstrap = this.#world.addresses;
    this.#world.addClient().start((ports) => {
      this.#ports = ports;
      const client = new ClusterClient(ports, bootstrap);
      this.#client = client;
      const configs = new Map(Object.entries({ ...this.#options.configs, 'cleanup.policy': 'compact' }));
      const { partitions, replicationFactor } = this.#options;
      createTopic(client, { name: COMPACTED_TOPIC, partitions, replicationFactor, configs }, (topic) => {
        this.#topic = topic;
        const cluster = new Cluster({ bootstrap }, ports);
        this.#producer = cluster.producer({ acks: 'all' });
        this.#producer.on('error', () => {});
        this.#consumer = cluster.consumer({ topics: [topic.name], from: 'beginning', ...OUTLAST_OUTAGES });
        void this.#follow(this.#consumer);
        this.#pause();
      });
    });
  }

  /** Stops sending updates. */
  stop(): void {
    this.#isStopped = true;
  }

  /** After `stop`: describes what is unfinished, or returns undefined. */
  get waitsFor(): string | undefined {
    if (this.#topic === undefined) return 'no compacted topic could be created';
    return this.#pending > 0 ? `${this.#pending} sends to the compacted topic have not completed` : undefined;
  }

  /** Starts the final read of all partitions. */
  readAll(): void {
    for (let partition = 0; partition < this.#options.partitions; partition++) this.#readFinally(partition, 1);
  }

  /** Whether all readers have finished. Throws if the consumer has missed a value. */
  get allRead(): boolean {
    if (this.#ends.size < this.#options.partitions) return false;
    for (const [partition, end] of this.#ends)
      if (end > 0 && (this.#consumer!.position({ topic: COMPACTED_TOPIC, partition }) ?? 0) < end) return false;
    const problem = this.#history.check(this.#followed, () => true, true);
    if (problem !== undefined) fail(this.#history, `the consumer of the compacted topic: ${problem}`);
    return true;
  }

  #pause(): void {
    const { clock, timers, random } = this.#ports!;
    runAfter({ clock, timers }, random.next() * 2 * this.#options.pauseMs, () => {
      if (this.#isStopped) return;
      for (let left = 1 + random.integer(BURST_MAX); left > 0; left--) this.#update();
      this.#pause();
    });
  }

  #update(): void {
    const { random } = this.#ports!;
    const key = random.integer(this.#options.keys);
    const isDeletion = random.integer(DELETES_EVERY) === 0;
    const number = this.#history.send(`k${key}`, isDeletion);
    const value = isDeletion ? null : encodeValue(number, random.integer(PADDING_MAX));
    this.#pending++;
    const record = { topic: COMPACTED_TOPIC, partition: this.#partitionOf(`k${key}`), key: `k${key}`, value };
    this.#producer!.enqueue(record, (error, at) => {
      this.#pending--;
      if (error === undefined && at !== undefined) this.#history.acknowledge(number, at.offset);
    });
  }

  #partitionOf(key: string): number {
    return Number(key.slice(1)) % this.#options.partitions;
  }

  async #follow(consumer: Consumer): Promise<void> {
    for await (const records of consumer.batches()) for (const record of records) note(this.#followed, record);
  }

  #readFinally(partition: number, reads: number): void {
    const last = new Map<string, KeyedRecord>();
    const reader = new PartitionReader(this.#client!, this.#topic!, partition, ({ records, highWatermark }) => {
      for (const { offset, key, number } of records) last.set(String(key), { offset, number });
      if (reader.position < highWatermark) return;
      reader.close();
      const problem = this.#history.check(last, (key) => this.#partitionOf(key) === partition, false);
      if (problem === undefined) this.#ends.set(partition, highWatermark);
      else if (reads === READS_MAX) fail(this.#history, `partition ${partition}: ${problem}`);
      else this.#client!.after(AGAIN_MS, () => this.#readFinally(partition, reads + 1));
    });
  }
}

type Followed = { readonly offset: number; readonly key: Buffer | null; readonly value: Buffer | null };

function note(last: Map<string, KeyedRecord>, { offset, key, value }: Followed): void {
  last.set(String(key), { offset, number: decodeValue(value) });
}
