import {
  type Configuration,
  type DeadlineScheduler,
  getOrCreate,
  type MemoryBudget,
  type Metrics,
  NO_OFFSET,
  type NodeId,
  ReplicaMap,
  type TopicConfiguration,
  type TopicId,
} from '@moldau/core';
import type { ClusterImage, ImageDelta } from '@moldau/metadata';
import { type Partition, topicConfiguration } from '@moldau/replication';
import { FetchMemory } from './fetch-memory.ts';
import type { MirrorStatus } from './mirror-status.ts';
import { PartitionCopy, type PartitionCopyHost } from './partition-copy.ts';
import { type AlterMirrorPartitions, PartitionUpdates } from './partition-updates.ts';
import { SourceFetcher, type SourceFetcherPorts } from './source-fetcher.ts';

export interface MirrorFetchersOptions extends SourceFetcherPorts {
  readonly nodeId: NodeId;
  readonly configuration: Configuration;
  readonly image: ClusterImage;
  readonly metrics: Metrics;
  readonly memory: Pick<MemoryBudget, 'replication'>;
  readonly scheduler: DeadlineScheduler;
  readonly alterMirrorPartitions: AlterMirrorPartitions;
}

/**
 * Copies the mirror partitions that this broker leads from their sources. Followers replicate them like any other
 * partition. A broker that leads none has no timer and no connection for them.
 */
export class MirrorFetchers {
  readonly #options: MirrorFetchersOptions;
  readonly #host: PartitionCopyHost;
  #fetchMemory: FetchMemory | undefined;
  readonly #copies = new ReplicaMap<PartitionCopy>();
  /** By the mirror's name. */
  readonly #sources = new Map<string, SourceFetcher>();
  /** Each topic's effective config, until the image changes. */
  readonly #settings = new Map<string, TopicConfiguration>();

  constructor(options: MirrorFetchersOptions) {
    const { nodeId, clock, logger, metrics, scheduler, alterMirrorPartitions } = options;
    this.#options = options;
    const updates = new PartitionUpdates(nodeId, alterMirrorPartitions, scheduler);
    this.#host = { clock, logger, metrics, updates, settingsOf: (name) => this.#settingsOf(name) };
  }

  /** Called when this broker gains or loses a leadership, also from one leader epoch to the next. */
  onLeadershipChange(partition: Partition): void {
    if (partition.mirror === undefined) return;
    const previous = this.#copies.get(partition.topicId, partition.partition);
    this.#copies.delete(partition.topicId, partition.partition);
    // Adding first keeps the connections open.
    if (partition.role.kind === 'leader') this.#add(partition);
    if (previous !== undefined) this.#sources.get(previous.mirrorTopic.mirror)?.remove(previous);
  }

  imageChanged(delta: ImageDelta): void {
    if (this.#settings.size > 0) this.#settings.clear();
    for (const name of delta.mirrors) {
      const mirror = this.#options.image.mirrors.all.get(name);
      if (mirror !== undefined) this.#sources.get(name)?.alter(mirror);
      else this.#forget(name);
    }
  }

  /** Undefined unless this broker leads the partition, and the partition belongs to a mirror. */
  status(topicId: TopicId, partition: number): MirrorStatus | undefined {
    const copy = this.#copies.get(topicId, partition);
    return copy && this.#statusOf(copy);
  }

  *statuses(): Generator<MirrorStatus> {
    for (const copy of this.#copies) yield this.#statusOf(copy);
  }

  /**
   * Lets a compacted partition reach the source's end although the source has no batch there. Only a promotion needs
   * that, for otherwise the source's next batch fills the gap.
   */
  fillTrailingGap(topicId: TopicId, partition: number): void {
    const copy = this.#copies.get(topicId, partition);
    if (copy?.isCompacted && copy.progress.sourceEndOffset > copy.log.endOffset) copy.wantsTrailingGap = true;
  }

  close(): void {
    for (const name of this.#sources.keys()) this.#forget(name);
    this.#fetchMemory?.close();
  }

  #add(partition: Partition): void {
    const { mirrors } = this.#options.image;
    const topic = mirrors.topic(partition.topicId);
    if (topic === undefined) return;
    const copy = new PartitionCopy(partition, topic, this.#host);
    this.#copies.set(partition.topicId, partition.partition, copy);
    if (!copy.replica.isReadOnly) copy.reportPromotion();
    if (!copy.isActive) return;
    this.#fetchMemory ??= new FetchMemory(this.#options);
    const source =
      this.#sources.get(topic.mirror) ??
      new SourceFetcher(mirrors.all.get(topic.mirror)!, this.#options, this.#fetchMemory);
    this.#sources.set(topic.mirror, source);
    source.add(copy);
  }

  #forget(name: string): void {
    for (const copy of [...this.#copies].filter(({ mirrorTopic }) => mirrorTopic.mirror === name)) {
      this.#copies.delete(copy.local.topicId, copy.partition);
      this.#sources.get(name)?.remove(copy);
    }
    this.#sources.delete(name);
  }

  #statusOf(copy: PartitionCopy): MirrorStatus {
    const { local, log, progress, replica, mirrorTopic, problem } = copy;
    progress.committed(log.highWatermark);
    const { sourceEndOffset } = progress;
    return {
      topicId: local.topicId,
      topicName: local.topicName,
      partition: local.partition,
      mirror: mirrorTopic.mirror,
      state: replica.isReadOnly ? mirrorTopic.state : 'promoted',
      leaderEpoch: copy.leaderEpoch,
      logStartOffset: log.startOffset,
      logEndOffset: log.endOffset,
      committedOffset: copy.isHighWatermarkReplicated ? log.highWatermark : NO_OFFSET,
      sourceEndOffset,
      lagRecords: sourceEndOffset === NO_OFFSET ? -1 : Math.max(sourceEndOffset - log.highWatermark, 0),
      lagMs: replica.isReadOnly ? Math.round(this.#options.clock.now() - progress.caughtUpAt) : 0,
      isChecked: copy.wasChecked && copy.fault === undefined,
      isThrottled: copy.isThrottled,
      openTransactions: replica.log.openTransactions,
      fault: copy.fault,
      problem: problem?.message,
      problemType: problem?.name,
      promotionOffset: copy.promotedOffset,
      abortedTransactions: replica.abortedTransactions,
    };
  }

  #settingsOf(topicName: string): TopicConfiguration {
    const { image, nodeId, configuration } = this.#options;
    return getOrCreate(this.#settings, topicName, () => topicConfiguration(image, nodeId, configuration, topicName));
  }
}
