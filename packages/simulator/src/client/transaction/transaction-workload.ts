import type { Ports } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import { storedBatches } from '../../checks/stored-batches.ts';
import { TransactionsAtRest } from '../../checks/transactions-at-rest.ts';
import type { ClusterMember } from '../../cluster/cluster-member.ts';
import { TransactionHistory } from '../../history/transaction-history.ts';
import type { SimulatedMachine } from '../../machine/simulated-machine.ts';
import type { Party } from '../../run/party.ts';
import { ClusterClient, type SimulatedTopic } from '../cluster-client.ts';
import { createTopic } from '../create-topic.ts';
import { CoordinatorLink } from '../group/coordinator-link.ts';
import { OUTLAST_OUTAGES } from '../outlast-outages.ts';
import { INPUT_TOPIC, OUTPUT_TOPIC } from '../pipeline/pipeline-names.ts';
import { groupOf } from '../rising-groups.ts';
import type { Connect } from '../sdk-clients.ts';
import { CommittedReader } from './committed-reader.ts';
import { KafkaWriter } from './kafka-writer.ts';
import { ProducerSuccession } from './producer-succession.ts';
import { SdkReader } from './sdk-reader.ts';
import { SdkWriter } from './sdk-writer.ts';
import { type Reading, TransactionChecker } from './transaction-checker.ts';
import { fetchStableOffset, TransactionalProducer } from './transactional-producer.ts';
import { TRANSACTIONAL_TOPIC } from './transactional-topic.ts';

export interface TransactionOptions {
  readonly partitions: number;
  /** The mean pause between two transactions of a producer. */
  readonly pauseMs: number;
  /** The mean time until another producer takes over the transactional id. */
  readonly reignMs: number;
  readonly timeoutMs: number;
}

/** What the workload needs of the cluster. Only the checks use `members` and `monitor`. */
export interface TransactionCluster {
  addClient(): SimulatedMachine;
  readonly connect: Connect;
  readonly addresses: readonly string[];
  readonly members: readonly ClusterMember[];
  readonly monitor: { readonly image: ClusterImage };
}

/** The transactional ids. `today` writes with the SDK, and `before` like clients before Kafka 4. */
const ids = ['today', 'before'] as const;
const REPLICAS = 3;
const RETRY_MS = 50;

/** The producers and consumers of a topic that is written only in transactions. */
export class TransactionWorkload implements Party {
  readonly checkedTopics = [TRANSACTIONAL_TOPIC];
  readonly #options: TransactionOptions;
  readonly #history = new TransactionHistory();
  readonly #checker = new TransactionChecker(this.#history, (id) => id === 'today');
  readonly #successions: ProducerSuccession[] = [];
  /** One reader per partition, alternating between the Kafka protocol and the SDK. */
  #readers: readonly Reading[] = [];
  readonly #cluster: TransactionCluster;
  #atRest: TransactionsAtRest | undefined;
  #client: ClusterClient | undefined;
  #topic: SimulatedTopic | undefined;
  #isStopped = false;
  /** The final committed offset of each transactional id's group. */
  readonly #offsets = new Map<string, number>();
  #isChecked = false;

  constructor(cluster: TransactionCluster, options: TransactionOptions) {
    this.#cluster = cluster;
    this.#options = options;
  }

  get checks(): readonly { readonly name: string; readonly compared: number }[] {
    return this.#checker.checks;
  }

