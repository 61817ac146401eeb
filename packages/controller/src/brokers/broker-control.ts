import {
  type BrokerEpoch,
  Errors,
  type Instant,
  type NodeId,
  type Offset,
  partitionsByTopicId,
  type TopicId,
  uuidFromBytes,
} from '@moldau/core';
import type { MetadataRecord } from '@moldau/kafka-protocol';
import {
  type BrokerRegistration,
  type ClusterImage,
  LOG_DIRS_VERSION,
  type PartitionRegistration,
} from '@moldau/metadata';
import { messages } from '@moldau/rpc';
import type { Balancer } from '../balancer/balancer.ts';
import { type FeatureGate, levelRecord } from '../configuration/feature-gate.ts';
import { type Decision, join, NO_OUTCOME, type Outcome, respond } from '../decision.ts';
import type { LeaderlessPartitions } from '../partitions/leaderless-partitions.ts';
import type { PartitionControl } from '../partitions/partition-control.ts';
import type { StreamHeartbeat } from '../runtime/controller-calls.ts';
import type { BrokerSessions } from './broker-sessions.ts';
import { namedPartitions } from './named-partitions.ts';

type Response = messages.peer.HeartbeatResponse;
const Response = messages.peer.HeartbeatResponse;

/** Handles registered brokers: heartbeats, fencing, unfencing and controlled shutdown. */
export class BrokerControl {
  readonly #image: ClusterImage;
  readonly #sessions: BrokerSessions;
  readonly #leaderless: LeaderlessPartitions;
  readonly #partitions: PartitionControl;
  readonly #balancer: Pick<Balancer, 'heartbeat'>;
  readonly #logDirsGate: FeatureGate;

  constructor(
    image: ClusterImage,
    sessions: BrokerSessions,
    leaderless: LeaderlessPartitions,
    partitions: PartitionControl,
    balancer: Pick<Balancer, 'heartbeat'>,
    logDirsGate: FeatureGate,
  ) {
    this.#image = image;
    this.#sessions = sessions;
    this.#leaderless = leaderless;
    this.#partitions = partitions;
    this.#balancer = balancer;
    this.#logDirsGate = logDirsGate;
  }

  heartbeat(request: StreamHeartbeat, now: Instant): Decision<Response> {
    const broker = this.#image.brokers.get(request.brokerId as NodeId);
    if (broker === undefined) return respond(Response.create({ error: Errors.BROKER_ID_NOT_REGISTERED }));
    if (broker.epoch !== request.brokerEpoch) return respond(Response.create({ error: Errors.STALE_BROKER_EPOCH }));

    const applied = request.metadataOffset as Offset;
    this.#sessions.heartbeat(broker.id, broker.epoch, request.stream, applied, now);
    this.#sessions.recordStaticLists(broker.id, request.staticLists);
    if (request.handoversProgress) this.#partitions.handovers.progressed(broker.id, now);
    // An older broker reports a stall only by its request to be relieved.
    const isOnlyStalled = this.#sessions.recordStall(broker.id, request.hasStalledDisk || request.wantRelieved);
    const caughtUp = applied > broker.epoch;
    const { broker: after, outcome } = this.#nextState(broker, request, caughtUp, now);
    const shouldShutDown = request.wantShutDown && outcome === NO_OUTCOME && this.#canShutDown(after);
    const wanted = this.#leaderless.wantedFrom(broker);
    return respond(
      Response.create({
        caughtUp,
        metadataOffset: this.#image.endOffset,
        fenced: shouldShutDown || after.fenced,
        shouldShutDown,
        isOnlyStalled,
        positionsWanted: partitionsByTopicId(wanted),
        sizesWanted: this.#balancer.heartbeat(request, now),
        logDirsWait: (request.wantLogDirs && this.#logDirsGate.unsupportedReason()) || '',
      }),
      shouldShutDown && !after.fenced ? this.#fence(after, now) : outcome,
    );
  }

  /**
   * Fences one broker whose session has expired. Further ones wait for later calls, because their leader elections must
   * start from the result of this one's.
   */
  fenceExpired(now: Instant): Outcome {
    const id = this.#sessions.takeExpired(now);
    const broker = id === undefined ? undefined : this.#image.brokers.get(id);
    return broker === undefined || broker.fenced ? NO_OUTCOME : this.#fence(broker, now);
  }

  #fence(broker: BrokerRegistration, now: Instant, reason = {}): Outcome {
    const records = [registrationChange(broker, { fenced: 1 })];
    const [level, message] = broker.shuttingDown
      ? (['info', 'broker completed its controlled shutdown'] as const)
      : (['warn', 'broker fenced'] as const);
    const report = { type: 'report', level, message, fields: { broker: broker.id, ...reason } } as const;
    return join({ records, reports: [report] }, this.#partitions.withdraw(broker.id, now));
  }

  /** Makes at most one state transition per heartbeat, so that no partition changes twice in one decision. */
  #nextState(
    broker: BrokerRegistration,
    request: StreamHeartbeat,
    caughtUp: boolean,
    now: Instant,
  ): { broker: BrokerRegistration; outcome: Outcome } {
    const partitions = this.#partitions;
    const forDirectories = this.#directoryOutcome(broker, request, now);
    if (forDirectories !== NO_OUTCOME) return { broker, outcome: forDirectories };
    const reported = this.#recordLogEnds(broker, request);
    const unreachable = this.#sessions.isUnreachable(broker.id);
    const mustFence = request.wantFence || unreachable;
    // Until the founders vote, the first node alone holds the metadata, and nothing may depend on it.
    const isFounded = this.#image.quorum?.awaitsFounders !== true;
    if (broker.fenced && caughtUp && !mustFence && !request.wantShutDown && isFounded) {
      const records = [registrationChange(broker, { fenced: -1 })];
      const outcome = join({ records, reports: [] }, partitions.admit(broker.id, now));
      return { broker: { ...broker, fenced: false }, outcome };
    }
    if (!broker.fenced && mustFence) {
      const reason = unreachable ? { reason: 'it sends heartbeats, but does not respond on its peer port' } : {};
      return { broker: { ...broker, fenced: true }, outcome: this.#fence(broker, now, reason) };
    }
    if (!broker.fenced && request.wantShutDown && !broker.shuttingDown) {
      const records = [registrationChange(broker, { inControlledShutdown: 1 })];
      const outcome = join({ records, reports: [] }, partitions.shutDown(broker.id, now));
      return { broker: { ...broker, shuttingDown: true }, outcome };
    }
    const stalled = request.stalled.length === 0 ? undefined : this.#named(request.stalled);
    const outcome = request.wantRelieved
      ? partitions.relieve(broker.id, now, stalled)
      : partitions.retry(reported, now);
    return { broker, outcome: outcome.records.length === 0 ? NO_OUTCOME : outcome };
  }

  /** Raises `log.dirs.version` for a broker with several log directories, or marks its offline replicas (O11). */
  #directoryOutcome({ id }: BrokerRegistration, { offline, wantLogDirs }: StreamHeartbeat, now: Instant): Outcome {
    const gate = this.#logDirsGate;
    if (offline.length > 0 && gate.isOpen) return this.#partitions.takeOffline(id, this.#named(offline), now);
    return wantLogDirs && gate.canOpen ? { records: [levelRecord(LOG_DIRS_VERSION)], reports: [] } : NO_OUTCOME;
  }

