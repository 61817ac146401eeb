import { expect, test } from 'vitest';
import { RowVersions } from './row-versions.ts';

/** Each step is an operation and a version, or `t` for a tombstone. Only key 1 exists before the slot. */
function check(id: number, steps: string): RowVersions {
  const versions = new RowVersions({ name: 'items', key: 'id', rows: 1 });
  for (const [op, version] of steps.split(' ')) {
    const change = { op, [op === 'd' ? 'before' : 'after']: { id, version: Number(version) } };
    versions.take({ key: Buffer.from(`{"id":${id}}`), value: op === 't' ? null : Buffer.from(JSON.stringify(change)) });
  }
  return versions;
}

test.each([
  [1, 'r1 u2 d2 t', 0],
  [1, 'u2 r2 u3', 0],
  [1, 'd1 t', 0],
  [1, 'u2', 1],
  [2, 'c1 r1 u2', 1],
])('key %i may have the records %s, which leave %i rows for the snapshot', (id, steps, missing) => {
  expect(check(id, steps).missing).toBe(missing);
});

test.each([
  ['a snapshot row older than an earlier change', 1, 'u2 r1'],
  ['a snapshot row ahead of the stream', 1, 'r2'],
  ['a snapshot row ahead of its insert', 2, 'r1'],
  ['a snapshot row after a delete', 1, 'd1 t r1'],
  ['a second snapshot record', 1, 'r1 u2 r2'],
  ['a lost update', 1, 'r1 u3'],
  ['a lost update before a delete', 1, 'r1 d2'],
  ['a repeated update', 1, 'u2 u2'],
  ['a repeated insert', 2, 'c1 c1'],
  ['a repeated tombstone', 1, 'd1 t t'],
])('the check rejects %s', (_, id, steps) => {
  expect(() => check(id, steps)).toThrow(`items ${id} `);
});
