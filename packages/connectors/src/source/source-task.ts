import { type AnyProducerRecord, type Consumer, MoldauError, type TopicPartition } from '@moldau/client';
import { isOversizedBatch, isPromise } from '@moldau/client/internal';
import {
  checkIsList,
  isRecordError,
  partitionName,
  runAfter,
  sleep,
  type Timer,
  unlessAborted,
  within,
} from '@moldau/core';
import { type Committer, mayPass, offsetsAt, stateAfterWait, type TaskSnapshot } from '@moldau/processing/runtime';
import { type ConnectorRun, outageOf, type TopicIdentities } from '../connector-run.ts';
import type { Source } from '../contract.ts';
import { PartitionTask } from '../partition-task.ts';
import { decodePosition, encodePosition, needsReset, positionRecord, readPosition } from './positions.ts';
import type { RecordEncoder } from './record-encoder.ts';

/** The reader waits while the next transaction has this size (CN5). A slow commit, as under a quota, halves it. */
const COMMIT_BYTES = { min: 16 * 1024, first: 512 * 1024, max: 4 * 1024 * 1024 } as const;
/** The memory that a record or a batch needs besides its content. */
const OBJECT_BYTES = 100;
/** A position and its transaction marker. The group's offset passes both, so that an idle source has no lag. */
const COMMIT_OFFSETS = 2;
/** How long a reader may take to release its resources after its signal has aborted. */
const READER_END_MS = 1000;
/** A reader that has committed nothing new counts as recovered when it has not failed for this long. */
const RECOVERY_MS = 30_000;
/** After the first rejection the encoder applies current limits, and after the second it adds margins. */
const REJECTIONS_MAX = 2;

export interface SourceParts {
  readonly source: Source<unknown>;
  readonly deadLetterTopic: string;
  /** The replication factor of the tasks topic. */
  readonly replicas: number;
  readonly committer: Committer;
  readonly encoder: RecordEncoder;
  readonly checkTopics: () => Promise<void>;
  readonly topics: () => TopicIdentities;
}

/** The batches of the next transaction. */
interface Pending {
  readonly records: AnyProducerRecord[];
  readonly callbacks: (() => unknown)[];
  position: string;
  bytes: number;
}

/** Reads one partition of a source. What the reader yields during one transaction forms the next. */
export class SourceTask extends PartitionTask {
  readonly #parts: SourceParts;
  readonly #consumer: Consumer;
  #pending: Pending | undefined;
  /** The committed position, and an offset after it in the tasks topic. */
  #stored: { readonly position: string | undefined; readonly end: number } = { position: undefined, end: 0 };
  #failure: { readonly error: unknown; readonly position: string | undefined } | undefined;
  #commitBytes: number = COMMIT_BYTES.first;
  #rejections = 0;
  #recovery: Timer | undefined;
  #committedAt: number | undefined;
  #retainedBytes: number | undefined;
  /** When that last grew, by the monotonic clock. */
  #grewAt = Number.NEGATIVE_INFINITY;
  #hasPosition = false;

  constructor(run: ConnectorRun, parts: SourceParts, consumer: Consumer, partition: TopicPartition) {
    super(run, partition);
    this.#parts = parts;
    this.#consumer = consumer;
  }

