import { type Consumer, type ConsumerRecord, MoldauError } from '@moldau/client';
import { type LibraryClient, libraryConsumerOf } from '@moldau/client/internal';
import { partitionName, sleep, truncationBelow } from '@moldau/core';
import type { RestoreProgress } from '../run-contract.ts';
import { FETCHING, POLL_MS } from '../runtime/log-reads.ts';
import { toBinary } from './binary.ts';
import type { Changelog, LocalState } from './local-state.ts';
import type { Entry } from './state-file.ts';

/** After this long, a fetch says nothing about the end of its partition. The client may be throttled. */
export const FETCH_VALID_MS = 1500;
/** The lowest valid `fetch.buffer.bytes`. */
const FETCH_BUFFER_MIN = 1024;

/** The log has lost records that the state has, or tombstones that it lacks. */
export class OutdatedStateError extends Error {}

export interface ReaderOptions {
  readonly state: LocalState;
  readonly changelogs: readonly Changelog[];
  readonly entryOf: (record: ConsumerRecord) => Entry | null;
  /** The fraction of the process's memory between checkpoints that the state may use. */
  readonly share: () => number;
  readonly signal: AbortSignal;
  /** Whether it keeps whole positions, and throws an {@link OutdatedStateError} if the log no longer fits them. */
  readonly checksLog?: boolean;
}

/** Applies the committed records of changelogs to local state, from its positions on. */
export class ChangelogReader {
  readonly consumer: Consumer;
  readonly #client: LibraryClient;
  readonly #options: ReaderOptions;
  #waitMs: number = POLL_MS.first;

  constructor(client: LibraryClient, options: ReaderOptions) {
    this.#client = client;
    this.#options = options;
    const assignments = options.changelogs.map(({ topic, partition }) => {
      return { topic, partition, from: options.state.fullPosition({ topic, partition }) };
    });
    // The tasks that restore at the same time divide one budget.
    const shareBytes = Math.ceil(client.configuration['fetch.buffer.bytes'] * options.share());
    const fetchBufferBytes = Math.max(shareBytes, FETCH_BUFFER_MIN);
    this.consumer = client.consumer({ assignments, signal: options.signal, ...FETCHING, fetchBufferBytes });
  }

  /** Undefined unless every partition has been fetched recently. */
  get lag(): number | undefined {
    const [{ fetchedAt }, now] = [libraryConsumerOf(this.consumer), this.#client.ports.clock.now()];
    return this.#options.changelogs.every((log) => now - fetchedAt(log) < FETCH_VALID_MS)
      ? this.consumer.lag()
      : undefined;
  }

  /** Reads until each position has reached the end. The last offset need not have a record. */
  async catchUp(onProgress: (progress: RestoreProgress) => void): Promise<void> {
    const { state, changelogs } = this.#options;
    const left = () => changelogs.reduce((sum, each) => sum + Math.max(each.end - state.position(each), 0), 0);
    const total = left();
    for (;;) {
      const remaining = left();
      onProgress({ restored: total - remaining, total });
      if (remaining === 0 && this.#isChecked()) return;
      await this.poll();
    }
  }

  async poll(): Promise<void> {
    const { state, changelogs, entryOf, share, signal, checksLog } = this.#options;
    const polled = this.consumer.poll({ timeoutMs: this.#waitMs });
    const records = await (checksLog ? polled.finally(() => this.#checkLog()) : polled);
    signal.throwIfAborted();
    const replaced = changelogs.find(({ topic }) => libraryConsumerOf(this.consumer).wasReplaced(topic));
    if (replaced !== undefined) throw new MoldauError('UNKNOWN_TOPIC_ID', `${replaced.topic} was created again`);
    this.#waitMs = records.length > 0 ? POLL_MS.first : Math.min(2 * this.#waitMs, POLL_MS.max);
    for (const record of records)
      if (record.key !== null) state.store(record.topic).restore(toBinary(record.key), entryOf(record));
    for (const changelog of changelogs) {
      const position = libraryConsumerOf(this.consumer).positionOf(changelog);
      state.advance(changelog, position?.offset ?? 0, checksLog ? position : undefined);
    }
    if (state.load() >= share()) await state.beginCheckpoint();
    if (records.length > 0) await sleep(this.#client.ports, 0);
  }

  /** A log that has grown back to a position ends there, so only a fetch shows its truncation. */
  #isChecked(): boolean {
    const { changelogs, state, checksLog } = this.#options;
    if (!checksLog) return true;
    this.#checkLog();
    const { fetchedAt } = libraryConsumerOf(this.consumer);
    return changelogs.every((log) => state.position(log) === 0 || Number.isFinite(fetchedAt(log)));
  }

  #checkLog(): void {
    for (const changelog of this.#options.changelogs) {
      const loss = libraryConsumerOf(this.consumer).takeLoss(changelog);
      if (loss === undefined) continue;
      const [name, position] = [partitionName(changelog), this.#options.state.fullPosition(changelog)];
      if (loss.divergence && truncationBelow(position, loss.divergence) !== 'none')
        throw new OutdatedStateError(`${name} was truncated below offset ${position.offset}`);
      if (loss.removedTo !== undefined)
        throw new OutdatedStateError(`${name} may have lost tombstones beyond offset ${position.offset}`);
    }
  }
}
