// Generated from protos/moldau/client/v1 by scripts/generate.js; change it there.
import { message } from '../codec.ts';
import { method } from '../method.ts';

export interface MetadataRequest {
  topics: string[];
  topicIds: Buffer[];
  allTopics: boolean;
  /** if auto.create.topics.enable allows it */
  createMissing: boolean;
  /** with all_topics: include internal topics */
  internal: boolean;
}
export const MetadataRequest = message<MetadataRequest>('MetadataRequest', [
  [1, 'topics', 'string', 'repeated'],
  [2, 'topicIds', 'bytes', 'repeated'],
  [3, 'allTopics', 'bool'],
  [4, 'createMissing', 'bool'],
  [5, 'internal', 'bool'],
]);

export interface Broker {
  id: number;
  host: string;
  port: number;
  rack: string;
  /** active, fenced, shutting-down */
  state: string;
  epoch: number;
}
export const Broker = message<Broker>('Broker', [
  [1, 'id', 'int32'],
  [2, 'host', 'string'],
  [3, 'port', 'int32'],
  [4, 'rack', 'string'],
  [5, 'state', 'string'],
  [6, 'epoch', 'int64'],
]);

export interface Partition {
  partition: number;
  /** -1: none */
  leader: number;
  leaderEpoch: number;
  partitionEpoch: number;
  replicas: number[];
  isr: number[];
  elr: number[];
  lastKnownElr: number[];
  adding: number[];
  removing: number[];
}
export const Partition = message<Partition>('Partition', [
  [1, 'partition', 'int32'],
  [2, 'leader', 'int32'],
  [3, 'leaderEpoch', 'int32'],
  [4, 'partitionEpoch', 'int32'],
  [5, 'replicas', 'int32', 'repeated'],
  [6, 'isr', 'int32', 'repeated'],
  [7, 'elr', 'int32', 'repeated'],
  [8, 'lastKnownElr', 'int32', 'repeated'],
  [9, 'adding', 'int32', 'repeated'],
  [10, 'removing', 'int32', 'repeated'],
]);

export interface Topic {
  error: number;
  name: string;
  id: Buffer;
  internal: boolean;
  partitions: Partition[];
}
export const Topic = message<Topic>('Topic', [
  [1, 'error', 'int32'],
  [2, 'name', 'string'],
  [3, 'id', 'bytes'],
  [4, 'internal', 'bool'],
  [5, 'partitions', Partition, 'repeated'],
]);

export interface MetadataResponse {
  clusterId: string;
  controllerId: number;
  brokers: Broker[];
  topics: Topic[];
  metadataOffset: number;
  /** the principal of this connection, such as User:alice */
  principal: string;
  /**
   * The time of the latest recovery of the quorum in ms, or 0. A recovery may lower metadata_offset, so offsets are
   * comparable only between responses with the same value.
   */
  recoveredAt: number;
  /**
   * The quorum id of that recovery, or empty. The brokers also serve their methods under paths that end in `.in.` and
   * this id. The machines that the recovery has given up do not, so a client that uses those paths never reaches them.
   */
  recoveryId: string;
}
export const MetadataResponse = message<MetadataResponse>('MetadataResponse', [
  [1, 'clusterId', 'string'],
  [2, 'controllerId', 'int32'],
  [3, 'brokers', Broker, 'repeated'],
  [4, 'topics', Topic, 'repeated'],
  [5, 'metadataOffset', 'int64'],
  [6, 'principal', 'string'],
  [7, 'recoveredAt', 'int64'],
  [8, 'recoveryId', 'string'],
]);

export interface ReplicaAssignment {
  /** the first is the preferred leader */
  replicas: number[];
}
export const ReplicaAssignment = message<ReplicaAssignment>('ReplicaAssignment', [
  [1, 'replicas', 'int32', 'repeated'],
]);

export interface NewTopic {
  name: string;
  /** -1: num.partitions */
  partitions: number;
  /** -1: default.replication.factor */
  replicationFactor: number;
  configs: Map<string, string>;
  /** replaces partitions and replication_factor */
  assignment: ReplicaAssignment[];
}
export const NewTopic = message<NewTopic>('NewTopic', [
  [1, 'name', 'string'],
  [2, 'partitions', 'int32'],
  [3, 'replicationFactor', 'int32'],
  [4, 'configs', 'string', 'map'],
  [5, 'assignment', ReplicaAssignment, 'repeated'],
]);

/** The client id, for quotas. */
export interface Caller {
  id: string;
}
export const Caller = message<Caller>('Caller', [
  [1, 'id', 'string'],
]);

/**
 * Makes a change safe to retry at any broker. If the same principal repeats a request with all its fields, it gets the
 * response of the attempt that made the change. The cluster remembers its last 1,000 changes. Older brokers ignore it.
 */
export interface RequestId {
  /** 16 random bytes */
  id: Buffer;
}
export const RequestId = message<RequestId>('RequestId', [
  [1, 'id', 'bytes'],
]);

export interface CreateTopicsRequest {
  topics: NewTopic[];
  timeoutMs: number;
  validateOnly: boolean;
  client?: Caller | undefined;
  requestId?: RequestId | undefined;
}
export const CreateTopicsRequest = message<CreateTopicsRequest>('CreateTopicsRequest', [
  [1, 'topics', NewTopic, 'repeated'],
  [2, 'timeoutMs', 'int32'],
  [3, 'validateOnly', 'bool'],
  [4, 'client', Caller],
  [5, 'requestId', RequestId],
]);

export interface RetryAfter {
  waitMs: number;
}
export const RetryAfter = message<RetryAfter>('RetryAfter', [
  [1, 'waitMs', 'int32'],
]);

export interface TopicResult {
  name: string;
  id: Buffer;
  error: number;
  message: string;
  partitions: number;
  replicationFactor: number;
}
export const TopicResult = message<TopicResult>('TopicResult', [
  [1, 'name', 'string'],
  [2, 'id', 'bytes'],
  [3, 'error', 'int32'],
  [4, 'message', 'string'],
  [5, 'partitions', 'int32'],
  [6, 'replicationFactor', 'int32'],
]);

export interface TopicResults {
  topics: TopicResult[];
  /** when to retry the topics that failed with THROTTLING_QUOTA_EXCEEDED */
  throttle?: RetryAfter | undefined;
}
export const TopicResults = message<TopicResults>('TopicResults', [
  [1, 'topics', TopicResult, 'repeated'],
  [2, 'throttle', RetryAfter],
]);

export interface DeleteTopicsRequest {
  topics: string[];
  timeoutMs: number;
  client?: Caller | undefined;
  requestId?: RequestId | undefined;
}
export const DeleteTopicsRequest = message<DeleteTopicsRequest>('DeleteTopicsRequest', [
  [1, 'topics', 'string', 'repeated'],
  [2, 'timeoutMs', 'int32'],
  [3, 'client', Caller],
  [4, 'requestId', RequestId],
]);

export interface CreatePartitionsRequest {
  topic: string;
  /** the new total */
  partitions: number;
  timeoutMs: number;
  /** for the new partitions only */
  assignment: ReplicaAssignment[];
  client?: Caller | undefined;
  requestId?: RequestId | undefined;
}
export const CreatePartitionsRequest = message<CreatePartitionsRequest>('CreatePartitionsRequest', [
  [1, 'topic', 'string'],
  [2, 'partitions', 'int32'],
  [3, 'timeoutMs', 'int32'],
  [4, 'assignment', ReplicaAssignment, 'repeated'],
  [5, 'client', Caller],
  [6, 'requestId', RequestId],
]);

export interface OffsetQuery {
  topic: string;
  partition: number;
  /** -1: latest, -2: earliest, -3: the record with the largest timestamp */
  timestamp: number;
}
export const OffsetQuery = message<OffsetQuery>('OffsetQuery', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'timestamp', 'int64'],
]);

export interface ListOffsetsRequest {
  readCommitted: boolean;
  partitions: OffsetQuery[];
}
export const ListOffsetsRequest = message<ListOffsetsRequest>('ListOffsetsRequest', [
  [1, 'readCommitted', 'bool'],
  [2, 'partitions', OffsetQuery, 'repeated'],
]);

export interface OffsetAnswer {
  topic: string;
  partition: number;
  error: number;
  /** -1: no record at or after the timestamp */
  offset: number;
  timestamp: number;
  leaderEpoch: number;
  /** the topic that had this name at the broker; empty after an error, and from older brokers */
  topicId: Buffer;
}
export const OffsetAnswer = message<OffsetAnswer>('OffsetAnswer', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'error', 'int32'],
  [4, 'offset', 'int64'],
  [5, 'timestamp', 'int64'],
  [6, 'leaderEpoch', 'int32'],
  [7, 'topicId', 'bytes'],
]);

export interface ListOffsetsResponse {
  partitions: OffsetAnswer[];
}
export const ListOffsetsResponse = message<ListOffsetsResponse>('ListOffsetsResponse', [
  [1, 'partitions', OffsetAnswer, 'repeated'],
]);

export interface RecordsToDelete {
  topic: string;
  partition: number;
  /** of the first record to keep; -1: the high watermark */
  offset: number;
}
export const RecordsToDelete = message<RecordsToDelete>('RecordsToDelete', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'offset', 'int64'],
]);

export interface DeleteRecordsRequest {
  /** if a partition is repeated, its last entry applies */
  partitions: RecordsToDelete[];
  /** how long the leader waits for its followers */
  timeoutMs: number;
}
export const DeleteRecordsRequest = message<DeleteRecordsRequest>('DeleteRecordsRequest', [
  [1, 'partitions', RecordsToDelete, 'repeated'],
  [2, 'timeoutMs', 'int32'],
]);

export interface DeletedRecords {
  topic: string;
  partition: number;
  error: number;
  /** -1 after an error */
  logStartOffset: number;
}
export const DeletedRecords = message<DeletedRecords>('DeletedRecords', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'error', 'int32'],
  [4, 'logStartOffset', 'int64'],
]);

export interface DeleteRecordsResponse {
  /** in request order */
  partitions: DeletedRecords[];
}
export const DeleteRecordsResponse = message<DeleteRecordsResponse>('DeleteRecordsResponse', [
  [1, 'partitions', DeletedRecords, 'repeated'],
]);

export interface ConfigResource {
  /** topic, broker, group */
  type: string;
  /** empty with broker: the cluster-wide default */
  name: string;
}
export const ConfigResource = message<ConfigResource>('ConfigResource', [
  [1, 'type', 'string'],
  [2, 'name', 'string'],
]);

export interface DescribeConfigsRequest {
  resources: ConfigResource[];
}
export const DescribeConfigsRequest = message<DescribeConfigsRequest>('DescribeConfigsRequest', [
  [1, 'resources', ConfigResource, 'repeated'],
]);

export interface ConfigEntry {
  name: string;
  value: string;
  /** topic, broker, cluster, static, default */
  source: string;
  readOnly: boolean;
  sensitive: boolean;
}
export const ConfigEntry = message<ConfigEntry>('ConfigEntry', [
  [1, 'name', 'string'],
  [2, 'value', 'string'],
  [3, 'source', 'string'],
  [4, 'readOnly', 'bool'],
  [5, 'sensitive', 'bool'],
]);

export interface ConfigResult {
  resource?: ConfigResource | undefined;
  error: number;
  message: string;
  entries: ConfigEntry[];
}
export const ConfigResult = message<ConfigResult>('ConfigResult', [
  [1, 'resource', ConfigResource],
  [2, 'error', 'int32'],
  [3, 'message', 'string'],
  [4, 'entries', ConfigEntry, 'repeated'],
]);

export interface DescribeConfigsResponse {
  results: ConfigResult[];
}
export const DescribeConfigsResponse = message<DescribeConfigsResponse>('DescribeConfigsResponse', [
  [1, 'results', ConfigResult, 'repeated'],
]);

export interface AlterConfigsRequest {
  resource?: ConfigResource | undefined;
  set: Map<string, string>;
  remove: string[];
  validateOnly: boolean;
  requestId?: RequestId | undefined;
}
export const AlterConfigsRequest = message<AlterConfigsRequest>('AlterConfigsRequest', [
  [1, 'resource', ConfigResource],
  [2, 'set', 'string', 'map'],
  [3, 'remove', 'string', 'repeated'],
  [4, 'validateOnly', 'bool'],
  [5, 'requestId', RequestId],
]);

export interface AlterConfigsResponse {
  error: number;
  message: string;
}
export const AlterConfigsResponse = message<AlterConfigsResponse>('AlterConfigsResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
]);

export interface DescribeQuorumRequest {
}
export const DescribeQuorumRequest = message<DescribeQuorumRequest>('DescribeQuorumRequest', [
]);

export interface QuorumMember {
  id: number;
  directoryId: Buffer;
  logEndOffset: number;
  /** wall clock, -1: never */
  lastCaughtUpMs: number;
  lastFetchMs: number;
  /** a voter's peer address in the metadata log; empty for observers and static voters */
  address: string;
}
export const QuorumMember = message<QuorumMember>('QuorumMember', [
  [1, 'id', 'int32'],
  [2, 'directoryId', 'bytes'],
  [3, 'logEndOffset', 'int64'],
  [4, 'lastCaughtUpMs', 'int64'],
  [5, 'lastFetchMs', 'int64'],
  [6, 'address', 'string'],
]);

export interface DescribeQuorumResponse {
  error: number;
  clusterId: string;
  leaderId: number;
  leaderEpoch: number;
  highWatermark: number;
  voters: QuorumMember[];
  observers: QuorumMember[];
}
export const DescribeQuorumResponse = message<DescribeQuorumResponse>('DescribeQuorumResponse', [
  [1, 'error', 'int32'],
  [2, 'clusterId', 'string'],
  [3, 'leaderId', 'int32'],
  [4, 'leaderEpoch', 'int32'],
  [5, 'highWatermark', 'int64'],
  [6, 'voters', QuorumMember, 'repeated'],
  [7, 'observers', QuorumMember, 'repeated'],
]);

export interface TopicPartition {
  topic: string;
  partition: number;
}
export const TopicPartition = message<TopicPartition>('TopicPartition', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
]);

export interface ElectLeadersRequest {
  unclean: boolean;
  /** empty: all partitions */
  partitions: TopicPartition[];
  timeoutMs: number;
  requestId?: RequestId | undefined;
}
export const ElectLeadersRequest = message<ElectLeadersRequest>('ElectLeadersRequest', [
  [1, 'unclean', 'bool'],
  [2, 'partitions', TopicPartition, 'repeated'],
  [3, 'timeoutMs', 'int32'],
  [4, 'requestId', RequestId],
]);

export interface ElectionResult {
  topic: string;
  partition: number;
  error: number;
  message: string;
}
export const ElectionResult = message<ElectionResult>('ElectionResult', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'error', 'int32'],
  [4, 'message', 'string'],
]);

export interface ElectLeadersResponse {
  error: number;
  partitions: ElectionResult[];
}
export const ElectLeadersResponse = message<ElectLeadersResponse>('ElectLeadersResponse', [
  [1, 'error', 'int32'],
  [2, 'partitions', ElectionResult, 'repeated'],
]);

export interface DescribeReplicasRequest {
  partitions: TopicPartition[];
}
export const DescribeReplicasRequest = message<DescribeReplicasRequest>('DescribeReplicasRequest', [
  [1, 'partitions', TopicPartition, 'repeated'],
]);

export interface ReplicaState {
  id: number;
  /** -1: the replica has not fetched yet */
  logEndOffset: number;
  writtenOffset: number;
  flushedOffset: number;
  inSync: boolean;
  /** -1: never */
  caughtUpMsAgo: number;
}
export const ReplicaState = message<ReplicaState>('ReplicaState', [
  [1, 'id', 'int32'],
  [2, 'logEndOffset', 'int64'],
  [3, 'writtenOffset', 'int64'],
  [4, 'flushedOffset', 'int64'],
  [5, 'inSync', 'bool'],
  [6, 'caughtUpMsAgo', 'int64'],
]);

/** The compaction state of the leader's log. */
export interface Compaction {
  /** closed segments that were never compacted */
  dirtyBytes: number;
  /** segments that have been compacted */
  cleanBytes: number;
  /** -1: not since the broker started */
  lastCompactedMs: number;
  /** since the broker started */
  savedBytes: number;
  /** the cause if the last compaction failed, otherwise empty */
  error: string;
}
export const Compaction = message<Compaction>('Compaction', [
  [1, 'dirtyBytes', 'int64'],
  [2, 'cleanBytes', 'int64'],
  [3, 'lastCompactedMs', 'int64'],
  [4, 'savedBytes', 'int64'],
  [5, 'error', 'string'],
]);

/** The part of a partition that is in the object store. */
export interface RemoteLog {
  /** the first offset on the leader's disk */
  localStartOffset: number;
  /** the next offset to upload */
  endOffset: number;
  bytes: number;
  /** of closed segments that are due for upload */
  lagBytes: number;
  /** for how long an upload has been due */
  lagMs: number;
}
export const RemoteLog = message<RemoteLog>('RemoteLog', [
  [1, 'localStartOffset', 'int64'],
  [2, 'endOffset', 'int64'],
  [3, 'bytes', 'int64'],
  [4, 'lagBytes', 'int64'],
  [5, 'lagMs', 'int64'],
]);

