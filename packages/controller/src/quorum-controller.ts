import {
  type Configuration,
  type Instant,
  instantAfter,
  invariant,
  NO_LEADER,
  type Offset,
  type Random,
  type Timestamp,
  type Uuid,
} from '@moldau/core';
import { type MetadataRecord, metadataRecord } from '@moldau/kafka-protocol';
import {
  type ClusterImage,
  ImageDelta,
  LOG_DIRS_VERSION,
  type LogPosition,
  MIRROR_VERSION,
  OPERATIONS_VERSION,
  REMOTE_STORAGE_VERSION,
  SECURITY_VERSION,
  type UserCredential,
} from '@moldau/metadata';
import type { AuditLog } from '@moldau/security';
import { Balancer } from './balancer/balancer.ts';
import { balancerHandlers } from './balancer/balancer-handlers.ts';
import { withUpgradedMode } from './balancer/upgraded-mode.ts';
import { assignNodeId } from './brokers/assign-node-id.ts';
import { BrokerControl } from './brokers/broker-control.ts';
import { BrokerRegistrationControl } from './brokers/broker-registration-control.ts';
import { BrokerSessions } from './brokers/broker-sessions.ts';
import { ConfigurationControl } from './configuration/configuration-control.ts';
import { bootstrapRecords, updateFeatures } from './configuration/feature-control.ts';
import { type FeatureGates, featureGates, type VoterFeatureSource } from './configuration/feature-gate.ts';
import { type Decision, NO_OUTCOME, type Outcome } from './decision.ts';
import { alterMirrorTopics } from './mirrors/alter-mirror-topics.ts';
import { MirrorControl, mirrorResponse } from './mirrors/mirror-control.ts';
import { alterMirrorPartitions, cutMirrorPartitions } from './mirrors/mirror-partitions.ts';
import { syncMirrorTopics } from './mirrors/sync-mirror-topics.ts';
import type { QuorumProgress } from './nodes/cluster-nodes.ts';
import { NodeControl } from './nodes/node-control.ts';
import { alterPartition } from './partitions/alter-partition.ts';
import { electLeaders } from './partitions/elect-leaders.ts';
import { LeaderlessPartitions } from './partitions/leaderless-partitions.ts';
import { MutationQuotas } from './partitions/mutation-quotas.ts';
import { PartitionControl } from './partitions/partition-control.ts';
import { alterPartitionReassignments, listPartitionReassignments } from './partitions/reassignment-control.ts';
import { TopicControl } from './partitions/topic-control.ts';
import type { WantedHandovers } from './partitions/wanted-handovers.ts';
import { allocateProducerIds } from './producer-id-control.ts';
import { type RecoveryPlan, recoveryOutcome } from './recovery/recovery-control.ts';
import {
  borrowOldPrefixes,
  commitRemote,
  finishRemoteDeletion,
  markRemoteStore,
  remoteResponse,
  restoreRemoteTopic,
} from './remote/remote-control.ts';
import { raiseToRestoredEpochs } from './remote/restored-epochs.ts';
import { TieredTopics } from './remote/tiered-topics.ts';
import type { AdminName, CallName, ControllerCalls, ControllerInput, Requester } from './runtime/controller-calls.ts';
import { operatorHandler } from './runtime/operator-handler.ts';
import { PeriodicWork, RepeatingTask } from './runtime/periodic-work.ts';
import { RequestDeduplicator } from './runtime/request-deduplicator.ts';
import { AclControl } from './security/acl-control.ts';
import { alterUserScramCredentials } from './security/credential-control.ts';
import { alterClientQuotas } from './security/quota-control.ts';
import { RequestAuthorizer } from './security/request-authorizer.ts';
import { unregisterController } from './voters/controller-registrations.ts';
import { quorumSize } from './voters/quorum-size.ts';
import { VoterControl, type VoterControlOptions } from './voters/voter-control.ts';
import { addRaftVoter, removeRaftVoter } from './voters/voter-requests.ts';

