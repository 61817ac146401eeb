import { getOrCreate, type Instant, minOf, type NodeId } from '@moldau/core';
import type { Partition } from '../partition.ts';
import { FollowerBacklogs } from './follower-backlogs.ts';
import { ReplicaFetcher, type ReplicaFetcherOptions } from './replica-fetcher.ts';

/** One ReplicaFetcher for each leader broker that this broker follows. */
export class ReplicaFetchers {
  readonly #options: Omit<ReplicaFetcherOptions, 'leader'>;
  readonly #fetchers = new Map<NodeId, ReplicaFetcher>();
  readonly #following = new Map<Partition, ReplicaFetcher>();

  constructor(options: Omit<ReplicaFetcherOptions, 'leader' | 'backlogs'>) {
    this.#options = { ...options, backlogs: new FollowerBacklogs(options.scheduler) };
  }

  /** Starts to fetch the partition from `leader`. Also called when the same leader starts a new leader epoch. */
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

  /** Called when the partition's written or flushed offset has advanced. */
  advanced(partition: Partition): void {
    this.#following.get(partition)?.advanced(partition);
    this.#options.backlogs.advanced();
  }

  /** Sets a broker's peer address, or undefined if it is no longer registered. */
  connectTo(leader: NodeId, address: string | undefined): void {
    this.#fetcher(leader).connectTo(address);
  }

  /** The oldest of the leaders' last response times, or undefined if this broker follows none. */
  get silentSince(): Instant | undefined {
    const followed = [...this.#fetchers.values()].filter(({ size }) => size > 0);
    return followed.length === 0 ? undefined : (minOf(followed.map(({ respondedAt }) => respondedAt)) as Instant);
  }

  /** Reopens all streams, because a stream is tied to one broker epoch. */
  restart(): void {
    for (const fetcher of this.#fetchers.values()) fetcher.restart();
  }

  close(): void {
    for (const fetcher of this.#fetchers.values()) fetcher.close();
  }

  #fetcher(leader: NodeId): ReplicaFetcher {
    return getOrCreate(this.#fetchers, leader, () => new ReplicaFetcher({ ...this.#options, leader }));
  }
}
