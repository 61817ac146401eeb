import { type ClusterGroups, type ClusterOffsets, type GroupStatsQuery, StatsCollector } from '@moldau/broker';
import { type DiskSpace, type NodeId, type Ports, runAfter, type StreamAcceptor } from '@moldau/core';
import { type MetadataLoader, peerAddress } from '@moldau/metadata';
import { call, type messages, methods, serveUnary } from '@moldau/rpc';
import { nodeStats, type StatsSource } from './node-stats.ts';

type NodeFigures = messages.peer.NodeFigures;
type StatsPorts = Pick<Ports, 'transport' | 'clock' | 'timers' | 'files' | 'stoppedParts'>;

const RESPONSE_TIMEOUT_MS = 2000;
/** A node with a hung disk must still respond, so it waits at most this long for the disk space. */
const DISK_TIMEOUT_MS = 500;

export interface ClusterStatsOptions extends StatsSource {
  readonly loader: Pick<MetadataLoader, 'image'>;
  readonly directory: string;
  voters(): readonly { readonly id: NodeId; readonly address: string }[];
}

/**
 * Collects the stats of the whole cluster, on a node of any role. No promise rejects: the stats of a node that does not
 * respond in time are unknown. The results are not filtered by ACLs.
 */
export class ClusterStats {
  readonly #node: ClusterStatsOptions;
  readonly #ports: StatsPorts;
  readonly #collector: StatsCollector;
  /** Callers that wait for the disk space. They share one query, so a hung disk blocks only one thread. */
  #diskWaiters: Set<(space: DiskSpace | undefined) => void> | undefined;

  constructor(node: ClusterStatsOptions, ports: StatsPorts) {
    const { transport, clock, timers } = ports;
    this.#node = node;
    this.#ports = ports;
    this.#collector = new StatsCollector({ image: node.loader.image, transport, clock, timers }, node.broker?.stats);
  }

  peerService(): [path: string, acceptor: StreamAcceptor] {
    const { Node } = methods.Figures;
    return [Node.path, serveUnary(Node, ({ topics }, _peer, reply) => this.#localStats(topics, reply))];
  }

  /**
   * Queries all brokers and voters, including their stats of `topics`. A node that does not respond maps to undefined.
   */
  async nodes(topics: readonly string[] = []): Promise<ReadonlyMap<NodeId, NodeFigures | undefined>> {
    const { nodeId, voters, loader } = this.#node;
    const addresses = new Map<NodeId, string | undefined>([[nodeId, undefined]]);
    for (const [id, broker] of loader.image.brokers) addresses.set(id, peerAddress(broker));
    for (const { id, address } of voters()) addresses.set(id, address);
    const sorted = [...addresses].sort(([one], [other]) => one - other);
    return new Map(
      await Promise.all(sorted.map(async ([id, address]) => [id, await this.#query(id, address, topics)] as const)),
    );
  }

  /** Returns the offsets of the named topics, or of all topics. */
  offsets(topics?: readonly string[]): Promise<ClusterOffsets> {
    return new Promise((resolve) => this.#collector.offsets(topics, resolve));
  }

  groups(query: GroupStatsQuery = {}): Promise<ClusterGroups> {
    return new Promise((resolve) => this.#collector.groups(query, resolve));
  }

  /** Reports the disk space of this node, or undefined if the query times out. */
  disk(done: (space: DiskSpace | undefined) => void): void {
    const { files } = this.#ports;
    const isQueryPending = this.#diskWaiters !== undefined;
    this.#diskWaiters ??= new Set();
    const waiters = this.#diskWaiters;
    const report = (space: DiskSpace | undefined) => {
      timer.cancel();
      waiters.delete(report);
      done(space);
    };
    const timer = runAfter(this.#ports, DISK_TIMEOUT_MS, () => report(undefined));
    waiters.add(report);
    if (isQueryPending) return;
    files.space(this.#node.directory, (_error, space) => {
      this.#diskWaiters = undefined;
      for (const waiter of waiters) waiter(space);
    });
  }

  #localStats(topics: readonly string[], done: (stats: NodeFigures) => void): void {
    this.disk((space) => done(nodeStats(this.#node, topics, space, this.#ports.stoppedParts.list())));
  }

  #query(id: NodeId, address: string | undefined, topics: readonly string[]): Promise<NodeFigures | undefined> {
    const { transport, clock, timers } = this.#ports;
    return new Promise((resolve) => {
      if (id === this.#node.nodeId) return this.#localStats(topics, resolve);
      if (address === undefined) return resolve(undefined);
      const options = { timeoutMs: RESPONSE_TIMEOUT_MS, clock, timers };
      // Another node may have taken over the address of a removed one.
      call(transport, address, methods.Figures.Node, { topics }, options, (_error, stats) =>
        resolve(stats?.nodeId === id ? stats : undefined),
      );
    });
  }
}
