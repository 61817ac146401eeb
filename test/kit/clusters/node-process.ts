import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, openSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { WAIT } from '@moldau/test-kit';
import type { ClusterNode } from '../../../packages/cli/src/cluster/cluster-file.ts';
import { isRunning } from '../../../packages/cli/src/cluster/node-process.ts';
import { until, within } from '../until.ts';

export type NodeSettings = Readonly<Record<string, string | number | boolean>>;
export type Exit = [code: number | null, signal: NodeJS.Signals | null];

export interface LaunchOptions {
  /** A `moldau` command, which is run as `moldau server`, or a server program. The default is the server's source. */
  readonly program?: string;
  /** Settings for this run only. They override those of `configure`. */
  readonly settings?: NodeSettings;
  /** A properties file that replaces the node's own. */
  readonly file?: string;
  readonly args?: readonly string[];
  /** The flags of Node.js, for a server program. */
  readonly nodeFlags?: readonly string[];
  /** A command that runs the node, such as `ip netns exec NAME`. */
  readonly prefix?: readonly string[];
  readonly env?: NodeJS.ProcessEnv;
  /** Opens an IPC channel to the process. */
  readonly ipc?: boolean;
  /** Gives the process its own session and process group. */
  readonly detached?: boolean;
}

/** The `moldau` command of this checkout. */
export const moldau = join(import.meta.dirname, '../../../node_modules/.bin/moldau');
const SOURCE = join(import.meta.dirname, '../../../packages/server/src/main.ts');

/** A node takes every `MOLDAU_` variable for a setting, and would warn about those of the test run. */
export function nodeEnvironment(own: NodeJS.ProcessEnv = {}): NodeJS.ProcessEnv {
  return { ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('MOLDAU_'))), ...own };
}

/** A node of a `ProcessCluster`. Either `moldau up` has launched it, or the test does, with a properties file. */
export class NodeProcess {
  readonly id: number;
  readonly roles: readonly string[];
  /** The addresses, as `host:port`. */
  readonly client: string;
  readonly peer: string;
  readonly http: string;
  /** The log directory. The node's output and its properties file are next to it. */
  readonly dir: string;
  readonly file: string;
  /** The process of the latest `launch`. */
  child: ChildProcess | undefined;
  readonly #record: ClusterNode;
  readonly #defaults: LaunchOptions;
  #settings: NodeSettings;
  #exit: Promise<Exit> | undefined;
  #outputStart = 0;

  constructor(record: ClusterNode, defaults: LaunchOptions = {}) {
    const { id, roles, client, peer, http, dir } = record;
    [this.id, this.roles, this.client, this.peer, this.http] = [id, roles, client, peer, http];
    [this.dir, this.file] = [dir, `${dir}.properties`];
    this.#record = record;
    this.#defaults = defaults;
    this.#settings = { 'log.dirs': dir };
  }

  /** The port for clients. */
  get port(): number {
    return Number(this.client.split(':')[1]);
  }

  /** The `host:port` of the schema registry, if this node serves it. */
  get schemaRegistry(): string | undefined {
    return this.#record.schemaRegistry;
  }

  /** Null while the node is not running. For a node of `moldau up`, this is what `cluster.json` had when it was read. */
  get pid(): number | null {
    if (this.child === undefined) return this.#record.pid;
    return this.child.exitCode === null && this.child.signalCode === null ? this.child.pid! : null;
  }

