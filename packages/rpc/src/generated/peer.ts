// Generated from protos/moldau/peer/v1 by scripts/generate.js; change it there.
import { message } from '../compiled-codec.ts';
import { method } from '../method.ts';

export interface WantedHandover {
  topicId: Buffer;
  partition: number;
  leaderEpoch: number;
  /** the leader starts once it knows this state */
  partitionEpoch: number;
  /** in order of preference */
  successors: number[];
  /** the leader is shutting down, so the change cannot be put off */
  isLeaving: boolean;
}
export const WantedHandover = message<WantedHandover>('WantedHandover', [
  [1, 'topicId', 'bytes'],
  [2, 'partition', 'int32'],
  [3, 'leaderEpoch', 'int32'],
  [4, 'partitionEpoch', 'int32'],
  [5, 'successors', 'int32', 'repeated'],
  [6, 'isLeaving', 'bool'],
]);

export interface HandOverRequest {
  partitions: WantedHandover[];
  /** leader.handover.timeout.ms */
  timeoutMs: number;
}
export const HandOverRequest = message<HandOverRequest>('HandOverRequest', [
  [1, 'partitions', WantedHandover, 'repeated'],
  [2, 'timeoutMs', 'int32'],
]);

export interface HandOverResponse {
}
export const HandOverResponse = message<HandOverResponse>('HandOverResponse', [
]);

export interface Forwarded {
  /** the path: /moldau.client.v1.Admin/Metadata */
  method: string;
  principal: string;
  roles: string[];
  /** host:port */
  clientHost: string;
}
export const Forwarded = message<Forwarded>('Forwarded', [
  [1, 'method', 'string'],
  [2, 'principal', 'string'],
  [3, 'roles', 'string', 'repeated'],
  [4, 'clientHost', 'string'],
]);

export interface AskRequest {
  apiKey: number;
  apiVersion: number;
  /** without a header */
  request: Buffer;
}
export const AskRequest = message<AskRequest>('AskRequest', [
  [1, 'apiKey', 'int32'],
  [2, 'apiVersion', 'int32'],
  [3, 'request', 'bytes'],
]);

export interface AskResponse {
  response: Buffer;
}
export const AskResponse = message<AskResponse>('AskResponse', [
  [1, 'response', 'bytes'],
]);

export interface ClientsRequest {
}
export const ClientsRequest = message<ClientsRequest>('ClientsRequest', [
]);

export interface Client {
  connection: number;
  principal: string;
  address: string;
  clientId: string;
  software: string;
  listener: string;
  /** kafka, grpc */
  protocol: string;
  requests: number;
}
export const Client = message<Client>('Client', [
  [1, 'connection', 'int64'],
  [2, 'principal', 'string'],
  [3, 'address', 'string'],
  [4, 'clientId', 'string'],
  [5, 'software', 'string'],
  [6, 'listener', 'string'],
  [7, 'protocol', 'string'],
  [8, 'requests', 'int64'],
]);

export interface ClientsResponse {
  clients: Client[];
  /** monotonic time, for computing rates */
  nowMs: number;
}
export const ClientsResponse = message<ClientsResponse>('ClientsResponse', [
  [1, 'clients', Client, 'repeated'],
  [2, 'nowMs', 'int64'],
]);

export interface AuditRequest {
  count: number;
}
export const AuditRequest = message<AuditRequest>('AuditRequest', [
  [1, 'count', 'int32'],
]);

export interface AuditLine {
  at: number;
  text: string;
  /** occurrences within one second */
  count: number;
}
export const AuditLine = message<AuditLine>('AuditLine', [
  [1, 'at', 'int64'],
  [2, 'text', 'string'],
  [3, 'count', 'int32'],
]);

export interface AuditResponse {
  /** the newest first */
  lines: AuditLine[];
}
export const AuditResponse = message<AuditResponse>('AuditResponse', [
  [1, 'lines', AuditLine, 'repeated'],
]);

export interface PingRequest {
}
export const PingRequest = message<PingRequest>('PingRequest', [
]);

export interface PingResponse {
}
export const PingResponse = message<PingResponse>('PingResponse', [
]);

export interface WatchedPartition {
  topicId: Buffer;
  partition: number;
}
export const WatchedPartition = message<WatchedPartition>('WatchedPartition', [
  [1, 'topicId', 'bytes'],
  [2, 'partition', 'int32'],
]);

export interface WatchRequest {
  /** 1,000 at most */
  partitions: WatchedPartition[];
  /** the minimum interval between responses; at least 20 */
  pauseMs: number;
}
export const WatchRequest = message<WatchRequest>('WatchRequest', [
  [1, 'partitions', WatchedPartition, 'repeated'],
  [2, 'pauseMs', 'int32'],
]);

export interface WatchedEpoch {
  epoch: number;
  startOffset: number;
}
export const WatchedEpoch = message<WatchedEpoch>('WatchedEpoch', [
  [1, 'epoch', 'int32'],
  [2, 'startOffset', 'int64'],
]);

/** A replica's own view of its state. */
export interface WatchedReplica {
  /** the index of its partition in the request */
  place: number;
  /** leader, follower or offline */
  role: string;
  leaderEpoch: number;
  /** the last 32, oldest first */
  epochs: WatchedEpoch[];
  logStartOffset: number;
  flushedOffset: number;
  writtenOffset: number;
  logEndOffset: number;
  highWatermark: number;
}
export const WatchedReplica = message<WatchedReplica>('WatchedReplica', [
  [1, 'place', 'int32'],
  [2, 'role', 'string'],
  [3, 'leaderEpoch', 'int32'],
  [4, 'epochs', WatchedEpoch, 'repeated'],
  [5, 'logStartOffset', 'int64'],
  [6, 'flushedOffset', 'int64'],
  [7, 'writtenOffset', 'int64'],
  [8, 'logEndOffset', 'int64'],
  [9, 'highWatermark', 'int64'],
]);

/** A node's own view of its state in the metadata quorum. */
export interface WatchedMember {
  /** unattached, follower, prospective, candidate, leader or resigned */
  role: string;
  isVoter: boolean;
  epoch: number;
  /** -1: unknown */
  leader: number;
  /** in this epoch; -1: has not voted */
  votedFor: number;
  logEndOffset: number;
  highWatermark: number;
}
export const WatchedMember = message<WatchedMember>('WatchedMember', [
  [1, 'role', 'string'],
  [2, 'isVoter', 'bool'],
  [3, 'epoch', 'int32'],
  [4, 'leader', 'int32'],
  [5, 'votedFor', 'int32'],
  [6, 'logEndOffset', 'int64'],
  [7, 'highWatermark', 'int64'],
]);

export interface WatchResponse {
  /** the replicas of the requested partitions that this node hosts */
  replicas: WatchedReplica[];
  member?: WatchedMember | undefined;
}
export const WatchResponse = message<WatchResponse>('WatchResponse', [
  [1, 'replicas', WatchedReplica, 'repeated'],
  [2, 'member', WatchedMember],
]);

export interface Endpoint {
  /** listener name: CLIENT, PEER, … */
  name: string;
  host: string;
  port: number;
  securityProtocol: string;
}
export const Endpoint = message<Endpoint>('Endpoint', [
  [1, 'name', 'string'],
  [2, 'host', 'string'],
  [3, 'port', 'int32'],
  [4, 'securityProtocol', 'string'],
]);

/** The levels of a feature that a broker supports (KIP-584). */
export interface FeatureRange {
  name: string;
  min: number;
  max: number;
}
export const FeatureRange = message<FeatureRange>('FeatureRange', [
  [1, 'name', 'string'],
  [2, 'min', 'int32'],
  [3, 'max', 'int32'],
]);

export interface TopicPartitions {
  topicId: Buffer;
  partitions: number[];
}
export const TopicPartitions = message<TopicPartitions>('TopicPartitions', [
  [1, 'topicId', 'bytes'],
  [2, 'partitions', 'int32', 'repeated'],
]);

export interface RegisterBrokerRequest {
  clusterId: string;
  brokerId: number;
  incarnationId: Buffer;
  directoryId: Buffer;
  endpoints: Endpoint[];
  /** empty: none */
  rack: string;
  /** the epoch at the last clean shutdown; -1: the last shutdown was unclean */
  previousBrokerEpoch: number;
  /** replicas whose directory is missing, or corrupt below the recovery point */
  lost: TopicPartitions[];
  /** empty for a version that cannot read compacted logs */
  features: FeatureRange[];
  /** the broker's own settings cordon all its log directories (KIP-1066) */
  cordoned: boolean;
  /** the broker's history (R24), as in Raft's messages; empty: the broker does not support quorum ids */
  quorumId: string;
  /** replicas whose log directory has failed or is missing */
  offline: TopicPartitions[];
  /** the paths of the directories for replicas; empty: it has only its home directory */
  logDirs: string[];
  /** it has remote.log.storage.url */
  hasObjectStore: boolean;
  /** replicas that count as lost if another one has all committed records; an older controller ignores them */
  corrupt: TopicPartitions[];
}
export const RegisterBrokerRequest = message<RegisterBrokerRequest>('RegisterBrokerRequest', [
  [1, 'clusterId', 'string'],
  [2, 'brokerId', 'int32'],
  [3, 'incarnationId', 'bytes'],
  [4, 'directoryId', 'bytes'],
  [5, 'endpoints', Endpoint, 'repeated'],
  [6, 'rack', 'string'],
  [7, 'previousBrokerEpoch', 'int64'],
  [8, 'lost', TopicPartitions, 'repeated'],
  [9, 'features', FeatureRange, 'repeated'],
  [10, 'cordoned', 'bool'],
  [11, 'quorumId', 'string'],
  [12, 'offline', TopicPartitions, 'repeated'],
  [13, 'logDirs', 'string', 'repeated'],
  [14, 'hasObjectStore', 'bool'],
  [15, 'corrupt', TopicPartitions, 'repeated'],
]);

export interface RegisterBrokerResponse {
  error: number;
  message: string;
  /** with NOT_CONTROLLER: the active controller, -1: unknown */
  leaderId: number;
  /** offset of the registration record */
  brokerEpoch: number;
}
export const RegisterBrokerResponse = message<RegisterBrokerResponse>('RegisterBrokerResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'leaderId', 'int32'],
  [4, 'brokerEpoch', 'int64'],
]);

export interface ReplicaPosition {
  topicId: Buffer;
  partition: number;
  /** epoch of the record before flushed_offset */
  lastEpoch: number;
  flushedOffset: number;
}
export const ReplicaPosition = message<ReplicaPosition>('ReplicaPosition', [
  [1, 'topicId', 'bytes'],
  [2, 'partition', 'int32'],
  [3, 'lastEpoch', 'int32'],
  [4, 'flushedOffset', 'int64'],
]);

export interface TopicSizes {
  topicId: Buffer;
  partitions: number[];
  /** one for each entry of partitions */
  bytes: number[];
}
export const TopicSizes = message<TopicSizes>('TopicSizes', [
  [1, 'topicId', 'bytes'],
  [2, 'partitions', 'int32', 'repeated'],
  [3, 'bytes', 'int64', 'repeated'],
]);

export interface DirectorySizes {
  totalBytes: number;
  usableBytes: number;
  deletedBytes: number;
  takesReplicas: boolean;
  /** the balancer's next copy may go here */
  takesNextMove: boolean;
  /** its replicas that are not in sync */
  copies: TopicSizes[];
}
export const DirectorySizes = message<DirectorySizes>('DirectorySizes', [
  [1, 'totalBytes', 'int64'],
  [2, 'usableBytes', 'int64'],
  [3, 'deletedBytes', 'int64'],
  [4, 'takesReplicas', 'bool'],
  [5, 'takesNextMove', 'bool'],
  [6, 'copies', TopicSizes, 'repeated'],
]);

export interface SizeReport {
  /** of the disk; -1: unknown */
  totalBytes: number;
  usableBytes: number;
  /** deleted replicas whose files are still on the disk */
  deletedBytes: number;
  /** omits empty replicas */
  topics: TopicSizes[];
  /** the working log directories of a broker that has several */
  directories: DirectorySizes[];
}
export const SizeReport = message<SizeReport>('SizeReport', [
  [1, 'totalBytes', 'int64'],
  [2, 'usableBytes', 'int64'],
  [3, 'deletedBytes', 'int64'],
  [4, 'topics', TopicSizes, 'repeated'],
  [5, 'directories', DirectorySizes, 'repeated'],
]);

