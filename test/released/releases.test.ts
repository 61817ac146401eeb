import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { RELEASES } from '../kit/clusters/releases.ts';

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

test('the manual lists every release and this version, and each format has an archive', () => {
  const { version } = JSON.parse(read('package.json')) as { version: string };
  const rows = [...read('docs/operations/upgrades.md').matchAll(/^\| ([\d.]+) \| ([^|]+) \| (\d+) \|/gm)];
  expect(Object.fromEntries(rows.slice(0, -1).map(([, , commit, format]) => [format, commit]))).toEqual(RELEASES);
  expect(rows.at(-1)![1]).toBe(version);
  expect(readdirSync(import.meta.dirname)).toEqual(
    expect.arrayContaining(rows.map(([, , , format]) => `format-${format}.tar.gz`)),
  );
});
