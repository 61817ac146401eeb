import type { LogFields } from '@moldau/core';
import type { Event } from './event.ts';
import type { Incarnation } from './incarnation.ts';

interface Note {
  readonly time: number;
  readonly incarnation: Incarnation;
  readonly what: string;
  readonly fields: LogFields | undefined;
}

const KEPT = 200;

/** The trace of a run: a hash of all events, and the last 200 entries for display. */
export class Trace {
  readonly #last: (Event | Note | undefined)[] = new Array(KEPT).fill(undefined);
  #next = 0;
  #low = 0x811c9dc5 | 0;
  #high = 0x9e3779b9 | 0;
  /** Receives every line as it is produced, for `--trace`. */
  listener: ((line: string) => void) | undefined;

  happened(event: Event): void {
    const ticks = (event.time * 1024) | 0;
    this.#low = Math.imul(this.#low ^ ticks ^ (event.incarnation.number << 24), 0x01000193);
    this.#high = Math.imul(this.#high ^ event.measure ^ (this.#low >>> 15), 0x85ebca6b);
    this.#keep(event);
  }

  /** Adds a log line of a node or a note of the simulator. Notes are not part of the hash. */
  note(time: number, incarnation: Incarnation, what: string, fields?: LogFields): void {
    this.#keep({ time, incarnation, what, fields });
  }

  /** A hash of the time, process and `measure` (usually a byte count) of every event. */
  get hash(): string {
    return [this.#high, this.#low].map((word) => (word >>> 0).toString(16).padStart(8, '0')).join('');
  }

  lines(): string[] {
    const ordered = [...this.#last.slice(this.#next), ...this.#last.slice(0, this.#next)];
    return ordered.filter((entry) => entry !== undefined).map(describe);
  }

  #keep(entry: Event | Note): void {
    this.#last[this.#next] = entry;
    this.#next = this.#next + 1 === KEPT ? 0 : this.#next + 1;
    this.listener?.(describe(entry));
  }
}

function describe(entry: Event | Note): string {
  const head = `${entry.time.toFixed(3).padStart(12)} ${entry.incarnation.name.padEnd(10)}`;
  if ('measure' in entry) return `${head} ${entry.what}${entry.measure === 0 ? '' : ` ${entry.measure}`}`;
  return `${head} > ${entry.what}${entry.fields === undefined ? '' : ` ${JSON.stringify(entry.fields)}`}`;
}
