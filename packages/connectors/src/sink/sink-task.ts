import type { AnyConsumerRecord, Consumer, ConsumerRecord, Topic, TopicPartition } from '@moldau/client';
import {
  decodeRecord,
  detachRecords,
  isPromise,
  isUsageError,
  type LogLoss,
  libraryConsumerOf,
  memoryBytesOf,
  type ReaderPosition,
  rawOf,
} from '@moldau/client/internal';
import { lacksTombstones, partitionName, runAfter, unlessAborted, within } from '@moldau/core';
import { offsetsAt, retry, stateAfterWait, type TaskSnapshot } from '@moldau/processing/runtime';
import { type ConnectorRun, outageOf } from '../connector-run.ts';
import type { LogPosition, Sink, SinkPartition } from '../contract.ts';
import { InvalidDataError, RetriableError } from '../errors.ts';
import { PartitionTask } from '../partition-task.ts';
import { backlogBytesOf, type TaskBacklog } from '../run-member.ts';
import { checkedPosition } from './check-position.ts';
import { statelessSinks } from './stateless-sinks.ts';
import type { TombstoneClock } from './tombstone-clock.ts';

/** A batch is also full when it has its partition's share of the member's memory. */
const BATCH_BYTES_MAX = 8 * 1024 * 1024;
/** A failover of the other system can move the stored offset back, and only a write or `open` shows that. */
const IDLE_MS = 30_000;
/** A call of the sink that has not returned after this long counts as a stall in the status. */
const HUNG_MS = 60_000;

export interface SinkParts {
  readonly sink: Sink<AnyConsumerRecord>;
  readonly consumer: Consumer;
  readonly topic: string | Topic;
  readonly topicId: string;
  /** Undefined if the topic is not compacted, or the broker reports removed tombstones. */
  readonly tombstones: TombstoneClock | undefined;
  readonly maxRecords: number;
  readonly lingerMs: number;
  readonly acceptMissedDeletions: boolean;
  readonly checkTopics: () => Promise<void>;
  readonly warn: (message: string) => void;
}

/** What the consumer has delivered since a seek, and the sink has not received yet. */
interface Backlog {
  readonly seek: ReaderPosition;
  readonly records: ConsumerRecord[];
  bytes: number;
  /** The size of the records that the sink is writing. They count against the share too. */
  writingBytes: number;
  /** The consumer's position, which also passes transaction markers and aborted records. */
  next: ReaderPosition;
  dueAt: number;
  readonly shareBytes: number;
  failure?: Error;
}

/** Writes one partition to a sink, one batch at a time. */
export class SinkTask extends PartitionTask implements TaskBacklog {
  readonly #parts: SinkParts;
  /** The offsets of the dead letters since the last write, so that an outage of the sink does not repeat them. */
  readonly #deadLetters = new Set<number>();
  #backlog: Backlog | undefined;
  /** What the sink has reached. The offset is -1 before it is known. */
  #position: ReaderPosition = { offset: -1 };
  #storesPositions = false;
  #logStartOffset = 0;
  /** What has ended the last attempt. The next one compares it with the sink's position. */
  #loss: LogLoss | undefined;
  /** A failed write halves it, because a smaller batch may end before the sink's timeout. */
  #recordsMax: number;
  #committing: Promise<void> | undefined;
  /** The sink's pending call, with its start by the monotonic clock. */
  #call: { readonly name: 'open' | 'write'; readonly since: number } | undefined;
  /** The timestamp of the first record that the sink is writing. */
  #writingFrom: number | undefined;
  /** The last time at which the task had taken all records of the partition. */
  #caughtUpAt = Number.NEGATIVE_INFINITY;
  #writtenAt: number | undefined;

  constructor(run: ConnectorRun, parts: SinkParts, partition: TopicPartition) {
    super(run, partition);
    this.#parts = parts;
    this.#recordsMax = parts.maxRecords;
    parts.consumer.pause([partition]);
  }

