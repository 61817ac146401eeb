import { type ClusterGroups, type ClusterOffsets, type GroupStatsQuery, StatsCollector } from '@moldau/broker';
import type { DiskSpace, Instant, NodeId, Ports, StreamAcceptor } from '@moldau/core';
import { type MetadataLoader, peerAddress } from '@moldau/metadata';
import { call, type messages, methods, serveUnary } from '@moldau/rpc';
import { type FiguredNode, nodeFigures } from './node-figures.ts';

type NodeFigures = messages.peer.NodeFigures;

const ANSWER_MS = 2000;
/** A node whose disk hangs still has to say so. */
const DISK_MS = 500;

export interface ClusterFiguresOptions extends FiguredNode {
  readonly loader: Pick<MetadataLoader, 'image'>;
  readonly directory: string;
  readonly voters: readonly { readonly id: NodeId; readonly address: string }[];
}

/**
 * The figures of the whole cluster, from a node of any role. No promise rejects: what a node does not tell in time is unknown.
 * Nothing here is cut down to anybody's rights.
 */
export class ClusterFigures {
  readonly #node: ClusterFiguresOptions;
  readonly #ports: Pick<Ports, 'transport' | 'clock' | 'timers' | 'files'>;
  readonly #calls: StatsCollector;
  /** Who waits for the disk. There is one question at a time, so a disk that hangs holds one thread. */
  #diskWaiters: Set<(space: DiskSpace | undefined) => void> | undefined;

  constructor(node: ClusterFiguresOptions, ports: Pick<Ports, 'transport' | 'clock' | 'timers' | 'files'>) {
    const { transport, clock, timers } = ports;
    this.#node = node;
    this.#ports = ports;
    this.#calls = new StatsCollector({ image: node.loader.image, transport, clock, timers }, node.broker?.stats);
  }

  peerService(): [path: string, acceptor: StreamAcceptor] {
    const { Node } = methods.Figures;
    return [Node.path, serveUnary(Node, ({ topics }, _peer, reply) => this.#own(topics, reply))];
  }

  /** Of all brokers and voters, with their share of `topics`; undefined for one that does not answer. */
  async nodes(topics: readonly string[] = []): Promise<ReadonlyMap<NodeId, NodeFigures | undefined>> {
    const { nodeId, voters, loader } = this.#node;
    const addresses = new Map<NodeId, string | undefined>([[nodeId, undefined]]);
    for (const [id, broker] of loader.image.brokers) addresses.set(id, peerAddress(broker));
    for (const { id, address } of voters) addresses.set(id, address);
    const asked = [...addresses].sort(([one], [other]) => one - other);
    return new Map(
      await Promise.all(asked.map(async ([id, address]) => [id, await this.#ask(id, address, topics)] as const)),
    );
  }

  /** Of all topics unless they are named. */
  offsets(topics?: readonly string[]): Promise<ClusterOffsets> {
    return new Promise((resolve) => this.#calls.offsets(topics, resolve));
  }

  groups(asked: GroupStatsQuery = {}): Promise<ClusterGroups> {
    return new Promise((resolve) => this.#calls.groups(asked, resolve));
  }

  /** Of this node; undefined when the disk does not tell soon. */
  disk(done: (space: DiskSpace | undefined) => void): void {
    const { files, clock, timers } = this.#ports;
    const isAsked = this.#diskWaiters !== undefined;
    this.#diskWaiters ??= new Set();
    const waiters = this.#diskWaiters;
    const tell = (space: DiskSpace | undefined) => {
      timer.cancel();
      waiters.delete(tell);
      done(space);
    };
    const timer = timers.at((clock.now() + DISK_MS) as Instant, () => tell(undefined));
    waiters.add(tell);
    if (isAsked) return;
    files.space(this.#node.directory, (_error, space) => {
      this.#diskWaiters = undefined;
      for (const waiter of waiters) waiter(space);
    });
  }

  #own(topics: readonly string[], done: (figures: NodeFigures) => void): void {
    this.disk((space) => done(nodeFigures(this.#node, topics, space)));
  }

  #ask(id: NodeId, address: string | undefined, topics: readonly string[]): Promise<NodeFigures | undefined> {
    const { transport, clock, timers } = this.#ports;
    return new Promise((resolve) => {
      if (id === this.#node.nodeId) return this.#own(topics, resolve);
      if (address === undefined) return resolve(undefined);
      const options = { timeoutMs: ANSWER_MS, clock, timers };
      // Another node may have the address of one that is gone.
      call(transport, address, methods.Figures.Node, { topics }, options, (_error, figures) =>
        resolve(figures?.nodeId === id ? figures : undefined),
      );
    });
  }
}
