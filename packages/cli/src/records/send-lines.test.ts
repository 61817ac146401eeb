import type { Producer } from '@moldau/client';
import { expect, test } from 'vitest';
import { ExpiredRecords } from './expired-records.ts';
import { FailedLines } from './failed-lines.ts';
import { sendLines } from './send-lines.ts';

async function fromWindows(...lines: readonly string[]): Promise<boolean> {
  const producer = { enqueue: () => true } as unknown as Producer;
  async function* input() {
    yield lines.map((line) => Buffer.from(line));
  }
  const toRecord = (value: Buffer) => ({ topic: 'web', value });
  const failed = new FailedLines(() => {});
  return (await sendLines(producer, { lines: input(), toRecord, failed, expired: new ExpiredRecords(1) })).fromWindows;
}

test('detects files in which every line ends with a carriage return', async () => {
  expect(await fromWindows('a\r', 'b\r')).toBe(true);
  expect(await fromWindows('a\r', 'b')).toBe(true); // without a newline at the end
  expect(await fromWindows('a\r', 'b', 'c\r')).toBe(false);
  expect(await fromWindows('a')).toBe(false);
  expect(await fromWindows()).toBe(false);
});

test('counts the records that are older than the retention', () => {
  const expired = new ExpiredRecords(7 * 86_400_000);
  expired.observe(Date.now());
  expired.observe(-1);
  expect(expired.note).toBeUndefined();
  for (const days of [8, 400]) expired.observe(Date.now() - days * 86_400_000);
  expect(expired.note).toMatch(/^2 records are older than retention.ms=604800000 \(7 days\) and will soon be deleted/);
});
