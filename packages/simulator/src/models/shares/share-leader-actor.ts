import type { ShareOperation, ShareResult } from '@moldau/coordinator';
import {
  Errors,
  type Expiring,
  type Instant,
  type IterationTask,
  StoppedParts,
  silentLogger,
  type Timestamp,
  type WheelEntry,
} from '@moldau/core';
import type { ShareGroupSettings } from '@moldau/metadata';
import { decodeBatch, encodeBatch } from '@moldau/records';
import type { Partition } from '@moldau/replication';
import { SharePartition, type SharePartitionOwner, StateWriter } from '@moldau/share';
import type { Actor } from '../actor-states.ts';
import { DELIVERY_LIMIT, GROUP, type LeaderInput, type LeaderOutput, RECORDS, TOPIC } from './share-messages.ts';

export interface LeaderStart {
  readonly leaderEpoch: number;
  readonly writerEpoch: number;
}

export interface LeaderView extends LeaderStart {
  readonly phase: 'opening' | 'open' | 'closed';
  readonly stateId: string;
  /** For each offset: `new`, `finished`, or its state, delivery count, lost deliveries, holder and reason. */
  readonly records: readonly string[];
  /** The offsets that have changed since the last write began. */
  readonly changed: readonly boolean[];
  readonly sequence: number;
  /** The call that has no result yet. It is in flight unless the timer is set. */
  readonly operation: ShareOperation | undefined;
  readonly isCalling: boolean;
  readonly hasTimer: boolean;
  /** The acknowledgements without a response, each with the sequence of the write that it waits for. */
  readonly pending: readonly string[];
  /** The offsets of the dead letters that wait for a write, with its sequence, and of those that are being appended. */
  readonly nextLetters: string;
  readonly letters: readonly number[] | undefined;
}

const settings: ShareGroupSettings = {
  lockDurationMs: 1000,
  deliveryLimit: DELIVERY_LIMIT,
  lockLimit: RECORDS,
  waitingLimit: RECORDS,
  allowsRenewal: true,
  offsetReset: 'earliest',
  isReadCommitted: false,
  backoffMs: 0,
  backoffMaxMs: 0,
  deadLetterTopic: 'dlq.workers',
  copiesRecord: false,
  backoffJitter: null,
};
const batch = encodeBatch({ records: Array(RECORDS).fill({ timestamp: 0 as Timestamp, value: null }) });

/**
 * The production share-partition with its state writer, on a log of one batch. No time passes, so the lease never ends
 * and a deposed leader acts for as long as the coordinator lets it. A disconnect stands for an expired lock too.
 */
export class ShareLeaderActor implements Actor<LeaderInput, LeaderOutput, LeaderView> {
  readonly #start: LeaderStart;
  readonly #tasks = new Set<IterationTask>();
  #outputs: LeaderOutput[] = [];
  #partition!: SharePartition;
  #timer: Expiring | undefined;
  #operation: ShareOperation | undefined;
  #reply: ((results: readonly ShareResult[] | undefined) => void) | undefined;
  #letters: { readonly offsets: number[]; committed(): void } | undefined;
  #nextLetters = '';
  readonly #pending = new Set<{ text: string }>();
  #stateId = '';
  #sequence = 0;
  #records: string[] = Array(RECORDS).fill('new');
  #changed: boolean[] = Array(RECORDS).fill(false);
  #isClosed = false;

  constructor(start: LeaderStart) {
    this.#start = start;
  }

  start(): readonly LeaderOutput[] {
    this.#partition = new SharePartition(partitionOf(this.#start.leaderEpoch), this.#owner());
    return this.#settle();
  }

  handle(input: LeaderInput): readonly LeaderOutput[] {
    if (input.type === 'fetch') this.#fetch(input.member);
    else if (input.type === 'disconnect') this.#partition.releaseAll(input.member, true, 0);
    else if (input.type === 'acknowledge') this.#acknowledge(input);
    else if (input.type === 'reply') this.#receive(input.result);
    else if (input.type === 'flush') this.#take(this.#timer, () => (this.#timer = undefined)).expired(0 as Instant);
    else this.#take(this.#letters, () => (this.#letters = undefined)).committed();
    return this.#settle();
  }

  view(): LeaderView {
    return {
      ...this.#start,
      phase: this.#isClosed ? 'closed' : this.#stateId === '' ? 'opening' : 'open',
      stateId: this.#stateId,
      records: this.#records,
      changed: this.#changed,
      sequence: this.#sequence,
      operation: this.#operation,
      isCalling: this.#reply !== undefined,
      hasTimer: this.#timer !== undefined && !this.#isClosed,
      pending: Array.from(this.#pending, ({ text }) => text),
      nextLetters: this.#nextLetters,
      letters: this.#letters?.offsets,
    };
  }

  #take<Value>(value: Value | undefined, clear: () => void): Value {
    clear();
    return value!;
  }

