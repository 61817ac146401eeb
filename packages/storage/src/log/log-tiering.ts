import type { LeaderEpoch, Offset, ProducerId, Timestamp, TopicConfiguration } from '@moldau/core';
import type { PendingMarker } from '../producers/pending-marker.ts';
import type { ProducerState } from '../producers/producer-state.ts';
import type { ProducerStateEntry } from '../producers/producer-state-entry.ts';
import type { AbortedTransaction } from '../producers/transaction-index.ts';
import type { LogSegment } from '../segment/log-segment.ts';
import type { Log, ProducerSeed } from './log.ts';
import { retentionStartOffset, warnFutureTimestamp } from './retention.ts';

export type LocalSegment = Readonly<
  Pick<LogSegment, 'baseOffset' | 'nextOffset' | 'bytes' | 'maxTimestamp' | 'timesKnown'>
>;

/** What a log does only if its topic has tiered storage. */
export class LogTiering {
  readonly #log: Log;

  constructor(log: Log) {
    this.#log = log;
  }

  /** The segments on disk, oldest first. The last one is active. */
  get segments(): readonly LocalSegment[] {
    return this.#log.segments;
  }

  /** Changes when batches that were read earlier may have been replaced, such as by compaction. */
  get generation(): number {
    return this.#log.generation;
  }

  /** The bytes from `offset` on. Within a segment they are exact to an index interval, or estimated without its index. */
  bytesFrom(offset: Offset): number {
    let bytes = 0;
    for (const segment of this.#log.segments) {
      const { baseOffset, nextOffset } = segment;
      if (nextOffset <= offset) continue;
      bytes += segment.bytes;
      if (baseOffset >= offset) continue;
      bytes -= segment.indexed
        ? (segment.offsets.find(offset - baseOffset)?.position ?? 0)
        : Math.floor((segment.bytes * (offset - baseOffset)) / (nextOffset - baseOffset));
    }
    return bytes;
  }

  /** Makes `maxTimestamp` known for the segments that end after `offset`. */
  async loadTimes(offset: Offset): Promise<void> {
    for (const segment of this.#log.segments.filter(({ nextOffset }) => nextOffset > offset))
      await this.#log.cleanup.loadTimeIndex(segment);
  }

  /** Reads at least one verified batch, bypassing the cache. Returns undefined if the offset was removed meanwhile. */
  async read(from: Offset, bytesMax: number): Promise<Buffer | undefined> {
    return (await this.#log.reader.readFromDisk(from, bytesMax))?.bytes;
  }

  /** The aborted transactions that overlap a range below the last stable offset, or undefined if it was removed. */
  async abortedWithin(from: Offset, upTo: Offset): Promise<readonly AbortedTransaction[] | undefined> {
    const log = this.#log;
    while (log.failure === undefined && from >= log.startOffset && upTo <= log.endOffset) {
      const { transactions } = log;
      if (transactions === undefined) return [];
      const aborted = transactions.abortedIfLoaded(from, upTo);
      if (aborted !== undefined) return aborted;
      await transactions.load(from, upTo);
      await log.directory.pause();
    }
    return undefined;
  }

  /** Whether the log still has state for this producer of its own cluster. */
  knowsProducer(id: ProducerId): boolean {
    return this.#log.producers.knows(id);
  }

  /** Gives a rebuilt state this log's boundary between foreign producers and its own, unless it has that one (MI6). */
  continuePromotion(producers: ProducerState): void {
    const epoch = this.#log.producers.promotion?.epoch;
    if (epoch !== undefined && producers.promotion?.epoch !== epoch) producers.promotion = { epoch };
  }

  /** Called before a replica of a restored topic leads or follows: the producers of earlier epochs are foreign. */
  restoredAt(epoch: LeaderEpoch): void {
    this.#log.mirroring.promote(epoch);
  }

  /** Empties the log and restarts it at the remote end. Resolves when that is durable. It must not be in use meanwhile. */
  async resetTo(offset: Offset, seed: ProducerSeed): Promise<void> {
    this.continuePromotion(seed.producers);
    this.#log.resetTo(offset, seed);
    await this.#log.runExclusive(() => Promise.resolve());
  }

  /** The transactions that were open where the log started, and whose markers it has not received since. */
  missingMarkers(): (PendingMarker & { readonly last: ProducerStateEntry })[] {
    const { producers, endOffset } = this.#log;
    const open = producers.pendingMarkers?.filter(({ producerId }) => producers.transactions?.isOpen(producerId)) ?? [];
    if (open.length === 0) return [];
    const lastBatches = producers.lastBatches(endOffset);
    return open.flatMap((marker) => {
      const last = lastBatches.get(marker.producerId);
      return last?.transactionStart === marker.firstOffset ? [{ ...marker, last }] : [];
    });
  }

  /**
   * The offset below which these retention settings would delete the local segments, or undefined if none is due. As in
   * Kafka (KAFKA-20609), a timestamp in the future holds up the total retention, but not the local one.
   */
  expiredBelow(
    settings: TopicConfiguration,
    now: Timestamp,
    retention: 'local' | 'total',
  ): Promise<Offset | undefined> {
    const log = this.#log;
    if (log.segments.length === 0) return Promise.resolve(undefined);
    return log.runExclusive(() =>
      retentionStartOffset(log.segments, settings, now, log.highWatermark, {
        loadIndexes: (segment) => log.files.ensureIndexes(segment, settings['index.interval.bytes']),
        isLocalCopy: retention === 'local',
        onFutureTimestamp: (segment) => warnFutureTimestamp(segment, log.files.path, log.directory.logger),
      }),
    );
  }

  /** Closes the active segment, unless it is empty. */
  roll(): void {
    this.#log.cleanup.rollSegment();
  }
}
