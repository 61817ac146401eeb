import { type MoldauError, runAfter, type Timer } from '@moldau/core';
import type { ClientParts } from '../../client-parts.ts';
import type { HandedOver, Transact } from '../../producer/transaction.ts';
import type { ConsumerReporter } from '../consumer-reporter.ts';
import type { GroupMember } from './group-member.ts';
import type { HeldPartitions } from './held-partitions.ts';
import type { Commit, OffsetCommits } from './offset-commits.ts';
import type { CommitKind, PartitionProgress } from './partition-progress.ts';

export interface AutomaticOptions {
  readonly group: string;
  /** False for a consumer that names its partitions. */
  readonly joins: boolean;
  readonly member: GroupMember;
  readonly held: HeldPartitions;
  readonly commits: OffsetCommits;
  readonly reporter: ConsumerReporter;
  /** Whether the position at which the consumer begins is committed even without `enable.auto.commit`. */
  readonly commitsStart: () => boolean;
}

const INTERVAL_MIN_MS = 10;

/**
 * The commits that the application does not request.
 *
 * No coordinator fences a consumer that is not a member. Its delayed commit could lower the offset of a later
 * transaction, whose output would then be written twice. So under a transactional run it commits in transactions.
 */
export class AutomaticCommits {
  readonly #parts: ClientParts;
  readonly #options: AutomaticOptions;
  /** `suspended` lasts from the end of such a run until the consumer is read again. */
  #mode: 'plain' | 'suspended' | Transact = 'plain';
  #transaction: Promise<void> | undefined;
  #timer: Timer | undefined;
  #lastError: MoldauError | undefined;

  constructor(parts: ClientParts, options: AutomaticOptions) {
    this.#parts = parts;
    this.#options = options;
  }

  schedule(): void {
    const interval = Math.max(this.#parts.configuration['auto.commit.interval.ms'], INTERVAL_MIN_MS);
    this.stop();
    this.#timer = runAfter(this.#parts.ports, interval, () => {
      if (!this.#options.member.isActive) return;
      void this.commit();
      this.schedule();
    });
  }

  stop(): void {
    this.#timer?.cancel();
  }

  /** Commits the offsets of these partitions, by default of all. It reports a failure, and never rejects. */
  commit(partitions?: readonly PartitionProgress[]): Promise<void> {
    const mode = this.#mode;
    const commits = this.#dirty().filter(({ partition }) => partitions?.includes(partition) ?? true);
    if (mode === 'plain') return this.#options.commits.commit(commits).catch(this.#failed);
    if (mode === 'suspended' || commits.length === 0) return Promise.resolve();
    if (this.#transaction !== undefined) return this.#transaction;
    // An offset that changes after the transaction has begun needs another one.
    const transaction = mode(() => {
      this.#transaction = undefined;
      return this.#handOver();
    })
      .catch(this.#failed)
      .finally(() => {
        if (this.#transaction === transaction) this.#transaction = undefined;
      });
    this.#transaction = transaction;
    return transaction;
  }

  /** Called when a transactional run begins. */
  useTransactions(transact: Transact): void {
    if (!this.#options.joins) this.#mode = transact;
  }

  /** Commits what a transactional run has left, unless a plain commit can do that later. */
  async flushTransactions(): Promise<void> {
    if (typeof this.#mode === 'function') await this.commit();
  }

  /** Called when a transactional run has ended. */
  endTransactions(): void {
    if (!this.#options.joins) this.#mode = 'suspended';
  }

  /** Called when the application reads the consumer, or marks a record as processed. */
  resume(): void {
    if (this.#mode === 'suspended') this.#mode = 'plain';
  }

  get #kind(): CommitKind {
    if (this.#parts.configuration['enable.auto.commit']) return 'processed';
    return this.#options.commitsStart() ? 'start' : 'marked';
  }

  /** A transaction would wait for a deleted topic and then fail, and meanwhile delay the results of the others. */
  #dirty(): Commit[] {
    const commits = this.#options.held.dirty(this.#kind);
    if (this.#mode === 'plain') return commits;
    const { topics } = this.#parts.metadata.view;
    return commits.filter(({ partition }) => topics.get(partition.topic)?.partitions.length !== 0);
  }

  #handOver(): HandedOver {
    const commits = this.#dirty();
    const offsets = commits.map(({ partition: { topic, topicId, partition }, offset, leaderEpoch }) => {
      return { topic, topicId, partition, offset, leaderEpoch };
    });
    const ended: HandedOver['ended'] = (how) => {
      if (how === 'committed') for (const { partition, offset } of commits) partition.stored(offset);
    };
    const { group, commits: plain } = this.#options;
    return { group, memberId: '', memberEpoch: -1, offsets, after: plain.settled, ended };
  }

  /** Commits that were merged into one request share their error, which is reported once. */
  readonly #failed = (error: MoldauError): void => {
    if (error !== this.#lastError && this.#mode !== 'suspended') this.#options.reporter.commitFailed(error);
    this.#lastError = error;
  };
}
