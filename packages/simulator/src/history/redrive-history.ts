import type { RedrivePlan } from '@moldau/client';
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

/** One run of the command. Each list has the offsets of each partition. */
export interface Execution {
  /** The letters that the operator has selected. If the execution ends without an error, only those that it has marked. */
  readonly selected: readonly Set<number>[];
  /** The letters that have been marked ever since it began to plan: those below `from`, and those in `listed`. */
  readonly from: readonly number[];
  readonly listed: ReadonlySet<number>[];
}

/** Compares the committed dead letters with their committed copies, and with the committed progress of the redrive. */
export class RedriveHistory {
  /** By partition, the highest offset that the redrive's group has ever committed. */
  readonly marks: number[];
  /** By partition and offset. A letter without its record has no entry, because a redrive skips it. */
  readonly #letters: (Failure | undefined)[][];
  /** By partition, the later letters that the metadata of the last commit lists as sent. */
  readonly #listed: ReadonlySet<number>[];
  /** By partition, the letters that have ever been marked. */
  readonly #everMarked: Set<number>[];
  #latest: Execution | undefined;
  readonly #failures = new Map<string, Failure>();
  readonly #executions: Execution[] = [];

  constructor(partitions: number) {
    this.marks = Array.from({ length: partitions }, () => 0);
    this.#letters = this.marks.map(() => []);
    this.#listed = this.marks.map(() => new Set());
    this.#everMarked = this.marks.map(() => new Set());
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
      this.#executions.filter(
        (execution) => execution.selected[partition]!.has(offset) && !wasMarked(execution, partition, offset),
      ),
    );
    if (allowed.length === 0) failUnshown(`a redrive has sent ${originOf(copy)}, whose letter no plan had`);
    if (++failure!.copies > allowed.length)
      failIncomplete(
        `the letter of ${originOf(copy)} is sent back ${failure!.copies} times, although ${allowed.length} executions had reason to send it`,
      );
  }

  marked(partition: number, offset: number, metadata: string): void {
    for (; this.marks[partition]! < offset; this.marks[partition]!++) this.#mark(partition, this.marks[partition]!);
    const listed = listedIn(metadata);
    for (const each of listed) this.#mark(partition, each);
    this.#listed[partition] = listed;
    // A coordinator of version 0.1.0 drops the metadata, and the redrive may be killed before it has restored it.
    const latest = this.#latest?.listed;
    if (latest) latest[partition] = new Set([...latest[partition]!].filter((each) => this.#isMarked(partition, each)));
  }

  /** Call it before the plan is made. */
  planning(): Execution {
    this.#latest = { selected: this.marks.map(() => new Set()), from: [...this.marks], listed: [...this.#listed] };
    return this.#latest;
  }

  begin(execution: Execution, plan: RedrivePlan): void {
    const selected = execution.selected.reduce((sum, { size }) => sum + size, 0);
    const shown = plan.destinations.reduce((sum, { records }) => sum + records, 0);
    if (selected !== shown) failUnshown(`a redrive has selected ${selected} letters, but its plan has ${shown}`);
    this.#executions.push(execution);
  }

  /** An execution has ended without an error. */
  ended({ selected }: Execution, isInterrupted: boolean): void {
    for (const [partition, offsets] of selected.entries())
      for (const offset of offsets) {
        if (this.#isMarked(partition, offset)) continue;
        if (!isInterrupted) failIncomplete(`a redrive succeeds without offset ${offset} of partition ${partition}`);
        if (!this.#everMarked[partition]!.has(offset)) offsets.delete(offset);
      }
  }

  #isMarked(partition: number, offset: number): boolean {
    return offset < this.marks[partition]! || this.#listed[partition]!.has(offset);
  }

  #mark(partition: number, offset: number): void {
    if (this.#everMarked[partition]!.has(offset)) return;
    this.#everMarked[partition]!.add(offset);
    const letter = `the dead letter at offset ${offset} of partition ${partition}`;
    const failure = this.#letters[partition]![offset];
    if (failure !== undefined && ++failure.marked > failure.copies)
      failIncomplete(`${letter} is marked as sent, but was not`);
    if (!this.#executions.some(({ selected }) => selected[partition]!.has(offset)))
      failUnshown(`${letter} is marked as sent, but no plan had it`);
  }
}

function wasMarked({ from, listed }: Execution, partition: number, offset: number): boolean {
  return offset < from[partition]! || listed[partition]!.has(offset);
}

/** From the committed offset on, the numbers of the metadata count, in turn, the offsets that stay and those that are sent. */
function listedIn(metadata: string): Set<number> {
  const listed = new Set<number>();
  const [, , , committed, counts = ''] = metadata.split(':');
  let offset = Number(committed);
  for (const [index, count] of (counts.match(/\d+/g) ?? []).entries())
    for (let left = Number(count); left > 0; left--, offset++) if (index % 2 === 1) listed.add(offset);
  return listed;
}

function originOf({ headers }: Content): string {
  const header = (name: string) => headers.find(([each]) => each === `__dlq.errors.${name}`)?.[1];
  return `${header('topic')}-${header('partition')}@${header('offset')}`;
}

function identityOf(record: Content): string {
  return `${originOf(record)} ${valueText(record.key)} ${valueText(record.value)}`;
}
