import {
  type BrokerEpoch,
  type Configuration,
  type DeadlineScheduler,
  type ErrorCode,
  Errors,
  type Expiring,
  errorFields,
  type Instant,
  type IoError,
  instantAfter,
  type LeaderEpoch,
  type Logger,
  NO_EPOCH,
  NO_LEADER,
  type NodeId,
  type Offset,
  pushAll,
  ReplicaMap,
  type StoppedParts,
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
  hasOtherCopy,
  type ImageDelta,
  nodeSetting,
  type PartitionRegistration,
  peerAddress,
  ResourceType,
} from '@moldau/metadata';
import { methods, serveStream } from '@moldau/rpc';
import { CorruptReplicas } from './corrupt-replicas.ts';
import { ReplicaFetchers } from './follower/replica-fetchers.ts';
import { AppendAdmission } from './leader/append-admission.ts';
import { awaitAcknowledged } from './leader/await-acknowledged.ts';
import { type AppendRequest, type AppendTarget, DelayedAppend } from './leader/delayed-append.ts';
import { DelayedFetch, type FetchRequest, type PartitionFetchResult } from './leader/delayed-fetch.ts';
import { FinalRejections } from './leader/final-rejections.ts';
import { Handovers } from './leader/handovers.ts';
import { type IsrController, IsrProposals } from './leader/isr-proposals.ts';
import type { Leadership } from './leader/leadership.ts';
import { LeadershipChecks } from './leader/leadership-checks.ts';
import { type FollowerStream, proveLeadership } from './leader/prove-leadership.ts';
import { RejectedBatches } from './leader/rejected-batches.ts';
import { ReplicaFetchSession, type ReplicaSource } from './leader/replica-fetch-session.ts';
import { MirrorRoles, withoutOwnRetention } from './mirror/mirror-roles.ts';
import { OfflineReplicas } from './offline-replicas.ts';
import { Partition, type PartitionHost } from './partition.ts';
import { PeerBrokers } from './peer-brokers.ts';
import { withoutOwnCleanup } from './remote/remote-log.ts';
import { countReplicas, type ReplicaCounts } from './replica-counts.ts';
import type { LeaderAppend, ReplicaLog, ReplicaLogs } from './replica-log.ts';
import { ReplicationThrottle } from './replication-throttle.ts';
import { topicConfiguration } from './topic-configuration.ts';

export interface ReplicaManagerOptions {
  readonly nodeId: NodeId;
  readonly configuration: Configuration;
  /** The broker's metadata image. It follows the committed metadata log and is updated in place. */
  readonly image: ClusterImage;
  readonly logs: ReplicaLogs;
  readonly controller: IsrController;
  readonly transport: Transport;
  readonly scheduler: DeadlineScheduler;
  readonly logger: Logger;
  readonly stoppedParts?: StoppedParts;
  /** Called when a log is corrupt. The replica must leave the ISR and ELR before it is re-replicated. */
  readonly corrupt: (replica: PartitionId) => void;
  /** Called when this broker gains or loses a leadership, so that coordinators can load or unload the partition. */
  readonly onLeadershipChange?: (partition: Partition) => void;
  /** Sets `partition.remote`. If it returns false, the replica stays offline until `reapply` is called. */
  readonly prepareRemote?: (partition: Partition, willLead: boolean) => boolean;
}

export interface FlushedPosition {
  readonly topicId: TopicId;
  readonly partition: number;
  /** The leader epoch of the record before `flushedOffset`. */
  readonly lastEpoch: LeaderEpoch;
  readonly flushedOffset: Offset;
}

type PartitionId = Pick<PartitionRegistration, 'topicId' | 'partition'>;

/** The number of lag checks per `replica.lag.time.max.ms`. */
const LAG_CHECKS = 4;
/** The lower bound for a follower's response timeout. It allows for slow links and busy brokers. */
const RESPONSE_TIMEOUT_MIN_MS = 1000;
/** How many partitions are checked or reconfigured per event-loop iteration, which takes a few milliseconds. */
const PARTITIONS_PER_ITERATION = 1000;
/** The error code for a corrupt log, as opposed to a failed disk. */
const CORRUPT = 'EBADMSG';

