import type { ConsumerRecord } from '../record.ts';

export interface BacklogLimits {
  readonly records: number;
  /** Of keys and values. */
  readonly bytes: number;
}

/** So many times its usual share may wait of a partition while all of that is behind records in work. */
export const BLOCKED_BACKLOG_FACTOR = 20;

/** What `run` has taken of one partition and not begun. It takes no more of it while that is much, and others go on. */
export class PartitionBacklog {
  readonly #limits: BacklogLimits;
  /** With one strand for the whole partition more records would only wait behind the others. */
  readonly #mayGrow: boolean;
  #bytes = 0;
  #records = 0;
  /** Strands that could begin a record. */
  ready = 0;
  /** It was asked for room and had none. */
  #isFull = false;

  constructor(limits: BacklogLimits, mayGrow: boolean) {
    this.#limits = limits;
    this.#mayGrow = mayGrow;
  }

  get records(): number {
    return this.#records;
  }

  add(record: ConsumerRecord): void {
    this.#records++;
    this.#bytes += bytesOf(record);
  }

  remove(record: ConsumerRecord): void {
    this.#records--;
    this.#bytes -= bytesOf(record);
  }

  /** How many records may be taken: none, or enough to be worth it. */
  takeRoom(): number {
    const room = this.#room();
    this.#isFull = room === 0;
    return room;
  }

  /** Whether there is room again since `takeRoom` found none. */
  hasRegainedSpace(): boolean {
    if (!this.#isFull || this.#room() === 0) return false;
    this.#isFull = false;
    return true;
  }

  #room(): number {
    const { records, bytes } = this.#limits;
    const shares = this.#mayGrow && this.ready === 0 ? BLOCKED_BACKLOG_FACTOR : 1;
    const room = records * shares - this.#records;
    return room >= records / 2 && bytes * shares - this.#bytes >= bytes / 2 ? room : 0;
  }
}

function bytesOf({ key, value }: ConsumerRecord): number {
  return (key?.length ?? 0) + (value?.length ?? 0);
}