export interface PartitionReplicas {
  topic: string;
  partition: number;
  error: number;
  logStartOffset: number;
  highWatermark: number;
  logEndOffset: number;
  replicas: ReplicaState[];
  /** the size of the leader's log */
  bytes: number;
  /** absent if the topic is not compacted, or the broker runs an older version */
  compaction?: Compaction | undefined;
  /** absent if the topic is not tiered */
  remote?: RemoteLog | undefined;
}
export const PartitionReplicas = message<PartitionReplicas>('PartitionReplicas', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'error', 'int32'],
  [4, 'logStartOffset', 'int64'],
  [5, 'highWatermark', 'int64'],
  [6, 'logEndOffset', 'int64'],
  [7, 'replicas', ReplicaState, 'repeated'],
  [8, 'bytes', 'int64'],
  [9, 'compaction', Compaction],
  [10, 'remote', RemoteLog],
]);

export interface DescribeReplicasResponse {
  partitions: PartitionReplicas[];
}
export const DescribeReplicasResponse = message<DescribeReplicasResponse>('DescribeReplicasResponse', [
  [1, 'partitions', PartitionReplicas, 'repeated'],
]);

export interface DescribeLogDirsRequest {
  withReplicas: boolean;
}
export const DescribeLogDirsRequest = message<DescribeLogDirsRequest>('DescribeLogDirsRequest', [
  [1, 'withReplicas', 'bool'],
]);

export interface LogDirReplica {
  topic: string;
  partition: number;
  /** -1: the replica is offline */
  bytes: number;
  /** the unfinished copy of a replica that is moving here */
  future: boolean;
}
export const LogDirReplica = message<LogDirReplica>('LogDirReplica', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'bytes', 'int64'],
  [4, 'future', 'bool'],
]);

export interface LogDir {
  path: string;
  error: number;
  /** of the disk; -1: unknown */
  totalBytes: number;
  usableBytes: number;
  /** why the directory is offline */
  message: string;
  cordoned: boolean;
  replicas: LogDirReplica[];
}
export const LogDir = message<LogDir>('LogDir', [
  [1, 'path', 'string'],
  [2, 'error', 'int32'],
  [3, 'totalBytes', 'int64'],
  [4, 'usableBytes', 'int64'],
  [5, 'message', 'string'],
  [6, 'cordoned', 'bool'],
  [7, 'replicas', LogDirReplica, 'repeated'],
]);

export interface DescribeLogDirsResponse {
  error: number;
  logDirs: LogDir[];
}
export const DescribeLogDirsResponse = message<DescribeLogDirsResponse>('DescribeLogDirsResponse', [
  [1, 'error', 'int32'],
  [2, 'logDirs', LogDir, 'repeated'],
]);

export interface AlterReplicaLogDirRequest {
  topic: string;
  partition: number;
  /** the replica's present directory cancels its move */
  path: string;
}
export const AlterReplicaLogDirRequest = message<AlterReplicaLogDirRequest>('AlterReplicaLogDirRequest', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'path', 'string'],
]);

export interface AlterReplicaLogDirResponse {
  error: number;
  message: string;
}
export const AlterReplicaLogDirResponse = message<AlterReplicaLogDirResponse>('AlterReplicaLogDirResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
]);

export interface NewReplicas {
  topic: string;
  partition: number;
  /** the preferred leader first */
  replicas: number[];
  /** cancels the reassignment in progress, which restores the original replicas */
  cancel: boolean;
}
export const NewReplicas = message<NewReplicas>('NewReplicas', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'replicas', 'int32', 'repeated'],
  [4, 'cancel', 'bool'],
]);

export interface AlterPartitionReassignmentsRequest {
  partitions: NewReplicas[];
  timeoutMs: number;
  /** the balancer may move these partitions later, unless they are pinned already */
  withoutPin: boolean;
  requestId?: RequestId | undefined;
}
export const AlterPartitionReassignmentsRequest = message<AlterPartitionReassignmentsRequest>('AlterPartitionReassignmentsRequest', [
  [1, 'partitions', NewReplicas, 'repeated'],
  [2, 'timeoutMs', 'int32'],
  [3, 'withoutPin', 'bool'],
  [4, 'requestId', RequestId],
]);

export interface ReassignmentResult {
  topic: string;
  partition: number;
  error: number;
  message: string;
}
export const ReassignmentResult = message<ReassignmentResult>('ReassignmentResult', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'error', 'int32'],
  [4, 'message', 'string'],
]);

export interface AlterPartitionReassignmentsResponse {
  error: number;
  message: string;
  partitions: ReassignmentResult[];
}
export const AlterPartitionReassignmentsResponse = message<AlterPartitionReassignmentsResponse>('AlterPartitionReassignmentsResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'partitions', ReassignmentResult, 'repeated'],
]);

export interface ListPartitionReassignmentsRequest {
  timeoutMs: number;
}
export const ListPartitionReassignmentsRequest = message<ListPartitionReassignmentsRequest>('ListPartitionReassignmentsRequest', [
  [1, 'timeoutMs', 'int32'],
]);

export interface Reassignment {
  topic: string;
  partition: number;
  /** all current replicas: the target replicas, then those being removed */
  replicas: number[];
  adding: number[];
  removing: number[];
}
export const Reassignment = message<Reassignment>('Reassignment', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'replicas', 'int32', 'repeated'],
  [4, 'adding', 'int32', 'repeated'],
  [5, 'removing', 'int32', 'repeated'],
]);

export interface ListPartitionReassignmentsResponse {
  error: number;
  message: string;
  /** without the moves of the balancer */
  partitions: Reassignment[];
}
export const ListPartitionReassignmentsResponse = message<ListPartitionReassignmentsResponse>('ListPartitionReassignmentsResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'partitions', Reassignment, 'repeated'],
]);

/** One ACL. In a filter, an empty field matches everything. */
export interface AccessEntry {
  /** allow, deny */
  permission: string;
  /** User:alice, Role:ops, User:* */
  principal: string;
  /** an address, or * */
  host: string;
  /** read, write, describe-configs, …, all */
  operation: string;
  /** topic, group, cluster, transactional-id, delegation-token, user */
  resourceType: string;
  resourceName: string;
  /** literal or prefixed; a filter also accepts match, for all ACLs that apply to the name */
  pattern: string;
}
export const AccessEntry = message<AccessEntry>('AccessEntry', [
  [1, 'permission', 'string'],
  [2, 'principal', 'string'],
  [3, 'host', 'string'],
  [4, 'operation', 'string'],
  [5, 'resourceType', 'string'],
  [6, 'resourceName', 'string'],
  [7, 'pattern', 'string'],
]);

export interface DescribeAclsRequest {
  filter?: AccessEntry | undefined;
}
export const DescribeAclsRequest = message<DescribeAclsRequest>('DescribeAclsRequest', [
  [1, 'filter', AccessEntry],
]);

export interface AccessEntries {
  error: number;
  message: string;
  entries: AccessEntry[];
}
export const AccessEntries = message<AccessEntries>('AccessEntries', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'entries', AccessEntry, 'repeated'],
]);

export interface CreateAclsRequest {
  entries: AccessEntry[];
  requestId?: RequestId | undefined;
}
export const CreateAclsRequest = message<CreateAclsRequest>('CreateAclsRequest', [
  [1, 'entries', AccessEntry, 'repeated'],
  [2, 'requestId', RequestId],
]);

export interface ChangeResult {
  error: number;
  message: string;
}
export const ChangeResult = message<ChangeResult>('ChangeResult', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
]);

export interface ChangeResults {
  results: ChangeResult[];
}
export const ChangeResults = message<ChangeResults>('ChangeResults', [
  [1, 'results', ChangeResult, 'repeated'],
]);

export interface DeleteAclsRequest {
  filters: AccessEntry[];
  requestId?: RequestId | undefined;
}
export const DeleteAclsRequest = message<DeleteAclsRequest>('DeleteAclsRequest', [
  [1, 'filters', AccessEntry, 'repeated'],
  [2, 'requestId', RequestId],
]);

export interface DeleteAclsResponse {
  /** the ACLs that each filter deleted */
  results: AccessEntries[];
}
export const DeleteAclsResponse = message<DeleteAclsResponse>('DeleteAclsResponse', [
  [1, 'results', AccessEntries, 'repeated'],
]);

export interface DescribeUsersRequest {
}
export const DescribeUsersRequest = message<DescribeUsersRequest>('DescribeUsersRequest', [
]);

export interface ScramCredentialInfo {
  /** SCRAM-SHA-256, SCRAM-SHA-512 */
  mechanism: string;
  iterations: number;
}
export const ScramCredentialInfo = message<ScramCredentialInfo>('ScramCredentialInfo', [
  [1, 'mechanism', 'string'],
  [2, 'iterations', 'int32'],
]);

export interface ScramUser {
  name: string;
  credentials: ScramCredentialInfo[];
}
export const ScramUser = message<ScramUser>('ScramUser', [
  [1, 'name', 'string'],
  [2, 'credentials', ScramCredentialInfo, 'repeated'],
]);

export interface DescribeUsersResponse {
  error: number;
  message: string;
  users: ScramUser[];
}
export const DescribeUsersResponse = message<DescribeUsersResponse>('DescribeUsersResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'users', ScramUser, 'repeated'],
]);

export interface NewScramCredential {
  mechanism: string;
  iterations: number;
  salt: Buffer;
  /** Hi(password, salt, iterations) of RFC 5802 */
  saltedPassword: Buffer;
}
export const NewScramCredential = message<NewScramCredential>('NewScramCredential', [
  [1, 'mechanism', 'string'],
  [2, 'iterations', 'int32'],
  [3, 'salt', 'bytes'],
  [4, 'saltedPassword', 'bytes'],
]);

export interface AlterUserRequest {
  name: string;
  set: NewScramCredential[];
  /** mechanisms; cannot be combined with set */
  remove: string[];
  requestId?: RequestId | undefined;
}
export const AlterUserRequest = message<AlterUserRequest>('AlterUserRequest', [
  [1, 'name', 'string'],
  [2, 'set', NewScramCredential, 'repeated'],
  [3, 'remove', 'string', 'repeated'],
  [4, 'requestId', RequestId],
]);

export interface AlterRolesRequest {
  /** role and user, such as ops:alice */
  add: string[];
  /** cannot be combined with add */
  remove: string[];
  requestId?: RequestId | undefined;
}
export const AlterRolesRequest = message<AlterRolesRequest>('AlterRolesRequest', [
  [1, 'add', 'string', 'repeated'],
  [2, 'remove', 'string', 'repeated'],
  [3, 'requestId', RequestId],
]);

export interface QuotaEntityPart {
  /** user, client-id, ip */
  type: string;
  name: string;
  /** instead of a name: the default for all without a quota of their own */
  isDefault: boolean;
}
export const QuotaEntityPart = message<QuotaEntityPart>('QuotaEntityPart', [
  [1, 'type', 'string'],
  [2, 'name', 'string'],
  [3, 'isDefault', 'bool'],
]);

export interface DescribeQuotasRequest {
}
export const DescribeQuotasRequest = message<DescribeQuotasRequest>('DescribeQuotasRequest', [
]);

export interface EntityQuotas {
  entity: QuotaEntityPart[];
  /** producer_byte_rate, …; decimal numbers */
  limits: Map<string, string>;
}
export const EntityQuotas = message<EntityQuotas>('EntityQuotas', [
  [1, 'entity', QuotaEntityPart, 'repeated'],
  [2, 'limits', 'string', 'map'],
]);

export interface DescribeQuotasResponse {
  error: number;
  message: string;
  quotas: EntityQuotas[];
}
export const DescribeQuotasResponse = message<DescribeQuotasResponse>('DescribeQuotasResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'quotas', EntityQuotas, 'repeated'],
]);

export interface AlterQuotasRequest {
  entity: QuotaEntityPart[];
  set: Map<string, string>;
  remove: string[];
  validateOnly: boolean;
  requestId?: RequestId | undefined;
}
export const AlterQuotasRequest = message<AlterQuotasRequest>('AlterQuotasRequest', [
  [1, 'entity', QuotaEntityPart, 'repeated'],
  [2, 'set', 'string', 'map'],
  [3, 'remove', 'string', 'repeated'],
  [4, 'validateOnly', 'bool'],
  [5, 'requestId', RequestId],
]);

export interface CheckOwnAccessRequest {
  /** operation and resource */
  question?: AccessEntry | undefined;
}
export const CheckOwnAccessRequest = message<CheckOwnAccessRequest>('CheckOwnAccessRequest', [
  [1, 'question', AccessEntry],
]);

export interface CheckOwnAccessResponse {
  error: number;
  message: string;
  allowed: boolean;
}
export const CheckOwnAccessResponse = message<CheckOwnAccessResponse>('CheckOwnAccessResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'allowed', 'bool'],
]);

export interface ExplainAccessRequest {
  /** principal, operation, resource and host; without a host, only ACLs for all hosts apply */
  question?: AccessEntry | undefined;
}
export const ExplainAccessRequest = message<ExplainAccessRequest>('ExplainAccessRequest', [
  [1, 'question', AccessEntry],
]);

export interface ExplainAccessResponse {
  error: number;
  message: string;
  allowed: boolean;
  /** SuperUser, MatchingAcl, DefaultAllow, DefaultDeny, or NoAuthorizer if authorization is disabled */
  rule: string;
  /** with MatchingAcl: the ACL that decided */
  entry?: AccessEntry | undefined;
  /** all ACLs that match the resource, for any principal */
  covering: AccessEntry[];
  /** the principal, then its roles by role.members */
  principals: string[];
}
export const ExplainAccessResponse = message<ExplainAccessResponse>('ExplainAccessResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'allowed', 'bool'],
  [4, 'rule', 'string'],
  [5, 'entry', AccessEntry],
  [6, 'covering', AccessEntry, 'repeated'],
  [7, 'principals', 'string', 'repeated'],
]);

export interface AccountUse {
  /** producer_byte_rate, … */
  key: string;
  /** the entity that shares the account; never a default */
  entity: QuotaEntityPart[];
  /** a decimal number */
  limit: string;
  /** a decimal number: the usage over the last window */
  rate: string;
  /** the current throttle time of its clients */
  throttleMs: number;
}
export const AccountUse = message<AccountUse>('AccountUse', [
  [1, 'key', 'string'],
  [2, 'entity', QuotaEntityPart, 'repeated'],
  [3, 'limit', 'string'],
  [4, 'rate', 'string'],
  [5, 'throttleMs', 'int32'],
]);

export interface DescribeQuotaUseResponse {
  error: number;
  message: string;
  accounts: AccountUse[];
}
export const DescribeQuotaUseResponse = message<DescribeQuotaUseResponse>('DescribeQuotaUseResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'accounts', AccountUse, 'repeated'],
]);

export interface DescribeFeaturesRequest {
}
export const DescribeFeaturesRequest = message<DescribeFeaturesRequest>('DescribeFeaturesRequest', [
]);

export interface FinalizedFeature {
  name: string;
  level: number;
}
export const FinalizedFeature = message<FinalizedFeature>('FinalizedFeature', [
  [1, 'name', 'string'],
  [2, 'level', 'int32'],
]);

export interface DescribeFeaturesResponse {
  features: FinalizedFeature[];
}
export const DescribeFeaturesResponse = message<DescribeFeaturesResponse>('DescribeFeaturesResponse', [
  [1, 'features', FinalizedFeature, 'repeated'],
]);

export interface PartitionBatches {
  /** 16 bytes, from Admin.Metadata */
  topicId: Buffer;
  partition: number;
  records: Buffer;
}
export const PartitionBatches = message<PartitionBatches>('PartitionBatches', [
  [1, 'topicId', 'bytes'],
  [2, 'partition', 'int32'],
  [3, 'records', 'bytes'],
]);

/** The client id, for quotas. On a stream it applies until a request sets another. */
export interface ClientName {
  id: string;
}
export const ClientName = message<ClientName>('ClientName', [
  [1, 'id', 'string'],
]);

export interface ProduceRequest {
  correlation: number;
  /**
   * 0, 1, or -1 for all in-sync replicas. With 0 there is no response, and a broker that is not the leader breaks the
   * stream.
   */
  acks: number;
  timeoutMs: number;
  partitions: PartitionBatches[];
  /** empty: not transactional */
  transactionalId: string;
  client?: ClientName | undefined;
}
export const ProduceRequest = message<ProduceRequest>('ProduceRequest', [
  [1, 'correlation', 'int64'],
  [2, 'acks', 'int32'],
  [3, 'timeoutMs', 'int32'],
  [4, 'partitions', PartitionBatches, 'repeated'],
  [5, 'transactionalId', 'string'],
  [6, 'client', ClientName],
]);

