import { type Configuration, type Instant, maxOf, NO_LEADER, type NodeId, type TopicId } from '@moldau/core';
import {
  type ClusterImage,
  changePartition,
  changeToRecord,
  effectiveMinInsyncReplicas,
  nodeSetting,
  type PartitionRegistration,
  ResourceType,
} from '@moldau/metadata';
import { join, joinAll, NO_OUTCOME, type Outcome, type Report } from '../decision.ts';
import { allInDoubt, type LeaderlessPartitions, type ReplicaEnd } from './leaderless-partitions.ts';
import { type Election, type PartitionWish, partitionChange } from './partition-change.ts';
import { finishedMove } from './reassignment.ts';

/** Who may lead and be in sync, as it will be after the decision being made. */
export type Available = (id: NodeId) => boolean;

/** At most this many leaderships go back to their preferred replica at a time. */
const REBALANCE_MAX = 1_000;

/** Keeps leaders and in-sync replicas in line with the brokers there are. Decides only; the image is changed by replay. */
export class PartitionControl {
  readonly #image: ClusterImage;
  readonly #configuration: Configuration;
  readonly #leaderless: LeaderlessPartitions;

  constructor(image: ClusterImage, configuration: Configuration, leaderless: LeaderlessPartitions) {
    this.#image = image;
    this.#configuration = configuration;
    this.#leaderless = leaderless;
  }

  readonly available: Available = (id) => {
    const broker = this.#image.brokers.get(id);
    return broker !== undefined && !broker.fenced && !broker.shuttingDown;
  };

