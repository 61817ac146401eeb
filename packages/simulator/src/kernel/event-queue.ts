import type { Event } from './event.ts';

/**
 * A 4-ary heap ordered by time, then by sequence. The times have their own array, because comparing them is most of the
 * work.
 */
export class EventQueue {
  #times = new Float64Array(1024);
  readonly #events: Event[] = [];

  get size(): number {
    return this.#events.length;
  }

  /** The time of the earliest event, or Infinity if the queue is empty. */
  get nextTime(): number {
    return this.#events.length === 0 ? Number.POSITIVE_INFINITY : (this.#times[0] as number);
  }

  push(event: Event): void {
    const at = this.#events.length;
    if (at === this.#times.length) {
      const grown = new Float64Array(at * 2);
      grown.set(this.#times);
      this.#times = grown;
    }
    this.#events.push(event);
    this.#rise(at, event);
  }

  pop(): Event | undefined {
    const first = this.#events[0];
    const last = this.#events.pop();
    if (first === undefined || last === undefined) return undefined;
    if (this.#events.length > 0) this.#sink(0, last);
    return first;
  }

  /** Removes canceled events. A node that resets a timer on every message leaves thousands of them. */
  sweep(): void {
    const kept = this.#events.filter((event) => event.pending);
    this.#events.length = 0;
    for (const event of kept) this.push(event);
  }

  #rise(from: number, event: Event): void {
    const events = this.#events;
    const times = this.#times;
    const time = event.time;
    let at = from;
    while (at > 0) {
      const parent = (at - 1) >> 2;
      const parentTime = times[parent] as number;
      if (parentTime < time || (parentTime === time && (events[parent] as Event).sequence < event.sequence)) break;
      events[at] = events[parent] as Event;
      times[at] = parentTime;
      at = parent;
    }
    events[at] = event;
    times[at] = time;
  }

  #sink(from: number, event: Event): void {
    const events = this.#events;
    const times = this.#times;
    const size = events.length;
    const time = event.time;
    let at = from;
    for (let child = at * 4 + 1; child < size; child = at * 4 + 1) {
      let least = child;
      for (let other = child + 1; other < Math.min(child + 4, size); other++)
        if (this.#before(other, least)) least = other;
      const leastTime = times[least] as number;
      if (time < leastTime || (time === leastTime && event.sequence < (events[least] as Event).sequence)) break;
      events[at] = events[least] as Event;
      times[at] = leastTime;
      at = least;
    }
    events[at] = event;
    times[at] = time;
  }

  #before(a: number, b: number): boolean {
    const difference = (this.#times[a] as number) - (this.#times[b] as number);
    return (
      difference < 0 || (difference === 0 && (this.#events[a] as Event).sequence < (this.#events[b] as Event).sequence)
    );
  }
}
