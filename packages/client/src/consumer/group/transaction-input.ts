import { MoldauError, partitionName } from '@moldau/core';
import type { Claim, HandedOver } from '../../producer/transaction.ts';
import { TransactionScope } from '../../producer/transaction-scope.ts';
import type { ConsumerRecord, TopicPartition } from '../../record.ts';
import { assignmentLost, notHeld } from './assignment-errors.ts';
import { checkOffset, type NamedOffset } from './commit-details.ts';
import type { DeliveredRecords, Generation, OffsetRange } from './delivered-records.ts';
import type { HeldPartition } from './held-partition.ts';
import type { HeldPartitions } from './held-partitions.ts';
import type { Commit } from './offset-commits.ts';
import { RecordOrigin } from './record-origin.ts';

/** What `TransactionInput` needs from the group session. */
export interface InputSession {
  readonly held: HeldPartitions;
  readonly commitsAutomatically: boolean;
  /** The partitions of the last poll, until the application polls again or commits. */
  readonly lastPoll: ReadonlySet<HeldPartition>;
  /** Whether this offset was reached under an earlier assignment of the partition. */
  isFromLostAssignment(held: HeldPartition, offset: number): boolean;
  position(partition: TopicPartition): number | undefined;
  leaderEpochBefore(partition: TopicPartition, offset: number): number;
  committed(commit: Commit): void;
  rewind(held: HeldPartition, offset: number): void;
  /** Wakes a waiting poll, so that it performs any pending rewind. */
  wake(): void;
}

interface Input {
  readonly generation: Generation;
  readonly range: OffsetRange;
}

export type InputOffsets = Pick<HandedOver, 'offsets' | 'verify' | 'ended'>;

/**
 * Makes sure that each record of a group consumer is committed by at most one transaction, and that the input of a
 * failed transaction is delivered again. A transaction's input is the consumed records that it processes. A failure
 * only marks them. The consumer rewinds (seeks back) at the next poll, so that the application may first retry the
 * transaction with the same records.
 */
export class TransactionInput {
  readonly #session: InputSession;
  /** True once this consumer has been passed to `tx.commit`, or as the `consumer` option of a transaction. */
  #isTransactional = false;
  #isBound = false;
  /** True once the application has polled again without committing the previous poll's records. */
  #advancesWithoutCommits = false;
  #mayNeedRewind = false;
  /**
   * A partition that was revoked or lost while it had uncommitted records. The application may still hold those
   * records, so `tx.commit(consumer)` without `records` fails if the consumer was passed as a transaction's `consumer`
   * option.
   */
  #lost: TopicPartition | undefined;
  #hasFailedSincePoll = false;
  /**
   * Errors about records that are already being redelivered. A transaction that fails with one needs no further rewind.
   */
  readonly #staleRejections = new WeakSet<object>();
  /**
   * For each pending transaction: the records of the last poll before it was called, and those that its function
   * polled.
   */
  readonly #claimed = new WeakMap<Claim, Input[]>();
  /** For each transaction, the offset range per partition that its `tx.commit` calls have named so far. */
  readonly #covered = new WeakMap<TransactionScope, Map<DeliveredRecords, OffsetRange>>();

  constructor(session: InputSession) {
    this.#session = session;
  }

  /** Called before the records of the last poll are marked as processed. */
  movingOn(): void {
    if (this.#advancesWithoutCommits || this.#mayNeedRewind) return;
    this.#advancesWithoutCommits = this.#session.lastPoll.size > 0;
  }

  /** Called when these partitions are revoked or lost. */
  leaving(partitions: readonly HeldPartition[]): void {
    this.#lost ??= partitions.find(({ delivered }) => delivered.uncommitted !== undefined);
  }

  /** Seeks back to the records of failed transactions. Called before a poll takes records. */
  rewindFailed(): void {
    if (this.#hasFailedSincePoll) this.#lost = undefined;
    this.#hasFailedSincePoll = false;
    if (!this.#mayNeedRewind) return;
    this.#mayNeedRewind = false;
    for (const held of this.#session.held) {
      const offset = held.delivered.rewindOffset;
      if (offset === undefined) continue;
      // Another transaction is about to commit offsets of this partition, perhaps those of the failed records.
      if (held.transactions > 0) this.#mayNeedRewind = true;
      else this.#session.rewind(held, offset);
    }
  }

  /**
   * Starts tracking a transaction that names this consumer in its `consumer` option. If the transaction fails, every
   * partition is rewound to its last commit.
   */
  bind(): Claim {
    this.#isBound = this.#isTransactional = true;
    return this.#claim((_, error) => {
      this.#fail(this.#staleRejections.has(error as object) ? [] : this.#uncommitted(), true);
    });
  }

  /**
   * Starts tracking a transaction of the same client that has no `consumer` option. It may be processing the last
   * poll's records, so they are redelivered if it fails. Returns undefined if the consumer is evidently unrelated: the
   * producer has committed before, and this consumer keeps polling without ever taking part in a transaction.
   */
  claim(producerHasCommitted: boolean): Claim | undefined {
    if (producerHasCommitted && this.#advancesWithoutCommits && !this.#isTransactional) return undefined;
    // If no input was tracked, the transaction may have awaited a poll that began before it, so use the last poll.
    return this.#claim((inputs) => this.#fail(inputs.length > 0 ? inputs : this.#lastPollInputs(), false));
  }

  /** Called when a poll has delivered records. If the function of a transaction polled, they are part of its input. */
  polled(): void {
    const inputs = this.#callersInputs;
    if (inputs !== undefined) this.#addLastPoll(inputs);
  }

  #claim(rejected: (inputs: readonly Input[], error: unknown) => void): Claim {
    const inputs: Input[] = [];
    this.#addLastPoll(inputs);
    const release = () => {
      this.#claimed.delete(claim);
      for (const { generation, range } of inputs) generation.delivered.pending.delete(range);
    };
    const claim: Claim = {
      committed: release,
      rejected: (error) => {
        release();
        rejected(inputs, error);
      },
    };
    this.#claimed.set(claim, inputs);
    return claim;
  }

  #addLastPoll(inputs: Input[]): void {
    for (const input of this.#lastPollInputs()) {
      input.generation.delivered.pending.add(input.range);
      inputs.push(input);
    }
  }

