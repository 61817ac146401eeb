import type { RedrivePlan } from '@moldau/operations';
import type { DecodedRecord } from '@moldau/records';
import { failIncomplete, failUnshown } from '../checks/procedure-checks.ts';
import { valueText } from './committed-records.ts';

type Content = Pick<DecodedRecord, 'key' | 'value' | 'headers'>;

/** The letters of one failed record. A broker may write its letter twice, and the copies look alike. */
interface Failure {
  readonly letters: { readonly partition: number; readonly offset: number }[];
  copies: number;
  /** How many of its letters are marked as sent. */
  marked: number;
}

/** By partition, the letters that one execution may send. */
export interface Execution {
  readonly from: readonly number[];
  to: readonly number[];
}

/** Compares the committed dead letters with their committed copies, and with the committed progress of the redrive. */
export class RedriveHistory {
  /** By partition, the highest offset that the redrive's group has ever committed. */
  readonly marks: number[];
  /** By partition and offset. A letter without its record has no entry, because a redrive skips it. */
  readonly #letters: (Failure | undefined)[][];
  readonly #failures = new Map<string, Failure>();
  readonly #executions: Execution[] = [];

  constructor(partitions: number) {
    this.marks = Array.from({ length: partitions }, () => 0);
    this.#letters = this.marks.map(() => []);
  }

  /** By partition, the end of the committed letters. */
  get ends(): number[] {
    return this.#letters.map(({ length }) => length);
  }

  lettered(partition: number, letter: Content): void {
    const letters = this.#letters[partition]!;
    if (letter.key === null && letter.value === null) return void letters.push(undefined);
    const failure = this.#failures.get(identityOf(letter)) ?? { letters: [], copies: 0, marked: 0 };
    this.#failures.set(identityOf(letter), failure);
    failure.letters.push({ partition, offset: letters.length });
    letters.push(failure);
  }

  /** Only an execution that fails or is killed leaves letters that it has sent to the next one. */
  copied(copy: Content): void {
    const failure = this.#failures.get(identityOf(copy));
    const allowed = (failure?.letters ?? []).flatMap(({ partition, offset }) =>
      this.#executions.filter(({ from, to }) => from[partition]! <= offset && offset < to[partition]!),
    );
    if (allowed.length === 0) failUnshown(`a redrive has sent ${originOf(copy)}, whose letter no plan had`);
    if (++failure!.copies > allowed.length)
      failIncomplete(
        `the letter of ${originOf(copy)} is sent back ${failure!.copies} times, although ${allowed.length} executions had reason to send it`,
      );
  }

  marked(partition: number, offset: number): void {
    for (; this.marks[partition]! < offset; this.marks[partition]!++) {
      const failure = this.#letters[partition]![this.marks[partition]!];
      if (failure !== undefined && ++failure.marked > failure.copies)
        failIncomplete(
          `the dead letter at offset ${this.marks[partition]} of partition ${partition} is marked as sent, but was not`,
        );
    }
  }

  /** `from` is a copy of `marks` from before the plan was made. */
  begin(from: readonly number[], plan: RedrivePlan): Execution {
    const execution = { from, to: plan.pending.to };
    this.#executions.push(execution);
    return execution;
  }

  /** An execution has ended without an error. `before` is a copy of `marks` from its beginning. */
  ended(execution: Execution, plan: RedrivePlan, before: readonly number[], isInterrupted: boolean): void {
    const { marks } = this;
    const left = execution.to.findIndex((to, partition) => marks[partition]! < to);
    if (left >= 0 && !isInterrupted)
      failIncomplete(`a redrive up to offset ${execution.to[left]} of partition ${left} succeeds at ${marks[left]}`);
    const done = marks.reduce((sum, mark, partition) => sum + mark - before[partition]!, 0);
    const shown = plan.destinations.values().reduce((sum, { records }) => sum + records, 0);
    if (done > shown) failUnshown(`a redrive has handled ${done} letters, but its plan had ${shown}`);
    execution.to = [...marks];
  }
}

function originOf({ headers }: Content): string {
  const header = (name: string) => headers.find(([each]) => each === `__dlq.errors.${name}`)?.[1];
  return `${header('topic')}-${header('partition')}@${header('offset')}`;
}

function identityOf(record: Content): string {
  return `${originOf(record)} ${valueText(record.key)} ${valueText(record.value)}`;
}
