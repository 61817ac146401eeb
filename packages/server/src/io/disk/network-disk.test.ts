import { tmpdir } from 'node:os';
import { expect, test } from 'vitest';
import { networkFileSystemOf } from './network-disk.ts';

test.each([
  [0x6969, 'NFS'],
  [0xff534d42, 'SMB'],
  [0xff534d42 | 0, 'SMB'], // where numbers have 32 bits
  [0xef53, undefined],
])('a file system of type %i is reached by %s', async (type, name) => {
  expect(await networkFileSystemOf('/data', (async () => ({ type })) as never)).toBe(name);
});

test('what is stored here is on a disk of this machine', async () => {
  expect(await networkFileSystemOf(tmpdir())).toBeUndefined();
});
