import { isIP } from 'node:net';
import { expect, test } from 'vitest';
import { resolveSeed } from './resolve-seed.ts';

test.each([
  [
    ['192.0.2.1', '192.0.2.2', '2001:db8::1'],
    ['192.0.2.1:9093', '192.0.2.2:9093'],
  ],
  [
    ['2001:db8::1', '2001:db8::2'],
    ['[2001:db8::1]:9093', '[2001:db8::2]:9093'],
  ],
  [['192.0.2.1', '2001:db8::1'], []],
  [['127.0.0.1', '127.0.1.1'], []],
  [['192.0.2.1', '127.0.0.1'], []],
  [
    ['127.0.0.1', '127.0.0.2'],
    ['127.0.0.1:9093', '127.0.0.2:9093'],
  ],
])('a name with the addresses %j stands for the further seeds %j', async (addresses, seeds) => {
  const resolve = async () => addresses.map((address) => ({ address, family: isIP(address) }));
  expect(await resolveSeed('nodes:9093', { resolve })).toEqual(seeds);
});
