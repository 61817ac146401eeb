import type { Instant } from './ids.ts';

const TICK_MS = 10;
const SLOTS = 512;

/** The target of a deadline. It expires at the deadline or up to one tick (10 ms) later. */
export interface Expiring {
  expired(now: Instant): void;
}

/** The handle with which a deadline is canceled. */
export interface WheelEntry {
  readonly tick: number;
  /** The sequence number, which orders entries of the same tick. */
  readonly number: number;
  readonly target: Expiring;
  /** The index in its slot, or GONE after expiry or cancellation. Only the wheel changes it. */
  index: number;
}

const GONE = -1;

/**
 * A hashed timing wheel: adding and canceling a deadline take constant time. An entry that is more than one revolution
 * (5 s) ahead stays in its slot until its revolution comes.
 *
 * Slots are arrays rather than Sets. A long-lived Set that changes often leaves dead hash tables behind. Each
 * references the next table and its contents, so every request that ever waited would survive young-generation garbage
 * collection.
 */
export class TimingWheel {
  /** Slots are allocated on first use. */
  readonly #slots = new Array<WheelEntry[] | undefined>(SLOTS).fill(undefined);
  /** The first tick that has not been processed. */
  #tick: number;
  #size = 0;
  #added = 0;

  constructor(now: Instant) {
    this.#tick = Math.floor(now / TICK_MS);
  }

  get size(): number {
    return this.#size;
  }

  add(deadline: Instant, target: Expiring): WheelEntry {
    const tick = Math.max(this.#tick, Math.ceil(deadline / TICK_MS));
    this.#slots[tick % SLOTS] ??= [];
    const slot = this.#slots[tick % SLOTS]!;
    const entry = { tick, number: this.#added++, target, index: slot.length };
    slot.push(entry);
    this.#size++;
    return entry;
  }

  /** Returns false if the entry has already expired or been canceled. */
  cancel(entry: WheelEntry): boolean {
    if (entry.index === GONE) return false;
    const slot = this.#slots[entry.tick % SLOTS]!;
    const last = slot.pop()!;
    if (last !== entry) {
      slot[entry.index] = last;
      last.index = entry.index;
    }
    entry.index = GONE;
    this.#size--;
    return true;
  }

  /** When to call `advance` next. This may be too early if the nearest deadline is more than one revolution away. */
  next(): Instant | undefined {
    if (this.#size === 0) return undefined;
    for (let tick = this.#tick; ; tick++) if (this.#slots[tick % SLOTS]?.length) return (tick * TICK_MS) as Instant;
  }

  /** Expires the due entries, ordered by tick and then by insertion. */
  advance(now: Instant): void {
    const last = Math.floor(now / TICK_MS);
    const due: WheelEntry[] = [];
    for (let tick = Math.max(this.#tick, last - SLOTS + 1); tick <= last; tick++) {
      for (const entry of this.#slots[tick % SLOTS] ?? []) if (entry.tick <= last) due.push(entry);
    }
    this.#tick = Math.max(this.#tick, last + 1);
    due.sort((a, b) => a.tick - b.tick || a.number - b.number);
    // An earlier entry may have canceled it.
    for (const entry of due) if (this.cancel(entry)) entry.target.expired(now);
  }
}
