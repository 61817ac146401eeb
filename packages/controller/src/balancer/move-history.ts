import type { Instant } from '@moldau/core';
import type { Changed, PartitionRegistration } from '@moldau/metadata';
import type { BalanceMove, EndedMove } from '@moldau/placement';

const MOVES_MAX = 100;

/** The balancer's moves that ended under this controller. */
export class MoveHistory {
  readonly #ended: (BalanceMove & { readonly isComplete: boolean; readonly at: Instant })[] = [];

  observe(topic: string, { before, after }: Changed<PartitionRegistration>, now: Instant): void {
    if (before === undefined || after === undefined || before.moveReason === 'none') return;
    const { partition, moveReason: reason, adding, removing } = before;
    if (after.moveReason !== 'none' && String(after.adding) === String(adding)) return;
    const isComplete =
      adding.every((id) => after.replicas.includes(id) && !after.adding.includes(id)) &&
      !removing.some((id) => after.replicas.includes(id));
    this.#ended.unshift({ topic, partition, reason, adding, removing, isComplete, at: now });
    this.#ended.length = Math.min(this.#ended.length, MOVES_MAX);
  }

  /** Newest first. */
  ended(now: Instant): EndedMove[] {
    return this.#ended.map(({ at, ...move }) => ({ ...move, endedMsAgo: Math.round(now - at) }));
  }
}