  protected describe(): TaskSnapshot {
    const [task, retainedBytes] = [String(this.partition.partition), this.#retainedBytes];
    const facts = { task, committedAt: this.#committedAt, retainedBytes };
    const [now, settings] = [this.run.ports.clock.now(), this.run.statusSettings];
    if (!this.#hasPosition)
      return {
        ...facts,
        state: 'restoring',
        cause: { code: 'RESTORING', message: `task ${task} is reading its position` },
      };
    // An idle replication slot retains bytes too, so only continued growth counts as lag.
    const stuckMs = this.watch.stuckMs(now, now - this.#grewAt < settings.behindMs / 2);
    if ((retainedBytes ?? 0) < settings.behindBytes)
      return { ...facts, ...stateAfterWait(stuckMs, 'the other system', settings, true) };
    const message = `the other system retains ${Math.ceil(retainedBytes! / 1e6)} MB for the source`;
    return { ...facts, state: 'behind', cause: { code: 'BYTES_RETAINED', message } };
  }

  protected async attempt(): Promise<void> {
    this.#hasPosition = false;
    await unlessAborted(this.#restore(), this.stopping);
    this.#hasPosition = true;
    const reading = new AbortController();
    let outcome: PromiseSettledResult<void> | undefined;
    const reader = Promise.allSettled([this.#read(reading.signal)]).then(([settled]) => {
      outcome = settled;
      this.wake();
    });
    try {
      while (this.#pending !== undefined || (outcome === undefined && !this.stopping.aborted))
        await (this.#pending === undefined ? this.changed() : unlessAborted(this.#commit(), this.lost));
    } finally {
      reading.abort();
      this.#recovery?.cancel();
      this.#recovery = undefined;
      this.#pending = undefined;
      this.wake();
      await within(this.run.ports, READER_END_MS, reader);
    }
    if (this.stopping.aborted) return;
    if (outcome?.status !== 'rejected') return this.progressed();
    if (outageOf(outcome.reason) !== undefined) throw outcome.reason;
    this.#failure = { error: outcome.reason, position: this.#stored.position };
    return this.attempt();
  }

  async #restore(): Promise<void> {
    const { run, partition, stopping } = this;
    const { committer, checkTopics } = this.#parts;
    const [[groupOffset]] = await Promise.all([
      this.#consumer.committed([partition]),
      committer.prepare(),
      checkTopics(),
    ]);
    // The last stable offset can be behind a transaction that is already committed.
    const [end] = await (run.ports.isKafka
      ? committer.probeEnds([partition])
      : offsetsAt(run, [partition], 'end', stopping));
    const { position } = decodePosition(partition.topic, await readPosition(run, partition, end!, stopping));
    if (position === undefined && groupOffset !== undefined)
      throw needsReset(`${partitionName(partition)} has lost the position that '${run.name}' had committed`);
    // A reader's error counts only at the committed position. A paused process may have read from an older one.
    if (this.#failure !== undefined && this.#failure.position === position) throw this.#failure.error;
    this.#failure = undefined;
    this.#stored = { position, end: end! };
  }

  async #read(signal: AbortSignal): Promise<void> {
    const { source, encoder, deadLetterTopic } = this.#parts;
    const { name, ports } = this.run;
    const { encode } = encoder;
    const stored = this.#stored.position;
    const { log } = ports;
    const info = log && ((fields: object, message: string) => log.info({ group: name, ...fields }, message));
    const retains = (bytes: number) => {
      if (bytes > (this.#retainedBytes ?? 0)) this.#grewAt = ports.clock.now();
      this.#retainedBytes = bytes;
    };
    const context = { name, partition: this.partition.partition, deadLetterTopic, encode, signal, info, retains };
    const start = stored === undefined ? undefined : JSON.parse(stored);
    for await (const batch of source.read({ ...context, position: start, warn: (message) => ports.warn?.(message) })) {
      checkIsList(batch?.records, 'yield { records: [record], position }');
      const position = encodePosition(batch.position);
      const records = [];
      for (const record of batch.records) {
        const encoded = encode(record);
        records.push(isPromise(encoded) ? await encoded : encoded);
      }
      if (signal.aborted || this.stopping.aborted) return;
      this.#pending ??= { records: [], callbacks: [], position, bytes: 0 };
      const pending = this.#pending;
      pending.position = position;
      pending.bytes += records.reduce((sum, { bytes }) => sum + bytes + OBJECT_BYTES, OBJECT_BYTES);
      for (const record of records) pending.records.push(record);
      if (batch.committed !== undefined) pending.callbacks.push(batch.committed.bind(batch));
      this.wake();
      while (this.#pending === pending && pending.bytes >= this.#commitBytes) await this.changed();
      if (signal.aborted) return;
    }
  }

  /** Commits records and position together (CN1). The group coordinator rejects the offset of a former owner. */
  async #commit(): Promise<void> {
    const { ports, lifetime } = this.run;
    const { committer, topics } = this.#parts;
    await sleep(ports, 0); // The reader adds what it has ready.
    this.lost.throwIfAborted();
    const { records, callbacks, position, bytes } = this.#pending!;
    this.#pending = undefined;
    const [hasRecords, hasMoved] = [records.length > 0, position !== this.#stored.position];
    records.push(positionRecord(this.partition, position, topics()));
    let beganAt: number | undefined;
    const fence = () => {
      this.lost.throwIfAborted();
      this.wake();
      beganAt = ports.clock.now();
      return this.#consumer.atOffsets([{ ...this.partition, offset: this.#stored.end + COMMIT_OFFSETS }]);
    };
    try {
      this.#stored = {
        position,
        end: Math.max((await committer.commitRecords(records, fence)) + COMMIT_OFFSETS, this.#stored.end),
      };
    } catch (error) {
      throw error instanceof MoldauError ? this.#commitFailed(error) : error;
    } finally {
      const isSlow = beganAt !== undefined && ports.clock.now() - beganAt > committer.timeoutMs / 2;
      const used = Math.min(this.#commitBytes, bytes);
      const next = isSlow ? used / 2 : Math.max(this.#commitBytes, used * 1.25);
      this.#commitBytes = Math.min(Math.max(next, COMMIT_BYTES.min), COMMIT_BYTES.max);
    }
    this.lost.throwIfAborted();
    this.#committedAt = ports.clock.wall();
    this.#count(records);
    // A reader may commit its unchanged position at each start, and then fail again.
    if (hasRecords) this.#rejections = 0;
    if (hasRecords || hasMoved) this.watch.progressed();
    if (hasRecords || hasMoved) this.progressed();
    else this.#recovery ??= runAfter(ports, RECOVERY_MS, () => this.progressed());
    for (const committed of callbacks) {
      const result = committed();
      if (isPromise(result)) result.then(undefined, (error) => outageOf(error) ?? lifetime.fail(error));
    }
  }

  /** The last record is the position. */
  #count(committed: readonly AnyProducerRecord[]): void {
    const { counts } = this.run.reporter;
    const letters = committed.filter(({ topic }) => topic === this.#parts.deadLetterTopic).length;
    counts.deadLetters += letters;
    counts.processed += committed.length - letters - 1;
  }

  /** Returns a temporary error if another attempt may succeed. */
  #commitFailed(error: MoldauError): MoldauError {
    const isRejection = !mayPass(error) && !isOversizedBatch(error);
    if (isRejection && (!isRecordError(error) || ++this.#rejections > REJECTIONS_MAX)) return error;
    if (error !== this.lost.reason) this.run.reporter.commitFailed(error);
    this.#parts.encoder.forgetLimits(this.#rejections === REJECTIONS_MAX);
    // The next owner waits for a transaction whose outcome is unknown.
    this.#parts.committer.prepare().catch(() => {});
    return mayPass(error) ? error : new MoldauError('TRANSACTION_ABORTABLE', error.parts().what, { cause: error });
  }
}