export interface HeartbeatRequest {
  brokerId: number;
  brokerEpoch: number;
  /** the end offset of the metadata that the broker has applied */
  metadataOffset: number;
  wantFence: boolean;
  wantShutDown: boolean;
  /** its disk is stalled, so its leaderships should move (L3) */
  wantRelieved: boolean;
  /** the responses to positions_wanted */
  positions: ReplicaPosition[];
  /** the response to sizes_wanted */
  sizes?: SizeReport | undefined;
  /** replicas whose log directory has failed, until the metadata shows them as offline */
  offline: TopicPartitions[];
  /** with want_relieved: the leaderships that should move; empty: all */
  stalled: TopicPartitions[];
  /** it has several log directories, and needs log.dirs.version raised to use them */
  wantLogDirs: boolean;
  /** with want_shut_down: a successor has come closer or taken over since the last heartbeat */
  handoversProgress: boolean;
  /** a call to one of its disks, or a wait for space, has lasted for 10 s */
  hasStalledDisk: boolean;
  /** the list settings in its file that can change at run time, such as role.members */
  staticLists: Map<string, string>;
}
export const HeartbeatRequest = message<HeartbeatRequest>('HeartbeatRequest', [
  [1, 'brokerId', 'int32'],
  [2, 'brokerEpoch', 'int64'],
  [3, 'metadataOffset', 'int64'],
  [4, 'wantFence', 'bool'],
  [5, 'wantShutDown', 'bool'],
  [6, 'wantRelieved', 'bool'],
  [7, 'positions', ReplicaPosition, 'repeated'],
  [8, 'sizes', SizeReport],
  [9, 'offline', TopicPartitions, 'repeated'],
  [10, 'stalled', TopicPartitions, 'repeated'],
  [11, 'wantLogDirs', 'bool'],
  [12, 'handoversProgress', 'bool'],
  [13, 'hasStalledDisk', 'bool'],
  [14, 'staticLists', 'string', 'map'],
]);

export interface HeartbeatResponse {
  error: number;
  leaderId: number;
  caughtUp: boolean;
  fenced: boolean;
  /** its leaderships have moved and it has left the ISRs, so it may stop */
  shouldShutDown: boolean;
  /** requested before an election among replicas that shut down uncleanly */
  positionsWanted: TopicPartitions[];
  /** requested by the balancer */
  sizesWanted: boolean;
  /** the response to want_log_dirs: why the level cannot be raised yet */
  logDirsWait: string;
  /** the end offset of the metadata that is committed; 0 from an older controller */
  metadataOffset: number;
  /** the response to has_stalled_disk: no other broker reports a stall; false from an older controller */
  isOnlyStalled: boolean;
}
export const HeartbeatResponse = message<HeartbeatResponse>('HeartbeatResponse', [
  [1, 'error', 'int32'],
  [2, 'leaderId', 'int32'],
  [3, 'caughtUp', 'bool'],
  [4, 'fenced', 'bool'],
  [5, 'shouldShutDown', 'bool'],
  [6, 'positionsWanted', TopicPartitions, 'repeated'],
  [7, 'sizesWanted', 'bool'],
  [8, 'logDirsWait', 'string'],
  [9, 'metadataOffset', 'int64'],
  [10, 'isOnlyStalled', 'bool'],
]);

export interface IsrMember {
  brokerId: number;
  /** the incarnation whose position the leader observed */
  brokerEpoch: number;
}
export const IsrMember = message<IsrMember>('IsrMember', [
  [1, 'brokerId', 'int32'],
  [2, 'brokerEpoch', 'int64'],
]);

export interface PartitionProposal {
  topicId: Buffer;
  partition: number;
  leaderEpoch: number;
  /** the state that this proposal is based on; -1 only verifies the leadership */
  partitionEpoch: number;
  isr: IsrMember[];
  /** an uncleanly elected leader has finished its recovery (KIP-704) */
  recovered: boolean;
  /** this replica has reached the log end and should lead (P29); an older controller ignores it */
  successor?: IsrMember | undefined;
}
export const PartitionProposal = message<PartitionProposal>('PartitionProposal', [
  [1, 'topicId', 'bytes'],
  [2, 'partition', 'int32'],
  [3, 'leaderEpoch', 'int32'],
  [4, 'partitionEpoch', 'int32'],
  [5, 'isr', IsrMember, 'repeated'],
  [6, 'recovered', 'bool'],
  [7, 'successor', IsrMember],
]);

export interface AlterPartitionRequest {
  brokerId: number;
  brokerEpoch: number;
  partitions: PartitionProposal[];
}
export const AlterPartitionRequest = message<AlterPartitionRequest>('AlterPartitionRequest', [
  [1, 'brokerId', 'int32'],
  [2, 'brokerEpoch', 'int64'],
  [3, 'partitions', PartitionProposal, 'repeated'],
]);

export interface ProposalResult {
  error: number;
  leader: number;
  leaderEpoch: number;
  partitionEpoch: number;
  isr: number[];
}
export const ProposalResult = message<ProposalResult>('ProposalResult', [
  [1, 'error', 'int32'],
  [2, 'leader', 'int32'],
  [3, 'leaderEpoch', 'int32'],
  [4, 'partitionEpoch', 'int32'],
  [5, 'isr', 'int32', 'repeated'],
]);

export interface AlterPartitionResponse {
  error: number;
  leaderId: number;
  /** in request order */
  partitions: ProposalResult[];
}
export const AlterPartitionResponse = message<AlterPartitionResponse>('AlterPartitionResponse', [
  [1, 'error', 'int32'],
  [2, 'leaderId', 'int32'],
  [3, 'partitions', ProposalResult, 'repeated'],
]);

export interface AllocateProducerIdsRequest {
  brokerId: number;
  brokerEpoch: number;
}
export const AllocateProducerIdsRequest = message<AllocateProducerIdsRequest>('AllocateProducerIdsRequest', [
  [1, 'brokerId', 'int32'],
  [2, 'brokerEpoch', 'int64'],
]);

export interface AllocateProducerIdsResponse {
  error: number;
  leaderId: number;
  first: number;
  count: number;
}
export const AllocateProducerIdsResponse = message<AllocateProducerIdsResponse>('AllocateProducerIdsResponse', [
  [1, 'error', 'int32'],
  [2, 'leaderId', 'int32'],
  [3, 'first', 'int64'],
  [4, 'count', 'int32'],
]);

export interface AssignNodeIdRequest {
  clusterId: string;
  directoryId: string;
}
export const AssignNodeIdRequest = message<AssignNodeIdRequest>('AssignNodeIdRequest', [
  [1, 'clusterId', 'string'],
  [2, 'directoryId', 'string'],
]);

export interface AssignNodeIdResponse {
  error: number;
  message: string;
  leaderId: number;
  nodeId: number;
}
export const AssignNodeIdResponse = message<AssignNodeIdResponse>('AssignNodeIdResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
  [3, 'leaderId', 'int32'],
  [4, 'nodeId', 'int32'],
]);

export interface BrokerAuthorizer {
  superUsers: string[];
  allowIfNoAcl: boolean;
  /** role.members in the broker's file, which every controller applies too */
  staticRoleMembers: string[];
}
export const BrokerAuthorizer = message<BrokerAuthorizer>('BrokerAuthorizer', [
  [1, 'superUsers', 'string', 'repeated'],
  [2, 'allowIfNoAcl', 'bool'],
  [3, 'staticRoleMembers', 'string', 'repeated'],
]);

export interface ForwardRequest {
  apiKey: number;
  apiVersion: number;
  /** `User:ANONYMOUS` */
  principal: string;
  clientHost: string;
  /** body without header */
  request: Buffer;
  timeoutMs: number;
  /** with ForwardOnce; the same for every retry */
  requestId: Buffer;
  /** the roles from the client's token */
  roles: string[];
  clientId: string;
  /** the broker's own request, such as for an internal topic, which needs no client permission */
  isClustersOwn: boolean;
  /** the broker's authorizer settings, which a controller without an authorizer applies */
  authorizer?: BrokerAuthorizer | undefined;
}
export const ForwardRequest = message<ForwardRequest>('ForwardRequest', [
  [1, 'apiKey', 'int32'],
  [2, 'apiVersion', 'int32'],
  [3, 'principal', 'string'],
  [4, 'clientHost', 'string'],
  [5, 'request', 'bytes'],
  [6, 'timeoutMs', 'int32'],
  [7, 'requestId', 'bytes'],
  [8, 'roles', 'string', 'repeated'],
  [9, 'clientId', 'string'],
  [10, 'isClustersOwn', 'bool'],
  [11, 'authorizer', BrokerAuthorizer],
]);

export interface ForwardResponse {
  error: number;
  leaderId: number;
  response: Buffer;
}
export const ForwardResponse = message<ForwardResponse>('ForwardResponse', [
  [1, 'error', 'int32'],
  [2, 'leaderId', 'int32'],
  [3, 'response', 'bytes'],
]);

export interface OperateRequest {
  /** such as DescribeNodes */
  method: string;
  request: Buffer;
  principal: string;
  roles: string[];
  clientHost: string;
  /** the caller authenticated as a node, and needs no permission */
  isClustersOwn: boolean;
  authorizer?: BrokerAuthorizer | undefined;
}
export const OperateRequest = message<OperateRequest>('OperateRequest', [
  [1, 'method', 'string'],
  [2, 'request', 'bytes'],
  [3, 'principal', 'string'],
  [4, 'roles', 'string', 'repeated'],
  [5, 'clientHost', 'string'],
  [6, 'isClustersOwn', 'bool'],
  [7, 'authorizer', BrokerAuthorizer],
]);

export interface OperateResponse {
  /** set if the method did not run */
  error: number;
  leaderId: number;
  message: string;
  response: Buffer;
}
export const OperateResponse = message<OperateResponse>('OperateResponse', [
  [1, 'error', 'int32'],
  [2, 'leaderId', 'int32'],
  [3, 'message', 'string'],
  [4, 'response', 'bytes'],
]);

export interface RestartRequest {
  nodeId: number;
  /** -1: the node is no registered broker */
  brokerEpoch: number;
  checkOnly: boolean;
}
export const RestartRequest = message<RestartRequest>('RestartRequest', [
  [1, 'nodeId', 'int32'],
  [2, 'brokerEpoch', 'int64'],
  [3, 'checkOnly', 'bool'],
]);

export interface RestartResponse {
  error: number;
  leaderId: number;
  mayStop: boolean;
  /** the node leads nothing that the controller will still move */
  hasHandedOver: boolean;
  blockers: string[];
  warnings: string[];
}
export const RestartResponse = message<RestartResponse>('RestartResponse', [
  [1, 'error', 'int32'],
  [2, 'leaderId', 'int32'],
  [3, 'mayStop', 'bool'],
  [4, 'hasHandedOver', 'bool'],
  [5, 'blockers', 'string', 'repeated'],
  [6, 'warnings', 'string', 'repeated'],
]);

export interface MirrorSetting {
  name: string;
  value: string;
}
export const MirrorSetting = message<MirrorSetting>('MirrorSetting', [
  [1, 'name', 'string'],
  [2, 'value', 'string'],
]);

export interface MirrorDefinition {
  name: string;
  /** drawn by the broker that creates the mirror */
  id: Buffer;
  sourceClusterId: string;
  bootstrapServers: string[];
  /** the Kafka client settings that are not secret */
  settings: MirrorSetting[];
  sealedSecrets: Buffer;
  topics: string[];
  excludedTopics: string[];
  groups: string[];
  excludedGroups: string[];
  prefix: string;
  /** -1: the default */
  replicationFactor: number;
  /** for each broker; 0: no limit */
  maxBytesPerSecond: number;
  /** -2: earliest, -1: latest, or a timestamp */
  start: number;
}
export const MirrorDefinition = message<MirrorDefinition>('MirrorDefinition', [
  [1, 'name', 'string'],
  [2, 'id', 'bytes'],
  [3, 'sourceClusterId', 'string'],
  [4, 'bootstrapServers', 'string', 'repeated'],
  [5, 'settings', MirrorSetting, 'repeated'],
  [6, 'sealedSecrets', 'bytes'],
  [7, 'topics', 'string', 'repeated'],
  [8, 'excludedTopics', 'string', 'repeated'],
  [9, 'groups', 'string', 'repeated'],
  [10, 'excludedGroups', 'string', 'repeated'],
  [11, 'prefix', 'string'],
  [12, 'replicationFactor', 'int32'],
  [13, 'maxBytesPerSecond', 'int64'],
  [14, 'start', 'int64'],
]);

