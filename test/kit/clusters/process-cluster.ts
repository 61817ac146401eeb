import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { type Cluster, connect } from '@moldau/client';
import { findCluster } from '../../../packages/cli/src/cluster/cluster-file.ts';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';
import { until, within } from '../until.ts';
import { type LaunchOptions, moldau, NodeProcess, type NodeSettings, nodeEnvironment } from './node-process.ts';

export interface ClusterOptions {
  /** The options of `moldau up`. */
  readonly options?: readonly string[];
  /** Whether the brokers of `up`, `add` and `voters` serve the schema registry. */
  readonly schemaRegistry?: boolean;
  /** The first port of `moldau up`. By default it selects free ports. */
  readonly port?: number;
  /** Additional environment variables for `moldau up` and `command`, and so for the nodes that they start. */
  readonly env?: NodeJS.ProcessEnv;
  /** Whether to hide what `moldau up` prints on standard error, such as the warnings of its nodes. */
  readonly quiet?: boolean;
  /** An existing directory to use in place of a temporary one. */
  readonly directory?: string;
}

export interface Placement extends LaunchOptions {
  readonly host?: string;
  /** The ports for clients, peers and HTTP, and optionally for the schema registry. */
  readonly ports: readonly number[];
  readonly roles?: readonly string[];
  /** The name of the log directory. The default is `node-ID`. */
  readonly name?: string;
}

/** Nodes as processes, in a temporary directory. `up` launches them with `moldau up`, or a test adds and launches each. */
export class ProcessCluster implements AsyncDisposable {
  readonly directory: string;
  /** A change applies to the nodes that start later. */
  readonly env: NodeJS.ProcessEnv;
  readonly #options: ClusterOptions;
  readonly #added: NodeProcess[] = [];
  readonly #clients: Cluster[] = [];
  readonly #cleanUps: ((keep: boolean) => void)[] = [];
  #supervisor: ChildProcess | undefined;
  #isClosed = false;

