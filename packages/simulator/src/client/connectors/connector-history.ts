import type { SinkBatch } from '@moldau/connectors/internal';
import { fail } from '../../checks/violation.ts';
import type { CommittedRecord } from '../../history/committed-records.ts';
import { VALUES } from './connector-names.ts';
import type { Row } from './simulated-sink.ts';
import type { Change } from './simulated-source.ts';

/** The record of a change or of a position. */
export interface Logged {
  readonly status: Pick<CommittedRecord, 'offset' | 'visibility'>;
  readonly position: number;
  /** The producer's id and epoch. Each transaction has its own epoch. */
  readonly transaction: string;
}

const check = (name: string) => ({ name, compared: 0 });
const isVisible = ({ status }: Logged) => status.visibility === 'visible';

/** Returns the checks that the histories of all partitions share. */
export const connectorChecks = () => ({
  together: check('CN1 records and their position are committed together'),
  confirmed: check('CN2 only a committed position is confirmed'),
  once: check('CN3 each change is committed once and in order'),
  stored: check('CN4 a sink has exactly the rows below its offset'),
  letters: check('CN4 a rejected record is a dead letter before the offset passes it'),
  group: check("CN4 the group's offset never passes the stored one"),
});

/** Follows the changes of one partition from the source, through the committed batches, into the sink. */
export class ConnectorHistory {
  /** The records of the changes and of the positions, including those of open and aborted transactions. */
  readonly records: Logged[] = [];
  readonly positions: Logged[] = [];
  readonly #checks: ReturnType<typeof connectorChecks>;
  readonly #partition: number;
  readonly #changes: readonly Change[];
  /** For each confirmation, the records of that position or a later one that existed then. */
  readonly #confirmations: { readonly position: number; readonly covering: readonly Logged[] }[] = [];
  /** The positions of the changes that have a dead letter. */
  readonly #letters = new Set<number>();
  readonly #rows: string[] = [];
  #lastVisible = 0;
  #storedOffset = 0;
  #groupOffset = 0;

  /** `changes` has all that the source will ever have. */
  constructor(checks: ReturnType<typeof connectorChecks>, partition: number, changes: readonly Change[]) {
    this.#checks = checks;
    this.#partition = partition;
    this.#changes = changes;
  }

  get waitsFor(): string | undefined {
    const name = `partition ${this.#partition} of the connectors`;
    const position = this.positions.findLast(isVisible)?.position ?? 0;
    if (position < this.#changes.length) return `${name} has the position ${position} of ${this.#changes.length}`;
    if ([...this.records, ...this.positions].some(({ status }) => status.visibility === 'open transaction'))
      return `${name} has an open transaction`;
    const last = this.records.findLast(isVisible)?.status.offset ?? -1;
    if (this.#groupOffset > last) return undefined;
    return `${name} has a record at ${last}, but the sink is at ${this.#storedOffset} and its group at ${this.#groupOffset}`;
  }

  becameVisible({ position }: Logged): void {
    const expected = this.#nextCaptured;
    this.#expect('once', position === expected, `change ${position} follows change ${this.#lastVisible}`);
    this.#lastVisible = position;
  }

  /** The markers of its transaction may not be written yet, so it is checked again at the end. */
  confirmed(position: number): void {
    const covering = this.positions.filter((each) => each.position >= position && each.status.visibility !== 'never');
    this.#expect('confirmed', covering.length > 0, `position ${position} is confirmed before it is written`);
    this.#confirmations.push({ position, covering });
  }

  deadLetter(position: number): void {
    this.#expect('letters', !this.#isValid(position), `the valid change ${position} is a dead letter`);
    this.#letters.add(position);
  }

  stored({ records, from, next }: SinkBatch<Row>): void {
    const range = `the write from offset ${from} to ${next}`;
    this.#expect('stored', from === this.#storedOffset && next >= from, `${range} follows ${this.#storedOffset}`);
    const passed = this.records
      .filter(({ status }) => from <= status.offset && status.offset < next && status.visibility !== 'never')
      .map(({ position }) => position);
    const [rows, expected] = [
      records.map(({ key }) => key).join(),
      passed.filter((each) => this.#isValid(each)).join(),
    ];
    this.#expect('stored', rows === expected, `${range} has the changes [${rows}] instead of [${expected}]`);
    for (const position of passed.filter((each) => !this.#isValid(each)))
      this.#expect('letters', this.#letters.has(position), `${range} passes change ${position}, which has no letter`);
    this.#storedOffset = next;
    for (const { key } of records) this.#rows.push(key);
  }

  /** Markers and aborted records need no write, so the group may pass those. */
  groupCommitted(offset: number): void {
    const passed = this.records.filter(({ status }) => this.#storedOffset <= status.offset && status.offset < offset);
    this.#expect('group', !passed.some(isVisible), `the group is at ${offset}, and the sink at ${this.#storedOffset}`);
    // Over Kafka's protocol, a delayed commit may lower the offset.
    this.#groupOffset = Math.max(this.#groupOffset, offset);
  }

  /** Called when no transaction is open. */
  checkAtRest(): void {
    this.#expect('once', this.#nextCaptured === 0, `change ${this.#nextCaptured} is missing`);
    const [records, positions] = [this.records.filter(isVisible), this.positions.filter(isVisible)];
    for (const { position, transaction } of records) {
      const other = positions.find((each) => each.position >= position)?.transaction;
      this.#expect(
        'together',
        other === transaction,
        `${transaction} has change ${position}, and ${other} its position`,
      );
    }
    for (const { position, covering } of this.#confirmations)
      this.#expect('confirmed', covering.some(isVisible), `position ${position} was confirmed and then aborted`);
    const valid = records.map(({ position }) => position).filter((position) => this.#isValid(position));
    this.#expect('stored', this.#rows.join() === valid.join(), `the sink has [${this.#rows}] instead of [${valid}]`);
  }

  /** The position of the next change that has a record, or 0 after the last. */
  get #nextCaptured(): number {
    return this.#changes.findIndex((change, index) => index >= this.#lastVisible && change !== undefined) + 1;
  }

  #isValid(position: number): boolean {
    return this.#changes[position - 1] === VALUES.valid;
  }

  #expect(name: keyof ReturnType<typeof connectorChecks>, holds: boolean, otherwise: string): void {
    this.#checks[name].compared++;
    if (!holds) fail(this.#checks[name], `in partition ${this.#partition}, ${otherwise}`);
  }
}
