import { partitionName, type TopicPartition } from '@moldau/core';
import type { CopyOptions } from './copy-options.ts';
import type { GroupResult } from './group-sync.ts';
import { TransactionSize } from './transaction-size.ts';

const WARNING_INTERVAL_MS = 60_000;

/** What one process remembers across its sessions. Topics and partitions have their names on the source. */
export class CopyState {
  /** The messages of the topics and partitions that are no longer copied. */
  readonly faults: string[] = [];
  /** The records and bytes that this process has committed. */
  readonly totals = new Map<string, { records: number; bytes: number }>();
  /** With `untilEnd`, the high watermark of each partition at the start. */
  readonly ends = new Map<string, number>();
  /** By target partition, an offset below which the transactions of other producers are known to be aborted. */
  readonly abortedBelow = new Map<string, number>();
  readonly size = new TransactionSize();
  /** The offsets that retention removed from the source before they were copied. */
  skippedOffsets = 0;
  /** The offsets of the source that this process has passed, including markers and aborted records. */
  passedOffsets = 0;
  /** When the copy last committed a transaction. */
  progressAt: number;
  isStopping = false;
  /** Whether a session of this process has committed a transaction. */
  hasStarted = false;
  readonly #options: CopyOptions;
  readonly #stoppedTopics = new Set<string>();
  readonly #stopOffsets = new Map<string, number>();
  readonly #warnedAt = new Map<string, number>();
  readonly #groupProblems = new Map<string, string | null>();
  readonly #notices = new Set<string>();
  #lastWarning: string | undefined;

  constructor(options: CopyOptions) {
    this.#options = options;
    this.progressAt = options.clock.now();
  }

  /** The last reason for a retry since the copy made progress. */
  get lastWarning(): string | undefined {
    return this.#lastWarning;
  }

  noteProgress(): void {
    this.progressAt = this.#options.clock.now();
    this.#lastWarning = undefined;
  }

  stopTopic(topic: string, message: string): void {
    if (!this.#stoppedTopics.has(topic)) this.#report(message);
    this.#stoppedTopics.add(topic);
  }

  isTopicStopped(topic: string): boolean {
    return this.#stoppedTopics.has(topic);
  }

  /** Stops the copy of a partition before the batch at `offset`. */
  stopPartition({ topic, partition }: TopicPartition, offset: number, message: string): void {
    const name = partitionName({ topic, partition });
    if (!this.#stopOffsets.has(name)) this.#report(message);
    this.#stopOffsets.set(name, offset);
  }

  /** Returns the offset from which a fault keeps a partition from being copied, or infinity. */
  stopOffsetOf({ topic, partition }: TopicPartition): number {
    if (this.#stoppedTopics.has(topic)) return 0;
    return this.#stopOffsets.get(partitionName({ topic, partition })) ?? Number.POSITIVE_INFINITY;
  }

  /** Returns the offset at which the copy of a partition ends, because of a fault or `untilEnd`. */
  limitOf(source: TopicPartition): number {
    const end = this.ends.get(partitionName(source)) ?? Number.POSITIVE_INFINITY;
    return Math.min(end, this.stopOffsetOf(source));
  }

  /** Reports an error that is being retried, at most once a minute for each kind of work. */
  warn(work: 'session' | 'fetch' | 'discovery' | 'groups', message: string): void {
    const now = this.#options.clock.now();
    this.#lastWarning = message;
    if (now - (this.#warnedAt.get(work) ?? Number.NEGATIVE_INFINITY) < WARNING_INTERVAL_MS) return;
    this.#warnedAt.set(work, now);
    this.#options.notify(`${message}; retrying`);
  }

  /** Reports a requested topic or group that the copy has left out, or that the target does not keep as it is. */
  noteFault(message: string): void {
    if (!this.faults.includes(message)) this.#report(message);
  }

  /** Reports something about a topic once, although each session finds it again. */
  noteOnce(message: string): void {
    if (!this.#notices.has(message)) this.#options.notify(message);
    this.#notices.add(message);
  }

  /** Reports once that the offsets of a group cannot be committed. */
  noteGroup({ group, partitions, problem }: GroupResult): void {
    if (partitions === 0 && problem !== this.#groupProblems.get(group))
      this.#options.notify(`the offsets of group '${group}' are not translated: ${problem}`);
    this.#groupProblems.set(group, problem);
  }

  #report(message: string): void {
    this.faults.push(message);
    this.#options.notify(message);
  }
}
