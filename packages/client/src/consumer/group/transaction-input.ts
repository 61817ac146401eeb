import { MoldauError, partitionName } from '@moldau/core';
import type { Claim, HandedOver } from '../../producer/transaction.ts';
import { TransactionScope } from '../../producer/transaction-scope.ts';
import type { ConsumerRecord, TopicPartition } from '../../record.ts';
import { assignmentLost, notHeld } from './assignment-errors.ts';
import { checkOffset, type NamedOffset } from './commit-details.ts';
import type { Fetcher, HeldPartitions } from './held-partitions.ts';
import type { Certainty, Delivery, Generation, OffsetRange, PartitionProgress } from './partition-progress.ts';
import { RecordOrigin } from './record-origin.ts';

/** What the application's calls have shown about the consumer's part in transactions. It only moves down this list. */
type Role =
  | 'unknown'
  /** The application has polled again without committing the previous poll's records. */
  | 'bystander'
  /** The consumer has been passed to `tx.commit`. */
  | 'committer'
  /** The consumer has been passed as the `consumer` option of a transaction. */
  | 'bound';

/**
 * The state of the uncommitted records that the application may still hold. `lost` is the first partition that was
 * revoked or lost with such records. While there is one, `tx.commit(consumer)` of a bound consumer fails.
 */
type Uncommitted =
  | { readonly is: 'intact'; readonly lost?: undefined }
  | { readonly is: 'incomplete'; readonly lost: TopicPartition }
  /** A transaction on them has failed, so the application starts over with its next poll, which makes them `intact`. */
  | { readonly is: 'discarded'; readonly lost: TopicPartition | undefined };

export type InputOffsets = Pick<HandedOver, 'offsets' | 'verify' | 'ended'>;

/**
 * Makes sure that each record of a group consumer is committed by at most one transaction, and that the input of a
 * failed transaction is delivered again. A transaction's input is the consumed records that it processes. A failure
 * only marks them. The consumer rewinds (seeks back) at the next poll, so that the application may first retry the
 * transaction with the same records.
 */
export class TransactionInput {
  readonly #held: HeldPartitions;
  readonly #fetcher: Fetcher;
  readonly #commitsAutomatically: boolean;
  #role: Role = 'unknown';
  #uncommitted: Uncommitted = { is: 'intact' };
  /** Whether a partition may have failed records. It saves each poll a search of all partitions. */
  #mayNeedRewind = false;
  /**
   * Errors about records that are already being redelivered. A transaction that fails with one needs no further rewind.
   */
  readonly #staleRejections = new WeakSet<object>();
  /**
   * For each pending transaction: the records of the last poll before it was called, and those that its function
   * polled.
   */
  readonly #claimed = new WeakMap<Claim, Delivery[]>();
  /** For each transaction, the offset range per partition that its `tx.commit` calls have named so far. */
  readonly #covered = new WeakMap<TransactionScope, Map<PartitionProgress, Delivery>>();

  constructor(held: HeldPartitions, fetcher: Fetcher, commitsAutomatically: boolean) {
    this.#held = held;
    this.#fetcher = fetcher;
    this.#commitsAutomatically = commitsAutomatically;
  }

