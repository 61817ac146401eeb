import { ViolationError } from '../checks/violation.ts';

/** One record that a worker has received. Times are those of the simulation. */
export interface QueueDelivery {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  /** Undefined for an offset that compaction has removed from its batch. */
  readonly value: string | undefined;
  readonly broker: string;
  /** When the worker sent the fetch, and so the earliest time of the acquisition. */
  readonly requestedAt: number;
}

export interface QueueLetter {
  readonly key: string;
  readonly deliveryCount: number;
  /** Undefined if the letter says that the record is not included. */
  readonly value: string | undefined;
}

/** A partition at the end of a run. */
export interface QueueContents {
  readonly topic: string;
  readonly partition: number;
  /** The first offset that the group has not finished. */
  readonly finishedTo: number;
  /** The value of each committed record, by offset. */
  readonly committed: ReadonlyMap<number, string>;
  /** The offsets that neither retention nor compaction can have removed from any replica. */
  readonly lasting: readonly number[];
  /** Whether `committed` has every record that was ever committed. */
  readonly isComplete: boolean;
}

/** A deposed leader may deliver for this long (Q3). */
const LEASE_MS = 2000;

export const recordKey = ({ topic, partition, offset }: Pick<QueueDelivery, 'topic' | 'partition' | 'offset'>) =>
  `${topic}-${partition}@${offset}`;

/** What the workers of one share group have received and acknowledged, and the checks on it. */
export class QueueHistory {
  readonly neverAgain = { name: 'Q2 Q3 a confirmed record is not delivered again', compared: 0 };
  readonly oneHolder = { name: 'Q4 a record has one holder', compared: 0 };
  readonly allFinished = { name: 'Q1 Q5 Q7 every record is accepted or a dead letter', compared: 0 };
  readonly #deliveryLimit: number;
  readonly #values = new Map<string, string>();
  /** The acknowledgements that workers have sent, whatever became of them. */
  readonly #sent = new Map<string, Set<'accept' | 'reject'>>();
  readonly #confirmed = new Map<string, { readonly broker: string; readonly at: number }>();
  readonly #holders = new Map<string, (broker: string) => boolean>();

  constructor(deliveryLimit: number) {
    this.#deliveryLimit = deliveryLimit;
  }

  get checks(): readonly { readonly name: string; readonly compared: number }[] {
    return [this.neverAgain, this.oneHolder, this.allFinished];
  }

  /** `isStillHeld` returns whether the lock of this delivery is certainly valid at the given broker. */
  delivered(delivery: QueueDelivery, isStillHeld: (broker: string) => boolean): void {
    const { broker, requestedAt, value } = delivery;
    const key = recordKey(delivery);
    const confirmed = this.#confirmed.get(key);
    this.neverAgain.compared++;
    if (confirmed !== undefined && requestedAt > confirmed.at + (broker === confirmed.broker ? 0 : LEASE_MS))
      fail(this.neverAgain, `${broker} delivers ${key}, which ${confirmed.broker} confirmed at ${confirmed.at}`);
    this.oneHolder.compared++;
    if (this.#holders.get(key)?.(broker)) fail(this.oneHolder, `${broker} delivers ${key} while a worker holds it`);
    this.#holders.set(key, isStillHeld);
    if (value === undefined) return;
    if ((this.#values.get(key) ?? value) !== value) fail(this.allFinished, `${key} is delivered with two values`);
    this.#values.set(key, value);
  }

  sent(key: string, type: 'accept' | 'reject'): void {
    this.#sent.set(key, (this.#sent.get(key) ?? new Set()).add(type));
  }

  /** A broker has confirmed an accept or a reject. */
  confirmed(key: string, broker: string, at: number): void {
    if (!this.#confirmed.has(key)) this.#confirmed.set(key, { broker, at });
  }

  checkAtRest(partitions: readonly QueueContents[], letters: readonly QueueLetter[]): void {
    const lettered = new Set(letters.map(({ key }) => key));
    for (const { topic, partition, finishedTo, committed, lasting, isComplete } of partitions) {
      for (const offset of lasting.filter((each) => each < finishedTo)) {
        const key = recordKey({ topic, partition, offset });
        this.allFinished.compared++;
        if (!this.#sent.get(key)?.has('accept') && !lettered.has(key))
          fail(this.allFinished, `${key} is finished, but was not accepted and has no dead letter`);
      }
      for (const [key, value] of this.#values) {
        if (!key.startsWith(`${topic}-${partition}@`)) continue;
        const logged = committed.get(Number(key.split('@')[1]));
        if (logged !== value && (logged !== undefined || isComplete))
          fail(this.allFinished, `${key} was delivered, but the log has no such committed record`);
      }
    }
    for (const { key, deliveryCount, value } of letters) {
      if (deliveryCount < this.#deliveryLimit && !this.#sent.get(key)?.has('reject'))
        fail(this.allFinished, `${key} is a dead letter after ${deliveryCount} deliveries, without a rejection`);
      if (value !== undefined && value !== (this.#values.get(key) ?? value))
        fail(this.allFinished, `the dead letter of ${key} has the value of another record`);
    }
  }
}

export function fail({ name }: { readonly name: string }, what: string): never {
  throw new ViolationError({ check: name, what });
}
