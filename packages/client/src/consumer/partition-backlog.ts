import type { ConsumerRecord } from '../record.ts';

export interface BacklogLimits {
  readonly records: number;
  /** The limit for the total size of the records' keys and values. */
  readonly bytes: number;
}

/** A backlog may grow by this factor while all its records wait for keys that are being handled. */
const BLOCKED_BACKLOG_FACTOR = 20;

/**
 * Counts the records of one partition that `run` has polled but not started. A full backlog stops only its own
 * partition.
 */
export class PartitionBacklog {
  readonly #limits: BacklogLimits;
  /**
   * Whether BLOCKED_BACKLOG_FACTOR applies. It does only with ordering by key, where further records may have other
   * keys and so could start at once.
   */
  readonly #mayGrow: boolean;
  #bytes = 0;
  #records = 0;
  /** The number of this partition's queues (one per key, or one in all) whose next record could start now. */
  ready = 0;
  /** The last call of `takeRoom` returned 0. */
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

  /** How many records may be polled. It is 0 until at least half the usual limit is free. */
  takeRoom(): number {
    const room = this.#room();
    this.#isFull = room === 0;
    return room;
  }

  /** Whether there is space again after `takeRoom` returned 0. It returns true only once each time. */
  hasRegainedSpace(): boolean {
    if (!this.#isFull || this.#room() === 0) return false;
    this.#isFull = false;
    return true;
  }

  #room(): number {
    const { records, bytes } = this.#limits;
    const factor = this.#mayGrow && this.ready === 0 ? BLOCKED_BACKLOG_FACTOR : 1;
    const room = records * factor - this.#records;
    return room >= records / 2 && bytes * factor - this.#bytes >= bytes / 2 ? room : 0;
  }
}

function bytesOf({ key, value }: ConsumerRecord): number {
  return (key?.length ?? 0) + (value?.length ?? 0);
}
