import type { Acl, AclFilterWords, NewAcl, Quota, QuotaEntity } from '@moldau/security';
import { adminArguments, storageArguments } from './admin/admin-arguments.ts';
import type {
  CallOptions,
  ChangeOptions,
  CreatePartitionsOptions,
  DeletedRecords,
  ListOffsetsOptions,
  NewTopic,
  OffsetQuery,
  OffsetResult,
  Optional,
  RecordsToDelete,
  TopicResult,
} from './admin/admin-contract.ts';
import type { AdminParts } from './admin/admin-parts.ts';
import { singleResult } from './admin/admin-responses.ts';
import { alterBalancer, describeBalancer } from './admin/balancer-admin.ts';
import type { BalancerChanges, BalancerDescription, ReassignOptions } from './admin/balancer-contract.ts';
import { ClusterAdmin } from './admin/cluster-admin.ts';
import type {
  ClusterDescription,
  ConfigChange,
  ConfigDescription,
  ConfigResource,
  DescribeLogDirsOptions,
  ElectionResult,
  ElectLeadersOptions,
  LogDirDescription,
  MetadataOptions,
  QuorumDescription,
  ReplicaLogDir,
  ReplicasDescription,
} from './admin/cluster-contract.ts';
import { GroupAdmin } from './admin/group-admin.ts';
import type {
  AlterGroupOffsetsOptions,
  DeleteGroupOptions,
  GroupDescription,
  GroupLag,
  GroupLagOptions,
  GroupOffset,
  GroupOffsetResult,
  GroupResult,
  ListedGroup,
  ListGroupsOptions,
  NewGroupOffset,
} from './admin/group-contract.ts';
import {
  alterMirrorTopics,
  changeMirror,
  deleteMirror,
  describeMirrors,
  listSourceAcls,
  resyncMirror,
} from './admin/mirror-admin.ts';
import type {
  DescribeMirrorsOptions,
  MirrorChangeOptions,
  MirrorChanges,
  MirrorCut,
  MirrorDescription,
  MirrorPlan,
  MirrorPromotion,
  MirrorTopicsOptions,
  MirrorVerification,
  NewMirror,
  PromoteMirrorOptions,
  ResumeMirrorOptions,
  VerifyMirrorOptions,
} from './admin/mirror-contract.ts';
import { NodeAdmin } from './admin/node-admin.ts';
import type {
  DecommissionOptions,
  DecommissionPlan,
  DescribeNodesOptions,
  MaintenanceOptions,
  MaintenanceResult,
  NodesDescription,
  RecommissionOptions,
} from './admin/node-contract.ts';
import { promoteMirror } from './admin/promote-mirror.ts';
import { QueueAdmin } from './admin/queue-admin.ts';
import type {
  DescribeQueueOptions,
  InflightOptions,
  InflightRecord,
  NewQueue,
  QueueDescription,
  QueueOffset,
} from './admin/queue-contract.ts';
import type { NewReplicas, Reassignment, ReassignmentResult } from './admin/reassignments.ts';
import { SecurityAdmin } from './admin/security-admin.ts';
import type {
  AccessExplanation,
  AccessRequest,
  CredentialOptions,
  OwnAccessRequest,
  QuotaChange,
  QuotaUse,
  QuotaUseOptions,
  Role,
  RoleChange,
  SetUserOptions,
  User,
} from './admin/security-contract.ts';
import { StorageAdmin } from './admin/storage-admin.ts';
import { TopicAdmin } from './admin/topic-admin.ts';
import { TransactionAdmin } from './admin/transaction-admin.ts';
import type {
  ListedTransaction,
  ListTransactionsOptions,
  OpenTransaction,
  TransactionDescription,
} from './admin/transaction-contract.ts';
import { verifyMirror } from './admin/verify-mirror.ts';
import { checkArgumentsOf } from './argument-rules.ts';
import type { TopicPartition } from './record.ts';
import type { Topic } from './topic/topic.ts';
import { type OrTopic, withNames } from './topic/topic-names.ts';

