// Test support: short random histories of one log with transactions, which aim at index files that are out of date.
import { deepStrictEqual } from 'node:assert';
import type { Offset } from '@moldau/core';
import { baseOffset, decodeControlRecord, isControl, nextOffset } from '@moldau/records';
import type { LogManager } from '../directory/log-manager.ts';
import type { Log } from '../log/log.ts';
import { FakeMachine } from './fake-machine.ts';
import { batchOf } from './sample-batches.ts';
import { severalDirectories } from './sample-directories.ts';
import { createRiver, evictIndexes, inEpoch, RIVER, reopened } from './sample-log.ts';
import { committedRecords, readCommitted, TransactionHistory } from './transaction-history.ts';

const ROUNDS = 5;

/**
 * An append makes the next save repair a stale index, and so does a recovery that replays its segment. So faults here
 * often follow each other without an append, and each history ends with a restart that replays nothing.
 */
export class TransactionFaults {
  readonly #machine: FakeMachine;
  readonly #history: TransactionHistory;
  readonly #hasDirectories: boolean;
  #logs!: LogManager;
  #log!: Log;

  constructor(seed: number) {
    this.#machine = new FakeMachine({ 'segment.bytes': seed % 4 === 0 ? 400 : 4000 }, Math.imul(seed, 0x9e3779b1));
    this.#history = new TransactionHistory(this.#machine, seed % 3 === 0 ? 3 : 1);
    this.#hasDirectories = seed % 5 === 0;
  }

  async run(): Promise<void> {
    const machine = this.#machine;
    await this.#open();
    this.#log = createRiver(this.#logs, machine);
    this.#write();
    await machine.run();
    for (let round = 0; round < ROUNDS; round++) {
      for (const [percent, step] of this.#round()) {
        if (machine.random(100) >= percent) continue;
        await step();
        await machine.steps(machine.random(3) === 0 ? machine.random(8) : Number.POSITIVE_INFINITY);
      }
    }
    this.#history.settle(this.#log);
    await this.#heal();
    this.#log.setHighWatermark(this.#log.endOffset);
    await this.#check();
    await this.#restart();
    await this.#check();
  }

  /** The steps in the life of a segment, each with its chance in percent. */
  #round(): [number, () => unknown][] {
    return [
      [70, () => this.#write()],
      [60, () => this.#log.setHighWatermark(this.#recentEnd())],
      [50, () => this.#restart()],
      [60, () => this.#write()],
      [20, () => this.#writeToNeighbor()],
      [30, () => this.#logs.directories?.move(RIVER.topicId, 0, this.#any(this.#logs.directories.all))],
      [15, () => this.#log.cleanup.rollSegment()],
      [60, () => this.#truncate()],
      [45, () => this.#crash()],
      [70, () => this.#log.setHighWatermark(this.#any([this.#log.endOffset, this.#recentEnd()]))],
      [30, () => this.#failSaveSlowly()],
      [70, () => this.#log.cleanup.rollSegment()],
      [60, () => this.#evict()],
      [30, () => this.#writeAndRoll()],
      [20, () => this.#crash()],
      [40, () => this.#check()],
    ];
  }

  async #writeAndRoll(): Promise<void> {
    this.#write();
    await this.#machine.run();
    this.#log.setHighWatermark(this.#recentEnd());
    this.#log.cleanup.rollSegment();
  }

  #any<Item>(items: readonly Item[]): Item {
    return items[this.#machine.random(items.length)]!;
  }

  #recentEnd(): Offset {
    const { highWatermark } = this.#log;
    const ends = this.#history.batches.map((batch) => nextOffset(batch)).filter((end) => end > highWatermark);
    return this.#any([highWatermark, ...ends].slice(-5));
  }

  #write(): void {
    for (let count = this.#machine.random(10); count >= 0; count--) this.#history.write(this.#log);
  }

  #failSaveSlowly(): void {
    this.#machine.failures.set('replaceFile', 'ENOSPC');
    this.#machine.held.add('replaceFile');
    this.#log.cleanup.rollSegment();
  }

  /** Two logs that flush at the same time start the journal, which defers their writes. */
  #writeToNeighbor(): void {
    const neighbor = { ...RIVER, partition: 1, settings: this.#machine.settings };
    const log = this.#logs.get(RIVER.topicId, 1) ?? this.#logs.create(neighbor);
    log.appendAsLeader(batchOf(1), inEpoch(1), this.#machine.clock.wall(), 'node');
    this.#write();
  }

  /** Other logs can cause this at any time. */
  #evict(): void {
    const { loadedIndexes, loadedTransactionIndexes } = this.#log.directory;
    evictIndexes(this.#any([loadedIndexes, loadedTransactionIndexes]));
  }

  #truncate(): void {
    this.#log.truncateTo(this.#any([this.#log.highWatermark, this.#recentEnd()]));
    this.#history.truncateTo(this.#log.endOffset);
  }

  #endFaults(): void {
    this.#machine.failures.clear();
    this.#machine.held.clear();
    this.#machine.release('replaceFile');
  }

  /** Lets the log retry what a full disk has interrupted. */
  async #heal(): Promise<void> {
    this.#endFaults();
    await this.#machine.advance(1000);
  }

  async #open(): Promise<void> {
    this.#logs = await this.#machine.open({
      ...(this.#hasDirectories && { directories: await severalDirectories(this.#machine) }),
      snapshotIntervalBytes: this.#any([1, 600, 1e6, 1e6]),
      journal: { logBytesMax: 1200, fileBytes: 8000, fileMs: 5000, paddingBytes: 0, logsMax: 9 },
      cacheBytesMax: 20_000,
    });
  }

  async #restart(): Promise<void> {
    await this.#heal();
    await this.#machine.run(this.#logs.close());
    await this.#recover();
  }

  async #crash(): Promise<void> {
    this.#endFaults();
    await this.#machine.steps(this.#any([0, this.#machine.random(30), Number.POSITIVE_INFINITY]));
    this.#machine.crash(() => this.#any(['kept', 'lost', 'torn'] as const));
    await this.#recover();
  }

  async #recover(): Promise<void> {
    const committed = Math.min(this.#log.highWatermark, this.#log.flushedOffset) as Offset;
    await this.#open();
    this.#log = reopened(this.#logs, this.#machine);
    await this.#history.followLog(this.#log);
    this.#log.setHighWatermark(committed);
  }

  async #check(): Promise<void> {
    await this.#heal();
    const { startOffset, highWatermark } = this.#log;
    const { records } = committedRecords(this.#history.batches, startOffset, highWatermark);
    deepStrictEqual(await readCommitted(this.#machine, this.#log, startOffset), records);
    // A surplus entry hides records only if its producer goes on to commit, so look for the entry itself too.
    const aborts = this.#history.batches.filter(
      (batch) => isControl(batch) && decodeControlRecord(batch)!.type === 'abort',
    );
    const markers = new Set(aborts.map((batch) => baseOffset(batch)));
    const listed = this.#log.transactions?.abortedIfLoaded(startOffset, highWatermark) ?? [];
    deepStrictEqual(
      listed.filter(({ lastOffset }) => !markers.has(lastOffset)),
      [],
    );
  }
}
