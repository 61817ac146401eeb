import type { ChildProcess } from 'node:child_process';
import type { NodeProcess } from '../../kit/clusters/node-process.ts';
import type { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import type { SmallDisk } from '../../kit/small-disk.ts';
import type { ForgetfulDisk } from './forgetful-disk.ts';
import type { Network } from './network.ts';

/** The node ids by role, numbered from 1 without a gap. A node may have both roles. */
export interface Layout {
  readonly brokers: readonly number[];
  readonly controllers: readonly number[];
}

export interface MachineParts {
  readonly node: NodeProcess;
  readonly network: Network;
  readonly disk: ForgetfulDisk;
  /** A size-limited disk mounted at the node's directory, if it has one. */
  readonly smallDisk: SmallDisk | undefined;
}

/** One node whose network, disk and power can fail independently. */
export class Machine implements MachineParts {
  readonly id: number;
  readonly node: NodeProcess;
  readonly network: Network;
  readonly disk: ForgetfulDisk;
  readonly smallDisk: SmallDisk | undefined;
  /** Describes each exit of the node that no fault caused. */
  readonly crashes: string[] = [];
  readonly #cluster: ProcessCluster;
  /** The process that should be running. */
  #process: ChildProcess | undefined;
  /** The number of current power outages, which may overlap. */
  #outages = 0;

  constructor(cluster: ProcessCluster, { node, network, disk, smallDisk }: MachineParts) {
    this.#cluster = cluster;
    this.id = node.id;
    this.node = node;
    this.network = network;
    this.disk = disk;
    this.smallDisk = smallDisk;
  }

  get isRunning(): boolean {
    return this.#process !== undefined;
  }

  /** Starts the node without waiting until it is ready. Does nothing if it is running or has no power. */
  start(): void {
    if (this.isRunning || this.#outages > 0 || this.#cluster.isClosed) return;
    const child = this.node.launch({ env: this.disk.environment }).child!;
    this.#process = child;
    child.once('exit', (code, signal) => {
      if (this.#process !== child) return;
      this.#process = undefined;
      if (!this.#cluster.isClosed)
        this.crashes.push(`node ${this.id} exited unexpectedly, ${signal ?? `exit ${code}`}`);
    });
  }

  /** Sends SIGKILL and waits for the exit. Resolves to whether the node was running. */
  async kill(): Promise<boolean> {
    const ran = this.isRunning;
    this.#process = undefined;
    await this.node.end();
    return ran;
  }

  /** Kills the node and keeps it down until `restorePower`. Resolves to the number of lost writes. */
  async losePower(): Promise<number> {
    this.#outages++;
    await this.kill();
    const forget = () => this.disk.forget();
    return this.smallDisk ? this.smallDisk.withRoom(forget) : forget();
  }

  restorePower(): void {
    this.#outages--;
    this.start();
  }
}
