export type { ClusterMetadata, Leader, PartitionMetadata, TopicMetadata } from './cluster-metadata.ts';
export { COPY_CHECKPOINT_TOPIC } from './copy-checkpoint-topic.ts';
export {
  type CommittedOffset,
  commitsOffsets,
  committedOffsets,
  groupMemberCount,
  type ListedGroup,
  listGroups,
} from './groups.ts';
export { type CoordinatorType, KafkaClient } from './kafka-client.ts';
export { brokerError, KafkaClientError, type KafkaClientErrorKind } from './kafka-client-error.ts';
export { KafkaConnection, type RequestFor, type RequestOptions } from './kafka-connection.ts';
export { EARLIEST, LATEST, listOffsets } from './list-offsets.ts';
export { byLeader, byTopic, type TopicPartition } from './partition-lists.ts';
export type { KafkaClientPorts, KafkaClientSettings, SaslSettings } from './settings.ts';
export { portableConfigs, topicConfigs } from './topic-configs.ts';
