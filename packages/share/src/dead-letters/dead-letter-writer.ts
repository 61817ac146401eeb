import {
  type Clock,
  Errors,
  type Expiring,
  errorInfo,
  instantAfter,
  type Logger,
  type PartStatus,
  type WheelEntry,
} from '@moldau/core';
import type { ShareGroupSettings } from '@moldau/metadata';
import { encodeBatch, type RecordToEncode, recordBytes } from '@moldau/records';
import type { Partition } from '@moldau/replication';
import type { RecordStates } from '../partition/record-states.ts';
import { SharedLog } from '../partition/shared-log.ts';
import type { ShareError, ShareEvent } from '../share-interface.ts';
import type { StateLease } from '../state/state-lease.ts';
import type { StateWriterOptions } from '../state/state-writer.ts';
import { deadLetter, type FailedRecord } from './dead-letter.ts';
import { CORRUPT, RecordLookup } from './record-lookup.ts';

export interface AppendListener {
  /** Has no error once the batch is committed. */
  readonly done: (error?: ShareError) => void;
  /** Called every few seconds until `done`. With false, the append fails, although its batch may still be committed. */
  keepsWaiting(why: string, waitedMs: number): boolean;
}

export interface DeadLetterSink {
  /** Calls `write` when the broker has the memory for a batch of about this size, possibly at once. */
  whenMemoryAllows(bytes: number, write: () => void): void;
  /** Appends a batch for a source partition. */
  append(topicName: string, sourcePartition: number, batch: Buffer, listener: AppendListener): void;
}

export interface DeadLetterOwner {
  readonly groupId: string;
  readonly settings: ShareGroupSettings;
  readonly deadLetters: DeadLetterSink;
  readonly scheduler: StateWriterOptions['scheduler'];
  readonly clock: Pick<Clock, 'wall'>;
  readonly logger: Logger;
  count(topicName: string, event: ShareEvent, records: number): void;
  track(part: string, partition: Partition): PartStatus;
}

const LETTERS_MAX = 512;
const BATCH_BYTES = 256 * 1024;
const RETRY_MIN_MS = 100;
const RETRY_MAX_MS = 2000;
/** An append that takes this long makes the writer a stopped part. */
const STOPPED_AFTER_MS = 15_000;
const TOO_LARGE = 'it is too large for the dead-letter topic';

/**
 * Writes the dead letters of one share-partition, one batch at a time. A record's Archiving state is committed first,
 * so that a deposed leader writes no letter for a record that its successor completes. The record is finished only when
 * its letter is committed, however long that takes (Q5).
 */
export class DeadLetterWriter implements Expiring {
  /** Why the last attempt failed, or is late. */
  error: string | undefined;
  readonly #partition: Partition;
  readonly #log: SharedLog;
  readonly #states: RecordStates;
  readonly #lease: StateLease;
  readonly #owner: DeadLetterOwner;
  readonly #finished: () => void;
  readonly #status: PartStatus;
  #isBusy = false;
  #isClosed = false;
  #awaitsDownload = false;
  /** Halved while the topic rejects batches as too large. */
  #lettersMax = LETTERS_MAX;
  /** A record that cannot be copied, and why. */
  #omitted: { readonly offset: number; readonly why: string } | undefined;
  #retryMs = RETRY_MIN_MS;
  #timer: WheelEntry | undefined;

  /** `finished` is called after records have been finished. */
  constructor(
    partition: Partition,
    states: RecordStates,
    lease: StateLease,
    owner: DeadLetterOwner,
    finished: () => void,
  ) {
    this.#partition = partition;
    this.#log = new SharedLog(partition);
    this.#states = states;
    this.#lease = lease;
    this.#owner = owner;
    this.#finished = finished;
    this.#status = owner.track('dead-letter writer', partition);
  }

