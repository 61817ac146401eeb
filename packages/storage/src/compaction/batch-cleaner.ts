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

/** The inputs of one cleaning pass. */
export interface CleaningRules {
  readonly keys: KeyTable;
  /** `keys` covers the log from `cleanedTo` up to this offset. Later records are left unchanged. */
  readonly upTo: Offset;
  readonly cleanedTo: Offset;
  readonly transactions: TransactionEnds;
  readonly meter: DecompressionMeter;
  /** The last offsets of the batches that the producer state refers to. */
  readonly producerBatches: ReadonlySet<Offset>;
  isLiving(producer: ProducerId): boolean;
  /** Tombstones stay until `now` reaches their delete horizon. Those in the dirty range get `horizon` as theirs. */
  readonly now: Timestamp;
  readonly horizon: Timestamp;
  /** Every replica has flushed the log below this offset, so none can miss a tombstone that is removed there. */
  readonly allHave: Offset;
}

/** Decides what compaction retains of each batch. It must see the batches in order, from the start of the log. */
export class BatchCleaner {
  /** The offset after the last tombstone or marker that was removed. */
  goneTo = 0 as Offset;
  readonly #rules: CleaningRules;
  #epoch: LeaderEpoch = NO_EPOCH;
  /** The producers whose current transaction has a retained batch. */
  readonly #withData = new Set<ProducerId>();

  constructor(rules: CleaningRules) {
    this.#rules = rules;
  }

  /**
   * Returns what is retained of the batch, if anything. The first batch of each leader epoch leaves at least a
   * placeholder, because replicas compare their logs by it.
   */
  clean(batch: Buffer, at: number): Buffer | undefined {
    const isFirstOfEpoch = leaderEpochOf(batch, at) > this.#epoch;
    this.#epoch = leaderEpochOf(batch, at);
    const cleaned = isControl(batch, at) ? this.#cleanMarker(batch, at) : this.#cleanRecords(batch, at);
    return cleaned ?? (isFirstOfEpoch ? placeholderOf(batch, at) : undefined);
  }

  /**
   * A marker is retained while its transaction has batches or the producer state needs it. After that it expires like a
   * tombstone.
   */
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

  /** A batch that the producer state refers to is retained even if it has no records left. */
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
      // Older versions did not validate records. Keep an unparsable batch, and let consumers report it.
      if (error instanceof MoldauError) return whole;
      throw error;
    }
  }

  /** The delete horizon to write into the batch (undefined to keep the current one), and whether it has passed. */
  #horizonOf(batch: Buffer, at: number): { readonly horizon: Timestamp | undefined; readonly isOver: boolean } {
    const known = deleteHorizonOf(batch, at);
    // In the dirty range, ignore a horizon that another replica set. Older values may still exist here, and a consumer
    // could read one and miss its tombstone.
    if (known === undefined || lastOffset(batch, at) >= this.#rules.cleanedTo) {
      return { horizon: this.#rules.horizon, isOver: false };
    }
    return { horizon: undefined, isOver: known <= this.#rules.now };
  }

  #allHave(offset: Offset): boolean {
    return offset < this.#rules.allHave;
  }
}

/** An empty batch without a producer. It preserves only the offset range and leader epoch of a removed batch. */
export function placeholderOf(batch: Buffer, at: number): Buffer {
  return encodeBatch({
    records: [],
    baseOffset: baseOffset(batch, at),
    leaderEpoch: leaderEpochOf(batch, at),
    lastOffsetDelta: lastOffsetDelta(batch, at),
  });
}
