import { type ErrorCode, Errors, type Offset, pushAll } from '@moldau/core';
import type { ClusterImage, ImageDelta } from '@moldau/metadata';
import type { Caller, CoordinatorShard, ShardMarker } from './coordinator-shard.ts';
import { type ShardEnvironment, ShardHost } from './shard-host.ts';
import type { ShardLog } from './shard-log.ts';
import { shardOf } from './shard-of.ts';

export interface ShardsOptions<Input, Entry, Reply> {
  /** The internal topic. Its partition count comes from the metadata, never from a setting (G5). */
  readonly topicName: string;
  readonly image: ClusterImage;
  readonly environment: ShardEnvironment<Entry>;
  makeShard(log: ShardLog): CoordinatorShard<Input, Entry, Reply>;
}

interface Coverage {
  readonly partitionCount: number;
  readonly listedPartitions: number[];
  /** By partition. They show a client what an older broker has listed. */
  readonly leaders: number[];
}

/** The coordinators of one internal topic on this broker: one shard for each partition that the broker leads. */
export class Shards<Input, Entry, Reply extends object> {
  readonly #options: ShardsOptions<Input, Entry, Reply>;
  readonly #hosts = new Map<number, ShardHost<Input, Entry, Reply>>();
  /** Shards load one at a time, so that the first can serve early and the event loop stays responsive. */
  readonly #toLoad: ShardHost<Input, Entry, Reply>[] = [];
  #isLoading = false;
  #longestLoadMs = 0;

  constructor(options: ShardsOptions<Input, Entry, Reply>) {
    this.#options = options;
  }

  get topicName(): string {
    return this.#options.topicName;
  }

  /** Returns undefined until the internal topic exists. */
  partitionOf(key: string): number | undefined {
    const topic = this.#options.image.topicNamed(this.#options.topicName);
    return topic && shardOf(key, topic.partitions.length);
  }

  /** The shard that coordinates `key`, or an error if it is not on this broker. */
  of(key: string): ShardHost<Input, Entry, Reply> | ErrorCode {
    const partition = this.partitionOf(key);
    if (partition === undefined) return Errors.COORDINATOR_NOT_AVAILABLE;
    return this.#hosts.get(partition) ?? Errors.NOT_COORDINATOR;
  }

  /** Whether the shard of `key` is on this broker and cannot reach its replicas. */
  isStalled(key: string): boolean {
    const host = this.of(key);
    return typeof host === 'object' && host.isStalled;
  }

  /**
   * Sends a request for a list to every shard, and joins their lists. It fails if any shard fails, as while loading, so
   * that no result is incomplete.
   */
  submitToAll<Item>(input: (caller: Caller) => Input, done: (items: readonly Item[] | ErrorCode) => void): void {
    const hosts = [...this.#hosts.values()];
    const items: Item[] = [];
    let error: ErrorCode = Errors.NONE;
    let waitedFor = hosts.length;
    if (waitedFor === 0) return done(items);
    const respond = (reply: Reply | ErrorCode) => {
      if (typeof reply === 'number') error = reply;
      else pushAll(items, reply as unknown as readonly Item[]);
      waitedFor--;
      if (waitedFor === 0) done(error === Errors.NONE ? items : error);
    };
    for (const host of hosts) host.submit(input, respond);
  }

  /** The shards that are serving, for read-only use. */
  serving(): CoordinatorShard<Input, Entry, Reply>[] {
    return [...this.#hosts.values()].flatMap(({ shard }) => shard ?? []);
  }

  servingPartitions(): number[] {
    return [...this.#hosts].flatMap(([partition, host]) => (host.isServing ? partition : []));
  }

  /** Call this before a request to all shards. The result then says which partitions have served all along. */
  watchCoverage(): () => Coverage {
    const { image, topicName } = this.#options;
    const before = [...this.#hosts].filter(([, host]) => host.isServing);
    return () => ({
      partitionCount: image.topicNamed(topicName)?.partitions.length ?? -1,
      leaders: image.topicNamed(topicName)?.partitions.map(({ leader }) => leader) ?? [],
      listedPartitions: before.flatMap(([partition, host]) => (this.#hosts.get(partition) === host ? partition : [])),
    });
  }

  /** The number of shards that are not serving yet. */
  get loading(): number {
    return [...this.#hosts.values()].filter((host) => !host.isServing).length;
  }

  get longestLoadMs(): number {
    return this.#longestLoadMs;
  }

  /** Called when this broker starts leading the partition in a new leader epoch. */
  begin(partition: number, log: ShardLog): void {
    this.end(partition);
    const host = new ShardHost(this.#options.makeShard(log), log, this.#options.environment);
    this.#hosts.set(partition, host);
    this.#toLoad.push(host);
    if (!this.#isLoading) this.#loadNext();
  }

  /** Called when this broker stops leading the partition. */
  end(partition: number): void {
    const host = this.#hosts.get(partition);
    this.#hosts.delete(partition);
    host?.close();
  }

  committed(partition: number, highWatermark: Offset): void {
    this.#hosts.get(partition)?.committed(highWatermark);
  }

  transactionEnded(partition: number, marker: ShardMarker): void {
    this.#hosts.get(partition)?.transactionEnded(marker);
  }

  imageChanged(delta: ImageDelta): void {
    for (const host of this.#hosts.values()) host.imageChanged(delta);
  }

  close(): void {
    for (const partition of [...this.#hosts.keys()]) this.end(partition);
  }

  #loadNext(): void {
    const next = this.#toLoad.shift();
    this.#isLoading = next !== undefined;
    const { clock, timers } = this.#options.environment;
    if (next === undefined) return;
    timers.at(clock.now(), () => {
      const start = clock.now();
      next.load(() => {
        this.#longestLoadMs = Math.max(this.#longestLoadMs, clock.now() - start);
        this.#loadNext();
      });
    });
  }
}
