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
  type RecordKey,
  recordCountOf,
  withoutRecords,
} from '@moldau/records';
import type { OffsetMap } from './offset-map.ts';
import type { TransactionOutcomes } from './transaction-outcomes.ts';

/** The inputs of one cleaning pass. */
export interface CleaningRules {
  readonly keys: OffsetMap;
  /** `keys` covers the log from `cleanedTo` up to this offset. Later records are left unchanged. */
  readonly upTo: Offset;
  readonly cleanedTo: Offset;
  readonly transactions: TransactionOutcomes;
  readonly meter: DecompressionMeter;
  /** The last offsets of the batches that the producer state refers to. */
  readonly producerBatches: ReadonlySet<Offset>;
  isKnownProducer(producer: ProducerId): boolean;
  /** The wall-clock time. A tombstone is retained until this reaches the delete horizon of its batch. */
  readonly now: Timestamp;
  /** The delete horizon for batches that are compacted for the first time. */
  readonly horizon: Timestamp;
  /** Every replica has flushed the log below this offset, so none can miss a tombstone that is removed there. */
  readonly allHave: Offset;
}

/** Decides what compaction retains of each batch. It must see the batches in order, from the start of the log. */
export class BatchCleaner {
  /** The offset after the last tombstone or marker that was removed. */
  goneTo = 0 as Offset;
  /** The same for tombstones alone. */
  tombstonesGoneTo = 0 as Offset;
  readonly #rules: CleaningRules;
  #epoch: LeaderEpoch = NO_EPOCH;
  /** The producers whose current transaction has a retained batch. */
  readonly #withData = new Set<ProducerId>();

  constructor(rules: CleaningRules) {
    this.#rules = rules;
  }

  /**
   * Returns what is retained of the batch, if anything. The first batch of each leader epoch leaves at least a
   * placeholder, because replicas compare their logs by it. So does the batch that ends at `upTo`: a log may be
   * truncated there, and must not end in a gap then.
   */
  clean(batch: Buffer, at: number): Buffer | undefined {
    const isFirstOfEpoch = leaderEpochOf(batch, at) > this.#epoch;
    this.#epoch = leaderEpochOf(batch, at);
    const cleaned = isControl(batch, at) ? this.#cleanMarker(batch, at) : this.#cleanRecords(batch, at);
    if (nextOffset(batch, at) === this.#rules.upTo) return cleaned ?? placeholderOf(batch, at);
    return cleaned ?? (isFirstOfEpoch ? placeholderOf(batch, at) : undefined);
  }

  /**
   * A marker is retained while its transaction has batches or the producer state needs it. After that it expires like a
   * tombstone.
   */
  #cleanMarker(batch: Buffer, at: number): Buffer | undefined {
    const { upTo, transactions, isKnownProducer } = this.#rules;
    const whole = batch.subarray(at, at + batchBytes(batch, at));
    const id = producerIdOf(batch, at);
    const hasData = this.#withData.delete(id);
    const isReferenced = isKnownProducer(id) && transactions.isLastMarker(batch, at);
    if (lastOffset(batch, at) >= upTo || hasData || isReferenced) return whole;
    const { horizon, hasExpired } = this.#horizonOf(batch, at);
    if (hasExpired && this.#isOnAllReplicas(lastOffset(batch, at))) {
      this.goneTo = nextOffset(batch, at);
      return undefined;
    }
    return filterRecords(batch, at, () => true, horizon);
  }

  /**
   * A batch that the producer state refers to is retained even if it has no records left. So is an empty batch from
   * `upTo` on, because the log allows no gaps there.
   */
  #cleanRecords(batch: Buffer, at: number): Buffer | undefined {
    const cleaned = this.#withoutOldRecords(batch, at);
    const isRemovable = recordCountOf(cleaned) === 0 && baseOffset(batch, at) < this.#rules.upTo;
    if (isRemovable && !this.#rules.producerBatches.has(lastOffset(batch, at))) return undefined;
    if (isTransactional(batch, at)) this.#withData.add(producerIdOf(batch, at));
    return cleaned;
  }

  #withoutOldRecords(batch: Buffer, at: number): Buffer {
    const { keys, upTo, transactions, meter } = this.#rules;
    const whole = batch.subarray(at, at + batchBytes(batch, at));
    if (baseOffset(batch, at) >= upTo) return whole;
    // The map has seen every record of such a batch, so the batch is known to be parsable.
    if (keys.areAllReplaced(baseOffset(batch, at), lastOffset(batch, at))) return withoutRecords(batch, at);
    const { horizon, hasExpired } = this.#horizonOf(batch, at);
    let [goneTo, tombstones] = [this.goneTo, 0];
    const isRetained = (offset: Offset, key: RecordKey | null, hasValue: boolean): boolean => {
      if (offset >= upTo) return true;
      if (key === null || keys.isReplaced(key, offset)) return false;
      if (hasValue) return true;
      if (!hasExpired || !this.#isOnAllReplicas(offset)) return ++tombstones > 0;
      goneTo = (offset + 1) as Offset;
      return false;
    };
    try {
      if (transactions.isAborted(batch, at))
        return filterRecords(batch, at, (offset) => offset >= upTo, undefined, { meter });
      const cleaned = filterRecords(batch, at, isRetained, undefined, { meter });
      if (goneTo > this.goneTo) this.goneTo = this.tombstonesGoneTo = goneTo;
      return tombstones > 0 && horizon !== undefined
        ? filterRecords(cleaned, 0, () => true, horizon, { meter })
        : cleaned;
    } catch (error) {
      // Older versions did not validate records. Keep an unparsable batch, and let consumers report it.
      if (error instanceof MoldauError) return whole;
      throw error;
    }
  }

  /** The delete horizon to write into the batch (undefined to keep the current one), and whether it has passed. */
  #horizonOf(batch: Buffer, at: number): { readonly horizon: Timestamp | undefined; readonly hasExpired: boolean } {
    const known = deleteHorizonOf(batch, at);
    // In the dirty range, ignore a horizon that another replica set. Older values may still exist here, and a consumer
    // could read one and miss its tombstone.
    if (known === undefined || lastOffset(batch, at) >= this.#rules.cleanedTo) {
      return { horizon: this.#rules.horizon, hasExpired: false };
    }
    return { horizon: undefined, hasExpired: known <= this.#rules.now };
  }

  #isOnAllReplicas(offset: Offset): boolean {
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
