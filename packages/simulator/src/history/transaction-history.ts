import { maxOf } from '@moldau/core';
import { fail } from '../checks/violation.ts';
import type { Outcome } from '../client/transaction/transactional-writer.ts';

/** One transaction of a producer that processes numbered inputs. */
export interface Attempt {
  readonly transactionalId: string;
  /** The inputs are [from, to). The transaction commits `to` as the group's offset. */
  readonly from: number;
  readonly to: number;
  /** The identifying numbers that `write` gave to its records. */
  readonly records: number[];
  /** The result that the producer saw, or undefined while it has none. */
  outcome: Outcome | undefined;
}

/** For each partition, the numbers of the committed records in log order. */
export type Counted = readonly (readonly number[])[];

/**
 * The transactions of all producers and their results. Each transaction writes the results of some inputs and commits
 * the input position in a group, so each input must take effect exactly once under any fault.
 */
export class TransactionHistory {
  readonly #whole = { name: 'X1 a transaction counts whole or not at all', compared: 0 };
  readonly #asReported = { name: 'X3 a transaction ends as its producer was told', compared: 0 };
  readonly #withOffsets = { name: 'X9 offsets count with their transaction', compared: 0 };
  readonly #once = { name: 'X10 each input counts once', compared: 0 };
  readonly #attempts = new Map<string, Attempt[]>();
  /** The transaction of each record, by record number. */
  readonly #writers: Attempt[] = [];

  get checks(): readonly { readonly name: string; readonly compared: number }[] {
    return [this.#whole, this.#asReported, this.#withOffsets, this.#once];
  }

  begin(transactionalId: string, from: number, to: number): Attempt {
    const attempt = { transactionalId, from, to, records: [], outcome: undefined };
    this.#attempts.set(transactionalId, [...this.#of(transactionalId), attempt]);
    return attempt;
  }

  /** Adds a record to the transaction and returns its number. */
  write(attempt: Attempt): number {
    const number = this.#writers.push(attempt) - 1;
    attempt.records.push(number);
    return number;
  }

  /** Returns the transaction that wrote the record. */
  writerOf(number: number): Attempt | undefined {
    return this.#writers[number];
  }

  /** Returns the lowest offset that an OffsetFetch may return. Call it before sending the request. */
  floor(transactionalId: string): number {
    const committed = this.#of(transactionalId).filter(({ outcome }) => outcome === 'committed');
    return maxOf(
      committed.map(({ to }) => to),
      0,
    );
  }

  /** Checks the result of an OffsetFetch with `requireStable`. */
  fetched(transactionalId: string, offset: number, floor: number): void {
    this.#withOffsets.compared++;
    const mayCount = this.#of(transactionalId).some(({ to, outcome }) => to === offset && outcome !== 'aborted');
    if (offset < floor || (offset > 0 && !mayCount))
      fail(this.#withOffsets.name, `${transactionalId} fetched offset ${offset} after ${floor} was committed`);
  }

  /** Checks the committed records of the topic and the committed offsets of the groups at the end of a run. */
  check(counted: Counted, offsets: ReadonlyMap<string, number>): void {
    for (const [partition, numbers] of counted.entries()) this.#areInOrder(partition, numbers);
    const there = new Set(counted.flat());
    for (const [transactionalId, offset] of offsets) {
      let next = 0;
      for (const attempt of this.#of(transactionalId)) {
        if (!this.#isCommitted(attempt, there)) continue;
        this.#once.compared++;
        if (attempt.from !== next)
          fail(
            this.#once.name,
            `${describe(attempt)} is committed, but the results before it end at input ${next - 1}`,
          );
        next = attempt.to;
      }
      if (offset !== next)
        fail(
          this.#withOffsets.name,
          `${transactionalId} has the committed offset ${offset}, but results up to input ${next - 1}`,
        );
    }
  }

  #of(transactionalId: string): readonly Attempt[] {
    return this.#attempts.get(transactionalId) ?? [];
  }

  #areInOrder(partition: number, numbers: readonly number[]): void {
    const last = new Map<string, number>();
    for (const number of numbers) {
      const attempt = this.#writers[number]!;
      const before = last.get(attempt.transactionalId) ?? -1;
      if (number <= before)
        fail(this.#once.name, `record ${number} of ${describe(attempt)} follows ${before} in partition ${partition}`);
      last.set(attempt.transactionalId, number);
    }
  }

  #isCommitted(attempt: Attempt, there: ReadonlySet<number>): boolean {
    const { records, outcome } = attempt;
    const found = records.filter((number) => there.has(number)).length;
    this.#whole.compared++;
    if (found > 0 && found < records.length)
      fail(this.#whole.name, `only ${found} of ${records.length} records of ${describe(attempt)} are committed`);
    this.#asReported.compared++;
    if (outcome === 'committed' && found === 0)
      fail(this.#asReported.name, `${describe(attempt)} was reported as committed but is missing`);
    if (outcome === 'aborted' && found > 0)
      fail(this.#asReported.name, `${describe(attempt)} was reported as aborted but is visible`);
    return found > 0;
  }
}

function describe({ transactionalId, from, to }: Attempt): string {
  return `the transaction of ${transactionalId} over inputs ${from} to ${to - 1}`;
}