  #named(topics: readonly messages.peer.TopicPartitions[]): PartitionRegistration[] {
    return [...namedPartitions(topics)].flatMap(([topicId, partitions]) =>
      [...partitions].flatMap((partition) => this.#image.partition(topicId, partition) ?? []),
    );
  }

  #recordLogEnds(broker: BrokerRegistration, request: StreamHeartbeat): Set<PartitionRegistration> {
    const reported = new Set<PartitionRegistration>();
    for (const { topicId, partition, lastEpoch, flushedOffset } of request.positions) {
      if (topicId.length !== 16) continue;
      const end = { brokerEpoch: broker.epoch, lastEpoch, flushedOffset };
      const applied = request.metadataOffset as Offset;
      const leaderless = this.#leaderless.recordLogEnd(
        broker.id,
        uuidFromBytes(topicId) as TopicId,
        partition,
        applied,
        end,
      );
      if (leaderless !== undefined) reported.add(leaderless);
    }
    return reported;
  }

  /**
   * Whether the broker may shut down: every remaining broker has applied the records that moved its leaderships away.
   */
  #canShutDown(broker: BrokerRegistration): boolean {
    if (broker.fenced) return true;
    if (this.#image.partitionsOn(broker.id).some(({ leader }) => leader === broker.id)) return false;
    const from = this.#sessions.shutdownOffset(broker.id, this.#image.endOffset);
    for (const other of this.#image.brokers.values()) {
      const stays = other.id !== broker.id && !other.fenced && !other.shuttingDown;
      if (stays && this.#sessions.appliedBy(other.id) < from) return false;
    }
    return true;
  }
}

/** Uses Kafka's encoding of the flags: 1 sets, -1 clears and 0 leaves unchanged. */
export function registrationChange(
  broker: BrokerRegistration,
  change: { readonly fenced?: 1 | -1; readonly inControlledShutdown?: 1 },
): MetadataRecord {
  return {
    type: 'BrokerRegistrationChangeRecord',
    brokerId: broker.id,
    brokerEpoch: broker.epoch satisfies BrokerEpoch,
    fenced: 0,
    inControlledShutdown: 0,
    logDirs: [],
    cordonedLogDirs: null,
    ...change,
  };
}
