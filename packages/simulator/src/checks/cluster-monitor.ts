import type { LeaderEpoch, NodeId, TopicId, Transport } from '@moldau/core';
import type { ImageDelta } from '@moldau/metadata';
import type { Partition } from '@moldau/replication';
import { isLifeTopic } from '../client/life/life-topics.ts';
import { onlyAdvances } from '../client/rising-groups.ts';
import type { ClusterMember, RunningNode } from '../cluster/cluster-member.ts';
import type { Incarnation } from '../kernel/incarnation.ts';
import type { ImageCheck } from './image/image-check.ts';
import { ImageMonitor } from './image/image-monitor.ts';
import { LogView } from './log-view.ts';
import { checkPoolLimits } from './memory-pools.ts';
import type { InspectedLog } from './observed-log.ts';
import { AbandonedCommits, OffsetsNeverFall } from './partition/offsets-never-fall.ts';
import type { PartitionCheck, Replica } from './partition/partition-check.ts';
import { PartitionMonitor } from './partition/partition-monitor.ts';
import { observeVoteRequests } from './quorum/observe-votes.ts';
import { type MonitoredMember, QuorumMonitor } from './quorum/quorum-monitor.ts';
import { storedBatches } from './stored-batches.ts';

export const METADATA = { id: 'AAAAAAAAAAAAAAAAAAAAAQ' as TopicId, directory: '__cluster_metadata-0' };

interface MonitoredNode {
  readonly member: ClusterMember;
  readonly running: RunningNode;
  readonly metadata: InspectedLog;
  readonly quorum: MonitoredMember;
  /** The replicas in the order in which the node last listed them. This saves a lookup per replica and event. */
  readonly replicas: MonitoredReplica[];
}

interface MonitoredReplica {
  readonly monitor: PartitionMonitor;
  readonly replica: Replica;
  /** The last cut that the replica of a mirror partition had applied when it joined the monitor. */
  readonly cutEpoch: LeaderEpoch | undefined;
}

