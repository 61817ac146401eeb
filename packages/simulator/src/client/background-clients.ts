import { watchForEviction } from '../checks/rightful-eviction.ts';
import type { ClusterWorld } from '../cluster/cluster-world.ts';
import type { Party } from '../run/party.ts';
import { CHECKED_TOPIC } from './checked-topic.ts';
import { GroupMembers } from './group/group-members.ts';
import { KafkaApiWorkload } from './kafka-api-workload.ts';
import { Operator } from './operator.ts';
import type { WorkloadOptions } from './workload.ts';

export interface BackgroundOptions {
  /** The mean pauses between the operator's tasks (`choreMs`) and between Kafka API requests (`questionMs`). */
  readonly choreMs: number;
  readonly questionMs: number;
  /** Whether every topic must survive the loss of a machine. */
  readonly needsThreeReplicas?: true;
}

const GROUP_MEMBERS = 3;
const topics = ['orders', 'clicks', 'clicks.old'];

/** The clients that run beside the main producers and consumers: an operator, two groups and a Kafka API client. */
export class BackgroundClients implements Party {
  readonly #world: ClusterWorld;
  readonly #workload: WorkloadOptions;
  readonly #options: BackgroundOptions;
  #operator: Operator | undefined;
  #kafkaApis: KafkaApiWorkload | undefined;
  #groups: readonly GroupMembers[] = [];

  constructor(world: ClusterWorld, options: BackgroundOptions, workload: WorkloadOptions) {
    this.#world = world;
    this.#workload = workload;
    this.#options = options;
  }

  start(): void {
    const { addresses: brokers, brokerIds } = this.#world;
    const workload = this.#workload;
    const { choreMs, questionMs, needsThreeReplicas = false } = this.#options;
    const busy = { name: CHECKED_TOPIC, partitions: workload.partitions, replicas: workload.replicationFactor };
    const machine = this.#world.addClient();
    machine.start((ports) => {
      this.#operator = new Operator(ports, { brokers, brokerIds, topics, busy, needsThreeReplicas, pauseMs: choreMs });
      const topic = { name: busy.name, partitions: busy.partitions };
      this.#groups = (['classic', 'consumer'] as const).map((protocol) => {
        return new GroupMembers(ports, { group: protocol, protocol, members: GROUP_MEMBERS, brokers, topic });
      });
      this.#kafkaApis = new KafkaApiWorkload(ports, {
        brokers,
        topics,
        busy: busy.name,
        pauseMs: questionMs,
        watchForEviction: (broker) => watchForEviction(this.#world, machine, broker),
      });
    });
  }

  get checks(): readonly { readonly name: string; readonly compared: number }[] {
    const groups = this.#groups.flatMap(({ history }) => history.checks);
    return this.#kafkaApis === undefined ? [] : [this.#kafkaApis, ...groups];
  }

  get provesEnough(): boolean {
    return this.checks.every(({ compared }) => compared > 0);
  }

  stop(): void {
    this.#operator?.stop();
    this.#kafkaApis?.stop();
    for (const group of this.#groups) group.settle();
  }

  /** Requests an unclean election for partitions whose leader only an operator can choose. */
  elect(partitions: Parameters<Operator['elect']>[0]): void {
    this.#operator?.elect(partitions);
  }

  moveLeader(): void {
    this.#operator?.moveLeader();
  }

  /** After `stop`: describes what is unfinished, or returns undefined. */
  get waitsFor(): string | undefined {
    const group = this.#groups.find(({ waitsFor }) => waitsFor !== undefined);
    return this.#operator?.waitsFor ?? this.#kafkaApis?.waitsFor ?? group?.waitsFor;
  }
}
