import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, ConsumerRecord, Producer } from '@moldau/client';
import { readThrough } from '../../kit/load/read-all.ts';
import { until, within } from '../../kit/until.ts';
import type { InjectedFault } from '../rounds/faults.ts';
import type { ReadRecord } from './events.ts';
import { findUnread } from './find-unread.ts';
import type { HistoryCluster } from './history-cluster.ts';
import { byPartition, type HistoryLog, now, partitionName } from './history-log.ts';
import { JAVA_COPIERS, JAVA_TAIL, JavaClients } from './java-clients.ts';
import { READERS, SDK_COPIERS, SDK_TAIL, SdkClients } from './sdk-clients.ts';
import { initialPartitions, Topics } from './topics.ts';

const OFFSET_FETCH_PAUSE_MS = 1000;
/** Longer than `delivery.timeout.ms`. */
const STOP_TIMEOUT_MS = 180_000;

/** All clients of a round, from their start to the final read. */
export class Workload implements Disposable {
  readonly topics: Topics;
  readonly #cluster: HistoryCluster;
  readonly #client: Cluster;
  readonly #log: HistoryLog;
  readonly #sdk: SdkClients;
  readonly #java: JavaClients | undefined;
  readonly #groups: readonly string[];
  /** The last offset that the final read found, by partition. */
  readonly #lastOffsets = new Map<string, number>();
  #isOver = false;

  /** Without `javaOptions` only the SDK takes part. */
  constructor(cluster: HistoryCluster, client: Cluster, log: HistoryLog, javaOptions: readonly string[] | undefined) {
    this.#cluster = cluster;
    this.#client = client;
    this.#log = log;
    this.topics = new Topics(client, log, cluster.prefix);
    this.#sdk = new SdkClients(log, this.topics, cluster.slowdown);
    this.#java = javaOptions && new JavaClients(javaOptions, cluster, log);
    this.#groups = [READERS, SDK_COPIERS, ...(javaOptions ? [JAVA_COPIERS] : [])].map(
      (group) => this.topics.prefix + group,
    );
  }

  get producers(): ReadonlyMap<string, Producer> {
    return this.#sdk.producers;
  }

  /** Resolves when every group has committed an offset, so that the faults hit active clients. */
  async start(): Promise<void> {
    await this.topics.create();
    if (this.#java) await within('the Java clients start', this.#java.command('start'));
    await this.#sdk.start(this.#cluster);
    for (const group of this.#groups) void this.#watchOffsets(group);
    for (const group of this.#groups)
      await until(
        `group ${group} commits`,
        async () => Object.keys(await this.#fetchOffsets(group)).length > 0,
        undefined,
        500,
      );
  }

  /**
   * Creates a topic or partition as a fault begins. A broker whose metadata lags gets no replica of it: the partition can then
   * take writes that this broker must coordinate without knowing the partition.
   */
  growDuring({ kind, machine }: InjectedFault): void {
    const others = this.#cluster.brokers.map(({ id }) => id).filter((id) => id !== machine);
    const added = this.topics.grow(kind === 'metadata-lags' ? others : undefined);
    if (added !== undefined) this.#java?.offer(added);
  }

  /** Stops the clients of a healed cluster and reads all topics. Returns what did not recover, and completes the other steps. */
  async finish(): Promise<string[]> {
    const problems: string[] = [];
    const attempt = (work: Promise<unknown>) => work.catch((error: Error) => void problems.push(error.message));
    const stop = (what: string, ...work: (Promise<void> | undefined)[]) =>
      attempt(within(what, Promise.all(work), STOP_TIMEOUT_MS));
    await attempt(this.topics.settle());
    await stop('the producers stop', this.#sdk.stopWriting(), this.#java?.command('stop-writing'));
    const sources = this.topics.names.filter((topic) => topic !== this.topics.copies);
    await Promise.all(sources.map((topic) => attempt(this.#readTopic(topic))));
    await Promise.all(this.#groups.map((group) => attempt(this.#awaitGroup(group))));
    await attempt(this.#awaitTail(SDK_TAIL, this.topics.input));
    if (this.#java) await attempt(this.#awaitTail(JAVA_TAIL, this.topics.firstData));
    await stop('the consumers stop', this.#sdk.stopReading(), this.#java?.command('stop-reading'));
    await attempt(this.#readTopic(this.topics.copies));
    return problems;
  }

  [Symbol.dispose](): void {
    this.#isOver = true;
    this.#sdk[Symbol.dispose]();
    this.#java?.[Symbol.dispose]();
  }

  async #watchOffsets(group: string): Promise<void> {
    while (!this.#isOver) {
      await this.#fetchOffsets(group).catch((error) => this.#log.note(`offsets of ${group}: ${error}`));
      await sleep(OFFSET_FETCH_PAUSE_MS);
    }
  }

  async #fetchOffsets(group: string): Promise<Record<string, number>> {
    const from = now();
    const fetched = await this.#client.admin.groupOffsets(group);
    const offsets = Object.fromEntries(fetched.map((one) => [partitionName(one), one.offset]));
    this.#log.add({ type: 'offsets', client: 'observer', group, offsets, from, at: now() });
    return offsets;
  }

  /** Waits until the group has committed all that the final read found in its topics. */
  async #awaitGroup(group: string): Promise<void> {
    const isSubscribed = (partition: string) =>
      partition.startsWith(`${this.topics.input}-`) === (group !== this.topics.prefix + READERS);
    const hasCommittedAll = async () => {
      const offsets = await this.#fetchOffsets(group);
      for (const [partition, last] of this.#lastOffsets)
        if (isSubscribed(partition) && (offsets[partition] ?? -1) <= last)
          throw new Error(`${partition} is at ${offsets[partition]}, and its last record at ${last}`);
      return true;
    };
    await until(`group ${group} has consumed everything`, hasCommittedAll, undefined, 500);
  }

  /** Waits until a consumer without a group has received all that the final read found. No check notices one that stalls. */
  async #awaitTail(client: string, topic: string): Promise<void> {
    const partitions = initialPartitions(topic);
    const lastOffsets = [...this.#lastOffsets].filter(([partition]) => partitions.includes(partition));
    const hasReceivedAll = () => {
      const unread = findUnread(this.#log.events, client, lastOffsets);
      if (unread.length > 0) throw new Error(unread.join('; '));
      return true;
    };
    await until(`${client} has consumed everything`, hasReceivedAll, undefined, 500);
  }

  /** Adds what it could read to the history, even when a hanging transaction hides the rest. */
  async #readTopic(topic: string): Promise<void> {
    const read: ConsumerRecord[] = [];
    try {
      // A full ISR also shows that no deposed leader is left to report an end offset that is too low.
      await this.#cluster.checkReplicas(this.#client, topic);
    } finally {
      await readThrough(this.#client, topic, (record) => read.push(record)).finally(() => {
        for (const [partition, records] of byPartition(read)) this.#addLog(partition, records);
      });
    }
  }

  #addLog(partition: string, records: readonly ReadRecord[]): void {
    this.#log.add({ type: 'log', partition, records });
    this.#lastOffsets.set(partition, records.at(-1)![0]);
  }
}