/**
 * Manages topics, settings, consumer groups, queues, transactions and security. Use it through {@link Cluster.admin}.
 *
 * A method rejects with a {@link MoldauError} if the call fails as a whole, for example if no broker responds in time.
 * A method that returns a result for each topic, partition or group reports individual failures in that result's `error`.
 * A typed topic may stand for the name of a topic.
 *
 * A retry after a lost response does not repeat a change of topics, settings, replicas, ACLs, users, roles or quotas,
 * nor a restore. It returns the result of the first attempt, if that is among the cluster's last 1,000 changes. Over
 * Kafka's protocol, and on older brokers, the retry is a new request, which can fail with `TOPIC_ALREADY_EXISTS` or
 * `INVALID_PARTITIONS`. On every cluster, a retried deletion counts a missing topic as deleted, and a retried election
 * can report `ELECTION_NOT_NEEDED`.
 *
 * On Apache Kafka, a call that creates, grows or deletes a topic waits up to 5 seconds more, for every reachable broker
 * to show the change.
 */
export class Admin {
  /** Inspects the object store of tiered topics, and restores topics from it. */
  readonly storage: StorageAdmin;
  readonly #topics: TopicAdmin;
  readonly #cluster: ClusterAdmin;
  readonly #groups: GroupAdmin;
  readonly #queues: QueueAdmin;
  readonly #transactions: TransactionAdmin;
  readonly #security: SecurityAdmin;
  readonly #nodes: NodeAdmin;
  readonly #parts: AdminParts;

  /** @internal */
  constructor(parts: AdminParts) {
    this.storage = new StorageAdmin(parts);
    this.#topics = new TopicAdmin(parts);
    this.#cluster = new ClusterAdmin(parts);
    this.#groups = new GroupAdmin(parts);
    this.#queues = new QueueAdmin(parts, { topics: this.#topics, cluster: this.#cluster, groups: this.#groups });
    this.#transactions = new TransactionAdmin(parts);
    this.#security = new SecurityAdmin(parts);
    this.#nodes = new NodeAdmin(parts);
    this.#parts = parts;
  }

  /**
   * Creates a topic, and resolves when every partition has a leader.
   * @throws `TOPIC_ALREADY_EXISTS`, `INVALID_REPLICATION_FACTOR` or another error that prevented the creation.
   */
  async createTopic(topic: NewTopic, options: ChangeOptions = {}): Promise<TopicResult> {
    return singleResult(await this.createTopics([topic], options));
  }

  /** Creates topics, and returns a result for each. Requests that a quota throttles are retried (KIP-599). */
  createTopics(topics: readonly NewTopic[], options: ChangeOptions = {}): Promise<TopicResult[]> {
    return this.#topics.createTopics(topics, options);
  }

  /** Deletes topics with all their records, and returns a result for each. */
  deleteTopics(names: readonly (string | Topic)[], options: CallOptions = {}): Promise<TopicResult[]> {
    return this.#topics.deleteTopics(withNames(names), options);
  }

  /**
   * Adds partitions to a topic. Existing records stay where they are, so a key may map to another partition afterward.
   * @param partitions The new total number of partitions.
   * @throws `INVALID_PARTITIONS` if the topic already has at least that many.
   */
  createPartitions(
    topic: string | Topic,
    partitions: number,
    options: CreatePartitionsOptions = {},
  ): Promise<TopicResult> {
    return this.#topics.createPartitions(withNames(topic), partitions, options);
  }

  /** Looks up an offset in each partition, and returns the results in the same order. */
  listOffsets(partitions: readonly OrTopic<OffsetQuery>[], options: ListOffsetsOptions = {}): Promise<OffsetResult[]> {
    return this.#topics.listOffsets(withNames(partitions), options);
  }

  /**
   * Deletes the records below an offset in each partition, and returns the results in the same order. An offset below the
   * start of the log changes nothing. It needs the Delete permission on the topics.
   *
   * A partition gets `OFFSET_OUT_OF_RANGE` for an offset above the high watermark, and `POLICY_VIOLATION` if its topic
   * has `cleanup.policy=compact`.
   *
   * @throws `INVALID_REQUEST` if an offset is negative or not an integer, or a partition is listed twice. Nothing is deleted.
   */
  deleteRecords(partitions: readonly OrTopic<RecordsToDelete>[], options: CallOptions = {}): Promise<DeletedRecords[]> {
    return this.#topics.deleteRecords(withNames(partitions), options);
  }