/** A quota is exceeded. The broker serves no more requests of this client for this long, so the client should pause. */
export interface Throttle {
  waitMs: number;
}
export const Throttle = message<Throttle>('Throttle', [
  [1, 'waitMs', 'int32'],
]);

/**
 * Sent by a cluster at level 1 of operations.version. A client that knows only lower broker epochs should request
 * metadata, because the brokers that it knows may all leave.
 */
export interface NewestBroker {
  /** the highest epoch of a registered broker */
  epoch: number;
}
export const NewestBroker = message<NewestBroker>('NewestBroker', [
  [1, 'epoch', 'int64'],
]);

export interface PartitionAck {
  error: number;
  message: string;
  /** -1: not known */
  baseOffset: number;
  /** -1: the topic keeps the producer's timestamps */
  logAppendTime: number;
  logStartOffset: number;
  /** with NOT_LEADER_OR_FOLLOWER and FENCED_LEADER_EPOCH: the current leader, -1: none */
  leader: number;
  leaderEpoch: number;
  /** the indexes of the rejected records */
  recordErrors: number[];
}
export const PartitionAck = message<PartitionAck>('PartitionAck', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'baseOffset', 'int64'],
  [4, 'logAppendTime', 'int64'],
  [5, 'logStartOffset', 'int64'],
  [6, 'leader', 'int32'],
  [7, 'leaderEpoch', 'int32'],
  [8, 'recordErrors', 'int32', 'repeated'],
]);

export interface ProduceResponse {
  correlation: number;
  /** in request order */
  partitions: PartitionAck[];
  throttle?: Throttle | undefined;
  newestBroker?: NewestBroker | undefined;
}
export const ProduceResponse = message<ProduceResponse>('ProduceResponse', [
  [1, 'correlation', 'int64'],
  [2, 'partitions', PartitionAck, 'repeated'],
  [3, 'throttle', Throttle],
  [4, 'newestBroker', NewestBroker],
]);

export interface PartitionFetch {
  topicId: Buffer;
  partition: number;
  /** as the client knows it, -1: unknown */
  leaderEpoch: number;
  fetchOffset: number;
  /** -1: unknown */
  lastFetchedEpoch: number;
  maxBytes: number;
}
export const PartitionFetch = message<PartitionFetch>('PartitionFetch', [
  [1, 'topicId', 'bytes'],
  [2, 'partition', 'int32'],
  [3, 'leaderEpoch', 'int32'],
  [4, 'fetchOffset', 'int64'],
  [5, 'lastFetchedEpoch', 'int32'],
  [6, 'maxBytes', 'int32'],
]);

export interface FetchRequest {
  correlation: number;
  maxWaitMs: number;
  minBytes: number;
  maxBytes: number;
  readCommitted: boolean;
  rack: string;
  partitions: PartitionFetch[];
  client?: ClientName | undefined;
}
export const FetchRequest = message<FetchRequest>('FetchRequest', [
  [1, 'correlation', 'int64'],
  [2, 'maxWaitMs', 'int32'],
  [3, 'minBytes', 'int32'],
  [4, 'maxBytes', 'int32'],
  [5, 'readCommitted', 'bool'],
  [6, 'rack', 'string'],
  [7, 'partitions', PartitionFetch, 'repeated'],
  [8, 'client', ClientName],
]);

export interface AbortedTransaction {
  producerId: number;
  firstOffset: number;
}
export const AbortedTransaction = message<AbortedTransaction>('AbortedTransaction', [
  [1, 'producerId', 'int64'],
  [2, 'firstOffset', 'int64'],
]);

export interface LogCompaction {
  /** the offset after the last tombstone that was removed */
  removedTo: number;
  /** the log has no record that a tombstone below this offset deletes */
  compactedTo: number;
  /** below this offset, batches and whole leader epochs may be missing */
  gapsBelow: number;
}
export const LogCompaction = message<LogCompaction>('LogCompaction', [
  [1, 'removedTo', 'int64'],
  [2, 'compactedTo', 'int64'],
  [3, 'gapsBelow', 'int64'],
]);

export interface PartitionRecords {
  topicId: Buffer;
  partition: number;
  error: number;
  highWatermark: number;
  lastStableOffset: number;
  logStartOffset: number;
  divergingEpoch: number;
  /** -1: none */
  divergingEndOffset: number;
  leader: number;
  leaderEpoch: number;
  /** -1: keep fetching from this broker */
  preferredReadReplica: number;
  aborted: AbortedTransaction[];
  /** for a compacted log, and with diverging_end_offset; older brokers omit it */
  compaction?: LogCompaction | undefined;
  /** the first batch may begin below fetch_offset */
  records: Buffer;
}
export const PartitionRecords = message<PartitionRecords>('PartitionRecords', [
  [1, 'topicId', 'bytes'],
  [2, 'partition', 'int32'],
  [3, 'error', 'int32'],
  [4, 'highWatermark', 'int64'],
  [5, 'lastStableOffset', 'int64'],
  [6, 'logStartOffset', 'int64'],
  [7, 'divergingEpoch', 'int32'],
  [8, 'divergingEndOffset', 'int64'],
  [9, 'leader', 'int32'],
  [10, 'leaderEpoch', 'int32'],
  [11, 'preferredReadReplica', 'int32'],
  [12, 'aborted', AbortedTransaction, 'repeated'],
  [14, 'compaction', LogCompaction],
  [13, 'records', 'bytes'],
]);

export interface FetchResponse {
  correlation: number;
  /** Fields are encoded in this order. One that followed the records would cost the broker another socket write. */
  newestBroker?: NewestBroker | undefined;
  /** empty for a client that has far exceeded its quota */
  partitions: PartitionRecords[];
  throttle?: Throttle | undefined;
}
export const FetchResponse = message<FetchResponse>('FetchResponse', [
  [1, 'correlation', 'int64'],
  [4, 'newestBroker', NewestBroker],
  [2, 'partitions', PartitionRecords, 'repeated'],
  [3, 'throttle', Throttle],
]);

export interface InitProducerIdRequest {
  /** empty: idempotent only */
  transactionalId: string;
  transactionTimeoutMs: number;
  /** -1 in the first request */
  producerId: number;
  /** -1 in the first request */
  producerEpoch: number;
  /** no transaction follows; set only for the SDK's transport to Apache Kafka, and a broker ignores it */
  fencesOnly: boolean;
}
export const InitProducerIdRequest = message<InitProducerIdRequest>('InitProducerIdRequest', [
  [1, 'transactionalId', 'string'],
  [2, 'transactionTimeoutMs', 'int32'],
  [3, 'producerId', 'int64'],
  [4, 'producerEpoch', 'int32'],
  [5, 'fencesOnly', 'bool'],
]);

export interface InitProducerIdResponse {
  error: number;
  message: string;
  producerId: number;
  producerEpoch: number;
}
export const InitProducerIdResponse = message<InitProducerIdResponse>('InitProducerIdResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'producerId', 'int64'],
  [4, 'producerEpoch', 'int32'],
]);

export interface SurveyRequest {
  forBundle: boolean;
}
export const SurveyRequest = message<SurveyRequest>('SurveyRequest', [
  [1, 'forBundle', 'bool'],
]);

export interface SurveyResponse {
  error: number;
  message: string;
  /** for people and for the same version of moldau doctor; its fields may change */
  json: string;
}
export const SurveyResponse = message<SurveyResponse>('SurveyResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'json', 'string'],
]);

export interface FindCoordinatorsRequest {
  groups: string[];
  transactionalIds: string[];
}
export const FindCoordinatorsRequest = message<FindCoordinatorsRequest>('FindCoordinatorsRequest', [
  [1, 'groups', 'string', 'repeated'],
  [2, 'transactionalIds', 'string', 'repeated'],
]);

export interface Coordinator {
  /** or the transactional id */
  group: string;
  error: number;
  /** -1: currently none */
  broker: number;
  host: string;
  port: number;
  /** the cause of the error, if the broker knows more than the error code */
  message: string;
  /** the internal topic needs more replicas than the cluster has brokers or is known to expect */
  tooFewBrokers: boolean;
}
export const Coordinator = message<Coordinator>('Coordinator', [
  [1, 'group', 'string'],
  [2, 'error', 'int32'],
  [3, 'broker', 'int32'],
  [4, 'host', 'string'],
  [5, 'port', 'int32'],
  [6, 'message', 'string'],
  [7, 'tooFewBrokers', 'bool'],
]);

export interface FindCoordinatorsResponse {
  /** in request order, groups first */
  coordinators: Coordinator[];
}
export const FindCoordinatorsResponse = message<FindCoordinatorsResponse>('FindCoordinatorsResponse', [
  [1, 'coordinators', Coordinator, 'repeated'],
]);

export interface ListGroupsRequest {
  /** empty: all states; case-insensitive */
  states: string[];
  /** classic, consumer, share */
  types: string[];
}
export const ListGroupsRequest = message<ListGroupsRequest>('ListGroupsRequest', [
  [1, 'states', 'string', 'repeated'],
  [2, 'types', 'string', 'repeated'],
]);

export interface ListedGroup {
  group: string;
  type: string;
  state: string;
  /** consumer, connect, …; empty where only offsets are known */
  protocolType: string;
}
export const ListedGroup = message<ListedGroup>('ListedGroup', [
  [1, 'group', 'string'],
  [2, 'type', 'string'],
  [3, 'state', 'string'],
  [4, 'protocolType', 'string'],
]);

export interface ListGroupsResponse {
  error: number;
  groups: ListedGroup[];
  /** of __consumer_offsets; -1: it does not exist; 0: an older broker */
  partitionCount: number;
  /** those that this list covers */
  listedPartitions: number[];
  /** of each partition; -1: none */
  leaders: number[];
}
export const ListGroupsResponse = message<ListGroupsResponse>('ListGroupsResponse', [
  [1, 'error', 'int32'],
  [2, 'groups', ListedGroup, 'repeated'],
  [3, 'partitionCount', 'int32'],
  [4, 'listedPartitions', 'int32', 'repeated'],
  [5, 'leaders', 'int32', 'repeated'],
]);

export interface DescribeGroupsRequest {
  groups: string[];
}
export const DescribeGroupsRequest = message<DescribeGroupsRequest>('DescribeGroupsRequest', [
  [1, 'groups', 'string', 'repeated'],
]);

export interface AssignedPartitions {
  topic: string;
  partitions: number[];
}
export const AssignedPartitions = message<AssignedPartitions>('AssignedPartitions', [
  [1, 'topic', 'string'],
  [2, 'partitions', 'int32', 'repeated'],
]);

export interface GroupMember {
  id: string;
  /** set for a static member */
  instanceId: string;
  clientId: string;
  host: string;
  /** for a classic group, set only while it is stable */
  assignment: AssignedPartitions[];
}
export const GroupMember = message<GroupMember>('GroupMember', [
  [1, 'id', 'string'],
  [2, 'instanceId', 'string'],
  [3, 'clientId', 'string'],
  [4, 'host', 'string'],
  [5, 'assignment', AssignedPartitions, 'repeated'],
]);

export interface DescribedGroup {
  group: string;
  /** GROUP_ID_NOT_FOUND (69) if the group does not exist */
  error: number;
  type: string;
  state: string;
  protocolType: string;
  /** for a classic group: the protocol that its members selected */
  assignor: string;
  members: GroupMember[];
}
export const DescribedGroup = message<DescribedGroup>('DescribedGroup', [
  [1, 'group', 'string'],
  [2, 'error', 'int32'],
  [3, 'type', 'string'],
  [4, 'state', 'string'],
  [5, 'protocolType', 'string'],
  [6, 'assignor', 'string'],
  [7, 'members', GroupMember, 'repeated'],
]);

export interface DescribeGroupsResponse {
  /** in request order */
  groups: DescribedGroup[];
}
export const DescribeGroupsResponse = message<DescribeGroupsResponse>('DescribeGroupsResponse', [
  [1, 'groups', DescribedGroup, 'repeated'],
]);

export interface FetchOffsetsRequest {
  groups: string[];
  /** return an error for partitions whose offset is pending in an open transaction */
  requireStable: boolean;
}
export const FetchOffsetsRequest = message<FetchOffsetsRequest>('FetchOffsetsRequest', [
  [1, 'groups', 'string', 'repeated'],
  [2, 'requireStable', 'bool'],
]);

export interface FetchedOffset {
  topic: string;
  partition: number;
  error: number;
  offset: number;
  /** -1: unknown */
  leaderEpoch: number;
  metadata: string;
}
export const FetchedOffset = message<FetchedOffset>('FetchedOffset', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'error', 'int32'],
  [4, 'offset', 'int64'],
  [5, 'leaderEpoch', 'int32'],
  [6, 'metadata', 'string'],
]);

export interface GroupOffsets {
  group: string;
  error: number;
  offsets: FetchedOffset[];
}
export const GroupOffsets = message<GroupOffsets>('GroupOffsets', [
  [1, 'group', 'string'],
  [2, 'error', 'int32'],
  [3, 'offsets', FetchedOffset, 'repeated'],
]);

export interface FetchOffsetsResponse {
  /** in request order */
  groups: GroupOffsets[];
}
export const FetchOffsetsResponse = message<FetchOffsetsResponse>('FetchOffsetsResponse', [
  [1, 'groups', GroupOffsets, 'repeated'],
]);

export interface OffsetToCommit {
  topic: string;
  partition: number;
  offset: number;
  metadata: string;
}
export const OffsetToCommit = message<OffsetToCommit>('OffsetToCommit', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'offset', 'int64'],
  [4, 'metadata', 'string'],
]);

export interface CommitOffsetsRequest {
  group: string;
  offsets: OffsetToCommit[];
  /** minimum retention of these offsets; 0: the brokers' settings apply */
  retentionMs: number;
}
export const CommitOffsetsRequest = message<CommitOffsetsRequest>('CommitOffsetsRequest', [
  [1, 'group', 'string'],
  [2, 'offsets', OffsetToCommit, 'repeated'],
  [3, 'retentionMs', 'int64'],
]);

export interface DeleteOffsetsRequest {
  group: string;
  partitions: TopicPartition[];
}
export const DeleteOffsetsRequest = message<DeleteOffsetsRequest>('DeleteOffsetsRequest', [
  [1, 'group', 'string'],
  [2, 'partitions', TopicPartition, 'repeated'],
]);

export interface GroupOffsetResult {
  topic: string;
  partition: number;
  error: number;
}
export const GroupOffsetResult = message<GroupOffsetResult>('GroupOffsetResult', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'error', 'int32'],
]);

export interface GroupOffsetResults {
  /** for the whole group */
  error: number;
  partitions: GroupOffsetResult[];
}
export const GroupOffsetResults = message<GroupOffsetResults>('GroupOffsetResults', [
  [1, 'error', 'int32'],
  [2, 'partitions', GroupOffsetResult, 'repeated'],
]);

export interface DeleteGroupsRequest {
  groups: string[];
  /** Without it, a share group whose records wait for their dead letters is kept, and gets POLICY_VIOLATION. */
  discardsDeadLetters: boolean;
}
export const DeleteGroupsRequest = message<DeleteGroupsRequest>('DeleteGroupsRequest', [
  [1, 'groups', 'string', 'repeated'],
  [2, 'discardsDeadLetters', 'bool'],
]);

export interface DeletedGroup {
  group: string;
  error: number;
}
export const DeletedGroup = message<DeletedGroup>('DeletedGroup', [
  [1, 'group', 'string'],
  [2, 'error', 'int32'],
]);

export interface DeleteGroupsResponse {
  /** in request order */
  groups: DeletedGroup[];
}
export const DeleteGroupsResponse = message<DeleteGroupsResponse>('DeleteGroupsResponse', [
  [1, 'groups', DeletedGroup, 'repeated'],
]);

/** The settings of a member that joins with the classic group protocol. */
export interface ClassicMember {
  sessionTimeoutMs: number;
  heartbeatIntervalMs: number;
  /** do not try the consumer protocol first */
  isRequired: boolean;
}
export const ClassicMember = message<ClassicMember>('ClassicMember', [
  [1, 'sessionTimeoutMs', 'int32'],
  [2, 'heartbeatIntervalMs', 'int32'],
  [3, 'isRequired', 'bool'],
]);

export interface MemberSubscription {
  topics: string[];
  /** in RE2's syntax; empty: none */
  pattern: string;
  rebalanceTimeoutMs: number;
  /** set only for the SDK's transport to Apache Kafka; a broker ignores it */
  classic?: ClassicMember | undefined;
  /** empty: no preference; an older broker ignores it, so check MemberResponse.assignor */
  assignor: string;
}
export const MemberSubscription = message<MemberSubscription>('MemberSubscription', [
  [1, 'topics', 'string', 'repeated'],
  [2, 'pattern', 'string'],
  [3, 'rebalanceTimeoutMs', 'int32'],
  [4, 'classic', ClassicMember],
  [5, 'assignor', 'string'],
]);

