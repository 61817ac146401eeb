import { expect, test } from 'vitest';
import type { LogManager } from '../directory/log-manager.ts';
import type { Log } from '../log/log.ts';
import { FakeMachine } from '../testing/fake-machine.ts';
import { appendBatches, at, createRiver, load, RIVER, RIVER_PATH } from '../testing/sample-log.ts';

/** 40 flushed records in several segments, with one bit flipped in the first segment. */
async function corrupted(): Promise<{ manager: LogManager; machine: FakeMachine; log: Log }> {
  const machine = new FakeMachine({ 'segment.bytes': 2500, 'index.interval.bytes': 300 });
  const first = await machine.open();
  const river = createRiver(first, machine);
  appendBatches(river, machine, 40, { bytes: 100 });
  await machine.run();
  river.setHighWatermark(at(40));
  await machine.run(first.close());
  const path = `${RIVER_PATH}/${'0'.repeat(20)}.log`;
  const bytes = Buffer.from(machine.file(path));
  bytes[900]! ^= 0x20;
  machine.replace(path, bytes);
  const manager = await machine.open();
  return { manager, machine, log: manager.get(RIVER.topicId, 0)! };
}

test('finds corruption in unread records soon after startup', async () => {
  const { machine, log } = await corrupted();
  const failures: string[] = [];
  log.owner = { ...log.owner, onFailed: (_, { code }) => failures.push(code) };
  log.owner = { ...log.owner, hasOtherCopy: () => true };
  await machine.advance(2000);
  expect(failures).toEqual(['EBADMSG']);
  expect(machine.names('/data').some((name) => name.endsWith('-stray'))).toBe(true);
});

test('verifies again after the interval, within its rate limit', async () => {
  const machine = new FakeMachine({ 'segment.bytes': 2500 });
  const manager = await machine.open({ scrubIntervalMs: 60_000, scrubBytesPerSecondMax: 1000 });
  const log = createRiver(manager, machine);
  log.owner = { ...log.owner, hasOtherCopy: () => true };
  appendBatches(log, machine, 40, { bytes: 100 });
  await machine.run();
  const reads = async (ms: number) => {
    const before = machine.calls.read ?? 0;
    await machine.advance(ms);
    return (machine.calls.read ?? 0) - before;
  };
  expect(await reads(50_000)).toBe(0);
  expect(await reads(12_000)).toBeLessThanOrEqual(2);
  expect(await reads(20_000)).toBeGreaterThanOrEqual(2);
  expect(await reads(20_000)).toBe(0);
});

test('does not quarantine the only copy, and its valid batches are served', async () => {
  const { machine, log } = await corrupted();
  log.owner = { ...log.owner, hasOtherCopy: () => false };
  await machine.advance(2000);
  expect(await load(machine, log, 0)).toBeNull();
  expect(await load(machine, log, 5)).toMatchObject({ code: 'EBADMSG' });
  expect(await load(machine, log, 30)).toBeNull();
  expect(log.reader.read(at(30), at(40), 1, true).kind).toBe('served');
  expect(machine.names(RIVER_PATH).length).toBeGreaterThan(0);
});

test('the only copy reports its corrupt offset until that is deleted', async () => {
  const { machine, log } = await corrupted();
  log.owner = { ...log.owner, hasOtherCopy: () => false };
  await machine.advance(2000);
  expect(log.corruptOffset).toBe(5);
  log.raiseStartOffset(at(6));
  await machine.run();
  expect(log.corruptOffset).toBeUndefined();
});