  /** Returns the settings of each resource, in the same order. */
  describeConfigs(
    resources: readonly OrTopic<ConfigResource>[],
    options: CallOptions = {},
  ): Promise<ConfigDescription[]> {
    return this.#cluster.describeConfigs(withNames(resources), options);
  }

  /**
   * Sets and removes settings of one resource atomically.
   * @throws `INVALID_CONFIG` if a name or value is invalid.
   */
  alterConfigs(resource: OrTopic<ConfigResource>, change: ConfigChange, options: ChangeOptions = {}): Promise<void> {
    return this.#cluster.alterConfigs(withNames(resource), change, options);
  }

  /**
   * Returns the cluster id, the active controller, the brokers, and the topics with their leaders and ISRs.
   *
   * Apache Kafka lists only live brokers. There `partitionEpoch` is -1, and `elr`, `lastKnownElr`, `adding` and
   * `removing` are empty.
   */
  metadata(options: OrTopic<MetadataOptions> = {}): Promise<ClusterDescription> {
    return this.#cluster.metadata(withNames(options));
  }

  /** Returns the leader, voters and observers of the metadata quorum. */
  describeQuorum(options: CallOptions = {}): Promise<QuorumDescription> {
    return this.#cluster.describeQuorum(options);
  }

  /** Returns the finalized level of each feature (KIP-584), by name. Rejects if the brokers are too old to report them. */
  describeFeatures(options: CallOptions = {}): Promise<Record<string, number>> {
    return this.#cluster.describeFeatures(options);
  }

  /** Returns the log directories and disk usage of every active broker. */
  describeLogDirs(options: DescribeLogDirsOptions = {}): Promise<LogDirDescription[]> {
    return this.#cluster.describeLogDirs(options);
  }

  /** Starts to move a replica to another log directory of its broker. `describeLogDirs` shows the progress. */
  alterReplicaLogDir(move: OrTopic<ReplicaLogDir>, options: CallOptions = {}): Promise<void> {
    return this.#cluster.alterReplicaLogDir(withNames(move), options);
  }

  /** Returns the progress of each partition's replicas, as its leader sees it. */
  describeReplicas(
    partitions: readonly OrTopic<TopicPartition>[],
    options: CallOptions = {},
  ): Promise<ReplicasDescription[]> {
    return this.#cluster.describeReplicas(withNames(partitions), options);
  }

  /** Elects the preferred leaders of partitions, or with `unclean` any live replica of a leaderless partition. */
  electLeaders(options: OrTopic<ElectLeadersOptions> = {}): Promise<ElectionResult[]> {
    return this.#cluster.electLeaders(withNames(options));
  }

  /**
   * Starts or cancels partition reassignments, and resolves without waiting for them to complete. A reassignment
   * completes when its new replicas are in sync. Until then {@link Admin.listPartitionReassignments} lists it.
   */
  alterPartitionReassignments(
    targets: readonly OrTopic<NewReplicas>[],
    options: ReassignOptions = {},
  ): Promise<ReassignmentResult[]> {
    return this.#cluster.alterPartitionReassignments(withNames(targets), options);
  }

  /** Returns the reassignments in progress, in no particular order. */
  listPartitionReassignments(options: CallOptions = {}): Promise<Reassignment[]> {
    return this.#cluster.listPartitionReassignments(options);
  }

  /**
   * Returns all brokers and controllers, with their goals and whether each can be restarted safely.
   * @throws `UNSUPPORTED_VERSION` on a cluster of an earlier version, as do the other methods for nodes.
   */
  describeNodes(options: DescribeNodesOptions = {}): Promise<NodesDescription> {
    return this.#nodes.describeNodes(options);
  }

