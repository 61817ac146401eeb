import type { AnyConsumerRecord, Consumer, ConsumerRecord, Topic, TopicPartition } from '@moldau/client';
import {
  decodeRecord,
  detachRecords,
  isPromise,
  isUsageError,
  libraryConsumerOf,
  memoryBytesOf,
  rawOf,
  usageError,
} from '@moldau/client/internal';
import { partitionName, runAfter, unlessAborted, within } from '@moldau/core';
import { offsetsAt, retry } from '@moldau/processing/runtime';
import { type ConnectorRun, outageOf } from '../connector-run.ts';
import type { Sink, SinkPartition } from '../contract.ts';
import { InvalidDataError, RetriableError } from '../errors.ts';
import { PartitionTask } from '../partition-task.ts';
import { backlogBytesOf, type TaskBacklog } from '../run-member.ts';

/** A batch is also full when it has its partition's share of the member's memory. */
const BATCH_BYTES_MAX = 8 * 1024 * 1024;
/** A failover of the other system can move the stored offset back, and only a write or `open` shows that. */
const IDLE_MS = 30_000;

export interface SinkParts {
  readonly sink: Sink<AnyConsumerRecord>;
  readonly consumer: Consumer;
  readonly topic: string | Topic;
  readonly topicId: string;
  readonly maxRecords: number;
  readonly lingerMs: number;
  readonly checkTopics: () => Promise<void>;
}

/** What the consumer has delivered since a seek, and the sink has not received yet. */
interface Backlog {
  readonly seek: { readonly offset: number };
  readonly records: ConsumerRecord[];
  bytes: number;
  /** The size of the records that the sink is writing. They count against the share too. */
  writingBytes: number;
  /** The consumer's position, which also passes transaction markers and aborted records. */
  next: number;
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
  /** The offset that the sink has reached, or -1 before it is known. */
  #from = -1;
  #logStartOffset = 0;
  /** Where the log has left the history that the consumer had read, as after an unclean leader election. */
  #truncatedTo: number | undefined;
  /** A failed write halves it, because a smaller batch may end before the sink's timeout. */
  #recordsMax: number;
  #committing: Promise<void> | undefined;

