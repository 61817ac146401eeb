import type { Instant } from '@moldau/core';
import { IdMap } from './id-map.ts';

interface Alarm {
  readonly id: string;
  readonly at: Instant;
}

/** A heap with fewer stopped or replaced entries is not worth rebuilding. */
const LEFTOVERS_MIN = 64;

/**
 * When to look after which group. A deadline that moves on costs nothing: the old alarm rings, and is set anew. So a group of
 * idle members rings once per session, however often they are heard.
 */
export class Alarms {
  /** The moment that counts for each id; other entries of the heap are left over. */
  readonly #set = new IdMap<Instant>();
  /** The earliest first: each entry is no later than those at twice its place, and one and two further. */
  readonly #heap: Alarm[] = [];

  /** The earlier of two alarms for one id counts, until it has rung. */
  ring(id: string, at: Instant): void {
    if ((this.#set.get(id) ?? Number.POSITIVE_INFINITY) <= at) return;
    this.#set.set(id, at);
    this.#push({ id, at });
    if (this.#heap.length > 2 * this.#set.size + LEFTOVERS_MIN) this.#dropLeftovers();
  }

  get size(): number {
    return this.#set.size;
  }

  has(id: string): boolean {
    return this.#set.has(id);
  }

  get next(): Instant | undefined {
    return this.#first()?.at;
  }

  /** It rings until it is stopped. */
  ringing(now: Instant): string | undefined {
    const first = this.#first();
    return first !== undefined && first.at <= now ? first.id : undefined;
  }

  /** Returns whether the id had an alarm. */
  stop(id: string): boolean {
    return this.#set.delete(id);
  }

  #dropLeftovers(): void {
    this.#heap.length = 0;
    for (const [id, at] of this.#set) this.#push({ id, at });
  }

  #first(): Alarm | undefined {
    for (let first = this.#heap[0]; first !== undefined; first = this.#heap[0]) {
      if (this.#set.get(first.id) === first.at) return first;
      this.#dropFirst();
    }
    return undefined;
  }

  #push(alarm: Alarm): void {
    const heap = this.#heap;
    let at = heap.length;
    for (let above = (at - 1) >> 1; at > 0 && heap[above]!.at > alarm.at; above = (at - 1) >> 1) {
      heap[at] = heap[above]!;
      at = above;
    }
    heap[at] = alarm;
  }

  #dropFirst(): void {
    const heap = this.#heap;
    const last = heap.pop()!;
    if (heap.length === 0) return;
    let at = 0;
    for (let below = 1; below < heap.length; below = 2 * at + 1) {
      if (below + 1 < heap.length && heap[below + 1]!.at < heap[below]!.at) below++;
      if (heap[below]!.at >= last.at) break;
      heap[at] = heap[below]!;
      at = below;
    }
    heap[at] = last;
  }
}