  /**
   * Starts to remove nodes for good, and resolves without waiting. {@link Admin.describeNodes} shows the progress.
   * @throws `POLICY_VIOLATION` if too few brokers, voters or copies would remain. Then no node is affected.
   */
  decommissionNodes(ids: readonly number[], options: DecommissionOptions = {}): Promise<DecommissionPlan> {
    return this.#nodes.decommissionNodes(ids, options);
  }

  /** Cancels the decommission of nodes, or admits decommissioned ones again. Returns the ids of those that changed. */
  recommissionNodes(ids: readonly number[], options: RecommissionOptions = {}): Promise<number[]> {
    return this.#nodes.recommissionNodes(ids, options);
  }

  /** Requests permission to stop a node. A request that is not granted at once waits in the controller. */
  requestMaintenance(id: number, options: MaintenanceOptions = {}): Promise<MaintenanceResult> {
    return this.#nodes.requestMaintenance(id, options);
  }

  /** Ends the maintenance of a node, or withdraws its request. A node without either is not an error. */
  endMaintenance(id: number, options: CallOptions = {}): Promise<void> {
    return this.#nodes.endMaintenance(id, options);
  }

  /**
   * Returns what the balancer moves and what it waits for. {@link Admin.listPartitionReassignments} omits its moves.
   * @throws `UNSUPPORTED_VERSION` on a cluster of an earlier version.
   */
  describeBalancer(options: CallOptions = {}): Promise<BalancerDescription> {
    return describeBalancer(this.#parts, options);
  }

  /** Changes which partitions the balancer may move, and to which brokers. Returns the number of unpinned partitions. */
  alterBalancer(changes: OrTopic<BalancerChanges>, options: CallOptions = {}): Promise<number> {
    return alterBalancer(this.#parts, withNames(changes), options);
  }

  /**
   * Lists the consumer groups, sorted by id. If a coordinator is unavailable, the call rejects rather than omit groups.
   *
   * It includes queues, whose `type` is `'share'`. `describeGroups` and `deleteGroups` accept them too.
   */
  listGroups(options: ListGroupsOptions = {}): Promise<ListedGroup[]> {
    return this.#groups.listGroups(options);
  }

  /** Returns the state, coordinator and members of each group, in the same order. */
  describeGroups(groups: readonly string[], options: CallOptions = {}): Promise<GroupDescription[]> {
    return this.#groups.describeGroups(groups, options);
  }

  /** Returns the committed offsets of a group, sorted by topic and partition. An unknown group has none. */
  groupOffsets(group: string, options: CallOptions = {}): Promise<GroupOffset[]> {
    return this.#groups.groupOffsets(group, options);
  }

  /** Returns each group with its members and its consumer lag, in records and in milliseconds. */
  groupLag(groups: readonly string[], options: GroupLagOptions = {}): Promise<GroupLag[]> {
    return this.#groups.groupLag(groups, options);
  }

  /**
   * Sets committed offsets of a group, and creates the group if it does not exist.
   * @throws `UNKNOWN_MEMBER_ID` if the group has members. Stop its consumers first.
   * @throws `INVALID_REQUEST` for a negative offset, such as the -1 of a lookup that has found no record.
   */
  alterGroupOffsets(
    group: string,
    offsets: readonly OrTopic<NewGroupOffset>[],
    options: AlterGroupOffsetsOptions = {},
  ): Promise<GroupOffsetResult[]> {
    return this.#groups.alterGroupOffsets(group, withNames(offsets), options);
  }

  /**
   * Deletes committed offsets of a group. A partition whose topic a member subscribes to gets `GROUP_SUBSCRIBED_TO_TOPIC`.
   * @throws `GROUP_ID_NOT_FOUND` if the group does not exist.
   */
  deleteGroupOffsets(
    group: string,
    partitions: readonly OrTopic<TopicPartition>[],
    options: CallOptions = {},
  ): Promise<GroupOffsetResult[]> {
    return this.#groups.deleteGroupOffsets(group, withNames(partitions), options);
  }

  /**
   * Deletes groups with their committed offsets. A group that has members is kept and gets `NON_EMPTY_GROUP`. A queue
   * whose failed records still wait for their dead letters gets `POLICY_VIOLATION`.
   */
  deleteGroups(groups: readonly string[], options: DeleteGroupOptions = {}): Promise<GroupResult[]> {
    return this.#groups.deleteGroups(groups, options);
  }

  /**
   * Sets up a share group as a queue: it creates the dead-letter topic, sets the group's settings, and stores where the
   * group starts. Calling it again keeps the progress, and changes only the settings that it is given.
   *
   * Any number of processes may call it at once. While a group coordinator is unavailable, it fails with a retriable
   * error if the queue is new and its default dead-letter topic exists.
   *
   * @throws `GROUP_ID_NOT_FOUND` if the id belongs to a consumer group, `UNKNOWN_TOPIC_OR_PARTITION` if a topic is
   * missing, and `INVALID_CONFIG` if a new dead-letter topic of the queue is compacted.
   */
  createQueue(queue: OrTopic<NewQueue>, options: CallOptions = {}): Promise<void> {
    return this.#queues.createQueue(withNames(queue), options);
  }

  /**
   * Returns the settings, members and progress of a queue. {@link Admin.deleteQueue} deletes one.
   * @throws `GROUP_ID_NOT_FOUND` if there is no such share group.
   */
  describeQueue(group: string, options: DescribeQueueOptions = {}): Promise<QueueDescription> {
    return this.#queues.describeQueue(group, options);
  }

  /** Returns the records that the workers of a queue hold now, those held longest first. */
  listInflight(group: string, options: InflightOptions = {}): Promise<InflightRecord[]> {
    return this.#queues.listInflight(group, options);
  }

  /**
   * Makes a queue start again at these offsets. It forgets which later records were finished, and skips earlier ones.
   * Like `alterGroupOffsets`, it creates the group if it does not exist.
   * @throws `NON_EMPTY_GROUP` if the queue has workers. Stop them first.
   */
  resetQueue(
    group: string,
    offsets: readonly OrTopic<QueueOffset>[],
    options: CallOptions = {},
  ): Promise<GroupOffsetResult[]> {
    return this.#queues.resetQueue(group, withNames(offsets), options);
  }

  /**
   * Deletes a queue with its progress and its settings, which {@link Admin.deleteGroups} keeps. Its topics stay.
   *
   * It needs the Delete and AlterConfigs permissions on the group.
   *
   * @throws `GROUP_ID_NOT_FOUND` if there is no such queue, `NON_EMPTY_GROUP` if it has workers, and `POLICY_VIOLATION`
   * if failed records still wait for their dead letters.
   */
  deleteQueue(group: string, options: DeleteGroupOptions = {}): Promise<void> {
    return this.#queues.deleteQueue(group, options);
  }

  /**
   * Deletes the progress of a queue in topics that it no longer reads.
   * @throws `NON_EMPTY_GROUP` if the queue has workers, `UNKNOWN_TOPIC_OR_PARTITION` if it has no progress in a topic, and
   * `POLICY_VIOLATION` if failed records of these topics still wait for their dead letters.
   */
  deleteQueueOffsets(
    group: string,
    topics: readonly (string | Topic)[],
    options: DeleteGroupOptions = {},
  ): Promise<void> {
    return this.#queues.deleteQueueOffsets(group, withNames(topics), options);
  }

  /**
   * Lists the transactional ids in sorted order, each with the state of its latest transaction.
   *
   * It rejects if a coordinator is unavailable.
   */
  listTransactions(options: ListTransactionsOptions = {}): Promise<ListedTransaction[]> {
    return this.#transactions.listTransactions(options);
  }

  /** Returns the state, producer and partitions of each transactional id, in the same order. */
  describeTransactions(
    transactionalIds: readonly string[],
    options: CallOptions = {},
  ): Promise<TransactionDescription[]> {
    return this.#transactions.describeTransactions(transactionalIds, options);
  }

  /**
   * Aborts the open transaction of a transactional id, and fences its producer.
   * @throws `TRANSACTIONAL_ID_NOT_FOUND` if the coordinator does not know the id.
   */
  abortTransaction(transactionalId: string, options: CallOptions = {}): Promise<void> {
    return this.#transactions.abortTransaction(transactionalId, options);
  }

  /** Returns the transactions that are open in these partitions, sorted by topic and partition. */
  openTransactions(
    partitions: readonly OrTopic<TopicPartition>[],
    options: CallOptions = {},
  ): Promise<OpenTransaction[]> {
    return this.#transactions.openTransactions(withNames(partitions), options);
  }

  /**
   * Returns the transactions in `open` that no coordinator knows. They never complete, so they block `read_committed`
   * consumers indefinitely.
   *
   * It rejects if a coordinator cannot describe one of them.
   *
   * @param open Results of {@link Admin.openTransactions}. Omit those younger than `transaction.max.timeout.ms`, because
   * they may be completing.
   */
  hangingTransactions(open: readonly OpenTransaction[], options: CallOptions = {}): Promise<OpenTransaction[]> {
    return this.#transactions.hangingTransactions(open, options);
  }

  /**
   * Writes an abort marker to one partition. Use it only for a result of {@link Admin.hangingTransactions}: a live
   * transaction would lose its records in that partition while its producer continues.
   * @throws `INVALID_PRODUCER_EPOCH` or `TRANSACTION_COORDINATOR_FENCED` if the producer's state in the partition has
   *   changed since `hanging` was read.
   */
  abortHangingTransaction(hanging: OpenTransaction, options: CallOptions = {}): Promise<void> {
    return this.#transactions.abortHangingTransaction(hanging, options);
  }

  /** Creates a SCRAM user or changes its password. The client salts the password and never sends it in clear text. */
  setUser(name: string, password: string, options: SetUserOptions = {}): Promise<void> {
    return this.#security.setUser(name, password, options);
  }

  /** Lists the SCRAM users, sorted by name. */
  listUsers(options: CallOptions = {}): Promise<User[]> {
    return this.#security.listUsers(options);
  }

  /**
   * Removes a user's credentials, which closes its connections. Its ACLs, roles and quotas remain.
   * @throws `RESOURCE_NOT_FOUND` if the user has no such credentials.
   */
  removeUser(name: string, options: CredentialOptions = {}): Promise<void> {
    return this.#security.removeUser(name, options);
  }

  /** Lists the roles in the cluster setting `role.members`, sorted by name. */
  listRoles(options: CallOptions = {}): Promise<Role[]> {
    return this.#security.listRoles(options);
  }

  /** Grants and revokes roles of one user. The other members of those roles are not affected. */
  alterRoles(user: string, change: RoleChange, options: CallOptions = {}): Promise<void> {
    return this.#security.alterRoles(user, change, options);
  }

  /** Adds all the ACLs, or none if one is invalid. Adding an existing ACL is not an error. */
  addAcls(acls: readonly OrTopic<NewAcl>[], options: CallOptions = {}): Promise<void> {
    return this.#security.addAcls(withNames(acls), options);
  }

  /**
   * Lists the ACLs that match the filter, sorted by resource and principal.
   * @throws `SECURITY_DISABLED` if the cluster has no authorizer.
   */
  listAcls(filter: OrTopic<AclFilterWords> = {}, options: CallOptions = {}): Promise<Acl[]> {
    return this.#security.listAcls(withNames(filter), options);
  }

  /** Removes and returns the ACLs that match any of the filters. The filter `{}` matches every ACL. */
  removeAcls(filters: readonly OrTopic<AclFilterWords>[], options: CallOptions = {}): Promise<Acl[]> {
    return this.#security.removeAcls(withNames(filters), options);
  }

  /** Returns whether a broker would authorize the operation now, and why. Without a `host`, only ACLs for all hosts apply. */
  explainAccess(request: OrTopic<AccessRequest>, options: CallOptions = {}): Promise<AccessExplanation> {
    return this.#security.explainAccess(withNames(request), options);
  }

  /** Returns whether a broker would authorize an operation of this client now. The call needs no permission. */
  isAllowed(request: OrTopic<OwnAccessRequest>, options: CallOptions = {}): Promise<boolean> {
    return this.#security.isAllowed(withNames(request), options);
  }

  /** Sets and removes quotas of one entity atomically. A name of `null` selects the default entity. */
  alterQuotas(entity: Optional<QuotaEntity>, change: QuotaChange, options: ChangeOptions = {}): Promise<void> {
    return this.#security.alterQuotas(entity, change, options);
  }

  /** Lists all quotas, sorted by entity. */
  listQuotas(options: CallOptions = {}): Promise<Quota[]> {
    return this.#security.listQuotas(options);
  }

  /**
   * Returns the current rate and throttle time of each quota in use. Each reachable broker reports up to 1,000 quotas:
   * those that are closest to their limits.
   */
  quotaUse(options: QuotaUseOptions = {}): Promise<QuotaUse[]> {
    return this.#security.quotaUse(options);
  }

  /**
   * Creates a mirror, which copies topics and group offsets from another cluster and keeps their offsets.
   * @throws `INVALID_CONFIG` if a broker cannot connect to every broker of the source with these settings.
   */
  createMirror({ name, ...mirror }: NewMirror, options: MirrorChangeOptions = {}): Promise<MirrorPlan> {
    return changeMirror(this.#parts, 'CreateMirror', name, mirror, options);
  }

  /**
   * Changes the given options of a mirror. Its topics stay, even if they no longer match.
   *
   * It also changes the credentials. Read the result's `warnings`, as after {@link Admin.createMirror}.
   */
  alterMirror(name: string, changes: MirrorChanges, options: MirrorChangeOptions = {}): Promise<MirrorPlan> {
    return changeMirror(this.#parts, 'AlterMirror', name, changes, options);
  }

  /** Deletes a mirror whose topics are all promoted or deleted. The promoted topics stay. */
  deleteMirror(name: string, options: CallOptions = {}): Promise<void> {
    return deleteMirror(this.#parts, name, options);
  }

  /** Returns the mirrors, with the lag and the fault of each partition. */
  describeMirrors(options: DescribeMirrorsOptions = {}): Promise<MirrorDescription[]> {
    return describeMirrors(this.#parts, options);
  }

  /** Stops copying topics, which stay read-only, and returns their names. */
  pauseMirror(name: string, options: OrTopic<MirrorTopicsOptions> = {}): Promise<string[]> {
    return alterMirrorTopics(this.#parts, name, 'pause', withNames(options));
  }

  /** Continues copying topics after a pause or a fault, and returns their names. */
  resumeMirror(name: string, options: OrTopic<ResumeMirrorOptions> = {}): Promise<string[]> {
    return alterMirrorTopics(this.#parts, name, 'resume', withNames(options));
  }

  /** Compares topics with the source, by default all of them. Each result names the partition's first difference. */
  verifyMirror(name: string, options: OrTopic<VerifyMirrorOptions> = {}): Promise<MirrorVerification[]> {
    return verifyMirror(this.#parts, name, withNames(options));
  }

  /** Makes topics writable once they have all of the source's records and group offsets. Check the result's `obstacles`. */
  promoteMirror(name: string, options: OrTopic<PromoteMirrorOptions> = {}): Promise<MirrorPromotion> {
    return promoteMirror(this.#parts, name, withNames(options));
  }

  /** Makes topics writable at once, and returns their names. Records that are not copied yet never will be. */
  failOverMirror(name: string, options: OrTopic<MirrorTopicsOptions> = {}): Promise<string[]> {
    return alterMirrorTopics(this.#parts, name, 'failover', withNames(options));
  }

  /** Discards the records of a topic's diverged partitions that follow the prefix which the source has too. */
  resyncMirror(name: string, topic: string | Topic, options: ChangeOptions = {}): Promise<MirrorCut[]> {
    return resyncMirror(this.#parts, name, withNames(topic), options);
  }

  /** Lists the source's ACLs for the topics and groups of a mirror, in the form that {@link Admin.addAcls} takes. */
  listSourceAcls(name: string, options: CallOptions = {}): Promise<Acl[]> {
    return listSourceAcls(this.#parts, name, options);
  }
}

checkArgumentsOf(Admin.prototype, adminArguments);
checkArgumentsOf(StorageAdmin.prototype, storageArguments);
