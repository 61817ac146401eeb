import type { ClusterWorld } from '../cluster/cluster-world.ts';
import type { ClientHistory } from '../history/client-history.ts';
import type { Party } from '../run/party.ts';
import { REQUIRED_COUNTS } from '../run/seed-result.ts';
import { CHECKED_TOPIC } from './checked-topic.ts';
import { ClusterClient, type SimulatedTopic } from './cluster-client.ts';
import { createTopic } from './create-topic.ts';
import { EpochProbe } from './epoch-probe.ts';
import { FinalReader } from './final-reader.ts';
import { ListOffsetsChecker } from './list-offsets-checker.ts';
import { OUTLAST_OUTAGES } from './outlast-outages.ts';
import { SimulatedConsumer } from './simulated-consumer.ts';
import { SimulatedProducer } from './simulated-producer.ts';
import { SlowConsumer, type SlowConsumerOptions } from './slow-consumer.ts';

export interface WorkloadOptions {
  readonly partitions: number;
  readonly replicationFactor: number;
  readonly minInsyncReplicas: number;
  /** The producers per partition with acks=all (`careful`) and with acks=1 (`careless`). */
  readonly careful: number;
  readonly careless: number;
  readonly pauseMs: number;
  readonly recordsMax: number;
  /** An optional consumer that reads all partitions and falls behind. */
  readonly slowConsumer?: Omit<SlowConsumerOptions, 'consumer' | 'topic'>;
}

/**
 * The producers and consumers of the main topic, whose every record is checked. They keep running through all faults.
 */
export class Workload implements Party {
  readonly checkedTopics = [CHECKED_TOPIC];
  readonly #world: ClusterWorld;
  readonly #history: ClientHistory;
  readonly #options: WorkloadOptions;
  #client: ClusterClient | undefined;
  #brokers: readonly string[] = [];
  #probe: EpochProbe | undefined;
  #offsets: ListOffsetsChecker | undefined;
  #topic: SimulatedTopic | undefined;
  #stopping = false;
  #hurries = false;
  readonly #producers: SimulatedProducer[] = [];
  readonly #consumers: SimulatedConsumer[] = [];
  #slowConsumer: SlowConsumer | undefined;
  readonly #finalReaders: FinalReader[] = [];

  constructor(world: ClusterWorld, options: WorkloadOptions, history: ClientHistory) {
    this.#world = world;
    this.#options = options;
    this.#history = history;
  }

  /** Creates the topic and starts the clients. */
  start(machine = this.#world.addClient()): void {
    const brokers = this.#world.addresses;
    machine.start((ports) => {
      const client = new ClusterClient(ports, brokers);
      this.#client = client;
      this.#brokers = brokers;
      this.#probe = new EpochProbe(ports, brokers);
      this.#offsets = new ListOffsetsChecker(client);
      const { partitions, replicationFactor, minInsyncReplicas } = this.#options;
      const configs = new Map([['min.insync.replicas', String(minInsyncReplicas)]]);
      createTopic(client, { name: CHECKED_TOPIC, partitions, replicationFactor, configs }, (topic) => {
        this.#topic = topic;
        this.#begin(client, topic);
      });
    });
  }

  /** The checks that send requests of their own. */
  get checks(): readonly { readonly name: string; readonly compared: number }[] {
    return [this.#probe, this.#offsets].filter((check) => check !== undefined);
  }

  get provesEnough(): boolean {
    return this.#history.acknowledgedCount >= REQUIRED_COUNTS.acknowledged;
  }

  /** If the faults have let too few records through, the producers make up for that. */
  endFaults(): void {
    this.#hurries = !this.provesEnough;
    if (this.#hurries) for (const producer of this.#producers) producer.hurry();
  }

  /** Undefined until the topic is created. */
  get topic(): SimulatedTopic | undefined {
    return this.#topic;
  }

  /** Stops producing. Records in flight still complete. */
  stop(): void {
    this.#stopping = true;
    for (const producer of this.#producers) producer.stop();
    this.#slowConsumer?.hurry();
  }

  /** After `stop`: describes what is unfinished, or returns undefined. */
  get waitsFor(): string | undefined {
    if (this.#topic === undefined) return 'no topic could be created';
    const waiting = this.#producers.findIndex((producer) => !producer.isIdle);
    if (waiting >= 0) return `producer ${waiting} waits, last error: ${this.#producers[waiting]!.lastError}`;
    const behind = this.#consumers.findIndex((consumer) => !consumer.hasCaughtUp);
    if (behind >= 0) return `consumer ${behind} has not read everything`;
    const ends = this.#consumers.map(({ position }) => position);
    const unread = ends.findIndex((end, partition) => this.#slowConsumer?.hasRead(partition, end) === false);
    return unread < 0 ? undefined : `the slow consumer has not read partition ${unread} up to ${ends[unread]}`;
  }

  /** Starts the final read of all partitions. */
  readAll(): void {
    for (let partition = 0; partition < this.#options.partitions; partition++) {
      const target = { topic: this.#topic!, partition };
      this.#finalReaders.push(new FinalReader(this.#client!, this.#history, this.#offsets!, target));
    }
  }

  get allRead(): boolean {
    return this.#finalReaders.length > 0 && this.#finalReaders.every((reader) => reader.isDone);
  }

  #begin(client: ClusterClient, topic: SimulatedTopic): void {
    const { partitions, careful, careless, pauseMs, recordsMax } = this.#options;
    for (let partition = 0; partition < partitions; partition++) {
      for (let index = 0; index < careful + careless; index++) {
        const acks = index < careful ? 'all' : 'leader';
        const target = { producer: this.#producers.length, topic: topic.name, partition, partitions };
        const options = { ...target, acks, pauseMs, recordsMax } as const;
        const cluster = this.#world.connect({ bootstrap: this.#brokers }, client.ports);
        const producer = new SimulatedProducer(client.ports, cluster, this.#history, options);
        if (this.#hurries) producer.hurry();
        if (this.#stopping) producer.stop();
        this.#producers.push(producer);
      }
      this.#consumers.push(new SimulatedConsumer(client, this.#history, { consumer: partition, topic, partition }));
    }
    const { slowConsumer } = this.#options;
    if (slowConsumer === undefined) return;
    const options = { ...slowConsumer, consumer: partitions, topic: topic.name };
    const cluster = this.#world.connect({ bootstrap: this.#brokers, ...OUTLAST_OUTAGES }, client.ports);
    this.#slowConsumer = new SlowConsumer(client.ports, cluster, this.#history, options);
    if (this.#stopping) this.#slowConsumer.hurry();
  }
}
