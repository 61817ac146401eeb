import { mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { isCurrent, serverProgram } from './server-program.ts';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'moldau-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

/** Writes a file whose modification time is the given second. */
function file(name: string, second: number, text = ''): string {
  const path = join(directory, name);
  writeFileSync(path, text);
  utimesSync(path, second, second);
  return path;
}

test('a bundle is current until one of its sources is newer or deleted', () => {
  const source = file('source.ts', 10);
  const bundle = pathToFileURL(file('main.js', 20));
  expect(isCurrent(bundle)).toBe(false); // its sources are unknown

  file('inputs.json', 20, '["source.ts"]');
  expect(isCurrent(bundle)).toBe(true);
  utimesSync(source, 21, 21);
  expect(isCurrent(bundle)).toBe(false);
  utimesSync(source, 20, 20);
  expect(isCurrent(bundle)).toBe(true);
  rmSync(source);
  expect(isCurrent(bundle)).toBe(false);
});

test('the server bundle is Latin-1, because one other character doubles the memory that V8 uses for its source', () => {
  const program = serverProgram();
  expect(program.pathname).toMatch(/dist\/main\.js$/);
  const lines = readFileSync(program, 'utf8').split('\n');
  expect(lines.filter((line) => /[\u0100-\uffff]/.test(line))).toEqual([]);
});
