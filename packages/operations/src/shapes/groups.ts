import type { Failure, Paged, TopicPartition } from './failure.ts';
import type { Operation } from './session.ts';

export type LagStatus = 'ok' | 'slow' | 'stalled' | 'rewound' | 'stopped';

/** Of `GET groups[?topic=NAME]`, and of the view `groups`. */
export interface GroupRow {
  readonly group: string;
  readonly state: string;
  /** `classic` or `consumer`. */
  readonly protocol: string;
  readonly members: number;
  readonly coordinator: number;
  readonly lag: number | null;
  readonly verdict: LagStatus | null;
  readonly topics: readonly string[];
}

/** By name. */
export interface GroupList extends Paged {
  readonly groups: readonly GroupRow[];
  /** Brokers that did not answer: their groups are missing. */
  readonly silent: readonly number[];
}

export interface MemberRow {
  readonly id: string;
  readonly instanceId: string;
  readonly clientId: string;
  readonly host: string;
  readonly assignment: readonly TopicPartition[];
}

/** With the names of Kafka's own tool. */
export interface LagRow extends TopicPartition {
  readonly group: string;
  readonly currentOffset: number | null;
  readonly logStartOffset: number | null;
  readonly logEndOffset: number | null;
  readonly lag: number | null;
  /** How far it is behind: the age of the first record not read. */
  readonly lagMs: number | null;
  readonly outside: 'below-start' | 'above-end' | null;
  readonly consumerId: string | null;
  readonly host: string | null;
  readonly clientId: string | null;
}

/** `GET groups/NAME` */
export interface DescribedGroup {
  readonly group: string;
  readonly type: 'classic' | 'consumer';
  readonly state: string;
  readonly protocolType: string;
  readonly assignor: string;
  readonly coordinator: number;
  readonly members: readonly MemberRow[];
  readonly partitions: readonly LagRow[];
}

/** `GET groups/NAME/trend`: what its coordinator has seen since it became that. */
export interface GroupTrend {
  readonly verdict: LagStatus | null;
  readonly partitions: readonly (TopicPartition & {
    readonly verdict: LagStatus | null;
    readonly committedAt: number | null;
  })[];
  /** The lag of the whole group, an hour at most, the oldest first. */
  readonly history: readonly (readonly [time: number, lag: number])[];
  /** Records a second that its topics get, and that it reads. */
  readonly recordsIn: number | null;
  readonly recordsOut: number | null;
  readonly allowed: readonly Operation[];
}

/** `POST groups/NAME/offsets`. Answers 409 while the group has members, and names them. */
export interface Reset {
  /** `earliest`, `latest`, `offset:N`, `shift:-N`, `time:2026-03-01T09:00Z`, `duration:2h` or `group:OTHER`. */
  readonly to: string;
  /** `web` or `web:0,1`. Left out: all that it has an offset for. */
  readonly topics?: readonly string[];
  readonly dryRun?: boolean;
}

export interface ResetRow extends TopicPartition {
  readonly before: number | null;
  /** Where it goes on afterwards. */
  readonly offset: number;
  /** Why that is not the offset asked for, or empty. */
  readonly note: string;
  readonly error?: Failure;
}

export interface ResetResult {
  readonly group: string;
  readonly partitions: readonly ResetRow[];
}
