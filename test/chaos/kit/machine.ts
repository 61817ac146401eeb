import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync } from 'node:fs';
import { join } from 'node:path';
import type { SmallDisk } from '../../kit/small-disk.ts';
import { ForgetfulDisk } from './forgetful-disk.ts';
import type { Network } from './network.ts';
import { moldau } from './real-cluster.ts';

/** Each machine has all ports for itself. */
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
  /** Holds the node's own, `node-ID`. */
  readonly directory: string;
  /** Mounted there, if it can be filled. */
  readonly smallDisk: SmallDisk | undefined;
  /** Of all nodes, as `name=value`. */
  readonly settings: readonly string[];
}

/** One node with a network, a disk and a power supply of its own. */
export class Machine {
  readonly id: number;
  readonly isBroker: boolean;
  readonly isController: boolean;
  readonly network: Network;
  /** Holds its partitions as Kafka's directories. */
  readonly dir: string;
  readonly disk: ForgetfulDisk;
  readonly smallDisk: SmallDisk | undefined;
  /** How the node ended when nobody had killed it. */
  readonly collapses: string[] = [];
  readonly #settings: readonly string[];
  #process: ChildProcess | undefined;
  #gone: Promise<unknown> = Promise.resolve();
  /** Under way at the moment; several may come together. */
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

  get isRunning(): boolean {
    return this.#process !== undefined;
  }

  /** Does not wait until the node takes part. Nothing happens if it runs, or while it has no power. */
  start(): void {
    if (this.isRunning || this.#outages > 0) return;
    const sets = this.#settings.flatMap((setting) => ['--set', setting]);
    const [command, ...words] = this.network.on(this.id, moldau, 'server', ...sets);
    const log = openSync(`${this.dir}.log`, 'a');
    const env = { ...process.env, ...this.disk.environment };
    const child = spawn(command!, words, { stdio: ['ignore', log, log], env });
    closeSync(log);
    this.#process = child;
    this.#gone = once(child, 'exit');
    child.once('exit', (code, signal) => {
      if (this.#process !== child) return;
      this.#process = undefined;
      this.collapses.push(`node ${this.id} ended by itself, ${signal ?? `exit ${code}`}`);
    });
  }

  /** SIGKILL. Resolves when the process is gone, to whether there was one. */
  async kill(): Promise<boolean> {
    const child = this.#process;
    this.#process = undefined;
    child?.kill('SIGKILL');
    await this.#gone;
    return child !== undefined;
  }

  /** The node is killed and does not start before `restorePower`. Resolves to the number of writes that are gone. */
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

  /** The node is killed for good, whatever else is still planned for it. */
  async close(): Promise<void> {
    this.#outages = Number.POSITIVE_INFINITY;
    await this.kill();
  }

  /** The process stays as it is, in mid-word, until `resume`. */
  pause(): void {
    this.#process?.kill('SIGSTOP');
  }

  resume(): void {
    this.#process?.kill('SIGCONT');
  }
}