export interface AlterMirrorRequest {
  /** create, alter, delete; or adopt, which only checks that all nodes support delete_offsets */
  action: string;
  /** to delete a mirror, its name is enough */
  mirror?: MirrorDefinition | undefined;
  validateOnly: boolean;
  /** what an alter is based on; INVALID_UPDATE_VERSION if the mirror has changed since */
  previous?: MirrorDefinition | undefined;
}
export const AlterMirrorRequest = message<AlterMirrorRequest>('AlterMirrorRequest', [
  [1, 'action', 'string'],
  [2, 'mirror', MirrorDefinition],
  [3, 'validateOnly', 'bool'],
  [4, 'previous', MirrorDefinition],
]);

export interface MirrorResponse {
  error: number;
  leaderId: number;
  message: string;
}
export const MirrorResponse = message<MirrorResponse>('MirrorResponse', [
  [1, 'error', 'int32'],
  [2, 'leaderId', 'int32'],
  [3, 'message', 'string'],
]);

export interface SourceTopic {
  sourceName: string;
  /** empty or zero: the source has no topic ids */
  sourceTopicId: Buffer;
  partitions: number;
  configs: MirrorSetting[];
  /** an existing topic with this name becomes a mirror topic */
  adopt: boolean;
  /** no command has selected the topic, so it is copied whole, whatever the mirror's start is */
  isDiscovered: boolean;
  /** with adopt: groups lose their offsets for the topic */
  deleteOffsets: boolean;
}
export const SourceTopic = message<SourceTopic>('SourceTopic', [
  [1, 'sourceName', 'string'],
  [2, 'sourceTopicId', 'bytes'],
  [3, 'partitions', 'int32'],
  [4, 'configs', MirrorSetting, 'repeated'],
  [5, 'adopt', 'bool'],
  [6, 'isDiscovered', 'bool'],
  [7, 'deleteOffsets', 'bool'],
]);

export interface SyncMirrorTopicsRequest {
  mirror: string;
  topics: SourceTopic[];
  validateOnly: boolean;
}
export const SyncMirrorTopicsRequest = message<SyncMirrorTopicsRequest>('SyncMirrorTopicsRequest', [
  [1, 'mirror', 'string'],
  [2, 'topics', SourceTopic, 'repeated'],
  [3, 'validateOnly', 'bool'],
]);

export interface SyncedMirrorTopic {
  /** in this cluster */
  name: string;
  error: number;
  message: string;
}
export const SyncedMirrorTopic = message<SyncedMirrorTopic>('SyncedMirrorTopic', [
  [1, 'name', 'string'],
  [2, 'error', 'int32'],
  [3, 'message', 'string'],
]);

export interface SyncMirrorTopicsResponse {
  error: number;
  leaderId: number;
  message: string;
  /** in request order */
  topics: SyncedMirrorTopic[];
}
export const SyncMirrorTopicsResponse = message<SyncMirrorTopicsResponse>('SyncMirrorTopicsResponse', [
  [1, 'error', 'int32'],
  [2, 'leaderId', 'int32'],
  [3, 'message', 'string'],
  [4, 'topics', SyncedMirrorTopic, 'repeated'],
]);

export interface AlterMirrorTopicsRequest {
  mirror: string;
  /** pause, resume, promote */
  action: string;
  /** the names in this cluster */
  topics: string[];
  /** with resume: accept that deletions on the source may have been missed */
  force: boolean;
}
export const AlterMirrorTopicsRequest = message<AlterMirrorTopicsRequest>('AlterMirrorTopicsRequest', [
  [1, 'mirror', 'string'],
  [2, 'action', 'string'],
  [3, 'topics', 'string', 'repeated'],
  [4, 'force', 'bool'],
]);

export interface SourceEpochStart {
  leaderEpoch: number;
  startOffset: number;
  sourceEpoch: number;
}
export const SourceEpochStart = message<SourceEpochStart>('SourceEpochStart', [
  [1, 'leaderEpoch', 'int32'],
  [2, 'startOffset', 'int64'],
  [3, 'sourceEpoch', 'int32'],
]);

export interface MirrorCut {
  topicId: Buffer;
  partition: number;
  /** in which the leader planned the cut */
  leaderEpoch: number;
  offset: number;
  /** for the record before the offset, if the log keeps one */
  lastKept?: SourceEpochStart | undefined;
}
export const MirrorCut = message<MirrorCut>('MirrorCut', [
  [1, 'topicId', 'bytes'],
  [2, 'partition', 'int32'],
  [3, 'leaderEpoch', 'int32'],
  [4, 'offset', 'int64'],
  [5, 'lastKept', SourceEpochStart],
]);

export interface CutMirrorPartitionsRequest {
  mirror: string;
  cuts: MirrorCut[];
}
export const CutMirrorPartitionsRequest = message<CutMirrorPartitionsRequest>('CutMirrorPartitionsRequest', [
  [1, 'mirror', 'string'],
  [2, 'cuts', MirrorCut, 'repeated'],
]);

export interface MirrorPartitionFault {
  reason: string;
  offset: number;
  message: string;
}
export const MirrorPartitionFault = message<MirrorPartitionFault>('MirrorPartitionFault', [
  [1, 'reason', 'string'],
  [2, 'offset', 'int64'],
  [3, 'message', 'string'],
]);

export interface MirrorPartitionUpdate {
  topicId: Buffer;
  partition: number;
  leaderEpoch: number;
  /** increases with each update of the partition */
  sequence: number;
  /** replaces the stored entries */
  sourceEpochs: SourceEpochStart[];
  syncedAt: number;
  fault?: MirrorPartitionFault | undefined;
  /** the leader has resolved the partition's start */
  isPositioned: boolean;
  /** all replicas empty their logs and go on at this offset; -1: none */
  resetOffset: number;
  /** the only field that counts for a promoted partition; -1 for any other */
  promotedOffset: number;
}
export const MirrorPartitionUpdate = message<MirrorPartitionUpdate>('MirrorPartitionUpdate', [
  [1, 'topicId', 'bytes'],
  [2, 'partition', 'int32'],
  [3, 'leaderEpoch', 'int32'],
  [4, 'sequence', 'int64'],
  [5, 'sourceEpochs', SourceEpochStart, 'repeated'],
  [6, 'syncedAt', 'int64'],
  [7, 'fault', MirrorPartitionFault],
  [8, 'isPositioned', 'bool'],
  [9, 'resetOffset', 'int64'],
  [10, 'promotedOffset', 'int64'],
]);

export interface AlterMirrorPartitionsRequest {
  brokerId: number;
  partitions: MirrorPartitionUpdate[];
}
export const AlterMirrorPartitionsRequest = message<AlterMirrorPartitionsRequest>('AlterMirrorPartitionsRequest', [
  [1, 'brokerId', 'int32'],
  [2, 'partitions', MirrorPartitionUpdate, 'repeated'],
]);

export interface AlterMirrorPartitionsResponse {
  error: number;
  leaderId: number;
  /** in request order */
  errors: number[];
}
export const AlterMirrorPartitionsResponse = message<AlterMirrorPartitionsResponse>('AlterMirrorPartitionsResponse', [
  [1, 'error', 'int32'],
  [2, 'leaderId', 'int32'],
  [3, 'errors', 'int32', 'repeated'],
]);

/** Ids in the messages of tiered storage are in base64url. */
export interface RemotePointer {
  partition: number;
  /** one above the version that it replaces */
  version: number;
  startOffset: number;
  endOffset: number;
  lastEpoch: number;
  maxTimestamp: number;
  bytes: number;
  manifestKey: string;
  manifestCrc: number;
}
export const RemotePointer = message<RemotePointer>('RemotePointer', [
  [1, 'partition', 'int32'],
  [2, 'version', 'int64'],
  [3, 'startOffset', 'int64'],
  [4, 'endOffset', 'int64'],
  [5, 'lastEpoch', 'int32'],
  [6, 'maxTimestamp', 'int64'],
  [7, 'bytes', 'int64'],
  [8, 'manifestKey', 'string'],
  [9, 'manifestCrc', 'int64'],
]);

export interface CommitRemoteRequest {
  brokerId: number;
  brokerEpoch: number;
  topicId: string;
  remoteId: string;
  leaderEpoch: number;
  pointer?: RemotePointer | undefined;
}
export const CommitRemoteRequest = message<CommitRemoteRequest>('CommitRemoteRequest', [
  [1, 'brokerId', 'int32'],
  [2, 'brokerEpoch', 'int64'],
  [3, 'topicId', 'string'],
  [4, 'remoteId', 'string'],
  [5, 'leaderEpoch', 'int32'],
  [6, 'pointer', RemotePointer],
]);

export interface MarkRemoteStoreRequest {
  storeId: string;
}
export const MarkRemoteStoreRequest = message<MarkRemoteStoreRequest>('MarkRemoteStoreRequest', [
  [1, 'storeId', 'string'],
]);

export interface FinishRemoteDeletionRequest {
  remoteId: string;
}
export const FinishRemoteDeletionRequest = message<FinishRemoteDeletionRequest>('FinishRemoteDeletionRequest', [
  [1, 'remoteId', 'string'],
]);

export interface RestoreRemoteTopicRequest {
  name: string;
  partitions: number;
  /** -1: default.replication.factor */
  replicationFactor: number;
  configs: Map<string, string>;
  /** new and random, which makes the request safe to repeat */
  remoteId: string;
  borrowedIds: string[];
  inheritedIds: string[];
  /** above all epochs in those prefixes */
  leaderEpoch: number;
  /** omits the partitions without a manifest */
  pointers: RemotePointer[];
  validateOnly: boolean;
  /** a borrower with another name is a drill, and does not prevent a take-over; empty: all do */
  storedName: string;
  /** If a topic of this cluster still uploads to the prefix `source_id`, these partitions begin with its committed pointers. */
  sourceId: string;
  intactPartitions: number[];
  /** the same for a client's retry, which has another remote_id; or empty */
  requestId: Buffer;
}
export const RestoreRemoteTopicRequest = message<RestoreRemoteTopicRequest>('RestoreRemoteTopicRequest', [
  [1, 'name', 'string'],
  [2, 'partitions', 'int32'],
  [3, 'replicationFactor', 'int32'],
  [4, 'configs', 'string', 'map'],
  [5, 'remoteId', 'string'],
  [6, 'borrowedIds', 'string', 'repeated'],
  [7, 'inheritedIds', 'string', 'repeated'],
  [8, 'leaderEpoch', 'int32'],
  [9, 'pointers', RemotePointer, 'repeated'],
  [10, 'validateOnly', 'bool'],
  [11, 'storedName', 'string'],
  [12, 'sourceId', 'string'],
  [13, 'intactPartitions', 'int32', 'repeated'],
  [14, 'requestId', 'bytes'],
]);

export interface RemoteResponse {
  error: number;
  leaderId: number;
  message: string;
}
export const RemoteResponse = message<RemoteResponse>('RemoteResponse', [
  [1, 'error', 'int32'],
  [2, 'leaderId', 'int32'],
  [3, 'message', 'string'],
]);

export interface NodeReportRequest {
  /** also settings, log lines, metrics, limits and disk space */
  withDetails: boolean;
  /** also the metadata */
  withImage: boolean;
}
export const NodeReportRequest = message<NodeReportRequest>('NodeReportRequest', [
  [1, 'withDetails', 'bool'],
  [2, 'withImage', 'bool'],
]);

export interface NodeReportResponse {
  /** for people and for the same version of moldau doctor; its fields may change */
  json: string;
}
export const NodeReportResponse = message<NodeReportResponse>('NodeReportResponse', [
  [1, 'json', 'string'],
]);

export interface DiscoverRequest {
  /** the sender has just started or founded a cluster, so a waiting node should query its seeds again */
  hasNews: boolean;
}
export const DiscoverRequest = message<DiscoverRequest>('DiscoverRequest', [
  [1, 'hasNews', 'bool'],
]);

