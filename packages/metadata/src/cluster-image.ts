import {
  type BrokerEpoch,
  invariant,
  type LeaderEpoch,
  NO_EPOCH,
  NO_LEADER,
  type NodeId,
  type Offset,
  type ProducerId,
  type TopicId,
  type Uuid,
  ZERO_UUID,
} from '@moldau/core';
import type { MetadataRecord, MetadataRecordOf } from '@moldau/kafka-protocol';
import { AclIndex, type AclSource, entityOf } from '@moldau/security';
import { type BrokerRegistration, brokerFromRecord } from './broker-registration.ts';
import { CompletedRequests } from './completed-requests.ts';
import { ConfigurationImage, ResourceType as Resources, type ResourceType } from './configuration-image.ts';
import { type ControllerRegistration, controllerFromRecord } from './controller-registration.ts';
import { CredentialImage, credentialFromRecord, mechanismOfRecord } from './credential-image.ts';
import { hasOperations } from './features.ts';
import type { ImageDelta } from './image-delta.ts';
import { changesMirrors, MirrorImage } from './mirror-image.ts';
import { goalsFromRecord, hasAnyGoal, type NodeGoals } from './node-goals.ts';
import {
  changeFromRecord,
  changePartition,
  type PartitionRegistration,
  partitionFromRecord,
} from './partition-registration.ts';
import type { QuorumIdentity } from './quorum-identity.ts';
import type { QuorumVoter } from './quorum-voters.ts';
import { QuotaImage } from './quota-image.ts';
import type { RecoveryReport } from './recovery-report.ts';
import { changesRemoteStorage, RemoteImage } from './remote-image.ts';
import { ReplicaIndex } from './replica-index.ts';
import type { TopicImage } from './topic-image.ts';
import { metricName } from './topic-names.ts';

/** A record's position in the metadata log. */
export interface LogPosition {
  readonly offset: Offset;
  readonly epoch: LeaderEpoch;
}

type Topic = TopicImage & { readonly partitions: PartitionRegistration[] };

/**
 * The cluster state that results from replaying the metadata log. The cost of `replay` is proportional to what its
 * record changes. Broker and controller each have an image. The active controller's also contains uncommitted records.
 */
export class ClusterImage {
  #endOffset = 0 as Offset;
  #unchangedSince = 0 as Offset;
  #lastEpoch: LeaderEpoch = NO_EPOCH;
  #brokers = new Map<NodeId, BrokerRegistration>();
  #controllers = new Map<NodeId, ControllerRegistration>();
  #voters: readonly QuorumVoter[] | undefined;
  #quorum: QuorumIdentity | undefined;
  #recovery: RecoveryReport | undefined;
  #usedNodeIds = new Map<NodeId, Uuid>();
  #topics = new Map<TopicId, Topic>();
  #topicsByName = new Map<string, Topic>();
  #topicsByMetricName = new Map<string, Topic>();
  #replicas = new ReplicaIndex();
  #configs = new ConfigurationImage();
  #features = new Map<string, number>();
  #nextProducerId = 0 as ProducerId;
  #completedRequests = new CompletedRequests();
  #acls = new AclIndex();
  #credentials = new CredentialImage();
  #quotas = new QuotaImage();
  #nodeGoals = new Map<NodeId, NodeGoals>();
  #mirrors = new MirrorImage();
  #remote = new RemoteImage();

