import type { DeadlineScheduler, Expiring } from '@moldau/core';
import {
  type BrokerEpoch,
  type Configuration,
  Errors,
  errorFields,
  type Instant,
  type IoError,
  type LeaderEpoch,
  type Logger,
  NO_EPOCH,
  NO_LEADER,
  type NodeId,
  type Offset,
  pushAll,
  ReplicaMap,
  type StreamAcceptor,
  type Timestamp,
  type TopicConfiguration,
  type TopicId,
  type Transport,
} from '@moldau/core';
import {
  type BrokerRegistration,
  type ClusterImage,
  type ConfigResource,
  effectiveMinInsyncReplicas,
  type ImageDelta,
  type PartitionRegistration,
  peerAddress,
  ResourceType,
} from '@moldau/metadata';
import { methods, serveStream } from '@moldau/rpc';
import { ReplicaFetchers } from './follower/replica-fetchers.ts';
import { awaitAcknowledged } from './leader/await-acknowledged.ts';
import { type AppendRequest, type AppendTarget, DelayedAppend } from './leader/delayed-append.ts';
import { DelayedFetch, type FetchRequest, type PartitionFetchResult } from './leader/delayed-fetch.ts';
import { type IsrController, IsrProposals } from './leader/isr-proposals.ts';
import type { Leadership } from './leader/leadership.ts';
import { LeadershipChecks } from './leader/leadership-checks.ts';
import { preferredReadReplica } from './leader/preferred-read-replica.ts';
import { type FollowerStream, proveLeadership } from './leader/prove-leadership.ts';
import { RejectedBatches } from './leader/rejected-batches.ts';
import { ReplicaFetchSession, type ReplicaSource } from './leader/replica-fetch-session.ts';
import { Partition, type PartitionHost } from './partition.ts';
import { PeerBrokers } from './peer-brokers.ts';
import { countReplicas, type ReplicaCounts } from './replica-counts.ts';
import type { LeaderAppend, ReplicaLog, ReplicaLogs } from './replica-log.ts';
import { ReplicationThrottle } from './replication-throttle.ts';
import { topicConfiguration } from './topic-configuration.ts';

export interface ReplicaManagerOptions {
  readonly nodeId: NodeId;
  readonly configuration: Configuration;
  /** The broker's own. It follows the committed metadata log and stays the same object. */
  readonly image: ClusterImage;
  readonly logs: ReplicaLogs;
  readonly controller: IsrController;
  readonly transport: Transport;
  readonly scheduler: DeadlineScheduler;
  readonly logger: Logger;
  /** A log turned out to be damaged: its seat must be given up before it is copied again. */
  readonly lost: (replica: Place) => void;
  /** A leadership of this broker began or ended; what lives on a partition's leader goes by it. */
  readonly onLeadershipChange?: (partition: Partition) => void;
}

export interface FlushedPosition {
  readonly topicId: TopicId;
  readonly partition: number;
  /** Of the record before `flushedOffset`. */
  readonly lastEpoch: LeaderEpoch;
  readonly flushedOffset: Offset;
}

type Place = Pick<PartitionRegistration, 'topicId' | 'partition'>;

/** Lag is looked at this many times within `replica.lag.time.max.ms`. */
const LAG_CHECKS = 4;
/** A leader may always take this long to answer, however short the wait: links can be slow, and both sides busy. */
const SILENCE_MS = 1000;
/** A few milliseconds' work. */
const PARTITIONS_PER_TURN = 1000;