  constructor(run: ConnectorRun, parts: SinkParts, partition: TopicPartition) {
    super(run, partition);
    this.#parts = parts;
    this.#recordsMax = parts.maxRecords;
    parts.consumer.pause([partition]);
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

  polled(records: readonly ConsumerRecord[], cause: unknown): void {
    const [{ consumer, lingerMs }, backlog] = [this.#parts, this.#backlog];
    if (backlog === undefined) return;
    const next = consumer.position(this.partition) ?? -1;
    const wasMoved = libraryConsumerOf(consumer).lastSeek(this.partition) !== backlog.seek;
    if (!wasMoved && next >= 0 && next < backlog.next) this.#truncatedTo = next;
    if (cause !== undefined || next < backlog.next || wasMoved)
      backlog.failure = new RetriableError(`the consumer has lost its position in ${partitionName(this.partition)}`, {
        cause,
      });
    else if (next === backlog.next) return;
    if (backlog.records.length === 0) backlog.dueAt = this.run.ports.clock.now() + lingerMs;
    for (const record of records) backlog.records.push(record);
    backlog.bytes += bytesOf(records);
    backlog.next = next;
    this.wake();
  }

  protected async attempt(): Promise<void> {
    const { consumer } = this.#parts;
    const { ports } = this.run;
    try {
      await unlessAborted(this.#locate(), this.stopping);
      const backlog: Backlog = {
        seek: { offset: this.#from },
        records: [],
        bytes: 0,
        writingBytes: 0,
        next: this.#from,
        dueAt: 0,
        shareBytes: backlogBytesOf(this.run) / consumer.assignment.length,
      };
      consumer.seek(this.partition, backlog.seek);
      this.#backlog = backlog;
      consumer.resume([this.partition]);
      this.#committing ??= this.#commit();
      while (!this.stopping.aborted) {
        if (backlog.failure !== undefined) throw backlog.failure;
        const waitMs = backlog.records.length === 0 || this.#isFull(backlog) ? 0 : backlog.dueAt - ports.clock.now();
        if (backlog.next === this.#from) await this.#idle();
        else if (waitMs > 0) await within(ports, Math.ceil(waitMs), this.changed());
        else await this.#deliverNext(backlog);
      }
    } finally {
      this.#backlog = undefined;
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
    backlog.writingBytes = bytesOf(records);
    backlog.bytes -= backlog.writingBytes;
    if (this.room > 0) wake();
    await unlessAborted(this.#deliver(records, backlog.records[0]?.offset ?? backlog.next), this.lost);
    this.#recordsMax = Math.min(Math.ceil(limit * 1.25), this.#parts.maxRecords);
    backlog.writingBytes = 0;
    wake();
  }

  async #idle(): Promise<void> {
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
    if ((await this.#open()) !== this.#from)
      throw new RetriableError(`the stored offset of ${partitionName(this.partition)} has changed`, { cause });
  }

  #isFull({ records, bytes, shareBytes }: Backlog): boolean {
    return records.length >= this.#parts.maxRecords || bytes >= Math.min(BATCH_BYTES_MAX, shareBytes);
  }

  get #reached(): SinkPartition {
    return { ...this.partition, name: this.run.name, topicId: this.#parts.topicId, from: this.#from };
  }

  /** Finds the offset at which the sink continues, and checks that the log has it. */
  async #locate(): Promise<void> {
    const { run, partition } = this;
    const start = await this.#offsetAt('beginning');
    this.#logStartOffset = start;
    const from = await this.#open();
    await this.#parts.checkTopics();
    const end = await this.#offsetAt('end');
    const isTruncated = from > (this.#truncatedTo ?? from);
    if (from < start || from > end || isTruncated) {
      const log = isTruncated ? `was truncated to ${this.#truncatedTo}` : `begins at ${start} and ends at ${end}`;
      const what = `'${run.name}' has reached offset ${from} of ${partitionName(partition)}, but the log ${log}`;
      throw usageError(
        'OFFSET_OUT_OF_RANGE',
        what,
        "before the next start, reset the sink's offset of this partition only",
      );
    }
    this.#truncatedTo = undefined;
    this.#from = from;
    if (from === end) this.progressed();
  }

  async #offsetAt(at: 'beginning' | 'end'): Promise<number> {
    return (await offsetsAt(this.run, [this.partition], at, this.lost))[0]!;
  }

  /** It fetches the group's offset each time, or a former owner could undo a reset. */
  async #open(): Promise<number> {
    const { sink, consumer } = this.#parts;
    if (sink.open === undefined && this.#from >= 0) return this.#from;
    const logStartOffset = this.#logStartOffset;
    const from = (await consumer.committed([this.partition]))[0] ?? logStartOffset;
    this.lost.throwIfAborted();
    const stored = (await sink.open?.({ ...this.#reached, from, logStartOffset }, this.lost)) ?? from;
    if (Number.isSafeInteger(stored)) return stored;
    throw new TypeError(`the \`open\` of a sink returned the ${typeof stored} ${stored}, but an offset is an integer`);
  }

  async #deliver(records: readonly ConsumerRecord[], next: number): Promise<void> {
    const { topic } = this.#parts;
    if (typeof topic === 'string') return await this.#write(records, next);
    const decoded: AnyConsumerRecord[] = [];
    for (const record of records)
      try {
        const result = decodeRecord(topic, record, this.run.ports.warn);
        decoded.push(isPromise(result) ? await result : result);
      } catch (error) {
        if (decoded.length > 0) await this.#write(decoded.splice(0), record.offset);
        if (outageOf(error) !== undefined || isUsageError(error)) throw error;
        await this.#reject(record, error as Error);
      }
    await this.#write(decoded, next);
  }

  /** Writes the halves of a rejected batch in order, until the invalid records are alone. */
  async #write(records: readonly AnyConsumerRecord[], next: number): Promise<void> {
    this.lost.throwIfAborted();
    try {
      await this.#parts.sink.write({ ...this.#reached, records: [...records], next }, this.lost);
    } catch (cause) {
      if (!(cause instanceof InvalidDataError) || records.length === 0) throw cause;
      await this.#checkStoredOffset(cause);
      const half = Math.ceil(records.length / 2);
      if (records.length === 1) await this.#reject(rawOf(records[0]!), cause);
      else await this.#write(records.slice(0, half), records[half]!.offset);
      return await this.#write(records.slice(half), next);
    }
    this.lost.throwIfAborted();
    this.#from = next;
    this.#deadLetters.clear();
    this.progressed();
    this.#committing ??= this.#commit();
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

function bytesOf(records: readonly ConsumerRecord[]): number {
  return records.reduce((sum, record) => sum + memoryBytesOf(record), 0);
}
