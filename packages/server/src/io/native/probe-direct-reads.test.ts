import type { Socket } from 'node:net';
import type { ByteReceiver } from '@moldau/core';
import { expect, test } from 'vitest';
import { directReads, readPlaintextInto } from './direct-reads.ts';
import { probeDirectReads, selfTest } from './probe-direct-reads.ts';

test.each(['plaintext', 'tls'] as const)('this version of Node supports direct reads: %s', async (transport) => {
  expect(await probeDirectReads(transport)).toBeUndefined();
  expect(directReads[transport]).toBe(true);
});

test('the self-test fails when a private field is missing', async () => {
  const missing = () => {
    throw new TypeError('useUserBuffer is not a function');
  };
  await expect(selfTest('tls', missing)).rejects.toThrow('useUserBuffer');
});

test('the self-test fails when the bytes go to other memory', async () => {
  const elsewhere = (socket: Socket, receiver: ByteReceiver) =>
    readPlaintextInto(socket, { ...receiver, room: Buffer.alloc(4096) });
  await expect(selfTest('plaintext', elsewhere)).rejects.toThrow('intact');
});