/** Manages the replicas on this broker: applies their roles from the metadata image, and serves appends and fetches. */
export class ReplicaManager implements PartitionHost, AppendTarget, ReplicaSource, Expiring {
  readonly #options: ReplicaManagerOptions;
  readonly #partitions = new ReplicaMap<Partition>();
  readonly #proposals: IsrProposals;
  readonly #leadershipChecks: LeadershipChecks;
  readonly #fetchers: ReplicaFetchers;
  readonly #mirrors: MirrorRoles;
  readonly lagMaxMs: number;
  #brokerEpoch = -1 as BrokerEpoch;
  /** True when the image contains this broker's current registration and its roles have been applied. */
  #isCurrent = false;
  /** Leader epochs that a previous incarnation of this broker held. They are never resumed (P6). */
  readonly #previousEpochs = new Map<Partition, LeaderEpoch>();
  /** Each topic's effective config, cached until the image changes, because a topic may have thousands of partitions. */
  readonly #settingsByTopic = new Map<string, TopicConfiguration>();
  /** Replicas that the current registration reported as lost. Their logs are replaced by empty ones. */
  #lostReplicas: PartitionId[] = [];
  readonly #corrupt: CorruptReplicas;
  readonly offline: OfflineReplicas;
  readonly peers: PeerBrokers;
  readonly handovers: Handovers;
  readonly admission: AppendAdmission;
  readonly sessions = new Map<NodeId, FollowerStream>();
  readonly rejectedBatches: RejectedBatches;
  readonly finalRejections = new FinalRejections();
  readonly throttle: ReplicationThrottle;
  /** Serves `/moldau.peer.v1.Replication/Fetch` on the peer listener. */
  readonly acceptFollower: StreamAcceptor;

