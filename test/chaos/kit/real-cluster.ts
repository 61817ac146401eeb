import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { type Cluster, connect } from '@moldau/client';
import { until, within } from '../../kit/until.ts';

export interface RealNode {
  readonly id: number;
  /** null while it does not run. */
  readonly pid: number | null;
  readonly roles: readonly string[];
  readonly client: string;
  readonly peer: string;
  readonly http: string;
  /** Holds its partitions as Kafka's directories. */
  readonly dir: string;
}

export interface RealClusterOptions {
  /** Client port of the first node; the others follow as `moldau up` has it. */
  readonly port: number;
  /** More options of `moldau up`. */
  readonly options?: readonly string[];
  /** The command of another version, for `up` alone. */
  readonly upBy?: string;
}

/** The command that everybody uses. */
export const moldau = join(import.meta.dirname, '../../../node_modules/.bin/moldau');

/** Nodes as processes of their own, started by the command that everybody uses, and treated badly by signals. */
export class RealCluster {
  readonly directory = mkdtempSync(join(tmpdir(), 'moldau-chaos-'));
  /** Added to the environment of every node that starts from now on. */
  readonly environment: Record<string, string> = {};
  readonly #options: readonly string[];
  readonly #upBy: string;
  readonly #clients: Cluster[] = [];
  #port: number;
  #attendant: ChildProcess | undefined;

  constructor({ port, options = [], upBy = moldau }: RealClusterOptions) {
    this.#port = port;
    this.#options = options;
    this.#upBy = upBy;
  }

  /** All nodes; resolves when each takes part. On other ports than before if `port` says so. */
  async up(port = this.#port): Promise<void> {
    this.#port = port;
    const words = ['up', '--port', String(port), '--dir', this.directory, ...this.#options];
    const child = spawn(this.#upBy, words, { stdio: ['ignore', 'pipe', 'pipe'], env: this.#env() });
    this.#attendant = child;
    let said = '';
    child.stderr.on('data', (chunk: Buffer) => {
      said = `${said}${chunk}`.slice(-2000);
    });
    const ready = (async () => {
      for await (const line of createInterface({ input: child.stdout })) if (line.startsWith('ready in')) return;
      throw new Error(`moldau up ended: ${said.trim()}`);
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

  /** Closed with the cluster. */
  async client(): Promise<Cluster> {
    const client = await connect({ bootstrap: this.brokers.map(({ client }) => client) });
    this.#clients.push(client);
    return client;
  }

  /** SIGKILL. Resolves when the processes are gone. */
  async kill(...ids: number[]): Promise<void> {
    const pids = ids.flatMap((id) => this.node(id).pid ?? []);
    for (const pid of pids) process.kill(pid, 'SIGKILL');
    await until('the killed are gone', () => !pids.some(isAlive));
  }

  /** All at once, and `moldau up` with them: nobody is left to do anything in order. */
  async killAll(): Promise<void> {
    this.#attendant?.kill('SIGKILL');
    await this.kill(...this.nodes.map(({ id }) => id));
  }

  /** The process stays as it is, in mid-word, until `resume`. */
  pause(id: number): void {
    process.kill(this.node(id).pid!, 'SIGSTOP');
  }

  resume(id: number): void {
    process.kill(this.node(id).pid!, 'SIGCONT');
  }

  /** `gid`: a group of its own, by which a firewall can tell it from the others. */
  start(id: number, { gid }: { readonly gid?: number } = {}): Promise<void> {
    return this.#run(['node', 'start', String(id)], gid === undefined ? {} : { gid });
  }

  /** With a controlled shutdown. */
  stop(id: number): Promise<void> {
    return this.command('node', 'stop', String(id));
  }

  /** While it is stopped: gives a node other ports, half way to those of the next. */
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

  /** `moldau …` about this cluster; throws with what it said when it fails. */
  command(...words: string[]): Promise<void> {
    return this.#run(words);
  }

  /** What a node has logged since its first start. */
  logOf(id: number): string {
    return readFileSync(`${this.node(id).dir}.log`, 'utf8');
  }

  /** Ends everything that was started here. The directory is kept when somebody should look at it. */
  async close({ keep }: { readonly keep: boolean }): Promise<void> {
    await Promise.all(this.#clients.map((client) => client.close({ timeoutMs: 0 })));
    await this.killAll();
    if (!keep) rmSync(this.directory, { recursive: true, force: true });
  }

  async #run(words: readonly string[], options: { readonly gid?: number } = {}): Promise<void> {
    const child = spawn(moldau, [...words, '--dir', this.directory], {
      ...options,
      stdio: ['ignore', 'ignore', 'pipe'],
      env: this.#env(),
    });
    let said = '';
    child.stderr.on('data', (chunk: Buffer) => {
      said += chunk;
    });
    const [code] = await within(`moldau ${words.join(' ')}`, once(child, 'close'));
    if (code !== 0) throw new Error(`moldau ${words.join(' ')}: exit ${code}: ${said.trim()}`);
  }

  #env(): NodeJS.ProcessEnv {
    return { ...process.env, ...this.environment };
  }
}

/** A zombie has no command line. */
function isAlive(pid: number): boolean {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8') !== '';
  } catch {
    return false;
  }
}