/** All replicas on this broker: gives them their roles as the image tells, and the broker's requests their partitions. */
export class ReplicaManager implements PartitionHost, AppendTarget, ReplicaSource, Expiring {
  readonly #options: ReplicaManagerOptions;
  readonly #partitions = new ReplicaMap<Partition>();
  readonly #proposals: IsrProposals;
  readonly #leadershipChecks: LeadershipChecks;
  readonly #fetchers: ReplicaFetchers;
  readonly lagMaxMs: number;
  #brokerEpoch = -1 as BrokerEpoch;
  /** The image contains the present registration, and all roles in it were taken up. */
  #isCurrent = false;
  /** Leaderships of a former incarnation: their leader epochs are never continued (P6). */
  readonly #formerEpochs = new Map<Partition, LeaderEpoch>();
  /** Of topics met since the image last changed: each may have thousands of partitions. */
  readonly #settingsByTopic = new Map<string, TopicConfiguration>();
  /** Seats given up with the present registration: what is here of them makes way for an empty replica. */
  #givenUp: Place[] = [];
  readonly peers: PeerBrokers;
  readonly sessions = new Map<NodeId, FollowerStream>();
  readonly rejectedBatches: RejectedBatches;
  readonly throttle: ReplicationThrottle;
  /** For the peer port: `/moldau.peer.v1.Replication/Fetch`. */
  readonly acceptFollower: StreamAcceptor;

