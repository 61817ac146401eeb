import type { Instant } from './ids.ts';

const TICK_MS = 10;
const SLOTS = 512;

/** Something with a deadline. Expires at it or up to a tick (10 ms) later. */
export interface Expiring {
  expired(now: Instant): void;
}

/** Hold it to cancel. */
export interface WheelEntry {
  readonly tick: number;
  /** Among all entries, in the order of adding. */
  readonly number: number;
  readonly target: Expiring;
  /** In its slot; GONE when it has expired or was cancelled. The wheel's own. */
  place: number;
}

const GONE = -1;

/**
 * Deadlines by the hundred thousand: adding and cancelling cost the same however many there are. What lies further ahead
 * than one turn of the wheel (5 s) is passed by and stays for the next turn.
 *
 * Slots are arrays and not Sets. A Set that is old and often changed leaves dead tables behind, each of which keeps the next
 * one and all that was in it from the collector of young objects: every request ever waiting would live for seconds.
 */
export class TimingWheel {
  /** Each is made when it is first needed. */
  readonly #slots = new Array<WheelEntry[] | undefined>(SLOTS).fill(undefined);
  /** Ticks below it are done. */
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
    const entry = { tick, number: this.#added++, target, place: slot.length };
    slot.push(entry);
    this.#size++;
    return entry;
  }

  /** False when it has expired or was cancelled before. */
  cancel(entry: WheelEntry): boolean {
    if (entry.place === GONE) return false;
    const slot = this.#slots[entry.tick % SLOTS]!;
    const last = slot.pop()!;
    if (last !== entry) {
      slot[entry.place] = last;
      last.place = entry.place;
    }
    entry.place = GONE;
    this.#size--;
    return true;
  }

  /** When to call `advance` next; earlier than needed when the nearest deadline is more than a turn away. */
  next(): Instant | undefined {
    if (this.#size === 0) return undefined;
    for (let tick = this.#tick; ; tick++) if (this.#slots[tick % SLOTS]?.length) return (tick * TICK_MS) as Instant;
  }

  /** Expires what is due, in order of time, then of adding. */
  advance(now: Instant): void {
    const last = Math.floor(now / TICK_MS);
    const due: WheelEntry[] = [];
    for (let tick = Math.max(this.#tick, last - SLOTS + 1); tick <= last; tick++) {
      for (const entry of this.#slots[tick % SLOTS] ?? []) if (entry.tick <= last) due.push(entry);
    }
    this.#tick = Math.max(this.#tick, last + 1);
    due.sort((a, b) => a.tick - b.tick || a.number - b.number);
    for (const entry of due) if (this.cancel(entry)) entry.target.expired(now); // unless one before it cancelled it
  }
}
