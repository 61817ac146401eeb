import type { Instant } from '@moldau/core';
import { IdMap } from '../../runtime/id-map.ts';

/** Longer than any client waits for an answer before it connects again. */
const KEPT_MS = 120_000;

/**
 * Over which connection each member spoke last. What comes over an older one is a request that its client has given up:
 * what that says of owned partitions is no longer true.
 */
export class LastConnections {
  #recent = new IdMap<number>();
  #older = new IdMap<number>();
  #since = 0 as Instant;

  /** Connections rise in the order in which they were accepted. */
  isOutdated(groupId: string, memberId: string, connection: number, now: Instant): boolean {
    if (now - this.#since > KEPT_MS) {
      this.#older = this.#recent;
      this.#recent = new IdMap();
      this.#since = now;
    }
    const key = keyOf(groupId, memberId);
    return connection < (this.#recent.get(key) ?? this.#older.get(key) ?? connection);
  }

  /** For a connection that is not outdated, and only for members: rejected requests must not fill the memory. */
  remember(groupId: string, memberId: string, connection: number): void {
    this.#recent.set(keyOf(groupId, memberId), connection);
  }
}

function keyOf(groupId: string, memberId: string): string {
  return `${groupId}\0${memberId}`;
}
