import {
  FINISHED_RANGE,
  type OffsetRange,
  OffsetRanges,
  RecordState,
  type ShareProgress,
  type StoredRange,
  suspectThreshold,
} from '@moldau/coordinator';
import {
  backoffDelay,
  Errors,
  type Instant,
  instantAfter,
  NEVER,
  type Random,
  SHARE_DELAY_MS_MAX,
  type Timestamp,
} from '@moldau/core';
import type { ShareGroupSettings } from '@moldau/metadata';
import type { Acknowledgement, HeldRange, ShareError, ShareEvent } from '../share-interface.ts';

/** A member that acquires records. A new leader reserves them for it for `reserveMs` (Q6). */
export interface Holder {
  readonly memberId: string;
  readonly reserveMs: number;
}

type State = 'available' | 'delayed' | 'acquired' | 'archiving';

export interface Unfinished {
  readonly state: State;
  readonly deliveryCount: number;
  readonly lostDeliveries: number;
  /** When the lock expires or the delay ends. */
  readonly deadline: Instant;
  readonly holder: Holder | undefined;
  readonly acquiredAt: Instant;
  /** Its member holds no other suspect, so a lost delivery is its own fault. It is not stored. */
  readonly isAlone: boolean;
  /** The message of the dead letter. It is not stored. */
  readonly reason: string | undefined;
}

export interface RecordStatesHost {
  readonly settings: ShareGroupSettings;
  readonly random: Pick<Random, 'next'>;
  count(event: ShareEvent, records: number): void;
}

export interface Delivered {
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly deliveryCount: number;
}

/**
 * Suspects are isolated: a member holds one set of them at a time. These are the sizes of a suspect's first set, and of
 * its sets after further lost deliveries. So the healthy jobs of a killed worker run together, and a poisonous one ends alone.
 */
const SET_SIZES = [Number.POSITIVE_INFINITY, 8, 1];
const LOST_DELIVERIES_MAX = 4;
/** The largest count that the protocol can carry. Only changes of leader and sets of suspects take a count beyond the delivery limit. */
const DELIVERY_COUNT_MAX = 32_767;
const REASON_CHARACTERS_MAX = 1000;
const REJECTED = 'A consumer rejected the record.';
const LIMIT_REACHED = 'The record has reached the delivery limit of its group.';

const NEW: Unfinished = {
  state: 'available',
  deliveryCount: 0,
  lostDeliveries: 0,
  deadline: NEVER,
  holder: undefined,
  acquiredAt: NEVER,
  isAlone: false,
  reason: undefined,
};

/**
 * The state machine of the records of one share-partition (KIP-932). It keeps only the unfinished records below
 * `endOffset`, and never takes a change back: the owner stores all changes, in order.
 */
export class RecordStates {
  /** The number of unfinished records in each state. */
  readonly counts: Record<State, number> = { available: 0, delayed: 0, acquired: 0, archiving: 0 };
  readonly #host: RecordStatesHost;
  readonly #records = new OffsetRanges(isSame);
  /** Indexes of the available records, so that an acquisition does not pass all delayed ones. */
  readonly #ready = new OffsetRanges<true>();
  readonly #isolated = new OffsetRanges<true>();
  /** The offsets that have changed since `takeChanges`. */
  readonly #changed = new OffsetRanges<true>();
  #endOffset: number;
  #nextDeadline = NEVER;