  /** A pid in `cluster.json` does not count if another program has it by now. */
  get isRunning(): boolean {
    return this.child === undefined ? isRunning(this.#record) : this.pid !== null;
  }

  /** What the node has printed in all its runs. */
  get log(): string {
    return readFileSync(`${this.dir}.log`, 'utf8');
  }

  /** What the node has printed since the latest `launch`. */
  get output(): string {
    return readFileSync(`${this.dir}.log`).toString('utf8', this.#outputStart);
  }

  /** Adds settings to the file. */
  configure(settings: NodeSettings): this {
    this.#settings = { ...this.#settings, ...settings };
    this.#write(this.#settings);
    return this;
  }

  /** Starts the process without waiting for it. The options override those that the node was added with. */
  launch(options: LaunchOptions = {}): this {
    const all = { ...this.#defaults, ...options };
    const { program = SOURCE, file = this.file, args = [], nodeFlags = [], prefix = [], detached = false } = all;
    this.#write({ ...this.#settings, ...all.settings });
    const server = basename(program) === 'moldau' ? [program, 'server'] : [process.execPath, ...nodeFlags, program];
    const [command, ...words] = [...prefix, ...server, file, ...args];
    const log = openSync(`${this.dir}.log`, 'a');
    this.#outputStart = statSync(`${this.dir}.log`).size;
    const stdio = ['ignore' as const, log, log, ...(all.ipc ? ['ipc' as const] : [])];
    this.child = spawn(command!, words, { stdio, detached, env: nodeEnvironment(all.env) });
    closeSync(log);
    this.#exit = once(this.child, 'exit') as Promise<Exit>;
    return this;
  }

  /** Launches the node. Resolves when it has opened its directory and serves its peer port, or has exited. */
  async start(options: LaunchOptions = {}): Promise<void> {
    this.launch(options);
    await this.#untilOrExited('listens', () => this.output.includes('"msg":"listening"'));
  }

  async isReady(): Promise<boolean> {
    const signal = AbortSignal.timeout(WAIT.timeout);
    const response = await fetch(`http://${this.http}/readyz`, { signal }).catch(() => undefined);
    await response?.text().catch(() => {});
    return response?.ok === true;
  }

  /** Throws if the node exits first. */
  ready(): Promise<void> {
    return this.#until('is ready', () => this.isReady());
  }

  /** Waits until `output` contains the text. Throws if the node exits first. */
  logged(text: string): Promise<void> {
    return this.#until(`logs ${text}`, () => this.output.includes(text));
  }

  /** Throws if the node is not running. */
  signal(signal: NodeJS.Signals): void {
    if (this.pid === null) throw new Error(`node ${this.id} is not running`);
    process.kill(this.pid, signal);
  }

  /** Waits until the process is gone and has released its ports. Only a node that the test launched has a result. */
  async exited(): Promise<Exit | undefined> {
    if (this.#exit !== undefined) return await within(`node ${this.id} exits`, this.#exit);
    await until(`node ${this.id} has exited`, () => this.pid === null || !isAlive(this.pid));
    return undefined;
  }

  /** Sends the signal unless the node has exited already, and resolves like `exited`. */
  async end(signal: NodeJS.Signals = 'SIGKILL'): Promise<Exit | undefined> {
    if (!this.isRunning) return await this.#exit;
    try {
      this.signal(signal);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
    }
    return await this.exited();
  }

  /** Kills the node, and removes its log directory and its output. */
  async wipe(): Promise<void> {
    await this.end();
    for (const path of [this.dir, `${this.dir}.log`]) rmSync(path, { recursive: true, force: true });
  }

  async #until(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
    await this.#untilOrExited(what, holds);
    if (!this.isRunning) throw new Error(`node ${this.id} has exited: ${this.output.slice(-2000)}`);
  }

  /** The error of a timeout includes the node's output, because the cluster removes its files when the test ends. */
  async #untilOrExited(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
    await until(`node ${this.id} ${what}`, async () => !this.isRunning || (await holds())).catch((error: Error) => {
      throw new Error(`${error.message}; its output ends with: ${this.output.slice(-2000)}`);
    });
  }

  #write(settings: NodeSettings): void {
    const lines = Object.entries(settings).map(([name, value]) => `${name}=${value}\n`);
    writeFileSync(this.file, lines.join(''));
  }
}

/** Starts the nodes together, and waits until all are ready. Throws as soon as one exits. */
export async function startReady(...nodes: readonly NodeProcess[]): Promise<void> {
  await Promise.all(nodes.map((node) => node.start().then(() => node.ready())));
}

/** On Linux the main thread becomes a zombie while the other threads may still write, and hold the ports. */
function isAlive(pid: number): boolean {
  try {
    if (!existsSync('/proc/self')) return process.kill(pid, 0);
    return !/^State:\s+Z.*^Threads:\s+1$/ms.test(readFileSync(`/proc/${pid}/status`, 'utf8'));
  } catch {
    return false;
  }
}
