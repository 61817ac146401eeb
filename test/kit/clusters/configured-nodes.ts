import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Cluster, type ConnectOptions, connect } from '@moldau/client';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';
import { until } from '../until.ts';

type Settings = Readonly<Record<string, string | number | boolean>>;

const PROGRAM = join(import.meta.dirname, '../../../packages/server/src/main.ts');
/** A node takes every `MOLDAU_` variable for a setting, and would warn about those of the test run. */
const ENVIRONMENT = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('MOLDAU_')));

/** One process of `moldau server` with its properties file, as on a machine of its own. */
export class ConfiguredNode {
  readonly id: number;
  readonly file: string;
  readonly dir: string;
  readonly client: string;
  readonly peer: string;
  readonly http: string;
  #settings: Settings;
  #child: ChildProcess | undefined;

  constructor(id: number, path: string, ports: readonly number[]) {
    [this.client, this.peer, this.http] = ports.map((port) => `127.0.0.1:${port}`) as [string, string, string];
    [this.id, this.dir, this.file] = [id, path, `${path}.properties`];
    const listeners = {
      listeners: `PLAINTEXT://${this.client}`,
      'peer.listener': this.peer,
      'http.listener': this.http,
    };
    this.#settings = { 'node.id': id, 'log.dirs': path, ...listeners };
  }

  get isRunning(): boolean {
    return this.#child?.exitCode === null && this.#child.signalCode === null;
  }

  get pid(): number {
    return this.#child!.pid!;
  }

  /** What the node has printed in all its runs. */
  get log(): string {
    return readFileSync(`${this.dir}.log`, 'utf8');
  }

  /** Adds settings to the file. */
  configure(settings: Settings): void {
    this.#settings = { ...this.#settings, ...settings };
    writeFileSync(
      this.file,
      Object.entries(this.#settings)
        .map(([name, value]) => `${name}=${value}\n`)
        .join(''),
    );
  }

  /** Resolves when the process has opened its directory and serves its peer port, or has exited. */
  async start(program = PROGRAM, options: readonly string[] = [], nodeFlags: readonly string[] = []): Promise<void> {
    const output = openSync(`${this.dir}.log`, 'a');
    const before = this.log.length;
    this.#child = spawn(process.execPath, [...nodeFlags, program, this.file, ...options], {
      env: ENVIRONMENT,
      stdio: ['ignore', output, output],
    });
    closeSync(output);
    await until(`node ${this.id} listens`, () => !this.isRunning || this.log.includes('"msg":"listening"', before));
  }

  async ready(): Promise<void> {
    await until(`node ${this.id} is ready`, async () => (await fetch(`http://${this.http}/readyz`)).ok);
  }

  async end(signal: 'SIGKILL' | 'SIGINT' = 'SIGKILL'): Promise<void> {
    if (this.isRunning && this.#child!.kill(signal)) await once(this.#child!, 'exit');
  }
}

/** The nodes of one test, in a temporary directory. Disposing kills them. */
export class ConfiguredNodes implements AsyncDisposable {
  readonly directory = mkdtempSync(join(tmpdir(), 'moldau-nodes-'));
  readonly #nodes: ConfiguredNode[] = [];
  readonly #clients: Cluster[] = [];
  readonly #killAll = () => Promise.all(this.#nodes.map((node) => node.end()));

  constructor() {
    process.once('exit', this.#killAll);
  }

  /** Adds three nodes that list each other as voters. It does not start them. */
  async voters(settings: Settings): Promise<[ConfiguredNode, ConfiguredNode, ConfiguredNode]> {
    const ports = await freePorts(9);
    const nodes = [1, 2, 3].map((id) => this.#add(id, ports.splice(0, 3)));
    const voters = nodes.map(({ id, peer }) => `${id}@${peer}`).join();
    for (const node of nodes) node.configure({ ...settings, 'controller.quorum.voters': voters });
    return nodes as [ConfiguredNode, ConfiguredNode, ConfiguredNode];
  }

  /** Adds a node with a new directory and new ports. An earlier node may have the same id. */
  async add(id: number, settings: Settings): Promise<ConfiguredNode> {
    const node = this.#add(id, await freePorts(3));
    node.configure(settings);
    return node;
  }

  async connect(nodes: readonly ConfiguredNode[], options: Omit<ConnectOptions, 'bootstrap'> = {}): Promise<Cluster> {
    const client = await connect({ ...options, bootstrap: nodes.map(({ client }) => client) });
    this.#clients.push(client);
    return client;
  }

  get pids(): number[] {
    return this.#nodes.filter(({ isRunning }) => isRunning).map(({ pid }) => pid);
  }

  async closeClients(): Promise<void> {
    await Promise.all(this.#clients.splice(0).map((client) => client.close({ timeoutMs: 0 })));
  }

  /** `KEEP_NODES=1` keeps the directories and the logs. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close({ keep: false });
  }

  /** Stops all clients and nodes. With `keep`, the directory stays for inspection. */
  async close({ keep }: { readonly keep: boolean }): Promise<void> {
    await this.closeClients();
    await this.#killAll();
    process.off('exit', this.#killAll);
    if (!keep && process.env.KEEP_NODES === undefined) rmSync(this.directory, { recursive: true, force: true });
  }

  #add(id: number, ports: readonly number[]): ConfiguredNode {
    this.#nodes.push(new ConfiguredNode(id, join(this.directory, `node-${id}-${this.#nodes.length}`), ports));
    return this.#nodes.at(-1)!;
  }
}

/** Starts the nodes together, and waits until all are ready. */
export async function startReady(...nodes: ConfiguredNode[]): Promise<void> {
  await Promise.all(nodes.map((node) => node.start()));
  for (const node of nodes) await node.ready();
}