  /** All records below this offset are applied. */
  get endOffset(): Offset {
    return this.#endOffset;
  }
  /** The cluster state has not changed since `endOffset` had this value. Empty NoOpRecords do not count. */
  get unchangedSince(): Offset {
    return this.#unchangedSince;
  }
  /** The Raft epoch of the last applied record. */
  get lastEpoch(): LeaderEpoch {
    return this.#lastEpoch;
  }
  get brokers(): ReadonlyMap<NodeId, BrokerRegistration> {
    return this.#brokers;
  }
  /** The nodes with the controller role. They register only once the cluster has `operations.version`. */
  get controllers(): ReadonlyMap<NodeId, ControllerRegistration> {
    return this.#controllers;
  }
  /** The voters in the last VotersRecord below `endOffset`, or undefined while the voters are static. */
  get voters(): readonly QuorumVoter[] | undefined {
    return this.#voters;
  }
  /** Undefined in an upgraded cluster until it has `operations.version`. */
  get quorum(): QuorumIdentity | undefined {
    return this.#quorum;
  }
  /** The latest recovery of the metadata quorum, if there was one. */
  get recovery(): RecoveryReport | undefined {
    return this.#recovery;
  }
  /** The ids that were assigned, with their directories, and the unregistered ones, with ZERO_UUID. Empty at level 0. */
  get usedNodeIds(): ReadonlyMap<NodeId, Uuid> {
    return this.#usedNodeIds;
  }
  get topics(): ReadonlyMap<TopicId, TopicImage> {
    return this.#topics;
  }
  /** The finalized feature levels (KIP-584). */
  get features(): ReadonlyMap<string, number> {
    return this.#features;
  }
  /** The first producer id that is not in an allocated block. */
  get nextProducerId(): ProducerId {
    return this.#nextProducerId;
  }
  get configs(): Pick<ConfigurationImage, 'of' | 'entries'> {
    return this.#configs;
  }
  get completedRequests(): Pick<CompletedRequests, 'get' | 'entries'> {
    return this.#completedRequests;
  }
  get acls(): AclSource {
    return this.#acls;
  }
  get credentials(): Omit<CredentialImage, 'set' | 'copy'> {
    return this.#credentials;
  }
  get quotas(): Omit<QuotaImage, 'set' | 'copy'> {
    return this.#quotas;
  }
  /** Only the nodes that have a goal. */
  get nodeGoals(): ReadonlyMap<NodeId, NodeGoals> {
    return this.#nodeGoals;
  }
  get mirrors(): Pick<MirrorImage, 'all' | 'topic' | 'topics' | 'topicsOf'> {
    return this.#mirrors;
  }
  get remote(): Omit<RemoteImage, 'replay' | 'removeTopic' | 'copy'> {
    return this.#remote;
  }

  topicNamed(name: string): TopicImage | undefined {
    return this.#topicsByName.get(name);
  }

  /** The topic whose name equals `name` if dots and underscores are treated alike, as they are in metric names. */
  topicWithMetricName(name: string): TopicImage | undefined {
    return this.#topicsByMetricName.get(metricName(name));
  }

  partition(topicId: TopicId, partition: number): PartitionRegistration | undefined {
    return this.#topics.get(topicId)?.partitions[partition];
  }

