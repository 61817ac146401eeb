import { type Clock, errorInfo, type IoError, NO_PRODUCER, type Offset, type Timers } from '@moldau/core';
import {
  baseOffset,
  batchBytes,
  decodeBatch,
  decodeControlRecords,
  isControl,
  isTransactional,
  nextOffset,
  producerIdOf,
} from '@moldau/records';
import type { ShardEntry } from './coordinator-shard.ts';
import type { ShardLog } from './shard-log.ts';

/** Encodes and decodes the keys and values of an internal topic. */
export interface RecordFormat<Entry> {
  encode(record: Entry): { readonly key: Buffer; readonly value: Buffer | null };
  /** Returns undefined for unknown record types. Throws if a record would only be partly understood. */
  decode(key: Buffer | null, value: Buffer | null): Entry | undefined;
}

export interface ShardLoaderOptions<Entry> {
  readonly log: Pick<ShardLog, 'startOffset' | 'loadEndOffset' | 'read' | 'load'>;
  readonly format: RecordFormat<Entry>;
  readonly bytesPerRead: number;
  readonly clock: Clock;
  readonly timers: Timers;
  replay(entry: ShardEntry<Entry>): void;
  /** Called when loading ends. With an `error`, the state is incomplete and must not be used. */
  done(error?: unknown): void;
}

/** The loader yields to the event loop after this long. */
const SLICE_MS = 5;

/** Replays the records of previous shards, for a few milliseconds per event-loop iteration. */
export class ShardLoader<Entry> {
  readonly #options: ShardLoaderOptions<Entry>;
  #next: Offset;
  /** Batches that were read but not yet replayed. */
  #batches: readonly Buffer[] = [];
  #at = 0;
  #canceled = false;

  constructor(options: ShardLoaderOptions<Entry>) {
    this.#options = options;
    this.#next = options.log.startOffset;
  }

  start(): void {
    try {
      this.#run();
    } catch (error) {
      this.#options.done(error);
    }
  }

  cancel(): void {
    this.#canceled = true;
  }

  #run(): void {
    const { clock, timers, log, bytesPerRead } = this.#options;
    const end = clock.now() + SLICE_MS;
    while (this.#batches.length > 0 || this.#next < log.loadEndOffset) {
      if (clock.now() >= end) {
        timers.at(clock.now(), this.#resume);
        return;
      }
      if (this.#batches.length > 0) {
        this.#replaySome();
        continue;
      }
      const read = log.read(this.#next, bytesPerRead);
      if (read.kind === 'cold') return log.load(this.#next, bytesPerRead, this.#loaded);
      if (read.kind === 'error')
        throw new Error(
          `reading the coordinator's log from offset ${this.#next} failed with ${errorInfo(read.error).name}`,
        );
      this.#batches = read.batches;
      this.#next = read.next;
    }
    this.#options.done();
  }

  readonly #resume = (): void => {
    if (!this.#canceled) this.start();
  };

  readonly #loaded = (error: IoError | null): void => {
    if (this.#canceled) return;
    if (error === null) this.start();
    else this.#options.done(error);
  };

  /** Replays one batch. A buffer may hold many. */
  #replaySome(): void {
    const [buffer] = this.#batches;
    const at = this.#at;
    this.#at += batchBytes(buffer!, at);
    if (this.#at >= buffer!.length) {
      this.#at = 0;
      this.#batches = this.#batches.slice(1);
    }
    this.#replay(buffer!, at);
  }

  #replay(batch: Buffer, at: number): void {
    const { replay, format, log } = this.#options;
    const producerId = isTransactional(batch, at) ? producerIdOf(batch, at) : NO_PRODUCER;
    if (isControl(batch, at)) {
      for (const { type } of decodeControlRecords(batch, at)) {
        if (type !== 'commit' && type !== 'abort') continue;
        const offset = (nextOffset(batch, at) - 1) as Offset;
        replay({ type: 'marker', offset, producerId, committed: type === 'commit' });
      }
      return;
    }
    if (baseOffset(batch, at) >= log.loadEndOffset) return;
    for (const { offset, key, value } of decodeBatch(batch, at)) {
      const record = format.decode(key, value);
      if (record !== undefined) replay({ type: 'record', offset, record, producerId });
    }
  }
}