  get #from(): number {
    return this.#position.offset;
  }

  get waiting(): readonly ConsumerRecord[] {
    return this.#backlog?.records ?? [];
  }

  get bytes(): number {
    return this.#backlog === undefined ? 0 : this.#backlog.bytes + this.#backlog.writingBytes;
  }

  get room(): number {
    const backlog = this.#backlog;
    if (backlog === undefined || this.#isFull(backlog)) return 0;
    return Math.min(BATCH_BYTES_MAX, backlog.shareBytes - backlog.writingBytes) - backlog.bytes;
  }

  protected describe(): TaskSnapshot {
    const [{ clock }, task, call] = [this.run.ports, partitionName(this.partition), this.#call];
    const end = this.#parts.consumer.highWatermark(this.partition);
    const lag = end === undefined || this.#from < 0 ? undefined : Math.max(end - this.#from, 0);
    const facts = { task, lag, committedAt: this.#writtenAt };
    if (call !== undefined && clock.now() - call.since >= HUNG_MS) {
      const message = `the sink's ${call.name} of ${task} has not returned for ${Math.floor((clock.now() - call.since) / 1000)} s`;
      return { ...facts, state: 'stalled', cause: { code: 'SINK_HUNG', message } };
    }
    // The timestamp alone would mistake old events for a backlog.
    const age = clock.wall() - (this.#writingFrom ?? this.waiting[0]?.timestamp ?? clock.wall());
    const waitedMs = Math.max(
      Math.min(age, clock.now() - this.#caughtUpAt),
      this.watch.stuckMs(clock.now(), lag !== 0),
    );
    return { ...facts, ...stateAfterWait(waitedMs, task, this.run.statusSettings, this.watch.hasBegun) };
  }

  polled(records: readonly ConsumerRecord[], cause: unknown): void {
    const [{ consumer, lingerMs }, backlog] = [this.#parts, this.#backlog];
    if (backlog === undefined) return;
    const { positionOf, lastSeek, takeLoss } = libraryConsumerOf(consumer);
    const next = positionOf(this.partition) ?? { offset: -1 };
    const wasMoved = lastSeek(this.partition) !== backlog.seek;
    if (!wasMoved) this.#loss ??= takeLoss(this.partition) ?? this.#lossByClock(backlog, next.offset);
    if (cause !== undefined || this.#loss !== undefined || next.offset < backlog.next.offset || wasMoved)
      backlog.failure = new RetriableError(`the consumer has lost its position in ${partitionName(this.partition)}`, {
        cause,
      });
    else if (next.offset === backlog.next.offset) return;
    if (backlog.next.offset === this.#from && consumer.lag(this.partition) === 0)
      this.#caughtUpAt = this.run.ports.clock.now();
    if (backlog.records.length === 0) backlog.dueAt = this.run.ports.clock.now() + lingerMs;
    for (const record of records) backlog.records.push(record);
    backlog.bytes += bytesOf(records);
    backlog.next = next;
    this.wake();
  }

  /** A removed tombstone leaves a gap in the offsets. */
  #lossByClock(backlog: Backlog, next: number): LogLoss | undefined {
    const [{ consumer, tombstones }, { clock }] = [this.#parts, this.run.ports];
    if (tombstones === undefined || next < backlog.next.offset) return undefined;
    const gapTo = libraryConsumerOf(consumer).gapTo(this.partition);
    if (gapTo > backlog.next.offset && lacksTombstones(this.#position, gapTo) && tombstones.hasExpired(clock.wall()))
      return { removedTo: gapTo };
    const lag = consumer.lag(this.partition);
    const at = Math.floor(clock.wall() - (clock.now() - libraryConsumerOf(consumer).fetchedAt(this.partition)));
    if (lag !== undefined && Number.isFinite(at)) tombstones.noteEnd(next + lag, at, this.#from);
    return undefined;
  }

  protected async attempt(): Promise<void> {
    const { consumer } = this.#parts;
    const { ports } = this.run;
    try {
      await unlessAborted(this.#locate(), this.stopping);
      const backlog: Backlog = {
        seek: { ...this.#position },
        records: [],
        bytes: 0,
        writingBytes: 0,
        next: this.#position,
        dueAt: 0,
        shareBytes: backlogBytesOf(this.run) / consumer.assignment.length,
      };
      consumer.seek(this.partition, backlog.seek);
      libraryConsumerOf(consumer).takeLoss(this.partition); // It was found at another position.
      this.#backlog = backlog;
      consumer.resume([this.partition]);
      this.#committing ??= this.#commit();
      while (!this.stopping.aborted) {
        if (backlog.failure !== undefined) throw backlog.failure;
        const waitMs = backlog.records.length === 0 || this.#isFull(backlog) ? 0 : backlog.dueAt - ports.clock.now();
        if (backlog.next.offset === this.#from) await this.#idle();
        else if (waitMs > 0) await within(ports, Math.ceil(waitMs), this.changed());
        else await this.#deliverNext(backlog);
      }
    } finally {
      this.#backlog = this.#writingFrom = undefined;
      consumer.pause([this.partition]);
    }
  }

  protected override async finished(): Promise<void> {
    await this.done;
    await this.#committing;
  }

  /** This is not part of `attempt`, whose variables would keep the last batch alive while the task waits. */
  async #deliverNext(backlog: Backlog): Promise<void> {
    const { wake } = libraryConsumerOf(this.#parts.consumer);
    const limit = this.#recordsMax;
    const records = backlog.records.splice(0, limit);
    if (records.length > 0) this.#recordsMax = Math.ceil(records.length / 2);
    detachRecords(records);
    this.#writingFrom = records[0]?.timestamp;
    if (backlog.records.length === 0 && this.#parts.consumer.lag(this.partition) === 0)
      this.#caughtUpAt = this.run.ports.clock.now();
    backlog.writingBytes = bytesOf(records);
    backlog.bytes -= backlog.writingBytes;
    if (this.room > 0) wake();
    await unlessAborted(this.#deliver(records, before(backlog.records[0], backlog.next)), this.lost);
    this.#recordsMax = Math.min(Math.ceil(limit * 1.25), this.#parts.maxRecords);
    backlog.writingBytes = 0;
    this.#writingFrom = undefined;
    wake();
  }

  async #idle(): Promise<void> {
    if (this.#storesPositions && this.#parts.tombstones?.isStoredTimeOld)
      return await unlessAborted(this.#write([], this.#position), this.lost);
    let isDue = false;
    const timer = runAfter(this.run.ports, IDLE_MS, () => {
      isDue = true;
      this.wake();
    });
    await this.changed();
    timer.cancel();
    if (isDue) await unlessAborted(this.#checkStoredOffset(), this.stopping);
  }

  async #checkStoredOffset(cause?: Error): Promise<void> {
    if ((await this.#open()).from !== this.#from)
      throw new RetriableError(`the stored offset of ${partitionName(this.partition)} has changed`, { cause });
  }

  #isFull({ records, bytes, shareBytes }: Backlog): boolean {
    return records.length >= this.#parts.maxRecords || bytes >= Math.min(BATCH_BYTES_MAX, shareBytes);
  }

  get #reached(): SinkPartition {
    return { ...this.partition, name: this.run.name, topicId: this.#parts.topicId, from: this.#from };
  }

  /** Finds the offset at which the sink continues, and checks that the log still fits it. */
  async #locate(): Promise<void> {
    const { run, partition } = this;
    const start = await this.#offsetAt('beginning');
    this.#logStartOffset = start;
    const { from, stored } = await this.#open();
    await this.#parts.checkTopics();
    const [queriedAt, end] = [run.ports.clock.wall(), await this.#offsetAt('end')];
    const { consumer, tombstones, acceptMissedDeletions, warn } = this.#parts;
    const committed = libraryConsumerOf(consumer).committedPosition(partition);
    const lastEpoch = (stored ?? (committed?.offset === from ? committed : undefined))?.lastEpoch;
    // Without a deletion mark, a sink that has read anything may need every later tombstone.
    const compactedTo = stored?.compactedTo ?? (from > start ? 0 : undefined);
    const position = from === this.#from ? this.#position : { offset: from, lastEpoch, compactedTo };
    if (from !== this.#from) tombstones?.restore(stored);
    this.#position = checkedPosition(position, {
      reached: `'${run.name}' has reached offset ${from} of ${partitionName(partition)}`,
      log: { start, end },
      loss: this.#loss,
      needsTombstones: stored?.compactedTo !== undefined && acceptMissedDeletions !== true,
      isEstimate: tombstones !== undefined,
      warn,
    });
    this.#loss = undefined;
    if (this.#position.compactedTo === undefined) tombstones?.restore();
    tombstones?.noteEnd(end, queriedAt, from);
    if (from === end) this.progressed();
  }

  async #offsetAt(at: 'beginning' | 'end'): Promise<number> {
    return (await offsetsAt(this.run, [this.partition], at, this.lost))[0]!;
  }

  /** It fetches the group's offset each time, or a former owner could undo a reset. */
  async #open(): Promise<{ readonly from: number; readonly stored?: LogPosition | undefined }> {
    const { sink, consumer, topicId, warn } = this.#parts;
    if (sink.open === undefined && this.#from >= 0) return { from: this.#from };
    const logStartOffset = this.#logStartOffset;
    const from = (await consumer.committed([this.partition]))[0] ?? logStartOffset;
    this.lost.throwIfAborted();
    const positions: (LogPosition | undefined)[] = [];
    const checkPosition = (stored: LogPosition | undefined) => void positions.push(stored);
    const offset =
      (await this.#timed('open', () =>
        sink.open?.({ ...this.#reached, from, logStartOffset, checkPosition, warn }, this.lost),
      )) ?? from;
    if (!Number.isSafeInteger(offset))
      throw new TypeError(
        `the \`open\` of a sink returned the ${typeof offset} ${offset}, but an offset is an integer`,
      );
    this.#storesPositions = positions.length > 0;
    // An earlier version, or an operator, may have changed only the offset.
    return { from: offset, stored: positions.find((each) => each?.offset === offset && each.topicId === topicId) };
  }

  async #deliver(records: readonly ConsumerRecord[], next: ReaderPosition): Promise<void> {
    const { topic } = this.#parts;
    if (typeof topic === 'string') return await this.#write(records, next);
    const decoded: AnyConsumerRecord[] = [];
    for (const record of records)
      try {
        const result = decodeRecord(topic, record, this.run.ports.warn);
        decoded.push(isPromise(result) ? await result : result);
      } catch (error) {
        if (decoded.length > 0) await this.#write(decoded.splice(0), before(record, next));
        if (outageOf(error) !== undefined || isUsageError(error)) throw error;
        await this.#reject(record, error as Error);
      }
    await this.#write(decoded, next);
  }

  /** Writes the halves of a rejected batch in order, until the invalid records are alone. */
  async #write(records: readonly AnyConsumerRecord[], next: ReaderPosition): Promise<void> {
    const { sink, topicId, tombstones } = this.#parts;
    const reading = tombstones?.readingAt(next.offset);
    const stored = this.#storesPositions && { position: { topicId, ...next, ...reading } };
    this.lost.throwIfAborted();
    try {
      const batch = { ...this.#reached, records: [...records], next: next.offset, ...stored };
      await this.#timed('write', () => sink.write(batch, this.lost));
    } catch (cause) {
      if (!(cause instanceof InvalidDataError) || records.length === 0) throw cause;
      if (records.length === 1 || !statelessSinks.has(sink)) await this.#checkStoredOffset(cause);
      const half = Math.ceil(records.length / 2);
      if (records.length === 1) await this.#reject(rawOf(records[0]!), cause);
      else await this.#write(records.slice(0, half), before(records[half], next));
      return await this.#write(records.slice(half), next);
    }
    this.lost.throwIfAborted();
    if (next.offset !== this.#from) this.watch.progressed();
    this.#position = next;
    tombstones?.written(next.offset, reading);
    this.#deadLetters.clear();
    this.#writtenAt = this.run.ports.clock.wall();
    this.run.reporter.counts.processed += records.length;
    this.progressed();
    this.#committing ??= this.#commit();
  }

  async #timed<Result>(name: 'open' | 'write', call: () => Promise<Result> | undefined): Promise<Result | undefined> {
    this.#call = { name, since: this.run.ports.clock.now() };
    try {
      return await call();
    } finally {
      this.#call = undefined;
    }
  }

  /** Resolves when the record's dead letter is acknowledged. */
  async #reject(record: ConsumerRecord, error: Error): Promise<void> {
    const { name, deadLetterTopic, deadLetters, reporter } = this.run;
    if (deadLetterTopic === undefined) {
      const what = `'${name}' cannot write offset ${record.offset} of ${partitionName(record)}: ${error.message}`;
      throw new InvalidDataError(`${what}; pass a deadLetterTopic to continue without it`, { cause: error });
    }
    this.lost.throwIfAborted();
    if (this.#deadLetters.has(record.offset)) return;
    await deadLetters.send({ record, error, attempts: 1, topic: deadLetterTopic, group: name });
    this.#deadLetters.add(record.offset);
    reporter.counts.deadLetters++;
    reporter.deadLetter({ record, error, attempts: 1 }, deadLetterTopic);
  }

  /** Brings the group's offset up to the sink's. Writes continue meanwhile. */
  async #commit(): Promise<void> {
    const { ports, configuration, reporter, lifetime } = this.run;
    let offset = -1;
    const commit = (attempt: number) => {
      offset = this.#from;
      return this.#parts.consumer.commit([{ ...this.partition, offset }]).catch((error) => {
        if (attempt === 1) reporter.commitFailed(error);
        throw error;
      });
    };
    try {
      while (offset !== this.#from)
        await unlessAborted(retry({ ports, configuration }, this.stopping, commit), this.lost);
    } catch (error) {
      if (!this.stopping.aborted) lifetime.fail(error);
    }
    this.#committing = undefined;
  }
}

/** The position of a record that precedes `next`. Its own leader epoch is not lower than that of the batch before it. */
function before(record: AnyConsumerRecord | undefined, next: ReaderPosition): ReaderPosition {
  return record === undefined ? next : { ...next, offset: record.offset, lastEpoch: record.leaderEpoch };
}

function bytesOf(records: readonly ConsumerRecord[]): number {
  return records.reduce((sum, record) => sum + memoryBytesOf(record), 0);
}