export interface ControllerOptions extends VoterControlOptions {
  readonly clusterId: Uuid;
  readonly configuration: Configuration;
  readonly random: Pick<Random, 'uuid'>;
  /** The audit log for authorization. It may be omitted only if no client requests are submitted. */
  readonly audit?: AuditLog;
  /** Returns the features that each other voter supports. Omit it when this node is the only voter. */
  readonly voterFeatures?: VoterFeatureSource;
  /** The progress of the quorum, and the wall clock. They may be omitted only if no node goals are submitted. */
  readonly quorumProgress?: () => QuorumProgress;
  readonly wall?: () => Timestamp;
  /** The SCRAM users that a new cluster starts with. */
  readonly firstUsers?: readonly UserCredential[] | undefined;
  /** Set on the node whose log a recovery has chosen. The first activation carries it out. */
  readonly recovery?: RecoveryPlan | undefined;
}

type Handlers = {
  readonly [Name in CallName]: (
    request: ControllerCalls[Name]['request'],
    now: Instant,
    requester: Requester | undefined,
    awaited: ControllerInput<Name>['awaited'],
  ) => Decision<ControllerCalls[Name]['response']>;
};

/**
 * The state machine of the active controller. `decide` returns records and changes only soft state (kept in memory,
 * such as broker sessions); `replay` is the only writer of the metadata image. The machine is built from the committed
 * image on activation and discarded when leadership is lost.
 */
export class QuorumController {
  /** Includes records that are written but not yet committed. */
  readonly image: ClusterImage;
  readonly voters: VoterControl;
  readonly nodes: NodeControl;
  readonly balancer: Balancer;
  readonly #configuration: Configuration;
  readonly #sessions: BrokerSessions;
  readonly #leaderless: LeaderlessPartitions;
  readonly #handovers: WantedHandovers;
  readonly #work: PeriodicWork;
  /** Periodically retries elections for leaderless partitions. */
  readonly #electionRetry: RepeatingTask;
  readonly #idle: RepeatingTask;
  readonly #handlers: Handlers;
  readonly #deduplicator: RequestDeduplicator;
  readonly #authorizer: RequestAuthorizer | undefined;
  #now: Instant;

