import { type Instant, minOf, type NodeId } from '@moldau/core';
import type { Partition } from '../partition.ts';
import { ReplicaFetcher, type ReplicaFetcherOptions } from './replica-fetcher.ts';

/** The streams to the leaders that this broker follows, one for each leader broker. */
export class ReplicaFetchers {
  readonly #options: Omit<ReplicaFetcherOptions, 'leader'>;
  readonly #fetchers = new Map<NodeId, ReplicaFetcher>();
  readonly #following = new Map<Partition, ReplicaFetcher>();

  constructor(options: Omit<ReplicaFetcherOptions, 'leader'>) {
    this.#options = options;
  }

  /** Also for a new leader epoch of the same leader. */
  follow(partition: Partition, leader: NodeId): void {
    const fetcher = this.#fetcher(leader);
    if (this.#following.get(partition) !== fetcher) this.unfollow(partition);
    this.#following.set(partition, fetcher);
    fetcher.follow(partition);
  }

  unfollow(partition: Partition): void {
    this.#following.get(partition)?.unfollow(partition);
    this.#following.delete(partition);
  }

  /** The written or flushed end of the partition's log rose. */
  advanced(partition: Partition): void {
    this.#following.get(partition)?.advanced(partition);
  }

  /** Where a broker listens for its peers; undefined: it is gone. */
  connectTo(leader: NodeId, address: string | undefined): void {
    this.#fetcher(leader).connectTo(address);
  }

  /** When the leader that is silent for longest was last heard; undefined when none is followed. */
  get silentSince(): Instant | undefined {
    const followed = [...this.#fetchers.values()].filter(({ size }) => size > 0);
    return followed.length === 0 ? undefined : (minOf(followed.map(({ answeredAt }) => answeredAt)) as Instant);
  }

  /** Under another broker epoch everything is said anew. */
  restart(): void {
    for (const fetcher of this.#fetchers.values()) fetcher.restart();
  }

  close(): void {
    for (const fetcher of this.#fetchers.values()) fetcher.close();
  }

  #fetcher(leader: NodeId): ReplicaFetcher {
    const known = this.#fetchers.get(leader);
    if (known !== undefined) return known;
    const fetcher = new ReplicaFetcher({ ...this.#options, leader });
    this.#fetchers.set(leader, fetcher);
    return fetcher;
  }
}