export interface MemberPartitions {
  /** 16 bytes; if a request omits it, the topic is identified by name */
  topicId: Buffer;
  topic: string;
  partitions: number[];
}
export const MemberPartitions = message<MemberPartitions>('MemberPartitions', [
  [1, 'topicId', 'bytes'],
  [2, 'topic', 'string'],
  [3, 'partitions', 'int32', 'repeated'],
]);

/** The partitions that a member owns, or that are assigned to it. */
export interface HeldPartitions {
  topics: MemberPartitions[];
}
export const HeldPartitions = message<HeldPartitions>('HeldPartitions', [
  [1, 'topics', MemberPartitions, 'repeated'],
]);

export interface MemberOffset {
  /** as above */
  topicId: Buffer;
  topic: string;
  partition: number;
  /** of the next record to read */
  offset: number;
  /** of the record before it, -1: unknown */
  leaderEpoch: number;
  /** version 0.1.0 ignores this field and the next */
  metadata: string;
  /** the longest in a commit applies to all its offsets; 0: the brokers' settings apply */
  retentionMs: number;
}
export const MemberOffset = message<MemberOffset>('MemberOffset', [
  [1, 'topicId', 'bytes'],
  [2, 'topic', 'string'],
  [3, 'partition', 'int32'],
  [4, 'offset', 'int64'],
  [5, 'leaderEpoch', 'int32'],
  [6, 'metadata', 'string'],
  [7, 'retentionMs', 'int64'],
]);

/** A heartbeat, a commit, or both. */
export interface MemberRequest {
  /** this field and the next five are read from the first message of a stream */
  group: string;
  /** chosen by the member */
  memberId: string;
  /** increases with each stream of the member, and fences its older streams */
  stream: number;
  instanceId: string;
  clientId: string;
  rack: string;
  /** 0: join, -1: leave, -2: leave temporarily (static member) */
  memberEpoch: number;
  /** heartbeat number, 0: none; wait for its response before sending the next */
  heartbeat: number;
  /** absent: unchanged */
  subscription?: MemberSubscription | undefined;
  /** absent: unchanged */
  held?: HeldPartitions | undefined;
  /** number of the commit in `offsets`; 0: none */
  commit: number;
  offsets: MemberOffset[];
  /** first message only; chosen by a consumer without a member id, so that `stream` fences its commits */
  committerId: number;
}
export const MemberRequest = message<MemberRequest>('MemberRequest', [
  [1, 'group', 'string'],
  [2, 'memberId', 'string'],
  [3, 'stream', 'int64'],
  [4, 'instanceId', 'string'],
  [5, 'clientId', 'string'],
  [6, 'rack', 'string'],
  [7, 'memberEpoch', 'int32'],
  [8, 'heartbeat', 'int64'],
  [9, 'subscription', MemberSubscription],
  [10, 'held', HeldPartitions],
  [11, 'commit', 'int64'],
  [12, 'offsets', MemberOffset, 'repeated'],
  [13, 'committerId', 'int64'],
]);

export interface MemberOffsetError {
  topic: string;
  partition: number;
  error: number;
}
export const MemberOffsetError = message<MemberOffsetError>('MemberOffsetError', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'error', 'int32'],
]);

export interface MemberResponse {
  /** the number of the acknowledged heartbeat; 0: a push, or a commit response */
  heartbeat: number;
  error: number;
  message: string;
  memberEpoch: number;
  /** the time until the next heartbeat */
  heartbeatMs: number;
  /** absent: unchanged; otherwise the member immediately reports what it owns */
  assignment?: HeldPartitions | undefined;
  /** the number of the acknowledged commit */
  commit: number;
  /** the partitions of that commit that failed */
  errors: MemberOffsetError[];
  /** confirms the requested assignor in each heartbeat response and push without an error */
  assignor: string;
  /** the assignment is empty only until a classic group has rebalanced; no broker sets it */
  rejoins: boolean;
}
export const MemberResponse = message<MemberResponse>('MemberResponse', [
  [1, 'heartbeat', 'int64'],
  [2, 'error', 'int32'],
  [3, 'message', 'string'],
  [4, 'memberEpoch', 'int32'],
  [5, 'heartbeatMs', 'int32'],
  [6, 'assignment', HeldPartitions],
  [7, 'commit', 'int64'],
  [8, 'errors', MemberOffsetError, 'repeated'],
  [9, 'assignor', 'string'],
  [10, 'rejoins', 'bool'],
]);

export interface CommittedRequest {
  group: string;
  /** empty: the caller is not a member */
  memberId: string;
  memberEpoch: number;
  topics: MemberPartitions[];
}
export const CommittedRequest = message<CommittedRequest>('CommittedRequest', [
  [1, 'group', 'string'],
  [2, 'memberId', 'string'],
  [3, 'memberEpoch', 'int32'],
  [4, 'topics', MemberPartitions, 'repeated'],
]);

export interface CommittedOffset {
  topic: string;
  partition: number;
  error: number;
  /** -1: none */
  offset: number;
  leaderEpoch: number;
  /** leader_epoch was committed over gRPC; a Kafka client's may be too low to check the log with */
  hasExactEpoch: boolean;
  metadata: string;
}
export const CommittedOffset = message<CommittedOffset>('CommittedOffset', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'error', 'int32'],
  [4, 'offset', 'int64'],
  [5, 'leaderEpoch', 'int32'],
  [6, 'hasExactEpoch', 'bool'],
  [7, 'metadata', 'string'],
]);

export interface CommittedResponse {
  error: number;
  offsets: CommittedOffset[];
}
export const CommittedResponse = message<CommittedResponse>('CommittedResponse', [
  [1, 'error', 'int32'],
  [2, 'offsets', CommittedOffset, 'repeated'],
]);

export interface RenewedOffset {
  /** as in MemberPartitions */
  topicId: Buffer;
  topic: string;
  partition: number;
  offset: number;
}
export const RenewedOffset = message<RenewedOffset>('RenewedOffset', [
  [1, 'topicId', 'bytes'],
  [2, 'topic', 'string'],
  [3, 'partition', 'int32'],
  [4, 'offset', 'int64'],
]);

export interface RenewOffsetsRequest {
  group: string;
  offsets: RenewedOffset[];
}
export const RenewOffsetsRequest = message<RenewOffsetsRequest>('RenewOffsetsRequest', [
  [1, 'group', 'string'],
  [2, 'offsets', RenewedOffset, 'repeated'],
]);

export interface RenewOffsetsResponse {
  /** that of the first partition that failed; a skipped one has none */
  error: number;
}
export const RenewOffsetsResponse = message<RenewOffsetsResponse>('RenewOffsetsResponse', [
  [1, 'error', 'int32'],
]);

export interface MirrorOptions {
  bootstrapServers: string[];
  /** this and the next three are lists of RE2 patterns that match whole names on the source */
  topics: string[];
  exclude: string[];
  groups: string[];
  excludeGroups: string[];
  prefix: string;
  /** -1: default.replication.factor */
  replicationFactor: number;
  /** bytes per second and broker; 0: unlimited */
  maxRate: number;
  /** a timestamp, -2 for the earliest offset, or -1 for the latest */
  start: number;
}
export const MirrorOptions = message<MirrorOptions>('MirrorOptions', [
  [1, 'bootstrapServers', 'string', 'repeated'],
  [2, 'topics', 'string', 'repeated'],
  [3, 'exclude', 'string', 'repeated'],
  [4, 'groups', 'string', 'repeated'],
  [5, 'excludeGroups', 'string', 'repeated'],
  [6, 'prefix', 'string'],
  [7, 'replicationFactor', 'int32'],
  [8, 'maxRate', 'int64'],
  [9, 'start', 'int64'],
]);

export interface MirrorTls {
  /** PEM; empty: the CAs of the system */
  trustedCertificates: string;
  /** PEM, for mutual TLS */
  certificateChain: string;
  /** unencrypted PEM, for mutual TLS */
  key: string;
  skipsHostCheck: boolean;
  protocols: string[];
  cipherSuites: string[];
}
export const MirrorTls = message<MirrorTls>('MirrorTls', [
  [1, 'trustedCertificates', 'string'],
  [2, 'certificateChain', 'string'],
  [3, 'key', 'string'],
  [4, 'skipsHostCheck', 'bool'],
  [5, 'protocols', 'string', 'repeated'],
  [6, 'cipherSuites', 'string', 'repeated'],
]);

export interface MirrorSasl {
  /** PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512 */
  mechanism: string;
  username: string;
  password: string;
}
export const MirrorSasl = message<MirrorSasl>('MirrorSasl', [
  [1, 'mechanism', 'string'],
  [2, 'username', 'string'],
  [3, 'password', 'string'],
]);

export interface MirrorSecurity {
  /** absent: no TLS */
  tls?: MirrorTls | undefined;
  /** absent: no SASL */
  sasl?: MirrorSasl | undefined;
}
export const MirrorSecurity = message<MirrorSecurity>('MirrorSecurity', [
  [1, 'tls', MirrorTls],
  [2, 'sasl', MirrorSasl],
]);

export interface MirrorPatterns {
  topics: string[];
  exclude: string[];
  groups: string[];
  excludeGroups: string[];
}
export const MirrorPatterns = message<MirrorPatterns>('MirrorPatterns', [
  [1, 'topics', 'string', 'repeated'],
  [2, 'exclude', 'string', 'repeated'],
  [3, 'groups', 'string', 'repeated'],
  [4, 'excludeGroups', 'string', 'repeated'],
]);

export interface MirrorChangeRequest {
  name: string;
  options?: MirrorOptions | undefined;
  /** the fields of options that apply, in camel case; the others keep their values or defaults */
  given: string[];
  /** absent: plaintext for a new mirror, and otherwise unchanged */
  security?: MirrorSecurity | undefined;
  /** existing topics with a matching name become mirror topics */
  adopt: boolean;
  validateOnly: boolean;
  /** a UUID in base64url that makes CreateMirror safe to repeat; empty: the broker draws one */
  id: string;
  /** These two edit the lists after options has been applied. Name them in given too, so that an older broker rejects them. */
  add?: MirrorPatterns | undefined;
  /** a pattern that is not in its list is ignored, so that the request is safe to repeat */
  remove?: MirrorPatterns | undefined;
  /** With adopt: groups lose their offsets for the adopted topics. Name it in given too, so that an older broker rejects it. */
  deleteOffsets: boolean;
}
export const MirrorChangeRequest = message<MirrorChangeRequest>('MirrorChangeRequest', [
  [1, 'name', 'string'],
  [2, 'options', MirrorOptions],
  [3, 'given', 'string', 'repeated'],
  [4, 'security', MirrorSecurity],
  [5, 'adopt', 'bool'],
  [6, 'validateOnly', 'bool'],
  [7, 'id', 'string'],
  [8, 'add', MirrorPatterns],
  [9, 'remove', MirrorPatterns],
  [10, 'deleteOffsets', 'bool'],
]);

export interface PlannedMirrorTopic {
  name: string;
  sourceName: string;
  partitions: number;
  /** create, adopt, keep or skip */
  action: string;
  /** why it is skipped */
  reason: string;
  /** set on the source's topic, and not copied */
  omittedConfigs: string[];
  /** only for adopt: by partition; the records below them are deleted here */
  sourceStartOffsets: number[];
}
export const PlannedMirrorTopic = message<PlannedMirrorTopic>('PlannedMirrorTopic', [
  [1, 'name', 'string'],
  [2, 'sourceName', 'string'],
  [3, 'partitions', 'int32'],
  [4, 'action', 'string'],
  [5, 'reason', 'string'],
  [6, 'omittedConfigs', 'string', 'repeated'],
  [7, 'sourceStartOffsets', 'int64', 'repeated'],
]);

export interface MirrorPlanResponse {
  error: number;
  message: string;
  sourceClusterId: string;
  /** sorted by name */
  topics: PlannedMirrorTopic[];
  /** the source's groups that match */
  groups: string[];
  warnings: string[];
}
export const MirrorPlanResponse = message<MirrorPlanResponse>('MirrorPlanResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'sourceClusterId', 'string'],
  [4, 'topics', PlannedMirrorTopic, 'repeated'],
  [5, 'groups', 'string', 'repeated'],
  [6, 'warnings', 'string', 'repeated'],
]);

export interface DeleteMirrorRequest {
  name: string;
}
export const DeleteMirrorRequest = message<DeleteMirrorRequest>('DeleteMirrorRequest', [
  [1, 'name', 'string'],
]);

export interface DeleteMirrorResponse {
  error: number;
  message: string;
}
export const DeleteMirrorResponse = message<DeleteMirrorResponse>('DeleteMirrorResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
]);

export interface DescribeMirrorsRequest {
  /** empty: all */
  names: string[];
  withGroups: boolean;
  /**
   * With with_groups, a random id makes the coordinators copy the offsets first, instead of reporting their last round.
   * Repeat the request with the same id while the response has is_syncing.
   */
  groupSyncId: string;
}
export const DescribeMirrorsRequest = message<DescribeMirrorsRequest>('DescribeMirrorsRequest', [
  [1, 'names', 'string', 'repeated'],
  [2, 'withGroups', 'bool'],
  [3, 'groupSyncId', 'string'],
]);

/** A number is -1 while it is unknown. */
export interface MirrorPartitionStatus {
  partition: number;
  leader: number;
  startOffset: number;
  /** the high watermark */
  endOffset: number;
  sourceEndOffset: number;
  lagRecords: number;
  /** since the partition last had all that the source had */
  lagMs: number;
  /** empty: none */
  fault: string;
  /** explains the fault, or why the last attempt to fetch failed */
  message: string;
  /** the end of the copied records; -1 until promotion */
  promotedOffset: number;
  /** how far the source's end is beyond promoted_offset */
  lateRecords: number;
  /** those of the source, which a failover aborts */
  openTransactions: number;
  /** a quota of the source has lately held the copying back */
  isThrottled: boolean;
  /** a time at which the copy was complete; it is kept recent only for a compacted topic */
  syncedAt: number;
}
export const MirrorPartitionStatus = message<MirrorPartitionStatus>('MirrorPartitionStatus', [
  [1, 'partition', 'int32'],
  [2, 'leader', 'int32'],
  [3, 'startOffset', 'int64'],
  [4, 'endOffset', 'int64'],
  [5, 'sourceEndOffset', 'int64'],
  [6, 'lagRecords', 'int64'],
  [7, 'lagMs', 'int64'],
  [8, 'fault', 'string'],
  [9, 'message', 'string'],
  [10, 'promotedOffset', 'int64'],
  [11, 'lateRecords', 'int64'],
  [12, 'openTransactions', 'int32'],
  [13, 'isThrottled', 'bool'],
  [14, 'syncedAt', 'int64'],
]);

export interface MirrorTopicStatus {
  name: string;
  sourceName: string;
  /** mirroring, paused or promoted */
  state: string;
  partitions: MirrorPartitionStatus[];
}
export const MirrorTopicStatus = message<MirrorTopicStatus>('MirrorTopicStatus', [
  [1, 'name', 'string'],
  [2, 'sourceName', 'string'],
  [3, 'state', 'string'],
  [4, 'partitions', MirrorPartitionStatus, 'repeated'],
]);

/** Counts the partitions of one topic in which the group has an offset on the source. */
export interface MirrorGroupStatus {
  group: string;
  topic: string;
  /** the offset equals the source's */
  copied: number;
  /** the source's offset is beyond the copied records */
  behind: number;
  /** not copied, because the group has members here or has committed here */
  local: number;
  hasSourceMembers: boolean;
  /** its offsets are start offsets */
  isShareGroup: boolean;
  /** why the group would skip records here, or would have other configs */
  problems: string[];
}
export const MirrorGroupStatus = message<MirrorGroupStatus>('MirrorGroupStatus', [
  [1, 'group', 'string'],
  [2, 'topic', 'string'],
  [3, 'copied', 'int32'],
  [4, 'behind', 'int32'],
  [5, 'local', 'int32'],
  [6, 'hasSourceMembers', 'bool'],
  [7, 'isShareGroup', 'bool'],
  [8, 'problems', 'string', 'repeated'],
]);

export interface MirrorStatus {
  name: string;
  sourceClusterId: string;
  options?: MirrorOptions | undefined;
  securityProtocol: string;
  /** sorted by name */
  topics: MirrorTopicStatus[];
  /** with_groups; sorted by group and topic */
  groups: MirrorGroupStatus[];
  /** what keeps topics, settings or group offsets from being copied */
  problems: string[];
  /** names the topics that are still copied although the patterns no longer select them */
  notes: string[];
}
export const MirrorStatus = message<MirrorStatus>('MirrorStatus', [
  [1, 'name', 'string'],
  [2, 'sourceClusterId', 'string'],
  [3, 'options', MirrorOptions],
  [4, 'securityProtocol', 'string'],
  [5, 'topics', MirrorTopicStatus, 'repeated'],
  [6, 'groups', MirrorGroupStatus, 'repeated'],
  [7, 'problems', 'string', 'repeated'],
  [8, 'notes', 'string', 'repeated'],
]);