  /** Creates the topic and starts the clients. */
  start(): void {
    const cluster = this.#cluster;
    const isTransacted = (topic: string) => topic === TRANSACTIONAL_TOPIC || topic.startsWith(OUTPUT_TOPIC);
    this.#atRest = new TransactionsAtRest(isTransacted, cluster.members, () => cluster.monitor.image);
    const machines = ids.map(() => [cluster.addClient(), cluster.addClient()] as const);
    cluster.addClient().start((ports) => {
      const client = new ClusterClient(ports, cluster.addresses);
      this.#client = client;
      const { partitions, reignMs } = this.#options;
      const configs = new Map([['min.insync.replicas', '2']]);
      const spec = { name: TRANSACTIONAL_TOPIC, partitions, replicationFactor: REPLICAS, configs };
      createTopic(client, spec, (topic) => {
        this.#topic = topic;
        const connect = () => cluster.connect({ bootstrap: cluster.addresses, ...OUTLAST_OUTAGES }, ports);
        this.#readers = Array.from({ length: partitions }, (_, i) =>
          i % 2 === 0 ? new CommittedReader(client, topic, i) : new SdkReader(connect(), i),
        );
        for (const [i, id] of ids.entries()) {
          const begin = (each: Ports) => this.#producer(each, id, topic);
          const succession = new ProducerSuccession(ports, { machines: machines[i]!, reignMs, begin });
          if (this.#isStopped) succession.stop();
          this.#successions.push(succession);
        }
      });
    });
  }

  stop(): void {
    this.#isStopped = true;
    for (const succession of this.#successions) succession.stop();
  }

  /** After `stop`: describes what is unfinished, or returns undefined. */
  get waitsFor(): string | undefined {
    if (this.#topic === undefined) return 'no topic for transactions could be created';
    const busy = this.#successions.find(({ waitsFor }) => waitsFor !== undefined);
    return busy?.waitsFor ?? this.#atRest!.waitsFor;
  }

  /** Returns a partition's batches, if its leader's disk does not have them all. */
  wholeLog: ((partition: number) => Buffer) | undefined;

  /** Reads the leaders' logs and fetches the committed offsets of the groups. No transaction may still be open. */
  readAll(): void {
    const { members, monitor } = this.#cluster;
    const { partitions } = monitor.image.topicNamed(TRANSACTIONAL_TOPIC)!;
    const logs = partitions.map(
      ({ partition, leader }) =>
        this.wholeLog?.(partition) ??
        storedBatches(members[leader - 1]!.machine, `${TRANSACTIONAL_TOPIC}-${partition}`),
    );
    this.#checker.take(logs);
    for (const id of ids) void this.#readOffset(id);
  }

  /** Whether all readers have finished. Throws if a client saw a result that contradicts the logs. */
  get allRead(): boolean {
    if (this.#isChecked) return true;
    if (this.#offsets.size < ids.length || !this.#checker.haveRead(this.#readers)) return false;
    this.#checker.check(this.#readers, this.#offsets);
    this.#isChecked = true;
    return true;
  }

  async #readOffset(id: string): Promise<void> {
    const client = this.#client!;
    const link = new CoordinatorLink(client.ports, { brokers: this.#cluster.addresses, group: groupOf(id) });
    for (;;) {
      const offset = await fetchStableOffset(link, groupOf(id), inputTopicOf(id));
      if (offset !== undefined) {
        this.#offsets.set(id, offset);
        return link.close();
      }
      await new Promise<void>((resolve) => client.after(RETRY_MS, resolve));
    }
  }

  #producer(ports: Ports, transactionalId: string, topic: SimulatedTopic): TransactionalProducer {
    const { addresses: brokers, connect } = this.#cluster;
    const { timeoutMs, pauseMs } = this.#options;
    const options = { brokers, transactionalId, group: groupOf(transactionalId), timeoutMs };
    const writer =
      transactionalId === 'today'
        ? new SdkWriter(connect({ bootstrap: brokers }, ports, 'transactions'), options)
        : new KafkaWriter(new ClusterClient(ports, brokers), topic, options);
    const inputTopic = inputTopicOf(transactionalId);
    return new TransactionalProducer(ports, writer, { ...options, topic, inputTopic, history: this.#history, pauseMs });
  }
}

function inputTopicOf(transactionalId: string): string {
  return transactionalId === 'today' ? INPUT_TOPIC : TRANSACTIONAL_TOPIC;
}
