import { setMaxListeners } from 'node:events';
import { MoldauError, partitionName } from '@moldau/core';
import { withinShutdown } from '../deadlines.ts';
import type { ConsumerRecord, TopicPartition } from '../record.ts';
import type { AnyConsumerRecord } from '../topic/topic.ts';
import { checkDeadLetterTopic } from './check-dead-letter-topic.ts';
import type { Intake } from './consumer-contract.ts';
import type { RecordFailure } from './consumer-reporter.ts';
import type { TrackedRecord } from './group/held-partitions.ts';
import { sharesOf } from './memory-budget.ts';
import { ParallelRun, type WorkSource } from './parallel-run.ts';
import { Retrier } from './retrier.ts';
import type { Run, RunHost } from './run-host.ts';
import type { Checked, RunOptions } from './run-options.ts';

/** A run without transactions: connects the handlers to the consumer's polls and to its group. */
export class ConsumerRun implements Run {
  readonly #work: ParallelRun;
  readonly #retrier: Retrier<TrackedRecord>;
  readonly #host: RunHost;
  readonly #deadLetterTopic: string | undefined;
  readonly #signals: AbortSignal[];
  /** The application's signals. `close` has a timeout of its own. */
  readonly #signal: AbortSignal;
  /** The number of the application's seeks during this run. */
  #seeks = 0;
  /** By partition name, that number after the partition's last seek. */
  readonly #lastSeeks = new Map<string, number>();

  constructor(host: RunHost, options: Checked<RunOptions<AnyConsumerRecord>>) {
    const { configuration, decoder, session } = host;
    const { handle, concurrency = 1, by = 'partition', signal } = options;
    this.#host = host;
    this.#deadLetterTopic = options.deadLetterTopic;
    this.#signal = AbortSignal.any([host.signal, signal].filter((one) => one !== undefined));
    setMaxListeners(0, this.#signal); // Each dead letter that is being written adds one.
    this.#signals = [host.closing, host.signal, signal].filter((one) => one !== undefined);
    this.#retrier = new Retrier<TrackedRecord>(host, options, {
      call: ({ record }, context) =>
        decoder === undefined
          ? handle(record, context)
          : this.#retrier.afterDecoding(context, decoder.decode(record), (typed) => handle(typed, context)),
      recordsOf: ({ record }) => [record],
      isHeld: (tracked) => !this.#work.isEnding && this.#has(tracked),
      isLost: (tracked) => session?.held.isLost(tracked) ?? false,
      isPaused: ({ record }) => host.isPaused(record),
      isEnding: () => this.#signals.some(({ aborted }) => aborted),
    });
    this.#work = new ParallelRun(this.#source(signal), {
      handle: (tracked) => this.#retrier.process(tracked),
      writeDeadLetter: (failure) => this.#writeDeadLetter(failure),
      concurrency,
      by,
      backlog: {
        records: configuration['max.poll.records'],
        bytes: configuration['max.partition.fetch.bytes'],
        totalBytes: sharesOf(configuration['fetch.buffer.bytes']).backlog,
      },
    });
  }

  get intake(): Intake {
    return this.#work;
  }

  async run(): Promise<void> {
    const { session } = this.#host;
    if (this.#deadLetterTopic !== undefined)
      await checkDeadLetterTopic(this.#host, this.#deadLetterTopic, AbortSignal.any(this.#signals));
    session?.pollStarted();
    session?.renewal.beginPlainRun();
    const end = () => this.#work.end();
    for (const signal of this.#signals) signal.addEventListener('abort', end);
    try {
      await this.#work.run();
    } finally {
      for (const signal of this.#signals) signal.removeEventListener('abort', end);
      this.#rewindToUnhandled();
      session?.pollEnded();
    }
  }

  recheck(): void {
    this.#retrier.recheck();
    this.#work.recheck();
  }

  sought(partition: TopicPartition): void {
    this.#lastSeeks.set(partitionName(partition), ++this.#seeks);
    this.#work.discard(partition);
    this.#retrier.recheck();
  }

  #has(tracked: TrackedRecord): boolean {
    const { record, seeks } = tracked;
    if (seeks === undefined) return this.#host.session!.held.has(tracked);
    return seeks === this.#seeks || seeks >= (this.#lastSeeks.get(partitionName(record)) ?? 0);
  }

  waiting(partition: TopicPartition): number {
    return this.#work.waiting(partition);
  }

  timedOut(error: Error): void {
    // A run that only waits for its last handlers no longer polls, so it must get the error directly.
    if (this.#work.isEnding) this.#work.abandon({ error });
  }

  interrupt(reason: Error): void {
    this.#retrier.interrupt(reason);
  }

  abandon(): void {
    this.#work.abandon();
  }

  async #writeDeadLetter(failure: RecordFailure): Promise<'done' | 'unfinished'> {
    const { deadLetters, configuration, ports, reporter } = this.#host;
    const sent = deadLetters.send({ ...failure, topic: this.#deadLetterTopic!, group: configuration['group.id'] });
    if ((await withinShutdown(ports, this.#signal, sent)) === 'late') {
      reporter.commitFailed(deadLetterUnconfirmed(failure));
      return 'unfinished';
    }
    reporter.deadLetter(failure, this.#deadLetterTopic!);
    return 'done';
  }

  #source(signal: AbortSignal | undefined): WorkSource {
    const host = this.#host;
    const { session } = host;
    return {
      next: async (roomOf, failing) => {
        if (host.closing.aborted) return [];
        session?.ensureJoined();
        const either = AbortSignal.any(signal === undefined ? [failing] : [failing, signal]);
        let tracked: TrackedRecord[] = [];
        await host.poll({ signal: either, roomOf }, (records) => {
          const seeks = this.#seeks;
          tracked = records.map((record) => session?.held.track(record) ?? { record, generation: undefined, seeks });
        });
        return tracked;
      },
      compact: (waiting) => host.compactor.compact(waiting),
      onSpaceAvailable: () => host.wake(),
      isPaused: (partition) => host.isPaused(partition),
      begin: (record) => (this.#has(record) ? (session?.held.beginWork(record) ?? (() => {})) : undefined),
      has: (record) => this.#has(record),
      isLost: (record) => session?.held.isLost(record) ?? false,
      followsUnfinished: ({ record, generation }) =>
        generation !== undefined &&
        !generation.progress.hasSoughtSince(generation) &&
        (generation.progress.firstUnfinished ?? record.offset) < record.offset,
      onEnding: () => this.#retrier.recheck(),
    };
  }

  /** Seeks back to the records that were polled but not processed, so that the next poll begins with them. */
  #rewindToUnhandled(): void {
    const firsts = new Map<string, ConsumerRecord>();
    for (const tracked of this.#work.unhandled()) {
      if (!this.#has(tracked)) continue;
      const name = partitionName(tracked.record);
      if (tracked.record.offset < (firsts.get(name)?.offset ?? Number.POSITIVE_INFINITY))
        firsts.set(name, tracked.record);
    }
    for (const first of firsts.values()) this.#host.seek(first, first.offset);
  }
}

function deadLetterUnconfirmed({ record }: RecordFailure): MoldauError {
  const what = `the run has ended before a broker confirmed the dead letter of offset ${record.offset} of ${partitionName(record)}`;
  return new MoldauError('REQUEST_TIMED_OUT', what, { hint: 'the record is delivered again', isLocal: true });
}
