import type { LeaderEpoch, Offset, ProducerId, Timestamp } from '@moldau/core';
import { MoldauError, NO_EPOCH } from '@moldau/core';
import {
  baseOffset,
  batchBytes,
  type DecompressionMeter,
  deleteHorizonOf,
  encodeBatch,
  filterRecords,
  isControl,
  isTransactional,
  lastOffset,
  lastOffsetDelta,
  leaderEpochOf,
  nextOffset,
  producerIdOf,
  recordCountOf,
} from '@moldau/records';
import type { KeyTable } from './key-table.ts';
import type { TransactionEnds } from './transaction-ends.ts';

/** What one cleaning goes by. */
export interface CleaningRules {
  readonly keys: KeyTable;
  /** The table knows the keys from `cleanedTo` up to here. What lies behind stays as it is. */
  readonly upTo: Offset;
  readonly cleanedTo: Offset;
  readonly transactions: TransactionEnds;
  readonly meter: DecompressionMeter;
  /** Last offsets of batches by which producers are known. */
  readonly producerBatches: ReadonlySet<Offset>;
  isLiving(producer: ProducerId): boolean;
  /** Deletions whose horizon is not behind this time stay, and get `horizon` where they are met for the first time. */
  readonly now: Timestamp;
  readonly horizon: Timestamp;
  /** Every replica has everything below on its disk: none can still wait for a deletion. */
  readonly allHave: Offset;
}

/** Takes the batches of a log from its start on, and answers what should stay of each. */
export class BatchCleaner {
  /** End of the last deletion that was taken out. */
  goneTo = 0 as Offset;
  readonly #rules: CleaningRules;
  #epoch: LeaderEpoch = NO_EPOCH;
  /** Producers with a batch of the transaction that the next marker ends. */
  readonly #withData = new Set<ProducerId>();

  constructor(rules: CleaningRules) {
    this.#rules = rules;
  }

  /** Undefined: nothing of the batch has to stay. Replicas compare their logs by the first batch of each leader epoch. */
  clean(batch: Buffer, at: number): Buffer | undefined {
    const isFirstOfEpoch = leaderEpochOf(batch, at) > this.#epoch;
    this.#epoch = leaderEpochOf(batch, at);
    const cleaned = isControl(batch, at) ? this.#cleanMarker(batch, at) : this.#cleanRecords(batch, at);
    return cleaned ?? (isFirstOfEpoch ? placeholderOf(batch, at) : undefined);
  }

  /** A marker stays as long as anything of its transaction, or its producer is known by it. Then it goes like a tombstone. */
  #cleanMarker(batch: Buffer, at: number): Buffer | undefined {
    const { upTo, transactions, isLiving } = this.#rules;
    const whole = batch.subarray(at, at + batchBytes(batch, at));
    const id = producerIdOf(batch, at);
    const hasData = this.#withData.delete(id);
    const isKnownBy = isLiving(id) && transactions.isLastMarker(batch, at);
    if (lastOffset(batch, at) >= upTo || hasData || isKnownBy) return whole;
    const { horizon, isOver } = this.#horizonOf(batch, at);
    if (isOver && this.#allHave(lastOffset(batch, at))) {
      this.goneTo = nextOffset(batch, at);
      return undefined;
    }
    return filterRecords(batch, at, () => true, horizon);
  }

  /** A batch by which its producer is known stays without records. */
  #cleanRecords(batch: Buffer, at: number): Buffer | undefined {
    const cleaned = this.#withoutOldRecords(batch, at);
    if (recordCountOf(cleaned) === 0 && !this.#rules.producerBatches.has(lastOffset(batch, at))) return undefined;
    if (isTransactional(batch, at)) this.#withData.add(producerIdOf(batch, at));
    return cleaned;
  }

  #withoutOldRecords(batch: Buffer, at: number): Buffer {
    const { keys, upTo, transactions, meter } = this.#rules;
    const whole = batch.subarray(at, at + batchBytes(batch, at));
    if (baseOffset(batch, at) >= upTo) return whole;
    const { horizon, isOver } = this.#horizonOf(batch, at);
    let [goneTo, deletions] = [this.goneTo, 0];
    const stays = (offset: Offset, key: Buffer | null, hasValue: boolean): boolean => {
      if (offset >= upTo) return true;
      if (key === null || keys.get(key) > offset) return false;
      if (hasValue) return true;
      if (!isOver || !this.#allHave(offset)) return ++deletions > 0;
      goneTo = (offset + 1) as Offset;
      return false;
    };
    try {
      if (transactions.isAborted(batch, at))
        return filterRecords(batch, at, (offset) => offset >= upTo, undefined, { meter });
      const cleaned = filterRecords(batch, at, stays, undefined, { meter });
      this.goneTo = goneTo;
      return deletions > 0 && horizon !== undefined
        ? filterRecords(cleaned, 0, () => true, horizon, { meter })
        : cleaned;
    } catch (error) {
      // What older versions took may be anything. Readers will say so; it is not for this one to drop it.
      if (error instanceof MoldauError) return whole;
      throw error;
    }
  }

  /** The time until which deletions in a batch stay; undefined where the header has it already. */
  #horizonOf(batch: Buffer, at: number): { readonly horizon: Timestamp | undefined; readonly isOver: boolean } {
    const known = deleteHorizonOf(batch, at);
    // In the part that was never cleaned here it counts anew: older values may still be there, and readers would miss the deletion.
    if (known === undefined || lastOffset(batch, at) >= this.#rules.cleanedTo) {
      return { horizon: this.#rules.horizon, isOver: false };
    }
    return { horizon: undefined, isOver: known <= this.#rules.now };
  }

  #allHave(offset: Offset): boolean {
    return offset < this.#rules.allHave;
  }
}

/** An empty batch of no producer, which says only that the log reaches over these offsets, and in which epoch. */
export function placeholderOf(batch: Buffer, at: number): Buffer {
  return encodeBatch({
    records: [],
    baseOffset: baseOffset(batch, at),
    leaderEpoch: leaderEpochOf(batch, at),
    lastOffsetDelta: lastOffsetDelta(batch, at),
  });
}
