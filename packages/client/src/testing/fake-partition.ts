import { type ErrorCode, Errors, type LeaderEpoch, type Offset } from '@moldau/core';
import {
  baseSequenceOf,
  checkProducedBatch,
  type DecodedRecord,
  decodeBatch,
  lastSequenceOf,
  leaderEpochOf,
  nextOffset,
  producerEpochOf,
  producerIdOf,
  stampBatch,
} from '@moldau/records';

interface Written {
  readonly epoch: number;
  readonly first: number;
  readonly last: number;
  readonly baseOffset: number;
}

const REMEMBERED = 5;

/**
 * A partition's log, with the broker's rules for idempotent producers (KIP-98). It loses records only through
 * `truncate`.
 */
export class FakePartition {
  leader: number;
  leaderEpoch = 0;
  readonly batches: Buffer[] = [];
  startOffset = 0;
  endOffset = 0;
  /** The follower to which the leader redirects consumers that have a rack. */
  preferredReadReplica: number | undefined;
  /** A fetch from this offset fails with CORRUPT_MESSAGE. */
  corruptOffset: number | undefined;
  /** Each append takes the next of these errors, and fails with it. */
  readonly injectedErrors: ErrorCode[] = [];
  /** A batch that contains this value is rejected with INVALID_RECORD. */
  poison: string | undefined;
  readonly #producers = new Map<number, Written[]>();

  constructor(leader: number) {
    this.leader = leader;
  }

  get records(): DecodedRecord[] {
    return this.batches.flatMap((batch) => decodeBatch(batch));
  }

  /** Simulates an unclean election: the new leader lacks the batch that contains this offset, and all later ones. */
  truncate(offset: number, leader: number): void {
    while (this.batches.length > 0 && nextOffset(this.batches.at(-1)!) > offset) this.batches.pop();
    this.endOffset = this.batches.length === 0 ? this.startOffset : nextOffset(this.batches.at(-1)!);
    this.#producers.clear();
    this.leader = leader;
    this.leaderEpoch++;
  }

  /**
   * Where this log diverges from that of a consumer whose fetch offset is `offset` and whose last batch had `epoch`
   * (KIP-595).
   */
  divergence(offset: number, epoch: number): { readonly epoch: number; readonly endOffset: number } | undefined {
    if (epoch < 0 || offset <= this.startOffset) return undefined;
    const last = this.batches.findLast((batch) => leaderEpochOf(batch) <= epoch);
    const shared = last === undefined ? epoch : leaderEpochOf(last);
    const endOffset = last === undefined ? this.startOffset : nextOffset(last);
    return shared === epoch && offset <= endOffset ? undefined : { epoch: shared, endOffset };
  }

  append(bytes: Buffer, broker: number): { error: ErrorCode; baseOffset: number } {
    if (broker !== this.leader) return { error: Errors.NOT_LEADER_OR_FOLLOWER, baseOffset: -1 };
    const injected = this.injectedErrors.shift();
    if (injected !== undefined) return { error: injected, baseOffset: -1 };
    const fault = checkProducedBatch(bytes, 0, bytes.length);
    if (fault !== undefined) return { error: fault.error, baseOffset: -1 };
    const isPoisoned =
      this.poison !== undefined && decodeBatch(bytes).some(({ value }) => String(value) === this.poison);
    if (isPoisoned) return { error: Errors.INVALID_RECORD, baseOffset: -1 };
    const baseOffset = this.endOffset;
    const known = this.#check(bytes);
    if (known !== undefined) return known;
    const batch = Buffer.from(bytes);
    stampBatch(batch, 0, baseOffset as Offset, this.leaderEpoch as LeaderEpoch);
    this.batches.push(batch);
    this.endOffset = nextOffset(batch);
    return { error: Errors.NONE, baseOffset };
  }

  #check(batch: Buffer): { error: ErrorCode; baseOffset: number } | undefined {
    const id = producerIdOf(batch);
    if (id < 0) return undefined;
    const [epoch, first, last] = [producerEpochOf(batch), baseSequenceOf(batch), lastSequenceOf(batch)];
    const written = this.#producers.get(id) ?? [];
    const newest = written.at(-1);
    const rejected = (error: ErrorCode) => ({ error, baseOffset: -1 });
    if (newest !== undefined) {
      if (epoch < newest.epoch) return rejected(Errors.INVALID_PRODUCER_EPOCH);
      const duplicate = written.find((other) => other.epoch === epoch && other.first === first && other.last === last);
      if (duplicate !== undefined) return { error: Errors.NONE, baseOffset: duplicate.baseOffset };
      if (first !== (epoch > newest.epoch ? 0 : newest.last + 1)) return rejected(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
    }
    this.#producers.set(id, [...written, { epoch, first, last, baseOffset: this.endOffset }].slice(-REMEMBERED));
    return undefined;
  }
}
