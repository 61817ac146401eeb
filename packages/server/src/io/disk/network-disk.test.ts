import { tmpdir } from 'node:os';
import { expect, test } from 'vitest';
import { networkFileSystemOf } from './network-disk.ts';

test.each([
  [0x6969, 'NFS'],
  [0xff534d42, 'SMB'],
  [0xff534d42 | 0, 'SMB'], // where numbers have 32 bits
  [0xef53, undefined],
])('a file system of type %i is detected as %s', async (type, name) => {
  expect(await networkFileSystemOf('/data', (async () => ({ type })) as never)).toBe(name);
});

test('a local directory is not on a network file system', async () => {
  expect(await networkFileSystemOf(tmpdir())).toBeUndefined();
});
