import type { Ports } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import { storedBatches } from '../../checks/stored-batches.ts';
import { TransactionsAtRest } from '../../checks/transactions-at-rest.ts';
import type { ClusterMember } from '../../cluster/cluster-member.ts';
import { TransactionHistory } from '../../history/transaction-history.ts';
import type { SimulatedMachine } from '../../machine/simulated-machine.ts';
import { ClusterClient, type SimulatedTopic } from '../cluster-client.ts';
import { createTopic } from '../create-topic.ts';
import { CoordinatorLink } from '../group/coordinator-link.ts';
import { INPUT_TOPIC, OUTPUT_TOPIC } from '../pipeline/pipeline-names.ts';
import { groupOf } from '../rising-groups.ts';
import { CommittedReader } from './committed-reader.ts';
import { KafkaWriter } from './kafka-writer.ts';
import { ProducerSuccession } from './producer-succession.ts';
import { SdkReader } from './sdk-reader.ts';
import { SdkWriter } from './sdk-writer.ts';
import { TRANSACTED_TOPIC } from './transacted-topic.ts';
import { type Reading, TransactionJudge } from './transaction-judge.ts';
import { fetchStableOffset, TransactionalProducer } from './transactional-producer.ts';

export interface TransactionOptions {
  readonly partitions: number;
  /** Mean pause between two transactions of a producer. */
  readonly pauseMs: number;
  /** Mean time until another producer takes its transactional id. */
  readonly reignMs: number;
  readonly timeoutMs: number;
}

/** What they need of the cluster; `members` and `watch` for the judgement alone. */
export interface Stage {
  addClient(): SimulatedMachine;
  readonly addresses: readonly string[];
  readonly members: readonly ClusterMember[];
  readonly watch: { readonly image: ClusterImage };
}

/** Transactional ids. `today` writes with the SDK, `before` in the way of clients before Kafka 4. */
const ids = ['today', 'before'] as const;
const REPLICAS = 3;
const RETRY_MS = 50;

/** Users of a topic that is only written in transactions. */
export class TransactionalUsers {
  readonly #options: TransactionOptions;
  readonly #history = new TransactionHistory();
  readonly #judge = new TransactionJudge(this.#history, (id) => id === 'today');
  readonly #successions: ProducerSuccession[] = [];
  /** One for each partition, by both protocols in turn. */
  #readers: readonly Reading[] = [];
  #stage: Stage | undefined;
  #atRest: TransactionsAtRest | undefined;
  #client: ClusterClient | undefined;
  #topic: SimulatedTopic | undefined;
  #isStopped = false;
  /** Where the groups go on in the end. */
  readonly #offsets = new Map<string, number>();
  #isJudged = false;

  constructor(options: TransactionOptions) {
    this.#options = options;
  }

  get checks(): readonly { readonly name: string; readonly compared: number }[] {
    return this.#judge.checks;
  }

  /** Creates the topic and begins. */
  start(stage: Stage): void {
    this.#stage = stage;
    const isTransacted = (topic: string) => topic === TRANSACTED_TOPIC || topic.startsWith(OUTPUT_TOPIC);
    this.#atRest = new TransactionsAtRest(isTransacted, stage.members, () => stage.watch.image);
    const machines = ids.map(() => [stage.addClient(), stage.addClient()] as const);
    stage.addClient().start((ports) => {
      const client = new ClusterClient(ports, stage.addresses);
      this.#client = client;
      const { partitions, reignMs } = this.#options;
      const configs = new Map([['min.insync.replicas', '2']]);
      const wanted = { name: TRANSACTED_TOPIC, partitions, replicationFactor: REPLICAS, configs };
      createTopic(client, wanted, (topic) => {
        this.#topic = topic;
        this.#readers = Array.from({ length: partitions }, (_, i) =>
          i % 2 === 0 ? new CommittedReader(client, topic, i) : new SdkReader(ports, stage.addresses, i),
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

  /** After `stop`. */
  get waitsFor(): string | undefined {
    if (this.#topic === undefined) return 'no topic for transactions could be created';
    const busy = this.#successions.find(({ waitsFor }) => waitsFor !== undefined);
    return busy?.waitsFor ?? this.#atRest!.waitsFor;
  }

  /** Looks at the logs, which are at rest, and asks where the groups go on. */
  readAll(): void {
    const { members, watch } = this.#stage!;
    const { partitions } = watch.image.topicNamed(TRANSACTED_TOPIC)!;
    const logs = partitions.map(({ partition, leader }) =>
      storedBatches(members[leader - 1]!.machine.disk, `${TRANSACTED_TOPIC}-${partition}`),
    );
    this.#judge.take(logs);
    for (const id of ids) void this.#readOffset(id);
  }

  /** Throws when anybody was told otherwise. */
  get allRead(): boolean {
    if (this.#isJudged) return true;
    if (this.#offsets.size < ids.length || !this.#judge.haveRead(this.#readers)) return false;
    this.#judge.judge(this.#readers, this.#offsets);
    this.#isJudged = true;
    return true;
  }

  async #readOffset(id: string): Promise<void> {
    const client = this.#client!;
    const link = new CoordinatorLink(client.ports, { brokers: this.#stage!.addresses, group: groupOf(id) });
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
    const { addresses: brokers } = this.#stage!;
    const { timeoutMs, pauseMs } = this.#options;
    const options = { brokers, transactionalId, group: groupOf(transactionalId), timeoutMs };
    const writer =
      transactionalId === 'today'
        ? new SdkWriter(ports, options)
        : new KafkaWriter(new ClusterClient(ports, brokers), topic, options);
    const inputTopic = inputTopicOf(transactionalId);
    return new TransactionalProducer(ports, writer, { ...options, topic, inputTopic, history: this.#history, pauseMs });
  }
}

function inputTopicOf(transactionalId: string): string {
  return transactionalId === 'today' ? INPUT_TOPIC : TRANSACTED_TOPIC;
}