export interface DiscoveredVoter {
  id: number;
  /** empty while the voters are static */
  directoryId: string;
  /** empty: not known */
  address: string;
}
export const DiscoveredVoter = message<DiscoveredVoter>('DiscoveredVoter', [
  [1, 'id', 'int32'],
  [2, 'directoryId', 'string'],
  [3, 'address', 'string'],
]);

/** Ids are 22 characters of base64url, and empty if the node has none. */
export interface DiscoverResponse {
  /** false: the directory is empty, and the node belongs to no cluster yet */
  isMember: boolean;
  /** -1: the controller has yet to assign one */
  nodeId: number;
  directoryId: string;
  /** broker, controller */
  roles: string[];
  /** as the node advertises it */
  peerAddress: string;
  /** whether the node can run at level 1 of operations.version */
  supportsOperations: boolean;
  /** of an empty node: the id that its settings name or imply */
  clusterId: string;
  /** identifies the history of the metadata log (R24) */
  quorumId: string;
  /** the level that the node's directory is marked for */
  operationsVersion: number;
  epoch: number;
  /** -1: not known. The leader that a follower names may have failed since. */
  leaderId: number;
  leaderAddress: string;
  /** the newest set that the node knows */
  voters: DiscoveredVoter[];
  logEndOffset: number;
  /** epoch of the last record; -1: none */
  lastEpoch: number;
  /** the highest offset that the node knows as committed */
  highWatermark: number;
  /** of an empty node: its founder list, sorted */
  founders: string[];
  /** the node knows of metadata that exists or existed, which a majority must not replace */
  hasSeenCluster: boolean;
  /** the node is a controller that becomes a voter by itself */
  joinsQuorum: boolean;
  /** the call arrived at a client port, so only peer_address is set */
  isClientPort: boolean;
  /** the call came from another machine */
  isCallerRemote: boolean;
  /** the brokers and controllers that the node knows, without directory ids */
  registered: DiscoveredVoter[];
}
export const DiscoverResponse = message<DiscoverResponse>('DiscoverResponse', [
  [1, 'isMember', 'bool'],
  [2, 'nodeId', 'int32'],
  [3, 'directoryId', 'string'],
  [4, 'roles', 'string', 'repeated'],
  [5, 'peerAddress', 'string'],
  [6, 'supportsOperations', 'bool'],
  [7, 'clusterId', 'string'],
  [8, 'quorumId', 'string'],
  [9, 'operationsVersion', 'int32'],
  [10, 'epoch', 'int32'],
  [11, 'leaderId', 'int32'],
  [12, 'leaderAddress', 'string'],
  [13, 'voters', DiscoveredVoter, 'repeated'],
  [14, 'logEndOffset', 'int64'],
  [15, 'lastEpoch', 'int32'],
  [16, 'highWatermark', 'int64'],
  [17, 'founders', 'string', 'repeated'],
  [18, 'hasSeenCluster', 'bool'],
  [19, 'joinsQuorum', 'bool'],
  [20, 'isClientPort', 'bool'],
  [21, 'isCallerRemote', 'bool'],
  [22, 'registered', DiscoveredVoter, 'repeated'],
]);

export interface NodeFiguresRequest {
  /** the topics whose traffic and size are requested */
  topics: string[];
}
export const NodeFiguresRequest = message<NodeFiguresRequest>('NodeFiguresRequest', [
  [1, 'topics', 'string', 'repeated'],
]);

/** One broker's share of a topic. */
export interface TopicFigures {
  name: string;
  bytesIn: number;
  bytesOut: number;
  recordsIn: number;
  recordsOut: number;
  /** high watermark minus log start offset, over the partitions it leads */
  records: number;
  /** size of the partitions it leads */
  leaderBytes: number;
  /** size of all its replicas */
  replicaBytes: number;
}
export const TopicFigures = message<TopicFigures>('TopicFigures', [
  [1, 'name', 'string'],
  [2, 'bytesIn', 'int64'],
  [3, 'bytesOut', 'int64'],
  [4, 'recordsIn', 'int64'],
  [5, 'recordsOut', 'int64'],
  [6, 'records', 'int64'],
  [7, 'leaderBytes', 'int64'],
  [8, 'replicaBytes', 'int64'],
]);

/** A part of a node that an error has stopped. */
export interface StoppedPartFigures {
  part: string;
  subject: string;
  reason: string;
  stoppedForMs: number;
}
export const StoppedPartFigures = message<StoppedPartFigures>('StoppedPartFigures', [
  [1, 'part', 'string'],
  [2, 'subject', 'string'],
  [3, 'reason', 'string'],
  [4, 'stoppedForMs', 'int64'],
]);

export interface NodeFigures {
  nodeId: number;
  version: string;
  /** monotonic time, for computing rates */
  uptimeMs: number;
  /** client traffic since startup */
  bytesIn: number;
  bytesOut: number;
  recordsIn: number;
  recordsOut: number;
  diskTotalBytes: number;
  diskUsableBytes: number;
  /** since startup */
  cpuMs: number;
  /** resident */
  memoryBytes: number;
  loopDelayP99Micros: number;
  /** over the last 1024 samples */
  flushP99Micros: number;
  /** over the last 1024 samples */
  produceP99Micros: number;
  /** age of the oldest flush in progress; 0: none */
  flushRunningMs: number;
  /** on client ports */
  connections: number;
  quorumRole: string;
  /** the requested topics that exist */
  topics: TopicFigures[];
  /** wall-clock time at which the first of its certificates expires; 0: it has none */
  certificateEndMs: number;
  /** the oldest first, at most 100 */
  stoppedParts: StoppedPartFigures[];
}
export const NodeFigures = message<NodeFigures>('NodeFigures', [
  [1, 'nodeId', 'int32'],
  [2, 'version', 'string'],
  [3, 'uptimeMs', 'int64'],
  [4, 'bytesIn', 'int64'],
  [5, 'bytesOut', 'int64'],
  [6, 'recordsIn', 'int64'],
  [7, 'recordsOut', 'int64'],
  [8, 'diskTotalBytes', 'int64'],
  [9, 'diskUsableBytes', 'int64'],
  [10, 'cpuMs', 'int64'],
  [11, 'memoryBytes', 'int64'],
  [12, 'loopDelayP99Micros', 'int64'],
  [13, 'flushP99Micros', 'int64'],
  [14, 'produceP99Micros', 'int64'],
  [15, 'flushRunningMs', 'int64'],
  [16, 'connections', 'int32'],
  [17, 'quorumRole', 'string'],
  [18, 'topics', TopicFigures, 'repeated'],
  [19, 'certificateEndMs', 'int64'],
  [20, 'stoppedParts', StoppedPartFigures, 'repeated'],
]);

export interface LedOffsetsRequest {
  all: boolean;
  /** ignored if all is set */
  topics: string[];
}
export const LedOffsetsRequest = message<LedOffsetsRequest>('LedOffsetsRequest', [
  [1, 'all', 'bool'],
  [2, 'topics', 'string', 'repeated'],
]);

/** The three lists are parallel. */
export interface TopicOffsets {
  name: string;
  partitions: number[];
  logStartOffsets: number[];
  highWatermarks: number[];
}
export const TopicOffsets = message<TopicOffsets>('TopicOffsets', [
  [1, 'name', 'string'],
  [2, 'partitions', 'int32', 'repeated'],
  [3, 'logStartOffsets', 'int64', 'repeated'],
  [4, 'highWatermarks', 'int64', 'repeated'],
]);

export interface LedOffsets {
  topics: TopicOffsets[];
}
export const LedOffsets = message<LedOffsets>('LedOffsets', [
  [1, 'topics', TopicOffsets, 'repeated'],
]);

export interface GroupFiguresRequest {
  all: boolean;
  /** ignored if all is set */
  groups: string[];
  /** include an entry for each partition */
  partitions: boolean;
  /** include the last hour of lag, and each partition's recent commits */
  history: boolean;
}
export const GroupFiguresRequest = message<GroupFiguresRequest>('GroupFiguresRequest', [
  [1, 'all', 'bool'],
  [2, 'groups', 'string', 'repeated'],
  [3, 'partitions', 'bool'],
  [4, 'history', 'bool'],
]);

export interface SeenCommit {
  offset: number;
  at: number;
  /** relative to the last high watermark known before the commit */
  lag: number;
}
export const SeenCommit = message<SeenCommit>('SeenCommit', [
  [1, 'offset', 'int64'],
  [2, 'at', 'int64'],
  [3, 'lag', 'int64'],
]);

export interface GroupPartitionFigures {
  partition: number;
  committed: number;
  committedAt: number;
  highWatermark: number;
  lag: number;
  verdict: string;
  /** the last 10, oldest first, at most one per 10 s */
  commits: SeenCommit[];
}
export const GroupPartitionFigures = message<GroupPartitionFigures>('GroupPartitionFigures', [
  [1, 'partition', 'int32'],
  [2, 'committed', 'int64'],
  [3, 'committedAt', 'int64'],
  [4, 'highWatermark', 'int64'],
  [5, 'lag', 'int64'],
  [6, 'verdict', 'string'],
  [7, 'commits', SeenCommit, 'repeated'],
]);

export interface GroupTopicFigures {
  name: string;
  lag: number;
  verdict: string;
  /** all partitions of the topic */
  partitions: GroupPartitionFigures[];
  /** one sample per 10 s, oldest first, for up to an hour */
  lags: number[];
  /** the wall-clock time of the last sample */
  lagsEndAt: number;
  /** records produced within `over_ms`, which is at most a minute */
  written: number;
  read: number;
  /** 0: there are no rates yet */
  overMs: number;
}
export const GroupTopicFigures = message<GroupTopicFigures>('GroupTopicFigures', [
  [1, 'name', 'string'],
  [2, 'lag', 'int64'],
  [3, 'verdict', 'string'],
  [4, 'partitions', GroupPartitionFigures, 'repeated'],
  [5, 'lags', 'int64', 'repeated'],
  [6, 'lagsEndAt', 'int64'],
  [7, 'written', 'int64'],
  [8, 'read', 'int64'],
  [9, 'overMs', 'int64'],
]);

/** The sums over a topic's partitions, from the stored state of a share group. */
export interface QueueTopicFigures {
  name: string;
  /** the unfinished offsets, in the partitions whose high watermark is known */
  lag: number;
  /** those that were never delivered, or may be delivered again now */
  ready: number;
  acquired: number;
  delayed: number;
  archiving: number;
  /** for how long the coordinator has seen the oldest unfinished offset */
  oldestAgeMs: number;
}
export const QueueTopicFigures = message<QueueTopicFigures>('QueueTopicFigures', [
  [1, 'name', 'string'],
  [2, 'lag', 'int64'],
  [3, 'ready', 'int64'],
  [4, 'acquired', 'int64'],
  [5, 'delayed', 'int64'],
  [6, 'archiving', 'int64'],
  [7, 'oldestAgeMs', 'int64'],
]);

export interface GroupFigures {
  group: string;
  coordinator: number;
  /** Empty, Stable, … */
  state: string;
  /** classic, consumer, share */
  protocol: string;
  /** consumer, connect, …; empty: it has only offsets */
  protocolType: string;
  members: number;
  /** the sum over the partitions whose lag is known */
  lag: number;
  /** ok, slow, stalled, rewound, stopped: the worst of its partitions */
  verdict: string;
  /** the topics with committed offsets */
  topics: GroupTopicFigures[];
  /** for a share group, the topics in which it has progress */
  queues: QueueTopicFigures[];
}
export const GroupFigures = message<GroupFigures>('GroupFigures', [
  [1, 'group', 'string'],
  [2, 'coordinator', 'int32'],
  [3, 'state', 'string'],
  [4, 'protocol', 'string'],
  [5, 'protocolType', 'string'],
  [6, 'members', 'int32'],
  [7, 'lag', 'int64'],
  [8, 'verdict', 'string'],
  [9, 'topics', GroupTopicFigures, 'repeated'],
  [10, 'queues', QueueTopicFigures, 'repeated'],
]);

export interface CoordinatedGroups {
  groups: GroupFigures[];
  /** some groups are missing because their coordinator is still loading */
  loading: boolean;
}
export const CoordinatedGroups = message<CoordinatedGroups>('CoordinatedGroups', [
  [1, 'groups', GroupFigures, 'repeated'],
  [2, 'loading', 'bool'],
]);

