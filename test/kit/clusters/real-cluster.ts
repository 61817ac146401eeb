import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { type Cluster, connect } from '@moldau/client';
import { until, within } from '../until.ts';

export interface RealNode {
  readonly id: number;
  /** null while the node is not running. */
  readonly pid: number | null;
  readonly roles: readonly string[];
  readonly client: string;
  readonly peer: string;
  readonly http: string;
  /** The node's log directory. */
  readonly dir: string;
}

export interface RealClusterOptions {
  /** The client port of the first node. `moldau up` derives the other ports from it. */
  readonly port: number;
  /** Additional options for `moldau up`. */
  readonly options?: readonly string[];
  /** The CLI of another version, used only for `up`. */
  readonly upBy?: string;
}

/** The CLI of this checkout. */
export const moldau = join(import.meta.dirname, '../../../node_modules/.bin/moldau');

/** A cluster of real processes, which `moldau up` starts and signals kill or pause. */
export class RealCluster {
  readonly directory = mkdtempSync(join(tmpdir(), 'moldau-chaos-'));
  /** Added to the environment of every node that starts from now on. */
  readonly environment: Record<string, string> = {};
  readonly #options: readonly string[];
  readonly #upBy: string;
  readonly #clients: Cluster[] = [];
  #port: number;
  #supervisor: ChildProcess | undefined;

  constructor({ port, options = [], upBy = moldau }: RealClusterOptions) {
    this.#port = port;
    this.#options = options;
    this.#upBy = upBy;
  }

  /** Starts all nodes and resolves when they are ready. `port` moves them to other ports. */
  async up(port = this.#port): Promise<void> {
    this.#port = port;
    const args = ['up', '--port', String(port), '--dir', this.directory, ...this.#options];
    const child = spawn(this.#upBy, args, { stdio: ['ignore', 'pipe', 'pipe'], env: this.#env() });
    this.#supervisor = child;
    let stderr = '';
    child.stderr.on('data', (chunk: Buffer) => {
      stderr = `${stderr}${chunk}`.slice(-2000);
    });
    const ready = (async () => {
      for await (const line of createInterface({ input: child.stdout })) if (line.startsWith('ready in')) return;
      throw new Error(`moldau up ended: ${stderr.trim()}`);
    })();
    await within('moldau up', ready);
  }

  get nodes(): readonly RealNode[] {
    const file = join(this.directory, 'cluster.json');
    return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as { nodes: RealNode[] }).nodes : [];
  }

  get brokers(): readonly RealNode[] {
    return this.nodes.filter(({ roles }) => roles.includes('broker'));
  }

  node(id: number): RealNode {
    return this.nodes.find((node) => node.id === id)!;
  }

  /** Connects a client that is closed with the cluster. With `id` it knows only that broker at first. */
  async client(id?: number): Promise<Cluster> {
    const brokers = id === undefined ? this.brokers : [this.node(id)];
    const client = await connect({ bootstrap: brokers.map(({ client }) => client) });
    this.#clients.push(client);
    return client;
  }

  /** Sends SIGKILL, and resolves when the processes are gone. */
  async kill(...ids: number[]): Promise<void> {
    const pids = ids.flatMap((id) => this.node(id).pid ?? []);
    for (const pid of pids) process.kill(pid, 'SIGKILL');
    await until('the killed processes have exited', () => !pids.some(isAlive));
  }

  /** Kills `moldau up` and all nodes at once, so that none shuts down cleanly. */
  async killAll(): Promise<void> {
    this.#supervisor?.kill('SIGKILL');
    await this.kill(...this.nodes.map(({ id }) => id));
  }

  /** Like `killAll`, but also succeeds if a node has already exited. */
  async killRemaining(): Promise<void> {
    this.#supervisor?.kill('SIGKILL');
    for (const { id } of this.nodes)
      await this.kill(id).catch((error: NodeJS.ErrnoException) => {
        if (error.code !== 'ESRCH') throw error;
      });
  }

  /** Suspends the process until `resume`. */
  pause(id: number): void {
    process.kill(this.node(id).pid!, 'SIGSTOP');
  }

  resume(id: number): void {
    process.kill(this.node(id).pid!, 'SIGCONT');
  }

  /** `gid` runs the node under a group id that a firewall can match. */
  start(id: number, { gid }: { readonly gid?: number } = {}): Promise<void> {
    return this.#run(['node', 'start', String(id)], gid === undefined ? {} : { gid });
  }

  /** Stops a node with a controlled shutdown. */
  stop(id: number): Promise<void> {
    return this.command('node', 'stop', String(id));
  }

  /** Gives a stopped node other ports, halfway to those of the next node. */
  move(id: number): RealNode {
    const elsewhere = (address: string) => address.replace(/\d+$/, (port) => String(Number(port) + 50));
    const change = (node: RealNode) =>
      node.id === id
        ? { ...node, client: elsewhere(node.client), peer: elsewhere(node.peer), http: elsewhere(node.http) }
        : node;
    const file = join(this.directory, 'cluster.json');
    const { nodes, ...rest } = JSON.parse(readFileSync(file, 'utf8'));
    writeFileSync(file, JSON.stringify({ ...rest, nodes: nodes.map(change) }));
    return this.node(id);
  }

  /** Runs `moldau …` on this cluster. Throws with its error output if it fails. */
  command(...args: string[]): Promise<void> {
    return this.#run(args);
  }

  /** What a node has logged since its first start. */
  logOf(id: number): string {
    return readFileSync(`${this.node(id).dir}.log`, 'utf8');
  }

  get pids(): number[] {
    return this.nodes.flatMap(({ pid }) => pid ?? []);
  }

  async closeClients(): Promise<void> {
    await Promise.all(this.#clients.splice(0).map((client) => client.close({ timeoutMs: 0 })));
  }

  /** Stops all clients and nodes. With `keep`, the directory stays for inspection. */
  async close({ keep }: { readonly keep: boolean }): Promise<void> {
    await this.closeClients();
    await this.killRemaining();
    if (!keep) rmSync(this.directory, { recursive: true, force: true });
  }

  async #run(args: readonly string[], options: { readonly gid?: number } = {}): Promise<void> {
    const child = spawn(moldau, [...args, '--dir', this.directory], {
      ...options,
      stdio: ['ignore', 'ignore', 'pipe'],
      env: this.#env(),
    });
    let stderr = '';
    child.stderr.on('data', (chunk: Buffer) => {
      stderr += chunk;
    });
    const [code] = await within(`moldau ${args.join(' ')}`, once(child, 'close'));
    if (code !== 0) throw new Error(`moldau ${args.join(' ')}: exit ${code}: ${stderr.trim()}`);
  }

  #env(): NodeJS.ProcessEnv {
    return { ...process.env, ...this.environment };
  }
}

/** The main thread becomes a zombie while the other threads may still write, and hold the ports. */
function isAlive(pid: number): boolean {
  try {
    return !/^State:\s+Z.*^Threads:\s+1$/ms.test(readFileSync(`/proc/${pid}/status`, 'utf8'));
  } catch {
    return false;
  }
}
