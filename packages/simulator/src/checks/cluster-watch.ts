import type { NodeId, TopicId, Transport } from '@moldau/core';
import type { Partition } from '@moldau/replication';
import type { ClusterMember, RunningNode } from '../cluster/cluster-member.ts';
import type { Life } from '../kernel/life.ts';
import { ImageWatch } from './image/image-watch.ts';
import { LogView } from './log-view.ts';
import type { InspectedLog } from './observed-log.ts';
import type { Replica } from './partition/partition-check.ts';
import { PartitionWatch } from './partition/partition-watch.ts';
import { overhearVotes } from './quorum/overhear-votes.ts';
import type { QuorumMember } from './quorum/quorum-check.ts';
import { QuorumWatch } from './quorum/quorum-watch.ts';
import { storedBatches } from './stored-batches.ts';

const METADATA = { id: 'AAAAAAAAAAAAAAAAAAAAAQ' as TopicId, directory: '__cluster_metadata-0' };

interface Watched {
  readonly member: ClusterMember;
  readonly running: RunningNode;
  readonly metadata: InspectedLog;
  readonly quorum: QuorumMember;
  /** The replicas in the order in which the node listed them last time, which saves a lookup for each after every event. */
  readonly replicas: WatchedReplica[];
}

interface WatchedReplica {
  readonly watch: PartitionWatch;
  readonly replica: Replica;
}

/** Looks at every node after every event of its life, and judges what it sees. */
export class ClusterWatch {
  readonly #quorum = new QuorumWatch();
  readonly #image: ImageWatch;
  readonly #partitions = new Map<string, PartitionWatch>();
  /** Each replica seen so far with its watch: looked for after every event. */
  readonly #replicas = new WeakMap<Partition, WatchedReplica>();
  readonly #lives = new Map<Life, Watched>();

  /** `agreed` hears of each new or changed partition, once it is committed. */
  constructor(agreed: ConstructorParameters<typeof ImageWatch>[0]) {
    this.#image = new ImageWatch(agreed);
  }

  /** How often another node took over the quorum or a partition. */
  get leaderChanges(): number {
    return [this.#quorum, ...this.#partitions.values()].reduce((sum, { elections }) => sum + Math.max(0, elections), 0);
  }

  /** Each property by name, with the comparisons made for it. */
  get checks(): { readonly name: string; readonly compared: number }[] {
    const compared = new Map<string, number>();
    for (const { checks } of [this.#quorum, this.#image, ...this.#partitions.values()])
      for (const check of checks) compared.set(check.name, (compared.get(check.name) ?? 0) + check.compared);
    return [...compared].map(([name, count]) => ({ name, compared: count }));
  }

  /** The transport to give to a node. */
  overhear(transport: Transport, candidate: NodeId): Transport {
    return overhearVotes(transport, this.#quorum.electionOf(candidate));
  }

  /** A node takes part, and nothing has happened to it yet. */
  started(member: ClusterMember, running: RunningNode, voter: boolean): void {
    const { node, life } = running;
    const metadata = new LogView(node.logs.get(METADATA.id, 0)!);
    const stored = storedBatches(member.machine.disk, METADATA.directory);
    const quorum = this.#quorum.join(member.id, voter, metadata, stored, node.quorum);
    node.quorum.subscribe(this.#quorum.listener(quorum));
    this.#image.join(node);
    for (const former of this.#lives.keys()) if (!former.alive) this.#lives.delete(former);
    this.#lives.set(life, { member, running, metadata, quorum, replicas: [] });
  }

  /** A node has lost its disk, and what it knew. */
  replaced(id: NodeId): void {
    this.#quorum.replaced(id);
  }

  /** What the cluster has agreed on by now. */
  get image(): ImageWatch['image'] {
    return this.#image.image;
  }

  /** One listener hears of each record of the metadata when it is committed. */
  onMetadata(listener: ImageWatch['listener']): void {
    this.#image.listener = listener;
  }

  /** `listener` hears of each batch of the metadata log, once it is agreed on. */
  followDecisions(listener: (batch: Buffer) => void): void {
    this.#image.onBatch = listener;
  }

  /** The largest high watermark that the partition ever had. */
  committedTo(topicId: TopicId, partition: number): number {
    return this.#partitions.get(`${topicId} ${partition}`)?.committedTo ?? 0;
  }

  /** Something happened to this life. */
  look(life: Life): void {
    const watched = this.#lives.get(life);
    if (watched === undefined || !life.alive) return;
    const { member, running, metadata, quorum, replicas } = watched;
    this.#quorum.look(quorum);
    this.#image.look(running.node, metadata, () => storedBatches(member.machine.disk, METADATA.directory));
    let index = 0;
    for (const partition of running.node.broker?.replicas.partitions() ?? []) {
      if (replicas[index]?.replica.partition !== partition)
        replicas[index] = this.#replicas.get(partition) ?? this.#join(member, running, partition);
      const { watch, replica } = replicas[index++]!;
      watch.look(replica);
    }
  }

  #join(member: ClusterMember, running: RunningNode, partition: Partition): WatchedReplica {
    const { topicId, topicName, partition: index } = partition;
    const key = `${topicId} ${index}`;
    const watch =
      this.#partitions.get(key) ?? new PartitionWatch(topicName, () => this.image.partition(topicId, index));
    this.#partitions.set(key, watch);
    const joined = { watch, replica: watch.join(member, running, partition) };
    this.#replicas.set(partition, joined);
    return joined;
  }
}
