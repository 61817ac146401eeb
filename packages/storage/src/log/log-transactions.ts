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
 * What memory has of a segment's transaction index, which lists the transactions whose abort markers are in the segment.
 *
 * | State     | In memory                      | Covers reads            | Becomes                                    |
 * |-----------|--------------------------------|-------------------------|--------------------------------------------|
 * | `unknown` | Nothing                        | None                    | `loaded`, from its file or by a rebuild    |
 * | `loaded`  | The whole index                | All                     | `evicted`, when other indexes need memory  |
 * | `evicted` | Only `segment.earliestAborted` | Below `earliestAborted` | `loaded`, or `unknown` if its file is lost |
 *
 * A new segment's index is `loaded`, and that of a segment that recovery finds on disk is `unknown` at first. A
 * transaction can begin in any earlier segment, so the indexes of all later segments must cover a read too.
 */
type IndexState = 'unknown' | 'loaded' | 'evicted';

function indexStateOf(segment: LogSegment): IndexState {
  if (segment.aborted !== undefined) return 'loaded';
  return segment.earliestAborted === undefined ? 'unknown' : 'evicted';
}

/** The offset below which a read can do without loading this segment's index. */
function coverageOf(segment: LogSegment): number {
  switch (indexStateOf(segment)) {
    case 'unknown':
      return 0;
    case 'loaded':
      return Number.POSITIVE_INFINITY;
    case 'evicted':
      return segment.earliestAborted!;
  }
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

  /** Reads up to the last stable offset, as far as the indexes cover. After COLD, the caller must `load` first. */
  read<Piece>(from: Offset, readUpTo: (upTo: Offset) => LogRead<Piece>): LogRead<Piece> {
    const covered = this.#coveredUpTo(from);
    if (covered <= from) return COLD;
    const read = readUpTo(Math.min(covered, this.#log.lastStableOffset) as Offset);
    return read.kind === 'served' && read.bytes > 0 ? { ...read, aborted: this.#aborted(from, read.next) } : read;
  }

  /** Returns undefined if the caller must `load` the range first. */
  abortedIfLoaded(from: Offset, upTo: Offset): AbortedTransaction[] | undefined {
    return this.#coveredUpTo(from) < upTo ? undefined : this.#aborted(from, upTo);
  }

  /** Loads the indexes that do not cover a read from `from`, by default to the end of its segment. */
  async load(from: Offset, upTo = this.#files.segmentAt(from)?.nextOffset ?? from): Promise<void> {
    const isUnknown = (segment: LogSegment) => indexStateOf(segment) === 'unknown';
    const isEvictedInRange = (segment: LogSegment) => indexStateOf(segment) === 'evicted' && coverageOf(segment) < upTo;
    // The evicted indexes come last, because loading the unknown ones can evict more.
    for (const needsLoading of [isUnknown, isEvictedInRange]) {
      for (const segment of this.#segmentsAfter(from).filter(needsLoading))
        await this.#log.runExclusive(() => this.#files.loadTransactionIndex(segment));
      // An index that is unknown after loading has no valid file.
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

  /** The offset up to which all indexes cover a read at `from`. */
  #coveredUpTo(from: Offset): Offset {
    let covered = Number.POSITIVE_INFINITY;
    for (const segment of this.#segmentsAfter(from)) covered = Math.min(covered, coverageOf(segment));
    return covered as Offset;
  }

  /** The aborted transactions that overlap the range, sorted by first offset. The indexes must cover the range. */
  #aborted(from: Offset, upTo: Offset): AbortedTransaction[] {
    const unwritten = this.#log.producers.transactions?.aborted ?? [];
    const found = unwritten.filter(({ firstOffset, lastOffset }) => lastOffset >= from && firstOffset < upTo);
    for (const segment of this.#segmentsAfter(from)) pushAll(found, segment.aborted?.within(from, upTo) ?? []);
    return found.sort((a, b) => a.firstOffset - b.firstOffset);
  }

  /** The segments with transactions that end after `from`. Searches backward, since most reads are near the log end. */
  #segmentsAfter(from: Offset): LogSegment[] {
    const { segments } = this.#files;
    let first = segments.length;
    while (first > 0 && segments[first - 1]!.nextOffset > from && this.#files.hasTransactions(segments[first - 1]!))
      first--;
    return segments.slice(first);
  }

  /**
   * Rebuilds the indexes from the log, because one is missing, truncated or corrupt. Writes wait only for the scan of
   * the last segment. The rebuild gives up if the log is truncated, reset, cleaned or closed meanwhile.
   */
  async #rebuildIndexes(): Promise<void> {
    const { pause, logger } = this.#directory;
    const files = this.#files;
    logger.warn('transaction index is missing, truncated or corrupt; it will be rebuilt from the log', {
      path: files.path,
    });
    const { generation } = this.#log;
    const builder = new TransactionIndexBuilder();
    const unscanned = () => files.segments.filter((each) => files.hasTransactions(each) && !builder.found.has(each));
    for (let next = unscanned(); next.length > 1; next = unscanned()) {
      await builder.scan(next[0]!, pause);
      if (generation !== this.#log.generation) return;
    }
    await this.#log.runExclusive(async () => {
      if (generation !== this.#log.generation) return;
      for (const segment of unscanned()) await builder.scan(segment, pause);
      for (const [segment, aborted] of builder.found) await files.adoptTransactionIndex(segment, aborted);
    });
  }
}