  /** Begins the next batch unless one is under way. Call it again when the lease has been renewed. */
  run(): void {
    if (this.#isBusy || !this.#lease.use(this.#owner.scheduler.now())) return;
    const failed = this.#failedRecords();
    this.#isBusy = failed.length > 0;
    if (!this.#isBusy) this.#status.clear();
    if (this.#isBusy) this.#lease.whenStored(() => this.#write(failed));
  }

  expired(): void {
    this.#timer = undefined;
    this.#awaitsDownload = false;
    this.#isBusy = false;
    this.run();
  }

  /** Continues at once if it waits for a download, because a full cache may evict the segment's index soon. */
  downloaded(): void {
    if (!this.#awaitsDownload) return;
    this.#owner.scheduler.cancel(this.#timer!);
    this.expired();
  }

  close(): void {
    this.#isClosed = true;
    this.#status.clear();
    if (this.#timer !== undefined) this.#owner.scheduler.cancel(this.#timer);
  }

  #failedRecords(): FailedRecord[] {
    const { topicName, partition } = this.#partition;
    const source = { groupId: this.#owner.groupId, topicName, partition };
    const failed: FailedRecord[] = [];
    for (const { firstOffset, lastOffset, value } of this.#states.unfinished) {
      if (value.state !== 'archiving') continue;
      for (let offset = firstOffset; offset <= lastOffset; offset++) {
        if (failed.length >= this.#lettersMax) return failed;
        failed.push({ ...source, offset, deliveryCount: value.deliveryCount, reason: value.reason });
      }
    }
    return failed;
  }

  #write(failed: readonly FailedRecord[]): void {
    const { settings, deadLetters } = this.#owner;
    const { deadLetterTopic } = settings;
    if (this.#isClosed) return;
    if (deadLetterTopic === '') return this.#discard(failed);
    if (deadLetterTopic === this.#partition.topicName)
      return this.#retry(`the group reads its own dead-letter topic '${deadLetterTopic}'; configure another one`);
    deadLetters.whenMemoryAllows(BATCH_BYTES, () => {
      if (this.#isClosed) return;
      const { batch, count } = this.#encode(failed);
      if (batch === undefined) return this.#load(failed);
      deadLetters.append(deadLetterTopic, this.#partition.partition, batch, {
        done: (error) => {
          if (!this.#isClosed) this.#appended(failed.slice(0, count), error);
        },
        keepsWaiting: (why, waitedMs) => {
          if (this.#isClosed || this.#owner.settings.deadLetterTopic !== deadLetterTopic) return false;
          this.#report(why, waitedMs >= STOPPED_AFTER_MS);
          return true;
        },
      });
    });
  }

  /** Encodes the letters of the first `count` records. There is no batch if the first record is not in memory. */
  #encode(failed: readonly FailedRecord[]): { batch: Buffer | undefined; count: number } {
    const lookup = new RecordLookup(this.#log);
    const wall = this.#owner.clock.wall();
    const { copiesRecord } = this.#owner.settings;
    const records: RecordToEncode[] = [];
    let bytes = 0;
    for (const record of failed) {
      const omitted = this.#omitted?.offset === record.offset ? this.#omitted.why : undefined;
      const content = copiesRecord ? (omitted ?? lookup.find(record.offset)) : undefined;
      if (copiesRecord && content === undefined) break;
      const letter = deadLetter(record, content, wall);
      bytes += recordBytes(letter, 0, records.length);
      if (bytes > BATCH_BYTES && records.length > 0) break;
      records.push(letter);
    }
    const batch = records.length === 0 ? undefined : encodeBatch({ records });
    lookup.release();
    return { batch, count: records.length };
  }

  #load(failed: readonly FailedRecord[]): void {
    const { offset } = failed[0]!;
    if (this.#log.isRemote(offset)) return this.#awaitDownload(offset);
    this.#log.load(offset, BATCH_BYTES, (error) => {
      if (this.#isClosed) return;
      if (error?.code === 'EBADMSG') this.#omitted = { offset, why: CORRUPT };
      else if (error !== null) return this.#retry(`the record of offset ${offset} cannot be read: ${error.code}`);
      this.#write(failed);
    });
  }

  /** A corrupt object can be put back, so the letter waits for it too. */
  #awaitDownload(offset: number): void {
    const read = this.#log.read(offset, 1, false);
    const cause = read.kind === 'error' ? errorInfo(read.error).name : undefined;
    this.#awaitsDownload = true;
    this.#retry(cause && `the record of offset ${offset} cannot be read from the object store: ${cause}`);
  }

  #appended(written: readonly FailedRecord[], error: ShareError | undefined): void {
    if (error === undefined) {
      this.#owner.count(this.#partition.topicName, 'dead-letter', written.length);
      return this.#finish(written);
    }
    const { offset } = written[0]!;
    const isTooLarge = error.errorCode === Errors.MESSAGE_TOO_LARGE || error.errorCode === Errors.RECORD_LIST_TOO_LARGE;
    if (isTooLarge && written.length > 1) this.#lettersMax = written.length >> 1;
    else if (isTooLarge && this.#omitted?.offset !== offset) this.#omitted = { offset, why: TOO_LARGE };
    else return this.#retry(error.errorMessage);
    this.#isBusy = false;
    this.run();
  }

  #discard(records: readonly FailedRecord[]): void {
    const { logger, groupId } = this.#owner;
    const { topicName, partition } = this.#partition;
    logger.warn(
      `share group '${groupId}' has no dead-letter topic any more, so it discards ${records.length} waiting dead letters for ${topicName}-${partition}`,
    );
    this.#finish(records);
  }

  #finish(records: readonly FailedRecord[]): void {
    for (const { offset } of records) this.#states.archived(offset);
    this.error = undefined;
    this.#status.resumed();
    this.#lettersMax = Math.min(this.#lettersMax + 1, LETTERS_MAX);
    this.#retryMs = RETRY_MIN_MS;
    this.#isBusy = false;
    this.#finished();
  }

  #retry(error: string | undefined): void {
    const { scheduler } = this.#owner;
    // The first attempts fail in normal operation, such as while the broker creates the topic.
    this.#report(error, this.#retryMs === RETRY_MAX_MS);
    this.#timer = scheduler.at(instantAfter(scheduler.now(), this.#retryMs), this);
    this.#retryMs = Math.min(this.#retryMs * 2, RETRY_MAX_MS);
  }

  #report(error: string | undefined, isStopped: boolean): void {
    const { logger, groupId } = this.#owner;
    const { topicName, partition } = this.#partition;
    if (error !== undefined && error !== this.error)
      logger.warn(`the dead letters of share group '${groupId}' for ${topicName}-${partition} must wait: ${error}`);
    this.error = error;
    if (error !== undefined && isStopped) this.#status.stopped(error);
  }
}
