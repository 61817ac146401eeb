import { type Offset, pushAll } from '@moldau/core';
import type { LogDirectory } from '../directory/log-directory.ts';
import type { ReplicaFiles } from '../directory/replica-files.ts';
import type { ProducerState } from '../producers/producer-state.ts';
import type { AbortedTransaction } from '../producers/transaction-index.ts';
import { TransactionIndexBuilder } from '../producers/transaction-index-builder.ts';
import { COLD, type LogRead } from '../read/log-read.ts';
import type { LogSegment } from '../segment/log-segment.ts';

/** The parts of `Log` that `LogTransactions` uses. */
export interface LogTransactionsHost {
  readonly generation: number;
  readonly producers: ProducerState;
  readonly lastStableOffset: Offset;
  /** Runs `work` while no write, truncation or deletion is in progress. */
  runExclusive<Result>(work: () => Promise<Result>): Promise<Result>;
}

/**
 * Finds the aborted transactions for `read_committed` fetches. It uses the transaction indexes of the segments, and the
 * producer state for abort markers that are not written yet.
 */
export class LogTransactions {
  readonly #directory: LogDirectory;
  readonly #files: ReplicaFiles;
  readonly #log: LogTransactionsHost;

  constructor(directory: LogDirectory, files: ReplicaFiles, log: LogTransactionsHost) {
    this.#directory = directory;
    this.#files = files;
    this.#log = log;
  }

  /** Reads up to the last stable offset, but only as far as the transaction indexes in memory cover. */
  read<Piece>(from: Offset, readUpTo: (upTo: Offset) => LogRead<Piece>): LogRead<Piece> {
    const known = this.#knownUpTo(from);
    if (known <= from) return COLD;
    const read = readUpTo(Math.min(known, this.#log.lastStableOffset) as Offset);
    return read.kind === 'served' && read.bytes > 0 ? { ...read, aborted: this.#aborted(from, read.next) } : read;
  }

  /**
   * The offset up to which the loaded transaction indexes cover a read at `from`. If it is not above `from`, the caller
   * must `load` first.
   */
  #knownUpTo(from: Offset): Offset {
    let known = Number.POSITIVE_INFINITY;
    for (const segment of this.#segmentsAfter(from)) {
      if (segment.aborted === undefined) known = Math.min(known, segment.earliestAborted ?? 0);
    }
    return known as Offset;
  }

  /** The aborted transactions that overlap the range, sorted by first offset. */
  #aborted(from: Offset, upTo: Offset): AbortedTransaction[] {
    const unwritten = this.#log.producers.transactions?.aborted ?? [];
    const found = unwritten.filter(({ firstOffset, lastOffset }) => lastOffset >= from && firstOffset < upTo);
    for (const segment of this.#segmentsAfter(from)) pushAll(found, segment.aborted?.within(from, upTo) ?? []);
    return found.sort((a, b) => a.firstOffset - b.firstOffset);
  }

  /** Returns undefined if the caller must `load` the range first. */
  abortedIfLoaded(from: Offset, upTo: Offset): AbortedTransaction[] | undefined {
    return this.#knownUpTo(from) < upTo ? undefined : this.#aborted(from, upTo);
  }

  /** Loads the transaction indexes that are needed to read from `from`, by default to the end of its segment. */
  async load(from: Offset, upTo = this.#files.segmentAt(from)?.nextOffset ?? from): Promise<void> {
    const isUnknown = (segment: LogSegment) => segment.earliestAborted === undefined;
    const isNeeded = (segment: LogSegment) => segment.aborted === undefined && segment.earliestAborted! < upTo;
    // First load every index whose earliest offset is unknown. Then reload the needed ones that were evicted meanwhile.
    for (const lacks of [isUnknown, isNeeded]) {
      for (const segment of this.#segmentsAfter(from).filter(lacks))
        await this.#log.runExclusive(() => this.#files.loadTransactionIndex(segment));
      if (this.#segmentsAfter(from).some(isUnknown)) await this.#rebuildIndexes();
    }
  }

  /** Adds the aborted transactions whose markers are now written to the indexes of their segments. */
  written(segmentsEndOffset: Offset): void {
    const { transactions } = this.#log.producers;
    if (transactions === undefined || transactions.aborted.length === 0) return;
    for (const transaction of transactions.takeAborted(segmentsEndOffset))
      this.#files.segmentAt(transaction.lastOffset)?.addAborted(transaction);
  }

  /** Truncates the indexes in memory at once, because new appends can be read before the files are truncated. */
  truncateTo(offset: Offset): void {
    for (const { nextOffset, aborted } of this.#files.segments) if (nextOffset > offset) aborted?.truncate(offset);
  }

  /** The segments with transactions that end after `from`. Searches backward, since most reads are near the log end. */
  #segmentsAfter(from: Offset): LogSegment[] {
    const { segments } = this.#files;
    let first = segments.length;
    while (first > 0 && segments[first - 1]!.nextOffset > from && this.#files.hasTransactions(segments[first - 1]!))
      first--;
    return segments.slice(first);
  }

  /** Rebuilds the transaction indexes from the log, because one is missing, truncated or corrupt. */
  async #rebuildIndexes(): Promise<void> {
    const { pause, logger } = this.#directory;
    const files = this.#files;
    logger.warn('transaction index is missing, truncated or corrupt; it will be rebuilt from the log', {
      path: files.path,
    });
    const { generation } = this.#log;
    const builder = new TransactionIndexBuilder();
    const left = () => files.segments.filter((each) => files.hasTransactions(each) && !builder.found.has(each));
    for (let next = left(); next.length > 1; next = left()) {
      await builder.scan(next[0]!, pause);
      if (generation !== this.#log.generation) return;
    }
    await this.#log.runExclusive(async () => {
      if (generation !== this.#log.generation) return;
      for (const segment of left()) await builder.scan(segment, pause);
      for (const [segment, aborted] of builder.found) await files.adoptTransactionIndex(segment, aborted);
    });
  }
}
