import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, Consumer, ConsumerOptions, ConsumerRecord, Producer } from '@moldau/client';
import type { HistoryCluster } from './history-cluster.ts';
import { byPartition, type HistoryLog, now, partitionName } from './history-log.ts';
import { PlannedAbort, RecordingProducer } from './recording-producer.ts';
import { DATA_PATTERN, type Topics } from './topics.ts';

export const READERS = 'readers';
export const SDK_COPIERS = 'sdk-copiers';
export const SDK_TAIL = 'sdk-tail';

/** Enough transactional ids that most brokers coordinate one. */
const TRANSACTIONAL_WRITERS = 5;
const BURST = 30;
/** The plain producer waits at this number of unacknowledged bursts, so a slow cluster builds no backlog. */
const BURSTS_IN_FLIGHT = 5;
/** One in this many transactions aborts, beginning with the first, so that even a short round has aborts. */
const ABORT_EVERY = 5;
/** Mean pauses, which keep a round well below one core. */
const PLAIN_PAUSE_MS = 300;
const TRANSACTION_PAUSE_MS = 1000;
const CONSUMER_PAUSE_MS = 600;
/** A group member leaves after this mean time and a new one joins, so partitions change hands during faults. */
const MEMBERSHIP_MS = 20_000;

type Handler = (records: ConsumerRecord[], consumer: Consumer) => Promise<void>;

/** The SDK's part of the workload. Each group member has a client of its own, so its metadata can be stale when it takes over. */
export class SdkClients implements Disposable {
  readonly #log: HistoryLog;
  readonly #topics: Topics;
  readonly #slowdown: number;
  readonly #producers: RecordingProducer[] = [];
  readonly #stopWriting = new AbortController();
  readonly #stopReading = new AbortController();
  readonly #writers: Promise<void>[] = [];
  readonly #readers: Promise<void>[] = [];

  constructor(log: HistoryLog, topics: Topics, slowdown = 1) {
    this.#slowdown = slowdown;
    this.#log = log;
    this.#topics = topics;
  }