export interface DescribeMirrorsResponse {
  error: number;
  message: string;
  /** sorted by name */
  mirrors: MirrorStatus[];
  /** a round for group_sync_id has not ended yet */
  isSyncing: boolean;
}
export const DescribeMirrorsResponse = message<DescribeMirrorsResponse>('DescribeMirrorsResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'mirrors', MirrorStatus, 'repeated'],
  [4, 'isSyncing', 'bool'],
]);

export interface AlterMirrorTopicsRequest {
  name: string;
  /** empty: all that are not promoted */
  topics: string[];
  /** pause, resume or failover */
  action: string;
  /** with resume: accepts the fault deletions-missed */
  force: boolean;
}
export const AlterMirrorTopicsRequest = message<AlterMirrorTopicsRequest>('AlterMirrorTopicsRequest', [
  [1, 'name', 'string'],
  [2, 'topics', 'string', 'repeated'],
  [3, 'action', 'string'],
  [4, 'force', 'bool'],
]);

export interface AlterMirrorTopicsResponse {
  error: number;
  message: string;
  /** those that the action applied to */
  topics: string[];
}
export const AlterMirrorTopicsResponse = message<AlterMirrorTopicsResponse>('AlterMirrorTopicsResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'topics', 'string', 'repeated'],
]);

export interface MirrorGroupOffsets {
  group: string;
  /** of its offsets for the topic on the source */
  offsetSum: number;
}
export const MirrorGroupOffsets = message<MirrorGroupOffsets>('MirrorGroupOffsets', [
  [1, 'group', 'string'],
  [2, 'offsetSum', 'int64'],
]);

export interface MirrorTopicEnds {
  topic: string;
  /** the source's, by partition */
  endOffsets: number[];
  groups: MirrorGroupOffsets[];
}
export const MirrorTopicEnds = message<MirrorTopicEnds>('MirrorTopicEnds', [
  [1, 'topic', 'string'],
  [2, 'endOffsets', 'int64', 'repeated'],
  [3, 'groups', MirrorGroupOffsets, 'repeated'],
]);

export interface PromoteMirrorTopicsRequest {
  name: string;
  /** empty: all that are not promoted */
  topics: string[];
  validateOnly: boolean;
  /** from an earlier response; if not empty, any other end is an obstacle */
  expected: MirrorTopicEnds[];
  /** what concerns only a group, or a topic that is left behind, is a warning instead of an obstacle */
  force: boolean;
  /**
   * A random id, with which a round of group offsets may outlast the request. Repeat the request with the same id while the
   * response has is_syncing, and use a new one otherwise. Without an id, a round has 20 s.
   */
  groupSyncId: string;
}
export const PromoteMirrorTopicsRequest = message<PromoteMirrorTopicsRequest>('PromoteMirrorTopicsRequest', [
  [1, 'name', 'string'],
  [2, 'topics', 'string', 'repeated'],
  [3, 'validateOnly', 'bool'],
  [4, 'expected', MirrorTopicEnds, 'repeated'],
  [5, 'force', 'bool'],
  [6, 'groupSyncId', 'string'],
]);

export interface PromoteMirrorTopicsResponse {
  error: number;
  message: string;
  /** empty: the topics are promoted, or could be with validate_only */
  obstacles: string[];
  /** an obstacle cannot end unless an operator acts */
  isBlocked: boolean;
  /** of the topics that were not promoted before */
  ends: MirrorTopicEnds[];
  warnings: string[];
  /** an obstacle is that the round for group_sync_id has not ended yet */
  isSyncing: boolean;
}
export const PromoteMirrorTopicsResponse = message<PromoteMirrorTopicsResponse>('PromoteMirrorTopicsResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'obstacles', 'string', 'repeated'],
  [4, 'isBlocked', 'bool'],
  [5, 'ends', MirrorTopicEnds, 'repeated'],
  [6, 'warnings', 'string', 'repeated'],
  [7, 'isSyncing', 'bool'],
]);

export interface VerifyMirrorPartitionRequest {
  name: string;
  topic: string;
  partition: number;
  /** the client chooses it; an id that the leader does not know starts a new comparison */
  verificationId: string;
  /** compares about this much at the end of the log; 0: the whole log */
  tailBytes: number;
}
export const VerifyMirrorPartitionRequest = message<VerifyMirrorPartitionRequest>('VerifyMirrorPartitionRequest', [
  [1, 'name', 'string'],
  [2, 'topic', 'string'],
  [3, 'partition', 'int32'],
  [4, 'verificationId', 'string'],
  [5, 'tailBytes', 'int64'],
]);

export interface VerifyMirrorPartitionResponse {
  error: number;
  message: string;
  isDone: boolean;
  fromOffset: number;
  /** exclusive */
  toOffset: number;
  position: number;
  /** read here so far */
  bytes: number;
  /** empty: none so far */
  difference: string;
  /** -1: none */
  differenceOffset: number;
  /** what could not be compared */
  note: string;
  /** why the copy lacks records and does not catch up; empty: it does */
  incomplete: string;
  /** the topic's number of partitions on the source; 0: unknown, or the topic is promoted */
  sourcePartitions: number;
}
export const VerifyMirrorPartitionResponse = message<VerifyMirrorPartitionResponse>('VerifyMirrorPartitionResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'isDone', 'bool'],
  [4, 'fromOffset', 'int64'],
  [5, 'toOffset', 'int64'],
  [6, 'position', 'int64'],
  [7, 'bytes', 'int64'],
  [8, 'difference', 'string'],
  [9, 'differenceOffset', 'int64'],
  [10, 'note', 'string'],
  [11, 'incomplete', 'string'],
  [12, 'sourcePartitions', 'int32'],
]);

export interface ResyncMirrorPartitionRequest {
  name: string;
  topic: string;
  partition: number;
  validateOnly: boolean;
}
export const ResyncMirrorPartitionRequest = message<ResyncMirrorPartitionRequest>('ResyncMirrorPartitionRequest', [
  [1, 'name', 'string'],
  [2, 'topic', 'string'],
  [3, 'partition', 'int32'],
  [4, 'validateOnly', 'bool'],
]);

export interface ResyncMirrorPartitionResponse {
  error: number;
  message: string;
  /** the first offset that is discarded */
  cutOffset: number;
  /** the end of the log before the cut */
  endOffset: number;
  /** the logs have nothing in common, so all of the source's records are copied */
  startsOver: boolean;
}
export const ResyncMirrorPartitionResponse = message<ResyncMirrorPartitionResponse>('ResyncMirrorPartitionResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'cutOffset', 'int64'],
  [4, 'endOffset', 'int64'],
  [5, 'startsOver', 'bool'],
]);

export interface DescribeSourceAclsRequest {
  name: string;
}
export const DescribeSourceAclsRequest = message<DescribeSourceAclsRequest>('DescribeSourceAclsRequest', [
  [1, 'name', 'string'],
]);

/** It has the words of AccessEntry. */
export interface SourceAcl {
  permission: string;
  principal: string;
  host: string;
  operation: string;
  resourceType: string;
  resourceName: string;
  pattern: string;
}
export const SourceAcl = message<SourceAcl>('SourceAcl', [
  [1, 'permission', 'string'],
  [2, 'principal', 'string'],
  [3, 'host', 'string'],
  [4, 'operation', 'string'],
  [5, 'resourceType', 'string'],
  [6, 'resourceName', 'string'],
  [7, 'pattern', 'string'],
]);

export interface DescribeSourceAclsResponse {
  error: number;
  message: string;
  acls: SourceAcl[];
}
export const DescribeSourceAclsResponse = message<DescribeSourceAclsResponse>('DescribeSourceAclsResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'acls', SourceAcl, 'repeated'],
]);

export interface DescribeNodesRequest {
  /** also queries each running node for its version, uptime and disk */
  withDetails: boolean;
}
export const DescribeNodesRequest = message<DescribeNodesRequest>('DescribeNodesRequest', [
  [1, 'withDetails', 'bool'],
]);

export interface DecommissionState {
  /** a sentence */
  waitsFor: string;
  /** it cannot finish unless an operator acts or a node returns */
  isBlocked: boolean;
  dataLossAccepted: boolean;
}
export const DecommissionState = message<DecommissionState>('DecommissionState', [
  [1, 'waitsFor', 'string'],
  [2, 'isBlocked', 'bool'],
  [3, 'dataLossAccepted', 'bool'],
]);

export interface MaintenanceState {
  granted: boolean;
  /** it ends when the node has restarted and caught up */
  isForRestart: boolean;
  /** the node leads nothing that another node could lead */
  hasHandedOver: boolean;
  expiresAtMs: number;
}
export const MaintenanceState = message<MaintenanceState>('MaintenanceState', [
  [1, 'granted', 'bool'],
  [2, 'isForRestart', 'bool'],
  [3, 'hasHandedOver', 'bool'],
  [4, 'expiresAtMs', 'int64'],
]);

export interface RestartSafety {
  /** why stopping the node now is not safe; empty: it is safe */
  blockers: string[];
  /** what every restart of the node interrupts */
  warnings: string[];
}
export const RestartSafety = message<RestartSafety>('RestartSafety', [
  [1, 'blockers', 'string', 'repeated'],
  [2, 'warnings', 'string', 'repeated'],
]);

export interface NodeState {
  id: number;
  /** empty: unknown */
  peerAddress: string;
  rack: string;
  /** broker, controller */
  roles: string[];
  /** leader, voter, standby or observer */
  quorumRole: string;
  /** active, catching-up, shutting-down, down or decommissioned */
  state: string;
  /** changes with each start; empty: unknown */
  incarnationId: string;
  replicas: number;
  leaders: number;
  cordoned: boolean;
  drained: boolean;
  /** set while one is under way */
  decommission?: DecommissionState | undefined;
  /** set while it is requested or granted */
  maintenance?: MaintenanceState | undefined;
  restart?: RestartSafety | undefined;
  /** with_details; empty: unknown */
  version: string;
  /** with_details; -1: unknown */
  uptimeMs: number;
  /** with_details; -1: unknown */
  diskTotalBytes: number;
  /** with_details; -1: unknown */
  diskUsableBytes: number;
  /** a broker that has been down for balancer.node.lost.ms, outside maintenance */
  isLost: boolean;
  /** it runs as a controller only, and its former broker is still registered */
  hasDroppedBrokerRole: boolean;
  /** a former directory of it is rejected until an operator admits it */
  hasSupersededDirectory: boolean;
  /** those of its replicas that are in an offline log directory */
  offlineReplicas: number;
  /** those without a leader of which it was among the last in-sync replicas */
  leaderlessPartitions: number;
}
export const NodeState = message<NodeState>('NodeState', [
  [1, 'id', 'int32'],
  [2, 'peerAddress', 'string'],
  [3, 'rack', 'string'],
  [4, 'roles', 'string', 'repeated'],
  [5, 'quorumRole', 'string'],
  [6, 'state', 'string'],
  [7, 'incarnationId', 'string'],
  [8, 'replicas', 'int32'],
  [9, 'leaders', 'int32'],
  [10, 'cordoned', 'bool'],
  [11, 'drained', 'bool'],
  [12, 'decommission', DecommissionState],
  [13, 'maintenance', MaintenanceState],
  [14, 'restart', RestartSafety],
  [15, 'version', 'string'],
  [16, 'uptimeMs', 'int64'],
  [17, 'diskTotalBytes', 'int64'],
  [18, 'diskUsableBytes', 'int64'],
  [19, 'isLost', 'bool'],
  [20, 'hasDroppedBrokerRole', 'bool'],
  [21, 'hasSupersededDirectory', 'bool'],
  [22, 'offlineReplicas', 'int32'],
  [23, 'leaderlessPartitions', 'int32'],
]);

export interface DescribeNodesResponse {
  error: number;
  message: string;
  clusterId: string;
  /** sorted by id */
  nodes: NodeState[];
  /** a sentence; empty: no change of the voters has waited for long */
  voterChangeWaitsFor: string;
}
export const DescribeNodesResponse = message<DescribeNodesResponse>('DescribeNodesResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'clusterId', 'string'],
  [4, 'nodes', NodeState, 'repeated'],
  [5, 'voterChangeWaitsFor', 'string'],
]);

export interface ShownLosses {
  /** the last_copies of a preview */
  partitions: string[];
}
export const ShownLosses = message<ShownLosses>('ShownLosses', [
  [1, 'partitions', 'string', 'repeated'],
]);

export interface DecommissionNodesRequest {
  nodeIds: number[];
  /** node_ids are the nodes that stay */
  allExcept: boolean;
  validateOnly: boolean;
  /** The nodes whose last copies may be given up. It has no effect on a node that is running. */
  acceptDataLossOf: number[];
  /** with validate_only: assumes the consent for all the nodes that are down */
  acceptDataLoss: boolean;
  /** if set, the request is rejected if it would give up any other partition */
  shown?: ShownLosses | undefined;
}
export const DecommissionNodesRequest = message<DecommissionNodesRequest>('DecommissionNodesRequest', [
  [1, 'nodeIds', 'int32', 'repeated'],
  [2, 'allExcept', 'bool'],
  [3, 'validateOnly', 'bool'],
  [4, 'acceptDataLossOf', 'int32', 'repeated'],
  [5, 'acceptDataLoss', 'bool'],
  [6, 'shown', ShownLosses],
]);

export interface DecommissionedNode {
  id: number;
  isDown: boolean;
  isVoter: boolean;
  replicas: number;
  /** partitions, as topic-partition, that no remaining node can lead without losing records */
  lastCopies: string[];
}
export const DecommissionedNode = message<DecommissionedNode>('DecommissionedNode', [
  [1, 'id', 'int32'],
  [2, 'isDown', 'bool'],
  [3, 'isVoter', 'bool'],
  [4, 'replicas', 'int32'],
  [5, 'lastCopies', 'string', 'repeated'],
]);

export interface DecommissionNodesResponse {
  error: number;
  message: string;
  nodes: DecommissionedNode[];
  warnings: string[];
  /** false if the controller or the relaying broker runs version 0.1, which ignores `shown` */
  hasCheckedShown: boolean;
}
export const DecommissionNodesResponse = message<DecommissionNodesResponse>('DecommissionNodesResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'nodes', DecommissionedNode, 'repeated'],
  [4, 'warnings', 'string', 'repeated'],
  [5, 'hasCheckedShown', 'bool'],
]);

export interface RecommissionNodesRequest {
  nodeIds: number[];
  /** also admit the directories whose place another one has taken */
  superseded: boolean;
}
export const RecommissionNodesRequest = message<RecommissionNodesRequest>('RecommissionNodesRequest', [
  [1, 'nodeIds', 'int32', 'repeated'],
  [2, 'superseded', 'bool'],
]);

export interface RecommissionNodesResponse {
  error: number;
  message: string;
  /** the nodes that were drained, decommissioned or being decommissioned */
  changed: number[];
  /** false unless `superseded` has reached a controller that knows it */
  hasAdmittedSuperseded: boolean;
}
export const RecommissionNodesResponse = message<RecommissionNodesResponse>('RecommissionNodesResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'changed', 'int32', 'repeated'],
  [4, 'hasAdmittedSuperseded', 'bool'],
]);

export interface AlterMaintenanceRequest {
  nodeId: number;
  end: boolean;
  /** 0: one hour, or balancer.node.lost.ms with is_for_restart */
  durationMs: number;
  isForRestart: boolean;
}
export const AlterMaintenanceRequest = message<AlterMaintenanceRequest>('AlterMaintenanceRequest', [
  [1, 'nodeId', 'int32'],
  [2, 'end', 'bool'],
  [3, 'durationMs', 'int64'],
  [4, 'isForRestart', 'bool'],
]);

export interface AlterMaintenanceResponse {
  error: number;
  message: string;
  granted: boolean;
  restart?: RestartSafety | undefined;
}
export const AlterMaintenanceResponse = message<AlterMaintenanceResponse>('AlterMaintenanceResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'granted', 'bool'],
  [4, 'restart', RestartSafety],
]);

export interface DescribeBalancerRequest {
}
export const DescribeBalancerRequest = message<DescribeBalancerRequest>('DescribeBalancerRequest', [
]);

export interface RunningMove {
  topic: string;
  partition: number;
  /** decommission, lost, replication-factor, rack, disk or replica-count */
  reason: string;
  adding: number[];
  removing: number[];
  /** -1: unknown */
  bytesLeft: number;
  /** the decommission has been canceled, or the lost broker has returned */
  isReasonPast: boolean;
}
export const RunningMove = message<RunningMove>('RunningMove', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'reason', 'string'],
  [4, 'adding', 'int32', 'repeated'],
  [5, 'removing', 'int32', 'repeated'],
  [6, 'bytesLeft', 'int64'],
  [7, 'isReasonPast', 'bool'],
]);

