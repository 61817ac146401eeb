import { AsyncLocalStorage } from 'node:async_hooks';
import type { ClientParts } from '../client-parts.ts';
import type { ConsumerRecord, TopicPartition } from '../record.ts';
import { checkDeadLetterTopic, type Subscription } from './check-dead-letter-topic.ts';
import type { DeadLetters } from './dead-letters.ts';
import { withFailureHandling } from './failed-records.ts';
import type { GroupSession } from './group/group-session.ts';
import { partitionName } from './group/held-partition.ts';
import type { TrackedRecord } from './group/unfinished-records.ts';
import { ParallelRun, type RunOptions, type WorkSource } from './parallel-run.ts';

export type RoomOf = (partition: TopicPartition) => number;
/** Called synchronously with the records of a poll, as soon as the position has moved past them. */
export type OnTaken = (records: readonly ConsumerRecord[]) => void;

/** The parts of the consumer that `ConsumerRun` uses. */
export interface RunHost extends ClientParts {
  readonly deadLetters: DeadLetters;
  readonly subscription: Subscription;
  readonly session: GroupSession | undefined;
  readonly closing: AbortSignal;
  /** The signal from the consumer's options. */
  readonly signal: AbortSignal | undefined;
  poll(options: { readonly signal: AbortSignal; readonly roomOf: RoomOf }, onTaken: OnTaken): Promise<unknown>;
  wake(): void;
  isPaused(partition: TopicPartition): boolean;
  seek(partition: TopicPartition, offset: number): void;
}

/** One call of `Consumer.run`: connects the handlers to the consumer's polls and to its group. */
export class ConsumerRun {
  readonly work: ParallelRun;
  readonly #host: RunHost;
  readonly #deadLetterTopic: string | undefined;
  readonly #signals: AbortSignal[];

  constructor(host: RunHost, { handle, concurrency = 1, by = 'partition', signal, ...failureOptions }: RunOptions) {
    const { configuration, ports, deadLetters, session } = host;
    this.#host = host;
    this.#deadLetterTopic = failureOptions.deadLetterTopic;
    this.#signals = [host.closing, host.signal, signal].filter((one) => one !== undefined);
    // Each handler begins in the caller's async context, not in the one that the previous handler left behind.
    const inCallersContext = AsyncLocalStorage.snapshot();
    const call = (record: ConsumerRecord) => inCallersContext(handle, record);
    const timed = session === undefined ? call : (record: ConsumerRecord) => session.call(() => call(record));
    const isEnding = () => this.#signals.some(({ aborted }) => aborted);
    this.work = new ParallelRun(this.#source(signal), {
      handle: withFailureHandling(timed, { ...failureOptions, configuration, ports, deadLetters, isEnding }),
      concurrency,
      by,
      backlog: { records: configuration['max.poll.records'], bytes: configuration['max.partition.fetch.bytes'] },
    });
  }

  async run(): Promise<void> {
    const { session } = this.#host;
    if (this.#deadLetterTopic !== undefined)
      await checkDeadLetterTopic(this.#host, this.#deadLetterTopic, AbortSignal.any(this.#signals));
    session?.pollStarted();
    try {
      await this.work.run();
    } finally {
      this.#rewindToUnhandled();
      session?.pollEnded();
    }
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
          tracked = records.map((record) => session?.track(record) ?? { record, unfinished: undefined });
        });
        return tracked;
      },
      onSpaceAvailable: () => host.wake(),
      isPaused: (partition) => host.isPaused(partition),
      begin: (record) => (session === undefined ? () => {} : session.begin(record)),
      has: (record) => session?.has(record) ?? true,
    };
  }

  /** Seeks back to the records that were polled but not processed, so that the next poll begins with them. */
  #rewindToUnhandled(): void {
    const firsts = new Map<string, ConsumerRecord>();
    for (const tracked of this.work.unhandled()) {
      if (this.#host.session?.has(tracked) === false) continue;
      const name = partitionName(tracked.record);
      if (tracked.record.offset < (firsts.get(name)?.offset ?? Number.POSITIVE_INFINITY))
        firsts.set(name, tracked.record);
    }
    for (const first of firsts.values()) this.#host.seek(first, first.offset);
  }
}