  get producers(): ReadonlyMap<string, Producer> {
    return new Map(this.#producers.map(({ name, producer }) => [name, producer]));
  }

  async start(cluster: HistoryCluster): Promise<void> {
    const run = (loops: Promise<void>[], loop: Promise<void>) => {
      loop.catch(() => {}); // `stopWriting` or `stopReading` throws it
      loops.push(loop);
    };
    const client = await cluster.connect();
    run(this.#writers, this.#write('sdk-plain', client));
    for (let number = 0; number < TRANSACTIONAL_WRITERS; number++)
      run(this.#writers, this.#writeInTransactions(`sdk-writer-${number}`, client));
    for (const name of ['sdk-copier-0', 'sdk-copier-1']) run(this.#readers, this.#copy(name, await cluster.connect()));
    run(this.#readers, this.#readAndCommit('sdk-reader', await cluster.connect()));
    run(this.#readers, this.#consume('sdk-auto-committer', await cluster.connect(), this.#subscription));
    run(this.#readers, this.#consume(SDK_TAIL, client, { topics: [this.#topics.input, this.#topics.copies] }));
  }

  async stopWriting(): Promise<void> {
    this.#stopWriting.abort();
    await Promise.all(this.#writers);
  }

  async stopReading(): Promise<void> {
    this.#stopReading.abort();
    await Promise.all(this.#readers);
  }

  [Symbol.dispose](): void {
    this.#stopWriting.abort();
    this.#stopReading.abort();
  }

  get #subscription(): { group: string; pattern: string } {
    const { prefix } = this.#topics;
    return { group: prefix + READERS, pattern: prefix + DATA_PATTERN };
  }

  #producer(name: string, client: Cluster, transactional: boolean): RecordingProducer {
    const producer = new RecordingProducer(name, client, this.#log, { transactional, prefix: this.#topics.prefix });
    this.#producers.push(producer);
    return producer;
  }

  async #write(name: string, client: Cluster): Promise<void> {
    const recording = this.#producer(name, client, false);
    const bursts: Promise<unknown>[] = [];
    while (!this.#stopWriting.signal.aborted) {
      const to = this.#topics.steady();
      bursts.push(Promise.all(Array.from({ length: upTo(BURST) }, () => recording.send(to))));
      if (bursts.length >= BURSTS_IN_FLIGHT) await bursts.shift();
      await pause(PLAIN_PAUSE_MS * this.#slowdown);
    }
    await recording.producer.flush();
  }

  async #writeInTransactions(name: string, client: Cluster): Promise<void> {
    const recording = this.#producer(name, client, true);
    for (let count = 0; !this.#stopWriting.signal.aborted; count++) {
      const partitions = [this.#topics.steady(), this.#topics.recent() ?? this.#topics.steady()];
      await recording
        .transaction(async (send) => {
          const sent = partitions.flatMap((to) => Array.from({ length: upTo(5) }, () => send(to)));
          if (count % ABORT_EVERY !== 0) return;
          // Most aborts come when the records are in the log, the others while they are in flight.
          await (Math.random() < 0.7 ? Promise.all(sent) : pause(5));
          throw new PlannedAbort();
        })
        .catch(() => {}); // the history has the outcome
      await pause(TRANSACTION_PAUSE_MS * this.#slowdown);
    }
  }

  /**
   * The exactly-once loop of docs/concepts/delivery-semantics.md with a catch. Its function throws alternately before
   * and after `tx.commit`.
   */
  #copy(name: string, client: Cluster): Promise<void> {
    const recording = this.#producer(name, client, true);
    const group = this.#topics.prefix + SDK_COPIERS;
    let transactions = 0;
    return this.#consume(name, client, { group, topics: [this.#topics.input] }, async (records, consumer) => {
      const phase = transactions++ % (2 * ABORT_EVERY);
      const failAt = phase === 0 ? upTo(records.length) - 1 : -1;
      await recording
        .transaction((send, tx) => {
          for (const [index, { partition, value }] of records.entries()) {
            void send({ topic: this.#topics.copies, partition }, { group, value: String(value) });
            if (index === failAt) throw new PlannedAbort();
          }
          tx.commit(consumer, records);
          if (phase === ABORT_EVERY) throw new PlannedAbort();
        })
        .catch(() => this.#log.add({ type: 'rewind', client: name }));
    });
  }

  #readAndCommit(name: string, client: Cluster): Promise<void> {
    const options = { ...this.#subscription, enableAutoCommit: false };
    return this.#consume(name, client, options, async (records, consumer) => {
      const last = new Map(records.map((record) => [partitionName(record), record]));
      const ends = Array.from(last.values(), ({ topic, partition, offset }) => ({
        topic,
        partition,
        offset: offset + 1,
      }));
      const offsets = Object.fromEntries(ends.map((end) => [partitionName(end), end.offset]));
      const from = now();
      await consumer.commit(ends).then(
        () => this.#log.add({ type: 'commit', client: name, group: options.group, offsets, from, at: now() }),
        (error) => this.#log.note(`${name}: ${error}`),
      );
    });
  }

  /** Records every assignment and poll of one consumer after the other, until `stopReading`. */
  async #consume(name: string, client: Cluster, options: ConsumerOptions, handle?: Handler): Promise<void> {
    const { group } = options;
    const onAssigned: ConsumerOptions['onAssigned'] = (partitions) => {
      for (const partition of partitions)
        this.#log.add({ type: 'assign', client: name, partition: partitionName(partition) });
    };
    while (!this.#stopReading.signal.aborted) {
      const leave = new AbortController();
      if (group !== undefined) setTimeout(() => leave.abort(), MEMBERSHIP_MS * (0.5 + Math.random())).unref();
      const signal = AbortSignal.any([this.#stopReading.signal, leave.signal]);
      await using consumer = client.consumer({ ...options, from: 'beginning', signal, ...(group && { onAssigned }) });
      while (!signal.aborted)
        try {
          for await (const batch of consumer.batches()) {
            for (const [partition, records] of byPartition(batch))
              this.#log.add({ type: 'poll', client: name, ...(group && { group }), partition, records });
            await handle?.(batch, consumer);
            await pause(CONSUMER_PAUSE_MS * this.#slowdown);
          }
          if (!signal.aborted) return; // the cluster was closed
        } catch (error) {
          this.#log.note(`${name}: ${error}`);
          await pause(CONSUMER_PAUSE_MS * this.#slowdown);
        }
    }
  }
}

/** From 1 to `most`. */
function upTo(most: number): number {
  return 1 + Math.floor(Math.random() * most);
}

function pause(meanMs: number): Promise<void> {
  return sleep(2 * meanMs * Math.random());
}