  constructor(options: ReplicaManagerOptions) {
    const { scheduler, configuration, controller, logger, transport } = options;
    this.#options = options;
    this.lagMaxMs = configuration['replica.lag.time.max.ms'];
    this.offline = new OfflineReplicas(options.logs, options.image, options.nodeId);
    this.#corrupt = new CorruptReplicas(options);
    this.rejectedBatches = new RejectedBatches(scheduler, () =>
      nodeSetting(options.image.configs, configuration, 'producer.id.expiration.ms', options.nodeId),
    );
    // An idle follower proves its liveness by fetching again, so the wait must be well below the lag limit.
    const waitMaxMs = Math.min(configuration['replica.fetch.wait.max.ms'], this.lagMaxMs / LAG_CHECKS);
    this.peers = new PeerBrokers(options.image, this.lagMaxMs, (id, epoch) => {
      // The offsets of a previous incarnation no longer count (P16). Visit all partitions, because the image may be
      // ahead of the replica assignments that they have applied.
      for (const partition of this.#partitions) partition.onPeerEpochChange(id, epoch);
    });
    this.#mirrors = new MirrorRoles(options.image, this, {
      configure: (partition) => partition.configure(this.#settings(partition.topicName)),
      onCut: (partition) => this.reapply(partition),
    });
    this.throttle = new ReplicationThrottle(options.nodeId, configuration);
    this.#proposals = new IsrProposals(this, controller, scheduler, (partition, now) => partition.reviewIsr(now));
    this.#leadershipChecks = new LeadershipChecks(this, controller, scheduler);
    this.handovers = new Handovers(options, this);
    this.admission = new AppendAdmission(this, scheduler);
    this.#fetchers = new ReplicaFetchers({
      broker: this,
      transport,
      scheduler,
      logger,
      stoppedParts: options.stoppedParts,
      maxBytes: configuration['replica.fetch.response.max.bytes'],
      quota: this.throttle.follower,
      responseTimeoutMs: Math.min(
        Math.max(10 * waitMaxMs, RESPONSE_TIMEOUT_MIN_MS),
        configuration['replica.socket.timeout.ms'],
      ),
    });
    this.acceptFollower = serveStream(
      methods.Replication.Fetch,
      (stream) => new ReplicaFetchSession(this, scheduler, stream, waitMaxMs),
    );
    this.expired(scheduler.now());
  }

  // --- requests

  /** Returns undefined if this broker has no replica of the partition. */
  partition(topicId: TopicId, partition: number): Partition | undefined {
    return this.#partitions.get(topicId, partition);
  }

  partitions(): Iterable<Partition> {
    return this.#partitions;
  }

  /** Calls `done` once, possibly before returning, with one result per partition in request order. */
  append(request: AppendRequest, wall: Timestamp, done: (results: LeaderAppend[]) => void): void {
    const append = new DelayedAppend(this.#options.scheduler, done);
    append.start(request, this, wall);
  }

  /** Like `append`, but for fetches. Call `cancel` on the result when the client has disconnected. */
  fetch(request: FetchRequest, done: (results: PartitionFetchResult[]) => void): { cancel(): void } {
    const partitions = request.partitions.map(({ topicId, partition }) => this.partition(topicId, partition));
    const { scheduler, configuration } = this.#options;
    const fetch = new DelayedFetch(request, partitions, this, scheduler, configuration['fetch.gather.max.ms'], done);
    fetch.start();
    return fetch;
  }

  /**
   * Call this before any response that depends on where the log ends. If `done` gets true, this broker still leads, and
   * it has waited for the commit of records that it alone acknowledged. Otherwise respond NOT_LEADER_OR_FOLLOWER.
   */
  confirmEnd(partition: Partition, done: (leads: boolean) => void): void {
    awaitAcknowledged(partition, this.#options.scheduler, () => this.confirmLeadership(partition, done));
  }

  confirmLeadership(partition: Partition, done: (leads: boolean) => void): void {
    this.#leadershipChecks.confirm(partition, done);
  }

  // --- the cluster

  /** Called when the controller has registered this incarnation. Roles apply once the image has the registration. */
  registered(brokerEpoch: BrokerEpoch, lost: readonly PartitionId[] = [], corrupt: readonly PartitionId[] = []): void {
    if (brokerEpoch === this.#brokerEpoch) return;
    this.#brokerEpoch = brokerEpoch;
    pushAll(this.#lostReplicas, lost);
    this.#corrupt.registered(corrupt);
    this.#isCurrent = false;
    // A leader would take the offsets of a log that is about to be discarded for those of its empty successor (P16).
    for (const { topicId, partition: index } of [...lost, ...corrupt]) {
      const partition = this.partition(topicId, index);
      if (partition !== undefined) this.#takeOffline(partition, partition.leaderEpoch);
    }
    this.#fetchers.restart();
    this.#applyRoles();
  }

  /** Called after `delta` has been applied to the image. */
  imageChanged(delta: ImageDelta): void {
    this.#settingsByTopic.clear();
    this.handovers.wake();
    const { image, nodeId, scheduler } = this.#options;
    if (!this.#isCurrent || image.brokers.get(nodeId)?.epoch !== this.#brokerEpoch) {
      this.#applyRoles();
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

  /** Applies the partition's current config and registration, if this broker still has that replica. */
  reapply(partition: Partition): void {
    if (this.#partitionOf(partition.log)) this.#reconfigure(partition, this.#options.scheduler.now());
  }

  /** Whether a stalled flush blocks acknowledgments. The broker then has the controller move its leaderships (L3). */
  isFlushStalled(): boolean {
    return this.stalledPartitions().some(({ waitsForFlush }) => waitsForFlush);
  }

  /** The partitions that this broker leads from a log directory with a stalled flush (O14). */
  stalledPartitions(): Partition[] {
    const { logs, scheduler } = this.#options;
    const isStalled = ({ flushingSince: since }: Pick<ReplicaLogs, 'flushingSince'>) =>
      since !== undefined && scheduler.now() - since > this.lagMaxMs;
    if (!isStalled(logs)) return [];
    return [...this.#partitions].filter(({ role, log }) => role.kind === 'leader' && isStalled(log.directory ?? logs));
  }

  /** Called when a log directory has failed. Its replicas serve nothing until they are created again. */
  directoryFailed(): void {
    for (const { topicId, partition } of this.offline.all)
      this.#drop(topicId, partition, Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
  }

  /** The end of a replica's flushed log, for an election among replicas that shut down uncleanly (P14). */
  flushedPosition(topicId: TopicId, partition: number): FlushedPosition | undefined {
    if (this.offline.missing?.has(topicId, partition))
      return { topicId, partition, lastEpoch: NO_EPOCH, flushedOffset: 0 as Offset };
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

  /** The longest time since a leader responded, and the age of the oldest running flush, in ms. 0 if there is none. */
  stallTimes(): { readonly fetcherSilentMs: number; readonly flushRunningMs: number } {
    const now = this.#options.scheduler.now();
    const age = (since: Instant | undefined) => (since === undefined ? 0 : now - since);
    return { fetcherSilentMs: age(this.#fetchers.silentSince), flushRunningMs: age(this.#options.logs.flushingSince) };
  }

  /** Stops replication and fails the waiting requests. The logs stay open. */
  close(): void {
    this.#proposals.close();
    this.#mirrors.close();
    this.#fetchers.close();
    for (const partition of this.#partitions) partition.stop(partition.leaderEpoch);
    this.handovers.close();
    this.admission.close();
  }

  // --- callbacks for partitions and fetch sessions

  get nodeId(): NodeId {
    return this.#options.nodeId;
  }

  get hasReplicaSelector(): boolean {
    return Boolean(this.#options.configuration['replica.selector.class']);
  }

  get brokerEpoch(): BrokerEpoch {
    return this.#brokerEpoch;
  }

  /**
   * The in-sync follower in the consumer's rack that has `offset` and the longest log (KIP-392). Returns undefined if
   * there is none, or if the leader is in that rack.
   */
  preferredReadReplica({ isr, replicas }: Leadership, rack: string, offset: Offset): NodeId | undefined {
    const { image, nodeId } = this.#options;
    if (image.brokers.get(nodeId)?.rack === rack) return undefined;
    const candidates = replicas.filter(({ id, logStartOffset, logEndOffset }) => {
      const broker = image.brokers.get(id);
      const isCandidate = id !== nodeId && broker?.rack === rack && !broker.fenced && isr.isr.includes(id);
      return isCandidate && logStartOffset <= offset && offset <= logEndOffset;
    });
    return candidates.sort((a, b) => b.logEndOffset - a.logEndOffset)[0]?.id;
  }

  scheduleIsrProposal(partition: Partition): void {
    this.#proposals.add(partition);
  }

  onLeadershipChange(partition: Partition): void {
    this.#options.onLeadershipChange?.(partition);
  }

  /** Calls `done` with true if all in-sync followers confirm this broker's leadership after this call. */
  prove(partition: Partition, done: (leads: boolean) => void): void {
    proveLeadership(partition, this.nodeId, this.sessions, done);
  }

  /** The periodic lag check of all partitions. */
  expired(now: Instant): void {
    this.#forEachInChunks(this.#partitions, (partition, at) => partition.reviewIsr(at), now);
    this.#options.scheduler.at(instantAfter(now, this.lagMaxMs / LAG_CHECKS), this);
  }

  /**
   * Applies the whole image once it contains this broker's current registration. Any leadership in it belongs to the
   * previous incarnation and is not resumed: this one is still fenced, so it cannot have been elected.
   */
  #applyRoles(): void {
    const { image, nodeId, scheduler, logs } = this.#options;
    this.#isCurrent = image.brokers.get(nodeId)?.epoch === this.#brokerEpoch;
    if (!this.#isCurrent) {
      this.#resignAll();
      return;
    }
    const now = scheduler.now();
    this.throttle.configure(image);
    for (const partition of this.#partitions) partition.configure(this.#settings(partition.topicName));
    for (const [id, broker] of image.brokers) this.#brokerChanged(id, broker, now);
    for (const id of this.#lostReplicas.splice(0)) this.#remove(id, image.partition(id.topicId, id.partition));
    this.#corrupt.settle(now, (partition) => this.#fail(partition));
    for (const registration of image.partitionsOn(nodeId)) {
      if (registration.leader === nodeId && !this.offline.staysOffline(registration))
        this.#previousEpochs.set(this.#getOrCreate(registration), registration.leaderEpoch);
      this.#apply(registration, now);
    }
    for (const log of [...logs.logs(), ...this.offline.all, ...(this.offline.missing ?? [])]) {
      const registration = image.partition(log.topicId, log.partition);
      if (!registration?.replicas.includes(nodeId)) this.#remove(log, registration);
    }
  }

  /**
   * A new registration ends all leaderships (P6). Until the controller has confirmed it and the image contains it,
   * neither the roles nor the incarnations of other brokers in the image can be trusted.
   */
  #resignAll(): void {
    for (const partition of this.#partitions)
      if (partition.role.kind === 'leader') partition.stop(partition.leaderEpoch);
  }

  #apply(registration: PartitionRegistration, now: Instant): void {
    if (this.offline.staysOffline(registration)) return;
    const { leader, leaderEpoch } = registration;
    const partition = this.#getOrCreate(registration);
    const isPrepared = this.#mirrors.prepare(partition, registration);
    if (!isPrepared || this.#options.prepareRemote?.(partition, leader === this.nodeId) === false) {
      this.#takeOffline(partition, leaderEpoch);
    } else if (leader === this.nodeId) {
      this.#fetchers.unfollow(partition);
      const { image } = this.#options;
      const minimum = effectiveMinInsyncReplicas(image, partition.topicName, registration);
      if (leaderEpoch > (this.#previousEpochs.get(partition) ?? NO_EPOCH)) partition.lead(registration, minimum, now);
      else partition.stop(leaderEpoch);
    } else if (leader === NO_LEADER) {
      this.#takeOffline(partition, leaderEpoch);
    } else if (partition.role.kind !== 'follower' || partition.leaderEpoch !== leaderEpoch) {
      partition.follow(leader, leaderEpoch);
      if (partition.role.kind === 'follower') this.#fetchers.follow(partition, leader);
    }
  }

  #takeOffline(partition: Partition, leaderEpoch: LeaderEpoch): void {
    this.#fetchers.unfollow(partition);
    partition.stop(leaderEpoch);
  }

  #getOrCreate(registration: PartitionRegistration): Partition {
    const { topicId, partition: index } = registration;
    const { image, logs } = this.#options;
    const known = this.partition(topicId, index);
    if (known !== undefined) return known;
    const topicName = image.topics.get(topicId)!.name;
    const settings = this.#settings(topicName);
    const origin = this.offline.originOf(registration);
    const log = logs.get(topicId, index) ?? logs.create({ topicId, topicName, partition: index, settings, origin });
    const partition = new Partition(log, this);
    partition.configure(settings);
    log.owner = this.#logOwner;
    this.#partitions.set(topicId, index, partition);
    return partition;
  }

  /** The callbacks of all logs. One shared object, because closures per log would double an idle partition's memory. */
  readonly #logOwner: ReplicaLog['owner'] = {
    onAdvanced: (log) => this.#logAdvanced(log),
    onSkipped: (log) => this.rejectedBatches.forget(log),
    onProducerExpired: (log, id, last) => this.rejectedBatches.forgetWritten(log, id, last),
    onDiskFull: (log) => this.#partitionOf(log)?.onDiskFull(),
    onFailed: (log, error) => this.#logFailed(log, error),
    hasOtherCopy: (log) => this.#hasOtherCopy(log),
    requestQuarantine: (log, quarantine) => {
      const partition = this.#partitionOf(log);
      if (partition !== undefined) this.#corrupt.report(partition, quarantine, this.#options.scheduler.now());
    },
  };

  /** Whether another replica is known to have all committed records. One that shut down uncleanly may lack some. */
  #hasOtherCopy({ topicId, partition: index }: PartitionId): boolean {
    const { isr = [], elr = [], inDoubt = [] } = this.#options.image.partition(topicId, index) ?? {};
    const role = this.partition(topicId, index)?.role;
    // The leader may know a newer ISR than the image does.
    return hasOtherCopy({ isr: role?.kind === 'leader' ? role.isr.isr : isr, elr, inDoubt }, this.nodeId);
  }

  #logAdvanced(log: ReplicaLog): void {
    const partition = this.#partitionOf(log);
    if (partition === undefined) return;
    partition.logAdvanced(this.#options.scheduler.now());
    this.#fetchers.advanced(partition);
    this.admission.wake();
  }

  #logFailed(log: ReplicaLog, error: IoError): void {
    const { topicName, partition: index } = log;
    const partition = this.#partitionOf(log);
    if (partition === undefined) return;
    if (error.code === CORRUPT) return this.#replaceQuarantined(partition);
    this.#options.logger.error('a replica is offline because its log cannot be written', {
      topic: topicName,
      partition: index,
      ...errorFields(error),
    });
    this.#fail(partition);
  }

  #fail(partition: Partition): void {
    this.#fetchers.unfollow(partition);
    partition.fail();
  }

  /** The files of a corrupt replica have been set aside, so an empty one can take its place. */
  #replaceQuarantined(partition: Partition): void {
    const { image, scheduler } = this.#options;
    const registration = image.partition(partition.topicId, partition.partition);
    this.#remove(partition, registration);
    if (this.#isCurrent && registration?.replicas.includes(this.nodeId)) this.#apply(registration, scheduler.now());
  }

  /** The partition that uses this log. Undefined for a log that is being deleted, even if a new one has replaced it. */
  #partitionOf(log: ReplicaLog): Partition | undefined {
    const partition = this.partition(log.topicId, log.partition);
    return partition?.log === log ? partition : undefined;
  }

  /** Deletes the local replica. `elsewhere` is set if the partition still exists. */
  #remove({ topicId, partition: index }: PartitionId, elsewhere: PartitionRegistration | undefined): void {
    const { logs } = this.#options;
    this.#drop(topicId, index, elsewhere ? Errors.NOT_LEADER_OR_FOLLOWER : Errors.UNKNOWN_TOPIC_OR_PARTITION);
    this.offline.discard(topicId, index);
    if (!elsewhere?.replicas.includes(this.nodeId)) this.offline.missing?.discard(topicId, index);
    const log = logs.get(topicId, index);
    if (log !== undefined) logs.delete(log);
  }

  #drop(topicId: TopicId, index: number, error: ErrorCode): void {
    const partition = this.partition(topicId, index);
    if (partition === undefined) return;
    this.#partitions.delete(topicId, index);
    this.#previousEpochs.delete(partition);
    this.#corrupt.forget(partition);
    this.#fetchers.unfollow(partition);
    partition.stop(partition.leaderEpoch, error);
  }

  #brokerChanged(id: NodeId, broker: BrokerRegistration | undefined, now: Instant): void {
    if (id === this.nodeId) return;
    this.#fetchers.connectTo(id, peerAddress(broker));
    if (broker === undefined) return;
    this.peers.registered(id, broker.epoch);
    if (broker.fenced || broker.shuttingDown) return;
    // The broker may have caught up while it was still ineligible for the ISR.
    for (const partition of this.#sharedWith(id)) partition.reviewIsr(now);
  }

  *#sharedWith(id: NodeId): Generator<Partition> {
    for (const { topicId, partition } of this.#options.image.partitionsOn(id)) {
      const shared = this.partition(topicId, partition);
      if (shared !== undefined) yield shared;
    }
  }

  /** A topic config affects that topic's partitions. A broker config affects all of them. */
  #settingsChanged({ type, name }: ConfigResource, now: Instant): void {
    const { image } = this.#options;
    if (type === ResourceType.BROKER) {
      this.throttle.configure(image);
      this.#forEachInChunks(this.#partitions, this.#reconfigure, now);
    } else if (type === ResourceType.TOPIC) {
      const topic = image.topicNamed(name);
      if (topic !== undefined) this.#forEachInChunks(this.#partitions.of(topic.id), this.#reconfigure, now);
    }
  }

  readonly #reconfigure = (partition: Partition, now: Instant): void => {
    const registration = this.#options.image.partition(partition.topicId, partition.partition);
    if (!registration?.replicas.includes(this.nodeId)) return; // The replica is about to be removed.
    partition.configure(this.#settings(partition.topicName));
    this.#fetchers.advanced(partition); // The durability, and so the offset to report, may have changed.
    if (this.#isCurrent) this.#apply(registration, now);
  };

  /** Runs `work` for each partition, spread over several event-loop iterations. The first chunk runs immediately. */
  #forEachInChunks(
    partitions: Iterable<Partition>,
    work: (partition: Partition, now: Instant) => void,
    start: Instant,
  ): void {
    const left = partitions[Symbol.iterator]();
    const runChunk = (now: Instant) => {
      for (let remaining = PARTITIONS_PER_ITERATION; remaining > 0; remaining--) {
        const next = left.next();
        if (next.done) return;
        work(next.value, now);
      }
      this.#options.scheduler.at(now, { expired: runChunk });
    };
    runChunk(start);
  }

  /** The config of a topic's logs: the topic's own, without what a mirror or tiered storage does in their place. */
  #settings(topicName: string): TopicConfiguration {
    const known = this.#settingsByTopic.get(topicName);
    if (known !== undefined) return known;
    const { image, nodeId, configuration } = this.#options;
    const own = topicConfiguration(image, nodeId, configuration, topicName);
    const settings = withoutOwnCleanup(withoutOwnRetention(own, image, topicName), image, topicName);
    this.#settingsByTopic.set(topicName, settings);
    return settings;
  }
}