  /** The input of the transaction in whose callback the current code runs, if any. */
  get #callersInputs(): Input[] | undefined {
    const claim = TransactionScope.current?.claims.find((each) => this.#claimed.has(each));
    return claim && this.#claimed.get(claim);
  }

  /**
   * Returns the offsets for a transaction to commit: those after these records, or by default after all delivered ones.
   * Throws if committing them could skip or duplicate records.
   */
  handOver(records: readonly ConsumerRecord[] | undefined): InputOffsets {
    this.#isTransactional = true;
    const { ranges: selected, inputs, problem } = records === undefined ? this.#selectAll() : this.#select(records);
    const ranges = this.#withEarlierCalls(selected);
    const isStale = inputs.length === 0;
    if (!isStale) for (const input of this.#lastPollInputs()) inputs.push(input);
    const rejection = problem ?? skippedRecords(ranges);
    if (rejection !== undefined) {
      if (isStale) this.#staleRejections.add(rejection);
      this.#fail(inputs, true);
      throw rejection;
    }
    return this.#offsetsOf(ranges, inputs);
  }

  /** Returns these offsets for a transaction to commit. Throws unless the member owns their partitions. */
  handOverOffsets(offsets: readonly NamedOffset[]): InputOffsets {
    this.#isTransactional = true;
    const ranges = offsets.map(({ offset, ...target }) => {
      checkOffset(target, offset);
      const held = this.#session.held.get(target);
      if (held === undefined) throw notHeld(target);
      if (held.state === 'taking' || !held.isAnnounced || offset < held.regainedAt) throw assignmentLost(target);
      return [held, { from: offset, to: offset }] as const;
    });
    return this.#offsetsOf(new Map(ranges), []);
  }

  #offsetsOf(ranges: Selection['ranges'], inputs: readonly Input[]): InputOffsets {
    const commits = Array.from(ranges, ([partition, { to: offset }]) => {
      partition.transactions++;
      return { partition, offset, leaderEpoch: this.#session.leaderEpochBefore(partition, offset) };
    });
    return {
      offsets: commits.map(({ partition: { topic, topicId, partition }, ...commit }) => {
        return { topic, topicId, partition, ...commit };
      }),
      verify: () => {
        for (const held of ranges.keys()) if (held.state === 'gone') throw assignmentLost(held);
      },
      ended: (how) => {
        for (const { partition } of commits) partition.transactions--;
        if (how !== 'committed') return this.#fail(inputs, true);
        for (const commit of commits) this.#session.committed(commit);
        if (this.#mayNeedRewind) this.#session.wake();
      },
    };
  }

  /**
   * Merges the ranges with those of earlier `tx.commit` calls in the same transaction, so that call order is
   * irrelevant.
   */
  #withEarlierCalls(ranges: Selection['ranges']): Selection['ranges'] {
    const scope = TransactionScope.current;
    if (scope === undefined) return ranges;
    const covered = this.#covered.get(scope) ?? new Map<DeliveredRecords, OffsetRange>();
    this.#covered.set(scope, covered);
    const merged = new Map<HeldPartition, OffsetRange>();
    for (const [held, range] of ranges) {
      const earlier = covered.get(held.delivered) ?? range;
      const both = { from: Math.min(range.from, earlier.from), to: Math.max(range.to, earlier.to) };
      covered.set(held.delivered, both);
      merged.set(held, both);
    }
    return merged;
  }

  #select(records: readonly ConsumerRecord[]): Selection {
    const ranges = new Map<HeldPartition, MutableRange>();
    const generations = new Map<Generation, MutableRange>();
    const claimed = new Map(
      this.#callersInputs?.map(({ generation }) => [partitionName(generation.delivered.assignment), generation]),
    );
    let problem: MoldauError | undefined;
    for (const record of records) {
      const held = this.#session.held.get(record);
      const origin = RecordOrigin.of(record) ?? outdated(claimed.get(partitionName(record)), record);
      const fault = held === undefined ? () => notHeld(record) : this.#checkRecord(record, held, origin);
      if (fault !== undefined) problem ??= fault();
      else {
        extend(ranges, held!, record.offset);
        extend(generations, origin ?? held!.delivered.generation, record.offset);
      }
    }
    return { ranges, inputs: Array.from(generations, ([generation, range]) => ({ generation, range })), problem };
  }

