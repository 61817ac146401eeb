import type { Divergence, LogPosition } from '@moldau/core';
import type { ConsumerRecord, StartingPoint, TopicPartition } from '../record.ts';
import type { Intake } from './consumer-contract.ts';

/** A position in the topic that the consumer reads. `seek` takes it. */
export type ReaderPosition = Omit<LogPosition, 'topicId'>;

/** What fetch responses have shown to be gone from a log. The library decides whether it had applied any of that. */
export interface LogLoss {
  readonly divergence?: Divergence;
  /** Compaction has removed a tombstone that the consumer had not fetched, just below this offset. */
  readonly removedTo?: number;
}

/** What a library that drives a consumer needs besides its public methods. */
export interface LibraryConsumer {
  /** When the last successful fetch of the partition was sent. Its high watermark covers all that was committed then. */
  fetchedAt(partition: TopicPartition): number;
  /** The object that was passed to `seek`, unless a new assignment or a new topic has moved the position since. */
  lastSeek(partition: TopicPartition): StartingPoint | undefined;
  /** The position after the delivered records. Undefined while it is being looked up. */
  positionOf(partition: TopicPartition): ReaderPosition | undefined;
  /** The group's offset at the assignment, if its leader epoch can check the log. */
  committedPosition(partition: TopicPartition): ReaderPosition | undefined;
  /** Returns what was found since the last call. Call it before applying the records of a poll. */
  takeLoss(partition: TopicPartition): LogLoss | undefined;
  /** The offset after the last gap that compaction has left in the fetched batches, or 0. A marker is no gap. */
  gapTo(partition: TopicPartition): number;
  /** Whether the consumer has started over in a new topic of this name. */
  wasReplaced(topic: string): boolean;
  /** Restarts `max.poll.interval.ms` without a poll. */
  keepAlive(): void;
  /** Limits all later polls to what the library's backlog can take. */
  limitPolls(intake: Intake): void;
  /** Call it when the backlog has room again, so that a waiting poll continues. */
  wake(): void;
  /** Call it after each poll with the library's backlog, so that its records keep little more than their size alive. */
  compact(waiting: () => Iterable<ConsumerRecord>): void;
}

/** A registered symbol, like that of the library's client. */
export const LIBRARY_CONSUMER: unique symbol = Symbol.for('moldau.libraryConsumer');

export function libraryConsumerOf(consumer: object): LibraryConsumer {
  return Object(consumer)[LIBRARY_CONSUMER];
}