export interface BalancerWait {
  /** that of a move, leader-count or leader-return */
  reason: string;
  /** those that the reason is about */
  brokers: number[];
  cause: string;
  /** the brokers that the cause is about */
  awaited: number[];
  /** 0: the wait does not depend on time */
  remainingMs: number;
  /** it cannot end unless an operator acts or a broker returns */
  isBlocked: boolean;
  partitionCount: number;
  /** the first 100, as topic-partition */
  partitions: string[];
}
export const BalancerWait = message<BalancerWait>('BalancerWait', [
  [1, 'reason', 'string'],
  [2, 'brokers', 'int32', 'repeated'],
  [3, 'cause', 'string'],
  [4, 'awaited', 'int32', 'repeated'],
  [5, 'remainingMs', 'int64'],
  [6, 'isBlocked', 'bool'],
  [7, 'partitionCount', 'int32'],
  [8, 'partitions', 'string', 'repeated'],
]);

export interface EndedMove {
  topic: string;
  partition: number;
  reason: string;
  adding: number[];
  removing: number[];
  /** false: canceled or replaced */
  isComplete: boolean;
  endedMsAgo: number;
}
export const EndedMove = message<EndedMove>('EndedMove', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'reason', 'string'],
  [4, 'adding', 'int32', 'repeated'],
  [5, 'removing', 'int32', 'repeated'],
  [6, 'isComplete', 'bool'],
  [7, 'endedMsAgo', 'int64'],
]);

export interface DescribeBalancerResponse {
  error: number;
  message: string;
  /** off, heal or full; inactive below level 1 of operations.version */
  mode: string;
  /** false until the first round of this controller has ended */
  isPlanned: boolean;
  /** the round considered all metadata records below this offset */
  plannedOffset: number;
  /** the offset after the last change of the metadata */
  changedOffset: number;
  /** how many partitions the round changes */
  changes: number;
  moves: RunningMove[];
  waits: BalancerWait[];
  bytesLeft: number;
  blockedPartitions: number;
  pinnedPartitions: number;
  /** the last 100 of this controller, newest first */
  endedMoves: EndedMove[];
}
export const DescribeBalancerResponse = message<DescribeBalancerResponse>('DescribeBalancerResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'mode', 'string'],
  [4, 'isPlanned', 'bool'],
  [5, 'plannedOffset', 'int64'],
  [6, 'changedOffset', 'int64'],
  [7, 'changes', 'int32'],
  [8, 'moves', RunningMove, 'repeated'],
  [9, 'waits', BalancerWait, 'repeated'],
  [10, 'bytesLeft', 'int64'],
  [11, 'blockedPartitions', 'int32'],
  [12, 'pinnedPartitions', 'int32'],
  [13, 'endedMoves', EndedMove, 'repeated'],
]);

export interface AlterBalancerRequest {
  /** topics */
  unpin: string[];
  /** the balancer moves nothing to these brokers */
  drain: number[];
  undrain: number[];
}
export const AlterBalancerRequest = message<AlterBalancerRequest>('AlterBalancerRequest', [
  [1, 'unpin', 'string', 'repeated'],
  [2, 'drain', 'int32', 'repeated'],
  [3, 'undrain', 'int32', 'repeated'],
]);

export interface AlterBalancerResponse {
  error: number;
  message: string;
  /** partitions */
  unpinned: number;
}
export const AlterBalancerResponse = message<AlterBalancerResponse>('AlterBalancerResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'unpinned', 'int32'],
]);

export interface ConsumedPartition {
  /** 16 bytes */
  topicId: Buffer;
  partition: number;
  /** as the worker knows it; the broker reports when it has another */
  leaderEpoch: number;
}
export const ConsumedPartition = message<ConsumedPartition>('ConsumedPartition', [
  [1, 'topicId', 'bytes'],
  [2, 'partition', 'int32'],
  [3, 'leaderEpoch', 'int32'],
]);

export interface ConsumedPartitions {
  partitions: ConsumedPartition[];
}
export const ConsumedPartitions = message<ConsumedPartitions>('ConsumedPartitions', [
  [1, 'partitions', ConsumedPartition, 'repeated'],
]);

/** Applies to every offset from first_offset to last_offset, or to none of them. */
export interface RecordAcknowledgement {
  topicId: Buffer;
  partition: number;
  firstOffset: number;
  lastOffset: number;
  /**
   * 0: the offsets have no records, 1: accept, 2: release, 3: reject, 4: renew the lock, 5: return without counting the
   * delivery.
   */
  type: number;
  /** this field and the next two repeat the delivery, so that they identify it to any leader */
  deliveryCount: number;
  stateId: string;
  recordLeaderEpoch: number;
  /** before a released record is delivered again; -1: the group's back-off */
  delayMs: number;
  /** for the dead letter; at most 1,000 characters are kept */
  reason: string;
}
export const RecordAcknowledgement = message<RecordAcknowledgement>('RecordAcknowledgement', [
  [1, 'topicId', 'bytes'],
  [2, 'partition', 'int32'],
  [3, 'firstOffset', 'int64'],
  [4, 'lastOffset', 'int64'],
  [5, 'type', 'int32'],
  [6, 'deliveryCount', 'int32'],
  [7, 'stateId', 'string'],
  [8, 'recordLeaderEpoch', 'int32'],
  [9, 'delayMs', 'int32'],
  [10, 'reason', 'string'],
]);

export interface ConsumeRequest {
  /** this field and the next three are read from the first message of a stream */
  group: string;
  memberId: string;
  /** increases with each stream of the member, and fences its older streams to this broker */
  stream: number;
  client?: ClientName | undefined;
  /** the broker responds with the same number; 0: no response is wanted */
  correlation: number;
  /** absent: unchanged */
  partitions?: ConsumedPartitions | undefined;
  /** The number of offsets that the broker may deliver on this stream in total, counted from its start. It may be lowered. */
  deliveryLimit: number;
  /** the broker must not deliver a suspect record now */
  holdsSuspect: boolean;
  /** A range of several offsets must not begin below the last offset of an earlier one of its partition. */
  acknowledgements: RecordAcknowledgement[];
  /** the worker can hold several suspect records, if they come in one response */
  takesSuspectSets: boolean;
}
export const ConsumeRequest = message<ConsumeRequest>('ConsumeRequest', [
  [1, 'group', 'string'],
  [2, 'memberId', 'string'],
  [3, 'stream', 'int64'],
  [4, 'client', ClientName],
  [5, 'correlation', 'int64'],
  [6, 'partitions', ConsumedPartitions],
  [7, 'deliveryLimit', 'int64'],
  [8, 'holdsSuspect', 'bool'],
  [9, 'acknowledgements', RecordAcknowledgement, 'repeated'],
  [10, 'takesSuspectSets', 'bool'],
]);

/** The group's settings, as far as a worker needs them. */
export interface QueueSettings {
  lockMs: number;
  mayRenew: boolean;
  deliveryCountLimit: number;
  /** empty: failed records are discarded */
  deadLetterTopic: string;
  backoffMs: number;
  backoffMaxMs: number;
  /** a decimal number; empty: not set */
  backoffJitter: string;
}
export const QueueSettings = message<QueueSettings>('QueueSettings', [
  [1, 'lockMs', 'int32'],
  [2, 'mayRenew', 'bool'],
  [3, 'deliveryCountLimit', 'int32'],
  [4, 'deadLetterTopic', 'string'],
  [5, 'backoffMs', 'int32'],
  [6, 'backoffMaxMs', 'int32'],
  [7, 'backoffJitter', 'string'],
]);

export interface DroppedPartition {
  topicId: Buffer;
  partition: number;
  error: number;
  /** -1: unknown */
  leader: number;
  leaderEpoch: number;
}
export const DroppedPartition = message<DroppedPartition>('DroppedPartition', [
  [1, 'topicId', 'bytes'],
  [2, 'partition', 'int32'],
  [3, 'error', 'int32'],
  [4, 'leader', 'int32'],
  [5, 'leaderEpoch', 'int32'],
]);

export interface AcquiredRange {
  firstOffset: number;
  lastOffset: number;
  deliveryCount: number;
  /**
   * Two deliveries of the record ended without an acknowledgement, so it may be what stops its workers. A worker should
   * hold such records of one response at a time.
   */
  suspect: boolean;
  /** the leader epoch in which the records were written */
  recordLeaderEpoch: number;
}
export const AcquiredRange = message<AcquiredRange>('AcquiredRange', [
  [1, 'firstOffset', 'int64'],
  [2, 'lastOffset', 'int64'],
  [3, 'deliveryCount', 'int32'],
  [4, 'suspect', 'bool'],
  [5, 'recordLeaderEpoch', 'int32'],
]);

export interface DeliveredRecords {
  topicId: Buffer;
  partition: number;
  stateId: string;
  /** in ascending order */
  acquired: AcquiredRange[];
  /** whole batches, which may hold records that were not acquired */
  records: Buffer;
}
export const DeliveredRecords = message<DeliveredRecords>('DeliveredRecords', [
  [1, 'topicId', 'bytes'],
  [2, 'partition', 'int32'],
  [3, 'stateId', 'string'],
  [4, 'acquired', AcquiredRange, 'repeated'],
  [5, 'records', 'bytes'],
]);

export interface ConsumeResponse {
  /** 0: a push */
  correlation: number;
  /** for the whole stream, which delivers nothing more */
  error: number;
  message: string;
  /** one for each acknowledgement of the request, in order */
  acknowledgementErrors: number[];
  /** in the first response, and whenever they have changed */
  settings?: QueueSettings | undefined;
  /** The broker delivers nothing more from these partitions until the worker lists them again. */
  dropped: DroppedPartition[];
  /** whether records were left over when the broker last looked for some */
  more: boolean;
  throttle?: Throttle | undefined;
  newestBroker?: NewestBroker | undefined;
  deliveries: DeliveredRecords[];
  /**
   * The listed partitions that deliver no new records, because too many wait for another attempt or a dead letter.
   * Absent: unchanged.
   */
  atWaitingLimit?: ConsumedPartitions | undefined;
}
export const ConsumeResponse = message<ConsumeResponse>('ConsumeResponse', [
  [1, 'correlation', 'int64'],
  [2, 'error', 'int32'],
  [3, 'message', 'string'],
  [4, 'acknowledgementErrors', 'int32', 'repeated'],
  [5, 'settings', QueueSettings],
  [6, 'dropped', DroppedPartition, 'repeated'],
  [7, 'more', 'bool'],
  [8, 'throttle', Throttle],
  [9, 'newestBroker', NewestBroker],
  [10, 'deliveries', DeliveredRecords, 'repeated'],
  [11, 'atWaitingLimit', ConsumedPartitions],
]);

export interface DescribeQueueRequest {
  group: string;
}
export const DescribeQueueRequest = message<DescribeQueueRequest>('DescribeQueueRequest', [
  [1, 'group', 'string'],
]);

/** Every offset below end_offset is finished, except for those that the counts include. */
export interface QueueProgress {
  topic: string;
  partition: number;
  /** the first unfinished offset */
  startOffset: number;
  /** the first offset that was never delivered */
  endOffset: number;
  /** may be delivered again now */
  available: number;
  acquired: number;
  delayed: number;
  /** have failed, and wait for their dead letters */
  archiving: number;
  /** a leader may still report the progress from before a reset, which has another id */
  stateId: string;
  /** how many of the available records have had too many lost deliveries to come with others */
  suspects: number;
}
export const QueueProgress = message<QueueProgress>('QueueProgress', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'startOffset', 'int64'],
  [4, 'endOffset', 'int64'],
  [5, 'available', 'int32'],
  [6, 'acquired', 'int32'],
  [7, 'delayed', 'int32'],
  [8, 'archiving', 'int32'],
  [9, 'stateId', 'string'],
  [10, 'suspects', 'int32'],
]);

export interface DescribeQueueResponse {
  error: number;
  message: string;
  settings?: QueueSettings | undefined;
  partitions: QueueProgress[];
}
export const DescribeQueueResponse = message<DescribeQueueResponse>('DescribeQueueResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'settings', QueueSettings],
  [4, 'partitions', QueueProgress, 'repeated'],
]);

export interface InflightRequest {
  group: string;
  partitions: TopicPartition[];
  /** for each partition, those held longest first */
  locksMax: number;
}
export const InflightRequest = message<InflightRequest>('InflightRequest', [
  [1, 'group', 'string'],
  [2, 'partitions', TopicPartition, 'repeated'],
  [3, 'locksMax', 'int32'],
]);

export interface RecordLock {
  offset: number;
  /** empty: reserved for the worker that held the record at the former leader */
  memberId: string;
  deliveryCount: number;
  heldMs: number;
}
export const RecordLock = message<RecordLock>('RecordLock', [
  [1, 'offset', 'int64'],
  [2, 'memberId', 'string'],
  [3, 'deliveryCount', 'int32'],
  [4, 'heldMs', 'int64'],
]);

export interface InflightPartition {
  topic: string;
  partition: number;
  error: number;
  logStartOffset: number;
  highWatermark: number;
  /** the last stable offset if the group reads committed records, else the high watermark */
  readableOffset: number;
  /** absent: no worker has used the partition at this leader */
  progress?: QueueProgress | undefined;
  /** why records are held back: coordinator, lock-limit, waiting-limit or open-transaction; or empty */
  stall: string;
  /** why dead letters cannot be written */
  deadLetterFault: string;
  locks: RecordLock[];
}
export const InflightPartition = message<InflightPartition>('InflightPartition', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'error', 'int32'],
  [4, 'logStartOffset', 'int64'],
  [5, 'highWatermark', 'int64'],
  [6, 'readableOffset', 'int64'],
  [7, 'progress', QueueProgress],
  [8, 'stall', 'string'],
  [9, 'deadLetterFault', 'string'],
  [10, 'locks', RecordLock, 'repeated'],
]);

export interface InflightResponse {
  /** in request order */
  partitions: InflightPartition[];
}
export const InflightResponse = message<InflightResponse>('InflightResponse', [
  [1, 'partitions', InflightPartition, 'repeated'],
]);

export interface QueueOffset {
  topic: string;
  partition: number;
  offset: number;
}
export const QueueOffset = message<QueueOffset>('QueueOffset', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'offset', 'int64'],
]);

export interface ResetQueueRequest {
  group: string;
  offsets: QueueOffset[];
  /** Sets only the partitions whose start is not settled yet. The group may then have members. */
  keepsStarts: boolean;
}
export const ResetQueueRequest = message<ResetQueueRequest>('ResetQueueRequest', [
  [1, 'group', 'string'],
  [2, 'offsets', QueueOffset, 'repeated'],
  [3, 'keepsStarts', 'bool'],
]);

export interface DeleteQueueOffsetsRequest {
  group: string;
  topics: string[];
  /** as in DeleteGroupsRequest */
  discardsDeadLetters: boolean;
}
export const DeleteQueueOffsetsRequest = message<DeleteQueueOffsetsRequest>('DeleteQueueOffsetsRequest', [
  [1, 'group', 'string'],
  [2, 'topics', 'string', 'repeated'],
  [3, 'discardsDeadLetters', 'bool'],
]);

export interface QueueResults {
  /** for the whole group */
  error: number;
  message: string;
  /** the partition is -1 for a whole topic */
  results: GroupOffsetResult[];
}
export const QueueResults = message<QueueResults>('QueueResults', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'results', GroupOffsetResult, 'repeated'],
]);

export interface DescribeStorageRequest {
  /** only the broker that serves the call reports */
  ownOnly: boolean;
}
export const DescribeStorageRequest = message<DescribeStorageRequest>('DescribeStorageRequest', [
  [1, 'ownOnly', 'bool'],
]);

export interface StalledUpload {
  topic: string;
  partition: number;
  reason: string;
}
export const StalledUpload = message<StalledUpload>('StalledUpload', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'reason', 'string'],
]);

export interface BrokerStorage {
  id: number;
  /** ok, failing, unconfigured (it has no store) or unknown (it does not respond) */
  state: string;
  url: string;
  /** why it is failing */
  problem: string;
  /** the last failed request, even if the store works again */
  lastError: string;
  lastErrorMsAgo: number;
  /** of closed segments that are due for upload, in the partitions that it leads */
  lagBytes: number;
  lagMs: number;
  /** at the present growth of what cannot be deleted locally; -1: that does not grow */
  diskFullInMs: number;
  /** at most 20 */
  stalled: StalledUpload[];
  /** a deletion since the broker started has left a delete marker */
  isVersioned: boolean;
}
export const BrokerStorage = message<BrokerStorage>('BrokerStorage', [
  [1, 'id', 'int32'],
  [2, 'state', 'string'],
  [3, 'url', 'string'],
  [4, 'problem', 'string'],
  [5, 'lastError', 'string'],
  [6, 'lastErrorMsAgo', 'int64'],
  [7, 'lagBytes', 'int64'],
  [8, 'lagMs', 'int64'],
  [9, 'diskFullInMs', 'int64'],
  [10, 'stalled', StalledUpload, 'repeated'],
  [11, 'isVersioned', 'bool'],
]);