  constructor(options: ClusterOptions = {}) {
    this.#options = options;
    this.directory = options.directory ?? mkdtempSync(join(tmpdir(), 'moldau-cluster-'));
    this.env = { ...options.env };
    process.once('exit', this.#abandon);
  }

  /** Creates a cluster and runs `moldau up`, which starts three nodes by default. */
  static async up(options: readonly string[] = [], more: ClusterOptions = {}): Promise<ProcessCluster> {
    const cluster = new ProcessCluster({ ...more, options });
    try {
      await cluster.up();
    } catch (error) {
      await cluster.close();
      throw error;
    }
    return cluster;
  }

  /** Runs `moldau up`, and resolves when all nodes are ready. `program` may be the command of another version. */
  async up(program: string = moldau): Promise<void> {
    const { port = 0, options = [], quiet = false, schemaRegistry } = this.#options;
    const registry = schemaRegistry ? ['--schema-registry'] : [];
    const { child, errors } = this.#spawn(program, ['up', '--port', String(port), ...registry, ...options]);
    this.#supervisor = child;
    if (!quiet) child.stderr.on('data', (chunk) => process.stderr.write(chunk));
    const ready = async () => {
      for await (const line of createInterface({ input: child.stdout })) if (line.startsWith('ready in')) return;
      throw new Error(`moldau up ended: ${errors()}`);
    };
    await within('moldau up', ready());
    child.stdout.resume();
  }

  /** Lets `moldau up` shut its nodes down cleanly, and leaves their files. */
  async down(): Promise<void> {
    const supervisor = this.#supervisor!;
    supervisor.kill('SIGTERM');
    await until('moldau up has exited', () => supervisor.exitCode !== null || supervisor.signalCode !== null);
  }

  /** Runs `moldau …` with this cluster's `--dir`. Throws with its error output if it fails. */
  command(...words: readonly string[]): Promise<void> {
    return this.#run(words);
  }

  /** Starts a node of `moldau up` again. `gid` runs it under a group id that a firewall can match. */
  start(id: number, options: { readonly gid?: number } = {}): Promise<void> {
    return this.#run(['node', 'start', String(id)], options);
  }

  /** Stops a node of `moldau up` with a controlled shutdown. */
  stop(id: number): Promise<void> {
    return this.#run(['node', 'stop', String(id)]);
  }

  /** Adds a node whose only setting is its log directory. The placement has the defaults for each `launch`. */
  place(id: number, placement: Placement): NodeProcess {
    const { host = '127.0.0.1', ports, roles = ['broker', 'controller'], name = `node-${id}`, ...defaults } = placement;
    const [client, peer, http, schemaRegistry] = ports.map((port) => `${host}:${port}`) as [
      string,
      string,
      string,
      string?,
    ];
    const node = new NodeProcess(
      {
        id,
        roles,
        client,
        peer,
        http,
        ...(schemaRegistry && { schemaRegistry }),
        dir: join(this.directory, name),
        pid: null,
      },
      defaults,
    );
    this.#added.push(node);
    return node;
  }

  /** Adds a node with its id and listeners, on free ports by default. An earlier node may have the same id. */
  async add(id: number, settings: NodeSettings = {}, placement: Partial<Placement> = {}): Promise<NodeProcess> {
    const ports = placement.ports ?? (await freePorts(this.#portsPerNode));
    const node = this.place(id, { name: `node-${id}-${this.#added.length}`, ...placement, ports });
    const listeners = {
      listeners: `PLAINTEXT://${node.client}`,
      'peer.listener': node.peer,
      'http.listener': node.http,
      ...(node.schemaRegistry && { 'schema.registry.listener': node.schemaRegistry }),
    };
    return node.configure({ 'node.id': id, ...listeners, ...settings });
  }

  /** Kills an added node, and removes it and its log directory. Its output stays. */
  async remove(node: NodeProcess): Promise<void> {
    await node.end();
    this.#added.splice(this.#added.indexOf(node), 1);
    rmSync(node.dir, { recursive: true, force: true });
  }

  /** Adds three nodes that list each other as voters. */
  async voters(settings: NodeSettings = {}): Promise<[NodeProcess, NodeProcess, NodeProcess]> {
    const ports = await freePorts(3 * this.#portsPerNode);
    const add = (id: number) => this.add(id, settings, { ports: ports.splice(0, this.#portsPerNode) });
    const nodes = await Promise.all([add(1), add(2), add(3)]);
    for (const node of nodes) node.configure(votersSetting(nodes));
    return nodes;
  }

  /** The nodes that `cluster.json` lists now, and then the added ones. */
  get nodes(): NodeProcess[] {
    return [...(findCluster(this.directory)?.nodes ?? []).map((node) => new NodeProcess(node)), ...this.#added];
  }

  get brokers(): NodeProcess[] {
    return this.nodes.filter(({ roles }) => roles.includes('broker'));
  }

  node(id: number): NodeProcess {
    return this.nodes.find((node) => node.id === id)!;
  }

  get bootstrap(): string {
    return this.brokers.map(({ client }) => client).join();
  }

  /** The URLs of the schema registry, in a cluster without TLS. */
  get schemaRegistryUrls(): string[] {
    return this.nodes.flatMap(({ schemaRegistry }) => (schemaRegistry ? `http://${schemaRegistry}` : []));
  }

  get pids(): number[] {
    return this.nodes.flatMap(({ pid }) => pid ?? []);
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Connects a client that knows only these nodes at first, and is closed with the cluster. */
  async connect(nodes: readonly NodeProcess[] = this.brokers): Promise<Cluster> {
    const client = await connect({ bootstrap: nodes.map(({ client }) => client) });
    this.#clients.push(client);
    return client;
  }

  /** Writes a file into the cluster's directory, and returns its path. */
  file(name: string, content: string): string {
    const path = join(this.directory, name);
    writeFileSync(path, content);
    return path;
  }

  /** Sends SIGKILL, and resolves when the processes are gone. Throws if one that has a pid has exited already. */
  async kill(...ids: readonly number[]): Promise<void> {
    const nodes = ids.map((id) => this.node(id)).filter(({ pid }) => pid !== null);
    for (const node of nodes) node.signal('SIGKILL');
    await Promise.all(nodes.map((node) => node.exited()));
  }

  /** Kills `moldau up` and all nodes at once, so that none shuts down cleanly. */
  async killAll(): Promise<void> {
    this.#supervisor?.kill('SIGKILL');
    await this.kill(...this.nodes.map(({ id }) => id));
  }

  /** Like `killAll`, but also succeeds if a node has already exited. */
  async killRemaining(): Promise<void> {
    this.#supervisor?.kill('SIGKILL');
    await Promise.all(this.nodes.map((node) => node.end()));
  }

  async closeClients(): Promise<void> {
    await Promise.all(this.#clients.splice(0).map((client) => client.close({ timeoutMs: 0 })));
  }

  /** `close` calls the functions in reverse order, after the nodes are gone and before it removes the directory. */
  onClose(cleanUp: (keep: boolean) => void): void {
    this.#cleanUps.unshift(cleanUp);
  }

  /** Closes the clients and kills the nodes. With `keep` or `KEEP_NODES=1`, the directory stays for inspection. */
  async close({ keep = false }: { readonly keep?: boolean } = {}): Promise<void> {
    await this.closeClients();
    this.#isClosed = true;
    await this.killRemaining();
    process.off('exit', this.#abandon);
    const keeps = keep || process.env.KEEP_NODES !== undefined;
    for (const cleanUp of this.#cleanUps.splice(0)) cleanUp(keeps);
    if (!keeps) rmSync(this.directory, { recursive: true, force: true, maxRetries: 5 });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  get #portsPerNode(): number {
    return this.#options.schemaRegistry ? 4 : 3;
  }

  /** No node may outlive this process, even if an error skips `close`. */
  readonly #abandon = (): void => {
    this.#supervisor?.kill('SIGTERM');
    for (const { child } of this.#added) child?.kill('SIGKILL');
  };

  async #run(words: readonly string[], options: { readonly gid?: number } = {}): Promise<void> {
    const { child, errors } = this.#spawn(moldau, words, options);
    child.stdout.resume();
    const [code] = await within(`moldau ${words.join(' ')}`, once(child, 'close'));
    if (code !== 0) throw new Error(`moldau ${words.join(' ')}: exit ${code}: ${errors()}`);
  }

  #spawn(program: string, words: readonly string[], options: { readonly gid?: number } = {}) {
    const env = nodeEnvironment(this.env);
    const child = spawn(program, [...words, '--dir', this.directory], {
      ...options,
      stdio: ['ignore', 'pipe', 'pipe'],
      env,
    });
    let errors = '';
    child.stderr.on('data', (chunk: Buffer) => {
      errors = `${errors}${chunk}`.slice(-2000);
    });
    return { child, errors: () => errors.trim() };
  }
}

/** The setting that lists these nodes as the voters. */
export function votersSetting(nodes: readonly NodeProcess[]): NodeSettings {
  return { 'controller.quorum.voters': nodes.map(({ id, peer }) => `${id}@${peer}`).join() };
}
