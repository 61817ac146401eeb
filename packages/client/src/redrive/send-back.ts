import { describeOmission, type MoldauError, redriveGroup, redrivenRecord, sleep } from '@moldau/core';
import type { Consumer } from '../consumer.ts';
import { withinShutdown } from '../deadlines.ts';
import type { LibraryClient } from '../library-client.ts';
import type { ConsumerRecord, TopicPartition } from '../record.ts';
import { LEAVE_MS, type PendingRange, positionOf, readUpTo } from './dead-letters.ts';
import { hasOffset, type OffsetRanges, rangesBelow } from './offset-ranges.ts';
import { OrderedSender } from './ordered-sender.ts';
import { ProgressStore } from './progress-store.ts';
import type { ExecuteRedriveOptions, RedriveOutcome } from './redrive-contract.ts';
import type { Progress } from './redrive-progress.ts';
import { RedriveStoppedError } from './redrive-stopped-error.ts';

export interface RedriveJob {
  readonly range: PendingRange;
  /** By partition, the offsets to send. */
  readonly planned: readonly OffsetRanges[];
  /** By partition, those of them that had a letter, in ascending order. */
  readonly offsets: readonly (readonly number[])[];
  /** The length of the longest metadata that the plan needs, or 0. */
  readonly metadataLength: number;
  readonly destinationOf: (letter: ConsumerRecord) => { readonly name: string; readonly partitions: number };
}

type Failures = ReadonlyMap<ConsumerRecord, MoldauError>;

/** The number of records per commit. That many may be sent twice if the process is killed. */
const RECORDS_PER_COMMIT = 500;
/** The longest pause before a redrive rejoins its group. Meanwhile the others get the partitions that it has finished. */
const REJOIN_MS = 1000;

/** Throws a RedriveStoppedError if a send fails for a reason other than its record. The next run resumes at that record. */
export async function sendBack(
  client: LibraryClient,
  job: RedriveJob,
  options: ExecuteRedriveOptions,
): Promise<RedriveOutcome> {
  const redrive = new Redrive(client, job, options);
  try {
    const { signal = new AbortController().signal } = options;
    if ((await withinShutdown(client.ports, signal, redrive.run())) !== 'late') return redrive.outcome;
    throw new RedriveStoppedError(
      'the redrive was aborted while the brokers did not respond; the next run may send its last records a second time',
    );
  } finally {
    await redrive.close();
  }
}

/** One execution of a plan. */
class Redrive {
  readonly outcome = { sent: 0, rejected: 0 };
  readonly #client: LibraryClient;
  readonly #job: RedriveJob;
  readonly #options: ExecuteRedriveOptions;
  readonly #progress: ProgressStore;
  readonly #sender: OrderedSender;
  /** By partition, how many of the planned letters were read, handled by another redrive, or reported as deleted. */
  readonly #accounted: number[];

  constructor(client: LibraryClient, job: RedriveJob, options: ExecuteRedriveOptions) {
    this.#client = client;
    this.#job = job;
    this.#options = options;
    this.#accounted = job.offsets.map(() => 0);
    this.#progress = new ProgressStore(client, job.range);
    this.#sender = new OrderedSender(client, (message) => options.onStalled?.(message));
  }

