// The SDK. Start with cluster.ts, the client that `connect` returns. It creates the four public classes: producer.ts,
// consumer.ts, queue.ts and admin.ts. The first three pass calls and responses to a state machine without I/O, and
// perform its effects on streams to the leaders. Those use gRPC, or kafka-transport/src/ on Apache Kafka.
//
// Hints about missing ACLs: required-permission.ts. Logging: client-logger.ts. Diagnostics channels: diagnostics.ts.
// Producers, consumers and queues that are never closed: open-objects.ts. Checks of arguments: argument-rules.ts, and
// for each admin method admin/admin-arguments.ts.
//
// io/              `connect` and the choice of protocol: connect.ts. Why the first connection fails:
//                  setup-diagnosis.ts.
// cluster/         Metadata: metadata-cache.ts, cluster-view.ts. Reconnecting: broker-connections.ts. Failover between
//                  brokers: any-broker.ts. Finding coordinators: coordinator.ts.
// producer/        Validation: validate-record.ts. The buffer and `max.block.ms`: record-accumulator.ts. Partitioning:
//                  record-partitioner.ts. Batching, linger and sequence numbers: partition-queue.ts. Sending, retries
//                  and the delivery timeout: producer-machine.ts, batch-action.ts. Transactions: transactions.ts.
//                  `writable`: producer-stream.ts.
// consumer/        Fetches and offset resets: consumer-machine.ts. A partition's position: partition-reader.ts. Its
//                  fetched batches: record-buffer.ts. The limit on memory: memory-budget.ts, fetch-sizes.ts, and for
//                  `run` partition-backlog.ts. Which partitions are read, and where one without an offset begins
//                  (`from`, new topics and partitions): assignment.ts. `pause`: pauses.ts. Codecs: record-decoder.ts.
//                  `stream`: consumer-stream.ts. Reports of stalls: stall-watch.ts. `run`: consumer-run.ts, with its
//                  options in run-options.ts, concurrency and order in parallel-run.ts, retries in retrier.ts, timeouts
//                  in handler-timeout.ts, and dead-letters.ts. `run` with transactions: transactional-run.ts,
//                  result-writer.ts.
// consumer/group/  Rebalances: group-session.ts, rebalance-hooks.ts. Heartbeats: group-member.ts. Which offset of a
//                  partition is committed, and when a commit is skipped: partition-progress.ts. The last poll, and the
//                  offsets of a lost assignment: held-partitions.ts. Sending commits: offset-commits.ts,
//                  automatic-commits.ts. `max.poll.interval.ms`: poll-timer.ts. The input of transactions:
//                  transaction-input.ts. The records of a stream: streamed-records.ts. Keeping offsets from
//                  expiring: offset-renewal.ts.
// queue/           Streams to leaders: queue-machine.ts. Prefetching and the renewal of locks: held-locks.ts.
//                  Acknowledgements: outbox.ts. A job's outcome and backoff: active-job.ts. `run`: queue-run.ts.
//                  `for await`: job-iteration.ts. Rate limits: start-window.ts. Options: queue-options.ts.
// topic/           Typed topics: topic.ts. `json` and the other codecs: codec.ts, parse-json.ts, stringify-json.ts.
//                  Integers beyond 2^53: validate-exactly.ts, large-integers.ts.
// admin/           topic-admin.ts, cluster-admin.ts (configs, leaders and replicas), group-admin.ts, queue-admin.ts,
//                  transaction-admin.ts, security-admin.ts, mirror-admin.ts, node-admin.ts, storage-admin.ts. Lag:
//                  measure-lag.ts. A queue's dead-letter topic: prepare-dead-letter-topic.ts. Promotions:
//                  promote-mirror.ts. Retries: send-request.ts.
// redrive/         Sending dead letters back: plan-redrive.ts, send-back.ts. Which are done: redrive-progress.ts.
//                  Their order and compression: ordered-sender.ts.
// otel/            The entry point `moldau/otel`: io/instrument.ts. Spans: operations.ts. Trace context:
//                  trace-headers.ts.

export {
  type ClientOptions,
  type ErrorCode,
  type ErrorName,
  type LogFields,
  type Logger,
  MoldauError,
  type Offset,
  type Secret,
  type Timestamp,
  type Uuid,
} from '@moldau/core';
export type { Acl, AclFilterWords, NewAcl, Quota, QuotaEntity, QuotaKey, ScramMechanism } from '@moldau/security';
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
export type { PartitionSelection } from './consumer/pauses.ts';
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
export { type BearerToken, type ConnectOptions, connect } from './io/connect.ts';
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
export {
  bytes,
  type Codec,
  type DecodeContext,
  type EncodeContext,
  type JsonOptions,
  json,
  nullable,
  text,
} from './topic/codec.ts';
export { CodecError, type CodecIssue } from './topic/codec-error.ts';
export type { SchemaIssue, SchemaResult, StandardSchema } from './topic/standard-schema.ts';
export {
  type AnyConsumerRecord,
  type InputOf,
  type KeyField,
  type OutgoingRecord,
  type OutputOf,
  type RawCodec,
  type RecordHeaders,
  type RecordOf,
  type RecordOptions,
  type Topic,
  type TypedProducerRecord,
  type TypedRecord,
  topic,
  type UntypedProducerRecord,
} from './topic/topic.ts';
export type { OrTopic } from './topic/topic-names.ts';
