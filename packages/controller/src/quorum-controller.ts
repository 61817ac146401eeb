import { type Configuration, type Instant, invariant, NO_LEADER, type Random, type Uuid } from '@moldau/core';
import { type MetadataRecord, metadataRecord } from '@moldau/kafka-protocol';
import { type ClusterImage, ImageDelta, type LogPosition, type UserCredential } from '@moldau/metadata';
import type { AuditLog } from '@moldau/security';
import { BrokerControl } from './brokers/broker-control.ts';
import { BrokerRegistrationControl } from './brokers/broker-registration-control.ts';
import { BrokerSessions } from './brokers/broker-sessions.ts';
import { ConfigurationControl } from './configuration/configuration-control.ts';
import { bootstrapRecords, updateFeatures } from './configuration/feature-control.ts';
import { type Decision, NO_OUTCOME, type Outcome } from './decision.ts';
import { alterPartition } from './partitions/alter-partition.ts';
import { electLeaders } from './partitions/elect-leaders.ts';
import { LeaderlessPartitions } from './partitions/leaderless-partitions.ts';
import { MutationQuotas } from './partitions/mutation-quotas.ts';
import { PartitionControl } from './partitions/partition-control.ts';
import { alterPartitionReassignments, listPartitionReassignments } from './partitions/reassignment-control.ts';
import { TopicControl } from './partitions/topic-control.ts';
import { allocateProducerIds } from './producer-id-control.ts';
import type { AdminName, CallName, ControllerCalls, ControllerInput, Requester } from './runtime/controller-calls.ts';
import { PeriodicWork, Repeated } from './runtime/periodic-work.ts';
import { RepeatedRequests } from './runtime/repeated-requests.ts';
import { AclControl } from './security/acl-control.ts';
import { alterUserScramCredentials } from './security/credential-control.ts';
import { JudgedRequests } from './security/judged-requests.ts';
import { alterClientQuotas } from './security/quota-control.ts';
import { SecurityVersion, type VoterLevels } from './security/security-version.ts';

export interface ControllerOptions {
  readonly clusterId: Uuid;
  readonly configuration: Configuration;
  readonly random: Pick<Random, 'uuid'>;
  /** Needed where clients ask. */
  readonly audit?: AuditLog;
  /** Without it there is no voter but this one. */
  readonly voterLevels?: () => VoterLevels;
  /** A new cluster begins with them. */
  readonly firstUsers?: readonly UserCredential[] | undefined;
}

type Deciders = {
  readonly [Name in CallName]: (
    request: ControllerCalls[Name]['request'],
    now: Instant,
    by: Requester | undefined,
  ) => Decision<ControllerCalls[Name]['response']>;
};

/**
 * The active controller as a replicated machine: `decide` answers with records and changes only soft state, `replay` is
 * the one writer of the image. Made anew from the committed image at each activation and thrown away with leadership.
 */
export class QuorumController {
  /** Runs ahead of the committed image by the records still on their way. */
  readonly image: ClusterImage;
  readonly #sessions: BrokerSessions;
  readonly #leaderless: LeaderlessPartitions;
  readonly #work: PeriodicWork;
  /** Leaderless partitions are looked at again: elections may have become possible. */
  readonly #secondLook: Repeated;
  readonly #idle: Repeated;
  readonly #deciders: Deciders;
  readonly #repeated: RepeatedRequests;
  readonly #judged: JudgedRequests | undefined;
  #now: Instant;

