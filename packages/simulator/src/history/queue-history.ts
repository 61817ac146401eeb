import { isCompacted } from '../checks/compacted-topics.ts';
import { fail } from '../checks/violation.ts';
import { CommittedRecords } from './committed-records.ts';
import { StoredProgress, type Transition } from './stored-progress.ts';

export interface RecordAddress {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

type PartitionAddress = Omit<RecordAddress, 'offset'>;

/** One record that a worker has received. Times are those of the simulation. */
export interface QueueDelivery extends RecordAddress {
  /** Undefined for an offset that compaction has removed from its batch. */
  readonly value: string | undefined;
  readonly broker: string;
  /** When the worker sent the fetch, and so the earliest time of the acquisition. */
  readonly requestedAt: number;
  /** When the worker got the response, and so the latest time of the acquisition. It defaults to `requestedAt`. */
  readonly receivedAt?: number;
}

export interface QueueLetter extends RecordAddress {
  readonly deliveryCount: number;
  /** Undefined if the letter says that the record is not included. */
  readonly value: string | undefined;
}

/** A deposed leader may deliver for this long (Q3). */
const LEASE_MS = 2000;

export const recordKey = ({ topic, partition, offset }: RecordAddress) => `${topic}-${partition}@${offset}`;

const newRecords = ({ topic }: PartitionAddress): CommittedRecords => new CommittedRecords(isCompacted(topic));

/**
 * Compares what the workers of one share group receive and acknowledge with what the cluster commits: the records, the
 * group's state and the dead letters. The group must never be reset.
 */
export class QueueHistory {
  readonly onlyCommitted = { name: 'Q1 a delivered record is committed and not aborted', compared: 0 };
  readonly finishedForCause = { name: 'Q1 Q5 a finished record is accepted, a dead letter or gone', compared: 0 };
  readonly confirmedIsStored = { name: 'Q2 a confirmed acknowledgement is committed', compared: 0 };
  readonly neverAgain = { name: 'Q2 Q3 a confirmed record is not delivered again', compared: 0 };
  readonly oneHolder = { name: 'Q4 a record has one holder', compared: 0 };
  readonly letterForCause = { name: 'Q5 a dead letter is that of a failed record', compared: 0 };
  readonly #deliveryLimit: number;
  readonly #recordsOf: typeof newRecords;
  readonly #partitions = new Map<string, { readonly records: CommittedRecords; readonly progress: StoredProgress }>();
  /** The acknowledgements that workers have sent, whatever became of them. */
  readonly #sent = new Map<string, Set<'accept' | 'reject'>>();
  readonly #confirmed = new Map<string, { readonly broker: string; readonly at: number }>();
  readonly #holders = new Map<string, { readonly receivedAt: number; isStillHeld(broker: string): boolean }>();
  readonly #lettered = new Set<string>();
  /** The records whose committed state is Archiving, or once was. */
  readonly #archived = new Set<string>();

  /** With `recordsOf`, the caller keeps the committed records. */
  constructor(deliveryLimit: number, recordsOf = newRecords) {
    this.#recordsOf = recordsOf;
    this.#deliveryLimit = deliveryLimit;
  }

  get checks(): readonly { readonly name: string; readonly compared: number }[] {
    const { onlyCommitted, finishedForCause, confirmedIsStored, neverAgain, oneHolder, letterForCause } = this;
    return [onlyCommitted, finishedForCause, confirmedIsStored, neverAgain, oneHolder, letterForCause];
  }

  recordsOf(target: PartitionAddress): CommittedRecords {
    return this.#partitionOf(target).records;
  }

