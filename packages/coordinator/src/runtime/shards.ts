import {
  type ErrorCode,
  Errors,
  type Offset,
  type PartStatus,
  pushAll,
  runAfter,
  type StoppedParts,
  type Timer,
} from '@moldau/core';
import type { ClusterImage, ImageDelta } from '@moldau/metadata';
import type { Caller, CoordinatorShard, ShardMarker } from './coordinator-shard.ts';
import { type ShardEnvironment, ShardHost } from './shard-host.ts';
import type { ShardLog } from './shard-log.ts';
import { shardOf } from './shard-of.ts';

export interface ShardsOptions<Input, Entry, Reply> {
  /** The internal topic. Its partition count comes from the metadata, never from a setting (G5). */
  readonly topicName: string;
  /** What the register of stopped parts calls a shard. */
  readonly part: string;
  readonly stoppedParts: StoppedParts;
  readonly image: ClusterImage;
  readonly environment: ShardEnvironment<Entry>;
  makeShard(log: ShardLog): CoordinatorShard<Input, Entry, Reply>;
  /** Called before a new shard replaces one that has stopped, within the same leader epoch. */
  reloading(partition: number): void;
}

interface Leadership {
  readonly log: ShardLog;
  readonly status: PartStatus;
  /** Fires if the shard does not serve in time. */
  timer?: Timer;
}

/** A shard that takes longer to serve is reported as stopped. */
const LOAD_REPORTED_MS = 30_000;
/** A deposed shard's leadership normally ends within this time. Otherwise the shard is loaded again. */
const DEPOSED_GRACE_MS = 1_000;

interface Coverage {
  readonly partitionCount: number;
  readonly listedPartitions: number[];
  /** By partition. They show a client what an older broker has listed. */
  readonly leaders: number[];
}

/**
 * The coordinators of one internal topic on this broker: one shard for each partition that the broker leads. A shard
 * that stops while the broker still leads is loaded again, with a backoff.
 */
export class Shards<Input, Entry, Reply extends object> {
  readonly #options: ShardsOptions<Input, Entry, Reply>;
  readonly #hosts = new Map<number, ShardHost<Input, Entry, Reply>>();
  readonly #leaderships = new Map<number, Leadership>();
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
    const { stoppedParts, part, topicName } = this.#options;
    const leadership = { log, status: stoppedParts.track(part, `${topicName}-${partition}`) };
    this.#leaderships.set(partition, leadership);
    this.#open(partition, leadership, log);
  }

  /** Called when this broker stops leading the partition. */
  end(partition: number): void {
    const host = this.#hosts.get(partition);
    const leadership = this.#leaderships.get(partition);
    leadership?.timer?.cancel();
    leadership?.status.clear();
    this.#leaderships.delete(partition);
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

  #open(partition: number, leadership: Leadership, log: ShardLog): void {
    const { environment } = this.#options;
    const { status } = leadership;
    // The callbacks of a failed request may have ended the leadership before the shard reports its end.
    const isCurrent = () => this.#hosts.get(partition) === host;
    const reloadLater = (reason: string) => status.restartLater(reason, () => this.#reload(partition, leadership));
    const host: ShardHost<Input, Entry, Reply> = new ShardHost(this.#options.makeShard(log), log, environment, {
      serving: () => {
        leadership.timer?.cancel();
        status.resumed();
      },
      failed: (reason) => {
        if (!isCurrent()) return;
        leadership.timer?.cancel();
        if (!status.isStopped)
          environment.logger.error('a coordinator rejects all requests until it is loaded again', {
            partition,
            reason,
          });
        reloadLater(reason);
      },
      deposed: () => {
        const reason = 'its log rejects appends although this broker leads the partition';
        if (isCurrent()) leadership.timer = runAfter(environment, DEPOSED_GRACE_MS, () => reloadLater(reason));
      },
    });
    leadership.timer = runAfter(environment, LOAD_REPORTED_MS, () =>
      status.stopped(
        host.isStalled ? 'its replicas have not confirmed the records that it loaded' : 'it is still loading',
      ),
    );
    this.#hosts.set(partition, host);
    this.#toLoad.push(host);
    if (!this.#isLoading) this.#loadNext();
  }

  #reload(partition: number, leadership: Leadership): void {
    this.#hosts.get(partition)!.close();
    this.#options.reloading(partition);
    if (this.#leaderships.get(partition) === leadership) this.#open(partition, leadership, leadership.log.reopen());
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
