import { encodeBatch } from '@moldau/records';
import { expect, test } from 'vitest';
import { FakeMachine } from '../testing/fake-machine.ts';
import { createRiver, inEpoch } from '../testing/sample-log.ts';
import type { CleanerSettings } from './log-cleaner.ts';

/** Returns a log that has 100 closed segments of one small batch each, and no transaction. */
async function dirtyLog(bytesPerSecondMax: number, keyOf = (_: number) => 'k') {
  const settings: CleanerSettings = {
    'log.cleaner.enable': true,
    'log.cleaner.threads': 1,
    'log.cleaner.dedupe.buffer.size': 1 << 20,
    'log.cleaner.io.buffer.size': 1000,
    'log.cleaner.io.max.bytes.per.second': bytesPerSecondMax,
    'log.cleaner.backoff.ms': 1000,
  };
  const machine = new FakeMachine({ 'cleanup.policy': ['compact'], 'segment.bytes': 100 });
  const log = createRiver(await machine.open({ cleanerSetting: (name) => settings[name] }), machine);
  const timestamp = machine.clock.wall();
  for (let i = 0; i <= 100; i++) {
    const records = [{ timestamp, key: Buffer.from(keyOf(i)), value: Buffer.from('v') }];
    log.appendAsLeader(encodeBatch({ records }), inEpoch(1), timestamp);
  }
  await machine.run();
  log.setHighWatermark(log.endOffset);
  log.allHave = log.flushedOffset;
  return { machine, log };
}

test('a pass over a log without transactions reads each segment twice', async () => {
  const { machine, log } = await dirtyLog(Number.POSITIVE_INFINITY);
  machine.calls.read = 0;
  await machine.advance(5000);
  expect([log.cleaned.cleanedTo, machine.calls.read]).toEqual([100, 200]);
});

test('the rate limit covers two readings and one writing, although no single one is worth a sleep', async () => {
  const bytesPerMs = 100;
  const { machine, log } = await dirtyLog(1000 * bytesPerMs, String);
  const { dirtyBytes } = log.compaction!;
  await machine.advance(5000);
  const { ms } = machine.infos.find(({ message }) => message === 'log cleaned by compaction')!.fields as { ms: number };
  expect(Math.abs(ms - (3 * dirtyBytes) / bytesPerMs)).toBeLessThan(2);
});
