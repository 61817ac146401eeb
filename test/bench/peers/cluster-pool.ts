import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Authority, makeAuthority } from '../../kit/certificates.ts';
import { startKafkaCluster } from '../../kit/clusters/apache-kafka.ts';
import { PARTITIONS, QUICK_DELETION, type Settings, type System } from '../../kit/clusters/system.ts';
import { tlsSettings } from '../../kit/clusters/tls-settings.ts';
import { onOwnCore } from '../systems/cores.ts';
import { startInstalled } from '../systems/installed-moldau.ts';
import { SlowFlush } from '../systems/slow-flush.ts';
import { startBareServer } from '../systems/start-bare-server.ts';
import { MOLDAU } from './compare-peers.ts';

/** A cluster whose flushes can be slowed down. */
export interface Cluster {
  readonly system: System;
  readonly flushes: SlowFlush;
  /** How long it has been under load, which determines how much of its code is optimized. */
  loadedSeconds: number;
}

export const KAFKAS = { default: 'Kafka', tuned: 'Kafka, tuned' } as const;

/** The tuned Kafka with Moldau's promise: it flushes each batch before it acknowledges it. */
export const FLUSHING_KAFKA = 'Kafka with flushes';

export const BARE_SERVER = 'Bare Node server';

/** Another checkout of Moldau, or Moldau with other flags of Node, which takes Kafka's place or runs beside it. */
export interface Baseline {
  readonly name: string;
  readonly checkout: string;
  readonly nodeFlags?: readonly string[] | undefined;
}

/** How a cluster differs from the usual one of its system. A pinned node has one core to itself. */
export type Trait = 'fsync' | 'tls' | 'pinned';

export function isKafka(name: string): boolean {
  return name === FLUSHING_KAFKA || Object.values<string>(KAFKAS).includes(name);
}

/** Returns the name of the cluster that has one more trait. */
export function withTrait(name: string, trait: Trait): string {
  return `${name}${TRAIT_SEPARATOR}${trait}`;
}

/** Moldau's clusters acknowledge from the page cache. This names the one with the default durability instead. */
export function durable(name: string): string {
  return withTrait(name, 'fsync');
}

const TRAIT_SEPARATOR = ' | ';
const COMMON = { 'group.initial.rebalance.delay.ms': 0, 'num.partitions': PARTITIONS } as const;
/** With its defaults, a single Kafka broker cannot create its transaction log. */
const SINGLE_KAFKA = { 'transaction.state.log.replication.factor': 1, 'transaction.state.log.min.isr': 1 } as const;

/** Kafka settings for few cores and little memory, with socket buffers that the kernel sizes and Moldau's timeouts. */
const TUNED = {
  'num.io.threads': 2,
  'num.network.threads': 1,
  'socket.send.buffer.bytes': -1,
  'socket.receive.buffer.bytes': -1,
  'replica.socket.receive.buffer.bytes': -1,
  'log.cleaner.dedupe.buffer.size': 16 * 2 ** 20,
  'broker.heartbeat.interval.ms': 500,
  'broker.session.timeout.ms': 3000,
  'controller.quorum.election.timeout.ms': 500,
  'controller.quorum.fetch.timeout.ms': 1000,
  'controller.quorum.election.backoff.max.ms': 250,
  'controller.quorum.append.linger.ms': 0,
} as const;
/** A flush blocks an I/O thread, so this Kafka has more of them. The broker's setting also applies to internal topics. */
const FLUSHING = { ...TUNED, 'log.flush.interval.messages': 1, 'num.io.threads': 8 } as const;
/** Three tuned nodes have half of Kafka's default heap, because their memory is compared. One node has all of it. */
const TUNED_HEAP_MB = 512;

/** The running clusters: at most one per system, all of the same size. Consecutive workloads share them. */
export class ClusterPool {
  readonly #port: number;
  readonly baseline: Baseline | undefined;
  readonly #clusters = new Map<string, Cluster>();
  #nodes = 0;
  /** Starts and stops in progress. */
  readonly #changes = new Set<Promise<unknown>>();
  #closed = false;
  /** The directory of the certificates of all TLS clusters. */
  #certificates: string | undefined;

  /** Clusters take ports from `port` to 257 above it, or free ones if it is 0. */
  constructor(port: number, baseline?: Baseline) {
    this.#port = port;
    this.baseline = baseline;
  }

