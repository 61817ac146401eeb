import type { MirrorTopic, PartitionRegistration, TopicImage } from '@moldau/metadata';
import { recordCountOf } from '@moldau/records';
import type { ClusterWorld } from '../../cluster/cluster-world.ts';
import type { SourceCluster } from '../../source/source-cluster.ts';
import type { SourceBatch, SourceLog } from '../../source/source-log.ts';
import type { AppendedBatch, CopyHistory } from './copy-history.ts';
import type { GroupCommit } from './group-commits.ts';
import type { MirrorChecks } from './mirror-checks.ts';

export type MirroredTopic = MirrorTopic & TopicImage;

export interface MirrorTruth {
  readonly world: ClusterWorld;
  readonly source: SourceCluster;
  readonly checks: MirrorChecks;
}

/** The state of a mirror partition and of its source at one moment. The procedures are checked by it. */
export class PartitionTruth {
  readonly label: string;
  readonly partition: number;
  readonly registration: PartitionRegistration;
  /** These two go on changing. */
  readonly history: CopyHistory;
  readonly log: SourceLog | undefined;
  readonly startOffset: number;
  readonly endOffset: number;
  readonly sourceStart: number;
  readonly sourceEnd: number;
  readonly sourceEpoch: number | undefined;
  /** The committed batches with records that the source's present history does not have. */
  readonly foreign: readonly AppendedBatch[];
  readonly commits: ReadonlyMap<string, GroupCommit>;
  /** Whether every running node has this registration, so that none acts on an older one. */
  readonly isKnownToAll: boolean;

  constructor({ world, source, checks }: MirrorTruth, registration: PartitionRegistration) {
    const { topicId, partition, partitionEpoch } = registration;
    const history = checks.historyOf(topicId, partition)!;
    const log = source.log(history.topic, partition);
    this.label = history.label;
    this.partition = partition;
    this.registration = registration;
    this.history = history;
    this.log = log;
    this.startOffset = history.startOffset;
    this.endOffset = history.committed.offset;
    this.sourceStart = log?.startOffset ?? 0;
    this.sourceEnd = log?.visibleEnd ?? 0;
    this.sourceEpoch = log?.leaderEpoch;
    this.foreign = history.batches.filter(({ source, hasRecords }) => hasRecords && !(source && log?.has(source)));
    this.commits = checks.commits.of(registration);
    const images = world.machines.flatMap((machine) => world.nodeOn(machine)?.loader.image ?? []);
    this.isKnownToAll = images.every((each) => each.partition(topicId, partition)?.partitionEpoch === partitionEpoch);
  }

  get cutEpoch(): number | undefined {
    return this.registration.mirror!.cuts.at(-1)?.leaderEpoch;
  }

  /** Whether both clusters still have the batch's offsets, and compaction has touched them in neither. */
  canCompare({ baseOffset }: AppendedBatch): boolean {
    const theirs = this.log?.batchAt(baseOffset);
    const isWhole = theirs === undefined || (hasRecords(theirs) && theirs.checksums.size === 1);
    return isWhole && baseOffset >= Math.max(this.startOffset, this.history.gapsBelow, this.sourceStart);
  }

  /** The first batch that the source still has, that the mirror was meant to copy, and that this log never had. */
  firstMissing(): SourceBatch | undefined {
    const copied = new Set(this.history.batches.map(({ source }) => source));
    const from = Math.max(this.sourceStart, this.history.skippedBelow);
    return this.log?.batches.find((batch) => batch.baseOffset >= from && hasRecords(batch) && !copied.has(batch));
  }
}

/** The state of each partition of the topic now. It is empty if the topic has been deleted. */
export function truthOf(truth: MirrorTruth, { id }: Pick<TopicImage, 'id'>): PartitionTruth[] {
  return (truth.world.image.topics.get(id)?.partitions ?? []).map((each) => new PartitionTruth(truth, each));
}

function hasRecords({ stored }: SourceBatch): boolean {
  return stored !== undefined && recordCountOf(stored) > 0;
}
