// The cluster image: the state that every node derives from the metadata log. Start with cluster-image.ts.
// metadata-loader.ts replays committed records into it, and publishes each change as a delta (image-delta.ts).
// snapshot.ts turns an image back into records. Only the controller decides which records are written.
//
// Parts of the image: broker-registration.ts, partition-registration.ts, configuration-image.ts, node-goals.ts,
// mirror-image.ts, remote-image.ts. Feature levels: features.ts. Valid topic names: topic-names.ts. Effective settings:
// node-setting.ts, group-setting.ts, share-group-settings.ts, min-insync-replicas.ts. Replication of internal topics:
// internal-replication.ts. Configs of the registry's topic: schemas-topic-configs.ts.
//
// access/  The permissions that the controller's requests need: controller-rules.ts, operations-rule.ts.

export * from './access/index.ts';
export {
  type BrokerEndpoint,
  type BrokerRegistration,
  brokerToRecord,
  type FeatureRange,
  type SecurityProtocol,
} from './broker-registration.ts';
export { ClusterImage, type LogPosition } from './cluster-image.ts';
export type { CompletedRequest } from './completed-requests.ts';
export { type ConfigResource, ConfigurationImage, ResourceType } from './configuration-image.ts';
export { type ControllerRegistration, controllerToRecord, hasDroppedBrokerRole } from './controller-registration.ts';
export { CORDONED_LOG_DIRS, isCordonedPath, isSamePath, unknownLogDir } from './cordoned-log-dirs.ts';
export { credentialToRecord, type UserCredential } from './credential-image.ts';
export { drawRemoteId } from './draw-remote-id.ts';
export { drillClusterId, isDrill } from './drill-cluster-id.ts';
export {
  ADOPTION_LEVEL,
  cannotRead,
  type Feature,
  type FeatureLevels,
  type GatedFeature,
  gatedFeatures,
  hasOperations,
  hasSecurityRecords,
  isGatedFeature,
  LOG_DIRS_VERSION,
  MIRROR_VERSION,
  type NamedFeature,
  OPERATIONS_SETTING,
  OPERATIONS_VERSION,
  REMOTE_STORAGE_VERSION,
  SAFEGUARDS_VERSION,
  SECURITY_VERSION,
  SHARE_STATE_VERSION,
  SHARE_VERSION,
  settingAdvice,
  supportedFeatures,
  supportedLevel,
  supportsFeature,
  supportsOperations,
  unreadableFeature,
} from './features.ts';
export { finalizedFeatures, KRAFT_VERSION } from './finalized-features.ts';
export { groupSetting, groupSettingError } from './group-setting.ts';
export { hasOtherCopy } from './has-other-copy.ts';
export { imageContents } from './image-contents.ts';
export { type Changed, ImageDelta } from './image-delta.ts';
export { internalReplication } from './internal-replication.ts';
export { internedNodes } from './interned-nodes.ts';
export { decodeMetadataBatch, encodeMetadataBatch } from './metadata-batch.ts';
export { type ImageListener, MetadataLoader } from './metadata-loader.ts';
export { effectiveMinInsyncReplicas } from './min-insync-replicas.ts';
export {
  type Mirror,
  type MirrorTopic,
  type MirrorTopicState,
  mirrorTopicToRecord,
  mirrorToRecord,
  removeMirrorRecord,
} from './mirror-image.ts';
export {
  GAPS_ACCEPTED,
  isReadOnly,
  type LogCut,
  type MirrorFault,
  type MirrorFaultReason,
  type MirrorPartition,
  MirrorStart,
  mirrorFaultReasons,
  NEW_MIRROR_PARTITION,
  type SourceEpoch,
} from './mirror-partition.ts';
export { GROUPS_UNKNOWN_NOTE, isMirroredConfig, readOnlyReason } from './mirror-queries.ts';
export {
  avoidsLeadership,
  changeGoals,
  cordonReason,
  goalsOf,
  isBanned,
  isDataLossAccepted,
  isDecommissioning,
  isDrained,
  isInMaintenance,
  isSuperseded,
  mayReceiveReplicas,
  supersede,
  supersededAdvice,
} from './node-goal-queries.ts';
export { goalsToRecord, hasAnyGoal, type Maintenance, type NodeGoals, noGoals } from './node-goals.ts';
export { nodeSetting } from './node-setting.ts';
export {
  changeFromRecord,
  changePartition,
  changeToRecord,
  isLeaderlessOn,
  type MoveReason,
  type PartitionChange,
  type PartitionRegistration,
  partitionFromRecord,
  partitionToRecord,
} from './partition-registration.ts';
export { peerAddress, peerEndpoint } from './peer-address.ts';
export { quorumClusterId } from './quorum-cluster-id.ts';
export { awaitsLateFounders, type QuorumIdentity, quorumRecord } from './quorum-identity.ts';
export { decodeVotersBatch, encodeVotersBatch, type QuorumVoter } from './quorum-voters.ts';
export { type RecoveryReport, recoveryRecord } from './recovery-report.ts';
export {
  hasRemoteRecords,
  ownedIds,
  type RemotePointer,
  type RemoteTopic,
  remoteDeletionRecord,
  remotePointerRecord,
  remoteStoreRecord,
  remoteTopicRecord,
  removeRemoteTopicRecord,
} from './remote-image.ts';
export * from './schemas-topic-configs.ts';
export {
  groupSettingOrigins,
  nodeSettingOrigins,
  type Origin,
  type SettingsOfNode,
  Source,
  topicSettingOrigins,
} from './setting-origins.ts';
export {
  ACCEPTS_DEAD_LETTERS,
  DEAD_LETTER_TOPIC,
  deadLetterNameError,
  isShareGroupConfig,
  type ShareGroupSettings,
  shareGroupSettings,
  sharesDisabledReason,
} from './share-group-settings.ts';
export { decodeSnapshot, encodeSnapshot, type SnapshotId, snapshotRecords } from './snapshot.ts';
export { SnapshotHead } from './snapshot-head.ts';
export type { TopicImage } from './topic-image.ts';
export { isInternalTopic, metricName, topicNameError } from './topic-names.ts';
export { usedNodeIdRecord } from './used-node-ids.ts';
