import { maxOf } from '@moldau/core';
import { ViolationError } from '../checks/violation.ts';
import type { Outcome } from '../client/transaction/transactional-writer.ts';

/** One transaction of a user who works off numbered inputs. */
export interface Attempt {
  readonly transactionalId: string;
  /** The first input, and the one after the last: there the group goes on. */
  readonly from: number;
  readonly to: number;
  /** Numbers of its records. */
  readonly records: number[];
  /** As its producer was told; undefined while it was told nothing. */
  outcome: Outcome | undefined;
}

/** By partition: numbers of the records that count, as they stand in the log. */
export type Counted = readonly (readonly number[])[];

/**
 * What transactional producers did and were told. Each works off its inputs: a transaction writes the results of some, and
 * commits in a group how far it has come. So whatever fails, each input counts once.
 */
export class TransactionHistory {
  readonly #whole = { name: 'X1 a transaction counts whole or not at all', compared: 0 };
  readonly #asTold = { name: 'X3 a transaction ends as its producer was told', compared: 0 };
  readonly #withOffsets = { name: 'X9 offsets count with their transaction', compared: 0 };
  readonly #once = { name: 'X10 each input counts once', compared: 0 };
  readonly #attempts = new Map<string, Attempt[]>();
  /** By number of the record. */
  readonly #writers: Attempt[] = [];

  get checks(): readonly { readonly name: string; readonly compared: number }[] {
    return [this.#whole, this.#asTold, this.#withOffsets, this.#once];
  }

  begin(transactionalId: string, from: number, to: number): Attempt {
    const attempt = { transactionalId, from, to, records: [], outcome: undefined };
    this.#attempts.set(transactionalId, [...this.#of(transactionalId), attempt]);
    return attempt;
  }

  /** Answers the number of the record. */
  write(attempt: Attempt): number {
    const number = this.#writers.push(attempt) - 1;
    attempt.records.push(number);
    return number;
  }

  /** Whose record it is. */
  writerOf(number: number): Attempt | undefined {
    return this.#writers[number];
  }

  /** Ask before the offset of a group is fetched: what was committed by then has to count. */
  floor(transactionalId: string): number {
    const committed = this.#of(transactionalId).filter(({ outcome }) => outcome === 'committed');
    return maxOf(
      committed.map(({ to }) => to),
      0,
    );
  }

  /** Where a group goes on, as told by a coordinator that waits for open transactions. */
  fetched(transactionalId: string, offset: number, floor: number): void {
    this.#withOffsets.compared++;
    const mayCount = this.#of(transactionalId).some(({ to, outcome }) => to === offset && outcome !== 'aborted');
    if (offset < floor || (offset > 0 && !mayCount))
      fail(this.#withOffsets.name, `${transactionalId} was told offset ${offset}, after ${floor} was committed`);
  }

  /** At rest: what counts in the topic, and where each group goes on. */
  judge(counted: Counted, offsets: ReadonlyMap<string, number>): void {
    for (const [partition, numbers] of counted.entries()) this.#areInOrder(partition, numbers);
    const there = new Set(counted.flat());
    for (const [transactionalId, offset] of offsets) {
      let next = 0;
      for (const attempt of this.#of(transactionalId)) {
        if (!this.#counts(attempt, there)) continue;
        this.#once.compared++;
        if (attempt.from !== next)
          fail(this.#once.name, `${describe(attempt)} counts, where results up to input ${next - 1} are there`);
        next = attempt.to;
      }
      if (offset !== next)
        fail(this.#withOffsets.name, `${transactionalId} goes on at ${offset}, and has results up to ${next - 1}`);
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

  #counts(attempt: Attempt, there: ReadonlySet<number>): boolean {
    const { records, outcome } = attempt;
    const found = records.filter((number) => there.has(number)).length;
    this.#whole.compared++;
    if (found > 0 && found < records.length)
      fail(this.#whole.name, `of ${describe(attempt)} ${found} of ${records.length} records count`);
    this.#asTold.compared++;
    if (outcome === 'committed' && found === 0) fail(this.#asTold.name, `${describe(attempt)} is committed, and gone`);
    if (outcome === 'aborted' && found > 0) fail(this.#asTold.name, `${describe(attempt)} is aborted, and counts`);
    return found > 0;
  }
}

function describe({ transactionalId, from, to }: Attempt): string {
  return `the transaction of ${transactionalId} over inputs ${from} to ${to - 1}`;
}

function fail(check: string, what: string): never {
  throw new ViolationError({ check, what });
}
