import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Cluster, connect } from '@moldau/client';
import { moldau } from '../../kit/clusters/real-cluster.ts';
import { until, within } from '../../kit/until.ts';
import { Network } from './network.ts';

const PORT_STEP = 10;
const DEFAULT_PORT = 9092;

export interface CommandResult {
  readonly code: number | null;
  /** Standard output, then standard error. */
  readonly output: string;
}

/**
 * Processes of `moldau server` that a scenario starts one by one. Each machine,
 * numbered from 1, has a directory, a settings file and a log. Its node may have any id.
 */
export class ServerProcesses {
  readonly directory = mkdtempSync(join(tmpdir(), 'moldau-chaos-'));
  readonly #port: number;
  readonly #network: Network | undefined;
  readonly #running = new Map<number, { readonly child: ChildProcess; readonly exit: Promise<number | null> }>();
  readonly #clients: Cluster[] = [];

  /** With `namespaces`, that many machines get an address each and the default listeners, instead of ports from `port`. */
  constructor(port: number, namespaces?: number) {
    this.#port = port;
    this.#network = namespaces === undefined ? undefined : new Network(namespaces);
  }

  clientAddress(machine: number): string {
    return this.#address(machine, 0);
  }

  peer(machine: number): string {
    return this.#address(machine, 1);
  }

  dir(machine: number): string {
    return join(this.directory, `node-${machine}`);
  }

  /** The settings file of the machine's last start. */
  file(machine: number): string {
    return `${this.dir(machine)}.properties`;
  }

  logOf(machine: number): string {
    return readFileSync(`${this.dir(machine)}.log`, 'utf8');
  }

  /**
   * `settings` are `name=value`, and `program` may be the CLI of an older version. Resolves to the exit code when the
   * process ends, so callers need not await it.
   */
  start(
    machine: number,
    settings: readonly string[] = [],
    options: readonly string[] = [],
    program = moldau,
  ): Promise<number | null> {
    const listeners = this.#network === undefined ? [`listeners=PLAINTEXT://${this.clientAddress(machine)}`] : [];
    const own = [`log.dirs=${this.dir(machine)}`, ...listeners];
    writeFileSync(this.file(machine), `${[...own, ...settings].join('\n')}\n`);
    const words = [program, 'server', this.file(machine), ...options];
    const [command, ...args] = this.#network?.on(machine, ...words) ?? words;
    const log = openSync(`${this.dir(machine)}.log`, 'a');
    const child = spawn(command!, args, { stdio: ['ignore', log, log] });
    closeSync(log);
    const exit = once(child, 'exit').then(([code]) => code as number | null);
    this.#running.set(machine, { child, exit });
    return exit;
  }

  async isReady(machine: number): Promise<boolean> {
    const response = await fetch(`http://${this.#address(machine, 2)}/readyz`).catch(() => undefined);
    await response?.text();
    return response?.ok === true;
  }

  async ready(...machines: number[]): Promise<void> {
    for (const machine of machines) await until(`the node of machine ${machine} is ready`, () => this.isReady(machine));
  }

  /** Connects a client that knows only these machines at first, and is closed with the processes. */
  async client(...machines: number[]): Promise<Cluster> {
    const client = await connect({ bootstrap: machines.map((machine) => this.clientAddress(machine)) });
    this.#clients.push(client);
    return client;
  }

  /** Runs `moldau …` to its end, on the machine if there are namespaces. */
  async command(machine: number, words: readonly string[], input = ''): Promise<CommandResult> {
    const [command, ...args] = this.#network?.on(machine, moldau, ...words) ?? [moldau, ...words];
    const child = spawn(command!, args);
    child.stdin.on('error', () => {}).end(input);
    const read = async (stream: typeof child.stdout) => (await stream.toArray()).join('');
    const ended = Promise.all([once(child, 'close'), read(child.stdout), read(child.stderr)]);
    const [[code], stdout, stderr] = await within(`moldau ${words.join(' ')}`, ended).finally(() =>
      child.kill('SIGKILL'),
    );
    return { code, output: `${stdout}${stderr}` };
  }

  /** Sends SIGTERM, and resolves when the process is gone. */
  async stop(machine: number): Promise<void> {
    const { child, exit } = this.#running.get(machine)!;
    child.kill('SIGTERM');
    await within(`the node of machine ${machine} stops`, exit);
  }

  /** Sends SIGKILL, and resolves when the processes are gone. */
  async kill(...machines: number[]): Promise<void> {
    const running = machines.flatMap((machine) => this.#running.get(machine) ?? []);
    for (const { child } of running) child.kill('SIGKILL');
    await Promise.all(running.map(({ exit }) => exit));
  }

  /** Kills the nodes and empties their directories and logs. */
  async wipe(...machines: number[]): Promise<void> {
    await this.kill(...machines);
    for (const path of machines.flatMap((machine) => [this.dir(machine), `${this.dir(machine)}.log`]))
      rmSync(path, { recursive: true, force: true });
  }

  get pids(): number[] {
    return Array.from(this.#running.values(), ({ child }) => child.pid!);
  }

  async closeClients(): Promise<void> {
    await Promise.all(this.#clients.splice(0).map((client) => client.close({ timeoutMs: 0 })));
  }

  /** Stops all clients and nodes. With `keep`, the directory stays for inspection. */
  async close({ keep }: { readonly keep: boolean }): Promise<void> {
    await this.closeClients();
    await this.kill(...this.#running.keys());
    this.#network?.remove();
    if (!keep) rmSync(this.directory, { recursive: true, force: true });
  }

  #address(machine: number, offset: number): string {
    if (this.#network !== undefined) return `${this.#network.address(machine)}:${DEFAULT_PORT + offset}`;
    return `127.0.0.1:${this.#port + (machine - 1) * PORT_STEP + offset}`;
  }
}