  /**
   * Takes leaderships and in-sync seats from a broker that stops, is gone, or came back as a new incarnation. `evidence`
   * says what that broker's copy of a partition is worth from now on.
   */
  withdraw(id: NodeId, now: Instant, evidence?: (partition: PartitionRegistration) => PartitionWish): Outcome {
    const available: Available = (other) => other !== id && this.available(other);
    return this.#each(this.#image.partitionsOn(id), (partition) =>
      this.resolve(partition, evidence?.(partition) ?? {}, available, now),
    );
  }

  /** A broker may be used again: it may lead where nobody does. */
  admit(id: NodeId, now: Instant): Outcome {
    const available: Available = (other) => other === id || this.available(other);
    return this.#each(this.#image.partitionsOn(id), (partition) =>
      partition.leader === NO_LEADER ? this.resolve(partition, {}, available, now) : NO_OUTCOME,
    );
  }

  /** Moves leaderships away from a broker whose disk hangs; its seats stay (L3). */
  relieve(id: NodeId, now: Instant): Outcome {
    return this.#each(this.#image.partitionsOn(id), (partition) =>
      partition.leader === id
        ? this.resolve(partition, { election: { kind: 'relief', of: id } }, this.available, now)
        : NO_OUTCOME,
    );
  }

  /** Looks again at partitions without a leader: time has passed, a replica has told its log end, a setting changed. */
  retry(partitions: Iterable<PartitionRegistration>, now: Instant): Outcome {
    return this.#each(partitions, (partition) => this.resolve(partition, {}, this.available, now));
  }

  /**
   * An operator wants a leader at any price: the longest log among seat holders in doubt, even if they are fewer than the
   * minimum, else whoever is available.
   */
  forceLeader(partition: PartitionRegistration): Outcome {
    const known = allInDoubt(partition) ? this.#knownEnds(partition, this.available) : [];
    const election: Election = known.length > 0 ? { kind: 'longest-log', leader: longest(known) } : { kind: 'unclean' };
    const change = partitionChange(
      partition,
      { election },
      { minIsr: this.#minIsr(partition), available: this.available },
    );
    if (change?.leader === undefined) return NO_OUTCOME;
    const report = this.#electionReport(partition, changePartition(partition, change));
    return { records: [changeToRecord(partition, change)], reports: [report] };
  }

  /** Leaderships that can go back to the first replica. */
  readonly rebalance = (now: Instant): Outcome => {
    const outcomes: Outcome[] = [];
    for (const { partitions } of this.#image.topics.values()) {
      for (const partition of partitions) {
        const preferred = partition.replicas[0]!;
        if (partition.leader === preferred || !partition.isr.includes(preferred)) continue;
        outcomes.push(this.resolve(partition, { election: { kind: 'preferred' } }, this.available, now));
        if (outcomes.length === REBALANCE_MAX) return joinAll(outcomes);
      }
    }
    return joinAll(outcomes);
  };

  /**
   * The change of one partition, with an election where it ends without a leader, and the end of a move where its time has
   * come. That end is a change of its own: a leader that proposed the last new member hears of the proposal only, and can
   * change the ISR again only once its image has the new replicas and their minimum.
   */
  resolve(partition: PartitionRegistration, wish: PartitionWish, available: Available, now: Instant): Outcome {
    const { outcome, after } = this.#change(partition, wish, available, now);
    const assignment = finishedMove(after);
    return assignment === undefined
      ? outcome
      : join(outcome, this.#change(after, { assignment }, available, now).outcome);
  }

  #change(
    partition: PartitionRegistration,
    wish: PartitionWish,
    available: Available,
    now: Instant,
  ): { readonly outcome: Outcome; readonly after: PartitionRegistration } {
    const rules = { minIsr: this.#minIsr({ ...partition, ...wish.assignment }), available };
    let change = partitionChange(partition, wish, rules);
    let after = change === undefined ? partition : changePartition(partition, change);
    const settled = after.leader !== NO_LEADER || wish.planned;
    const election = settled ? undefined : this.#lastResort(after, rules.minIsr, available, now);
    const before = after;
    if (election !== undefined) {
      change = partitionChange(partition, { ...wish, election }, rules);
      after = change === undefined ? partition : changePartition(partition, change);
    }
    if (change === undefined) return { outcome: NO_OUTCOME, after };
    const reports = election === undefined ? [] : [this.#electionReport(before, after)];
    return { outcome: { records: [changeToRecord(partition, change)], reports }, after };
  }

  #minIsr(partition: PartitionRegistration): number {
    return effectiveMinInsyncReplicas(this.#image, this.#image.topics.get(partition.topicId)!.name, partition);
  }

  /** Where no seat holder free of doubt is available (P14). */
  #lastResort(
    partition: PartitionRegistration,
    minIsr: number,
    available: Available,
    now: Instant,
  ): Election | undefined {
    if (allInDoubt(partition)) {
      const waitedEnough = this.#leaderless.waitedEnough(partition, now);
      const known = this.#knownEnds(partition, available);
      const { elr, lastKnownElr } = partition;
      // There may never have been more: made, or given its minimum, while few were in sync.
      const least = Math.min(minIsr, elr.length + lastKnownElr.length);
      const enough = waitedEnough ? least : Math.max(least, elr.length);
      if (known.length >= enough) return { kind: 'longest-log', leader: longest(known) };
      if (!waitedEnough) return undefined;
    }
    return this.#uncleanAllowed(partition.topicId) && partition.replicas.some(available)
      ? { kind: 'unclean' }
      : undefined;
  }

  /** Available seat holders whose present incarnation has told its log end; a single one has nobody to be compared with. */
  #knownEnds(partition: PartitionRegistration, available: Available): (readonly [NodeId, ReplicaEnd | undefined])[] {
    const ends = this.#leaderless.endsOf(partition);
    return partition.replicas
      .filter((id) => partition.elr.includes(id) && available(id))
      .map((id) => [id, ends.get(id)] as const)
      .filter(([id, end]) => partition.elr.length === 1 || end?.brokerEpoch === this.#image.brokers.get(id)?.epoch);
  }

  #uncleanAllowed(topicId: TopicId): boolean {
    const name = 'unclean.leader.election.enable';
    const topic = this.#image.topics.get(topicId)!.name;
    const { configs } = this.#image;
    const own = configs.of(ResourceType.TOPIC, topic).get(name);
    if (own === undefined) return nodeSetting(configs, this.#configuration, name);
    return own.trim().toLowerCase() === 'true';
  }

  /** P22: whoever reads the log learns which records may be gone, and where from. */
  #electionReport(before: PartitionRegistration, after: PartitionRegistration): Report {
    const unclean = after.leaderRecoveryState === 'recovering';
    const ends = this.#leaderless.endsOf(before);
    const end = ends.get(after.leader)?.flushedOffset;
    const longestEnd = maxOf(
      [...ends.values()].map(({ flushedOffset }) => flushedOffset),
      -1,
    );
    return {
      type: 'report',
      level: 'warn',
      isUnclean: unclean,
      message: unclean
        ? 'unclean leader election: acknowledged records may be lost'
        : 'leader elected among replicas that all stopped uncleanly: the one with the longest log',
      fields: {
        topic: this.#image.topics.get(before.topicId)!.name,
        partition: before.partition,
        leader: after.leader,
        leaderEpoch: after.leaderEpoch,
        formerSeats: before.elr,
        ...(end !== undefined && { oldEnd: longestEnd, newEnd: end, recordsGivenUp: Math.max(0, longestEnd - end) }),
      },
    };
  }

  #each(partitions: Iterable<PartitionRegistration>, decide: (partition: PartitionRegistration) => Outcome): Outcome {
    return joinAll(Array.from(partitions, decide));
  }
}

function longest(ends: readonly (readonly [NodeId, ReplicaEnd | undefined])[]): NodeId {
  const order = (end: ReplicaEnd | undefined) => [end?.lastEpoch ?? -1, end?.flushedOffset ?? -1] as const;
  const [leader] = ends.reduce((best, next) => {
    const [[epoch, offset], [bestEpoch, bestOffset]] = [order(next[1]), order(best[1])];
    return epoch > bestEpoch || (epoch === bestEpoch && offset > bestOffset) ? next : best;
  });
  return leader;
}
