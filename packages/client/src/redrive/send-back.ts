import { describeOmission, isRecordError, type MoldauError, redrivenRecord } from '@moldau/core';
import type { Producer } from '../producer.ts';
import type { ConsumerRecord, TopicPartition } from '../record.ts';
import { LEAVE_MS, type PendingRange, positionOf, readPending, readUpTo } from './dead-letters.ts';
import { hasOffset, type OffsetRanges, rangesBelow, unionOf } from './offset-ranges.ts';
import type { RedriveClient } from './redrive-client.ts';
import type { ExecuteRedriveOptions, RedriveOutcome } from './redrive-contract.ts';
import { encodeProgress, type Progress, readProgress, redriveGroup } from './redrive-progress.ts';
import { RedriveStoppedError } from './redrive-stopped-error.ts';

export interface RedriveJob {
  readonly range: PendingRange;
  /** By partition, the offsets to send. */
  readonly planned: readonly OffsetRanges[];
  /** Whether the range has letters that stay. */
  readonly isSelection: boolean;
  readonly destinationOf: (letter: ConsumerRecord) => { readonly name: string; readonly partitions: number };
}

type Failures = ReadonlyMap<ConsumerRecord, MoldauError>;

/** The number of records per commit. That many may be sent twice if the process is killed. */
const RECORDS_PER_COMMIT = 500;
const RECORD_BYTES_MAX = 64 * 1024 * 1024;
const YEAR_MS = 365 * 86_400_000;
/**
 * The retention of the group's offsets. Dead letters can outlive `offsets.retention.minutes`, and would be sent again
 * if the offsets expired.
 */
const PROGRESS_KEPT_MS = 100 * YEAR_MS;

/** Throws a RedriveStoppedError if a send fails for a reason other than its record. The next run resumes at that record. */
export async function sendBack(
  client: RedriveClient,
  job: RedriveJob,
  options: ExecuteRedriveOptions,
): Promise<RedriveOutcome> {
  const redrive = new Redrive(client, job, options);
  try {
    await (job.isSelection ? redrive.runAlone() : redrive.runAsMember());
    return redrive.outcome;
  } finally {
    await redrive.close();
  }
}

/** One execution of a plan. */
class Redrive {
  readonly outcome = { sent: 0, rejected: 0 };
  readonly #client: RedriveClient;
  readonly #job: RedriveJob;
  readonly #options: ExecuteRedriveOptions;
  readonly #group: string;
  readonly #progress: Progress = new Map();
  /** The second one compresses a record that is too large, because the original may have fit only that way. */
  readonly #producers: readonly Producer[];

