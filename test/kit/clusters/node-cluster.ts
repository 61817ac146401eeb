import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Cluster, type ConnectOptions, connect } from '@moldau/client';
import { type Configuration, type Logger, resolveConfiguration } from '@moldau/core';
import type { MoldauNode } from '@moldau/server';
import { Server } from '@moldau/server/io';
import type { SecurityTimeouts } from '../../../packages/server/src/io/authentication/security-timeouts.ts';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';
import { replication } from '../../../packages/testing/src/node-configurations.ts';
import { protocol } from '../client-protocol.ts';
import { until, within } from '../until.ts';

/** Node settings by their Kafka names. `undefined` restores the product's default. */
export type Settings = Readonly<Record<string, string | number | boolean | undefined>>;

const NODES_MAX = 6;
const PORTS_PER_NODE = 4;

/** Nodes in this process that communicate over sockets. Each has a directory and four ports, and starts with its own settings. */
export class NodeCluster implements AsyncDisposable {
  readonly directory = mkdtempSync(join(tmpdir(), 'moldau-nodes-'));
  /** The log lines of all nodes, as `ID: MESSAGE FIELDS`. Debug lines begin with `debug`. */
  readonly log: string[] = [];
  /** The messages of all warnings and errors. */
  readonly warnings: string[] = [];
  /** The running nodes. An empty node is missing until it has found its cluster. */
  readonly servers = new Map<number, Server>();
  readonly #ports: number[];
  readonly #settings: Settings;
  readonly #voters: readonly number[];
  readonly #starts = new Map<number, { readonly abort: AbortController; readonly started: Promise<unknown> }>();
  readonly #clients: Cluster[] = [];

  private constructor(ports: number[], settings: Settings, voters: readonly number[]) {
    this.#ports = ports;
    this.#settings = settings;
    this.#voters = voters;
  }

  /** Starts no node. With `voters` the quorum is static, and the other nodes are only brokers. */
  static async create(settings: Settings = {}, voters: readonly number[] = []): Promise<NodeCluster> {
    return new NodeCluster(await freePorts(PORTS_PER_NODE * NODES_MAX), settings, voters);
  }

  portsOf(id: number): Readonly<Record<'client' | 'peer' | 'http' | 'registry', number>> {
    const [client, peer, http, registry] = this.#ports.slice(PORTS_PER_NODE * (id - 1));
    return { client: client!, peer: peer!, http: http!, registry: registry! };
  }

  /** The address of the client listener, whose name is CLIENTS. */
  address(id: number): string {
    return `127.0.0.1:${this.portsOf(id).client}`;
  }

  peerAddress(id: number): string {
    return `127.0.0.1:${this.portsOf(id).peer}`;
  }

  /** The setting with which this node serves the schema registry. */
  schemaRegistry(id: number): Settings {
    return { 'schema.registry.listener': `127.0.0.1:${this.portsOf(id).registry}` };
  }

  schemaRegistryUrl(id: number, scheme: 'http' | 'https' = 'http'): string {
    return `${scheme}://127.0.0.1:${this.portsOf(id).registry}`;
  }

  /** The setting that lists these nodes as static voters. */
  voters(...ids: number[]): Settings {
    return { 'controller.quorum.voters': ids.map((id) => `${id}@${this.peerAddress(id)}`).join() };
  }

  /** The setting with which a node finds its cluster through these nodes. */
  seeds(...ids: number[]): Settings {
    return { 'controller.quorum.bootstrap.servers': ids.map((id) => this.peerAddress(id)).join() };
  }

  node(id: number): MoldauNode {
    return this.servers.get(id)!.node;
  }

  configuration(id: number, settings: Settings = {}): Configuration {
    const all: Settings = {
      'node.id': id,
      listeners: `CLIENTS://${this.address(id)}`,
      'listener.security.protocol.map': 'CLIENTS:PLAINTEXT',
      'peer.listener': this.peerAddress(id),
      'http.listener': `127.0.0.1:${this.portsOf(id).http}`,
      'log.dirs': join(this.directory, String(id)),
      'native.calls.enable': false,
      ...(this.#voters.length > 0 && {
        ...this.voters(...this.#voters),
        'cluster.id': 'AAAAAAAAAAAAAAAAAAAAQQ',
        'process.roles': this.#voters.includes(id) ? 'broker,controller' : 'broker',
      }),
      ...this.#settings,
      ...settings,
    };
    const sets = Object.entries(all).flatMap(([name, value]) => (value === undefined ? [] : `${name}=${value}`));
    const { configuration, errors } = resolveConfiguration({ sets });
    if (errors.length > 0) throw new Error(errors.join('\n'));
    return configuration;
  }

