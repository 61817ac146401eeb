import type { Clock, NameFilter, Random } from '@moldau/core';
import type { KafkaClient } from '@moldau/kafka-client';

/** A topic of the source that a mirror once copied from the target, with the same offsets. */
export interface PromotedTopic {
  /** Its name on the target. */
  readonly targetTopic: string;
  /** The log end of each partition at its promotion. Undefined while the topic is not promoted. */
  readonly offsets: ReadonlyMap<number, number> | undefined;
  /** For each partition, a time that is not later than its promotion. */
  readonly syncedAt: ReadonlyMap<number, number>;
}

export interface CopyOptions {
  readonly source: KafkaClient;
  readonly target: KafkaClient;
  readonly clock: Clock;
  readonly random: Pick<Random, 'uuid'>;
  /** Distinguishes several copies between the same two clusters. */
  readonly name: string;
  readonly topics: NameFilter;
  /** Undefined if no group offsets are translated. */
  readonly groups: NameFilter | undefined;
  /** Precedes the name of each topic on the target. */
  readonly prefix: string;
  /** Of new topics. Undefined stands for the target's default. */
  readonly replicationFactor: number | undefined;
  /** Whether the copy may write to a partition that holds records from elsewhere. */
  readonly mayAppend: boolean;
  /** Whether the copy of a compacted topic continues although it may have missed tombstones. */
  readonly mayMissDeletions?: boolean | undefined;
  /** Whether a topic on the target may remove records sooner than the source's, or replace their timestamps. */
  readonly acceptsTargetConfigs?: boolean | undefined;
  /** Returns the topics that are copied from their promotion offsets on, by their names on the source. */
  readonly findPromoted?: ((targetClusterId: string) => Promise<ReadonlyMap<string, PromotedTopic>>) | undefined;
  /** If set, the copy ends at the offsets where the source ended at the start, or after this long without progress. */
  readonly untilEnd: { readonly timeoutMs: number } | undefined;
  /** Receives a line for the operator. */
  readonly notify: (message: string) => void;
}