  /**
   * Returns undefined if the record may be committed. Otherwise it returns a function that builds the error, because
   * many records may fail and only the first error is used.
   */
  #checkRecord(record: ConsumerRecord, held: HeldPartition, origin?: Generation): (() => MoldauError) | undefined {
    const isLost =
      origin === undefined
        ? held.state === 'taking' || this.#session.isFromLostAssignment(held, record.offset)
        : origin.delivered.assignment.state === 'gone';
    if (isLost) return () => assignmentLost(record);
    return origin !== undefined && record.offset >= origin.staleFrom ? () => redelivered(record) : undefined;
  }

  #selectAll(): Selection {
    const { held: all, lastPoll } = this.#session;
    const ranges = new Map<HeldPartition, MutableRange>();
    const inputs: Input[] = [];
    for (const held of all) {
      const { generation, uncommitted } = held.delivered;
      const to = this.#session.position(held) ?? held.committed;
      if (!lastPoll.has(held) && (uncommitted === undefined || to === held.committed)) continue;
      if (to >= 0) ranges.set(held, { from: uncommitted?.from ?? to, to });
      // With auto-commit, earlier polls count as processed whatever the outcome of this transaction.
      const from = this.#session.commitsAutomatically ? held.records.first : uncommitted?.from;
      if (from !== undefined) inputs.push({ generation, range: { from, to: held.delivered.end } });
    }
    const lost = lastPoll.values().find(({ state }) => state === 'gone') ?? (this.#isBound ? this.#lost : undefined);
    return { ranges, inputs, problem: lost && assignmentLost(lost) };
  }

  #lastPollInputs(): Input[] {
    return [...this.#session.lastPoll].flatMap(({ records, delivered }) => {
      const range = delivered.uncommittedPart({ from: records.first ?? delivered.end, to: delivered.end });
      return range === undefined ? [] : { generation: delivered.generation, range };
    });
  }

  #uncommitted(): Input[] {
    return [...this.#session.held].flatMap(({ delivered: { generation, uncommitted: range } }) =>
      range === undefined ? [] : { generation, range },
    );
  }

  #fail(inputs: readonly Input[], isExplicit: boolean): void {
    for (const { generation, range } of inputs) generation.delivered.fail(generation, range, isExplicit);
    this.#hasFailedSincePoll ||= isExplicit;
    this.#mayNeedRewind ||= inputs.length > 0;
    if (this.#mayNeedRewind) this.#session.wake();
  }
}

interface MutableRange {
  from: number;
  to: number;
}

interface Selection {
  readonly ranges: ReadonlyMap<HeldPartition, OffsetRange>;
  /** What must be delivered again if the transaction fails. */
  readonly inputs: Input[];
  readonly problem: MoldauError | undefined;
}

function extend<Key>(ranges: Map<Key, MutableRange>, key: Key, offset: number): void {
  const range = ranges.get(key);
  if (range === undefined) ranges.set(key, { from: offset, to: offset + 1 });
  else {
    range.from = Math.min(range.from, offset);
    range.to = Math.max(range.to, offset + 1);
  }
}

/**
 * For a copied record, which has no `RecordOrigin`: returns the generation that its transaction started with if that
 * has since been rewound or lost, so that the record is rejected. Otherwise returns undefined.
 */
function outdated(claimed: Generation | undefined, { offset }: ConsumerRecord): Generation | undefined {
  const isOutdated =
    claimed !== undefined && (offset >= claimed.staleFrom || claimed.delivered.assignment.state === 'gone');
  return isOutdated ? claimed : undefined;
}

const POLL_AGAIN = 'poll again, and process the records of that poll';

function skippedRecords(ranges: Selection['ranges']): MoldauError | undefined {
  for (const [held, { from }] of ranges) {
    if (!held.delivered.hasFailedBefore(from)) continue;
    const what = `committing ${partitionName(held)} at offset ${from} would skip the records of a failed transaction`;
    return new MoldauError('TRANSACTION_ABORTABLE', what, { hint: POLL_AGAIN });
  }
  return undefined;
}

function redelivered(record: ConsumerRecord): MoldauError {
  const what = `the consumer has rewound ${partitionName(record)} and delivers offset ${record.offset} again`;
  return new MoldauError('TRANSACTION_ABORTABLE', what, { hint: POLL_AGAIN });
}
