import { type Admin, Cluster, type NewTopic } from '@moldau/client';
import { type Ports, runAfter } from '@moldau/core';
import { attempt } from './attempt.ts';

export interface OperatorOptions {
  readonly brokers: readonly string[];
  /** The brokers to which replicas can be reassigned. */
  readonly brokerIds: readonly number[];
  /** The topics that the operator repeatedly creates, changes and deletes. */
  readonly topics: readonly string[];
  /** A topic with other clients. The operator reassigns it but never changes its replication factor. */
  readonly busy: { readonly name: string; readonly partitions: number; readonly replicas: number };
  /** Whether every topic must survive the loss of a machine. */
  readonly needsThreeReplicas: boolean;
  /** The mean pause between tasks. */
  readonly pauseMs: number;
}

type Change = Parameters<Admin['alterConfigs']>[1];

const CHANGED = { set: { 'log.roll.ms': '5000', 'log.index.interval.bytes': '500' } };
const RATE = 'leader.replication.throttled.rate';
const THROTTLED = 'leader.replication.throttled.replicas';
const TASK_TIMEOUT_MS = 4000;
/** The timeout for creating all topics. That is the first task, so the cluster may still be starting. */
const STARTUP_TIMEOUT_MS = 20_000;
const PARTITIONS_MAX = 3;

/** Runs random admin operations through the SDK, whatever the state of the cluster. */
export class Operator {
  readonly #ports: Ports;
  readonly #options: OperatorOptions;
  readonly #admin: Admin;
  #stopped = false;
  #busyWith: string | undefined;

  constructor(ports: Ports, options: OperatorOptions) {
    this.#ports = ports;
    this.#options = options;
    this.#admin = new Cluster({ bootstrap: options.brokers, defaultApiTimeoutMs: TASK_TIMEOUT_MS }, ports).admin;
    this.#work('create all topics', this.#tasks['create all topics']!);
  }

  /** Starts no more tasks. */
  stop(): void {
    this.#stopped = true;
  }

  /** Requests an unclean leader election for these partitions. */
  elect(partitions: readonly { topic: string; partition: number }[]): void {
    this.#work('run an unclean election', () => this.#admin.electLeaders({ partitions, unclean: true }));
  }

  /** Reassigns a busy partition and elects the preferred leaders, which usually changes a leader. */
  moveLeader(): void {
    this.#work('move a leader', () => this.#reassignBusy().then(() => this.#admin.electLeaders()));
  }

  /** After `stop`: describes the unfinished task, or returns undefined. */
  get waitsFor(): string | undefined {
    return this.#busyWith && `the operator's task '${this.#busyWith}' has not completed`;
  }

