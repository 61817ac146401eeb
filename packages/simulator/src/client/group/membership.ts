import type { CoordinatorLink } from './coordinator-link.ts';

/** The partitions of a member, with the group generation or member epoch in which it got them. */
export interface Assignment {
  readonly generation: number;
  readonly partitions: readonly number[];
}

export interface MembershipOptions {
  readonly name: string;
  readonly group: string;
  readonly link: CoordinatorLink;
  readonly topic: { readonly name: string; readonly partitions: number };
}

/** One of the two group protocols. */
export interface Membership {
  readonly memberId: string;
  /** Resolves to undefined if the join must be retried. */
  join(): Promise<Assignment | undefined>;
  /** Sends a heartbeat. Resolves to the member's assignment, or to undefined if it must rejoin. */
  heartbeat(assignment: Assignment): Promise<Assignment | undefined>;
  leave(): Promise<void>;
  /** Discards the member id, so that the next join creates a new member. */
  forget(): void;
}
