import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

export interface ScratchNode {
  readonly id: number;
  readonly pid: number;
  readonly client: string;
  readonly http: string;
  /** The node's data directory, with one folder per partition. */
  readonly dir: string;
}

interface LaunchOptions {
  /** The port of the first node. 0 selects free ports. */
  readonly port?: number;
  /** Environment variables for the nodes, in addition to those of this process. */
  readonly env?: NodeJS.ProcessEnv;
  /** The checkout of Moldau that runs. The default is this one. */
  readonly checkout?: string;
}

const root = join(import.meta.dirname, '../../..');

/** These settings let even a short test see a metadata snapshot and the expiry of a crashed member's session. */
const SETTINGS = [
  'metadata.log.max.record.bytes.between.snapshots=10000',
  'group.consumer.min.session.timeout.ms=6000',
  'group.consumer.session.timeout.ms=6000',
  'group.consumer.min.heartbeat.interval.ms=1000',
  'group.consumer.heartbeat.interval.ms=1000',
].flatMap((setting) => ['--set', setting]);

/** A cluster that `moldau up` starts on free ports in a temporary directory. It has three nodes by default. */
export class ScratchCluster {
  readonly directory = mkdtempSync(join(tmpdir(), 'moldau-conformance-'));
  readonly #up: ChildProcess;
  readonly #exited: Promise<void>;
  readonly #env: NodeJS.ProcessEnv;
  readonly #moldau: string;

  private constructor(
    options: readonly string[],
    prepare: (directory: string) => void,
    { port = 0, env, checkout = root }: LaunchOptions,
  ) {
    prepare(this.directory);
    this.#env = { ...process.env, ...env };
    this.#moldau = join(checkout, 'node_modules/.bin/moldau');
    const words = ['up', '--port', String(port), '--dir', this.directory, ...options];
    this.#up = spawn(this.#moldau, words, { stdio: ['ignore', 'pipe', 'inherit'], env: this.#env });
    this.#exited = new Promise((resolve) => this.#up.once('exit', () => resolve()));
    process.once('exit', () => this.#up.kill()); // in case an error skips stop()
  }

  /** `options` are passed to `moldau up`. `prepare` is called with the directory before the nodes start. */
  static async start(
    options: readonly string[] = SETTINGS,
    prepare: (directory: string) => void = () => {},
    launchOptions: LaunchOptions = {},
  ): Promise<ScratchCluster> {
    const cluster = new ScratchCluster(options, prepare, launchOptions);
    for await (const line of createInterface({ input: cluster.#up.stdout! }))
      if (line.startsWith('ready in')) return cluster;
    await cluster.stop();
    throw new Error('the cluster did not start');
  }

  get nodes(): ScratchNode[] {
    return (JSON.parse(readFileSync(join(this.directory, 'cluster.json'), 'utf8')) as { nodes: ScratchNode[] }).nodes;
  }

  get bootstrap(): string {
    return this.nodes.map(({ client }) => client).join();
  }

  /** Writes a file into the cluster's directory, and returns its path. */
  file(name: string, content: string): string {
    const path = join(this.directory, name);
    writeFileSync(path, content);
    return path;
  }

  /** Runs a `moldau` command with this cluster's `--dir`. */
  async command(...options: string[]): Promise<void> {
    const child = spawn(this.#moldau, [...options, '--dir', this.directory], {
      stdio: ['ignore', 'ignore', 'inherit'],
      env: this.#env,
    });
    const code = await new Promise((resolve) => child.once('exit', resolve));
    if (code !== 0) throw new Error(`moldau ${options.join(' ')}: exit ${code}`);
  }

  /** `keep` leaves the data and the logs of the nodes for inspection. */
  async stop({ keep = false } = {}): Promise<void> {
    this.#up.kill('SIGTERM');
    await this.#exited;
    if (!keep) rmSync(this.directory, { recursive: true, force: true });
  }
}
