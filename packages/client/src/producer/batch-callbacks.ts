import type { Instant, Timestamp } from '@moldau/core';
import type { AnyProducerRecord } from '../record.ts';
import type { Listener, PendingRecord } from './pending-record.ts';

/** What is the same for records that follow each other. */
export interface Note {
  /** So many records. */
  length: number;
  readonly listener: Listener | undefined;
  /** Of each, where there is a listener. */
  readonly timestamp: Timestamp;
  /** Of the first; the others came within a millisecond. */
  readonly takenAt: Instant;
  /** The partition that they named, if any, or the record itself. */
  readonly origin: number | undefined | AnyProducerRecord;
}

/**
 * What a producer remembers of records beside their bytes. Records that are alike share a note: an object for each, alive until
 * its acknowledgement, would cost the collector more than all else costs the producer.
 */
export class BatchCallbacks {
  /** Records. */
  length = 0;
  readonly #notes: Note[] = [];
  /** Of the records with a listener, in their order. */
  readonly #tokens: unknown[] = [];
  #last: Note | undefined;

  add({ record, listener, token, timestamp, takenAt }: PendingRecord, keepsRecord = false): void {
    this.length++;
    if (listener !== undefined) this.#tokens.push(token);
    const origin = keepsRecord ? record : record.partition;
    const last = this.#last;
    const isAlike =
      last !== undefined &&
      last.listener === listener &&
      last.origin === origin &&
      takenAt - last.takenAt < 1 &&
      (listener === undefined || last.timestamp === timestamp);
    if (isAlike) last.length++;
    else {
      this.#last = { length: 1, listener, timestamp, takenAt, origin };
      this.#notes.push(this.#last);
    }
  }

  /** Once for each record, in order. */
  forEach(visit: (note: Note, index: number, token: unknown) => void): void {
    let index = 0;
    let heard = 0;
    for (const note of this.#notes)
      for (const end = index + note.length; index < end; index++)
        visit(note, index, note.listener === undefined ? undefined : this.#tokens[heard++]);
  }
}
