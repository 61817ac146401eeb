import { type Instant, instantAfter, MoldauError, NEVER } from '@moldau/core';
import type { messages } from '@moldau/rpc';
import { memoryBytesOf } from '../consumer/record-memory.ts';
import { Fifo } from '../producer/fifo.ts';
import type { ConsumerRecord } from '../record.ts';
import { type Acknowledgement, AckType, type Decision } from './acknowledgement.ts';
import type { Lock, QueuePartition } from './queue-partition.ts';
import type { StartWindow } from './start-window.ts';

/** What `HeldLocks` needs of the queue's state machine. */
export interface LockOwner {
  readonly now: () => Instant;
  /** Limits the records that wait beyond the free slots. */
  readonly prefetchBytes: number;
  /** Undefined without a rate limit. */
  readonly window: StartWindow | undefined;
  readonly settings: () => messages.client.QueueSettings;
  readonly acknowledge: (lock: Lock, decision: Decision, done?: Acknowledgement['done']) => Acknowledgement;
  readonly lost: (lock: Lock, error: MoldauError) => void;
}

/** A lock is renewed after this fraction of its duration. */
const RENEW_AFTER = 1 / 3;
/** A check also renews the locks that are due within this fraction, so that checks stay few however many locks there are. */
const RENEW_EARLY = 1 / 12;

/** The locks of one worker. It buffers records until a slot is free, and renews the locks of running jobs. */
export class HeldLocks {
  /** The number of jobs that the application is ready to start. */
  wanted = 0;
  /** How many records may wait beyond those. */
  prefetch = 0;
  isPaused = false;
  /** When `check` is due. */
  checkAt = NEVER;
  readonly #owner: LockOwner;
  readonly #all = new Set<Lock>();
  /** It may contain locks that have been returned since. */
  #ready = new Fifo<Lock>();
  #readyCount = 0;
  #readyBytes = 0;
  /** The size of the last delivered record, which is the estimate for the next ones. */
  #recordBytes = 1;
  /** All of them came in one response, so that the broker knows which records a crash counts against. */
  readonly #suspects = new Set<Lock>();
  readonly #readySuspects = new Set<Lock>();
  #takesSuspects = true;

  constructor(owner: LockOwner) {
    this.#owner = owner;
  }

