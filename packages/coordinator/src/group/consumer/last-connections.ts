import type { Instant } from '@moldau/core';
import { IdMap } from '../../runtime/id-map.ts';

/**
 * The minimum time for which a connection is remembered: longer than clients wait for a response before reconnecting.
 */
const KEPT_MS = 120_000;

/**
 * Remembers each member's latest connection. A heartbeat on an older connection was abandoned by its client, so its
 * list of owned partitions is stale.
 */
export class LastConnections {
  #recent = new IdMap<number>();
  #older = new IdMap<number>();
  #since = 0 as Instant;

  /**
   * Whether the member has already used a newer connection. Connections are numbered in the order they were accepted.
   */
  isOutdated(groupId: string, memberId: string, connection: number, now: Instant): boolean {
    if (now - this.#since > KEPT_MS) {
      this.#older = this.#recent;
      this.#recent = new IdMap();
      this.#since = now;
    }
    const key = keyOf(groupId, memberId);
    return connection < (this.#recent.get(key) ?? this.#older.get(key) ?? connection);
  }

  /** Call it only for a current connection of an actual member, so that rejected requests cannot fill the memory. */
  remember(groupId: string, memberId: string, connection: number): void {
    this.#recent.set(keyOf(groupId, memberId), connection);
  }
}

function keyOf(groupId: string, memberId: string): string {
  return `${groupId}\0${memberId}`;
}
