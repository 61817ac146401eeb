export {
  type ClientOptions,
  type ErrorCode,
  type ErrorName,
  type LogFields,
  type Logger,
  MoldauError,
  type Offset,
  type Timestamp,
} from '@moldau/core';
export type { Acl, AclFilterWords, NewAcl, Quota, QuotaEntity, QuotaKey } from '@moldau/security';
export type {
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
export type * from './admin/balancer-contract.ts';
export type * from './admin/cluster-contract.ts';
export type * from './admin/group-contract.ts';
export type * from './admin/mirror-contract.ts';
export type * from './admin/node-contract.ts';
export type * from './admin/queue-contract.ts';
export type { NewReplicas, Reassignment, ReassignmentResult } from './admin/reassignments.ts';
export type * from './admin/security-contract.ts';
export { StorageAdmin } from './admin/storage-admin.ts';
export type * from './admin/storage-contract.ts';
export type * from './admin/transaction-contract.ts';
export { WrongGroupTypeError } from './admin/wrong-group-type-error.ts';
export { Admin } from './admin.ts';
export type { ClientLogger } from './client-logger.ts';
export type { ClientPorts } from './client-ports.ts';
export { bootstrapAddresses } from './cluster/bootstrap-addresses.ts';
export { Cluster, Cluster as Client, type ClusterOptions, type Protocol } from './cluster.ts';
export type { PollOptions } from './consumer/consumer-contract.ts';
export type { ConsumerEvents, RecordFailure } from './consumer/consumer-reporter.ts';
export type { ConsumerStream, StreamOptions } from './consumer/consumer-stream.ts';
export type { GroupHooks } from './consumer/group/rebalance-hooks.ts';
export type {
  Backoff,
  BatchRunOptions,
  HandlerContext,
  RunOptions,
  RunTransaction,
  TransactionalRunOptions,
} from './consumer/run-options.ts';
export { Consumer, type ConsumerOptions, type TypedAssignmentOptions, type TypedConsumerOptions } from './consumer.ts';
export type { CommitMessage, ConsumerMessage, ProcessMessage, SendMessage, TransactionMessage } from './diagnostics.ts';
export { type ConnectOptions, connect } from './io/connect.ts';
export { NonRetriableError } from './non-retriable-error.ts';
export type { Partitioner, PendingPartition, ProducerMetrics } from './producer/producer-contract.ts';
export type { WritableOptions } from './producer/producer-stream.ts';
export { SendAbortedError, type SendOptions } from './producer/send-deadline.ts';
export type { ClaimableConsumer, GroupReader, Transaction, TransactionOptions } from './producer/transaction.ts';
export {
  Producer,
  type ProducerEvents,
  type ProducerOptions,
} from './producer.ts';
export type * from './queue/queue-contract.ts';
export { Queue } from './queue.ts';
export type {
  AnyProducerRecord,
  ConsumerRecord,
  Delivery,
  ProducerRecord,
  RecordMetadata,
  StartingPoint,
  TopicPartition,
} from './record.ts';
export type * from './redrive/redrive-contract.ts';
export { RedriveStoppedError } from './redrive/redrive-stopped-error.ts';
export { bytes, type Codec, type DecodeContext, type EncodeContext, json, nullable, text } from './topic/codec.ts';
export { CodecError, type CodecIssue } from './topic/codec-error.ts';
export type { StandardSchema } from './topic/standard-schema.ts';
export {
  type AnyConsumerRecord,
  type InputOf,
  type OutgoingRecord,
  type OutputOf,
  type RecordHeaders,
  type RecordOf,
  type Topic,
  type TypedProducerRecord,
  type TypedRecord,
  topic,
} from './topic/topic.ts';
export type { OrTopic } from './topic/topic-names.ts';