  /** The partitions that are assigned to the broker, whether or not it is in their ISR. */
  *partitionsOn(id: NodeId): Generator<PartitionRegistration> {
    for (const [topicId, partition] of this.#replicas.partitionsOf(id))
      yield this.#topics.get(topicId)!.partitions[partition]!;
  }

  /** How many replicas the broker is assigned, and how many of them as the preferred leader. */
  loadOf(id: NodeId): { readonly replicas: number; readonly preferred: number } {
    return this.#replicas.load(id);
  }

  replay(record: MetadataRecord, at: LogPosition, delta?: ImageDelta): void {
    this.#apply(record, delta);
    this.advance(at);
    const isIdle =
      record.type === 'NoOpRecord' &&
      record.nodeGoals.length === 0 &&
      record.quorum === null &&
      record.usedNodeId === null &&
      !changesRemoteStorage(record) &&
      !changesMirrors(record);
    if (!isIdle) this.#unchangedSince = this.#endOffset;
  }

  /** Applies a VotersRecord. It is a Raft control record, so the caller advances the image past it. */
  setVoters(voters: readonly QuorumVoter[], delta?: ImageDelta): void {
    this.#voters = voters;
    delta?.noteCluster();
  }

  /** Skips a record that does not change the cluster: a Raft control record or a metadata transaction marker. */
  advance(at: LogPosition): void {
    this.#endOffset = (at.offset + 1) as Offset;
    this.#lastEpoch = at.epoch;
  }

  /** An independent copy of this image. Registrations are shared, because they are immutable. */
  copy(): ClusterImage {
    const copy = new ClusterImage();
    copy.become(this);
    return copy;
  }

  /** Replaces this image's state with another's, as after loading a snapshot. References to this image stay valid. */
  become(other: ClusterImage): void {
    this.#endOffset = other.#endOffset;
    this.#unchangedSince = other.#endOffset; // A snapshot does not record when the last change happened.
    this.#lastEpoch = other.#lastEpoch;
    this.#brokers = new Map(other.#brokers);
    this.#controllers = new Map(other.#controllers);
    this.#voters = other.#voters;
    this.#quorum = other.#quorum;
    this.#recovery = other.#recovery;
    this.#usedNodeIds = new Map(other.#usedNodeIds);
    this.#topics = new Map();
    this.#topicsByName = new Map();
    this.#topicsByMetricName = new Map();
    this.#replicas = new ReplicaIndex();
    for (const { id, name, partitions } of other.#topics.values()) {
      const topic: Topic = { id, name, partitions: [...partitions] };
      this.#addTopic(topic);
      for (const partition of partitions) this.#replicas.update(undefined, partition);
    }
    this.#configs = other.#configs.copy();
    this.#features = new Map(other.#features);
    this.#nextProducerId = other.#nextProducerId;
    this.#completedRequests = other.#completedRequests.copy();
    this.#acls = other.#acls.copy();
    this.#credentials = other.#credentials.copy();
    this.#quotas = other.#quotas.copy();
    this.#nodeGoals = new Map(other.#nodeGoals);
    this.#mirrors = other.#mirrors.copy();
    this.#remote = other.#remote.copy();
  }

  #apply(record: MetadataRecord, delta: ImageDelta | undefined): void {
    switch (record.type) {
      case 'RegisterBrokerRecord':
        this.#setBroker(record.brokerId as NodeId, brokerFromRecord(record), delta);
        break;
      case 'UnregisterBrokerRecord':
        this.#setBroker(record.brokerId as NodeId, undefined, delta);
        this.#retireId(record.brokerId as NodeId);
        break;
      case 'BrokerRegistrationChangeRecord':
        this.#changeBroker(record.brokerId, record.brokerEpoch, delta, {
          ...(record.fenced !== 0 && { fenced: record.fenced === 1 }),
          ...(record.inControlledShutdown !== 0 && { shuttingDown: record.inControlledShutdown === 1 }),
        });
        break;
      case 'FenceBrokerRecord':
        this.#changeBroker(record.id, record.epoch, delta, { fenced: true });
        break;
      case 'UnfenceBrokerRecord':
        this.#changeBroker(record.id, record.epoch, delta, { fenced: false });
        break;
      case 'TopicRecord':
        this.#createTopic(record.topicId as TopicId, record.name, delta);
        break;
      case 'RemoveTopicRecord':
        this.#removeTopic(record.topicId as TopicId, delta);
        break;
      case 'PartitionRecord':
        this.#setPartition(partitionFromRecord(record), delta);
        break;
      case 'PartitionChangeRecord':
        this.#changePartition(record, delta);
        break;
      case 'BeginTransactionRecord':
      case 'EndTransactionRecord':
        break; // The caller replays only the records of complete transactions.
      case 'ClearElrRecord':
        this.#clearElr(record.topicName, delta);
        break;
      case 'ConfigRecord':
        this.#setConfig(record, delta);
        break;
      case 'FeatureLevelRecord':
        this.#setFeature(record, delta);
        break;
      case 'ProducerIdsRecord':
        this.#nextProducerId = record.nextProducerId as ProducerId;
        delta?.noteCluster();
        break;
      case 'NoOpRecord':
        this.#applyExtensions(record, delta);
        break;
      case 'RegisterControllerRecord':
      case 'UnregisterControllerRecord':
        this.#applyController(record, delta);
        break;
      default:
        this.#applySecurity(record, delta);
    }
  }

  /** Applies Moldau's own state, which is in the tagged fields of a NoOpRecord. */
  #applyExtensions(record: MetadataRecordOf<'NoOpRecord'>, delta: ImageDelta | undefined): void {
    if (record.requestId !== ZERO_UUID) this.#completedRequests.add(record.requestId, record);
    for (const entry of record.nodeGoals) this.#setGoals(goalsFromRecord(entry), delta);
    if (record.quorum !== null) this.#setQuorum(record.quorum, delta);
    if (record.recovery !== null) this.#recovery = record.recovery;
    if (record.usedNodeId !== null)
      this.#usedNodeIds.set(record.usedNodeId.nodeId as NodeId, record.usedNodeId.directoryId);
    this.#mirrors.replay(record, delta);
    this.#remote.replay(record, delta);
  }

  #retireId(id: NodeId): void {
    if (hasOperations(this) && !this.#usedNodeIds.has(id)) this.#usedNodeIds.set(id, ZERO_UUID);
  }

  #applySecurity(record: MetadataRecord, delta: ImageDelta | undefined): void {
    switch (record.type) {
      case 'AccessControlEntryRecord': {
        const { type: _, id, ...entry } = record;
        this.#acls.add(id, entry);
        break;
      }
      case 'RemoveAccessControlEntryRecord':
        this.#acls.remove(record.id);
        break;
      case 'UserScramCredentialRecord':
        this.#credentials.set(record.name, mechanismOfRecord(record), credentialFromRecord(record));
        delta?.noteCredential(record.name);
        break;
      case 'RemoveUserScramCredentialRecord':
        this.#credentials.set(record.name, mechanismOfRecord(record), undefined);
        delta?.noteCredential(record.name);
        break;
      case 'ClientQuotaRecord':
        this.#quotas.set(entityOf(record.entity), record.key, record.remove ? undefined : record.value);
        break;
      default:
        invariant(false, `metadata record ${record.type} is not understood by this version of Moldau`);
    }
    delta?.noteCluster();
  }

  #setBroker(id: NodeId, after: BrokerRegistration | undefined, delta: ImageDelta | undefined): void {
    const before = this.#brokers.get(id);
    if (after === undefined) this.#brokers.delete(id);
    else this.#brokers.set(id, after);
    delta?.noteBroker(id, before, after);
    this.#keepFormerDirectories(id, before?.directoryIds, after?.directoryIds, delta);
    const goals = this.#nodeGoals.get(id);
    const hasReturned = after !== undefined && (after.epoch !== before?.epoch || !after.fenced);
    if (goals?.dataLossAccepted && hasReturned) this.#setGoals({ ...goals, dataLossAccepted: false }, delta);
  }

  #keepFormerDirectories(
    id: NodeId,
    before: readonly Uuid[] = [],
    after: readonly Uuid[] = [],
    delta?: ImageDelta,
  ): void {
    const goals = this.#nodeGoals.get(id);
    if (!goals?.decommissioning) return;
    const gone = before.filter((one) => !after.includes(one) && !goals.formerDirectoryIds.includes(one));
    if (gone.length > 0)
      this.#setGoals({ ...goals, formerDirectoryIds: [...goals.formerDirectoryIds, ...gone] }, delta);
  }

  #setGoals(goals: NodeGoals, delta: ImageDelta | undefined): void {
    if (hasAnyGoal(goals)) this.#nodeGoals.set(goals.id, goals);
    else this.#nodeGoals.delete(goals.id);
    delta?.noteGoals(goals.id);
  }

  #applyController(
    record: MetadataRecordOf<'RegisterControllerRecord'> | MetadataRecordOf<'UnregisterControllerRecord'>,
    delta: ImageDelta | undefined,
  ): void {
    const id = record.controllerId as NodeId;
    const before = this.#controllers.get(id);
    if (record.type === 'UnregisterControllerRecord') this.#controllers.delete(id);
    else this.#controllers.set(id, controllerFromRecord(record));
    const after = this.#controllers.get(id);
    this.#keepFormerDirectories(id, before && [before.directoryId], after && [after.directoryId], delta);
    if (!this.#controllers.has(id)) this.#retireId(id);
    delta?.noteCluster();
  }

  #setFeature({ name, featureLevel }: MetadataRecordOf<'FeatureLevelRecord'>, delta: ImageDelta | undefined): void {
    if (featureLevel === 0) this.#features.delete(name);
    else this.#features.set(name, featureLevel);
    delta?.noteCluster();
  }

  #setQuorum(quorum: QuorumIdentity, delta: ImageDelta | undefined): void {
    this.#quorum = quorum;
    delta?.noteCluster();
  }

  #changeBroker(
    id: number,
    epoch: number,
    delta: ImageDelta | undefined,
    change: Partial<Pick<BrokerRegistration, 'fenced' | 'shuttingDown'>>,
  ): void {
    const previous = this.#brokers.get(id as NodeId);
    invariant(
      previous?.epoch === (epoch as BrokerEpoch),
      `a metadata record changes broker ${id} at epoch ${epoch}, but its registered epoch is ${previous?.epoch}`,
    );
    this.#setBroker(previous.id, { ...previous, ...change }, delta);
  }

  #createTopic(id: TopicId, name: string, delta: ImageDelta | undefined): void {
    invariant(
      !this.#topics.has(id) && !this.#topicsByName.has(name),
      `a metadata record creates topic ${name} (${id}), which exists already`,
    );
    const topic: Topic = { id, name, partitions: [] };
    this.#addTopic(topic);
    delta?.noteTopic(id, undefined, topic);
  }

  #addTopic(topic: Topic): void {
    this.#topics.set(topic.id, topic);
    this.#topicsByName.set(topic.name, topic);
    this.#topicsByMetricName.set(metricName(topic.name), topic);
  }

  /** Also removes the topic's configs, so that a new topic with the same name starts without them. */
  #removeTopic(id: TopicId, delta: ImageDelta | undefined): void {
    const topic = this.#topics.get(id);
    invariant(topic !== undefined, `a metadata record removes the unknown topic ${id}`);
    for (const partition of topic.partitions) {
      this.#replicas.update(partition, undefined);
      delta?.notePartition(partition, undefined);
    }
    this.#topics.delete(id);
    this.#mirrors.removeTopic(id, delta);
    this.#remote.removeTopic(id, delta);
    this.#topicsByName.delete(topic.name);
    this.#topicsByMetricName.delete(metricName(topic.name));
    delta?.noteTopic(id, topic, undefined);
    const resource = { type: Resources.TOPIC, name: topic.name };
    if (this.#configs.remove(resource)) delta?.noteConfig(resource);
  }

  #setPartition(after: PartitionRegistration, delta: ImageDelta | undefined): void {
    const partitions = this.#topics.get(after.topicId)?.partitions;
    invariant(
      partitions !== undefined,
      `a metadata record adds partition ${after.partition} to unknown topic ${after.topicId}`,
    );
    invariant(
      after.partition <= partitions.length,
      `a metadata record adds partition ${after.partition} to topic ${after.topicId}, which leaves a gap in its partition numbers`,
    );
    const before = partitions[after.partition];
    partitions[after.partition] = after;
    this.#replicas.update(before, after);
    delta?.notePartition(before, after);
  }

  #changePartition(record: MetadataRecordOf<'PartitionChangeRecord'>, delta: ImageDelta | undefined): void {
    const previous = this.partition(record.topicId, record.partitionId);
    invariant(
      previous !== undefined,
      `a metadata record changes the unknown partition ${record.topicId}-${record.partitionId}`,
    );
    this.#setPartition(changePartition(previous, changeFromRecord(record)), delta);
  }

  #setConfig(record: MetadataRecordOf<'ConfigRecord'>, delta: ImageDelta | undefined): void {
    const resource = { type: record.resourceType as ResourceType, name: record.resourceName };
    this.#configs.set(resource, record.name, record.value);
    delta?.noteConfig(resource);
  }

  /**
   * Clears the ELR of one topic, or of all if the name is empty. A leaderless partition keeps its ELR, because its next
   * leader must come from there.
   */
  #clearElr(topicName: string, delta: ImageDelta | undefined): void {
    const topics = topicName === '' ? this.#topics.values() : [this.#topicsByName.get(topicName)];
    for (const topic of topics) {
      for (const partition of topic?.partitions ?? []) {
        if (partition.leader === NO_LEADER || partition.elr.length + partition.lastKnownElr.length === 0) continue;
        this.#setPartition(changePartition(partition, { elr: [], lastKnownElr: [], inDoubt: [] }), delta);
      }
    }
  }
}
