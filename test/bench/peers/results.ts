import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import type { Calibration } from '../calibration.ts';
import type { Row } from './row.ts';

/** The contents of the JSON file. `machine` and `calibration` describe the last command; each row also has its own. */
export interface Results {
  readonly machine: string;
  readonly calibration: Calibration;
  readonly rows: readonly Row[];
}

/** Returns no rows if the file is missing or empty, and omits rows without conditions. */
export function readRows(file: string): Row[] {
  const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
  if (text.trim() === '') return [];
  const { rows } = JSON.parse(text) as Partial<Results>;
  if (!Array.isArray(rows)) throw new Error('it has no rows');
  return rows.filter((row: Partial<Row>) => row.conditions !== undefined);
}

/** Adds rows to the file atomically. They replace all earlier rows of their workloads. */
export function addResults(file: string, results: Results): void {
  const kept = readRows(file).filter(({ id }) => !results.rows.some((row) => row.id === id));
  writeFileSync(`${file}.next`, `${JSON.stringify({ ...results, rows: [...kept, ...results.rows] }, undefined, 2)}\n`);
  renameSync(`${file}.next`, file);
}

/** Sorts as W1, W2, … W14, C1, …, growth. The rows of one workload keep their order. */
export function inOrder(rows: readonly Row[]): Row[] {
  const key = ({ id }: Row) => id.replace(/^W/, 'A');
  return rows.toSorted((a, b) => key(a).localeCompare(key(b), 'en', { numeric: true }));
}
