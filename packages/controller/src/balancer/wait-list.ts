import { partitionName, type TopicPartition } from '@moldau/core';
import type { BalanceReason, BalanceWait, WaitCause } from '@moldau/placement';

const NAMES_MAX = 100;

const blockingCauses: readonly WaitCause[] = [
  'paused',
  'mode',
  'no-broker',
  'ineligible',
  'no-space',
  'no-store',
  'no-leader',
  'stalled',
  'reassignment',
];
/** The reasons that are about the number of copies. */
const healingReasons: readonly BalanceReason[] = ['decommission', 'lost', 'offline', 'replication-factor'];

export type Wait = Pick<BalanceWait, 'reason' | 'cause'> &
  Partial<Pick<BalanceWait, 'brokers' | 'awaited' | 'remainingMs' | 'isBlocked'>>;

type Group = BalanceWait & { partitionCount: number; remainingMs: number; readonly partitions: string[] };

/** Groups the partitions by what they wait for, because one cause can affect thousands. */
export class WaitList {
  readonly #groups = new Map<string, Group>();
  readonly #blocked = new Set<TopicPartition>();

  get waits(): BalanceWait[] {
    return [...this.#groups.values()].sort((one, other) => Number(other.isBlocked) - Number(one.isBlocked));
  }

  get blockedPartitions(): number {
    return this.#blocked.size;
  }

  /** Without a partition, the wait is about the brokers as a whole. */
  add(waiting: TopicPartition | undefined, wait: Wait): void {
    const { reason, cause, remainingMs = 0, isBlocked = blockingCauses.includes(cause) } = wait;
    const [brokers, awaited] = [sorted(wait.brokers), sorted(wait.awaited)];
    const key = `${reason}/${brokers}/${cause}/${awaited}/${isBlocked}`;
    const group = this.#groups.get(key) ?? {
      reason,
      brokers,
      cause,
      awaited,
      remainingMs,
      isBlocked,
      partitionCount: 0,
      partitions: [],
    };
    this.#groups.set(key, group);
    group.remainingMs = Math.ceil(Math.max(group.remainingMs, remainingMs));
    if (waiting === undefined) return;
    if (group.partitionCount++ < NAMES_MAX) group.partitions.push(partitionName(waiting));
    if (isBlocked && healingReasons.includes(reason)) this.#blocked.add(waiting);
  }
}

function sorted(ids: readonly number[] = []): number[] {
  return ids.toSorted((one, other) => one - other);
}
