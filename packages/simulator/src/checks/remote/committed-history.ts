import {
  baseOffset,
  baseSequenceOf,
  batchBytes,
  type DecodedRecord,
  decodeBatch,
  decodeControlRecord,
  isControl,
  isTransactional,
  leaderEpochOf,
  nextOffset,
  producerEpochOf,
  producerIdOf,
} from '@moldau/records';
import type { Commit } from '../partition/commit.ts';
import type { PartitionCheck, Replica } from '../partition/partition-check.ts';

export interface LoggedTransaction {
  readonly producerId: number;
  readonly firstOffset: number;
  /** Infinite while the transaction is open. */
  markerOffset: number;
  isAborted: boolean;
}

/**
 * Every batch that one partition has committed, which outlives its deletion on all replicas. The checks of tiered
 * storage compare with it. It parses the batches itself, so that it shares no bug with the broker.
 */
export class CommittedHistory implements PartitionCheck {
  readonly name = 'the checks follow the tiered partitions';
  compared = 0;
  readonly batches: Buffer[] = [];
  readonly transactions: LoggedTransaction[] = [];
  /** The batches of all replicas, committed or not, by leader epoch and end offset. */
  readonly #appended = new Map<string, Buffer>();
  readonly #open = new Map<number, LoggedTransaction>();

  get endOffset(): number {
    const last = this.batches.at(-1);
    return last === undefined ? 0 : nextOffset(last);
  }

  changed({ log }: Replica): undefined {
    for (let index = log.marks.length - 1; index >= 0; index--) {
      const { epoch, baseOffset: base, endOffset } = log.marks[index]!;
      if (this.#appended.has(`${epoch} ${endOffset}`)) return;
      const read = log.log.read(base, 1);
      if (read !== undefined) this.#appended.set(`${epoch} ${endOffset}`, read.subarray(0, batchBytes(read)));
    }
  }

  committed({ log }: Replica, { highWatermark }: Commit): string | undefined {
    for (const { epoch, endOffset } of log.between(this.endOffset as never, highWatermark)) {
      const batch = this.#appended.get(`${epoch} ${endOffset}`);
      if (batch === undefined || baseOffset(batch) !== this.endOffset)
        return `no batch was seen at offset ${this.endOffset}`;
      this.compared++;
      this.#add(batch);
    }
    return undefined;
  }

  /** The batches from the one that contains `from`, up to those that end at `upTo`. */
  between(from: number, upTo: number): Buffer[] {
    return this.batches.filter((batch) => nextOffset(batch) > from && nextOffset(batch) <= upTo);
  }

  epochAt(offset: number): number {
    const batch = this.batches.find((each) => nextOffset(each) > offset);
    return batch === undefined || offset < 0 ? -1 : leaderEpochOf(batch);
  }

  /** The first record, or marker, with at least this timestamp. */
  firstRecordSince(time: number): DecodedRecord | undefined {
    for (const batch of this.batches) {
      const found = decodeBatch(batch).find(({ timestamp }) => timestamp >= time);
      if (found !== undefined) return found;
    }
    return undefined;
  }

  /** The transactions that have a batch or their marker in the range. */
  transactionsWithin(from: number, upTo: number): LoggedTransaction[] {
    return this.transactions.filter(({ firstOffset, markerOffset }) => firstOffset < upTo && markerOffset >= from);
  }

  /** For each producer whose last batch below `endOffset` is not a marker: the epoch and first sequence of that batch. */
  lastBatches(endOffset: number): Map<number, string> {
    const last = new Map<number, string>();
    for (const batch of this.between(0, endOffset))
      if (isControl(batch)) last.delete(producerIdOf(batch));
      else if (producerIdOf(batch) >= 0)
        last.set(producerIdOf(batch), `${producerEpochOf(batch)}/${baseSequenceOf(batch)}`);
    return last;
  }

  #add(batch: Buffer): void {
    this.batches.push(batch);
    if (!isTransactional(batch)) return;
    const producerId = producerIdOf(batch);
    const open = this.#open.get(producerId);
    if (isControl(batch)) {
      this.#open.delete(producerId);
      if (open === undefined) return;
      open.markerOffset = baseOffset(batch);
      open.isAborted = decodeControlRecord(batch)?.type === 'abort';
    } else if (open === undefined) {
      const begun = {
        producerId,
        firstOffset: baseOffset(batch),
        markerOffset: Number.POSITIVE_INFINITY,
        isAborted: false,
      };
      this.#open.set(producerId, begun);
      this.transactions.push(begun);
    }
  }
}
