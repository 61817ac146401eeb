import type { Failure, Paged, TopicPartition } from './failure.ts';
import type { Operation } from './session.ts';

export type LagStatus = 'ok' | 'slow' | 'stalled' | 'rewound' | 'stopped';

/** A row of `GET groups[?topic=NAME]` and of the `groups` view. */
export interface GroupRow {
  readonly group: string;
  readonly state: string;
  /** `classic`, `consumer` or `share`. */
  readonly protocol: string;
  readonly members: number;
  readonly coordinator: number;
  readonly lag: number | null;
  readonly verdict: LagStatus | null;
  readonly topics: readonly string[];
}

/** Sorted by name. */
export interface GroupList extends Paged {
  readonly groups: readonly GroupRow[];
  /** Brokers that did not respond. The groups that they coordinate are missing. */
  readonly silent: readonly number[];
}

export interface MemberRow {
  readonly id: string;
  readonly instanceId: string;
  readonly clientId: string;
  readonly host: string;
  readonly assignment: readonly TopicPartition[];
}

/** The field names follow the columns of `kafka-consumer-groups`. */
export interface LagRow extends TopicPartition {
  readonly group: string;
  readonly currentOffset: number | null;
  readonly logStartOffset: number | null;
  readonly logEndOffset: number | null;
  readonly lag: number | null;
  /** The age of the first record that the group has not consumed. */
  readonly lagMs: number | null;
  readonly outside: 'below-start' | 'above-end' | null;
  readonly consumerId: string | null;
  readonly host: string | null;
  readonly clientId: string | null;
}

/** The response to `GET groups/NAME`. */
export interface DescribedGroup {
  readonly group: string;
  readonly type: 'classic' | 'consumer' | 'share';
  readonly state: string;
  readonly protocolType: string;
  readonly assignor: string;
  readonly coordinator: number;
  readonly members: readonly MemberRow[];
  readonly partitions: readonly LagRow[];
}

/** `GET groups/NAME/trend`: what the group's coordinator has observed since it became the coordinator. */
export interface GroupTrend {
  readonly verdict: LagStatus | null;
  readonly partitions: readonly (TopicPartition & {
    readonly verdict: LagStatus | null;
    readonly committedAt: number | null;
  })[];
  /** The group's total lag over at most one hour, oldest first. */
  readonly history: readonly (readonly [time: number, lag: number])[];
  /** Records per second produced to the group's topics (`recordsIn`) and consumed by the group (`recordsOut`). */
  readonly recordsIn: number | null;
  readonly recordsOut: number | null;
  readonly allowed: readonly Operation[];
}

/** The body of `POST groups/NAME/offsets`. While the group has members, the response is 409 and names them. */
export interface Reset {
  /** `earliest`, `latest`, `offset:N`, `shift:-N`, `time:2026-03-01T09:00Z`, `duration:2h` or `group:OTHER`. */
  readonly to: string;
  /** Entries such as `web` or `web:0,1`. The default is every partition with a committed offset. */
  readonly topics?: readonly string[];
  readonly dryRun?: boolean;
}

export interface ResetRow extends TopicPartition {
  readonly before: number | null;
  /** The committed offset after the reset. */
  readonly offset: number;
  /** Explains why the offset differs from the requested one. Empty otherwise. */
  readonly note: string;
  readonly error?: Failure;
}

export interface ResetResult {
  readonly group: string;
  readonly partitions: readonly ResetRow[];
}