  /** Kills the node if it runs, and starts it. Resolves when it has a cluster. A test may leave the promise pending. */
  start(id: number, settings: Settings = {}, timeouts: SecurityTimeouts = {}): Promise<MoldauNode> {
    const abort = new AbortController();
    const halt = (reason: string): never => {
      throw new Error(`node ${id} halted: ${reason}`);
    };
    const options = { logger: this.#logger(id), halt, timeouts, signal: abort.signal, cutFile: this.#cutFile(id) };
    const started = this.kill(id).then(async () => {
      this.servers.set(id, await Server.start({ ...options, configuration: this.configuration(id, settings) }));
      return this.node(id);
    });
    this.#starts.set(id, { abort, started });
    const limited = within(`the start of node ${id}`, started);
    limited.catch(({ message }: Error) => abort.signal.aborted || this.log.push(`${id} did not start: ${message}`));
    return limited;
  }

  /** Starts the nodes at the same time, because empty voters wait for each other. Resolves when they are ready. */
  async startReady(ids: readonly number[], settings: Settings | ((id: number) => Settings) = {}): Promise<void> {
    await Promise.all(ids.map((id) => this.start(id, typeof settings === 'function' ? settings(id) : settings)));
    await this.ready(...ids);
  }

  async ready(...ids: number[]): Promise<void> {
    await this.until(`the nodes ${ids} are ready`, () => ids.every((id) => this.servers.get(id)?.isReady));
  }

  /** Resolves to the first log line that has all of `fragments`. */
  logged(...fragments: (string | RegExp)[]): Promise<string> {
    const matches = (line: string) =>
      fragments.every((each) => (typeof each === 'string' ? line.includes(each) : each.test(line)));
    return this.until(`a node logs ${fragments}`, () => this.log.find(matches));
  }

  /** Like `until`, but the error of a timeout includes the end of the log. */
  until<Result>(what: string, condition: () => Result): ReturnType<typeof until<Result>> {
    return until(what, condition).catch(({ message }: Error) => {
      throw new Error(`${message}; the log ends with\n${this.log.slice(-30).join('\n')}`);
    });
  }

  /** The cluster closes this client when it is disposed of. */
  async client(ids: readonly number[], options: ConnectOptions = {}): Promise<Cluster> {
    const client = await connect({ bootstrap: ids.map((id) => this.address(id)).join(), protocol, ...options });
    this.#clients.push(client);
    return client;
  }

  /** A controlled shutdown. */
  stop(id: number): Promise<void> {
    return this.#end(id, 'stop');
  }

  async kill(...ids: number[]): Promise<void> {
    await Promise.all(ids.map((id) => this.#end(id, 'kill')));
  }

  /** Kills the nodes and deletes their data. */
  async wipe(...ids: number[]): Promise<void> {
    await this.kill(...ids);
    for (const id of ids) rmSync(join(this.directory, String(id)), { recursive: true });
  }

  /** Gives a stopped node other ports. */
  async move(id: number): Promise<void> {
    this.#ports.splice(PORTS_PER_NODE * (id - 1), PORTS_PER_NODE, ...(await freePorts(PORTS_PER_NODE)));
  }

  /** The node loses its peers and keeps its clients. */
  isolate(isolated: number): void {
    const ids = [...this.servers.keys()];
    for (const id of ids) {
      const lost = ids.filter((other) => other !== id && [id, other].includes(isolated));
      const ports = lost.map((other) => this.portsOf(other).peer);
      writeFileSync(this.#cutFile(id), JSON.stringify({ pid: process.pid, ports }));
    }
    process.emit('SIGURG');
  }

  heal(): void {
    for (const id of this.servers.keys()) rmSync(this.#cutFile(id));
    process.emit('SIGURG');
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#clients.map((client) => client.close({ timeoutMs: 0 })));
    await this.kill(...this.#starts.keys());
    rmSync(this.directory, { recursive: true, force: true });
  }

  /** Also ends a start that still waits for a cluster. */
  async #end(id: number, how: 'stop' | 'kill'): Promise<void> {
    const start = this.#starts.get(id);
    if (start === undefined) return;
    this.#starts.delete(id);
    start.abort.abort();
    await start.started.catch(() => {}); // `start` has reported the error
    const server = this.servers.get(id);
    this.servers.delete(id);
    await server?.[how]();
  }

  #logger(id: number): Logger {
    const record = (prefix: string, message: string, fields: object = {}) =>
      void this.log.push(`${prefix}${id}: ${message} ${JSON.stringify(fields)}`);
    const warn = (message: string, fields?: object) => {
      this.warnings.push(message);
      record('', message, fields);
    };
    const [debug, info] = [record.bind(null, 'debug '), record.bind(null, '')];
    const logger: Logger = { debug, info, warn, error: warn, child: () => logger };
    return logger;
  }

  #cutFile(id: number): string {
    return join(this.directory, `cut-${id}.json`);
  }
}

/** Three static voters with the replication settings of `startCluster`. No node runs yet. */
export function threeNodes(settings: Settings = {}): Promise<NodeCluster> {
  return NodeCluster.create({ ...replication(3), 'group.initial.rebalance.delay.ms': 0, ...settings }, [1, 2, 3]);
}