export interface MirrorReplicaId {
  topicId: string;
  partition: number;
}
export const MirrorReplicaId = message<MirrorReplicaId>('MirrorReplicaId', [
  [1, 'topicId', 'string'],
  [2, 'partition', 'int32'],
]);

export interface MirrorReportRequest {
  mirror: string;
  withPartitions: boolean;
  withGroups: boolean;
  /** copies the group offsets first, instead of reporting the last round */
  copiesGroups: boolean;
  /** the ids of topics whose leaders first fill a gap at the end of the source's log */
  completes: string[];
  /** the first request with this id queues a round, which is an ordinary one with with_groups */
  groupSyncId: string;
  /** reports gaps_below for this replica of the broker */
  compactionOf?: MirrorReplicaId | undefined;
}
export const MirrorReportRequest = message<MirrorReportRequest>('MirrorReportRequest', [
  [1, 'mirror', 'string'],
  [2, 'withPartitions', 'bool'],
  [3, 'withGroups', 'bool'],
  [4, 'copiesGroups', 'bool'],
  [5, 'completes', 'string', 'repeated'],
  [6, 'groupSyncId', 'string'],
  [7, 'compactionOf', MirrorReplicaId],
]);

/** A number is -1 while it is unknown. */
export interface MirrorLeaderReport {
  topicId: string;
  partition: number;
  leaderEpoch: number;
  startOffset: number;
  highWatermark: number;
  /** all in-sync replicas have the source's records below it; -1 unless the leader is copying */
  replicatedOffset: number;
  sourceEndOffset: number;
  lagMs: number;
  /** why the last attempt to fetch failed */
  message: string;
  promotedOffset: number;
  openTransactions: number;
  /** one that only this broker has, and that is not in the metadata */
  fault: string;
  /** by a quota of the source */
  isThrottled: boolean;
}
export const MirrorLeaderReport = message<MirrorLeaderReport>('MirrorLeaderReport', [
  [1, 'topicId', 'string'],
  [2, 'partition', 'int32'],
  [3, 'leaderEpoch', 'int32'],
  [4, 'startOffset', 'int64'],
  [5, 'highWatermark', 'int64'],
  [6, 'replicatedOffset', 'int64'],
  [7, 'sourceEndOffset', 'int64'],
  [8, 'lagMs', 'int64'],
  [9, 'message', 'string'],
  [10, 'promotedOffset', 'int64'],
  [11, 'openTransactions', 'int32'],
  [12, 'fault', 'string'],
  [13, 'isThrottled', 'bool'],
]);

/** See moldau.client.v1.MirrorGroupStatus. */
export interface MirrorGroupReport {
  group: string;
  topic: string;
  copied: number;
  behind: number;
  local: number;
  hasSourceMembers: boolean;
  isShareGroup: boolean;
  problems: string[];
  /** the local partitions in which the group has not reached its offset on the source */
  localBehind: number;
  sourceOffsetSum: number;
}
export const MirrorGroupReport = message<MirrorGroupReport>('MirrorGroupReport', [
  [1, 'group', 'string'],
  [2, 'topic', 'string'],
  [3, 'copied', 'int32'],
  [4, 'behind', 'int32'],
  [5, 'local', 'int32'],
  [6, 'hasSourceMembers', 'bool'],
  [7, 'isShareGroup', 'bool'],
  [8, 'problems', 'string', 'repeated'],
  [9, 'localBehind', 'int32'],
  [10, 'sourceOffsetSum', 'int64'],
]);

export interface MirrorReport {
  /** those that this broker leads */
  partitions: MirrorLeaderReport[];
  groups: MirrorGroupReport[];
  /** the partitions of __consumer_offsets whose groups were all copied in that round */
  groupShards: number[];
  problems: string[];
  /** false on a version that leaves them out */
  copiesShareGroups: boolean;
  /** with_groups: done, or due until a round has covered the current selection; empty on older versions */
  groupRound: string;
  /** compaction_of: how far the replica is compacted; -1 until it has paused its compaction for a cut */
  gapsBelow: number;
  /** the round for group_sync_id has not ended yet */
  isSyncing: boolean;
}
export const MirrorReport = message<MirrorReport>('MirrorReport', [
  [1, 'partitions', MirrorLeaderReport, 'repeated'],
  [2, 'groups', MirrorGroupReport, 'repeated'],
  [3, 'groupShards', 'int32', 'repeated'],
  [4, 'problems', 'string', 'repeated'],
  [5, 'copiesShareGroups', 'bool'],
  [6, 'groupRound', 'string'],
  [7, 'gapsBelow', 'int64'],
  [8, 'isSyncing', 'bool'],
]);

export interface VoteRequest {
  clusterId: string;
  epoch: number;
  candidateId: number;
  candidateDirectoryId: Buffer;
  lastEpoch: number;
  lastEpochEndOffset: number;
  preVote: boolean;
  voterId: number;
  voterDirectoryId: Buffer;
  candidateAddress: string;
  quorumId: string;
}
export const VoteRequest = message<VoteRequest>('VoteRequest', [
  [1, 'clusterId', 'string'],
  [2, 'epoch', 'int32'],
  [3, 'candidateId', 'int32'],
  [4, 'candidateDirectoryId', 'bytes'],
  [5, 'lastEpoch', 'int32'],
  [6, 'lastEpochEndOffset', 'int64'],
  [7, 'preVote', 'bool'],
  [8, 'voterId', 'int32'],
  [9, 'voterDirectoryId', 'bytes'],
  [10, 'candidateAddress', 'string'],
  [15, 'quorumId', 'string'],
]);

export interface VoteResponse {
  error: number;
  epoch: number;
  /** -1: not known */
  leaderId: number;
  granted: boolean;
  /** the voter has not caught up yet, and may have lost records that it helped to commit */
  provisional: boolean;
  leaderAddress: string;
  quorumId: string;
}
export const VoteResponse = message<VoteResponse>('VoteResponse', [
  [1, 'error', 'int32'],
  [2, 'epoch', 'int32'],
  [3, 'leaderId', 'int32'],
  [4, 'granted', 'bool'],
  [5, 'provisional', 'bool'],
  [14, 'leaderAddress', 'string'],
  [15, 'quorumId', 'string'],
]);

export interface BeginQuorumEpochRequest {
  clusterId: string;
  epoch: number;
  leaderId: number;
  /** a node with another directory responds with INVALID_VOTER_KEY (R21) */
  voterDirectoryId: Buffer;
  leaderAddress: string;
  quorumId: string;
}
export const BeginQuorumEpochRequest = message<BeginQuorumEpochRequest>('BeginQuorumEpochRequest', [
  [1, 'clusterId', 'string'],
  [2, 'epoch', 'int32'],
  [3, 'leaderId', 'int32'],
  [4, 'voterDirectoryId', 'bytes'],
  [14, 'leaderAddress', 'string'],
  [15, 'quorumId', 'string'],
]);

export interface BeginQuorumEpochResponse {
  error: number;
  epoch: number;
  leaderId: number;
  leaderAddress: string;
  quorumId: string;
}
export const BeginQuorumEpochResponse = message<BeginQuorumEpochResponse>('BeginQuorumEpochResponse', [
  [1, 'error', 'int32'],
  [2, 'epoch', 'int32'],
  [3, 'leaderId', 'int32'],
  [14, 'leaderAddress', 'string'],
  [15, 'quorumId', 'string'],
]);

export interface EndQuorumEpochRequest {
  clusterId: string;
  epoch: number;
  leaderId: number;
  /** best first */
  preferredSuccessors: number[];
  leaderAddress: string;
  quorumId: string;
}
export const EndQuorumEpochRequest = message<EndQuorumEpochRequest>('EndQuorumEpochRequest', [
  [1, 'clusterId', 'string'],
  [2, 'epoch', 'int32'],
  [3, 'leaderId', 'int32'],
  [4, 'preferredSuccessors', 'int32', 'repeated'],
  [14, 'leaderAddress', 'string'],
  [15, 'quorumId', 'string'],
]);

export interface EndQuorumEpochResponse {
  error: number;
  epoch: number;
  leaderId: number;
  leaderAddress: string;
  quorumId: string;
}
export const EndQuorumEpochResponse = message<EndQuorumEpochResponse>('EndQuorumEpochResponse', [
  [1, 'error', 'int32'],
  [2, 'epoch', 'int32'],
  [3, 'leaderId', 'int32'],
  [14, 'leaderAddress', 'string'],
  [15, 'quorumId', 'string'],
]);

/** What the active controller needs in order to register a controller and to choose voters. */
export interface NodeAnnouncement {
  incarnationId: Buffer;
  /** of the peer listener */
  address: string;
  /** empty: none */
  rack: string;
  isController: boolean;
  autoJoin: boolean;
  /** it lacks the broker role */
  isDedicated: boolean;
}
export const NodeAnnouncement = message<NodeAnnouncement>('NodeAnnouncement', [
  [1, 'incarnationId', 'bytes'],
  [2, 'address', 'string'],
  [3, 'rack', 'string'],
  [4, 'isController', 'bool'],
  [5, 'autoJoin', 'bool'],
  [6, 'isDedicated', 'bool'],
]);

export interface FeatureLevel {
  name: string;
  /** the highest level that the node can read */
  max: number;
}
export const FeatureLevel = message<FeatureLevel>('FeatureLevel', [
  [1, 'name', 'string'],
  [2, 'max', 'int32'],
]);

export interface QuorumFetchRequest {
  clusterId: string;
  epoch: number;
  replicaId: number;
  replicaDirectoryId: Buffer;
  /** the replica's log end; all of it is flushed */
  fetchOffset: number;
  /** epoch of the record before fetch_offset */
  lastFetchedEpoch: number;
  /** as the replica knows it; everything below is applied */
  highWatermark: number;
  maxWaitMs: number;
  maxBytes: number;
  /** the highest level that the replica can read; 0: no user, ACL or quota records */
  securityVersion: number;
  replicaAddress: string;
  /** no older version can run on the replica's directory any more (R26) */
  acceptsVoterRecords: boolean;
  quorumId: string;
  node?: NodeAnnouncement | undefined;
  /** if there is no announcement: differs with each start of the replica's process (R37) */
  incarnationId: Buffer;
  /** the same for Moldau's other features */
  features: FeatureLevel[];
}
export const QuorumFetchRequest = message<QuorumFetchRequest>('QuorumFetchRequest', [
  [1, 'clusterId', 'string'],
  [2, 'epoch', 'int32'],
  [3, 'replicaId', 'int32'],
  [4, 'replicaDirectoryId', 'bytes'],
  [5, 'fetchOffset', 'int64'],
  [6, 'lastFetchedEpoch', 'int32'],
  [7, 'highWatermark', 'int64'],
  [8, 'maxWaitMs', 'int32'],
  [9, 'maxBytes', 'int32'],
  [10, 'securityVersion', 'int32'],
  [11, 'replicaAddress', 'string'],
  [12, 'acceptsVoterRecords', 'bool'],
  [15, 'quorumId', 'string'],
  [16, 'node', NodeAnnouncement],
  [17, 'incarnationId', 'bytes'],
  [20, 'features', FeatureLevel, 'repeated'],
]);

export interface EpochEnd {
  epoch: number;
  endOffset: number;
}
export const EpochEnd = message<EpochEnd>('EpochEnd', [
  [1, 'epoch', 'int32'],
  [2, 'endOffset', 'int64'],
]);

export interface SnapshotId {
  endOffset: number;
  epoch: number;
}
export const SnapshotId = message<SnapshotId>('SnapshotId', [
  [1, 'endOffset', 'int64'],
  [2, 'epoch', 'int32'],
]);

export interface QuorumFetchResponse {
  error: number;
  epoch: number;
  leaderId: number;
  highWatermark: number;
  logStartOffset: number;
  /** whole record batches from fetch_offset on */
  records: Buffer;
  /** truncate to this point, then fetch again */
  diverging?: EpochEnd | undefined;
  /** fetch it first: the log no longer holds fetch_offset */
  snapshot?: SnapshotId | undefined;
  leaderAddress: string;
  quorumId: string;
}
export const QuorumFetchResponse = message<QuorumFetchResponse>('QuorumFetchResponse', [
  [1, 'error', 'int32'],
  [2, 'epoch', 'int32'],
  [3, 'leaderId', 'int32'],
  [4, 'highWatermark', 'int64'],
  [5, 'logStartOffset', 'int64'],
  [6, 'records', 'bytes'],
  [7, 'diverging', EpochEnd],
  [8, 'snapshot', SnapshotId],
  [14, 'leaderAddress', 'string'],
  [15, 'quorumId', 'string'],
]);

