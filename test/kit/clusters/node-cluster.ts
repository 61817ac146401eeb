import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Cluster, type ConnectOptions, connect } from '@moldau/client';
import type { Configuration, Logger } from '@moldau/core';
import { Server } from '@moldau/server/io';
import { WAIT } from '@moldau/test-kit';
import { vi } from 'vitest';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';
import { type GivenSettings, nodeConfigurations, portsFor } from '../../../packages/testing/src/node-configurations.ts';

/** Three nodes in this process. A test starts each with its own settings, and can cut one off from its peers. */
export class NodeCluster implements AsyncDisposable {
  /** The messages of all warnings that the nodes have logged. */
  readonly warnings: string[] = [];
  readonly #directory: string;
  readonly #ports: readonly number[];
  readonly #settings: GivenSettings;
  readonly #servers = new Map<number, Server>();
  readonly #clients: Cluster[] = [];

  private constructor(directory: string, ports: readonly number[], settings: GivenSettings) {
    this.#directory = directory;
    this.#ports = ports;
    this.#settings = { 'cluster.id': 'AAAAAAAAAAAAAAAAAAAAQQ', ...settings };
  }

  /** No node runs yet. */
  static async create(settings: GivenSettings = {}): Promise<NodeCluster> {
    const directory = await mkdtemp(join(tmpdir(), 'moldau-'));
    return new NodeCluster(directory, await freePorts(portsFor(3)), settings);
  }

  /** The client address of a node. */
  address(id: number): string {
    return this.#configuration(id).listeners[0]!.replace(/^.*:\/\//, '');
  }

  peerAddress(id: number): string {
    return this.#configuration(id)['peer.listener']!;
  }

  /** Resolves when these nodes are ready. */
  async start(ids: readonly number[], settings: GivenSettings = {}): Promise<void> {
    const warn = (message: string) => void this.warnings.push(message);
    const logger: Logger = { debug() {}, info() {}, warn, error: warn, child: () => logger };
    const halt = (reason: string): never => {
      throw new Error(`a node halted: ${reason}`);
    };
    // Empty nodes wait for each other before they found a cluster, so they must start at the same time.
    const start = async (id: number) => {
      const configuration = this.#configuration(id, settings);
      this.#servers.set(id, await Server.start({ configuration, logger, halt, cutFile: this.#cutFile(id) }));
    };
    await Promise.all(ids.map(start));
    await vi.waitUntil(() => ids.every((id) => this.#servers.get(id)!.isReady), WAIT);
  }

  async client(ids: readonly number[], options: Omit<ConnectOptions, 'bootstrap'> = {}): Promise<Cluster> {
    const client = await connect({ ...options, bootstrap: ids.map((id) => this.address(id)).join() });
    this.#clients.push(client);
    return client;
  }

  /** The node loses its peers and keeps its clients. */
  async isolate(isolated: number): Promise<void> {
    const ids = [1, 2, 3];
    const peerPort = (id: number) => Number(this.peerAddress(id).split(':')[1]);
    for (const id of ids) {
      const ports = ids.filter((other) => other !== id && [id, other].includes(isolated)).map(peerPort);
      await writeFile(this.#cutFile(id), JSON.stringify({ pid: process.pid, ports }));
    }
    process.emit('SIGURG');
  }

  async heal(): Promise<void> {
    for (const id of this.#servers.keys()) await rm(this.#cutFile(id));
    process.emit('SIGURG');
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#clients.map((client) => client.close({ timeoutMs: 0 })));
    await Promise.all(Array.from(this.#servers.values(), (server) => server.kill()));
    await rm(this.#directory, { recursive: true, force: true });
  }

  #configuration(id: number, own: GivenSettings = {}): Configuration {
    return nodeConfigurations(3, this.#ports, this.#directory, { ...this.#settings, ...own })[id - 1]!;
  }

  #cutFile(id: number): string {
    return join(this.#directory, `cut-${id}.json`);
  }
}