  constructor(client: RedriveClient, job: RedriveJob, options: ExecuteRedriveOptions) {
    this.#client = client;
    this.#job = job;
    this.#options = options;
    this.#group = redriveGroup(job.range.topic);
    this.#producers = [{}, { compressionType: 'zstd', maxRequestSize: RECORD_BYTES_MAX } as const].map((own) =>
      client
        .producer(own)
        .on('error', () => {}) // the caller reports the record
        .on('stalled', ({ message }) => options.onStalled?.(message)),
    );
  }

  /** A member's commit has no metadata, so a selection stores its progress from outside the group. */
  async runAlone(): Promise<void> {
    const reading = { maxPollRecords: RECORDS_PER_COMMIT, signal: this.#options.signal };
    for await (const letters of readPending(this.#client, this.#job.range, reading))
      await this.#handle(letters, (partitions) =>
        this.#store(partitions).catch((error: MoldauError) => {
          const cause = error.error === 'UNKNOWN_MEMBER_ID' ? 'another redrive is running' : error.message;
          const what = `the redrive cannot store its progress: ${cause}`;
          throw new RedriveStoppedError(`${what}; the next run may send its last records a second time`);
        }),
      );
  }

  /** Group membership assigns each partition to one consumer, so concurrent redrives share the work. */
  async runAsMember(): Promise<void> {
    const { topic, to } = this.#job.range;
    const group = this.#group;
    const consumer = this.#client.consumer({
      group,
      topics: [topic],
      from: 'beginning',
      enableAutoCommit: false,
      maxPollRecords: RECORDS_PER_COMMIT,
    });
    try {
      for await (const letters of readUpTo(this.#client, consumer, { to, group, signal: this.#options.signal }))
        await this.#handle(letters, (partitions) => consumer.commit(this.#offsetsOf(partitions)));
    } catch (error) {
      await consumer.close({ timeoutMs: LEAVE_MS });
      await this.#keepProgress().catch(() => {}); // the first error names the cause
      throw error;
    }
    await consumer.close();
    await this.#keepProgress();
  }

  async close(): Promise<void> {
    await Promise.all(this.#producers.map((producer) => producer.close({ timeoutMs: LEAVE_MS })));
  }

  /** Sends the planned ones of these letters, and commits in each partition up to the first that has failed. */
  async #handle(letters: readonly ConsumerRecord[], commit: (partitions: number[]) => Promise<void>): Promise<void> {
    const planned = letters.filter(({ partition, offset }) => hasOffset(this.#job.planned[partition]!, offset));
    if (planned.length === 0) return;
    await this.#refresh();
    const due = planned.filter(({ partition, offset }) => !hasOffset(this.#progress.get(partition) ?? [], offset));
    const failures = await this.#send(due);
    const byPartition = Map.groupBy(due, ({ partition }) => partition);
    for (const [partition, its] of byPartition) {
      const end = its.find((letter) => failures.has(letter))?.offset ?? its.at(-1)!.offset + 1;
      this.#advance(partition, rangesBelow(this.#job.planned[partition]!, end));
    }
    if (due.length > 0) await commit([...byPartition.keys()]);
    if (failures.size > 0) throw stopped(due, failures);
  }

  /** Returns the failures that are not the fault of their record. */
  async #send(letters: readonly ConsumerRecord[]): Promise<Failures> {
    const [plain, compressing] = this.#producers;
    const failures = new Map<ConsumerRecord, MoldauError>();
    const whole = letters.filter((letter) => {
      const omission = describeOmission(letter);
      if (omission !== undefined) this.#skip(letter, omission);
      return omission === undefined;
    });
    const deliveries = whole.map((letter) => {
      const { name, partitions } = this.#job.destinationOf(letter);
      const record = redrivenRecord(letter, name, partitions);
      return plain!
        .send(record)
        .catch((error: MoldauError) => {
          if (error.error !== 'MESSAGE_TOO_LARGE') throw error;
          return compressing!.send(record);
        })
        .catch((error) => failures.set(letter, error));
    });
    await Promise.all(deliveries);
    this.outcome.sent += whole.length - failures.size;
    for (const [letter, error] of failures) {
      if (!isRecordError(error)) continue;
      this.#skip(letter, error.message);
      failures.delete(letter);
    }
    return failures;
  }

  #skip(letter: ConsumerRecord, why: string): void {
    this.outcome.rejected++;
    this.#options.onSkipped?.(`${positionOf(letter)} was skipped: ${why}`);
  }

  /** Adds what other redrives have stored. */
  async #refresh(): Promise<void> {
    for (const [partition, handled] of await readProgress(this.#client.admin, this.#job.range.topic))
      this.#advance(partition, handled);
  }

  #advance(partition: number, handled: OffsetRanges): void {
    this.#progress.set(partition, unionOf(this.#progress.get(partition) ?? [], handled));
  }

  #offsetsOf(partitions: readonly number[]): (TopicPartition & ReturnType<typeof encodeProgress>)[] {
    const { topic } = this.#job.range;
    return partitions.map((partition) => ({ topic, partition, ...encodeProgress(this.#progress.get(partition)!) }));
  }

  async #store(partitions: readonly number[]): Promise<void> {
    const options = { retentionMs: PROGRESS_KEPT_MS };
    for (const { error } of await this.#client.admin.alterGroupOffsets(
      this.#group,
      this.#offsetsOf(partitions),
      options,
    ))
      if (error !== undefined) throw error;
  }

  /**
   * Extends the retention of the group's offsets, and restores the metadata that a member's commits have cleared. While
   * another redrive is in the group this fails, and is left to it.
   */
  async #keepProgress(): Promise<void> {
    await this.#refresh();
    await this.#store([...this.#progress.keys()]).catch((error: MoldauError) => {
      if (error.error !== 'UNKNOWN_MEMBER_ID') throw error;
    });
  }
}

function stopped(records: readonly ConsumerRecord[], failures: Failures): RedriveStoppedError {
  const first = records.find((record) => failures.has(record))!;
  const behind = records.filter(({ partition, offset }) => partition === first.partition && offset > first.offset);
  const again = behind.some((record) => !failures.has(record))
    ? '; the next run will send some later records a second time'
    : '';
  return new RedriveStoppedError(
    `the redrive stopped at ${positionOf(first)}: ${failures.get(first)!.message}${again}`,
  );
}
