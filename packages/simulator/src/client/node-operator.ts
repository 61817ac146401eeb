import { type Admin, Cluster } from '@moldau/client';
import { type Ports, runAfter } from '@moldau/core';
import { attempt } from './attempt.ts';
import type { Decommissions } from './decommissions.ts';

export interface NodeOperatorOptions {
  readonly brokers: readonly string[];
  /** The ids of all machines, including those that have not joined. */
  readonly nodeIds: readonly number[];
  /** The mean pause between tasks. */
  readonly pauseMs: number;
  readonly changesVoters: boolean;
  readonly changesBrokers: boolean;
  readonly decommissions: Decommissions;
}

const TASK_TIMEOUT_MS = 4000;
const CLUSTER = { type: 'broker', name: '' } as const;
const CORDON = 'cordoned.log.dirs';

/** Sets random goals for nodes, the quorum and the balancer through the SDK, whatever the state of the cluster. */
export class NodeOperator {
  readonly admin: Admin;
  readonly #ports: Ports;
  readonly #options: NodeOperatorOptions;
  #stopped = false;
  #isBusy = false;

  constructor(ports: Ports, options: NodeOperatorOptions) {
    this.#ports = ports;
    this.#options = options;
    this.admin = new Cluster({ bootstrap: options.brokers, defaultApiTimeoutMs: TASK_TIMEOUT_MS }, ports).admin;
    this.#pause();
  }

  get isBusy(): boolean {
    return this.#isBusy;
  }

  /** Starts no more random tasks. */
  stop(): void {
    this.#stopped = true;
  }

  run(task: () => Promise<unknown>): void {
    this.#isBusy = true;
    const done = () => {
      this.#isBusy = false;
      this.#pause();
    };
    void attempt(task()).then(done);
  }

  uncordon(id: number): Promise<unknown> {
    return this.admin.alterConfigs({ type: 'broker', name: String(id) }, { remove: [CORDON] });
  }

  setForCluster(name: string, value: string): Promise<unknown> {
    return this.admin.alterConfigs(CLUSTER, { set: { [name]: value } });
  }

  #pause(): void {
    const { random } = this.#ports;
    const { changesVoters, changesBrokers } = this.#options;
    const tasks = [...(changesVoters ? this.#voterTasks : []), ...(changesBrokers ? this.#brokerTasks : [])];
    if (this.#stopped || tasks.length === 0) return;
    runAfter(this.#ports, random.next() * 2 * this.#options.pauseMs, () => {
      if (!this.#stopped) this.run(this.#pick(tasks));
    });
  }

  readonly #voterTasks: readonly (() => Promise<unknown>)[] = [
    () => this.setForCluster('controller.quorum.size', this.#pick(['1', '3', '3', '5'])),
    () => this.setForCluster('controller.quorum.size', this.#pick(['3', '5'])),
  ];

  readonly #brokerTasks: readonly (() => Promise<unknown>)[] = [
    async () => this.#options.decommissions.start([this.#node], false),
    async () => this.#options.decommissions.start([this.#node], true),
    async () => this.#options.decommissions.start([...new Set([this.#node, this.#node])], this.#pick([false, true])),
    () => this.admin.recommissionNodes([this.#node]),
    () => this.admin.requestMaintenance(this.#node, { durationMs: this.#pick([2000, 20_000]) }),
    () => this.admin.requestMaintenance(this.#node, { durationMs: 10_000, forRestart: true }),
    () => this.admin.endMaintenance(this.#node),
    () => this.admin.describeNodes({ details: true }),
    () => this.admin.alterConfigs({ type: 'broker', name: String(this.#node) }, { set: { [CORDON]: '*' } }),
    () => this.uncordon(this.#node),
    () => this.setForCluster('balancer.mode', this.#pick(['off', 'heal', 'full', 'full'])),
  ];

  get #node(): number {
    return this.#pick(this.#options.nodeIds);
  }

  #pick<Item>(items: readonly Item[]): Item {
    return items[this.#ports.random.integer(items.length)]!;
  }
}