  /** Called before the records of the last poll are marked as processed. */
  movingOn(): void {
    if (this.#role === 'unknown' && !this.#mayNeedRewind && this.#held.lastPoll.size > 0) this.#role = 'bystander';
  }

  /** Called when these partitions are revoked or lost. */
  leaving(partitions: readonly PartitionProgress[]): void {
    const { is, lost = partitions.find(({ uncommitted }) => uncommitted !== undefined) } = this.#uncommitted;
    if (lost !== undefined) this.#uncommitted = { is: is === 'intact' ? 'incomplete' : is, lost };
  }

  /** Seeks back to the records of failed transactions. Called before a poll takes records. */
  rewindFailed(): void {
    if (this.#uncommitted.is === 'discarded') this.#uncommitted = { is: 'intact' };
    if (!this.#mayNeedRewind) return;
    this.#mayNeedRewind = false;
    for (const held of this.#held) {
      const offset = held.rewindOffset;
      if (offset === undefined) continue;
      // Another transaction is about to commit offsets of this partition, perhaps those of the failed records.
      if (held.isInTransaction) this.#mayNeedRewind = true;
      else this.#held.rewind(held, offset);
    }
  }

  /**
   * Starts tracking a transaction that names this consumer in its `consumer` option. If the transaction fails, every
   * partition is rewound to its last commit.
   */
  bind(): Claim {
    this.#role = 'bound';
    return this.#claim((_, error) => {
      const isStale = this.#staleRejections.has(error as object);
      this.#fail(isStale ? [] : [...this.#held].flatMap(({ uncommitted }) => uncommitted ?? []), 'certain');
    });
  }

  /**
   * Starts tracking a transaction of the same client that has no `consumer` option. It may be processing the last
   * poll's records, so they are redelivered if it fails. Returns undefined if the consumer is evidently unrelated: the
   * producer has committed before, and this consumer keeps polling without ever taking part in a transaction.
   */
  claim(producerHasCommitted: boolean): Claim | undefined {
    if (producerHasCommitted && this.#role === 'bystander') return undefined;
    // If no input was tracked, the transaction may have awaited a poll that began before it, so use the last poll.
    return this.#claim((inputs) => this.#fail(inputs.length > 0 ? inputs : this.#lastPollInputs(), 'presumed'));
  }

  /** Called when a poll has delivered records. If the function of a transaction polled, they are part of its input. */
  polled(): void {
    const inputs = this.#callersInputs;
    if (inputs !== undefined) this.#addLastPoll(inputs);
  }

  #claim(rejected: (inputs: readonly Delivery[], error: unknown) => void): Claim {
    const inputs: Delivery[] = [];
    this.#addLastPoll(inputs);
    const release = () => {
      this.#claimed.delete(claim);
      for (const input of inputs) input.generation.progress.unclaim(input);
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

  #addLastPoll(inputs: Delivery[]): void {
    for (const input of this.#lastPollInputs()) {
      input.generation.progress.claim(input);
      inputs.push(input);
    }
  }

  /** The input of the transaction in whose callback the current code runs, if any. */
  get #callersInputs(): Delivery[] | undefined {
    const claim = TransactionScope.current?.claims.find((each) => this.#claimed.has(each));
    return claim && this.#claimed.get(claim);
  }

  /**
   * Returns the offsets for a transaction to commit: those after these records, or by default after all delivered ones.
   * Throws if committing them could skip or duplicate records.
   */
  handOver(records: readonly ConsumerRecord[] | undefined): InputOffsets {
    if (this.#role !== 'bound') this.#role = 'committer';
    const { ranges: selected, inputs, problem } = records === undefined ? this.#selectAll() : this.#select(records);
    const ranges = this.#withEarlierCalls(selected);
    const isStale = inputs.length === 0;
    if (!isStale) for (const input of this.#lastPollInputs()) inputs.push(input);
    const rejection = problem ?? skippedRecords(ranges);
    if (rejection !== undefined) {
      if (isStale) this.#staleRejections.add(rejection);
      this.#fail(inputs, 'certain');
      throw rejection;
    }
    return this.#offsetsOf(ranges, inputs);
  }

  /** Returns these offsets for a transaction to commit. Throws unless the member owns their partitions. */
  handOverOffsets(offsets: readonly NamedOffset[]): InputOffsets {
    if (this.#role !== 'bound') this.#role = 'committer';
    const ranges = offsets.map(({ offset, ...target }) => {
      checkOffset(target, offset);
      const held = this.#held.get(target);
      if (held === undefined) throw notHeld(target);
      if (held.isTaking || !held.isAnnounced || held.isBehindOtherMember(offset)) throw assignmentLost(target);
      return [held, { from: offset, to: offset }] as const;
    });
    return this.#offsetsOf(new Map(ranges), []);
  }

  #offsetsOf(ranges: Selection['ranges'], inputs: readonly Delivery[]): InputOffsets {
    const commits = Array.from(ranges, ([held, { to }]) => this.#held.commitOf(held, to));
    for (const { partition } of commits) partition.enterTransaction();
    return {
      offsets: commits.map(({ partition: { topic, topicId, partition }, ...commit }) => {
        return { topic, topicId, partition, ...commit };
      }),
      verify: () => {
        for (const held of ranges.keys()) if (held.state === 'gone') throw assignmentLost(held);
      },
      ended: (how) => {
        for (const { partition } of commits) partition.leaveTransaction();
        if (how !== 'committed') return this.#fail(inputs, 'certain');
        for (const commit of commits) {
          commit.partition.stored(commit.offset);
          this.#held.acceptCommit(commit);
        }
        if (this.#mayNeedRewind) this.#fetcher.wake();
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
    const covered = this.#covered.get(scope) ?? new Map<PartitionProgress, Delivery>();
    this.#covered.set(scope, covered);
    const merged = new Map<PartitionProgress, OffsetRange>();
    for (const [held, range] of ranges) {
      const last = covered.get(held);
      const earlier = last === undefined || held.hasSoughtSince(last.generation) ? range : last;
      const both = { from: Math.min(range.from, earlier.from), to: Math.max(range.to, earlier.to) };
      covered.set(held, { generation: held.generation, ...both });
      merged.set(held, both);
    }
    return merged;
  }

  #select(records: readonly ConsumerRecord[]): Selection {
    const ranges = new Map<PartitionProgress, MutableRange>();
    const generations = new Map<Generation, MutableRange>();
    const claimed = new Map(
      this.#callersInputs?.map(({ generation }) => [partitionName(generation.progress), generation]),
    );
    let problem: MoldauError | undefined;
    for (const record of records) {
      const held = this.#held.get(record);
      const origin = RecordOrigin.of(record) ?? outdated(claimed.get(partitionName(record)), record);
      const fault = held === undefined ? () => notHeld(record) : this.#checkRecord(record, held, origin);
      if (fault !== undefined) problem ??= fault();
      else {
        extend(ranges, held!, record.offset);
        extend(generations, origin ?? held!.generation, record.offset);
      }
    }
    return { ranges, inputs: Array.from(generations, ([generation, range]) => ({ generation, ...range })), problem };
  }

  /**
   * Returns undefined if the record may be committed. Otherwise it returns a function that builds the error, because
   * many records may fail and only the first error is used.
   */
  #checkRecord(record: ConsumerRecord, held: PartitionProgress, origin?: Generation): (() => MoldauError) | undefined {
    const isLost = origin?.isLost ?? (held.isTaking || this.#held.isFromLostAssignment(held, record.offset));
    if (isLost) return () => assignmentLost(record);
    return origin !== undefined && record.offset >= origin.staleFrom ? () => redelivered(record) : undefined;
  }

  #selectAll(): Selection {
    const { lastPoll } = this.#held;
    const ranges = new Map<PartitionProgress, MutableRange>();
    const inputs: Delivery[] = [];
    for (const held of this.#held) {
      const { committed, uncommitted } = held;
      const to = this.#fetcher.position(held) ?? committed;
      if (!lastPoll.has(held) && (uncommitted === undefined || to === committed)) continue;
      if (to >= 0) ranges.set(held, { from: uncommitted?.from ?? to, to });
      // With auto-commit, earlier polls count as processed whatever the outcome of this transaction.
      const input = this.#commitsAutomatically ? held.lastPoll : uncommitted;
      if (input !== undefined) inputs.push(input);
    }
    const lostEarlier = this.#role === 'bound' ? this.#uncommitted.lost : undefined;
    const lost = lastPoll.values().find(({ state }) => state === 'gone') ?? lostEarlier;
    return { ranges, inputs, problem: lost && assignmentLost(lost) };
  }

  #lastPollInputs(): Delivery[] {
    return [...this.#held.lastPoll].flatMap(({ uncommittedOfLastPoll }) => uncommittedOfLastPoll ?? []);
  }

  #fail(inputs: readonly Delivery[], certainty: Certainty): void {
    for (const input of inputs) input.generation.progress.fail(input, certainty);
    if (certainty === 'certain') this.#uncommitted = { is: 'discarded', lost: this.#uncommitted.lost };
    this.#mayNeedRewind ||= inputs.length > 0;
    if (this.#mayNeedRewind) this.#fetcher.wake();
  }
}

interface MutableRange {
  from: number;
  to: number;
}

interface Selection {
  readonly ranges: ReadonlyMap<PartitionProgress, OffsetRange>;
  /** What must be delivered again if the transaction fails. */
  readonly inputs: Delivery[];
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
  return claimed !== undefined && (offset >= claimed.staleFrom || claimed.isLost) ? claimed : undefined;
}

const POLL_AGAIN = 'poll again, and process the records of that poll';

function skippedRecords(ranges: Selection['ranges']): MoldauError | undefined {
  for (const [held, { from }] of ranges) {
    if (!held.hasFailedBefore(from)) continue;
    const what = `committing ${partitionName(held)} at offset ${from} would skip the records of a failed transaction`;
    return new MoldauError('TRANSACTION_ABORTABLE', what, { hint: POLL_AGAIN });
  }
  return undefined;
}

function redelivered(record: ConsumerRecord): MoldauError {
  const what = `the consumer has rewound ${partitionName(record)} and delivers offset ${record.offset} again`;
  return new MoldauError('TRANSACTION_ABORTABLE', what, { hint: POLL_AGAIN });
}
