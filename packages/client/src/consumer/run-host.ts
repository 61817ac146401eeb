import type { ClientParts } from '../client-parts.ts';
import type { ConsumerRecord, TopicPartition } from '../record.ts';
import { CodecError } from '../topic/codec-error.ts';
import type { BacklogCompactor } from './backlog-compactor.ts';
import type { Subscription } from './check-dead-letter-topic.ts';
import type { Intake } from './consumer-contract.ts';
import type { ConsumerReporter } from './consumer-reporter.ts';
import type { DeadLetters } from './dead-letters.ts';
import type { GroupSession } from './group/group-session.ts';
import type { RecordDecoder } from './record-decoder.ts';

export type RoomOf = (partition: TopicPartition) => number;
/** Called synchronously with the records of a poll, as soon as the position has moved past them. */
export type OnTaken = (records: readonly ConsumerRecord[]) => void;

/** The parts of the consumer that a run uses. */
export interface RunHost extends ClientParts {
  readonly deadLetters: DeadLetters;
  readonly subscription: Subscription;
  readonly session: GroupSession | undefined;
  readonly decoder: RecordDecoder | undefined;
  readonly compactor: BacklogCompactor;
  readonly reporter: ConsumerReporter;
  readonly closing: AbortSignal;
  /** The signal from the consumer's options. */
  readonly signal: AbortSignal | undefined;
  poll(
    options: { readonly signal: AbortSignal; readonly maxRecords?: number; readonly roomOf: RoomOf },
    onTaken: OnTaken,
  ): Promise<unknown>;
  wake(): void;
  isPaused(partition: TopicPartition): boolean;
  seek(partition: TopicPartition, offset: number): void;
}

/** One call of `Consumer.run`, as its consumer controls it. */
export interface Run {
  /** Undefined if the run keeps no records beyond those of its last poll. */
  readonly intake?: Intake;
  run(): Promise<void>;
  /** Called when a partition was resumed or the assignment has changed. */
  recheck(): void;
  /** Called after the application's seek, which discards the partition's polled records. */
  sought(partition: TopicPartition): void;
  /** The number of records of a partition that were polled and wait for a handler. */
  waiting(partition: TopicPartition): number;
  /** Called when the member has left its group because no handler returned within `max.poll.interval.ms`. */
  timedOut(error: Error): void;
  /** Aborts the signals of the running handlers. */
  interrupt(reason: Error): void;
  /** Makes `run` settle without waiting for the handlers that are still running. */
  abandon(): void;
}

/** Adds the failed record's position to the error, so that the application can find the record. */
export function withRecordPosition(error: unknown, { topic, partition, offset }: ConsumerRecord): unknown {
  if (error instanceof Error && Object.isExtensible(error) && !('record' in error))
    Object.assign(error, { record: { topic, partition, offset } });
  return error;
}

/**
 * For a record that follows unfinished ones. Its error has no position, because an application that seeks past the
 * record would skip those too.
 */
export function withoutRecordPosition(error: unknown, record: ConsumerRecord): unknown {
  if (error instanceof CodecError && error.raw === record) Reflect.deleteProperty(error, 'record');
  return error;
}

export function precedes(one: ConsumerRecord, other: ConsumerRecord): boolean {
  return one.offset < other.offset && one.partition === other.partition && one.topic === other.topic;
}