  /** `image` belongs to this controller from now on. */
  constructor(image: ClusterImage, options: ControllerOptions, now: Instant) {
    const { configuration, clusterId } = options;
    this.image = image;
    this.#now = now;
    this.#repeated = new RepeatedRequests(image, configuration);
    this.#judged = options.audit && new JudgedRequests(image, configuration, options.audit);
    this.#sessions = new BrokerSessions(configuration['broker.session.timeout.ms']);
    this.#leaderless = new LeaderlessPartitions(configuration['unclean.recovery.timeout.ms']);
    const partitions = new PartitionControl(image, configuration, this.#leaderless);
    const registrations = new BrokerRegistrationControl(image, clusterId, this.#sessions, partitions);
    const brokers = new BrokerControl(image, this.#sessions, this.#leaderless, partitions);
    const configs = new ConfigurationControl(image, configuration);

    const every = (ms: number, work: (now: Instant) => Outcome) => new Repeated((now + ms) as Instant, ms, work);
    this.#secondLook = every(configuration['unclean.leader.election.interval.ms'], (at) =>
      partitions.retry(this.#leaderless, at),
    );
    const noOp = { records: [metadataRecord('NoOpRecord', {})], reports: [] };
    this.#idle = every(configuration['metadata.max.idle.interval.ms'], () => noOp);
    const rebalance = every(configuration['leader.imbalance.check.interval.seconds'] * 1_000, partitions.rebalance);
    this.#work = new PeriodicWork([
      { due: () => this.#sessions.nextDeadline(), run: (at) => brokers.fenceExpired(at) },
      {
        due: () => this.#leaderless.nextDeadline(),
        run: (at) => partitions.retry(this.#leaderless.takeExpired(at), at),
      },
      this.#secondLook,
      ...(configuration['auto.leader.rebalance.enable'] ? [rebalance] : []),
      ...(configuration['metadata.max.idle.interval.ms'] > 0 ? [this.#idle] : []),
    ]);

    this.#deciders = {
      ...clusterDeciders(image, options),
      ...topicDeciders(image, options, partitions),
      tick: (_, at) => decided(this.#work.run(at) ?? NO_OUTCOME),
      registerBroker: (request, at) => registrations.register(request, at),
      heartbeat: (beat, at) => brokers.heartbeat(beat, at),
      heartbeatStreamBroke: noting(({ stream }, at) => this.#sessions.streamBroke(stream, at)),
      brokerReached: noting(({ nodeId, brokerEpoch }) => this.#sessions.reached(nodeId, brokerEpoch)),
      applied: noting(({ nodeId, offset }) => this.#sessions.hasApplied(nodeId, offset)),
      alterPartition: (request, at) => alterPartition(request, image, partitions, at),
      allocateProducerIds: (request) => allocateProducerIds(request, image),
      alterConfigs: (request) => configs.alterConfigs(request),
      incrementalAlterConfigs: (request) => configs.incrementalAlterConfigs(request),
      electLeaders: (request, at) => electLeaders(request, image, partitions, at),
      alterPartitionReassignments: (request, at) => alterPartitionReassignments(request, image, partitions, at),
      listPartitionReassignments: (request) => listPartitionReassignments(request, image),
      unregisterBroker: (request, at) => registrations.unregister(request, at),
    };
    this.#adopt();
  }

  get leaderlessPartitions(): number {
    return this.#leaderless.size;
  }

  /** One input, one atomic decision. Replay it, or throw this controller away, before the next one. */
  decide<Name extends CallName>(
    { type, request, requestId, by }: ControllerInput<Name>,
    now: Instant,
  ): Decision<ControllerCalls[Name]['response']> {
    this.#now = now;
    const decideOn = (allowed: typeof request) => this.#deciders[type](allowed, now, by);
    // A request that comes again is not judged again: what it did may have taken its own right away.
    const decide = () => (by === undefined ? decideOn(request) : this.#judge(type, request, by, decideOn));
    const decision = requestId === undefined ? decide() : this.#repeated.once(type as AdminName, requestId, decide);
    if (decision.records.length > 0) this.#idle.postpone(now);
    return decision;
  }

  replay(record: MetadataRecord, at: LogPosition): void {
    const delta = new ImageDelta();
    this.image.replay(record, at, delta);
    for (const change of delta.partitions()) this.#leaderless.observe(change, this.image.endOffset, this.#now);
    for (const [id, { after }] of delta.brokers) if (after === undefined) this.#sessions.end(id);
    if (record.type === 'ConfigRecord') this.#secondLook.hasten(this.#now);
  }

  /** When to be given a `tick` if nothing else happens. */
  nextDeadline(): Instant | undefined {
    return this.#work.nextDeadline();
  }

  #judge<Request, Decided>(
    type: CallName,
    request: Request,
    by: Requester,
    decide: (request: Request) => Decided,
  ): Decided {
    invariant(this.#judged !== undefined, 'a client asks a controller that has no audit log');
    return this.#judged.decide(type as AdminName, request as never, by, decide as never) as Decided;
  }

  /** Soft state for what a former controller left: full timeouts, no answers yet. */
  #adopt(): void {
    const { image } = this;
    for (const { id, epoch, fenced } of image.brokers.values())
      if (!fenced) this.#sessions.expect(id, epoch, this.#now);
    for (const { partitions } of image.topics.values()) {
      for (const after of partitions) {
        if (after.leader === NO_LEADER)
          this.#leaderless.observe({ before: undefined, after }, image.endOffset, this.#now);
      }
    }
    if (this.#leaderless.size > 0) this.#secondLook.hasten(this.#now);
  }
}

/** Those that know nothing of partitions: the beginning of a cluster, its features, and who may do how much in it. */
function clusterDeciders(image: ClusterImage, options: ControllerOptions) {
  const { configuration, random, firstUsers, voterLevels = () => new Map() } = options;
  const security = new SecurityVersion(image, voterLevels);
  const acls = new AclControl(image, configuration, random, security);
  return {
    activate: () =>
      decided({ records: image.features.size === 0 ? bootstrapRecords(configuration, firstUsers) : [], reports: [] }),
    updateFeatures: (request) => updateFeatures(request, image, security),
    createAcls: (request) => acls.createAcls(request),
    deleteAcls: (request) => acls.deleteAcls(request),
    alterClientQuotas: (request) => alterClientQuotas(request, image, security),
    alterUserScramCredentials: (request) => alterUserScramCredentials(request, image, security),
  } satisfies Partial<Deciders>;
}

/** Those whose partitions count against a quota. */
function topicDeciders(
  image: ClusterImage,
  { configuration, random }: ControllerOptions,
  partitions: PartitionControl,
) {
  const topics = new TopicControl(image, configuration, random, partitions.available);
  const quotas = new MutationQuotas(image, configuration);
  return {
    createTopics: (request, at, by) => topics.createTopics(request, quotas.budget('createTopics', by, at)),
    deleteTopics: (request, at, by) => topics.deleteTopics(request, quotas.budget('deleteTopics', by, at)),
    createPartitions: (request, at, by) => topics.createPartitions(request, quotas.budget('createPartitions', by, at)),
  } satisfies Partial<Deciders>;
}

/** For news that change soft state only. */
function noting<Request>(note: (request: Request, now: Instant) => void) {
  return (request: Request, now: Instant) => {
    note(request, now);
    return decided(NO_OUTCOME);
  };
}

function decided({ records, reports }: Outcome): Decision<undefined> {
  return { records, whenCommitted: reports };
}