  /** `isStillHeld` returns whether the lock of this delivery is certainly valid at the given broker. */
  delivered(delivery: QueueDelivery, isStillHeld: (broker: string) => boolean): void {
    const { offset, broker, requestedAt, receivedAt = requestedAt, value } = delivery;
    const records = this.recordsOf(delivery);
    const key = recordKey(delivery);
    this.onlyCommitted.compared++;
    if (value === undefined ? !records.mayBeSkipped(offset) : value !== records.valueAt(offset))
      fail(this.onlyCommitted, `${broker} delivers ${key}, but the log has no such committed record`);
    const confirmed = this.#confirmed.get(key);
    this.neverAgain.compared++;
    if (confirmed !== undefined && requestedAt > confirmed.at + (broker === confirmed.broker ? 0 : LEASE_MS))
      fail(this.neverAgain, `${broker} delivers ${key}, which ${confirmed.broker} confirmed at ${confirmed.at}`);
    const holder = this.#holders.get(key);
    // A delayed response can bring a lock that had ended before the holder got its own.
    if (holder !== undefined && requestedAt < holder.receivedAt && !isStillHeld(broker)) return;
    this.oneHolder.compared++;
    if (holder?.isStillHeld(broker)) fail(this.oneHolder, `${broker} delivers ${key} while a worker holds it`);
    this.#holders.set(key, { receivedAt, isStillHeld });
  }

  sent(address: RecordAddress, type: 'accept' | 'reject'): void {
    const key = recordKey(address);
    this.#sent.set(key, (this.#sent.get(key) ?? new Set()).add(type));
  }

  /** A broker has confirmed an accept or a reject. */
  confirmed(address: RecordAddress, type: 'accept' | 'reject', broker: string, at: number): void {
    const key = recordKey(address);
    const state = this.#partitionOf(address).progress.stateOf(address.offset);
    this.confirmedIsStored.compared++;
    if (state !== 'finished' && !(state === 'archiving' && type === 'reject'))
      fail(this.confirmedIsStored, `${broker} confirms the ${type} of ${key}, whose committed state is ${state}`);
    if (!this.#confirmed.has(key)) this.#confirmed.set(key, { broker, at });
  }

  /** The coordinator has committed a snapshot or an update. */
  stored(target: PartitionAddress, ...change: Parameters<StoredProgress['apply']>): void {
    for (const transition of this.#partitionOf(target).progress.apply(...change))
      this.#checkTransition({ ...target, offset: transition.offset }, transition);
  }

  /** A dead letter is committed. */
  lettered(letter: QueueLetter): void {
    const { deliveryCount, value } = letter;
    const key = recordKey(letter);
    this.letterForCause.compared++;
    if (!this.#archived.has(key)) fail(this.letterForCause, `${key} has a dead letter, but was never Archiving`);
    if (deliveryCount < this.#deliveryLimit && !this.#sent.get(key)?.has('reject'))
      fail(this.letterForCause, `${key} is a dead letter after ${deliveryCount} deliveries, without a rejection`);
    if (value !== undefined && value !== this.recordsOf(letter).valueAt(letter.offset))
      fail(this.letterForCause, `the dead letter of ${key} has the value of another record`);
    this.#lettered.add(key);
  }

  /** The first offset that the committed state has not finished. */
  firstUnfinished(target: PartitionAddress): number {
    return this.#partitionOf(target).progress.startOffset;
  }

  #checkTransition(address: RecordAddress, { from, to }: Transition): void {
    const key = recordKey(address);
    if (from === 'finished' || to === 'new' || (from === 'archiving' && to !== 'finished'))
      fail(this.neverAgain, `the committed state of ${key} goes back from ${from} to ${to}`);
    if (to === 'archiving') this.#archived.add(key);
    if (to !== 'finished') return;
    this.finishedForCause.compared++;
    if (from === 'archiving') {
      if (!this.#lettered.has(key)) fail(this.finishedForCause, `${key} is finished before its dead letter`);
      return;
    }
    if (!this.recordsOf(address).mayBeSkipped(address.offset) && !this.#sent.get(key)?.has('accept'))
      fail(this.finishedForCause, `${key} is finished, but was not accepted and has no dead letter`);
  }

  #partitionOf({ topic, partition }: PartitionAddress) {
    const label = `${topic}-${partition}`;
    if (!this.#partitions.has(label))
      this.#partitions.set(label, {
        records: this.#recordsOf({ topic, partition }),
        progress: new StoredProgress(),
      });
    return this.#partitions.get(label)!;
  }
}