  /** Another redrive may have other letters in its plan, so this one has to own each of its partitions once. */
  async run(): Promise<void> {
    const { ports } = this.#client;
    const to = [...this.#job.range.to];
    const isOver = () => this.#options.signal?.aborted === true || to.every((end) => end === 0);
    await this.#progress.checkTopic();
    try {
      while (!isOver()) {
        const finished = (await this.#runAsMember(to)).filter((partition) => partition < to.length);
        for (const partition of finished) to[partition] = 0;
        const unaccounted = finished.filter((each) => this.#accounted[each]! < this.#job.offsets[each]!.length);
        if (unaccounted.length > 0) await this.#progress.refresh();
        for (const partition of unaccounted) this.#reportDeletedBelow(partition, Infinity);
        if (!isOver()) await sleep(ports, (REJOIN_MS * (1 + ports.random.next())) / 2);
      }
    } catch (error) {
      await this.#progress.completeOldCommits().catch(() => {}); // the first error names the cause
      throw error;
    }
    await this.#progress.checkTopic();
    await this.#progress.completeOldCommits();
  }

  /** The group assigns each partition to one redrive at a time. Returns the partitions that this one has finished. */
  async #runAsMember(to: readonly number[]): Promise<number[]> {
    const { topic } = this.#job.range;
    const group = redriveGroup(topic);
    const consumer = this.#client.consumer({
      group,
      topics: [topic],
      from: 'beginning',
      enableAutoCommit: false,
      maxPollRecords: RECORDS_PER_COMMIT,
    });
    const reading = { to, group, signal: this.#options.signal, check: () => this.#progress.checkTopic() };
    try {
      for await (const letters of readUpTo(this.#client, consumer, reading)) await this.#handle(consumer, letters);
    } catch (error) {
      await consumer.close({ timeoutMs: LEAVE_MS });
      throw error;
    }
    const finished = consumer.assignment
      .filter((assigned) => (consumer.position(assigned) ?? 0) >= (to[assigned.partition] ?? 0))
      .map(({ partition }) => partition);
    await consumer.close();
    return finished;
  }

  close(): Promise<void> {
    return this.#sender.close(LEAVE_MS);
  }

  /** Sends the planned ones of these letters, and commits in each partition up to the first that has failed. */
  async #handle(consumer: Consumer, letters: readonly ConsumerRecord[]): Promise<void> {
    const progress = this.#progress;
    const planned = letters.filter(({ partition, offset }) => hasOffset(this.#job.planned[partition]!, offset));
    if (planned.length === 0) return;
    await progress.refresh();
    const due = planned.filter(({ partition, offset }) => !hasOffset(progress.handled(partition), offset));
    if (due.length === 0) return;
    await progress.reserve(consumer, this.#handledBy(due, new Map()), this.#job.metadataLength);
    for (const { partition, offset } of due) this.#reportDeletedBelow(partition, offset);
    const failures = await this.#send(due);
    const handled = this.#handledBy(due, failures);
    for (const [partition, ranges] of handled) progress.add(partition, ranges);
    await progress.commit(consumer, [...handled.keys()]);
    if (failures.size > 0) throw stopped(due, failures);
  }

  /** The reader has reached the letter at `read`. An earlier one that no redrive has handled is no longer in the log. */
  #reportDeletedBelow(partition: number, read: number): void {
    const { offsets, range } = this.#job;
    for (; this.#accounted[partition]! < offsets[partition]!.length; this.#accounted[partition]!++) {
      const offset = offsets[partition]![this.#accounted[partition]!]!;
      if (offset > read) return;
      if (offset < read && !hasOffset(this.#progress.handled(partition), offset))
        this.#skip({ topic: range.topic, partition, offset }, 'it was deleted after the redrive was planned');
    }
  }

  #handledBy(letters: readonly ConsumerRecord[], failures: Failures): Progress {
    const handled: Progress = new Map();
    for (const [partition, its] of Map.groupBy(letters, ({ partition }) => partition)) {
      const end = its.find((letter) => failures.has(letter))?.offset ?? its.at(-1)!.offset + 1;
      handled.set(partition, rangesBelow(this.#job.planned[partition]!, end));
    }
    return handled;
  }

  /** Returns the failures that are not the fault of their record. */
  async #send(letters: readonly ConsumerRecord[]): Promise<Failures> {
    const failures = new Map<ConsumerRecord, MoldauError>();
    const whole = letters.filter((letter) => {
      const omission = describeOmission(letter);
      if (omission !== undefined) this.#skip(letter, omission);
      return omission === undefined;
    });
    const records = whole.map((letter) => {
      const { name, partitions } = this.#job.destinationOf(letter);
      return redrivenRecord(letter, name, partitions);
    });
    for (const [index, failure] of (await this.#sender.send(records)).entries())
      if (failure === undefined) this.outcome.sent++;
      else if (failure.isFinal) this.#skip(whole[index]!, failure.error.message);
      else failures.set(whole[index]!, failure.error);
    return failures;
  }

  #skip(letter: TopicPartition & { readonly offset: number }, why: string): void {
    this.outcome.rejected++;
    this.#options.onSkipped?.(`${positionOf(letter)} was skipped: ${why}`);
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
