import type { Violation } from '../checks/violation.ts';

/** One record sent by a producer. Its value contains `number`, which identifies it when it is read. */
export interface Send {
  /** Unique in the whole history, counted from 0. */
  readonly number: number;
  readonly producer: number;
  readonly partition: number;
  readonly acks: 'all' | 'leader' | 'none';
  /** Whether the producer is idempotent, so that the record must not appear twice. */
  readonly idempotent: boolean;
}

export interface Read {
  readonly consumer: number;
  readonly partition: number;
  readonly offset: number;
  readonly send: Send;
  /** The high watermark in the response that carried the record. */
  readonly highWatermark: number;
}

/** The whole contents of a partition, read independently at the end of a run. */
export interface FinalRead {
  readonly partition: number;
  readonly logStartOffset: number;
  /** In ascending offset order. */
  readonly records: readonly { readonly offset: number; readonly send: Send }[];
}

/**
 * An invariant of what clients observe. Checks run incrementally in linear time and memory, so they also work for
 * millions of records from real processes. Each method returns a description of the violation, if there is one.
 */
export interface HistoryCheck {
  readonly name: string;
  /** The number of comparisons made. A check that compared nothing proves nothing. */
  readonly compared: number;
  sent?(send: Send): string | undefined;
  acknowledged?(send: Send, offset: number): string | undefined;
  /** Called when the producer gets an error which guarantees that the record is never written. */
  rejected?(send: Send): string | undefined;
  read?(read: Read): string | undefined;
  /** Called when a consumer seeks or restarts, so that its next read need not follow its previous one. */
  moved?(consumer: number, partition: number): void;
  finalRead?(contents: FinalRead): string | undefined;
}

/** Passes the operations of clients and their results to every check. A send without a result may or may not appear. */
export class ClientHistory {
  readonly sends: Send[] = [];
  acknowledgedCount = 0;
  readonly #checks: readonly HistoryCheck[];
  readonly #onViolation: (violation: Violation) => void;

  constructor(checks: readonly HistoryCheck[], onViolation: (violation: Violation) => void) {
    this.#checks = checks;
    this.#onViolation = onViolation;
  }

  send(send: Omit<Send, 'number'>): Send {
    const numbered = { ...send, number: this.sends.length };
    this.sends.push(numbered);
    for (const check of this.#checks) this.#report(check, check.sent?.(numbered));
    return numbered;
  }

  /** `offset` is -1 if the broker did not return one. */
  acknowledge(send: Send, offset: number): void {
    this.acknowledgedCount++;
    for (const check of this.#checks) this.#report(check, check.acknowledged?.(send, offset));
  }

  reject(send: Send): void {
    for (const check of this.#checks) this.#report(check, check.rejected?.(send));
  }

  read(read: Read): void {
    for (const check of this.#checks) this.#report(check, check.read?.(read));
  }

  move(consumer: number, partition: number): void {
    for (const check of this.#checks) check.moved?.(consumer, partition);
  }

  finalRead(contents: FinalRead): void {
    for (const check of this.#checks) this.#report(check, check.finalRead?.(contents));
  }

  #report(check: HistoryCheck, problem: string | undefined): void {
    if (problem !== undefined) this.#onViolation({ check: check.name, what: problem });
  }
}
