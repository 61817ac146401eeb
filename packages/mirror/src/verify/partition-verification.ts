import { Errors } from '@moldau/core';
import { KafkaClientError } from '@moldau/kafka-client';
import type { MirrorFault, MirrorTopicState } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import { MirrorError } from '../mirror-error.ts';
import { type Difference, LogComparison } from './log-comparison.ts';
import type { Bounds, PartitionPair } from './partition-pair.ts';
import { UnmatchedKeys } from './unmatched-keys.ts';

/** What a comparison of the common range leaves out. */
interface Uncompared {
  readonly notes: readonly string[];
  /** Why the copy does not catch up by itself, or empty. */
  readonly incomplete: string;
}

export type VerificationProgress = Omit<messages.client.VerifyMirrorPartitionResponse, 'error' | 'message'>;

const READ_BYTES = 1024 * 1024;
/** After this many failures at one position the client gets the error, and so waits before it tries again. */
const FAILURES_MAX = 3;

/** Compares the range that a partition and its source both have. It works in steps, so that a client can show progress. */
export class PartitionVerification {
  readonly #pair: PartitionPair;
  readonly #tailBytes: number;
  /** Undefined before the first step, and after a log's start has passed the position. */
  #pass: { readonly bounds: Bounds; readonly comparison: LogComparison; readonly keys?: UnmatchedKeys } | undefined;
  #progress: VerificationProgress = {
    isDone: false,
    fromOffset: -1,
    toOffset: -1,
    position: -1,
    bytes: 0,
    difference: '',
    differenceOffset: -1,
    note: '',
    incomplete: '',
    sourcePartitions: 0,
  };
  #earlierBytes = 0;
  #failures = 0;
  #isReadDenied = false;

  /** `tailBytes` is 0 for the whole log. */
  constructor(pair: PartitionPair, tailBytes: number) {
    this.#pair = pair;
    this.#tailBytes = tailBytes;
  }

  /** Works until it is done or `pauses` returns true. */
  async step(pauses: () => boolean): Promise<VerificationProgress> {
    if (this.#progress.isDone) return this.#progress;
    const { topic, replica } = this.#pair;
    if (topic.partitions[replica.partition]?.mirror === undefined)
      return this.#finish(undefined, 'it was added after the promotion, and has no copied records');
    if (this.#pass === undefined) {
      const bounds = await this.#pair.bounds();
      if (typeof bounds === 'string') return this.#finish({ offset: -1, message: bounds });
      this.#begin(bounds);
      // A comparison of an empty range reads nothing, and so would not meet a denial.
      const isEmpty = this.#progress.position === this.#progress.toOffset;
      this.#isReadDenied = isEmpty && topic.state !== 'promoted' && (await this.#pair.isReadDenied(bounds));
    }
    const { comparison, bounds, keys } = this.#pass!;
    const isDone = await comparison.run(pauses).catch((error) => this.#interrupted(error));
    const position = Math.max(this.#progress.position, comparison.position);
    if (position > this.#progress.position) this.#failures = 0;
    this.#progress = { ...this.#progress, position, bytes: this.#earlierBytes + comparison.bytes };
    if (this.#pass === undefined) this.#earlierBytes = this.#progress.bytes;
    if (!isDone) return this.#progress;
    const { end, sourceEnd } = bounds;
    if (comparison.difference !== undefined) return this.#finish(comparison.difference);
    if (sourceEnd < end)
      return this.#finish({
        offset: sourceEnd,
        message: `the source ends at offset ${sourceEnd}, and the copy at ${end}`,
      });
    return keys === undefined ? this.#finish(undefined) : this.#compareKeys(keys, bounds);
  }

  #begin(bounds: Bounds): void {
    const logs = this.#pair.logs(READ_BYTES);
    const toOffset = Math.min(bounds.end, bounds.sourceEnd);
    const tail = this.#tailBytes > 0 ? toOffset - this.#pair.offsetsIn(this.#tailBytes) : 0;
    const position = Math.min(toOffset, Math.max(bounds.start, bounds.sourceStart, tail, this.#progress.position));
    const { fromOffset } = this.#progress;
    // After a promotion, new records here replace the copied ones.
    const keys = logs.isCompacted && this.#pair.topic.state !== 'promoted' ? new UnmatchedKeys() : undefined;
    this.#pass = { bounds, comparison: new LogComparison(logs, position, toOffset, keys), ...(keys && { keys }) };
    this.#progress = { ...this.#progress, fromOffset: fromOffset < 0 ? position : fromOffset, toOffset, position };
  }

  async #interrupted(error: unknown): Promise<false> {
    if (++this.#failures > FAILURES_MAX) throw error;
    const isOutOfRange =
      (error instanceof KafkaClientError && error.error === 'OFFSET_OUT_OF_RANGE') ||
      (error instanceof MirrorError && error.code === Errors.OFFSET_OUT_OF_RANGE);
    if (isOutOfRange) this.#pass = undefined;
    // Reading the bounds also finds the source's new leader.
    else if (error instanceof KafkaClientError && error.kind === 'broker' && error.retriable) await this.#pair.bounds();
    else throw error;
    return false;
  }

  /** A record that one side lacks may be replaced by one that only the source has so far. */
  async #compareKeys(keys: UnmatchedKeys, { end }: Bounds): Promise<VerificationProgress> {
    const unmatched = keys.first();
    const skipped = 'the newest value of each key was not compared, because';
    if (keys.hasOverflowed) return this.#finish(undefined, `${skipped} one side has compacted too many more keys`);
    if (unmatched === undefined) return this.#finish(undefined);
    const now = await this.#pair.bounds();
    if (typeof now === 'string') return this.#finish({ offset: -1, message: now });
    if (now.sourceEnd !== end) return this.#finish(undefined, `${skipped} the source has newer records`);
    const { offset, side } = unmatched;
    return this.#finish({
      offset,
      message: `the record at offset ${offset}, the newest of its key, exists only ${side}`,
    });
  }

  #finish(difference: Difference | undefined, note = ''): VerificationProgress {
    const { message = '', offset = -1 } = difference ?? {};
    this.#progress = { ...this.#progress, isDone: true, difference: message, differenceOffset: offset, note };
    if (this.#pass === undefined) return this.#progress;
    const { bounds } = this.#pass;
    const { state, partitions, sourceName } = this.#pair.topic;
    const { notes, incomplete } = uncompared(bounds, state, partitions[this.#pair.replica.partition]?.mirror?.fault);
    // Like its records, a partition that the source adds after the promotion is not meant to be copied.
    const sourcePartitions = state === 'promoted' ? 0 : bounds.sourcePartitions;
    this.#progress = {
      ...this.#progress,
      note: [...notes, note].filter(Boolean).join('; '),
      incomplete:
        incomplete || (this.#isReadDenied ? `the source denies Read on ${sourceName}; add that ACL there` : ''),
      sourcePartitions,
    };
    return this.#progress;
  }
}

function uncompared(
  { start, end, sourceStart, sourceEnd }: Bounds,
  state: MirrorTopicState,
  fault: MirrorFault | undefined,
): Uncompared {
  const notes: string[] = [];
  const note = (from: number, upTo: number, why: string) => {
    if (from < upTo) notes.push(`offsets ${from} to ${upTo - 1} were not compared, because ${why}`);
  };
  note(sourceStart, Math.min(start, end, sourceEnd), 'the log here starts after them');
  note(start, Math.min(sourceStart, end), 'the source has deleted them');
  const why = state === 'promoted' ? 'they were not copied before the promotion' : 'they are not copied yet';
  note(Math.max(end, sourceStart), sourceEnd, why);
  if (fault !== undefined) return { notes, incomplete: `copying has stopped with the fault ${fault.reason}` };
  return { notes, incomplete: state === 'paused' && end < sourceEnd ? 'copying is paused' : '' };
}