  /** Takes ownership of `image`. */
  constructor(image: ClusterImage, options: ControllerOptions, now: Instant) {
    const { configuration } = options;
    this.image = image;
    this.#configuration = configuration;
    this.#now = now;
    this.#deduplicator = new RequestDeduplicator(image, configuration);
    this.#authorizer = options.audit && new RequestAuthorizer(image, configuration, options.audit);
    this.#sessions = new BrokerSessions(configuration['broker.session.timeout.ms']);
    this.#leaderless = new LeaderlessPartitions(configuration['unclean.recovery.timeout.ms'], image);
    const gates = featureGates(image, configuration, options.voterFeatures ?? (() => new Map()));
    this.voters = new VoterControl(image, options, gates[OPERATIONS_VERSION], now);
    const partitions = new PartitionControl(image, configuration, this.#leaderless);
    this.#handovers = partitions.handovers;
    const logDirs = gates[LOG_DIRS_VERSION];
    const registrations = new BrokerRegistrationControl(image, options, this.#sessions, partitions, logDirs);
    this.balancer = new Balancer(image, configuration, partitions, now);
    const brokers = new BrokerControl(image, this.#sessions, this.#leaderless, partitions, this.balancer, logDirs);
    this.nodes = nodeControl(image, options, this.#sessions, gates, this, now);

    const every = (ms: number, work: (now: Instant) => Outcome) => new RepeatingTask(instantAfter(now, ms), ms, work);
    this.#electionRetry = every(configuration['unclean.leader.election.interval.ms'], (at) =>
      partitions.retry(this.#leaderless, at),
    );
    const noOp = { records: [metadataRecord('NoOpRecord', {})], reports: [] };
    this.#idle = every(configuration['metadata.max.idle.interval.ms'], () => noOp);
    const rebalance = every(configuration['leader.imbalance.check.interval.seconds'] * 1_000, partitions.rebalance);
    const retryExpired = (at: Instant) => partitions.retry(this.#leaderless.takeExpired(at), at);
    this.#work = new PeriodicWork([
      { due: () => this.#sessions.nextDeadline(), run: (at) => brokers.fenceExpired(at) },
      { due: () => this.#leaderless.nextDeadline(), run: retryExpired },
      this.#electionRetry,
      partitions.handoverTask,
      this.nodes,
      this.voters,
      ...(configuration['auto.leader.rebalance.enable'] ? [rebalance] : []),
      ...(configuration['metadata.max.idle.interval.ms'] > 0 ? [this.#idle] : []),
      this.balancer,
    ]);

    const operations = { ...this.nodes.operatorHandlers, ...balancerHandlers(this.balancer, image) };
    this.#handlers = {
      ...clusterHandlers(image, options, gates, this.voters, this.#sessions),
      ...voterHandlers(image, options, gates, this.voters),
      ...topicHandlers(image, options, gates, partitions),
      ...partitionHandlers(image, partitions),
      ...mirrorHandlers(image, options, gates, partitions),
      ...remoteHandlers(image, topicControl(image, options, gates, partitions)),
      operate: operatorHandler(configuration, this.#authorizer, operations),
      requestRestart: (request, at) => this.nodes.requestRestart(request, at),
      tick: (_, at) => decided(this.#work.run(at) ?? NO_OUTCOME),
      registerBroker: (request, at) => registrations.register(request, at),
      heartbeat: (request, at) => brokers.heartbeat(request, at),
      heartbeatStreamBroke: softStateHandler(({ stream }, at) => this.#sessions.streamBroke(stream, at)),
      brokerReached: softStateHandler(({ nodeId, brokerEpoch }) => this.#sessions.reached(nodeId, brokerEpoch)),
      applied: softStateHandler(({ nodeId, offset }) => this.#sessions.recordApplied(nodeId, offset)),
      allocateProducerIds: (request) => allocateProducerIds(request, image, options.clusterId),
      unregisterBroker: (request, at) => registrations.unregister(request, at),
    };
    this.#rebuildSoftState();
  }

  get leaderlessPartitions(): number {
    return this.#leaderless.size;
  }

  /** Makes one atomic decision. Before the next call, replay its records or discard this controller. */
  decide<Name extends CallName>(
    { type, request, requestId, requester, awaited }: ControllerInput<Name>,
    now: Instant,
  ): Decision<ControllerCalls[Name]['response']> {
    this.#now = now;
    const decideOn = (allowed: typeof request) => this.#handlers[type](allowed, now, requester, awaited);
    // A retried request is not authorized again, because its first attempt may have deleted the ACL that allowed it.
    const decide = () =>
      requester === undefined || type === 'operate'
        ? decideOn(request)
        : this.#authorizeAndDecide(type, request, requester, decideOn);
    const decision = requestId === undefined ? decide() : this.#deduplicator.once(type as AdminName, requestId, decide);
    if (decision.records.length > 0) this.#idle.postpone(now);
    return withUpgradedMode(decision, this.image, this.#configuration);
  }

  replay(record: MetadataRecord, at: LogPosition): void {
    const delta = new ImageDelta();
    this.image.replay(record, at, delta);
    for (const change of delta.partitions()) {
      this.#leaderless.observe(change, this.image.endOffset, this.#now);
      this.#handovers.observe(change, this.#now);
    }
    for (const [id, { after }] of delta.brokers) if (after === undefined) this.#sessions.end(id);
    this.balancer.observe(delta, this.#now);
    if (record.type === 'ConfigRecord') this.#electionRetry.advanceTo(this.#now);
    if (delta.nodeGoals.size > 0 || record.type === 'FeatureLevelRecord') this.voters.wake(this.#now);
  }

  /** When the controller needs its next `tick`. */
  nextDeadline(): Instant | undefined {
    return this.#work.nextDeadline();
  }

  #authorizeAndDecide<Request, Decided>(
    type: CallName,
    request: Request,
    requester: Requester,
    decide: (request: Request) => Decided,
  ): Decided {
    invariant(this.#authorizer !== undefined, 'a client request reached a controller that has no audit log');
    return this.#authorizer.decide(type as AdminName, request as never, requester, decide as never) as Decided;
  }

  /** Rebuilds soft state after a failover. Timeouts start again, and no log ends are known yet. */
  #rebuildSoftState(): void {
    const { image } = this;
    for (const { id, epoch, fenced } of image.brokers.values())
      if (!fenced) this.#sessions.expect(id, epoch, this.#now);
    for (const { partitions } of image.topics.values()) {
      for (const after of partitions) {
        this.#handovers.observe({ before: undefined, after }, this.#now);
        if (after.leader === NO_LEADER)
          this.#leaderless.observe({ before: undefined, after }, image.endOffset, this.#now);
      }
    }
    if (this.#leaderless.size > 0) this.#electionRetry.advanceTo(this.#now);
  }
}

/** The handlers that do not involve partitions: bootstrap, features, configs, ACLs, quotas and credentials. */
function clusterHandlers(
  image: ClusterImage,
  options: ControllerOptions,
  gates: FeatureGates,
  voters: VoterControl,
  sessions: BrokerSessions,
) {
  const { configuration, random, firstUsers, founding } = options;
  const security = gates[SECURITY_VERSION];
  const acls = new AclControl(image, configuration, random, security);
  const firstRecords = () => [...bootstrapRecords(configuration, firstUsers, founding), ...voters.foundingRecords()];
  const tiered = new TieredTopics(image, configuration, random, gates[REMOTE_STORAGE_VERSION]);
  const configs = new ConfigurationControl(image, configuration, gates, tiered, sessions);
  return {
    activate: () => {
      const recovery = recoveryOutcome(image, options.recovery);
      if (recovery === undefined)
        return decided({
          records: image.features.size === 0 ? firstRecords() : raiseToRestoredEpochs(image),
          reports: [],
        });
      return decided({ ...recovery, records: [...recovery.records, ...borrowOldPrefixes(image, random)] });
    },
    alterConfigs: (request) => configs.alterConfigs(request),
    incrementalAlterConfigs: (request) => configs.incrementalAlterConfigs(request),
    assignNodeId: (request) => {
      const voters = [configuration['node.id'], ...(options.voterFeatures?.(false).keys() ?? [])];
      return assignNodeId(request, { clusterId: options.clusterId, image, gate: gates[OPERATIONS_VERSION], voters });
    },
    updateFeatures: (request) => updateFeatures(request, image, configuration, gates),
    createAcls: (request) => acls.createAcls(request),
    deleteAcls: (request) => acls.deleteAcls(request),
    alterClientQuotas: (request) => alterClientQuotas(request, image, security),
    alterUserScramCredentials: (request) => alterUserScramCredentials(request, image, security),
  } satisfies Partial<Handlers>;
}

function nodeControl(
  image: ClusterImage,
  { configuration, clusterId, quorumProgress, wall }: ControllerOptions,
  sessions: BrokerSessions,
  gates: FeatureGates,
  { balancer, voters }: Pick<QuorumController, 'balancer' | 'voters'>,
  activatedAt: Instant,
): NodeControl {
  return new NodeControl({
    image,
    configuration,
    clusterId,
    sessions,
    activatedAt,
    gate: gates[OPERATIONS_VERSION],
    quorum: quorumProgress ?? (() => ({ leader: NO_LEADER, highWatermark: 0 as Offset, voters: [], observers: [] })),
    wall: wall ?? (() => 0 as Timestamp),
    quorumSize: () => quorumSize(image, configuration).size,
    voterWaitReason: () => voters.lastingWaitReason,
    balancer,
  });
}

function voterHandlers(
  image: ClusterImage,
  { clusterId, configuration }: ControllerOptions,
  gates: FeatureGates,
  voters: VoterControl,
) {
  const gate = gates[OPERATIONS_VERSION];
  const context = (at: Instant) => ({ clusterId, image, configuration, gate, members: voters.members(at) });
  return {
    nodeAnnounced: softStateHandler((_: undefined, at) => voters.wake(at)),
    addRaftVoter: (request, at) => addRaftVoter(request, context(at)),
    removeRaftVoter: (request, at) => removeRaftVoter(request, context(at)),
    unregisterController: (request, at) => unregisterController(request, image, voters.members(at)),
  } satisfies Partial<Handlers>;
}

/** The handlers that change the leaders, ISRs and replicas of existing partitions. */
function partitionHandlers(image: ClusterImage, partitions: PartitionControl) {
  return {
    alterPartition: (request, at) => alterPartition(request, image, partitions, at),
    electLeaders: (request, at, _, awaited) => electLeaders(request, image, partitions, at, awaited),
    alterPartitionReassignments: (request, at, _, awaited) =>
      alterPartitionReassignments(request, image, partitions, at, awaited !== undefined),
    listPartitionReassignments: (request) => listPartitionReassignments(request, image),
  } satisfies Partial<Handlers>;
}

function topicControl(
  image: ClusterImage,
  { configuration, random }: ControllerOptions,
  gates: FeatureGates,
  partitions: PartitionControl,
): TopicControl {
  const tiered = new TieredTopics(image, configuration, random, gates[REMOTE_STORAGE_VERSION]);
  return new TopicControl(image, configuration, random, partitions.available, tiered);
}

/** The handlers whose partitions count against `controller_mutation_rate`. */
function topicHandlers(
  image: ClusterImage,
  options: ControllerOptions,
  gates: FeatureGates,
  partitions: PartitionControl,
) {
  const topics = topicControl(image, options, gates, partitions);
  const quotas = new MutationQuotas(image, options.configuration);
  return {
    createTopics: (request, at, requester) =>
      topics.createTopics(request, quotas.budget('createTopics', requester, at), requester?.identity),
    deleteTopics: (request, at, requester) =>
      topics.deleteTopics(request, quotas.budget('deleteTopics', requester, at)),
    createPartitions: (request, at, requester) =>
      topics.createPartitions(request, quotas.budget('createPartitions', requester, at)),
  } satisfies Partial<Handlers>;
}

function mirrorHandlers(
  image: ClusterImage,
  options: ControllerOptions,
  gates: FeatureGates,
  partitions: PartitionControl,
) {
  const { wall = () => 0 as Timestamp } = options;
  const gate = gates[MIRROR_VERSION];
  const mirrors = new MirrorControl(image, options.clusterId, gate);
  const topics = topicControl(image, options, gates, partitions);
  return {
    alterMirror: (request) => mirrors.alter(request),
    syncMirrorTopics: (request) => syncMirrorTopics(request, { image, planner: topics.planner(), gate, time: wall() }),
    alterMirrorTopics: (request) => mirrorResponse(alterMirrorTopics(request, image)),
    cutMirrorPartitions: (request) => mirrorResponse(cutMirrorPartitions(request, image, wall())),
    alterMirrorPartitions: (request) => alterMirrorPartitions(request, image, wall()),
  } satisfies Partial<Handlers>;
}

function remoteHandlers(image: ClusterImage, topics: TopicControl) {
  return {
    commitRemote: (request) => remoteResponse(commitRemote(request, image)),
    markRemoteStore: (request) => remoteResponse(markRemoteStore(request, image)),
    finishRemoteDeletion: (request) => remoteResponse(finishRemoteDeletion(request, image)),
    restoreRemoteTopic: (request) => remoteResponse(restoreRemoteTopic(request, image, topics.planner()), true),
  } satisfies Partial<Handlers>;
}

/** Wraps a handler that changes only soft state and writes no records. */
function softStateHandler<Request>(update: (request: Request, now: Instant) => void) {
  return (request: Request, now: Instant) => {
    update(request, now);
    return decided(NO_OUTCOME);
  };
}

function decided(result: Outcome | Decision): Decision {
  return 'reports' in result ? { records: result.records, whenCommitted: result.reports } : result;
}