/** Inspects a node after each of its events and runs the invariant checks on its state. */
export class ClusterMonitor {
  /** A scenario that forces an unclean election turns this off. */
  checksPartitions = true;
  /** Called once for each replica, after the event in which its node has opened it. */
  onReplica: ((member: ClusterMember, partition: Partition) => void) | undefined;
  readonly abandonedCommits = new AbandonedCommits();
  readonly #quorum = new QuorumMonitor();
  readonly #image: ImageMonitor;
  readonly #partitions = new Map<string, PartitionMonitor>();
  /** Maps every replica seen so far to its monitor. */
  readonly #replicas = new WeakMap<Partition, MonitoredReplica>();
  readonly #incarnations = new Map<Incarnation, MonitoredNode>();
  readonly #givenUp = new Set<TopicId>();
  readonly #addedChecks: ((partition: Partition) => readonly PartitionCheck[])[] = [
    ({ topicName }) =>
      topicName === '__consumer_offsets' ? [new OffsetsNeverFall(onlyAdvances, this.abandonedCommits)] : [],
  ];

  /** `agreed` is called for each new or changed partition once the change is committed. */
  constructor(agreed: ConstructorParameters<typeof ImageMonitor>[0]) {
    this.#image = new ImageMonitor(agreed);
  }

  /** The number of leader changes in the metadata quorum and in all partitions. */
  get leaderChanges(): number {
    return [this.#quorum, ...this.#partitions.values()].reduce((sum, { elections }) => sum + Math.max(0, elections), 0);
  }

  /** The name of each check and the number of comparisons that it made. */
  get checks(): { readonly name: string; readonly compared: number }[] {
    const compared = new Map<string, number>();
    for (const { checks } of [this.#quorum, this.#image, ...this.#partitions.values()])
      for (const check of checks) compared.set(check.name, (compared.get(check.name) ?? 0) + check.compared);
    return [...compared].map(([name, count]) => ({ name, compared: count }));
  }

  /** Adds the checks of a workload, before any node has started. */
  addChecks(ofImage: ImageCheck | undefined, ofPartition: (partition: Partition) => readonly PartitionCheck[]): void {
    if (ofImage !== undefined) this.#image.add(ofImage);
    this.#addedChecks.push(ofPartition);
  }

  /** Wraps the transport of a node so that the checks see its Vote requests. */
  observeVotes(transport: Transport, candidate: NodeId): Transport {
    return observeVoteRequests(transport, this.#quorum.electionOf(candidate));
  }

  /** Registers a node that has just started, before any event reaches it. */
  started(member: ClusterMember, running: RunningNode): void {
    const { node, incarnation } = running;
    const metadata = new LogView(node.logs.get(METADATA.id, 0)!);
    const stored = storedBatches(member.machine, METADATA.directory);
    const quorum = this.#quorum.join(
      { id: member.id, directoryId: node.identity.directoryId },
      metadata,
      stored,
      node.quorum,
    );
    node.quorum.subscribe(this.#quorum.listener(quorum));
    this.#image.join(node);
    for (const previous of this.#incarnations.keys()) if (!previous.alive) this.#incarnations.delete(previous);
    this.#incarnations.set(incarnation, { member, running, metadata, quorum, replicas: [] });
  }

  /** Records that a node's disk was replaced by an empty one. */
  replaced(id: NodeId): void {
    this.#quorum.replaced(id);
  }

  /** The committed metadata. */
  get image(): ImageMonitor['image'] {
    return this.#image.image;
  }

  /** Sets the listener for committed metadata records, replacing any previous one. */
  onMetadata(listener: ImageMonitor['listener']): void {
    this.#image.listener = listener;
  }

  /** Adds a listener for committed changes of the image. Returns a function that removes it. */
  onDelta(listener: (delta: ImageDelta) => void): () => void {
    this.#image.deltaListeners.add(listener);
    return () => this.#image.deltaListeners.delete(listener);
  }

  /** Sets the listener for committed metadata batches, replacing any previous one. */
  followMetadataBatches(listener: (batch: Buffer) => void): void {
    this.#image.onBatch = listener;
  }

  /** The largest high watermark that the partition ever had. */
  committedTo(topicId: TopicId, partition: number): number {
    return this.#partitions.get(`${topicId} ${partition}`)?.committedTo ?? 0;
  }

  /** Ends the checks of the replicas of a topic whose committed records are lost on purpose. */
  giveUp(topicId: TopicId): void {
    this.#givenUp.add(topicId);
  }

  /** Runs the checks after an event of this incarnation, which is one run of a node's process. */
  inspect(incarnation: Incarnation): void {
    const monitored = this.#incarnations.get(incarnation);
    if (monitored === undefined || !incarnation.alive) return;
    const { member, running, metadata, quorum, replicas } = monitored;
    checkPoolLimits(running);
    this.#quorum.inspect(quorum);
    this.#image.inspect(running.node, metadata, () => storedBatches(member.machine, METADATA.directory));
    if (!this.checksPartitions) return;
    let index = 0;
    for (const partition of running.node.broker?.replicas.partitions() ?? []) {
      if (this.#givenUp.size > 0 && this.#givenUp.has(partition.topicId)) continue;
      // The copy of a life topic is never cut, and its commits count even after its deletion.
      if (partition.mirror !== undefined && !isLifeTopic(partition.topicName)) {
        this.#inspectCopy(member, running, partition);
        continue;
      }
      if (replicas[index]?.replica.partition !== partition)
        replicas[index] = this.#replicas.get(partition) ?? this.#join(member, running, partition);
      const { monitor, replica } = replicas[index++]!;
      monitor.inspect(replica);
    }
  }

  /**
   * A cut discards committed records, so each one begins a new monitor. A replica joins it when it has applied the cut,
   * and is not inspected until then.
   */
  #inspectCopy(member: ClusterMember, running: RunningNode, partition: Partition): void {
    const agreed = this.image.partition(partition.topicId, partition.partition)?.mirror;
    const { cutEpoch } = partition.mirror!.log;
    if (agreed === undefined || agreed.cuts.at(-1)?.leaderEpoch !== cutEpoch) return;
    const known = this.#replicas.get(partition);
    const { monitor, replica } = known && known.cutEpoch === cutEpoch ? known : this.#join(member, running, partition);
    monitor.inspect(replica);
  }

  #join(member: ClusterMember, running: RunningNode, partition: Partition): MonitoredReplica {
    const { topicId, topicName, partition: index } = partition;
    const cutEpoch = partition.mirror?.log.cutEpoch;
    const key = cutEpoch === undefined ? `${topicId} ${index}` : `${topicId} ${index} ${cutEpoch}`;
    const monitor =
      this.#partitions.get(key) ??
      new PartitionMonitor(
        topicName,
        () => this.image.partition(topicId, index),
        this.#addedChecks.flatMap((checksOf) => checksOf(partition)),
      );
    this.#partitions.set(key, monitor);
    if (!this.#replicas.has(partition)) this.onReplica?.(member, partition);
    const joined = { monitor, replica: monitor.join(member, running, partition), cutEpoch };
    this.#replicas.set(partition, joined);
    return joined;
  }
}