  /** The locks of the previous leader are gone, but its delivery counts stay. */
  constructor(stored: ShareProgress, host: RecordStatesHost, now: Instant, wall: Timestamp) {
    this.#host = host;
    this.#endOffset = stored.endOffset;
    for (const { firstOffset, lastOffset, state, deliveryCount, lostDeliveries, dueTime, delayMs } of stored.ranges) {
      const record = { ...NEW, deliveryCount, lostDeliveries };
      // This broker's wall clock may differ from the previous leader's by any amount.
      const waitMs = state === RecordState.ACQUIRED ? delayMs : Math.min(dueTime - wall, delayMs);
      const isArchiving = state === RecordState.ARCHIVING;
      this.#put(
        firstOffset,
        lastOffset,
        isArchiving ? { ...record, state: 'archiving' } : waiting(record, now, waitMs),
      );
    }
    this.#changed.clear();
  }

  get startOffset(): number {
    return this.#records.all[0]?.firstOffset ?? this.#endOffset;
  }

  get endOffset(): number {
    return this.#endOffset;
  }

  get unfinished(): readonly OffsetRange<Unfinished>[] {
    return this.#records.all;
  }

  /** No lock expires and no delay ends before this time. */
  get nextDeadline(): Instant {
    return this.#nextDeadline;
  }

  get hasChanges(): boolean {
    return this.#changed.all.length > 0;
  }

  /** The number of records that may still be acquired. */
  get freeLocks(): number {
    return this.#host.settings.lockLimit - this.counts.acquired;
  }

  get admitsNewRecords(): boolean {
    const { available, delayed, archiving } = this.counts;
    return available + delayed + archiving < this.#host.settings.waitingLimit;
  }

  get firstIsolated(): number | undefined {
    return this.#isolated.next(0);
  }

  /** The number of suspects that are ready. */
  get suspects(): number {
    return this.#isolated.all.reduce((sum, range) => sum + sizeOf(range), 0);
  }

  /** The size of the largest set in which the first ready suspect may be delivered, or 0 if there is none. */
  get setSize(): number {
    const offset = this.firstIsolated;
    return offset === undefined ? 0 : this.#setSizeOf(this.#records.within(offset, offset)[0]!.value);
  }

  nextIsolated(from: number): number | undefined {
    return this.#isolated.next(from);
  }

  /** The first offset at or after `from` that `acquire` could take, if the log has it. */
  nextDeliverable(from: number): number | undefined {
    return this.#ready.next(from) ?? (this.#endOffset >= from && this.admitsNewRecords ? this.#endOffset : undefined);
  }

  /** Acquires up to `max` of the available and new records in one batch of the log, other than isolated ones. */
  acquire(firstOffset: number, lastOffset: number, max: number, holder: Holder, now: Instant): Delivered[] {
    const candidates = this.#ready
      .within(firstOffset, lastOffset)
      .flatMap((ready) => this.#records.within(ready.firstOffset, ready.lastOffset));
    if (firstOffset <= this.#endOffset && this.#endOffset <= lastOffset && this.admitsNewRecords)
      candidates.push({ firstOffset: this.#endOffset, lastOffset, value: NEW });
    return this.#deliverAll(candidates, max, holder, now);
  }

  /** Acquires up to `max` of the suspects in one batch of the log that may be in a set of `setSize`. */
  acquireIsolated(
    firstOffset: number,
    lastOffset: number,
    { max, setSize }: { readonly max: number; readonly setSize: number },
    holder: Holder,
    now: Instant,
  ): Delivered[] {
    const candidates = this.#isolated
      .within(firstOffset, lastOffset)
      .flatMap((ready) => this.#records.within(ready.firstOffset, ready.lastOffset))
      .filter(({ value }) => this.#setSizeOf(value) >= setSize)
      .map((range) => ({ ...range, value: { ...range.value, isAlone: setSize === 1 } }));
    return this.#deliverAll(candidates, max, holder, now);
  }

  holdsIsolated(memberId: string): boolean {
    return this.#records.all.some(({ value }) => value.holder?.memberId === memberId && this.#isIsolated(value));
  }

  /**
   * Finishes offsets that have no deliverable record, and returns their number. Held records may still be
   * acknowledged, and archiving ones still get their dead letter.
   */
  skip(firstOffset: number, lastOffset: number): number {
    let skipped = 0;
    for (const range of this.#records.within(firstOffset, lastOffset)) {
      if (range.value.state !== 'available' && range.value.state !== 'delayed') continue;
      this.#put(range.firstOffset, range.lastOffset, undefined);
      skipped += sizeOf(range);
    }
    if (firstOffset <= this.#endOffset && this.#endOffset <= lastOffset) {
      this.#changed.set(this.#endOffset, lastOffset, true);
      skipped += lastOffset + 1 - this.#endOffset;
      this.#endOffset = lastOffset + 1;
    }
    return skipped;
  }

  /** Forgets the offsets from `offset` on, because the log has other records there, or none. */
  truncateTo(offset: number): void {
    if (offset >= this.#endOffset) return;
    this.#put(offset, this.#endOffset - 1, undefined);
    this.#endOffset = offset;
  }

  /** Applies all of the acknowledgements, which ascend without overlap, or none of them. */
  acknowledge(holder: Holder, acknowledgements: readonly Acknowledgement[], now: Instant): ShareError | undefined {
    for (const acknowledgement of acknowledgements) {
      const error = this.#check(holder, acknowledgement);
      if (error !== undefined) return error;
    }
    for (const acknowledgement of acknowledgements)
      for (const range of this.#records.within(acknowledgement.firstOffset, acknowledgement.lastOffset)) {
        if (range.value.state === 'archiving') continue;
        this.#apply(range, acknowledgement, holder, now);
        this.#host.count(acknowledgement.type, sizeOf(range));
      }
    return undefined;
  }

  /** Releases the locks of a member whose session has ended. */
  releaseAll(memberId: string, isLost: boolean, now: Instant): void {
    for (const range of this.#records.all.filter(({ value }) => value.holder?.memberId === memberId))
      this.#fail(range, isLost, now);
  }

  /** Lets a member's locks expire by `deadline` at the latest, unless it renews them. */
  shortenLocks(memberId: string, deadline: Instant): void {
    const held = this.#records.all.filter(({ value }) => value.holder?.memberId === memberId);
    for (const { firstOffset, lastOffset, value } of held)
      if (value.deadline > deadline) this.#put(firstOffset, lastOffset, { ...value, deadline }, false);
  }

  /** Ends the locks and delays that are due. */
  expire(now: Instant): void {
    if (now < this.#nextDeadline) return;
    const due: OffsetRange<Unfinished>[] = [];
    this.#nextDeadline = NEVER;
    for (const range of this.#records.all) {
      if (range.value.deadline <= now) due.push(range);
      else this.#nextDeadline = Math.min(this.#nextDeadline, range.value.deadline) as Instant;
    }
    for (const range of due) {
      if (range.value.state === 'delayed') {
        this.#put(range.firstOffset, range.lastOffset, waiting(range.value, now, 0));
      } else {
        this.#fail(range, true, now);
        this.#host.count('lock-expired', sizeOf(range));
      }
    }
  }

  /** Finishes an archiving record whose dead letter is committed. */
  archived(offset: number): void {
    this.#put(offset, offset, undefined);
  }

  held(): HeldRange[] {
    return this.#records.all.flatMap(({ firstOffset, lastOffset, value }) => {
      const { holder, deliveryCount, acquiredAt, deadline: expiresAt } = value;
      return holder ? { firstOffset, lastOffset, memberId: holder.memberId, deliveryCount, acquiredAt, expiresAt } : [];
    });
  }

  /** Returns the changes since the last call, in the form in which they are stored. */
  takeChanges(now: Instant, wall: Timestamp): StoredRange[] {
    const changes: StoredRange[] = [];
    for (const { firstOffset, lastOffset } of this.#changed.all) {
      changes.push({ ...FINISHED_RANGE, firstOffset, lastOffset });
      for (const range of this.#records.within(firstOffset, lastOffset)) changes.push(storedForm(range, now, wall));
    }
    this.#changed.clear();
    return changes;
  }

  #deliverAll(candidates: readonly OffsetRange<Unfinished>[], max: number, holder: Holder, now: Instant): Delivered[] {
    const delivered: Delivered[] = [];
    let left = Math.min(max, this.freeLocks);
    for (const { firstOffset: first, lastOffset: last, value } of candidates) {
      if (left <= 0) break;
      delivered.push(this.#deliver(first, Math.min(last, first + left - 1), value, holder, now));
      left -= last - first + 1;
    }
    return delivered;
  }

  #deliver(firstOffset: number, lastOffset: number, record: Unfinished, holder: Holder, now: Instant): Delivered {
    const deliveryCount = Math.min(record.deliveryCount + 1, DELIVERY_COUNT_MAX);
    this.#put(firstOffset, lastOffset, this.#locked({ ...record, deliveryCount, acquiredAt: now }, holder, now));
    this.#endOffset = Math.max(this.#endOffset, lastOffset + 1);
    return { firstOffset, lastOffset, deliveryCount };
  }

  #locked(record: Unfinished, holder: Holder, now: Instant): Unfinished {
    const deadline = instantAfter(now, this.#host.settings.lockDurationMs);
    return { ...record, state: 'acquired', holder, deadline, acquiredAt: Math.min(record.acquiredAt, now) as Instant };
  }

  #check({ memberId }: Holder, acknowledgement: Acknowledgement): ShareError | undefined {
    const { firstOffset, lastOffset, type, delivery } = acknowledgement;
    if (type === 'renew' && !this.#host.settings.allowsRenewal)
      return invalidState('the group does not allow renewals (share.renew.acknowledge.enable)');
    if (lastOffset >= this.#endOffset) {
      const errorMessage = `offset ${lastOffset} has not been delivered`;
      return delivery ? invalidState(errorMessage) : { errorCode: Errors.INVALID_REQUEST, errorMessage };
    }
    let finished = lastOffset - firstOffset + 1;
    for (const range of this.#records.within(firstOffset, lastOffset)) {
      const { state, holder, deliveryCount } = range.value;
      finished -= sizeOf(range);
      if (delivery !== undefined && delivery.deliveryCount !== deliveryCount)
        return invalidState(`the lock on offset ${range.firstOffset} belongs to another delivery`);
      const isAllowed =
        state === 'archiving' ? type === 'reject' : holder ? holder.memberId === memberId : delivery !== undefined;
      if (!isAllowed)
        return invalidState(`the member does not hold offset ${range.firstOffset}; its lock may have expired`);
    }
    // A client repeats an acknowledgement whose response it has missed.
    if (finished === 0 || type === 'accept' || type === 'gap' || type === 'reject') return undefined;
    return invalidState(`a record between offsets ${firstOffset} and ${lastOffset} is already finished`);
  }

  #apply(range: OffsetRange<Unfinished>, acknowledgement: Acknowledgement, holder: Holder, now: Instant): void {
    const { firstOffset, lastOffset, value } = range;
    const { type, delayMs } = acknowledgement;
    const reason = acknowledgement.reason ? shortened(acknowledgement.reason) : undefined;
    switch (type) {
      case 'accept':
      case 'gap':
        return this.#put(firstOffset, lastOffset, undefined);
      case 'renew':
        return this.#put(firstOffset, lastOffset, this.#locked(value, holder, now), value.state !== 'acquired');
      case 'return': {
        const deliveryCount = Math.max(value.deliveryCount - 1, 0);
        return this.#put(firstOffset, lastOffset, waiting({ ...value, deliveryCount }, now, 0));
      }
      case 'reject':
        return this.#archive(range, reason ?? REJECTED);
      case 'release':
        return this.#fail(range, false, now, delayMs ?? this.#backoffMs(value), reason);
    }
  }

  #backoffMs({ deliveryCount }: Unfinished): number {
    const { backoffMs, backoffMaxMs, backoffJitter } = this.#host.settings;
    const backoff = { initialMs: backoffMs, maxMs: Math.max(backoffMs, backoffMaxMs), jitter: backoffJitter ?? 0 };
    return backoffDelay(backoff, deliveryCount, this.#host.random);
  }

  /** Ends a delivery that has not succeeded. */
  #fail(range: OffsetRange<Unfinished>, isLost: boolean, now: Instant, delayMs = 0, reason = LIMIT_REACHED): void {
    const { firstOffset, lastOffset, value } = range;
    // Another suspect of its set may have caused the loss, so the record gets a delivery in a smaller one.
    const isExcused = isLost && this.#isIsolated(value) && !value.isAlone && this.#setSizeOf(value) > 1;
    if (value.deliveryCount >= this.#host.settings.deliveryLimit && !isExcused) return this.#archive(range, reason);
    const lost = isLost && value.isAlone ? LOST_DELIVERIES_MAX : value.lostDeliveries + Number(isLost);
    const lostDeliveries = Math.min(lost, LOST_DELIVERIES_MAX);
    this.#put(
      firstOffset,
      lastOffset,
      waiting({ ...value, lostDeliveries }, now, Math.min(delayMs, SHARE_DELAY_MS_MAX)),
    );
  }

  #archive({ firstOffset, lastOffset, value }: OffsetRange<Unfinished>, reason: string): void {
    const archiving = { ...NEW, state: 'archiving', deliveryCount: value.deliveryCount, reason } as const;
    this.#put(firstOffset, lastOffset, this.#host.settings.deadLetterTopic === '' ? undefined : archiving);
  }

  #isIsolated({ lostDeliveries }: Unfinished): boolean {
    return lostDeliveries >= suspectThreshold(this.#host.settings.deliveryLimit);
  }

  #setSizeOf({ lostDeliveries }: Unfinished): number {
    return SET_SIZES[Math.max(lostDeliveries - suspectThreshold(this.#host.settings.deliveryLimit), 0)] ?? 1;
  }

  /** The only writer of the records and their indexes. Undefined finishes the offsets. */
  #put(firstOffset: number, lastOffset: number, record: Unfinished | undefined, mustBeStored = true): void {
    for (const range of this.#records.within(firstOffset, lastOffset)) this.counts[range.value.state] -= sizeOf(range);
    this.#records.set(firstOffset, lastOffset, record);
    const index = record?.state !== 'available' ? undefined : this.#isIsolated(record) ? this.#isolated : this.#ready;
    this.#ready.set(firstOffset, lastOffset, index === this.#ready || undefined);
    this.#isolated.set(firstOffset, lastOffset, index === this.#isolated || undefined);
    if (mustBeStored) this.#changed.set(firstOffset, lastOffset, true);
    if (record === undefined) return;
    this.counts[record.state] += lastOffset - firstOffset + 1;
    this.#nextDeadline = Math.min(this.#nextDeadline, record.deadline) as Instant;
  }
}

function storedForm({ firstOffset, lastOffset, value }: OffsetRange<Unfinished>, now: Instant, wall: Timestamp) {
  const { state, deliveryCount, lostDeliveries, holder, deadline } = value;
  const stored = { firstOffset, lastOffset, deliveryCount, lostDeliveries, dueTime: 0, delayMs: 0 };
  if (holder !== undefined) return { ...stored, state: RecordState.ACQUIRED, delayMs: holder.reserveMs };
  if (state === 'archiving') return { ...stored, state: RecordState.ARCHIVING };
  const delayMs = state === 'delayed' ? Math.max(Math.ceil(deadline - now), 0) : 0;
  return { ...stored, state: RecordState.AVAILABLE, delayMs, dueTime: delayMs && Math.ceil(wall) + delayMs };
}

/** The record without a lock, available after `waitMs`. */
function waiting({ deliveryCount, lostDeliveries }: Unfinished, now: Instant, waitMs: number): Unfinished {
  const record = { ...NEW, deliveryCount, lostDeliveries };
  return waitMs > 0 ? { ...record, state: 'delayed', deadline: instantAfter(now, waitMs) } : record;
}

/** Copies the text, because a slice would keep all of it in memory. */
function shortened(reason: string): string {
  return Buffer.from(reason.slice(0, REASON_CHARACTERS_MAX)).toString();
}

function invalidState(errorMessage: string): ShareError {
  return { errorCode: Errors.INVALID_RECORD_STATE, errorMessage };
}

function sizeOf({ firstOffset, lastOffset }: OffsetRange<unknown>): number {
  return lastOffset - firstOffset + 1;
}

function isSame(a: Unfinished, b: Unfinished): boolean {
  return (
    a.state === b.state &&
    a.deliveryCount === b.deliveryCount &&
    a.lostDeliveries === b.lostDeliveries &&
    a.deadline === b.deadline &&
    a.holder?.memberId === b.holder?.memberId &&
    a.holder?.reserveMs === b.holder?.reserveMs &&
    a.acquiredAt === b.acquiredAt &&
    a.isAlone === b.isAlone &&
    a.reason === b.reason
  );
}
