import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster } from '@moldau/client';
import kafkajs from 'kafkajs';
import { readAll } from '../../kit/load/read-all.ts';
import { compareReplicas } from '../../kit/replica-bytes.ts';
import { until } from '../../kit/until.ts';
import type { Scenario } from '../scenario.ts';

const MOVES = 20;
const PAUSE_MS = 500;
const RECORDS_AT_ONCE = 10;
const EVERY_MS = 10;
/**
 * A producer that learns of a new leader loses only its in-flight records. One that does not can lose minutes of them.
 */
const LOSS_WINDOW_MS = 2000;

const acks = ['all', '1', '0'] as const;
type Acks = (typeof acks)[number];

/** Sends records, and resolves to those that did not fail. */
type Send = (topic: string, values: readonly string[]) => Promise<readonly string[]>;

/**
 * Leadership moves between live brokers while both protocols produce with each `acks` setting. `acks=all` and `acks=1`
 * must lose no acknowledged record, and `acks=0` only those in flight during a move.
 */
export const leadersMoved: Scenario = {
  name: 'leaders-moved',
  quick: true,
  async run({ cluster: make }) {
    const cluster = make();
    await cluster.up();
    const client = await cluster.connect();
    const brokers = cluster.nodes.map(({ client }) => client);
    await using open = new AsyncDisposableStack();
    const loads = acks.flatMap((wanted) => [
      new PacedLoad(`sdk-${wanted}`, wanted, bySdk(client, wanted)),
      new PacedLoad(`kafkajs-${wanted}`, wanted, byKafkaJs(brokers, wanted, open)),
    ]);
    const topics = loads.map(({ topic }) => topic);
    await client.admin.createTopics(topics.map((name) => ({ name, assignment: [[1, 2, 3]] })));
    for (const load of loads) load.start();
    for (let move = 1; move <= MOVES; move++) {
      await sleep(PAUSE_MS);
      await moveLeaders(
        client,
        topics,
        [1, 2, 3].map((broker) => ((broker + move - 1) % 3) + 1),
      );
    }
    await sleep(PAUSE_MS);
    const losses: string[] = [];
    for (const load of loads) {
      await load.stop();
      losses.push(
        `${load.topic} ${load.check(new Set((await readAll(client, load.topic)).map(({ value }) => `${value}`)))}`,
      );
      await compareReplicas(cluster, client, load.topic);
    }
    return `lost of sent: ${losses.join(', ')}`;
  },
};

async function moveLeaders(client: Cluster, topics: readonly string[], replicas: readonly number[]): Promise<void> {
  const partitions = topics.map((topic) => ({ topic, partition: 0 }));
  await client.admin.alterPartitionReassignments(partitions.map((partition) => ({ ...partition, replicas })));
  await until(
    'the reassignments are complete',
    async () => (await client.admin.listPartitionReassignments()).length === 0,
  );
  await client.admin.electLeaders({ partitions });
  await until('all partitions have their preferred leader', async () => {
    const described = await client.admin.metadata({ topics });
    return described.topics.every(({ partitions }) => partitions[0]!.leader === replicas[0]);
  });
}

function bySdk(client: Cluster, acks: Acks): Send {
  const producer = client.producer({ acks, lingerMs: 0 });
  producer.on('error', () => {}); // each record reports its own error
  return async (topic, values) => {
    const sent = await Promise.allSettled(values.map((value) => producer.send({ topic, partition: 0, value })));
    return values.filter((_, index) => sent[index]!.status === 'fulfilled');
  };
}

function byKafkaJs(brokers: readonly string[], acks: Acks, open: AsyncDisposableStack): Send {
  const kafka = new kafkajs.Kafka({ brokers: [...brokers], logLevel: kafkajs.logLevel.NOTHING });
  // With acks=0, KafkaJS finds a new leader only when its metadata expires. It reconnects to the same broker otherwise.
  const producer = kafka.producer({ metadataMaxAge: LOSS_WINDOW_MS / 4, retry: { retries: 50 } });
  const connected = producer.connect();
  open.defer(() => producer.disconnect());
  return async (topic, values) => {
    await connected;
    const messages = values.map((value) => ({ value, partition: 0 }));
    await producer.send({ topic, acks: acks === 'all' ? -1 : Number(acks), messages });
    return values;
  };
}

/** Writes a few records every few milliseconds, and remembers when each was sent. */
class PacedLoad {
  readonly topic: string;
  readonly #acks: Acks;
  readonly #send: Send;
  readonly #sentAt: number[] = [];
  readonly #acknowledged = new Set<string>();
  #stopped = false;
  #done: Promise<void> = Promise.resolve();

  constructor(topic: string, acks: Acks, send: Send) {
    this.topic = topic;
    this.#acks = acks;
    this.#send = send;
  }

  start(): void {
    this.#done = this.#run();
    this.#done.catch(() => {}); // `stop` throws it
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    await this.#done;
  }

  /** Throws if more records are lost than `acks` allows, and otherwise describes the loss. */
  check(stored: ReadonlySet<string>): string {
    const lost = this.#sentAt
      .keys()
      .filter((number) => this.#acknowledged.has(`${number}`) && !stored.has(`${number}`));
    let count = 0;
    let first = -1;
    let previous = -2;
    for (const number of lost) {
      if (this.#acks !== '0') throw new Error(`${this.topic} lost record ${number}, which was acknowledged`);
      if (number !== previous + 1) first = number;
      const stretch = this.#sentAt[number]! - this.#sentAt[first]!;
      if (stretch > LOSS_WINDOW_MS) throw new Error(`${this.topic} lost every record for ${Math.round(stretch)} ms`);
      previous = number;
      count++;
    }
    return `${count} of ${this.#acknowledged.size}`;
  }

  async #run(): Promise<void> {
    while (!this.#stopped) {
      const numbers = Array.from({ length: RECORDS_AT_ONCE }, () => this.#sentAt.push(performance.now()) - 1);
      for (const value of await this.#send(this.topic, numbers.map(String))) this.#acknowledged.add(value);
      await sleep(EVERY_MS);
    }
  }
}
