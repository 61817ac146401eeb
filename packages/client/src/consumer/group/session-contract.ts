import type { MoldauError } from '@moldau/core';
import type { StartingPoint, TopicPartition } from '../../record.ts';
import type { ConsumerInput } from '../consumer-contract.ts';
import type { ConsumerReporter } from '../consumer-reporter.ts';
import type { GroupHooks } from './rebalance-hooks.ts';

export interface GroupOptions extends GroupHooks {
  readonly group: string;
  readonly topics: readonly string[];
  readonly pattern: string;
  /** Manually assigned partitions. If there are any, the consumer does not join the group, and only commits offsets. */
  readonly partitions: readonly (TopicPartition & { readonly from?: StartingPoint | undefined })[];
}

/** What the session needs of the consumer it belongs to. */
export interface SessionConsumer {
  readonly reporter: ConsumerReporter;
  handle(input: ConsumerInput): void;
  position(partition: TopicPartition): number | undefined;
  leaderEpochBefore(partition: TopicPartition, offset: number): number;
  /** Queues an error for the next poll to throw. */
  reportError(error: unknown): void;
  /** Makes a waiting poll check for records again. */
  wake(): void;
  /** Called when the member has left its group because the application exceeded `max.poll.interval.ms`. */
  timedOut(error: MoldauError): void;
  /** Called after a revocation has ended. */
  released(): void;
  /**
   * Whether a stream or a transactional run is reading. They promise to lose no record, so the position at which they
   * begin in a partition without an offset is committed even without `enable.auto.commit`.
   */
  commitsStart(): boolean;
}
