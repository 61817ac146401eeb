import { type Instant, type Ports, runAfter, StartRefused, type Timer } from '@moldau/core';
import type { NodeOptions } from '../node-options.ts';
import { type FounderList, founderList } from './founder-list.ts';
import { foundingStep } from './founding-rule.ts';
import { type Discovered, type FoundingStep, responding } from './founding-view.ts';
import { SeedPoller } from './seed-poller.ts';

/** How long a majority of the static voters waits for the others. */
const MAJORITY_WAIT_MS = 10_000;
const LOG_INTERVAL_MS = 10_000;

export type Decided = Exclude<FoundingStep, { kind: 'wait' | 'reject' }>;
type SearchPorts = Pick<Ports, 'transport' | 'clock' | 'timers' | 'logger'>;

/** Queries the seeds of an empty node until `foundingStep` allows it to found or join a cluster. */
export class ClusterSearch {
  readonly #options: NodeOptions;
  readonly #ports: SearchPorts;
  readonly #list: FounderList;
  readonly #poller: SeedPoller;
  readonly #outcome = Promise.withResolvers<Decided>();
  #own: Discovered;
  #isFounder: boolean;
  #majoritySince: Instant | undefined;
  #reason = 'waiting for the addresses of the seeds';
  #isResolving = false;
  #timer: Timer | undefined;
  #isClosed = false;

  constructor(own: Discovered, options: NodeOptions, ports: SearchPorts) {
    this.#options = options;
    this.#ports = ports;
    this.#list = founderList(options);
    this.#isFounder = this.#list.isFounder;
    this.#own = own;
    this.#poller = new SeedPoller(ports, () => this.#decide());
  }

  /** What this node responds to Discover. */
  get own(): Discovered {
    return this.#own;
  }

  /** Rejects with a StartRefused if the settings and the responses contradict each other. */
  async run(): Promise<Decided> {
    const { signal } = this.#options;
    const abort = () => this.#outcome.reject(signal!.reason);
    signal?.throwIfAborted();
    signal?.addEventListener('abort', abort);
    for (const seed of this.#list.seeds) this.#poller.add(seed);
    this.#remind();
    void this.#resolveSeeds();
    try {
      return await this.#outcome.promise;
    } finally {
      signal?.removeEventListener('abort', abort);
      this.#close();
    }
  }

  refresh(): void {
    this.#poller.refresh();
  }

  #close(): void {
    this.#isClosed = true;
    this.#poller.close();
    this.#timer?.cancel();
  }

  /** A name stands for all its addresses. */
  async #resolveSeeds(): Promise<void> {
    const { configuration, resolveSeed } = this.#options;
    if (resolveSeed !== undefined) {
      this.#isResolving = true;
      const kind = this.#list.staticVoters.length === 0 ? 'founder' : 'seed';
      const resolved = await Promise.all(
        configuration['controller.quorum.bootstrap.servers'].map((seed) => resolveSeed(seed)),
      );
      for (const address of resolved.flat()) this.#poller.add({ address, kind });
      this.#isResolving = false;
    }
    this.#decide();
  }

  #remind(): void {
    const { logger } = this.#ports;
    this.#timer = runAfter(this.#ports, LOG_INTERVAL_MS, () => {
      logger.warn(this.#reason);
      this.#remind();
      if (!this.#isResolving) void this.#resolveSeeds();
    });
  }

  #decide(): void {
    if (this.#isClosed) return;
    this.#learn();
    if (this.#isResolving) return;
    const now = this.#ports.clock.now();
    const step = foundingStep({
      ...this.#list,
      own: this.#own,
      isFounder: this.#isFounder,
      isClusterIdGiven: this.#options.clusterId !== undefined,
      hasWaited: now - (this.#majoritySince ?? now) >= MAJORITY_WAIT_MS,
      seeds: this.#poller.seeds,
    });
    if (step.kind === 'wait') {
      this.#reason = step.reason;
      this.#majoritySince = step.hasMajority ? (this.#majoritySince ?? now) : undefined;
      return;
    }
    this.#close();
    if (step.kind === 'reject') this.#outcome.reject(new StartRefused(step.what, step.hint));
    else this.#outcome.resolve(step);
  }

  /** Recognizes this node among its seeds, and follows the members of a cluster to its leader and to a node with this id. */
  #learn(): void {
    for (const { address, kind, state } of responding(this.#poller.seeds)) {
      if (state.directoryId === this.#own.directoryId) {
        this.#poller.remove(address);
        if (kind === 'founder' && this.#list.staticVoters.length === 0) this.#isFounder = true;
      }
      if (!state.isMember || (this.#options.clusterId ?? state.clusterId) !== state.clusterId) continue;
      if (state.hasSeenCluster) this.#own = { ...this.#own, hasSeenCluster: true };
      // The voters are queried only without a leader, because a failed one would delay the join.
      const leader = this.#poller.seeds.find((seed) => seed.address === state.leaderAddress)?.state;
      const isLeaderless = state.leaderId !== state.nodeId && (state.leaderAddress === '' || leader === 'silent');
      const namesakes = state.registered.filter(({ id }) => id === this.#own.nodeId);
      const named = [
        state.leaderAddress,
        ...[...namesakes, ...(isLeaderless ? state.voters : [])].map((node) => node.address),
      ];
      const isOther = (other: string) => ![address, '', state.peerAddress, this.#own.peerAddress].includes(other);
      for (const other of named.filter(isOther)) this.#poller.add({ address: other, kind: 'learned' });
    }
  }
}
