import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { moldau } from '../../kit/clusters/real-cluster.ts';
import type { SmallDisk } from '../../kit/small-disk.ts';
import { ForgetfulDisk } from './forgetful-disk.ts';
import type { Network } from './network.ts';

/** Each machine has its own network namespace, so all use the same ports. */
const CLIENT_PORT = 9092;
const PEER_PORT = 9093;
const HTTP_PORT = 9094;

/** The node ids by role, numbered from 1 without a gap. A node may have both roles. */
export interface Layout {
  readonly brokers: readonly number[];
  readonly controllers: readonly number[];
}

export interface MachineParts {
  readonly id: number;
  readonly layout: Layout;
  readonly network: Network;
  /** The parent of the node's directory, `node-ID`. */
  readonly directory: string;
  /** A size-limited disk mounted at the node's directory, if it has one. */
  readonly smallDisk: SmallDisk | undefined;
  /** Settings for all nodes, as `name=value`. */
  readonly settings: readonly string[];
}

/** One node whose network, disk and power can fail independently. */
export class Machine {
  readonly id: number;
  readonly isBroker: boolean;
  readonly isController: boolean;
  readonly network: Network;
  /** The node's log directory. */
  readonly dir: string;
  readonly disk: ForgetfulDisk;
  readonly smallDisk: SmallDisk | undefined;
  /** Describes each exit of the node that no fault caused. */
  readonly crashes: string[] = [];
  readonly #settings: readonly string[];
  #process: ChildProcess | undefined;
  #gone: Promise<unknown> = Promise.resolve();
  /** The number of current power outages, which may overlap. */
  #outages = 0;

  constructor({ id, layout, network, directory, smallDisk, settings }: MachineParts) {
    this.id = id;
    this.isBroker = layout.brokers.includes(id);
    this.isController = layout.controllers.includes(id);
    this.network = network;
    this.smallDisk = smallDisk;
    this.dir = join(directory, `node-${id}`);
    this.disk = new ForgetfulDisk(directory, `node-${id}`);
    const own = network.address(id);
    const roles = [...(this.isBroker ? ['broker'] : []), ...(this.isController ? ['controller'] : [])];
    this.#settings = [
      ...settings,
      `node.id=${id}`,
      `process.roles=${roles}`,
      `log.dirs=${this.dir}`,
      `listeners=PLAINTEXT://${own}:${CLIENT_PORT}`,
      `peer.listener=${own}:${PEER_PORT}`,
      `http.listener=${own}:${HTTP_PORT}`,
      `controller.quorum.voters=${layout.controllers.map((id) => `${id}@${network.address(id)}:${PEER_PORT}`)}`,
    ];
  }

  /** `host:port` for clients. */
  get clientAddress(): string {
    return `${this.network.address(this.id)}:${CLIENT_PORT}`;
  }

  get pid(): number | undefined {
    return this.#process?.pid;
  }

  get isRunning(): boolean {
    return this.#process !== undefined;
  }

  /** Starts the node without waiting until it is ready. Does nothing if it is running or has no power. */
  start(): void {
    if (this.isRunning || this.#outages > 0) return;
    const sets = this.#settings.flatMap((setting) => ['--set', setting]);
    const [command, ...args] = this.network.on(this.id, moldau, 'server', ...sets);
    const log = openSync(`${this.dir}.log`, 'a');
    const env = { ...process.env, ...this.disk.environment };
    const child = spawn(command!, args, { stdio: ['ignore', log, log], env });
    closeSync(log);
    this.#process = child;
    this.#gone = once(child, 'exit');
    child.once('exit', (code, signal) => {
      if (this.#process !== child) return;
      this.#process = undefined;
      this.crashes.push(`node ${this.id} exited unexpectedly, ${signal ?? `exit ${code}`}`);
    });
  }

  /** Sends SIGKILL and waits for the exit. Resolves to whether the node was running. */
  async kill(): Promise<boolean> {
    const child = this.#process;
    this.#process = undefined;
    child?.kill('SIGKILL');
    await this.#gone;
    return child !== undefined;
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

  /** Kills the node and prevents any planned restart. */
  async close(): Promise<void> {
    this.#outages = Number.POSITIVE_INFINITY;
    await this.kill();
  }

  /** Suspends the process until `resume`. */
  pause(): void {
    this.#process?.kill('SIGSTOP');
  }

  resume(): void {
    this.#process?.kill('SIGCONT');
  }
}