  constructor(options: ReplicaManagerOptions) {
    const { scheduler, configuration, controller, logger, transport } = options;
    this.#options = options;
    this.lagMaxMs = configuration['replica.lag.time.max.ms'];
    this.rejectedBatches = new RejectedBatches(scheduler);
    // An idle follower shows that it is there by asking again: it must come to that well before it counts as lagging.
    const waitMaxMs = Math.min(configuration['replica.fetch.wait.max.ms'], this.lagMaxMs / LAG_CHECKS);
    this.peers = new PeerBrokers(options.image, this.lagMaxMs, (id, epoch) => {
      // Once a newer incarnation is known, no position of the former counts (P16). The image does not tell whom the
      // leaders here count: it may be ahead of what they have taken up.
      for (const partition of this.#partitions) partition.peerIncarnated(id, epoch);
    });
    this.throttle = new ReplicationThrottle(options.nodeId, configuration);
    this.#proposals = new IsrProposals(this, controller, scheduler, (partition, now) => partition.reviewIsr(now));
    this.#leadershipChecks = new LeadershipChecks(this, controller, scheduler);
    this.#fetchers = new ReplicaFetchers({
      broker: this,
      transport,
      scheduler,
      logger,
      maxBytes: configuration['replica.fetch.response.max.bytes'],
      quota: this.throttle.follower,
      silenceMaxMs: Math.min(Math.max(10 * waitMaxMs, SILENCE_MS), configuration['replica.socket.timeout.ms']),
    });
    this.acceptFollower = serveStream(
      methods.Replication.Fetch,
      (stream) => new ReplicaFetchSession(this, scheduler, stream, waitMaxMs),
    );
    this.expired(scheduler.now());
  }

  // --- requests

  /** Undefined when this broker has no replica of it. */
  partition(topicId: TopicId, partition: number): Partition | undefined {
    return this.#partitions.get(topicId, partition);
  }

  partitions(): Iterable<Partition> {
    return this.#partitions;
  }

  /** `done` comes once, perhaps before this returns, with an answer for each partition in the order asked. */
  append(request: AppendRequest, wall: Timestamp, done: (answers: LeaderAppend[]) => void): void {
    const append = new DelayedAppend(this.#options.scheduler, done);
    append.start(request, this, wall);
  }

  /** The same for reads. Cancel what is answered when nobody listens any more. */
  fetch(request: FetchRequest, done: (answers: PartitionFetchResult[]) => void): { cancel(): void } {
    const partitions = request.partitions.map(({ topicId, partition }) => this.partition(topicId, partition));
    const { scheduler, configuration } = this.#options;
    const fetch = new DelayedFetch(request, partitions, this, scheduler, configuration['fetch.gather.max.ms'], done);
    fetch.start();
    return fetch;
  }

  /**
   * Precedes every response that depends on where the log ends. If `done` gets true, this broker still leads and the
   * acknowledged records of a sole replica are committed. Otherwise the response is NOT_LEADER_OR_FOLLOWER.
   */
  confirmEnd(partition: Partition, done: (leads: boolean) => void): void {
    awaitAcknowledged(partition, this.#options.scheduler, () => this.#leadershipChecks.confirm(partition, done));
  }

  // --- the cluster

  /** The controller has registered this incarnation; roles are taken as soon as the image contains it. */
  registered(brokerEpoch: BrokerEpoch, lost: readonly Place[] = []): void {
    if (brokerEpoch === this.#brokerEpoch) return;
    this.#brokerEpoch = brokerEpoch;
    pushAll(this.#givenUp, lost);
    this.#isCurrent = false;
    this.#fetchers.restart();
    this.#takeUp();
  }

  /** After the image has changed by `delta`. */
  imageChanged(delta: ImageDelta): void {
    this.#settingsByTopic.clear();
    const { image, nodeId, scheduler } = this.#options;
    if (!this.#isCurrent || image.brokers.get(nodeId)?.epoch !== this.#brokerEpoch) {
      this.#takeUp();
      return;
    }
    const now = scheduler.now();
    for (const [id, { after }] of delta.brokers) this.#brokerChanged(id, after, now);
    for (const { before, after } of delta.partitions()) {
      if (after?.replicas.includes(nodeId)) this.#apply(after, now);
      else if (before !== undefined) this.#remove(before, after);
    }
    for (const resource of delta.configs) this.#settingsChanged(resource, now);
  }

  /** For the heartbeat: a flush that acknowledgements wait for hangs, so others should lead (L3). */
  isFlushStalled(): boolean {
    const since = this.#options.logs.flushingSince;
    if (since === undefined || this.#options.scheduler.now() - since <= this.lagMaxMs) return false;
    for (const partition of this.#partitions) if (partition.waitsForFlush) return true;
    return false;
  }

  /** Where a replica's flushed log ends, for an election among replicas in doubt (P14). */
  flushedPosition(topicId: TopicId, partition: number): FlushedPosition | undefined {
    const log = this.partition(topicId, partition)?.log;
    if (log === undefined) return undefined;
    const { flushedOffset, startOffset } = log;
    const lastEpoch = flushedOffset > startOffset ? log.epochAt((flushedOffset - 1) as Offset) : NO_EPOCH;
    return { topicId, partition, lastEpoch, flushedOffset };
  }

  counts(): ReplicaCounts & { readonly isrShrinks: number; readonly isrExpands: number } {
    const { shrinks, expands } = this.#proposals.accepted;
    return { ...countReplicas(this.#partitions), isrShrinks: shrinks, isrExpands: expands };
  }

  get failedIsrUpdates(): number {
    return this.#proposals.failed;
  }

  /** How long the quietest leader has said nothing, and the longest flush runs, in ms; 0 when there is none. */
  stallTimes(): { readonly fetcherSilentMs: number; readonly flushRunningMs: number } {
    const now = this.#options.scheduler.now();
    const age = (since: Instant | undefined) => (since === undefined ? 0 : now - since);
    return { fetcherSilentMs: age(this.#fetchers.silentSince), flushRunningMs: age(this.#options.logs.flushingSince) };
  }

  /** Takes part in nothing any more; whoever waits is told. The logs stay open. */
  close(): void {
    this.#proposals.close();
    this.#fetchers.close();
    for (const partition of this.#partitions) partition.stop(partition.leaderEpoch);
  }

  // --- what partitions and followers ask

  get nodeId(): NodeId {
    return this.#options.nodeId;
  }

  get brokerEpoch(): BrokerEpoch {
    return this.#brokerEpoch;
  }

  preferredReadReplica(leadership: Leadership, rack: string, offset: Offset): NodeId | undefined {
    return preferredReadReplica(this.#options.image, this.nodeId, leadership, rack, offset);
  }

  scheduleIsrProposal(partition: Partition): void {
    this.#proposals.add(partition);
  }

  onLeadershipChange(partition: Partition): void {
    this.#options.onLeadershipChange?.(partition);
  }

  /** `done` tells whether this broker still leads, by the word of all in-sync replicas given after this call. */
  prove(partition: Partition, done: (leads: boolean) => void): void {
    proveLeadership(partition, this.nodeId, this.sessions, done);
  }

  /** Time to look at the lag of all replicas. */
  expired(now: Instant): void {
    this.#visit(this.#partitions, (partition, at) => partition.reviewIsr(at), now);
    this.#options.scheduler.at((now + this.lagMaxMs / LAG_CHECKS) as Instant, this);
  }

  /** The first of them at once, the others in later turns. */
  #visit(partitions: Iterable<Partition>, work: (partition: Partition, now: Instant) => void, start: Instant): void {
    const left = partitions[Symbol.iterator]();
    const some = (now: Instant) => {
      for (let room = PARTITIONS_PER_TURN; room > 0; room--) {
        const next = left.next();
        if (next.done) return;
        work(next.value, now);
      }
      this.#options.scheduler.at(now, { expired: some });
    };
    some(start);
  }

  /**
   * Begins with the whole image once it contains the present registration. A leadership found then is of the former
   * incarnation: nobody is elected before it is unfenced, and that needs this broker to have come so far.
   */
  #takeUp(): void {
    const { image, nodeId, scheduler, logs } = this.#options;
    this.#isCurrent = image.brokers.get(nodeId)?.epoch === this.#brokerEpoch;
    if (!this.#isCurrent) {
      this.#layDown();
      return;
    }
    const now = scheduler.now();
    this.throttle.configure(image);
    for (const partition of this.#partitions) partition.configure(this.#settings(partition.topicName));
    for (const [id, broker] of image.brokers) this.#brokerChanged(id, broker, now);
    for (const place of this.#givenUp.splice(0)) this.#remove(place, image.partition(place.topicId, place.partition));
    for (const registration of image.partitionsOn(nodeId)) {
      if (registration.leader === nodeId) this.#formerEpochs.set(this.#host(registration), registration.leaderEpoch);
      this.#apply(registration, now);
    }
    for (const log of [...logs.logs()]) {
      const registration = image.partition(log.topicId, log.partition);
      if (!registration?.replicas.includes(nodeId)) this.#remove(log, registration);
    }
  }

  /**
   * A newer registration ends all leaderships (P6). Until it is in the image and answered no role can be told from
   * the image, nor which incarnations of others count.
   */
  #layDown(): void {
    for (const partition of this.#partitions)
      if (partition.role.kind === 'leader') partition.stop(partition.leaderEpoch);
  }

  #apply(registration: PartitionRegistration, now: Instant): void {
    const { leader, leaderEpoch } = registration;
    const partition = this.#host(registration);
    if (leader === this.nodeId) {
      this.#fetchers.unfollow(partition);
      const { image } = this.#options;
      const minimum = effectiveMinInsyncReplicas(image, partition.topicName, registration);
      if (leaderEpoch > (this.#formerEpochs.get(partition) ?? NO_EPOCH)) partition.lead(registration, minimum, now);
      else partition.stop(leaderEpoch);
    } else if (leader === NO_LEADER) {
      this.#fetchers.unfollow(partition);
      partition.stop(leaderEpoch);
    } else if (partition.role.kind !== 'follower' || partition.leaderEpoch !== leaderEpoch) {
      partition.follow(leader, leaderEpoch);
      if (partition.role.kind === 'follower') this.#fetchers.follow(partition, leader);
    }
  }

  /** The replica of a partition assigned to this broker; created when there is none. */
  #host(registration: PartitionRegistration): Partition {
    const { topicId, partition: index } = registration;
    const { image, logs } = this.#options;
    const known = this.partition(topicId, index);
    if (known !== undefined) return known;
    const topicName = image.topics.get(topicId)!.name;
    const settings = this.#settings(topicName);
    const log = logs.get(topicId, index) ?? logs.create({ topicId, topicName, partition: index, settings });
    const partition = new Partition(log, this);
    partition.configure(settings);
    log.onAdvanced = this.#logAdvanced;
    log.onHeld = this.#logHeld;
    log.onFailed = this.#logFailed;
    log.isSpare = this.#isSpare;
    this.#partitions.set(topicId, index, partition);
    return partition;
  }

  // --- what all logs tell and ask; functions for each would weigh as much as the rest of an idle partition

  readonly #logAdvanced = (log: ReplicaLog): void => {
    const partition = this.#over(log);
    if (partition === undefined) return;
    partition.logAdvanced(this.#options.scheduler.now());
    this.#fetchers.advanced(partition);
  };

  readonly #logHeld = (log: ReplicaLog): void => this.#over(log)?.logHeld();

  readonly #logFailed = (log: ReplicaLog, error: IoError): void => {
    const { topicId, topicName, partition: index } = log;
    const partition = this.#over(log);
    if (partition === undefined) return;
    this.#options.logger.error('a replica can no longer be written', {
      topic: topicName,
      partition: index,
      ...errorFields(error),
    });
    this.#fetchers.unfollow(partition);
    partition.fail();
    if (error.code === DAMAGED) this.#options.lost({ topicId, partition: index });
  };

  /** Whether somebody else is known to have everything committed: one in doubt may lack what this replica has. */
  readonly #isSpare = ({ topicId, partition }: ReplicaLog): boolean => {
    const { isr = [], elr = [], inDoubt = [] } = this.#options.image.partition(topicId, partition) ?? {};
    const role = this.partition(topicId, partition)?.role;
    // The image may be behind what the leader has agreed with the controller.
    const inSync = role?.kind === 'leader' ? role.isr.isr : isr;
    return [...inSync, ...elr].some((id) => id !== this.nodeId && !inDoubt.includes(id));
  };

  /** Undefined for a log on its way out, whose place another may have taken. */
  #over(log: ReplicaLog): Partition | undefined {
    const partition = this.partition(log.topicId, log.partition);
    return partition?.log === log ? partition : undefined;
  }

  /** The replica is no longer assigned to this broker; `elsewhere`: the partition lives on. */
  #remove({ topicId, partition: index }: Place, elsewhere: PartitionRegistration | undefined): void {
    const { logs } = this.#options;
    const partition = this.partition(topicId, index);
    if (partition !== undefined) {
      this.#partitions.delete(topicId, index);
      this.#formerEpochs.delete(partition);
      this.#fetchers.unfollow(partition);
      const error = elsewhere ? Errors.NOT_LEADER_OR_FOLLOWER : Errors.UNKNOWN_TOPIC_OR_PARTITION;
      partition.stop(partition.leaderEpoch, error);
    }
    const log = logs.get(topicId, index);
    if (log !== undefined) logs.delete(log);
  }

  #brokerChanged(id: NodeId, broker: BrokerRegistration | undefined, now: Instant): void {
    if (id === this.nodeId) return;
    this.#fetchers.connectTo(id, peerAddress(broker));
    if (broker === undefined) return;
    this.peers.registered(id, broker.epoch);
    if (broker.fenced || broker.shuttingDown) return;
    // It may have caught up before the controller would take it.
    for (const partition of this.#sharedWith(id)) partition.reviewIsr(now);
  }

  *#sharedWith(id: NodeId): Generator<Partition> {
    for (const { topicId, partition } of this.#options.image.partitionsOn(id)) {
      const shared = this.partition(topicId, partition);
      if (shared !== undefined) yield shared;
    }
  }

  /** A topic's settings concern its partitions, a broker's all. */
  #settingsChanged({ type, name }: ConfigResource, now: Instant): void {
    const { image } = this.#options;
    if (type === ResourceType.BROKER) {
      this.throttle.configure(image);
      this.#visit(this.#partitions, this.#reconfigure, now);
    } else if (type === ResourceType.TOPIC) {
      const topic = image.topicNamed(name);
      if (topic !== undefined) this.#visit(this.#partitions.of(topic.id), this.#reconfigure, now);
    }
  }

  readonly #reconfigure = (partition: Partition, now: Instant): void => {
    const registration = this.#options.image.partition(partition.topicId, partition.partition);
    if (!registration?.replicas.includes(this.nodeId)) return; // soon removed here
    partition.configure(this.#settings(partition.topicName));
    this.#fetchers.advanced(partition); // another position may count now
    if (this.#isCurrent) this.#apply(registration, now);
  };

  #settings(topicName: string): TopicConfiguration {
    const { image, nodeId, configuration } = this.#options;
    const settings =
      this.#settingsByTopic.get(topicName) ?? topicConfiguration(image, nodeId, configuration, topicName);
    this.#settingsByTopic.set(topicName, settings);
    return settings;
  }
}

/** What a log fails with when only itself is damaged, not the disk. */
const DAMAGED = 'EBADMSG';
