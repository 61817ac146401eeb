import { type Instant, maxOf, runAfter, type Timer, type TopicId } from '@moldau/core';
import type { ImageDelta } from '@moldau/metadata';
import type { Partition } from '@moldau/replication';
import { PrefixDeletions } from './prefix-deletions.ts';
import { expected } from './remote-error.ts';
import { RemoteReplica } from './replica/remote-replica.ts';
import { ReplicaTicks } from './replica-ticks.ts';
import { Tier } from './tier.ts';
import type { TieringHost } from './tiering-host.ts';

/**
 * Tiered storage on one broker. While the cluster has no tiered topic and no prefix to delete, it has no timer and no
 * metric, and sends no request.
 */
export class TieredStorage {
  readonly tier: Tier;
  readonly #deletions: PrefixDeletions;
  readonly #ticks: ReplicaTicks;
  #timer: Timer | undefined;
  #gauges: (() => void)[] = [];
  /** The bytes that no replica here may delete, at the last tick, and when they last did not grow. */
  #backlog = { bytes: 0, baseBytes: 0, baseAt: 0, at: 0 };

  constructor(host: TieringHost) {
    this.tier = new Tier(host);
    this.#deletions = new PrefixDeletions(this.tier);
    this.#ticks = new ReplicaTicks(host, (replica) => this.#tickReplica(replica));
  }

  /** This broker's replicas of tiered topics. */
  *replicas(): Generator<RemoteReplica> {
    for (const topicId of this.tier.host.image.remote.topics.keys())
      for (const { remote } of this.#partitionsOf(topicId)) if (remote instanceof RemoteReplica) yield remote;
  }

  /** How fast the records that the store does not have are growing on this broker, in bytes per millisecond. */
  get backlogGrowth(): number {
    const { bytes, baseBytes, baseAt, at } = this.#backlog;
    return at > baseAt ? (bytes - baseBytes) / (at - baseAt) : 0;
  }

  /** Why the store rejects the uploads that are waiting. A key without write access, or a full store, still serves reads. */
  get uploadProblem(): string | undefined {
    const { uploadProblem } = this.tier.store.requests;
    return uploadProblem !== undefined && this.replicas().some(({ task }) => task?.isRetrying)
      ? uploadProblem
      : undefined;
  }

  /** Called before a replica gets its role. Returns false if it must stay offline for now. */
  prepare(partition: Partition, willLead: boolean): boolean {
    const topic = this.tier.host.image.remote.topics.get(partition.topicId);
    let replica = partition.remote as RemoteReplica | undefined;
    if (replica?.topic.remoteId !== topic?.remoteId) {
      replica?.close();
      replica = topic && new RemoteReplica(this.tier, partition, topic);
      partition.remote = replica;
      partition.changed('log-start');
      if (willLead && partition.leaderEpoch === this.#leaderEpochOf(partition)) replica?.roleChanged();
    }
    return replica?.prepare(willLead) ?? true;
  }

  onLeadershipChange({ remote }: Partition): void {
    if (this.tier.lifetime.isOver) (remote as RemoteReplica | undefined)?.close();
    else (remote as RemoteReplica | undefined)?.roleChanged();
  }

  /** Called after the replicas have applied the same delta. */
  imageChanged(delta: ImageDelta): void {
    const { image, replicas } = this.tier.host;
    if (!image.remote.isUsed && this.#timer === undefined) return;
    if (delta.remoteTopics.size > 0 || !delta.configs[Symbol.iterator]().next().done) this.tier.forgetSettings();
    for (const topicId of delta.remoteTopics)
      for (const partition of this.#partitionsOf(topicId)) {
        replicas.reapply(partition);
        (partition.remote as RemoteReplica | undefined)?.pointerChanged();
      }
    for (const { topicId, partition } of delta.remotePointers)
      (replicas.partition(topicId, partition)?.remote as RemoteReplica | undefined)?.pointerChanged();
    if (!image.remote.isUsed) this.#stop();
    else if (this.#timer === undefined && !this.tier.lifetime.isOver) this.#start();
  }

  close(): void {
    this.#stop();
    this.tier.lifetime.end();
    this.tier.downloads.cache.close();
  }

  #leaderEpochOf({ topicId, partition }: Partition): number | undefined {
    return this.tier.host.image.partition(topicId, partition)?.leaderEpoch;
  }

  *#partitionsOf(topicId: TopicId): Generator<Partition> {
    const { image, replicas } = this.tier.host;
    for (const { partition: index } of image.topics.get(topicId)?.partitions ?? []) {
      const partition = replicas.partition(topicId, index);
      if (partition !== undefined) yield partition;
    }
  }

  #start(): void {
    const { host, downloads, store } = this.tier;
    const { metrics, image } = host;
    const ofLeaders = (value: (replica: RemoteReplica) => number) =>
      [...this.replicas()].map((replica) => (replica.task === undefined ? 0 : value(replica)));
    const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);
    this.#gauges = [
      metrics.gauge('remote_copy_lag_bytes', () => sum(ofLeaders(({ lag }) => lag.bytes))),
      metrics.gauge(
        'remote_copy_lag_seconds',
        () =>
          maxOf(
            ofLeaders(({ lag }) => lag.ms),
            0,
          ) / 1000,
      ),
      metrics.gauge('remote_bytes', () => sum(ofLeaders(({ pointer }) => pointer?.bytes ?? 0))),
      metrics.gauge('remote_cache_bytes', () => downloads.cache.bytes),
      metrics.gauge('remote_deletions_pending', () => image.remote.dueDeletions.length),
      metrics.gauge('remote_store_failing', () => Number(store.isFailing || this.uploadProblem !== undefined)),
    ];
    this.#tickAfter(0);
  }

  #stop(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#ticks.cancel();
    for (const remove of this.#gauges.splice(0)) remove();
    this.tier.downloads.clearReports();
    this.tier.downloads.cache.shrink();
  }

  #tickAfter(ms: number): void {
    const { clock, configuration } = this.tier.host;
    this.#timer = runAfter(this.tier.host, ms, () => {
      this.#tickAfter(configuration['remote.log.manager.task.interval.ms']);
      this.#tick(clock.now());
    });
  }

  /** A broker that is still reading old metadata would act on topics and deletions that are long gone. */
  get #hasOldMetadata(): boolean {
    const { image, nodeId, lifecycle } = this.tier.host;
    return image.brokers.get(nodeId)?.epoch !== lifecycle.brokerEpoch;
  }

  /** The replica may have been removed, or its topic may have changed, since the interval began. */
  #tickReplica(replica: RemoteReplica): void {
    const { topicId, partition } = replica.partition;
    if (!this.#hasOldMetadata && this.tier.host.replicas.partition(topicId, partition)?.remote === replica)
      replica.tick();
  }

  #tick(now: Instant): void {
    const { marker, store, downloads } = this.tier;
    if (this.#hasOldMetadata) return;
    // A broker without work would otherwise never notice that the store is back.
    if (!marker.isVerified || store.isFailing) marker.verify().catch(expected);
    downloads.forgetOldFailures();
    this.#deletions.tick();
    const replicas = [...this.replicas()];
    this.#ticks.spread(replicas);
    const bytes = replicas.reduce((sum, { localOnlyBytes }) => sum + localOnlyBytes, 0);
    const before = this.#backlog;
    const isGrowing = bytes >= before.bytes && before.at > 0 && before.bytes > 0;
    this.#backlog = isGrowing ? { ...before, bytes, at: now } : { bytes, baseBytes: bytes, baseAt: now, at: now };
  }
}
