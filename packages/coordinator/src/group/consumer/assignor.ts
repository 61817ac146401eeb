import type { TopicId } from '@moldau/core';
import type { Partitions } from './partitions.ts';

/** A member as an assignor sees it. */
export interface AssignorMember {
  readonly id: string;
  readonly instanceId: string | null;
  /** Members with equal subscriptions share one set, which lets assignors compare them quickly. */
  readonly topics: ReadonlySet<TopicId>;
  /** The member's previous target assignment. */
  readonly target: Partitions;
}

export type Assignment = ReadonlyMap<TopicId, ReadonlySet<number>>;

/** Assigns partitions of the existing subscribed topics. It is deterministic and returns one entry per member. */
export type Assignor = (
  members: readonly AssignorMember[],
  /** The partition count of each topic. */
  topics: ReadonlyMap<TopicId, number>,
) => ReadonlyMap<string, Assignment>;