export interface FetchSnapshotRequest {
  clusterId: string;
  epoch: number;
  replicaId: number;
  snapshot?: SnapshotId | undefined;
  position: number;
  maxBytes: number;
  replicaDirectoryId: Buffer;
  quorumId: string;
}
export const FetchSnapshotRequest = message<FetchSnapshotRequest>('FetchSnapshotRequest', [
  [1, 'clusterId', 'string'],
  [2, 'epoch', 'int32'],
  [3, 'replicaId', 'int32'],
  [4, 'snapshot', SnapshotId],
  [5, 'position', 'int64'],
  [6, 'maxBytes', 'int32'],
  [7, 'replicaDirectoryId', 'bytes'],
  [15, 'quorumId', 'string'],
]);

export interface FetchSnapshotResponse {
  error: number;
  epoch: number;
  leaderId: number;
  size: number;
  position: number;
  bytes: Buffer;
  leaderAddress: string;
  quorumId: string;
}
export const FetchSnapshotResponse = message<FetchSnapshotResponse>('FetchSnapshotResponse', [
  [1, 'error', 'int32'],
  [2, 'epoch', 'int32'],
  [3, 'leaderId', 'int32'],
  [4, 'size', 'int64'],
  [5, 'position', 'int64'],
  [6, 'bytes', 'bytes'],
  [14, 'leaderAddress', 'string'],
  [15, 'quorumId', 'string'],
]);

export interface InspectRequest {
  /** also read the whole metadata log for `known_nodes`, and list the replicas */
  withContents: boolean;
}
export const InspectRequest = message<InspectRequest>('InspectRequest', [
  [1, 'withContents', 'bool'],
]);

export interface RecoveryNode {
  id: number;
  /** empty: not known, or not needed */
  directoryId: string;
  address: string;
}
export const RecoveryNode = message<RecoveryNode>('RecoveryNode', [
  [1, 'id', 'int32'],
  [2, 'directoryId', 'string'],
  [3, 'address', 'string'],
]);

export interface MetadataEpoch {
  epoch: number;
  endOffset: number;
}
export const MetadataEpoch = message<MetadataEpoch>('MetadataEpoch', [
  [1, 'epoch', 'int32'],
  [2, 'endOffset', 'int64'],
]);

export interface MetadataPosition {
  voteEpoch: number;
  /** -1: the log is empty */
  lastEpoch: number;
  endOffset: number;
  committedOffset: number;
  /** those that end at or after committed_offset, oldest first */
  epochs: MetadataEpoch[];
}
export const MetadataPosition = message<MetadataPosition>('MetadataPosition', [
  [1, 'voteEpoch', 'int32'],
  [2, 'lastEpoch', 'int32'],
  [3, 'endOffset', 'int64'],
  [4, 'committedOffset', 'int64'],
  [5, 'epochs', MetadataEpoch, 'repeated'],
]);

/** One run of the procedure. It is stored on every survivor, so that any operator can resume or cancel it. */
export interface RecoveryAttempt {
  /** the id of the new history */
  quorumId: string;
  survivors: RecoveryNode[];
  lost: number[];
}
export const RecoveryAttempt = message<RecoveryAttempt>('RecoveryAttempt', [
  [1, 'quorumId', 'string'],
  [2, 'survivors', RecoveryNode, 'repeated'],
  [3, 'lost', 'int32', 'repeated'],
]);

export interface RecoveryDecision {
  attempt?: RecoveryAttempt | undefined;
  chosen: number;
  chosenAddress: string;
  /** above the epochs of all survivors */
  epoch: number;
}
export const RecoveryDecision = message<RecoveryDecision>('RecoveryDecision', [
  [1, 'attempt', RecoveryAttempt],
  [2, 'chosen', 'int32'],
  [3, 'chosenAddress', 'string'],
  [4, 'epoch', 'int32'],
]);

export interface RecoveryProgress {
  /** absent unless the node is frozen */
  frozen?: RecoveryAttempt | undefined;
  /** frozen, but it accepts no commit */
  isCanceling: boolean;
  /** the quorum ids of the latest canceled attempts */
  canceled: string[];
  /** the latest recovery that this node took part in */
  decided?: RecoveryDecision | undefined;
}
export const RecoveryProgress = message<RecoveryProgress>('RecoveryProgress', [
  [1, 'frozen', RecoveryAttempt],
  [2, 'isCanceling', 'bool'],
  [3, 'canceled', 'string', 'repeated'],
  [4, 'decided', RecoveryDecision],
]);

/** The three lists are parallel. */
export interface TopicCopies {
  topicId: string;
  partitions: number[];
  lastEpochs: number[];
  endOffsets: number[];
}
export const TopicCopies = message<TopicCopies>('TopicCopies', [
  [1, 'topicId', 'string'],
  [2, 'partitions', 'int32', 'repeated'],
  [3, 'lastEpochs', 'int32', 'repeated'],
  [4, 'endOffsets', 'int64', 'repeated'],
]);

export interface Survivor {
  nodeId: number;
  directoryId: string;
  clusterId: string;
  /** empty: none */
  quorumId: string;
  peerAddress: string;
  isController: boolean;
  supportsOperations: boolean;
  /** it leads the quorum, or fetches from a leader */
  hasLiveLeader: boolean;
  /** neither its quorum replica nor its broker runs, so its logs do not change */
  isStopped: boolean;
  /** the newest set in its log */
  voters: RecoveryNode[];
  position?: MetadataPosition | undefined;
  /** only what is durable */
  progress?: RecoveryProgress | undefined;
  /** the quorum id of the latest recovery in its committed metadata */
  appliedRecovery: string;
  /** the brokers and controllers in its log, committed or not */
  knownNodes: RecoveryNode[];
  topics: TopicCopies[];
  /** their replicas are not in topics */
  offlineDirectories: string[];
}
export const Survivor = message<Survivor>('Survivor', [
  [1, 'nodeId', 'int32'],
  [2, 'directoryId', 'string'],
  [3, 'clusterId', 'string'],
  [4, 'quorumId', 'string'],
  [5, 'peerAddress', 'string'],
  [6, 'isController', 'bool'],
  [7, 'supportsOperations', 'bool'],
  [8, 'hasLiveLeader', 'bool'],
  [9, 'isStopped', 'bool'],
  [10, 'voters', RecoveryNode, 'repeated'],
  [11, 'position', MetadataPosition],
  [12, 'progress', RecoveryProgress],
  [13, 'appliedRecovery', 'string'],
  [14, 'knownNodes', RecoveryNode, 'repeated'],
  [15, 'topics', TopicCopies, 'repeated'],
  [16, 'offlineDirectories', 'string', 'repeated'],
]);

export interface SurvivorCopies {
  id: number;
  directoryId: string;
  topics: TopicCopies[];
}
export const SurvivorCopies = message<SurvivorCopies>('SurvivorCopies', [
  [1, 'id', 'int32'],
  [2, 'directoryId', 'string'],
  [3, 'topics', TopicCopies, 'repeated'],
]);

export interface PreviewRequest {
  survivors: SurvivorCopies[];
}
export const PreviewRequest = message<PreviewRequest>('PreviewRequest', [
  [1, 'survivors', SurvivorCopies, 'repeated'],
]);

/** Partition numbers. See PartitionFate for the classes. */
export interface TopicFates {
  name: string;
  intact: number[];
  suspect: number[];
  unclean: number[];
  withoutCopy: number[];
}
export const TopicFates = message<TopicFates>('TopicFates', [
  [1, 'name', 'string'],
  [2, 'intact', 'int32', 'repeated'],
  [3, 'suspect', 'int32', 'repeated'],
  [4, 'unclean', 'int32', 'repeated'],
  [5, 'withoutCopy', 'int32', 'repeated'],
]);

export interface PreviewResponse {
  topics: TopicFates[];
  /** the survivors whose decommission starts again */
  decommissioned: number[];
}
export const PreviewResponse = message<PreviewResponse>('PreviewResponse', [
  [1, 'topics', TopicFates, 'repeated'],
  [2, 'decommissioned', 'int32', 'repeated'],
]);

export interface RecoveryStep {
  /** freeze, decide, abandon, thaw */
  action: string;
  /** the intended receiver */
  nodeId: number;
  attempt?: RecoveryAttempt | undefined;
  /** freeze: the quorum id of the receiver's latest recovery, as the sender saw it */
  after: string;
  /** decide */
  decision?: RecoveryDecision | undefined;
  /** decide, for the chosen node */
  copies: SurvivorCopies[];
}
export const RecoveryStep = message<RecoveryStep>('RecoveryStep', [
  [1, 'action', 'string'],
  [2, 'nodeId', 'int32'],
  [3, 'attempt', RecoveryAttempt],
  [4, 'after', 'string'],
  [5, 'decision', RecoveryDecision],
  [6, 'copies', SurvivorCopies, 'repeated'],
]);

export interface RecoveryStepResult {
  /** empty: the step is durable */
  rejection: string;
  /** the node is about to restart; repeat the step */
  isBusy: boolean;
}
export const RecoveryStepResult = message<RecoveryStepResult>('RecoveryStepResult', [
  [1, 'rejection', 'string'],
  [2, 'isBusy', 'bool'],
]);

export interface ReplicaPartition {
  /** chosen by the follower, names the partition in this stream from now on */
  key: number;
  /** with partition and leader_epoch when the key is new or the epoch changed */
  topicId: Buffer;
  partition: number;
  leaderEpoch: number;
  /** log end */
  fetchOffset: number;
  /** epoch of the record before fetch_offset, -1: none */
  lastFetchedEpoch: number;
  writtenOffset: number;
  flushedOffset: number;
  logStartOffset: number;
  /** -1 after an error, so that the leader responds even if it has nothing new */
  highWatermark: number;
}
export const ReplicaPartition = message<ReplicaPartition>('ReplicaPartition', [
  [1, 'key', 'int32'],
  [2, 'topicId', 'bytes'],
  [3, 'partition', 'int32'],
  [4, 'leaderEpoch', 'int32'],
  [5, 'fetchOffset', 'int64'],
  [6, 'lastFetchedEpoch', 'int32'],
  [7, 'writtenOffset', 'int64'],
  [8, 'flushedOffset', 'int64'],
  [9, 'logStartOffset', 'int64'],
  [10, 'highWatermark', 'int64'],
]);

export interface ReplicaFetchRequest {
  /** in the first message of a stream */
  replicaId: number;
  /** in the first message of a stream */
  brokerEpoch: number;
  /** the number of the last processed response; 0: none yet */
  acked: number;
  /** added or changed since the last request */
  partitions: ReplicaPartition[];
  /** keys of partitions no longer wanted */
  forgotten: number[];
  /** the size limit of a response, 0: unchanged */
  maxBytes: number;
  /** in the first message of a stream: this version reads compacted logs */
  takesGaps: boolean;
}
export const ReplicaFetchRequest = message<ReplicaFetchRequest>('ReplicaFetchRequest', [
  [1, 'replicaId', 'int32'],
  [2, 'brokerEpoch', 'int64'],
  [3, 'acked', 'int64'],
  [4, 'partitions', ReplicaPartition, 'repeated'],
  [5, 'forgotten', 'int32', 'repeated'],
  [6, 'maxBytes', 'int32'],
  [7, 'takesGaps', 'bool'],
]);