  #fetch(member: string): void {
    const demand = { holder: holderOf(member), maxRecords: 1, isRecordLimit: true, maxBytes: 1000, isFirst: true };
    const acquired = this.#partition.acquire(demand, 0, 1);
    if (acquired !== undefined && 'ranges' in acquired)
      this.#outputs.push({ type: 'delivered', member, offset: acquired.ranges[0]!.firstOffset });
  }

  #acknowledge({ member, offset, ack }: Extract<LeaderInput, { type: 'acknowledge' }>): void {
    const pending = { text: '' };
    this.#pending.add(pending);
    this.#partition.acknowledge(holderOf(member), [{ firstOffset: offset, lastOffset: offset, type: ack }], (error) => {
      this.#pending.delete(pending);
      if (error === undefined && ack !== 'release') this.#outputs.push({ type: 'confirmed', offset });
    });
    pending.text = `${ack === 'release' ? '' : offset} ${this.#awaitedSequence}`;
  }

  /** The write that stores all changes so far. */
  get #awaitedSequence(): number {
    return this.#sequence + Number(this.#partition.hasChanges);
  }

  #receive(result: ShareResult | undefined): void {
    const reply = this.#take(this.#reply, () => (this.#reply = undefined));
    if (result !== undefined) this.#operation = undefined;
    if (result?.progress !== undefined) [this.#stateId, this.#sequence] = [result.stateId!, result.progress.sequence];
    reply(result && [result]);
    if (result?.progress !== undefined) this.#records = this.#describeRecords();
  }

  /** Runs the end of the event-loop iteration, and follows the private state of the share-partition from outside. */
  #settle(): LeaderOutput[] {
    const records = this.#describeRecords();
    this.#changed = this.#changed.map((isChanged, offset) => isChanged || records[offset] !== this.#records[offset]);
    this.#records = records;
    const archiving = [...records.keys()].filter((offset) => records[offset]!.startsWith('archiving'));
    if (this.#letters !== undefined || archiving.length === 0) this.#nextLetters = '';
    else this.#nextLetters ||= `${archiving} ${this.#awaitedSequence}`;
    for (const task of this.#tasks) {
      this.#tasks.delete(task);
      task.onIterationEnd(0 as Instant);
    }
    return this.#take(this.#outputs, () => (this.#outputs = []));
  }

  #describeRecords(): string[] {
    const { unfinished, status } = this.#partition;
    return Array.from({ length: RECORDS }, (_, offset) => {
      const found = unfinished.find(({ firstOffset, lastOffset }) => firstOffset <= offset && offset <= lastOffset);
      if (found === undefined) return offset < (status?.endOffset ?? 0) ? 'finished' : 'new';
      const { state, deliveryCount, lostDeliveries, holder, reason } = found.value;
      return `${state} ${deliveryCount} ${lostDeliveries} ${holder?.memberId ?? ''} ${reason?.length ?? ''}`;
    });
  }

  #owner(): SharePartitionOwner {
    const now = () => 0 as Instant;
    const atIterationEnd = (task: IterationTask) => void this.#tasks.add(task);
    const at = (_: Instant, target: Expiring) => {
      this.#timer = target;
      return { target } as WheelEntry;
    };
    const writer = new StateWriter({
      scheduler: { now, atIterationEnd, at, cancel: () => (this.#timer = undefined) },
      call: ([operation], done) => {
        if (operation!.write !== undefined && operation!.write !== this.#operation?.write)
          [this.#sequence, this.#changed] = [operation!.write.sequence, Array(RECORDS).fill(false)];
        [this.#operation, this.#reply] = [operation, done];
        this.#outputs.push({ type: 'call', operation: operation! });
      },
      written() {},
    });
    const append: SharePartitionOwner['deadLetters']['append'] = (_topic, _partition, letters, { done }) => {
      const offsetOf = (headers: [string, Buffer | null][]) => Number(new Map(headers).get('__dlq.errors.offset'));
      const offsets = decodeBatch(letters).map(({ headers }) => offsetOf(headers as [string, Buffer | null][]));
      this.#letters = { offsets, committed: done };
      this.#outputs.push({ type: 'letter', offsets });
    };
    return {
      groupId: GROUP,
      settings,
      commitTimeoutMs: 1000,
      writer,
      deadLetters: { append, whenMemoryAllows: (_, write) => write() },
      track: (part) => STOPPED_PARTS.track(part),
      logger: silentLogger,
      scheduler: { now, atIterationEnd, at: (_, target) => ({ target }) as WheelEntry, cancel() {} },
      clock: { wall: () => 0 as Timestamp },
      nextNumber: (floor) => (floor === undefined ? this.#start.writerEpoch : floor + 1),
      random: { next: () => 0 },
      hasCurrentSettings: true,
      count() {},
      confirmEnd: (_, done) => done(true),
      partitionClosed: () => {
        this.#isClosed = true;
      },
    };
  }
}

/** No read or append of the model fails, so no part stops, and the register needs neither a clock nor a logger. */
const STOPPED_PARTS = new StoppedParts({ metrics: { gauge() {} } } as never);

function holderOf(memberId: string) {
  return { memberId, reserveMs: 0 };
}

/** A partition whose records were committed before any leader of the model began. */
function partitionOf(leaderEpoch: number): Partition {
  const log = {
    startOffset: 0,
    endOffset: RECORDS,
    highWatermark: RECORDS,
    lastStableOffset: RECORDS,
    epochAt: () => 0,
    endOffsetForEpoch: () => ({ epoch: 0, endOffset: RECORDS }),
    reader: { read: () => ({ kind: 'served', batches: [batch], bytes: batch.length, next: RECORDS }) },
  };
  const latestOffset = () => ({ error: Errors.NONE, offset: RECORDS });
  const identity = { topicId: TOPIC.id, topicName: TOPIC.name, partition: 0, leaderEpoch, highWatermark: RECORDS };
  return { ...identity, log, logStartOffset: 0, latestOffset, watch() {}, unwatch() {} } as unknown as Partition;
}
