import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import type { Calibration } from '../calibration.ts';
import type { Row } from './row.ts';
import { workloads } from './workloads.ts';

/** Only the ids and their order matter here, and they do not depend on the sizes. */
const KNOWN = workloads({ partitions: 1, minutes: 1 });

/** The contents of the JSON file. `machine` and `calibration` describe the last command; each row also has its own. */
export interface Results {
  readonly machine: string;
  readonly calibration: Calibration;
  readonly rows: readonly Row[];
}

/** Returns no rows if the file is missing or empty, and omits rows without conditions. Aliases become ids. */
export function readRows(file: string): Row[] {
  const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
  if (text.trim() === '') return [];
  const { rows } = JSON.parse(text) as Partial<Results>;
  if (!Array.isArray(rows)) throw new Error('it has no rows');
  return rows
    .filter((row: Partial<Row>) => row.conditions !== undefined)
    .map((row: Row) => ({ ...row, id: KNOWN.find(({ alias }) => alias === row.id)?.id ?? row.id }));
}

/** Adds rows to the file atomically. They replace all earlier rows of their workloads. */
export function addResults(file: string, results: Results): void {
  const kept = readRows(file).filter(({ id }) => !results.rows.some((row) => row.id === id));
  writeFileSync(`${file}.next`, `${JSON.stringify({ ...results, rows: [...kept, ...results.rows] }, undefined, 2)}\n`);
  renameSync(`${file}.next`, file);
}

/** Sorts in run order, with unknown ids last. The rows of one workload keep their order. */
export function inOrder(rows: readonly Row[]): Row[] {
  const key = (row: Row) => {
    const index = KNOWN.findIndex(({ id }) => id === row.id);
    return index < 0 ? KNOWN.length : index;
  };
  return rows.toSorted((a, b) => key(a) - key(b));
}
