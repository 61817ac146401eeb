import type { ConsumerRecord } from '@moldau/client';
import type { Postgres } from '../../kit/postgres/postgres.ts';

/** A table with an integer key and a column `version`, which begins at 1 and which each update raises by 1. */
export interface Table {
  /** Also the name of its topic. */
  readonly name: string;
  readonly key: string;
  /** The keys from 1 to this one exist before the slot, with version 1. A deleted key is never used again. */
  readonly rows: number;
  readonly isInsertOnly?: boolean;
}

type Row = Record<string, number>;
interface Change {
  readonly op: 'r' | 'c' | 'u' | 'd';
  readonly before: Row | null;
  readonly after: Row | null;
}

const [ABSENT, AWAITS_TOMBSTONE, DELETED] = [0, -1, -2];
const [SNAPSHOTTED, CHANGED] = [1, 2];
/** The pages of unused keys take no memory. */
const KEYS_MAX = 50_000_000;
const KEYS_PER_QUERY = 200_000;

/** Checks CN3 on the records of one table, in five bytes a row. Deletes need REPLICA IDENTITY FULL. */
export class RowVersions {
  readonly counts = { r: 0, c: 0, u: 0, d: 0, changesAfterSnapshot: 0, snapshotsAfterChange: 0 };
  /** The number of initial rows that have no snapshot record yet, and have not been deleted. */
  missing: number;
  readonly #table: Table;
  readonly #versions = new Int32Array(KEYS_MAX);
  readonly #flags = new Uint8Array(KEYS_MAX);
  #highest: number;

  constructor(table: Table) {
    this.#table = table;
    this.#versions.fill(1, 1, table.rows + 1);
    this.missing = this.#highest = table.rows;
  }

  /** Throws unless the record can follow the earlier records of its key. */
  take({ key, value }: Pick<ConsumerRecord, 'key' | 'value'>): void {
    const id = (JSON.parse(String(key)) as Row)[this.#table.key]!;
    const [last, flags] = [this.#versions[id]!, this.#flags[id]!];
    const change = JSON.parse(String(value)) as Change | null;
    const hasSnapshot = (flags & SNAPSHOTTED) !== 0;
    if (change?.op === 'r' && hasSnapshot) throw new Error(`${this.#table.name} ${id} has two snapshot records`);
    const next = nextVersion(last, change);
    if (next === false) throw new Error(`${this.#table.name} ${id} was at version ${last}, and then came ${value}`);
    this.#versions[id] = next;
    if (change === null) return;
    const { op } = change;
    this.counts[op]++;
    if (hasSnapshot) this.counts.changesAfterSnapshot++;
    else if (id <= this.#table.rows && (op === 'r' || op === 'd')) this.missing--;
    if (op === 'r' && flags === CHANGED) this.counts.snapshotsAfterChange++;
    this.#flags[id] = flags | (op === 'r' ? SNAPSHOTTED : CHANGED);
    this.#highest = Math.max(this.#highest, id);
  }

  /** Throws unless the records have led to exactly the keys and versions of the table. */
  async compare(database: Postgres): Promise<void> {
    const { name, key } = this.#table;
    if (this.missing !== 0) throw new Error(`${this.missing} rows of ${name} have no snapshot record`);
    const highest = Math.max(this.#highest, Number(await database.query(`select max(${key}) from ${name}`)));
    for (let from = 0; from <= highest; from += KEYS_PER_QUERY) {
      const range = `${key} >= ${from} and ${key} < ${from + KEYS_PER_QUERY}`;
      const text = await database.query(`select string_agg(${key} || ',' || version, ',') from ${name} where ${range}`);
      const pairs = JSON.parse(`[${text}]`) as number[];
      const stored = new Int32Array(KEYS_PER_QUERY);
      for (let at = 0; at < pairs.length; at += 2) stored[pairs[at]! - from] = pairs[at + 1]!;
      const read = this.#versions.subarray(from);
      const wrong = stored.findIndex((version, at) => version !== (read[at] === DELETED ? ABSENT : read[at]));
      if (wrong >= 0)
        throw new Error(`${name} ${from + wrong} has version ${stored[wrong]}, but its records end at ${read[wrong]}`);
    }
  }
}

function nextVersion(last: number, change: Change | null): number | false {
  if (change === null) return last === AWAITS_TOMBSTONE && DELETED;
  if (change.op === 'c' ? last !== ABSENT : last <= ABSENT) return false;
  if (change.op === 'd') return change.before?.version === last && AWAITS_TOMBSTONE;
  const expected = change.op === 'r' ? last : last + 1;
  return change.after?.version === expected && expected;
}
