import type { MoldauError } from '@moldau/core';
import type { PendingRecord } from './pending-record.ts';
import type { ProducerBatch } from './producer-batch.ts';
import { endOf, type SequenceRange } from './sequence-range.ts';

/** The parts into which a fence divides its batch, in the order of their records. */
export interface FencedParts {
  /** The leading records, each of which the broker rejected alone. */
  readonly rejected: readonly { readonly part: ProducerBatch; readonly error: MoldauError }[];
  /** The probe, if the broker appended it. */
  readonly written: ProducerBatch | undefined;
  readonly rest: ProducerBatch | undefined;
}

/**
 * Decides the fate of a rejected batch that has an earlier attempt with an unknown outcome. That attempt may still be
 * appended, and in a new producer epoch no broker could recognize its records as duplicates (I1).
 *
 * So the producer first sends a probe: the batch's first record, in the same epoch and with the sequence number that
 * the attempt needs. A log accepts only one of the two. If it accepts the probe, the attempt is fenced, and the other
 * records can move to a new epoch. If the probe is out of order, the whole batch is sent again, and the broker
 * acknowledges it as a duplicate. docs/internals/produce-errors.md has the details.
 */
export class SequenceFence {
  readonly batch: ProducerBatch;
  /** The earlier probes that may still be appended. */
  readonly #unknownProbes: SequenceRange[] = [];
  readonly #records: readonly PendingRecord[];
  readonly #starts: number[];
  readonly #boundaries: ReadonlySet<number>;
  readonly #errors: MoldauError[] = [];

  /**
   * `starts` are the sequence numbers that the log may expect next, in order. `others` are the ranges of all batches of
   * this epoch that may still be appended.
   */
  constructor(batch: ProducerBatch, starts: readonly number[], others: readonly SequenceRange[]) {
    this.batch = batch;
    this.#records = batch.toRecords();
    this.#starts = [...starts];
    this.#boundaries = new Set(others.flatMap((range) => [range.first, endOf(range)]));
  }

  /** The batch and those of its probes that may still be appended. */
  get unknownRanges(): SequenceRange[] {
    const { range, probe, hasUnknownAttempt } = this.batch;
    return [range!, ...this.#unknownProbes, ...(probe !== undefined && hasUnknownAttempt ? [probe.range!] : [])];
  }

  /** Prepares the next probe. Returns false if the batch has too few records left for one. */
  prepareProbe(): boolean {
    const first = this.#starts[0]!;
    // A probe must not end at another batch's boundary. The broker would take it for a duplicate of the batch that ends
    // there, or accept the delayed batch that starts there.
    let length = 1;
    while (this.#boundaries.has(endOf({ first, length }))) length++;
    const from = this.#errors.length;
    if (from + length > this.#records.length) return false;
    const probe = this.batch.part(this.#records, from, from + length);
    probe.setSequence({ ...this.batch.sequence!, first });
    this.batch.setProbe(probe);
    return true;
  }

  /** Handles a validation error. Returns false if the fence cannot continue. */
  onInvalid(error: MoldauError): boolean {
    if (this.batch.probe?.length !== 1) return false;
    this.#errors.push(error);
    // If this probe can still be appended, the broker could acknowledge the next one as its duplicate.
    return !this.batch.hasUnknownAttempt && this.prepareProbe();
  }

  /** Handles a sequence error: the log has passed the probe's position. Returns false if the fence cannot continue. */
  onOutOfOrder(): boolean {
    if (this.batch.probe === undefined) return false;
    if (this.batch.hasUnknownAttempt) this.#unknownProbes.push(this.batch.probe.range!);
    this.batch.setProbe(undefined);
    this.#starts.shift();
    return this.#starts.length === 0 || this.prepareProbe();
  }

  /** Divides the batch when the fence has ended. */
  parts(isProbeWritten: boolean): FencedParts {
    const part = (from: number, to: number) => this.batch.part(this.#records, from, to);
    const rejected = this.#errors.map((error, index) => ({ part: part(index, index + 1), error }));
    const restAt = rejected.length + (isProbeWritten ? this.batch.probe!.length : 0);
    return {
      rejected,
      written: isProbeWritten ? part(rejected.length, restAt) : undefined,
      rest: restAt < this.#records.length ? part(restAt, this.#records.length) : undefined,
    };
  }
}
