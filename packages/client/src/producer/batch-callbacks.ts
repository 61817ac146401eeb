import type { Instant, Timestamp } from '@moldau/core';
import type { AnyProducerRecord } from '../record.ts';
import type { Listener, PendingRecord } from './pending-record.ts';

/** A run of consecutive records in a batch that have the same listener and were sent at about the same time. */
export interface CallbackGroup {
  /** The number of records. */
  length: number;
  readonly listener: Listener | undefined;
  /** The timestamp of each record. It is exact only if there is a listener. */
  readonly timestamp: Timestamp;
  /** When the first record was accepted. The others followed within a millisecond. */
  readonly acceptedAt: Instant;
  /**
   * Needed to choose a partition again: the `partition` that the records specified, if any, or the original record if
   * the producer has a custom partitioner.
   */
  readonly origin: number | undefined | AnyProducerRecord;
}

/**
 * The callbacks (`listener`) of a batch's records, and the per-record argument (`token`) to pass to each. Consecutive
 * similar records share one entry, because an object per record that lives until the acknowledgement would make garbage
 * collection the producer's largest cost.
 */
export class BatchCallbacks {
  /** The number of records. */
  length = 0;
  readonly #groups: CallbackGroup[] = [];
  /** The tokens of the records that have a listener, in order. */
  readonly #tokens: unknown[] = [];
  #last: CallbackGroup | undefined;

  add({ record, listener, token, timestamp, acceptedAt }: PendingRecord, keepsRecord = false): void {
    this.length++;
    if (listener !== undefined) this.#tokens.push(token);
    const origin = keepsRecord ? record : record.partition;
    const last = this.#last;
    const isAlike =
      last !== undefined &&
      last.listener === listener &&
      last.origin === origin &&
      acceptedAt - last.acceptedAt < 1 &&
      (listener === undefined || last.timestamp === timestamp);
    if (isAlike) last.length++;
    else {
      this.#last = { length: 1, listener, timestamp, acceptedAt, origin };
      this.#groups.push(this.#last);
    }
  }

  /** Calls `visit` once for each record, in order. */
  forEach(visit: (group: CallbackGroup, index: number, token: unknown) => void): void {
    let index = 0;
    let tokenIndex = 0;
    for (const group of this.#groups)
      for (const end = index + group.length; index < end; index++)
        visit(group, index, group.listener === undefined ? undefined : this.#tokens[tokenIndex++]);
  }
}
