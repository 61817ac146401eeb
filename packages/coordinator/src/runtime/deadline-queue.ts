import { type Instant, TimeHeap } from '@moldau/core';
import { IdMap } from './id-map.ts';

interface Deadline {
  readonly id: string;
  readonly at: Instant;
}

/** The heap is not rebuilt for fewer canceled or replaced entries than this. */
const STALE_ENTRIES_MIN = 64;

/**
 * A priority queue of deadlines by id. A deadline is never postponed in the queue: it fires at the old time, and the
 * caller then schedules the new one. So a session costs one queue update per timeout, not one per heartbeat.
 */
export class DeadlineQueue {
  /** The current deadline of each id. Heap entries that differ from it are stale. */
  readonly #current = new IdMap<Instant>();
  readonly #heap = new TimeHeap<Deadline>();

  /** Schedules `id`. If it already has an earlier deadline, that one stays. */
  schedule(id: string, at: Instant): void {
    if ((this.#current.get(id) ?? Number.POSITIVE_INFINITY) <= at) return;
    this.#current.set(id, at);
    this.#heap.push({ id, at });
    if (this.#heap.size > 2 * this.#current.size + STALE_ENTRIES_MIN) this.#dropStaleEntries();
  }

  get size(): number {
    return this.#current.size;
  }

  has(id: string): boolean {
    return this.#current.has(id);
  }

  get next(): Instant | undefined {
    return this.#first()?.at;
  }

  /** Returns an id whose deadline has passed. It stays due until it is canceled. */
  nextDue(now: Instant): string | undefined {
    const first = this.#first();
    return first !== undefined && first.at <= now ? first.id : undefined;
  }

  /** Returns whether the id had a deadline. */
  cancel(id: string): boolean {
    return this.#current.delete(id);
  }

  #dropStaleEntries(): void {
    this.#heap.clear();
    for (const [id, at] of this.#current) this.#heap.push({ id, at });
  }

  #first(): Deadline | undefined {
    for (let first = this.#heap.first; first !== undefined; first = this.#heap.first) {
      if (this.#current.get(first.id) === first.at) return first;
      this.#heap.dropFirst();
    }
    return undefined;
  }
}