  /** Runs a random task after a pause. */
  #pause(): void {
    const { random } = this.#ports;
    runAfter(this.#ports, random.next() * 2 * this.#options.pauseMs, () => {
      if (this.#stopped) return;
      const what = this.#pick(Object.keys(this.#tasks));
      this.#work(what, this.#tasks[what]!);
    });
  }

  #work(what: string, task: () => Promise<unknown>): void {
    this.#busyWith = what;
    const done = () => {
      this.#busyWith = undefined;
      this.#pause();
    };
    void attempt(task()).then(done);
  }

  readonly #tasks: Readonly<Record<string, () => Promise<unknown>>> = {
    'create a topic': () => this.#admin.createTopic(this.#newTopic()),
    'create all topics': () =>
      this.#admin.createTopics(
        this.#options.topics.map((name) => ({ name })),
        { timeoutMs: STARTUP_TIMEOUT_MS },
      ),
    'validate a topic': () => this.#admin.createTopic(this.#newTopic(), { validateOnly: true }),
    'delete a topic': () => this.#admin.deleteTopics([this.#topic]),
    'add partitions': () => this.#admin.createPartitions(this.#topic, 1 + this.#ports.random.integer(PARTITIONS_MAX)),
    'change a topic': () => this.#admin.alterConfigs({ type: 'topic', name: this.#topic }, this.#change()),
    'change all brokers': () =>
      this.#admin.alterConfigs({ type: 'broker', name: '' }, { set: { 'log.roll.ms': this.#pick(['2000', '60000']) } }),
    'change a broker': () => {
      const name = String(this.#pick(this.#options.brokerIds));
      return this.#admin.alterConfigs(
        { type: 'broker', name },
        this.#pick([CHANGED, { remove: Object.keys(CHANGED.set) }]),
      );
    },
    'throttle reassignments': () => this.#throttle({ set: { [RATE]: '200000' } }, { set: { [THROTTLED]: '*' } }),
    'remove the throttle': () => this.#throttle({ remove: [RATE] }, { remove: [THROTTLED] }),
    'describe settings': () =>
      this.#admin.describeConfigs([
        { type: 'topic', name: this.#topic },
        { type: 'broker', name: '1' },
      ]),
    'describe the cluster': () => this.#admin.metadata({ internal: true }),
    'describe the quorum': () => this.#admin.describeQuorum(),
    'list offsets': () =>
      this.#admin.listOffsets([{ ...this.#busyPartition(), at: this.#pick(['beginning', 'end'] as const) }]),
    'describe replicas': () =>
      this.#admin.describeReplicas([this.#busyPartition(), { topic: this.#topic, partition: 0 }]),
    'elect leaders': () => this.#admin.electLeaders(),
    'elect a leader': () => this.#admin.electLeaders({ partitions: [this.#busyPartition()] }),
    'reassign a partition': () =>
      this.#admin.alterPartitionReassignments([
        { topic: this.#topic, partition: 0, replicas: this.#nodes(this.#options.needsThreeReplicas ? 3 : 2) },
      ]),
    'reassign a busy partition': () => this.#reassignBusy(),
    'reassign another busy partition': () => this.#reassignBusy(),
    'cancel a reassignment': () =>
      this.#admin.alterPartitionReassignments([{ ...this.#busyPartition(), replicas: null }]),
    'list reassignments': () => this.#admin.listPartitionReassignments(),
  };

  async #throttle(rate: Change, replicas: Change): Promise<void> {
    await this.#admin.alterConfigs({ type: 'broker', name: '' }, rate);
    await this.#admin.alterConfigs({ type: 'topic', name: this.#options.busy.name }, replicas);
  }

  #reassignBusy(): Promise<unknown> {
    const replicas = this.#nodes(this.#options.busy.replicas);
    return this.#admin.alterPartitionReassignments([{ ...this.#busyPartition(), replicas }]);
  }

  #newTopic(): NewTopic {
    const configs = { 'segment.ms': this.#pick(['1000', '10000']), 'retention.ms': this.#pick(['3000', '-1']) };
    const partitions = 1 + this.#ports.random.integer(PARTITIONS_MAX);
    return {
      name: this.#topic,
      partitions,
      replicationFactor: this.#pick(this.#options.needsThreeReplicas ? [3] : [1, 2, 3]),
      configs,
    };
  }

  #change(): Change {
    return this.#pick([
      { set: { 'retention.ms': '2000' } },
      { set: { 'min.insync.replicas': '2' }, remove: ['retention.ms'] },
      { remove: ['min.insync.replicas'] },
      { set: { 'log.durability': 'page-cache' } },
      { set: { 'log.durability': 'fsync' } },
    ]);
  }

  get #topic(): string {
    return this.#pick(this.#options.topics);
  }

  #busyPartition(): { topic: string; partition: number } {
    const { name, partitions } = this.#options.busy;
    return { topic: name, partition: this.#ports.random.integer(partitions) };
  }

  /** Picks `count` distinct brokers in random order. */
  #nodes(count: number): number[] {
    const left = [...this.#options.brokerIds];
    return Array.from({ length: count }, () => left.splice(this.#ports.random.integer(left.length), 1)[0]!);
  }

  #pick<Item>(items: readonly Item[]): Item {
    return items[this.#ports.random.integer(items.length)]!;
  }
}