  get closed(): boolean {
    return this.#closed;
  }

  /** Reuses the cluster of an earlier workload if it has this size. The cluster may not be ready yet. */
  async shared(name: string, nodes: number): Promise<Cluster> {
    if (nodes !== this.#nodes) await this.clear();
    this.#nodes = nodes;
    return this.#clusters.get(name) ?? (await this.#track(this.#start(name, nodes, {})));
  }

  /** Stops all clusters and runs `use` with a new one. */
  async alone<Result>(
    name: string,
    nodes: number,
    use: (system: System, flushes: SlowFlush) => Promise<Result>,
    settings: Settings = {},
  ): Promise<Result> {
    await this.clear();
    try {
      const { system, flushes } = await this.#track(this.#start(name, nodes, settings));
      return await use(system, flushes);
    } finally {
      await this.clear();
    }
  }

  /** Stops the cluster of one system. */
  async remove(name: string): Promise<void> {
    const cluster = this.#clusters.get(name);
    this.#clusters.delete(name);
    if (cluster !== undefined) await this.#track(cluster.system.stop().then(() => cluster.flushes.remove()));
  }

  /** Stops all clusters except those in `kept`. */
  async clear(kept: readonly string[] = []): Promise<void> {
    await Promise.all(
      [...this.#clusters.keys()].filter((name) => !kept.includes(name)).map((name) => this.remove(name)),
    );
  }

  /** Stops all processes and removes their files, including clusters that are starting. Later starts fail. */
  async close(): Promise<void> {
    this.#closed = true;
    await Promise.allSettled(this.#changes);
    await this.clear();
    await Promise.allSettled(this.#changes);
    if (this.#certificates !== undefined) rmSync(this.#certificates, { recursive: true, force: true });
  }

  #track<Change>(change: Promise<Change>): Promise<Change> {
    this.#changes.add(change);
    return change.finally(() => this.#changes.delete(change));
  }

  async #start(name: string, nodes: number, more: Settings): Promise<Cluster> {
    if (this.#closed) throw new Error('the command is ending');
    const flushes = await SlowFlush.create();
    const system = await this.#launch(name, nodes, { ...COMMON, ...more }, flushes).catch((error) => {
      flushes.remove();
      throw error;
    });
    const cluster = { system, flushes, loadedSeconds: 0 };
    this.#clusters.set(name, cluster);
    return cluster;
  }

  async #launch(cluster: string, nodes: number, given: Settings, { env }: SlowFlush): Promise<System> {
    const [name, ...traits] = cluster.split(TRAIT_SEPARATOR) as [string, ...Trait[]];
    const authority = traits.includes('tls') ? this.#makeAuthority() : undefined;
    const settings = { ...(authority && tlsSettings(authority)), ...given };
    const prefix = traits.includes('pinned') ? onOwnCore('broker') : [];
    const launch = (portsAbove: number) => ({ env, prefix, port: this.#port && this.#port + portsAbove });
    const start = () => {
      const kafkaSettings = { ...QUICK_DELETION, ...(nodes === 1 && SINGLE_KAFKA), ...settings };
      if (name === KAFKAS.default) return startKafkaCluster(nodes, kafkaSettings, launch(10));
      if (name === KAFKAS.tuned) {
        const heap = nodes === 1 ? {} : { heapMB: TUNED_HEAP_MB };
        return startKafkaCluster(nodes, { ...TUNED, ...kafkaSettings }, { ...launch(20), ...heap });
      }
      if (name === FLUSHING_KAFKA) return startKafkaCluster(nodes, { ...FLUSHING, ...kafkaSettings }, launch(40));
      if (name === BARE_SERVER) return startBareServer(launch(30));
      const [durability, above] = traits.includes('fsync') ? [{}, 5] : [{ 'log.durability': 'page-cache' }, 0];
      const where = name === MOLDAU ? launch(above) : { ...launch(50 + above), ...this.baseline };
      return startInstalled(nodes, { ...durability, ...settings }, where);
    };
    return Object.assign(await start(), authority && { authority: authority.file });
  }

  #makeAuthority(): Authority {
    this.#certificates ??= mkdtempSync(join(tmpdir(), 'moldau-bench-'));
    return makeAuthority(mkdtempSync(join(this.#certificates, 'cluster-')));
  }
}