export interface TieredTopic {
  name: string;
  remoteId: string;
  partitions: number;
  bytes: number;
}
export const TieredTopic = message<TieredTopic>('TieredTopic', [
  [1, 'name', 'string'],
  [2, 'remoteId', 'string'],
  [3, 'partitions', 'int32'],
  [4, 'bytes', 'int64'],
]);

export interface DescribeStorageResponse {
  error: number;
  message: string;
  brokers: BrokerStorage[];
  topics: TieredTopic[];
  /** the remote ids of deleted topics */
  pendingDeletions: string[];
  /** they have remote.storage.enable=true, but are not tiered */
  inactiveTopics: string[];
}
export const DescribeStorageResponse = message<DescribeStorageResponse>('DescribeStorageResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'brokers', BrokerStorage, 'repeated'],
  [4, 'topics', TieredTopic, 'repeated'],
  [5, 'pendingDeletions', 'string', 'repeated'],
  [6, 'inactiveTopics', 'string', 'repeated'],
]);

export interface ListStoredTopicsRequest {
}
export const ListStoredTopicsRequest = message<ListStoredTopicsRequest>('ListStoredTopicsRequest', [
]);

export interface StoredTopic {
  remoteId: string;
  /** empty if the prefix has no readable manifest */
  name: string;
  partitions: number;
  bytes: number;
  /** -1: it has no record */
  newestTimestamp: number;
  /** in this cluster: tiered, inherited (taken over), borrowed, deleting, or empty */
  use: string;
  /** the topic here that owns or borrows it */
  usedBy: string;
  /** the remote ids from which it was restored */
  continues: string[];
  /** of the cluster that wrote it */
  clusterId: string;
  /** the remote id of a later prefix of that topic that has all its records */
  supersededBy: string;
  /** all topics here that borrow it */
  borrowedBy: string[];
  /** its topic was deleted, but a drill, a recovery of the quorum or an interruption has kept the objects */
  isDeleted: boolean;
  /** the topic here that borrows it under the same name lacks some of its records */
  hasLaterRecords: boolean;
  /** of the cluster from which its topic was taken over, or empty */
  formerClusterId: string;
  /** it has manifests, and all that were found are corrupt */
  isDamaged: boolean;
  /** the prefixes that its topic has taken over; version 0.1 did not record them */
  inheritedIds: string[];
  /** the prefixes that its topic only reads from; version 0.1 did not record them */
  borrowedIds: string[];
  /** of the cluster that wrote each of inherited_ids, or empty if that was not recorded */
  inheritedClusterIds: string[];
}
export const StoredTopic = message<StoredTopic>('StoredTopic', [
  [1, 'remoteId', 'string'],
  [2, 'name', 'string'],
  [3, 'partitions', 'int32'],
  [4, 'bytes', 'int64'],
  [5, 'newestTimestamp', 'int64'],
  [6, 'use', 'string'],
  [7, 'usedBy', 'string'],
  [8, 'continues', 'string', 'repeated'],
  [9, 'clusterId', 'string'],
  [10, 'supersededBy', 'string'],
  [11, 'borrowedBy', 'string', 'repeated'],
  [12, 'isDeleted', 'bool'],
  [13, 'hasLaterRecords', 'bool'],
  [14, 'formerClusterId', 'string'],
  [15, 'isDamaged', 'bool'],
  [16, 'inheritedIds', 'string', 'repeated'],
  [17, 'borrowedIds', 'string', 'repeated'],
  [18, 'inheritedClusterIds', 'string', 'repeated'],
]);

export interface ListStoredTopicsResponse {
  error: number;
  message: string;
  topics: StoredTopic[];
}
export const ListStoredTopicsResponse = message<ListStoredTopicsResponse>('ListStoredTopicsResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'topics', StoredTopic, 'repeated'],
]);

export interface CheckStoredPartitionRequest {
  topic: string;
  partition: number;
  /** also downloads every object and verifies its checksums */
  full: boolean;
  /** 0, and then the next_offset of the last response */
  fromOffset: number;
}
export const CheckStoredPartitionRequest = message<CheckStoredPartitionRequest>('CheckStoredPartitionRequest', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'full', 'bool'],
  [4, 'fromOffset', 'int64'],
]);

export interface ObjectProblem {
  /** missing, corrupt, or orphan: no manifest names it */
  kind: string;
  key: string;
  detail: string;
}
export const ObjectProblem = message<ObjectProblem>('ObjectProblem', [
  [1, 'kind', 'string'],
  [2, 'key', 'string'],
  [3, 'detail', 'string'],
]);

export interface CheckStoredPartitionResponse {
  error: number;
  message: string;
  /** -1: done */
  nextOffset: number;
  /** checked by this call */
  segments: number;
  bytes: number;
  problems: ObjectProblem[];
}
export const CheckStoredPartitionResponse = message<CheckStoredPartitionResponse>('CheckStoredPartitionResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'nextOffset', 'int64'],
  [4, 'segments', 'int32'],
  [5, 'bytes', 'int64'],
  [6, 'problems', ObjectProblem, 'repeated'],
]);

export interface RestoreTopicRequest {
  remoteId: string;
  /** empty: the stored name */
  name: string;
  /** 0: the stored one */
  replicationFactor: number;
  /** the cluster that wrote the prefix is gone, so this one may delete in it */
  takeOver: boolean;
  /** a partition with missing objects keeps what is left of it */
  skipDamaged: boolean;
  validateOnly: boolean;
  requestId?: RequestId | undefined;
}
export const RestoreTopicRequest = message<RestoreTopicRequest>('RestoreTopicRequest', [
  [1, 'remoteId', 'string'],
  [2, 'name', 'string'],
  [3, 'replicationFactor', 'int32'],
  [4, 'takeOver', 'bool'],
  [5, 'skipDamaged', 'bool'],
  [6, 'validateOnly', 'bool'],
  [7, 'requestId', RequestId],
]);

export interface RestoredPartition {
  partition: number;
  startOffset: number;
  endOffset: number;
  bytes: number;
  /** before start_offset */
  skippedOffsets: number;
  /** what skip_damaged has passed over, or empty */
  damage: string;
}
export const RestoredPartition = message<RestoredPartition>('RestoredPartition', [
  [1, 'partition', 'int32'],
  [2, 'startOffset', 'int64'],
  [3, 'endOffset', 'int64'],
  [4, 'bytes', 'int64'],
  [5, 'skippedOffsets', 'int64'],
  [6, 'damage', 'string'],
]);

export interface RestoreTopicResponse {
  error: number;
  message: string;
  name: string;
  partitions: RestoredPartition[];
  /** the stored values of the retention settings, which are now unlimited */
  replacedConfigs: Map<string, string>;
  warnings: string[];
}
export const RestoreTopicResponse = message<RestoreTopicResponse>('RestoreTopicResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'name', 'string'],
  [4, 'partitions', RestoredPartition, 'repeated'],
  [5, 'replacedConfigs', 'string', 'map'],
  [6, 'warnings', 'string', 'repeated'],
]);

export interface PurgePrefixRequest {
  remoteId: string;
}
export const PurgePrefixRequest = message<PurgePrefixRequest>('PurgePrefixRequest', [
  [1, 'remoteId', 'string'],
]);

export interface PurgePrefixResponse {
  error: number;
  message: string;
  /** by this call */
  deleted: number;
  /** at least this many; 0: done */
  remaining: number;
  warnings: string[];
}
export const PurgePrefixResponse = message<PurgePrefixResponse>('PurgePrefixResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'deleted', 'int64'],
  [4, 'remaining', 'int64'],
  [5, 'warnings', 'string', 'repeated'],
]);

export interface AuthenticateRequest {
  /** in the first message: PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER */
  mechanism: string;
  token: Buffer;
}
export const AuthenticateRequest = message<AuthenticateRequest>('AuthenticateRequest', [
  [1, 'mechanism', 'string'],
  [2, 'token', 'bytes'],
]);

export interface AuthenticateResponse {
  token: Buffer;
  /** UNSUPPORTED_SASL_MECHANISM (33) or SASL_AUTHENTICATION_FAILED (58) */
  error: number;
  message: string;
  /** in the last response; 0: unlimited */
  sessionLifetimeMs: number;
}
export const AuthenticateResponse = message<AuthenticateResponse>('AuthenticateResponse', [
  [1, 'token', 'bytes'],
  [2, 'error', 'int32'],
  [3, 'message', 'string'],
  [4, 'sessionLifetimeMs', 'int64'],
]);

export interface TransactionOffset {
  topic: string;
  partition: number;
  /** of the next record to read */
  offset: number;
  /** of the previous record; 0 or omitted: unknown */
  leaderEpochPlusOne: number;
  /** UNKNOWN_TOPIC_ID (100) if that topic was deleted; empty: the topic that now has the name */
  topicId: Buffer;
}
export const TransactionOffset = message<TransactionOffset>('TransactionOffset', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'offset', 'int64'],
  [4, 'leaderEpochPlusOne', 'int32'],
  [5, 'topicId', 'bytes'],
]);

export interface CommitTransactionOffsetsRequest {
  transactionalId: string;
  producerId: number;
  producerEpoch: number;
  group: string;
  /** empty: the caller is not a member */
  memberId: string;
  memberEpoch: number;
  offsets: TransactionOffset[];
}
export const CommitTransactionOffsetsRequest = message<CommitTransactionOffsetsRequest>('CommitTransactionOffsetsRequest', [
  [1, 'transactionalId', 'string'],
  [2, 'producerId', 'int64'],
  [3, 'producerEpoch', 'int32'],
  [4, 'group', 'string'],
  [5, 'memberId', 'string'],
  [6, 'memberEpoch', 'int32'],
  [7, 'offsets', TransactionOffset, 'repeated'],
]);

export interface EndTransactionRequest {
  transactionalId: string;
  producerId: number;
  producerEpoch: number;
  commit: boolean;
}
export const EndTransactionRequest = message<EndTransactionRequest>('EndTransactionRequest', [
  [1, 'transactionalId', 'string'],
  [2, 'producerId', 'int64'],
  [3, 'producerEpoch', 'int32'],
  [4, 'commit', 'bool'],
]);

export interface EndTransactionResponse {
  error: number;
  /** the id and epoch for the next transaction */
  producerId: number;
  producerEpoch: number;
}
export const EndTransactionResponse = message<EndTransactionResponse>('EndTransactionResponse', [
  [1, 'error', 'int32'],
  [2, 'producerId', 'int64'],
  [3, 'producerEpoch', 'int32'],
]);

export interface ListTransactionsRequest {
  /** empty: all states */
  states: string[];
  producerIds: number[];
  /** only transactions that have been open for longer than this */
  longerThanMs: number;
}
export const ListTransactionsRequest = message<ListTransactionsRequest>('ListTransactionsRequest', [
  [1, 'states', 'string', 'repeated'],
  [2, 'producerIds', 'int64', 'repeated'],
  [3, 'longerThanMs', 'int64'],
]);

export interface ListedTransaction {
  transactionalId: string;
  producerId: number;
  state: string;
}
export const ListedTransaction = message<ListedTransaction>('ListedTransaction', [
  [1, 'transactionalId', 'string'],
  [2, 'producerId', 'int64'],
  [3, 'state', 'string'],
]);

export interface ListTransactionsResponse {
  error: number;
  transactions: ListedTransaction[];
  /** of __transaction_state; -1: it does not exist; 0: an older broker */
  partitionCount: number;
  /** those that this list covers */
  listedPartitions: number[];
  /** of each partition; -1: none */
  leaders: number[];
}
export const ListTransactionsResponse = message<ListTransactionsResponse>('ListTransactionsResponse', [
  [1, 'error', 'int32'],
  [2, 'transactions', ListedTransaction, 'repeated'],
  [3, 'partitionCount', 'int32'],
  [4, 'listedPartitions', 'int32', 'repeated'],
  [5, 'leaders', 'int32', 'repeated'],
]);

export interface DescribeTransactionsRequest {
  transactionalIds: string[];
}
export const DescribeTransactionsRequest = message<DescribeTransactionsRequest>('DescribeTransactionsRequest', [
  [1, 'transactionalIds', 'string', 'repeated'],
]);

export interface DescribedTransaction {
  transactionalId: string;
  /** TRANSACTIONAL_ID_NOT_FOUND (105) if the id does not exist */
  error: number;
  state: string;
  producerId: number;
  producerEpoch: number;
  timeoutMs: number;
  /** ms since 1970, -1: no transaction has started yet */
  startedAt: number;
  partitions: AssignedPartitions[];
}
export const DescribedTransaction = message<DescribedTransaction>('DescribedTransaction', [
  [1, 'transactionalId', 'string'],
  [2, 'error', 'int32'],
  [3, 'state', 'string'],
  [4, 'producerId', 'int64'],
  [5, 'producerEpoch', 'int32'],
  [6, 'timeoutMs', 'int32'],
  [7, 'startedAt', 'int64'],
  [8, 'partitions', AssignedPartitions, 'repeated'],
]);

export interface DescribeTransactionsResponse {
  /** in request order */
  transactions: DescribedTransaction[];
}
export const DescribeTransactionsResponse = message<DescribeTransactionsResponse>('DescribeTransactionsResponse', [
  [1, 'transactions', DescribedTransaction, 'repeated'],
]);

export interface OpenTransactionsRequest {
  partitions: TopicPartition[];
}
export const OpenTransactionsRequest = message<OpenTransactionsRequest>('OpenTransactionsRequest', [
  [1, 'partitions', TopicPartition, 'repeated'],
]);

export interface OpenTransaction {
  producerId: number;
  producerEpoch: number;
  coordinatorEpoch: number;
  startOffset: number;
  /** of its newest record, ms since 1970 */
  lastTimestamp: number;
}
export const OpenTransaction = message<OpenTransaction>('OpenTransaction', [
  [1, 'producerId', 'int64'],
  [2, 'producerEpoch', 'int32'],
  [3, 'coordinatorEpoch', 'int32'],
  [4, 'startOffset', 'int64'],
  [5, 'lastTimestamp', 'int64'],
]);

export interface PartitionTransactions {
  topic: string;
  partition: number;
  error: number;
  transactions: OpenTransaction[];
}
export const PartitionTransactions = message<PartitionTransactions>('PartitionTransactions', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'error', 'int32'],
  [4, 'transactions', OpenTransaction, 'repeated'],
]);

export interface OpenTransactionsResponse {
  /** in request order */
  partitions: PartitionTransactions[];
}
export const OpenTransactionsResponse = message<OpenTransactionsResponse>('OpenTransactionsResponse', [
  [1, 'partitions', PartitionTransactions, 'repeated'],
]);

export interface AbortHangingRequest {
  topic: string;
  partition: number;
  producerId: number;
  producerEpoch: number;
  coordinatorEpoch: number;
}
export const AbortHangingRequest = message<AbortHangingRequest>('AbortHangingRequest', [
  [1, 'topic', 'string'],
  [2, 'partition', 'int32'],
  [3, 'producerId', 'int64'],
  [4, 'producerEpoch', 'int32'],
  [5, 'coordinatorEpoch', 'int32'],
]);

export interface AbortHangingResponse {
  partitions: GroupOffsetResult[];
}
export const AbortHangingResponse = message<AbortHangingResponse>('AbortHangingResponse', [
  [1, 'partitions', GroupOffsetResult, 'repeated'],
]);

