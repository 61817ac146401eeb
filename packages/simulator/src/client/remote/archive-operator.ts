import { type Admin, Cluster } from '@moldau/client';
import { type Ports, sleep } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import { attempt } from '../attempt.ts';
import type { LeaderClient } from './leader-client.ts';

export const ARCHIVE_TOPIC = 'archive';

export interface ArchiveCluster {
  readonly addresses: readonly string[];
  readonly brokerIds: readonly number[];
  readonly image: ClusterImage;
}

const TASK_TIMEOUT_MS = 4000;
const WRITE_PAUSE_MS = 250;
const PLACE = { topic: ARCHIVE_TOPIC, partition: 0 };

/** Writes to a tiered topic, and meanwhile deletes its records, turns its tiered storage off and on, and deletes it. */
export class ArchiveOperator {
  isStopped = false;
  /** The task in progress. */
  busyWith: string | undefined;
  readonly #ports: Ports;
  readonly #world: ArchiveCluster;
  readonly #cluster: Cluster;
  readonly #admin: Admin;
  readonly #client: LeaderClient;
  readonly #configs: Readonly<Record<string, string>>;

  constructor(ports: Ports, world: ArchiveCluster, client: LeaderClient, configs: Readonly<Record<string, string>>) {
    this.#ports = ports;
    this.#world = world;
    this.#cluster = new Cluster({ bootstrap: world.addresses, defaultApiTimeoutMs: TASK_TIMEOUT_MS }, ports);
    this.#admin = this.#cluster.admin;
    this.#client = client;
    this.#configs = configs;
  }

  async operate(pauseMs: number): Promise<void> {
    const { random } = this.#ports;
    const names = Object.keys(this.#tasks);
    for (; !this.isStopped; await sleep(this.#ports, random.next() * 2 * pauseMs)) {
      const exists = this.#world.image.topicNamed(ARCHIVE_TOPIC) !== undefined;
      const name = exists ? names[random.integer(names.length)]! : 'create the topic';
      this.busyWith = name;
      await attempt(exists ? this.#tasks[name]!() : this.#create());
      this.busyWith = undefined;
    }
  }

  async write(): Promise<void> {
    const producer = this.#cluster.producer({
      deliveryTimeoutMs: TASK_TIMEOUT_MS,
      requestTimeoutMs: 2000,
    });
    for (; !this.isStopped; await sleep(this.#ports, WRITE_PAUSE_MS))
      if (this.#world.image.topicNamed(ARCHIVE_TOPIC) !== undefined)
        await attempt(Promise.all([1, 2, 3].map((size) => producer.send({ ...PLACE, value: 'a'.repeat(size * 100) }))));
  }

  /** Deletes the uploaded records, as an operator does whose store is full. */
  async freeSpace(): Promise<void> {
    const { image } = this.#world;
    const offset = image.remote.pointer(image.topicNamed(ARCHIVE_TOPIC)?.id as never, PLACE.partition)?.endOffset ?? 0;
    await this.#deleteBelow(offset);
  }

  /** Turns tiered storage on for a topic that other clients create. */
  async enable(name: string): Promise<void> {
    const { image } = this.#world;
    while (!image.remote.topics.has(image.topicNamed(name)?.id as never)) {
      await attempt(this.#admin.alterConfigs({ type: 'topic', name }, { set: this.#configs }));
      await sleep(this.#ports, 200);
    }
  }

  readonly #tasks: Readonly<Record<string, () => Promise<unknown>>> = {
    'delete records': () => this.#deleteRecords(),
    'delete records again': () => this.#deleteRecords(),
    'limit the size': () => this.#set({ 'retention.bytes': '12000', 'local.retention.bytes': '2000' }),
    'limit the age': () => this.#set({ 'retention.ms': '6000' }),
    'keep everything': () => this.#set({ 'retention.ms': '-1', 'retention.bytes': '-1' }),
    'turn it off and on': async () => {
      await this.#set({ 'remote.storage.enable': 'false', 'remote.log.delete.on.disable': 'true' });
      await sleep(this.#ports, this.#ports.random.integer(2) * 1500);
      await this.#set({ 'remote.storage.enable': 'true' });
    },
    'turn it on': () => this.#set({ 'remote.storage.enable': 'true' }),
    'delete the topic': () => this.#admin.deleteTopics([ARCHIVE_TOPIC]),
    'reassign it': () => this.#admin.alterPartitionReassignments([{ ...PLACE, replicas: this.#brokers() }]),
    'check the store': () => this.#admin.storage.check({ topics: [ARCHIVE_TOPIC] }),
    'describe the store': () => this.#admin.storage.status(),
  };

  #create(): Promise<unknown> {
    const configs = { ...this.#configs, 'min.insync.replicas': '2' };
    return this.#admin.createTopic({ name: ARCHIVE_TOPIC, partitions: 1, replicationFactor: 3, configs });
  }

  #set(set: Readonly<Record<string, string>>): Promise<void> {
    return this.#admin.alterConfigs({ type: 'topic', name: ARCHIVE_TOPIC }, { set });
  }

  /** The offset is in the store, above the remote end, or within a batch, as it happens. */
  async #deleteRecords(): Promise<void> {
    const [state] = await this.#admin.describeReplicas([PLACE]);
    const { logStartOffset, highWatermark } = state!;
    await this.#deleteBelow(logStartOffset + this.#ports.random.integer(highWatermark - logStartOffset + 1));
  }

  async #deleteBelow(offset: number): Promise<void> {
    if (offset > 0)
      await Promise.race([this.#client.deleteRecords(PLACE, offset), sleep(this.#ports, TASK_TIMEOUT_MS)]);
  }

  #brokers(): number[] {
    const left = [...this.#world.brokerIds];
    return Array.from({ length: 3 }, () => left.splice(this.#ports.random.integer(left.length), 1)[0]!);
  }
}