export interface ReplicaRecords {
  key: number;
  /** FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH, NOT_LEADER_OR_FOLLOWER, UNKNOWN_TOPIC_ID, OFFSET_OUT_OF_RANGE, */
  error: number;
  /** OFFSET_MOVED_TO_TIERED_STORAGE */
  leaderEpoch: number;
  /** the offset that this responds to; the follower discards it if its own has changed */
  fetchOffset: number;
  highWatermark: number;
  logStartOffset: number;
  /** with diverging_end_offset >= 0: truncate by epoch, then fetch again */
  divergingEpoch: number;
  /** -1: none */
  divergingEndOffset: number;
  records: Buffer;
  /** The compaction state of the leader's log, and the progress of all replicas. Versions without compaction send 0. */
  gapsBelow: number;
  /** every replica, including those outside the ISR, has flushed everything below */
  allHave: number;
  /** the end offset of the last tombstone or marker that compaction removed */
  goneTo: number;
  /** all replicas accept gaps, so the log may be compacted */
  compacts: boolean;
  /**
   * The leader's log.durability for this partition: 1 is fsync, 2 is page-cache, and older versions send 0. With fsync the
   * follower flushes, whatever its own setting is.
   */
  durability: number;
  /**
   * Among this many offsets below gone_to, compaction has removed no tombstone. Older versions send 0, so each removed
   * marker counts as a tombstone.
   */
  markerOnlyOffsets: number;
}
export const ReplicaRecords = message<ReplicaRecords>('ReplicaRecords', [
  [1, 'key', 'int32'],
  [2, 'error', 'int32'],
  [3, 'leaderEpoch', 'int32'],
  [4, 'fetchOffset', 'int64'],
  [5, 'highWatermark', 'int64'],
  [6, 'logStartOffset', 'int64'],
  [7, 'divergingEpoch', 'int32'],
  [8, 'divergingEndOffset', 'int64'],
  [9, 'records', 'bytes'],
  [10, 'gapsBelow', 'int64'],
  [11, 'allHave', 'int64'],
  [12, 'goneTo', 'int64'],
  [13, 'compacts', 'bool'],
  [14, 'durability', 'int32'],
  [15, 'markerOnlyOffsets', 'int64'],
]);

export interface ReplicaFetchResponse {
  /** 1, 2, 3, … in this stream */
  number: number;
  partitions: ReplicaRecords[];
  /** STALE_BROKER_EPOCH ends the stream */
  error: number;
}
export const ReplicaFetchResponse = message<ReplicaFetchResponse>('ReplicaFetchResponse', [
  [1, 'number', 'int64'],
  [2, 'partitions', ReplicaRecords, 'repeated'],
  [3, 'error', 'int32'],
]);

export interface CheckSettingsRequest {
  /** the node's id, or empty for the defaults of all nodes */
  scope: string;
  set: Map<string, string>;
  remove: string[];
}
export const CheckSettingsRequest = message<CheckSettingsRequest>('CheckSettingsRequest', [
  [1, 'scope', 'string'],
  [2, 'set', 'string', 'map'],
  [3, 'remove', 'string', 'repeated'],
]);

export interface CheckSettingsResponse {
  /** why the node would reject the change, or empty */
  reason: string;
}
export const CheckSettingsResponse = message<CheckSettingsResponse>('CheckSettingsResponse', [
  [1, 'reason', 'string'],
]);

export interface ShareOpening {
  resetOffset: number;
  resetEpoch: number;
  logStartOffset: number;
}
export const ShareOpening = message<ShareOpening>('ShareOpening', [
  [1, 'resetOffset', 'int64'],
  [2, 'resetEpoch', 'int32'],
  [3, 'logStartOffset', 'int64'],
]);

export interface ShareRange {
  firstOffset: number;
  lastOffset: number;
  state: number;
  deliveryCount: number;
  lostDeliveries: number;
  dueTime: number;
  delayMs: number;
}
export const ShareRange = message<ShareRange>('ShareRange', [
  [1, 'firstOffset', 'int64'],
  [2, 'lastOffset', 'int64'],
  [3, 'state', 'int32'],
  [4, 'deliveryCount', 'int32'],
  [5, 'lostDeliveries', 'int32'],
  [6, 'dueTime', 'int64'],
  [7, 'delayMs', 'int32'],
]);

export interface ShareProgress {
  sequence: number;
  endOffset: number;
  endEpoch: number;
  ranges: ShareRange[];
}
export const ShareProgress = message<ShareProgress>('ShareProgress', [
  [1, 'sequence', 'int64'],
  [2, 'endOffset', 'int64'],
  [3, 'endEpoch', 'int32'],
  [4, 'ranges', ShareRange, 'repeated'],
]);

/** With neither `open` nor `write`, it checks that the sender is still the writer of the state. */
export interface ShareOperation {
  topicId: string;
  partition: number;
  /** empty with `open` */
  stateId: string;
  leaderEpoch: number;
  writerEpoch: number;
  open?: ShareOpening | undefined;
  write?: ShareProgress | undefined;
}
export const ShareOperation = message<ShareOperation>('ShareOperation', [
  [1, 'topicId', 'string'],
  [2, 'partition', 'int32'],
  [3, 'stateId', 'string'],
  [4, 'leaderEpoch', 'int32'],
  [5, 'writerEpoch', 'int64'],
  [6, 'open', ShareOpening],
  [7, 'write', ShareProgress],
]);

/** coordinator/src/group/share/share-state.ts explains the fields of the following messages. */
export interface ShareStateRequest {
  /** repeated in the response */
  number: number;
  groupId: string;
  operations: ShareOperation[];
}
export const ShareStateRequest = message<ShareStateRequest>('ShareStateRequest', [
  [1, 'number', 'int64'],
  [2, 'groupId', 'string'],
  [3, 'operations', ShareOperation, 'repeated'],
]);

export interface ShareResult {
  error: number;
  /** this and the next two only for `open` */
  stateId: string;
  writerEpoch: number;
  progress?: ShareProgress | undefined;
}
export const ShareResult = message<ShareResult>('ShareResult', [
  [1, 'error', 'int32'],
  [2, 'stateId', 'string'],
  [3, 'writerEpoch', 'int64'],
  [4, 'progress', ShareProgress],
]);

export interface ShareStateResponse {
  number: number;
  /** of the whole call, which may still take effect */
  error: number;
  /** in the order of the operations */
  results: ShareResult[];
}
export const ShareStateResponse = message<ShareStateResponse>('ShareStateResponse', [
  [1, 'number', 'int64'],
  [2, 'error', 'int32'],
  [3, 'results', ShareResult, 'repeated'],
]);

export interface DeadLetterRequest {
  topicId: string;
  partition: number;
  batch: Buffer;
}
export const DeadLetterRequest = message<DeadLetterRequest>('DeadLetterRequest', [
  [1, 'topicId', 'string'],
  [2, 'partition', 'int32'],
  [3, 'batch', 'bytes'],
]);

export interface ResumedPartition {
  topicId: string;
  partition: number;
}
export const ResumedPartition = message<ResumedPartition>('ResumedPartition', [
  [1, 'topicId', 'string'],
  [2, 'partition', 'int32'],
]);

export interface ResumeDeadLettersRequest {
  groupId: string;
  partitions: ResumedPartition[];
}
export const ResumeDeadLettersRequest = message<ResumeDeadLettersRequest>('ResumeDeadLettersRequest', [
  [1, 'groupId', 'string'],
  [2, 'partitions', ResumedPartition, 'repeated'],
]);

export interface ResumeDeadLettersResponse {
}
export const ResumeDeadLettersResponse = message<ResumeDeadLettersResponse>('ResumeDeadLettersResponse', [
]);

export interface DeadLetterResponse {
  error: number;
  message: string;
}
export const DeadLetterResponse = message<DeadLetterResponse>('DeadLetterResponse', [
  [1, 'error', 'int32'],
  [2, 'message', 'string'],
]);

export interface ShareTopicsRequest {
  groupId: string;
}
export const ShareTopicsRequest = message<ShareTopicsRequest>('ShareTopicsRequest', [
  [1, 'groupId', 'string'],
]);

export interface ShareTopicsResponse {
  error: number;
  /** empty for an unknown group */
  topicIds: string[];
}
export const ShareTopicsResponse = message<ShareTopicsResponse>('ShareTopicsResponse', [
  [1, 'error', 'int32'],
  [2, 'topicIds', 'string', 'repeated'],
]);

export interface TransactionPartitions {
  topic: string;
  partitions: number[];
  /** as the partition leader knows it; empty from brokers of older releases */
  topicId: Buffer;
}
export const TransactionPartitions = message<TransactionPartitions>('TransactionPartitions', [
  [1, 'topic', 'string'],
  [2, 'partitions', 'int32', 'repeated'],
  [3, 'topicId', 'bytes'],
]);

export interface JoinTransactionRequest {
  transactionalId: string;
  producerId: number;
  producerEpoch: number;
  topics: TransactionPartitions[];
  /** the client has added the partitions itself */
  verifyOnly: boolean;
}
export const JoinTransactionRequest = message<JoinTransactionRequest>('JoinTransactionRequest', [
  [1, 'transactionalId', 'string'],
  [2, 'producerId', 'int64'],
  [3, 'producerEpoch', 'int32'],
  [4, 'topics', TransactionPartitions, 'repeated'],
  [5, 'verifyOnly', 'bool'],
]);

export interface JoinTransactionResponse {
  error: number;
}
export const JoinTransactionResponse = message<JoinTransactionResponse>('JoinTransactionResponse', [
  [1, 'error', 'int32'],
]);

export interface NumberedJoin {
  /** identifies the request in this stream */
  number: number;
  join?: JoinTransactionRequest | undefined;
}
export const NumberedJoin = message<NumberedJoin>('NumberedJoin', [
  [1, 'number', 'int64'],
  [2, 'join', JoinTransactionRequest],
]);

export interface JoinManyRequest {
  joins: NumberedJoin[];
}
export const JoinManyRequest = message<JoinManyRequest>('JoinManyRequest', [
  [1, 'joins', NumberedJoin, 'repeated'],
]);

export interface JoinResult {
  number: number;
  error: number;
}
export const JoinResult = message<JoinResult>('JoinResult', [
  [1, 'number', 'int64'],
  [2, 'error', 'int32'],
]);

export interface JoinManyResponse {
  results: JoinResult[];
}
export const JoinManyResponse = message<JoinManyResponse>('JoinManyResponse', [
  [1, 'results', JoinResult, 'repeated'],
]);

export interface PartitionMarker {
  /** identifies the marker in this stream */
  number: number;
  topicId: Buffer;
  partition: number;
  /** a leader with another epoch rejects the marker */
  leaderEpoch: number;
  producerId: number;
  producerEpoch: number;
  coordinatorEpoch: number;
  transactionVersion: number;
  committed: boolean;
}
export const PartitionMarker = message<PartitionMarker>('PartitionMarker', [
  [1, 'number', 'int64'],
  [2, 'topicId', 'bytes'],
  [3, 'partition', 'int32'],
  [4, 'leaderEpoch', 'int32'],
  [5, 'producerId', 'int64'],
  [6, 'producerEpoch', 'int32'],
  [7, 'coordinatorEpoch', 'int32'],
  [8, 'transactionVersion', 'int32'],
  [9, 'committed', 'bool'],
]);

export interface WriteMarkersRequest {
  /** read from the first message of a stream, like the next two */
  brokerId: number;
  brokerEpoch: number;
  /** increases with each stream of the broker */
  stream: number;
  markers: PartitionMarker[];
}
export const WriteMarkersRequest = message<WriteMarkersRequest>('WriteMarkersRequest', [
  [1, 'brokerId', 'int32'],
  [2, 'brokerEpoch', 'int64'],
  [3, 'stream', 'int64'],
  [4, 'markers', PartitionMarker, 'repeated'],
]);

export interface MarkerResult {
  number: number;
  /** 0: the marker is committed */
  error: number;
}
export const MarkerResult = message<MarkerResult>('MarkerResult', [
  [1, 'number', 'int64'],
  [2, 'error', 'int32'],
]);

export interface WriteMarkersResponse {
  results: MarkerResult[];
}
export const WriteMarkersResponse = message<WriteMarkersResponse>('WriteMarkersResponse', [
  [1, 'results', MarkerResult, 'repeated'],
]);

