import { appendFileSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Timestamp } from '@moldau/core';
import { encodeBatch } from '@moldau/records';
import { expect, onTestFinished, test } from 'vitest';
import { storedBatches } from './stored-bytes.ts';

const batch = encodeBatch({ records: [{ timestamp: 0 as Timestamp, key: null, value: Buffer.from('a') }] });

function partition(): { directory: string; segment: string } {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-stored-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return { directory, segment: join(directory, '0.log') };
}

test.each([0, 5, batch.length - 1, batch.length])('it waits while a segment has only %i bytes', async (written) => {
  const { directory, segment } = partition();
  const log = Buffer.concat([batch, batch]);
  appendFileSync(segment, log.subarray(0, written));
  const stored = storedBatches(directory, 2);
  await sleep(0); // The first attempt has failed by now.
  appendFileSync(segment, log.subarray(written));
  expect(await stored).toEqual([batch, batch]);
});

test.each([
  ['a duplicate', Buffer.concat([batch, batch]), /^1 records sent, 2 stored/],
  ['zeros', Buffer.alloc(100), /^the batch at position 0 has the impossible size/],
])('it fails at once if a segment has %s', async (_, log, message) => {
  const { directory, segment } = partition();
  appendFileSync(segment, log);
  await expect(storedBatches(directory, 1)).rejects.toThrow(message);
});

test('it fails at once if a segment cannot be read', async () => {
  const { directory, segment } = partition();
  mkdirSync(segment);
  await expect(storedBatches(directory, 1)).rejects.toMatchObject({ code: 'EISDIR' });
});
