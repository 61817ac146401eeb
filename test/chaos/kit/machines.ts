import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Cluster, connect } from '@moldau/client';
import { SmallDisk } from '../../kit/small-disk.ts';
import { until } from '../../kit/until.ts';
import { type Layout, Machine } from './machine.ts';
import { Network } from './network.ts';

/** Each node is broker and controller. */
export const THREE_NODES: Layout = { brokers: [1, 2, 3], controllers: [1, 2, 3] };
/** The machine whose disk can be filled. */
export const SMALL_DISK = 3;
export const SMALL_DISK_MB = 2000;

/** A lagging follower leaves the ISR quickly, so that more happens in a short round. */
const defaults = ['default.replication.factor=3', 'min.insync.replicas=2', 'replica.lag.time.max.ms=3000'];

export function nodeIds({ brokers, controllers }: Layout): number[] {
  return [...new Set([...brokers, ...controllers])].sort((a, b) => a - b);
}

/** A cluster of machines that can fail independently. */
export class Machines {
  readonly directory = mkdtempSync(join(tmpdir(), 'moldau-chaos-'));
  readonly #settings: readonly string[];
  readonly #layout: Layout;
  readonly #clients: Cluster[] = [];
  #network: Network | undefined;
  #smallDisk: SmallDisk | undefined;
  #all: readonly Machine[] = [];

  /** `settings` apply to all nodes, as `name=value`. */
  constructor(settings: readonly string[], layout = THREE_NODES) {
    this.#layout = layout;
    this.#settings = [...defaults, ...settings];
  }

  get all(): readonly Machine[] {
    return this.#all;
  }

  get brokers(): readonly Machine[] {
    return this.#all.filter(({ isBroker }) => isBroker);
  }

  node(id: number): Machine {
    return this.#all[id - 1]!;
  }

  /** Resolves when all brokers are active. Throws `Skipped` if this host cannot provide such machines. */
  async up(): Promise<void> {
    const ids = nodeIds(this.#layout);
    const network = new Network(ids.length);
    this.#network = network;
    this.#smallDisk = new SmallDisk(this, SMALL_DISK, SMALL_DISK_MB);
    this.#all = ids.map((id) => {
      const smallDisk = id === SMALL_DISK ? this.#smallDisk : undefined;
      return new Machine({
        id,
        layout: this.#layout,
        directory: this.directory,
        network,
        smallDisk,
        settings: this.#settings,
      });
    });
    for (const machine of this.#all) machine.start();
    const client = await until('a node responds', () => this.client());
    await until('all brokers are active', async () => {
      const { brokers } = await client.admin.metadata({ topics: [] });
      return brokers.filter(({ state }) => state === 'active').length === this.brokers.length;
    });
  }

  /** Connects a client that is closed with the cluster. */
  async client(): Promise<Cluster> {
    const client = await connect({ bootstrap: this.brokers.map(({ clientAddress }) => clientAddress) });
    this.#clients.push(client);
    return client;
  }

  get pids(): number[] {
    return this.#all.flatMap(({ pid }) => pid ?? []);
  }

  async closeClients(): Promise<void> {
    await Promise.all(this.#clients.splice(0).map((client) => client.close({ timeoutMs: 0 })));
  }

  /** Stops all clients and nodes. With `keep`, the directory stays for inspection. */
  async close({ keep }: { readonly keep: boolean }): Promise<void> {
    await this.closeClients();
    await Promise.all(this.#all.map((machine) => machine.close()));
    if (keep) this.#smallDisk?.keep();
    else this.#smallDisk?.remove();
    this.#smallDisk = undefined;
    this.#network?.remove();
    if (!keep) rmSync(this.directory, { recursive: true, force: true });
  }
}