/** The calls that the active controller and the consoles of all nodes make to brokers. */
export const Broker = {
  /** A response proves that other nodes can reach the broker, and not only the reverse. */
  Ping: method('/moldau.peer.v1.Broker/Ping', 'unary', PingRequest, PingResponse),
  /**
   * The controller requests that a leader give up leaderships. The leader proposes each successor with AlterPartition, once
   * that has reached the log end (P29). Only a broker that announces safeguards.version is called.
   */
  HandOver: method('/moldau.peer.v1.Broker/HandOver', 'unary', HandOverRequest, HandOverResponse),
  /**
   * Streams the replication state of this node, which may be a dedicated controller. It responds immediately, after
   * each change, and four times a second as a heartbeat. A later request replaces the previous one.
   */
  Watch: method('/moldau.peer.v1.Broker/Watch', 'stream', WatchRequest, WatchResponse),
  /**
   * Proxies a moldau.client.v1 call for a console user. The first message names the method and the principal. All later
   * messages, in both directions, belong to the proxied call.
   */
  Forward: method('/moldau.peer.v1.Broker/Forward', 'stream', Forwarded, Forwarded),
  /** Carries a Kafka request that has no equivalent in moldau.client.v1. It is served only within Forward. */
  Ask: method('/moldau.peer.v1.Broker/Ask', 'unary', AskRequest, AskResponse),
  /** Lists the connections to the node's client ports. */
  Clients: method('/moldau.peer.v1.Broker/Clients', 'unary', ClientsRequest, ClientsResponse),
  /** Returns the latest audit log lines of this node, which may be a dedicated controller. */
  Audit: method('/moldau.peer.v1.Broker/Audit', 'unary', AuditRequest, AuditResponse),
};

/**
 * The calls that brokers make to the active controller. Any other controller returns NOT_CONTROLLER and the leader that
 * it knows.
 */
export const Controller = {
  /**
   * Registers a new broker incarnation, with the evidence that decides whether it keeps its ISR and ELR memberships
   * (KIP-631, KIP-966).
   */
  RegisterBroker: method('/moldau.peer.v1.Controller/RegisterBroker', 'unary', RegisterBrokerRequest, RegisterBrokerResponse),
  /** One stream of heartbeats for the lifetime of a broker. A broken stream suggests that the broker has failed. */
  Heartbeat: method('/moldau.peer.v1.Controller/Heartbeat', 'stream', HeartbeatRequest, HeartbeatResponse),
  /** A partition leader proposes a new set of in-sync replicas (KIP-497, 903). */
  AlterPartition: method('/moldau.peer.v1.Controller/AlterPartition', 'unary', AlterPartitionRequest, AlterPartitionResponse),
  /** Allocates a block of producer ids that is never allocated again (KIP-98). */
  AllocateProducerIds: method('/moldau.peer.v1.Controller/AllocateProducerIds', 'unary', AllocateProducerIdsRequest, AllocateProducerIdsResponse),
  /** Assigns a node id to a joining node that has none, once for each directory id. */
  AssignNodeId: method('/moldau.peer.v1.Controller/AssignNodeId', 'unary', AssignNodeIdRequest, AssignNodeIdResponse),
  /** A client's administrative request in Kafka's encoding, on behalf of its principal (KIP-590). */
  Forward: method('/moldau.peer.v1.Controller/Forward', 'unary', ForwardRequest, ForwardResponse),
  /** Like Forward, but executed at most once per request_id, even across a controller failover. */
  ForwardOnce: method('/moldau.peer.v1.Controller/ForwardOnce', 'unary', ForwardRequest, ForwardResponse),
  /** A call of moldau.client.v1.Operations, on behalf of its principal. */
  Operate: method('/moldau.peer.v1.Controller/Operate', 'unary', OperateRequest, OperateResponse),
  /** Checks whether a node may stop now, or requests the grant for that (O10). */
  RequestRestart: method('/moldau.peer.v1.Controller/RequestRestart', 'unary', RestartRequest, RestartResponse),
  /**
   * The calls for mirrors may be repeated. The calling broker has authorized them.
   * Creates, alters or deletes a mirror.
   */
  AlterMirror: method('/moldau.peer.v1.Controller/AlterMirror', 'unary', AlterMirrorRequest, MirrorResponse),
  /** Creates or adopts topics of a mirror, adds partitions to them, and copies their configs. */
  SyncMirrorTopics: method('/moldau.peer.v1.Controller/SyncMirrorTopics', 'unary', SyncMirrorTopicsRequest, SyncMirrorTopicsResponse),
  /** Pauses, resumes or promotes topics of a mirror. */
  AlterMirrorTopics: method('/moldau.peer.v1.Controller/AlterMirrorTopics', 'unary', AlterMirrorTopicsRequest, MirrorResponse),
  /** Makes all replicas of these partitions discard what the source does not have. */
  CutMirrorPartitions: method('/moldau.peer.v1.Controller/CutMirrorPartitions', 'unary', CutMirrorPartitionsRequest, MirrorResponse),
  /** A leader stores the state of mirror partitions that the next leader needs. */
  AlterMirrorPartitions: method('/moldau.peer.v1.Controller/AlterMirrorPartitions', 'unary', AlterMirrorPartitionsRequest, AlterMirrorPartitionsResponse),
  /**
   * The calls for tiered storage may be repeated. The calling broker has authorized them.
   * A leader replaces the remote pointer of its partition.
   */
  CommitRemote: method('/moldau.peer.v1.Controller/CommitRemote', 'unary', CommitRemoteRequest, RemoteResponse),
  /** Names the marker object of the store, unless one is named already. */
  MarkRemoteStore: method('/moldau.peer.v1.Controller/MarkRemoteStore', 'unary', MarkRemoteStoreRequest, RemoteResponse),
  /** Reports that the prefix of a deleted topic is empty. */
  FinishRemoteDeletion: method('/moldau.peer.v1.Controller/FinishRemoteDeletion', 'unary', FinishRemoteDeletionRequest, RemoteResponse),
  /** Creates a topic whose records are already in the store. */
  RestoreRemoteTopic: method('/moldau.peer.v1.Controller/RestoreRemoteTopic', 'unary', RestoreRemoteTopicRequest, RemoteResponse),
};

/** What `moldau doctor` collects from each node. It works without a quorum, and no decision of a node depends on it. */
export const Diagnosis = {
  /** Returns the report of the receiving node. It contains no record and no secret. */
  Report: method('/moldau.peer.v1.Diagnosis/Report', 'unary', NodeReportRequest, NodeReportResponse),
};

/**
 * Lets a node or a tool find out which cluster another node belongs to. It works without a quorum, and also while the
 * node waits to found or join a cluster.
 */
export const Discovery = {
  /** Returns the identity of the receiving node and what it knows of the metadata quorum. */
  Discover: method('/moldau.peer.v1.Discovery/Discover', 'unary', DiscoverRequest, DiscoverResponse),
};

/**
 * Statistics that nodes exchange for the console and for monitoring. They are read from memory, and no decision depends
 * on them. An unknown value is -1. A stream has one request and a response in parts.
 */
export const Figures = {
  /** Returns the statistics of the receiving node. */
  Node: method('/moldau.peer.v1.Figures/Node', 'unary', NodeFiguresRequest, NodeFigures),
  /** Returns the offsets of the partitions that the broker leads. */
  Offsets: method('/moldau.peer.v1.Figures/Offsets', 'stream', LedOffsetsRequest, LedOffsets),
  /** Returns the lag of the groups that the broker coordinates. */
  Groups: method('/moldau.peer.v1.Figures/Groups', 'stream', GroupFiguresRequest, CoordinatedGroups),
};

/**
 * Lets a broker collect the state of a mirror from the partition leaders and group coordinators. The peer port also
 * serves VerifyMirrorPartition and ResyncMirrorPartition of moldau.client.v1.Mirrors, for the partitions that it leads.
 */
export const MirrorReports = {
  Report: method('/moldau.peer.v1.MirrorReports/Report', 'unary', MirrorReportRequest, MirrorReport),
};

/**
 * The metadata quorum: Kafka's pull-based Raft (KIP-595, KIP-630, KIP-996). Every call is unary.
 * Only nodes that support voter changes (KIP-853) send leader_address and quorum_id, which identifies the history of
 * the sender's log (R24).
 */
export const Quorum = {
  /** A candidate requests a vote. With pre_vote, it only checks whether it would get one. */
  Vote: method('/moldau.peer.v1.Quorum/Vote', 'unary', VoteRequest, VoteResponse),
  /** A new leader announces its epoch to the voters that have not fetched from it yet. */
  BeginQuorumEpoch: method('/moldau.peer.v1.Quorum/BeginQuorumEpoch', 'unary', BeginQuorumEpochRequest, BeginQuorumEpochResponse),
  /** A leader resigns and names its preferred successors. */
  EndQuorumEpoch: method('/moldau.peer.v1.Quorum/EndQuorumEpoch', 'unary', EndQuorumEpochRequest, EndQuorumEpochResponse),
  /** Replicates the metadata log to followers and observers. The leader holds the request until it has something new. */
  Fetch: method('/moldau.peer.v1.Quorum/Fetch', 'unary', QuorumFetchRequest, QuorumFetchResponse),
  /** Copies a snapshot in chunks to a replica whose next offset is no longer in the leader's log. */
  FetchSnapshot: method('/moldau.peer.v1.Quorum/FetchSnapshot', 'unary', FetchSnapshotRequest, FetchSnapshotResponse),
};

/** The calls of `moldau quorum recover`. They work without a quorum, and each may be repeated. */
export const Recovery = {
  /** Returns the state of the receiving node. It changes nothing. */
  Inspect: method('/moldau.peer.v1.Recovery/Inspect', 'unary', InspectRequest, Survivor),
  /** Returns what a recovery from the receiving node's metadata log would mean for the partitions. */
  Preview: method('/moldau.peer.v1.Recovery/Preview', 'unary', PreviewRequest, PreviewResponse),
  /** Takes one step durably. The node restarts after most steps. */
  Advance: method('/moldau.peer.v1.Recovery/Advance', 'unary', RecoveryStep, RecoveryStepResult),
};

/**
 * A follower fetches all partitions that one broker leads over one stream, which acts as an incremental fetch session
 * (KIP-227). It sends only changes: added and removed partitions, and positions that have advanced. The written
 * position of a page-cache topic and the flushed position of other topics are sent immediately, even while a response
 * is outstanding. The leader has one response in flight, and sends the next only after a request has acknowledged it in
 * `acked`. It responds when it has records, a higher high watermark, or an error. A response with only high watermarks
 * repeats the previous number and is not acknowledged. The leader may hold it back briefly, to join it with records.
 */
export const Replication = {
  Fetch: method('/moldau.peer.v1.Replication/Fetch', 'stream', ReplicaFetchRequest, ReplicaFetchResponse),
};

/** Dynamic settings that only the node to which they apply can validate, because they name its files. */
export const NodeSettings = {
  /** Returns whether the receiving node could apply a change. It changes nothing. */
  Check: method('/moldau.peer.v1.NodeSettings/Check', 'unary', CheckSettingsRequest, CheckSettingsResponse),
};

/** The calls between brokers for a share group. */
export const Shares = {
  /** To a group coordinator, which stores the state of the group's partitions. Results may come in any order. */
  State: method('/moldau.peer.v1.Shares/State', 'stream', ShareStateRequest, ShareStateResponse),
  /** To the leader of a partition of a dead-letter topic. It responds when the batch is committed. */
  Append: method('/moldau.peer.v1.Shares/Append', 'unary', DeadLetterRequest, DeadLetterResponse),
  /** From a group coordinator to the leader of partitions whose stored state has records that wait for their dead letters. */
  Resume: method('/moldau.peer.v1.Shares/Resume', 'unary', ResumeDeadLettersRequest, ResumeDeadLettersResponse),
  /** To a group coordinator. Returns the topics that the group has subscribed to. */
  Topics: method('/moldau.peer.v1.Shares/Topics', 'unary', ShareTopicsRequest, ShareTopicsResponse),
};

/** The calls between transaction coordinators and the leaders of the partitions in a transaction. */
export const Participants = {
  /** A leader sends this to the transaction coordinator before it appends a transaction's first batch (KIP-890). */
  Join: method('/moldau.peer.v1.Participants/Join', 'unary', JoinTransactionRequest, JoinTransactionResponse),
  /** Like Join, for many transactions on one stream. Responses may arrive in any order. */
  JoinMany: method('/moldau.peer.v1.Participants/JoinMany', 'stream', JoinManyRequest, JoinManyResponse),
  /**
   * A coordinator writes transaction markers to another broker's partitions. That broker accepts only the newest stream
   * of each coordinator, so that a delayed marker cannot end a later transaction. Responses may arrive in any order.
   */
  WriteMarkers: method('/moldau.peer.v1.Participants/WriteMarkers', 'stream', WriteMarkersRequest, WriteMarkersResponse),
};