  /** The number of further records that the worker can take. It takes none that would have to wait for the rate limit. */
  get free(): number {
    if (this.isPaused) return 0;
    const fitting = this.#readyCount + Math.floor((this.#owner.prefetchBytes - this.#readyBytes) / this.#recordBytes);
    const prefetch = Math.min(this.prefetch, Math.max(fitting, 0));
    return Math.min(this.wanted + prefetch, this.#owner.window?.available ?? Infinity) - this.#readyCount;
  }

  get holdsSuspect(): boolean {
    return this.#suspects.size > 0;
  }

  /** Call it before adding the records of a response. */
  beginResponse(): void {
    this.#takesSuspects = !this.holdsSuspect;
  }

  /** Takes a delivered record. Returns false if the worker has no room for it, and gives it back. */
  add(
    partition: QueuePartition,
    record: ConsumerRecord,
    stateId: string,
    range: messages.client.AcquiredRange,
  ): boolean {
    const { deliveryCount, recordLeaderEpoch, suspect: isSuspect } = range;
    const earlier = partition.locks.get(record.offset);
    // A leader that did not know of the running job has given its record to this worker again. The job continues.
    if (earlier?.stateId === stateId && earlier.recordLeaderEpoch === recordLeaderEpoch) {
      earlier.deliveryCount = deliveryCount;
      this.#extend(earlier, this.#owner.now());
      return true;
    }
    if (earlier !== undefined) this.#lose(earlier, lockLost(earlier, "the group's offsets were reset"));
    const lock: Lock = {
      partition,
      record,
      stateId,
      deliveryCount,
      recordLeaderEpoch,
      isSuspect,
      state: 'ready',
      expiresAt: NEVER,
      renewAt: NEVER,
      renewal: undefined,
    };
    this.#recordBytes = memoryBytesOf(record);
    if (this.free <= 0 || (isSuspect && !this.#takesSuspects)) {
      this.#owner.acknowledge(lock, { type: AckType.return });
      return false;
    }
    this.#extend(lock, this.#owner.now());
    this.#all.add(lock);
    partition.locks.set(record.offset, lock);
    this.#countReady(lock, 1);
    if (isSuspect) for (const suspects of [this.#suspects, this.#readySuspects]) suspects.add(lock);
    else this.#ready.push(lock);
    return true;
  }

  /** Returns the next record to start, if a slot is free. */
  start(maySuspectStart: () => boolean): Lock | undefined {
    if (this.wanted === 0 || this.#readyCount === 0) return undefined;
    const [suspect] = this.#readySuspects;
    let lock = suspect !== undefined && maySuspectStart() ? suspect : this.#ready.shift();
    while (lock !== undefined && lock.state !== 'ready') lock = this.#ready.shift();
    if (lock === undefined) return undefined;
    lock.state = 'running';
    this.#readySuspects.delete(lock);
    this.#countReady(lock, -1);
    this.wanted--;
    this.#owner.window?.admit();
    return lock;
  }

  /** Ends a lock. Without a decision the broker is not notified. */
  settle(lock: Lock, decision: Decision | undefined, done?: Acknowledgement['done']): void {
    this.#forget(lock);
    lock.state = 'settled';
    this.#suspects.delete(lock);
    this.#readySuspects.delete(lock);
    if (decision !== undefined) this.#owner.acknowledge(lock, decision, done);
  }

  /** Wants no more records, and returns those that wait. */
  stop(): void {
    this.wanted = this.prefetch = 0;
    this.returnReady();
  }

  /** Returns the records that wait, which does not count as an attempt. */
  returnReady(): void {
    for (const lock of this.#all) if (lock.state === 'ready') this.settle(lock, { type: AckType.return });
    this.#ready = new Fifo();
  }

  /** Called when a partition's stream or leader has changed. The broker then keeps its locks for seconds only. */
  renewNow({ locks }: QueuePartition): void {
    for (const lock of locks.values()) lock.renewAt = this.checkAt = this.#owner.now();
  }

  /** Renews the locks that are due, and gives up those that have expired. */
  check(): void {
    const now = this.#owner.now();
    if (now < this.checkAt) return;
    const { lockMs, mayRenew } = this.#owner.settings();
    let next = Infinity;
    for (const lock of this.#all) {
      const isDue = lock.renewal === undefined && lock.renewAt <= now + lockMs * RENEW_EARLY;
      // A record that has waited this long is better off with another worker.
      if (isDue && lock.state === 'ready') this.settle(lock, { type: AckType.return });
      else if (now >= lock.expiresAt) this.#lose(lock, lockLost(lock, mayRenew ? NOT_RENEWED : RENEWAL_DISABLED));
      else {
        if (isDue && mayRenew) this.#renew(lock);
        next = Math.min(next, lock.expiresAt, isDue || lock.renewal !== undefined ? Infinity : lock.renewAt);
      }
    }
    this.checkAt = next as Instant;
  }

  #renew(lock: Lock): void {
    const renewal = this.#owner.acknowledge(lock, { type: AckType.renew }, (error, sentAt) => {
      if (lock.renewal !== renewal) return;
      if (error === undefined) this.#extend(lock, sentAt);
      else this.#lose(lock, error);
    });
    lock.renewal = renewal;
  }

  #extend(lock: Lock, from: Instant): void {
    const { lockMs } = this.#owner.settings();
    lock.renewal = undefined;
    lock.expiresAt = instantAfter(from, lockMs);
    lock.renewAt = instantAfter(from, lockMs * RENEW_AFTER);
    if (lock.renewAt < this.checkAt) this.checkAt = lock.renewAt;
  }

  #lose(lock: Lock, error: MoldauError): void {
    if (lock.state === 'ready') return this.settle(lock, undefined);
    this.#forget(lock);
    lock.state = 'lost';
    this.#owner.lost(lock, error);
  }

  #countReady({ record }: Lock, change: 1 | -1): void {
    this.#readyCount += change;
    this.#readyBytes += change * memoryBytesOf(record);
  }

  #forget(lock: Lock): void {
    if (!this.#all.delete(lock)) return;
    if (lock.state === 'ready') this.#countReady(lock, -1);
    lock.partition.locks.delete(lock.record.offset);
    lock.renewal = undefined;
  }
}

const NOT_RENEWED = 'no broker renewed it in time, because none was reachable or the event loop was blocked';
const RENEWAL_DISABLED = 'it has expired, and the group has share.renew.acknowledge.enable=false';

function lockLost({ record: { topic, partition, offset } }: Lock, cause: string): MoldauError {
  const what = `the worker lost the lock of offset ${offset} of ${topic}-${partition}: ${cause}`;
  return new MoldauError('INVALID_RECORD_STATE', what, { hint: 'the record may be delivered again', isLocal: true });
}
