// A client of any cluster that speaks Kafka's protocol, for mirrors, `moldau copy` and the SDK's Kafka transport. Start
// with kafka-client.ts, which finds brokers, leaders and coordinators. A request goes through kafka-connection.ts
// (versions) and request-channel.ts (order and timeouts) to io/socket-dial.ts (TCP and TLS). SASL, reauthentication and
// what follows a rejection: authenticate.ts. Error messages: kafka-client-error.ts. Requests that mirrors and copies
// share: groups.ts, share-groups.ts, topic-configs.ts, list-offsets.ts and open-transactions.ts.

export type { ClusterMetadata, Leader, PartitionMetadata, TopicMetadata } from './cluster-metadata.ts';
export { COPY_CHECKPOINT_TOPIC } from './copy-checkpoint-topic.ts';
export {
  type CommittedOffset,
  commitsOffsets,
  committedOffsets,
  type GroupListing,
  groupMemberCount,
  hasMembers,
  isShareGroup,
  type ListedGroup,
  listAvailableGroups,
  listGroups,
  topicsOfMembers,
  uncheckedListingProblem,
} from './groups.ts';
export { type CoordinatorType, KafkaClient } from './kafka-client.ts';
export { brokerError, KafkaClientError, type KafkaClientErrorKind } from './kafka-client-error.ts';
export { KafkaConnection, type RequestFor, type RequestOptions } from './kafka-connection.ts';
export { EARLIEST, LATEST, listOffsets } from './list-offsets.ts';
export { withOpenTransactions } from './open-transactions.ts';
export { byLeader } from './partition-lists.ts';
export type { KafkaClientPorts, KafkaClientSettings, SaslSettings } from './settings.ts';
export {
  DEAD_LETTER_TOPIC,
  type GroupConfig,
  ownGroupConfigs,
  readShareGroup,
  type ShareGroupState,
  setGroupConfig,
  setShareStarts,
  shareGroupConfigs,
  shareStarts,
  unknownStartMessage,
} from './share-groups.ts';
export {
  ACCEPTS_DEAD_LETTERS,
  describeTopicConfigs,
  isSetOnTopic,
  portableConfigs,
  portableValue,
  topicConfigs,
} from './topic-configs.ts';
