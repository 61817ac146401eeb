// The diagnostics channels of docs/sdk/observability.md. While a channel has no subscriber, the SDK builds no message.
import { channel, type TracingChannel, tracingChannel } from 'node:diagnostics_channel';
import type { ClientConfiguration } from '@moldau/core';
import type { ConsumerRecord, RecordMetadata, TopicPartition } from './record.ts';

/** The fields that the messages of all tracing channels have. */
export interface TraceMessage<Result = unknown> {
  /** The `clientId` option. */
  readonly clientId: string;
  /** The operation's result, from `asyncStart` on. */
  readonly result?: Result;
  /** The operation's error, from `error` on. */
  readonly error?: unknown;
}

/** The message of an operation that calls the application or sends records. */
export interface WrappableMessage extends TraceMessage {
  /** A subscriber of `start` may set this, to run the operation in a context of its own. It must call `operation` once. */
  wrap?: <Result>(operation: () => Result) => Result;
}

/** The message of the tracing channel `moldau:send`, for one record from the call until it is acknowledged or fails. */
export interface SendMessage extends TraceMessage<RecordMetadata> {
  /** The topic's name. */
  readonly topic: string;
  /** Whether the record's value is null. */
  readonly isTombstone: boolean;
  /** A copy of the record's headers, which is what will be sent. A subscriber of `start` may change it. */
  readonly headers: (readonly [name: string, value: string | Uint8Array | null])[];
}

/** The message of the tracing channel `moldau:process`, for one attempt of `run` to decode and handle records. */
export interface ProcessMessage extends WrappableMessage {
  /** The consumer's group, if it has one. */
  readonly group: string | undefined;
  /** The records as they were read. There are several only with `handleBatch`. */
  readonly records: readonly ConsumerRecord[];
  /** The number of this attempt, starting at 1. */
  readonly attempt: number;
}

/** The message of the tracing channel `moldau:transaction`, for one transaction until its outcome. */
export interface TransactionMessage extends WrappableMessage {
  /** The producer's transactional id. */
  readonly transactionalId: string;
}

/** The message of the tracing channel `moldau:commit`, for one offset commit outside of a transaction. */
export interface CommitMessage extends TraceMessage {
  /** The consumer's group. */
  readonly group: string;
  /** The offset of the next record to read in each partition. */
  readonly offsets: readonly (TopicPartition & { readonly offset: number })[];
}

/** The message of the plain channel `moldau:consumer`, which is published when a consumer is created or has closed. */
export interface ConsumerMessage {
  /** The `clientId` option. */
  readonly clientId: string;
  /** The consumer's group, if it has one. */
  readonly group: string | undefined;
  /** The consumer. */
  readonly consumer: {
    readonly assignment: readonly TopicPartition[];
    lag(partition?: TopicPartition): number | undefined;
  };
  /** False in the first message about a consumer, and true in the second. */
  readonly isClosed: boolean;
}

/** The order of the two type parameters differs between versions of `@types/node`, and users compile with their own. */
type Tracing<Message extends object> = TracingChannel<Message, Message>;

export const sendChannel: Tracing<SendMessage> = tracingChannel('moldau:send');
export const processChannel: Tracing<ProcessMessage> = tracingChannel('moldau:process');
export const transactionChannel: Tracing<TransactionMessage> = tracingChannel('moldau:transaction');
export const commitChannel: Tracing<CommitMessage> = tracingChannel('moldau:commit');
export const consumerChannel = channel('moldau:consumer');

/** Publishes an async operation, inside the `wrap` that a subscriber has set. */
export function traceWrapped<Message extends WrappableMessage, Result>(
  on: Tracing<Message>,
  message: Message,
  operation: () => Result | Promise<Result>,
): Promise<Result> {
  return on.tracePromise(async () => (message.wrap === undefined ? operation() : message.wrap(operation)), message);
}

export function identityOf(configuration: ClientConfiguration): Pick<ProcessMessage, 'clientId' | 'group'> {
  return { clientId: configuration['client.id'], group: configuration['group.id'] ?? undefined };
}