/** Describes and changes the cluster. Every call is unary, and any broker serves it unless stated otherwise. */
export const Admin = {
  /** Returns the brokers and the requested topics, which a client needs to find partition leaders. */
  Metadata: method('/moldau.client.v1.Admin/Metadata', 'unary', MetadataRequest, MetadataResponse),
  /** Responds once every new partition has a leader that serves requests. */
  CreateTopics: method('/moldau.client.v1.Admin/CreateTopics', 'unary', CreateTopicsRequest, TopicResults),
  DeleteTopics: method('/moldau.client.v1.Admin/DeleteTopics', 'unary', DeleteTopicsRequest, TopicResults),
  CreatePartitions: method('/moldau.client.v1.Admin/CreatePartitions', 'unary', CreatePartitionsRequest, TopicResults),
  /** Returns the first offset at or after a timestamp, or the start or end of the log. */
  ListOffsets: method('/moldau.client.v1.Admin/ListOffsets', 'unary', ListOffsetsRequest, ListOffsetsResponse),
  /** Advances the log start offset of partitions. Send it to their leader. */
  DeleteRecords: method('/moldau.client.v1.Admin/DeleteRecords', 'unary', DeleteRecordsRequest, DeleteRecordsResponse),
  DescribeConfigs: method('/moldau.client.v1.Admin/DescribeConfigs', 'unary', DescribeConfigsRequest, DescribeConfigsResponse),
  AlterConfigs: method('/moldau.client.v1.Admin/AlterConfigs', 'unary', AlterConfigsRequest, AlterConfigsResponse),
  DescribeQuorum: method('/moldau.client.v1.Admin/DescribeQuorum', 'unary', DescribeQuorumRequest, DescribeQuorumResponse),
  ElectLeaders: method('/moldau.client.v1.Admin/ElectLeaders', 'unary', ElectLeadersRequest, ElectLeadersResponse),
  /** Returns the leader's view of each replica. Send it to the partition's leader. */
  DescribeReplicas: method('/moldau.client.v1.Admin/DescribeReplicas', 'unary', DescribeReplicasRequest, DescribeReplicasResponse),
  /** Returns the log directories and disk space of the receiving broker. */
  DescribeLogDirs: method('/moldau.client.v1.Admin/DescribeLogDirs', 'unary', DescribeLogDirsRequest, DescribeLogDirsResponse),
  /** Starts to move a replica of the receiving broker to another of its log directories (KIP-113). */
  AlterReplicaLogDir: method('/moldau.client.v1.Admin/AlterReplicaLogDir', 'unary', AlterReplicaLogDirRequest, AlterReplicaLogDirResponse),
  /** The finalized feature levels (KIP-584). */
  DescribeFeatures: method('/moldau.client.v1.Admin/DescribeFeatures', 'unary', DescribeFeaturesRequest, DescribeFeaturesResponse),
  /**
   * Starts or cancels reassignments, and responds immediately. A reassignment completes when its new replicas are in
   * sync.
   */
  AlterPartitionReassignments: method('/moldau.client.v1.Admin/AlterPartitionReassignments', 'unary', AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponse),
  /** Lists the reassignments in progress. */
  ListPartitionReassignments: method('/moldau.client.v1.Admin/ListPartitionReassignments', 'unary', ListPartitionReassignmentsRequest, ListPartitionReassignmentsResponse),
  /** Lists the ACLs that match a filter. */
  DescribeAcls: method('/moldau.client.v1.Admin/DescribeAcls', 'unary', DescribeAclsRequest, AccessEntries),
  /** Returns one result per ACL, in request order. Creating an existing ACL succeeds. */
  CreateAcls: method('/moldau.client.v1.Admin/CreateAcls', 'unary', CreateAclsRequest, ChangeResults),
  /** Deletes all ACLs that match the filters. An empty filter matches every ACL. */
  DeleteAcls: method('/moldau.client.v1.Admin/DeleteAcls', 'unary', DeleteAclsRequest, DeleteAclsResponse),
  /** Returns whether a principal may perform an operation, and why. */
  ExplainAccess: method('/moldau.client.v1.Admin/ExplainAccess', 'unary', ExplainAccessRequest, ExplainAccessResponse),
  /** Returns whether the caller itself may perform an operation. It needs no permission, and reveals no ACL. */
  CheckOwnAccess: method('/moldau.client.v1.Admin/CheckOwnAccess', 'unary', CheckOwnAccessRequest, CheckOwnAccessResponse),
  /** Lists the users that have a SCRAM credential. It never returns a salt or a key. */
  DescribeUsers: method('/moldau.client.v1.Admin/DescribeUsers', 'unary', DescribeUsersRequest, DescribeUsersResponse),
  /** Atomically sets or removes the credentials of one user. */
  AlterUser: method('/moldau.client.v1.Admin/AlterUser', 'unary', AlterUserRequest, ChangeResult),
  /** Adds or removes entries of the setting role.members, and keeps the others. */
  AlterRoles: method('/moldau.client.v1.Admin/AlterRoles', 'unary', AlterRolesRequest, ChangeResult),
  DescribeQuotas: method('/moldau.client.v1.Admin/DescribeQuotas', 'unary', DescribeQuotasRequest, DescribeQuotasResponse),
  /** Atomically sets and removes the quotas of one entity. */
  AlterQuotas: method('/moldau.client.v1.Admin/AlterQuotas', 'unary', AlterQuotasRequest, ChangeResult),
  /** Returns the 1,000 quota accounts of the receiving broker that are closest to their limits. */
  DescribeQuotaUse: method('/moldau.client.v1.Admin/DescribeQuotaUse', 'unary', DescribeQuotasRequest, DescribeQuotaUseResponse),
};

/** Produces and fetches whole Kafka record batches (magic 2). The responses on a stream may arrive in any order. */
export const Data = {
  Produce: method('/moldau.client.v1.Data/Produce', 'stream', ProduceRequest, ProduceResponse),
  Fetch: method('/moldau.client.v1.Data/Fetch', 'stream', FetchRequest, FetchResponse),
  /** Allocates the id of an idempotent producer, or the id and epoch of a transactional one (KIP-98). */
  InitProducerId: method('/moldau.client.v1.Data/InitProducerId', 'unary', InitProducerIdRequest, InitProducerIdResponse),
};

/** Lets `moldau doctor` see the nodes as they see each other, without access to their peer ports. */
export const Diagnostics = {
  /**
   * Collects a report from every node that the receiving broker knows. It needs Describe on the cluster, and with
   * `for_bundle` Alter, because the logs and the metadata name all topics, groups and principals.
   */
  Survey: method('/moldau.client.v1.Diagnostics/Survey', 'unary', SurveyRequest, SurveyResponse),
};

/**
 * Manages classic and KIP-848 consumer groups. Send a call to the group's coordinator. Other brokers return
 * NOT_COORDINATOR (16).
 */
export const Groups = {
  /** Returns the coordinator of each group or transactional id, whether or not it exists. Any broker serves this call. */
  FindCoordinators: method('/moldau.client.v1.Groups/FindCoordinators', 'unary', FindCoordinatorsRequest, FindCoordinatorsResponse),
  /** Lists the groups that the receiving broker coordinates. */
  List: method('/moldau.client.v1.Groups/List', 'unary', ListGroupsRequest, ListGroupsResponse),
  Describe: method('/moldau.client.v1.Groups/Describe', 'unary', DescribeGroupsRequest, DescribeGroupsResponse),
  /** Returns committed offsets. A group without offsets is not an error. */
  FetchOffsets: method('/moldau.client.v1.Groups/FetchOffsets', 'unary', FetchOffsetsRequest, FetchOffsetsResponse),
  /** Commits offsets for an empty group, and creates the group if it does not exist. */
  CommitOffsets: method('/moldau.client.v1.Groups/CommitOffsets', 'unary', CommitOffsetsRequest, GroupOffsetResults),
  /** Deletes groups that have no members, and their offsets. */
  Delete: method('/moldau.client.v1.Groups/Delete', 'unary', DeleteGroupsRequest, DeleteGroupsResponse),
  /** Deletes committed offsets of topics that no member subscribes to. */
  DeleteOffsets: method('/moldau.client.v1.Groups/DeleteOffsets', 'unary', DeleteOffsetsRequest, GroupOffsetResults),
};

/**
 * Consumer group membership (KIP-848). Send these calls to the group's coordinator, which Groups.FindCoordinators
 * returns.
 */
export const Membership = {
  /**
   * One stream for the lifetime of a member. The coordinator pushes new assignments. If the stream breaks, the member
   * is removed unless it opens another within group.consumer.stream.grace.ms. On that stream, commits wait
   * until the member has followed a successful response with a heartbeat.
   */
  Member: method('/moldau.client.v1.Membership/Member', 'stream', MemberRequest, MemberResponse),
  /** Returns the group's committed offsets. */
  Committed: method('/moldau.client.v1.Membership/Committed', 'unary', CommittedRequest, CommittedResponse),
  /**
   * Restarts the retention of committed offsets, for a consumer that is not a member. It needs the permissions of a
   * commit, but changes no offset: it skips one that differs from the request's, or is pending in a transaction.
   */
  RenewOffsets: method('/moldau.client.v1.Membership/RenewOffsets', 'unary', RenewOffsetsRequest, RenewOffsetsResponse),
};

/**
 * Manages mirrors, which copy topics from another cluster, the source, and keep their offsets. Any broker serves a call.
 * DescribeMirrors needs Describe on the cluster, and the other methods need Alter.
 */
export const Mirrors = {
  /** Connects to every broker of the source, creates the mirror, and adds the topics that match. */
  CreateMirror: method('/moldau.client.v1.Mirrors/CreateMirror', 'unary', MirrorChangeRequest, MirrorPlanResponse),
  /** Changes the named options, adds the topics that match now, and encrypts the credentials with the newest key. */
  AlterMirror: method('/moldau.client.v1.Mirrors/AlterMirror', 'unary', MirrorChangeRequest, MirrorPlanResponse),
  /** Deletes a mirror whose topics are all promoted or deleted. */
  DeleteMirror: method('/moldau.client.v1.Mirrors/DeleteMirror', 'unary', DeleteMirrorRequest, DeleteMirrorResponse),
  /** Reports what the partition leaders and group coordinators know. Only group_sync_id contacts the source. */
  DescribeMirrors: method('/moldau.client.v1.Mirrors/DescribeMirrors', 'unary', DescribeMirrorsRequest, DescribeMirrorsResponse),
  /** Pauses or resumes topics, or makes them writable without any check. */
  AlterMirrorTopics: method('/moldau.client.v1.Mirrors/AlterMirrorTopics', 'unary', AlterMirrorTopicsRequest, AlterMirrorTopicsResponse),
  /** Checks whether topics have all of the source's records and group offsets. If so, it can make them writable. */
  PromoteMirrorTopics: method('/moldau.client.v1.Mirrors/PromoteMirrorTopics', 'unary', PromoteMirrorTopicsRequest, PromoteMirrorTopicsResponse),
  /** Compares a partition with the source for about a second. Repeat the request until it is done. */
  VerifyMirrorPartition: method('/moldau.client.v1.Mirrors/VerifyMirrorPartition', 'unary', VerifyMirrorPartitionRequest, VerifyMirrorPartitionResponse),
  /** Finds the end of the prefix that a diverged partition shares with the source, and can discard all later records. */
  ResyncMirrorPartition: method('/moldau.client.v1.Mirrors/ResyncMirrorPartition', 'unary', ResyncMirrorPartitionRequest, ResyncMirrorPartitionResponse),
  /** Lists the source's ACLs for the mirrored topics and groups, with the names that they have here. */
  DescribeSourceAcls: method('/moldau.client.v1.Mirrors/DescribeSourceAcls', 'unary', DescribeSourceAclsRequest, DescribeSourceAclsResponse),
};

/**
 * States goals for the cluster, and reports the progress towards them. Any broker relays a call to the active controller.
 * A method whose name begins with Describe needs Describe on the cluster, and the others need Alter. Every call is
 * idempotent.
 */
export const Operations = {
  /** Lists all brokers and controllers, with their goals and whether they can be restarted safely. */
  DescribeNodes: method('/moldau.client.v1.Operations/DescribeNodes', 'unary', DescribeNodesRequest, DescribeNodesResponse),
  /** Starts to remove nodes for good, and responds immediately. It applies to all the nodes or to none. */
  DecommissionNodes: method('/moldau.client.v1.Operations/DecommissionNodes', 'unary', DecommissionNodesRequest, DecommissionNodesResponse),
  /** Cancels a decommission, or admits a decommissioned node again. */
  RecommissionNodes: method('/moldau.client.v1.Operations/RecommissionNodes', 'unary', RecommissionNodesRequest, RecommissionNodesResponse),
  /** Requests or ends the maintenance of a node, and responds immediately. The request waits until stopping is safe. */
  AlterMaintenance: method('/moldau.client.v1.Operations/AlterMaintenance', 'unary', AlterMaintenanceRequest, AlterMaintenanceResponse),
  /** Reports what the balancer moves and what it waits for. */
  DescribeBalancer: method('/moldau.client.v1.Operations/DescribeBalancer', 'unary', DescribeBalancerRequest, DescribeBalancerResponse),
  /** Changes which partitions the balancer may move, and to which brokers. */
  AlterBalancer: method('/moldau.client.v1.Operations/AlterBalancer', 'unary', AlterBalancerRequest, AlterBalancerResponse),
};

/** Share groups (KIP-932). Workers read the same partitions, and acknowledge each record on its own. */
export const Queues = {
  /**
   * Like Membership.Member, for a share group. Every member is assigned all partitions of its topics. Instance ids,
   * patterns, owned partitions and commits do not apply. Send it to the group's coordinator.
   */
  Member: method('/moldau.client.v1.Queues/Member', 'stream', MemberRequest, MemberResponse),
  /**
   * One stream to each leader, on which the leader pushes records and the worker acknowledges them. If the stream
   * breaks, its locks expire after group.consumer.stream.grace.ms unless the worker renews them on another stream.
   */
  Consume: method('/moldau.client.v1.Queues/Consume', 'stream', ConsumeRequest, ConsumeResponse),
  /** Returns the stored progress of a group. Send it to the group's coordinator. */
  Describe: method('/moldau.client.v1.Queues/Describe', 'unary', DescribeQueueRequest, DescribeQueueResponse),
  /** Returns the locks of a group in partitions that the receiving broker leads. */
  Inflight: method('/moldau.client.v1.Queues/Inflight', 'unary', InflightRequest, InflightResponse),
  /** Replaces the progress of an empty group, and creates the group if it does not exist. Send it to the coordinator. */
  Reset: method('/moldau.client.v1.Queues/Reset', 'unary', ResetQueueRequest, QueueResults),
  /** Deletes the progress of an empty group in topics. Send it to the coordinator. */
  DeleteOffsets: method('/moldau.client.v1.Queues/DeleteOffsets', 'unary', DeleteQueueOffsetsRequest, QueueResults),
};

/**
 * Inspects the object store of tiered topics, and restores topics from it. Any broker serves a call. RestoreTopic and
 * PurgePrefix need Alter on the cluster, and the other methods need Describe. A remote id names the prefix of a topic.
 */
export const RemoteStorage = {
  /** Reports whether each broker reaches the store, and what it has yet to upload. */
  DescribeStorage: method('/moldau.client.v1.RemoteStorage/DescribeStorage', 'unary', DescribeStorageRequest, DescribeStorageResponse),
  /** Lists the topics in the store, whichever cluster wrote them. */
  ListStoredTopics: method('/moldau.client.v1.RemoteStorage/ListStoredTopics', 'unary', ListStoredTopicsRequest, ListStoredTopicsResponse),
  /** Compares the manifest of a partition with the objects in the store. Repeat the request until it is done. */
  CheckStoredPartition: method('/moldau.client.v1.RemoteStorage/CheckStoredPartition', 'unary', CheckStoredPartitionRequest, CheckStoredPartitionResponse),
  /** Creates a topic from the objects of a prefix. It copies no records. */
  RestoreTopic: method('/moldau.client.v1.RemoteStorage/RestoreTopic', 'unary', RestoreTopicRequest, RestoreTopicResponse),
  /** Deletes objects of a prefix that this cluster does not use. Repeat the request until none remain. */
  PurgePrefix: method('/moldau.client.v1.RemoteStorage/PurgePrefix', 'unary', PurgePrefixRequest, PurgePrefixResponse),
};

/**
 * SASL authentication. On a SASL listener, every other method fails with UNAUTHENTICATED until the connection has
 * authenticated here, unless the call has `authorization` metadata (docs/security/authentication.md). Other listeners
 * do not have this service.
 */
export const Session = {
  /**
   * One SASL exchange. Client and node alternate tokens, as in Kafka's SaslAuthenticate, until the node ends the call.
   * A connection runs one exchange at a time, and reauthenticates before its session expires. Messages must not be
   * compressed.
   */
  Authenticate: method('/moldau.client.v1.Session/Authenticate', 'stream', AuthenticateRequest, AuthenticateResponse),
};

/**
 * Transactions (KIP-98, KIP-890). A producer calls Data.InitProducerId on the coordinator of its transactional id,
 * which Groups.FindCoordinators returns. Other brokers return NOT_COORDINATOR (16). A partition joins a transaction
 * with its first records.
 */
export const Transactions = {
  /** Commits a group's offsets as part of a transaction. Send it to the group's coordinator. */
  CommitOffsets: method('/moldau.client.v1.Transactions/CommitOffsets', 'unary', CommitTransactionOffsetsRequest, GroupOffsetResults),
  /** Commits or aborts. Each end bumps the producer epoch, so the request can be retried safely. */
  End: method('/moldau.client.v1.Transactions/End', 'unary', EndTransactionRequest, EndTransactionResponse),
  /** Lists the transactions that the receiving broker coordinates. */
  List: method('/moldau.client.v1.Transactions/List', 'unary', ListTransactionsRequest, ListTransactionsResponse),
  Describe: method('/moldau.client.v1.Transactions/Describe', 'unary', DescribeTransactionsRequest, DescribeTransactionsResponse),
  /** Lists the open transactions in partitions that the receiving broker leads. */
  Open: method('/moldau.client.v1.Transactions/Open', 'unary', OpenTransactionsRequest, OpenTransactionsResponse),
  /**
   * Aborts a hanging transaction, which no coordinator knows, in one partition. End other transactions at their
   * coordinator.
   */
  AbortHanging: method('/moldau.client.v1.Transactions/AbortHanging', 'unary', AbortHangingRequest, AbortHangingResponse),
};
