import type { Offset, Timestamp } from '@moldau/core';
import { encodeBatch } from '@moldau/records';
import { expect, test } from 'vitest';
import { FakeMachine } from '../testing/fake-machine.ts';
import { batchOf } from '../testing/sample-batches.ts';
import { appendBatches, at, createRiver, inEpoch, RIVER, RIVER_PATH, readAll } from '../testing/sample-log.ts';
import type { Log } from './log.ts';

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const segments = (machine: FakeMachine) => machine.names(RIVER_PATH).filter((name) => name.endsWith('.log')).length;

/** Creates a log with two batches per segment. `hours` sets the ages of the records. */
async function river(settings: ConstructorParameters<typeof FakeMachine>[0], hours: number[]) {
  const machine = new FakeMachine({ 'segment.bytes': 500, 'file.delete.delay.ms': 0, ...settings });
  const manager = await machine.open();
  const log = createRiver(manager, machine);
  for (const age of hours) appendBatches(log, machine, 1, { bytes: 100, timestamp: machine.clock.wall() - age * HOUR });
  await machine.run();
  log.setHighWatermark(log.endOffset);
  return { machine, manager, log };
}

async function retain(machine: FakeMachine, log: Log): Promise<void> {
  log.cleanup.deleteOldSegments(machine.clock.wall());
  await machine.run();
}

test('whole segments are deleted when their newest record is too old', async () => {
  const { machine, log } = await river({ 'retention.ms': 2.5 * HOUR }, [9, 8, 7, 2, 1, 0]);
  const heard: Offset[] = [];
  log.owner = { ...log.owner, onAdvanced: ({ startOffset }) => heard.push(startOffset) };
  await retain(machine, log);
  expect(heard).toEqual([2]); // A follower reports this to its leader.
  expect([log.startOffset, segments(machine)]).toEqual([2, 2]);
  expect((await readAll(machine, log))[0]).toEqual([2, 3]);
  expect(log.reader.read(at(1), at(6), 1000, true)).toMatchObject({ kind: 'error' });
});

test('segments are deleted as long as at least retention.bytes remain', async () => {
  const { machine, log } = await river({ 'retention.ms': -1, 'retention.bytes': 700 }, [0, 0, 0, 0, 0, 0, 0, 0]);
  await retain(machine, log);
  expect([log.startOffset, log.bytes >= 700, segments(machine)]).toEqual([4, true, 2]);
});

test('nothing is deleted at or above the high watermark, nor from a log that is only compacted', async () => {
  const { machine, log } = await river({ 'retention.ms': HOUR }, [9, 8, 7, 6]);
  log.truncateTo(at(3));
  appendBatches(log, machine, 1, { timestamp: 0 });
  await machine.run();
  await retain(machine, log);
  expect(log.startOffset).toBe(2);
  const compacted = await river({ 'retention.ms': HOUR, 'cleanup.policy': ['compact'] }, [9, 8, 7, 6]);
  await retain(compacted.machine, compacted.log);
  expect(compacted.log.startOffset).toBe(0);
});

test('as in Kafka, the active segment is deleted too when all of its records are too old', async () => {
  const { machine, manager, log } = await river({ 'retention.ms': HOUR }, [9, 8, 7]);
  log.appendAsLeader(batchOf(1, { timestamp: 0 }), inEpoch(4), machine.clock.wall());
  await machine.run();
  log.setHighWatermark(at(4));
  await retain(machine, log);
  expect([log.startOffset, log.endOffset, segments(machine)]).toEqual([4, 4, 0]);
  expect(log.lastEpoch).toBe(4);
  log.appendAsLeader(batchOf(1), inEpoch(4), machine.clock.wall());
  await machine.run(manager.close());
  const again = (await machine.open()).get(RIVER.topicId, 0)!;
  expect(await readAll(machine, again)).toEqual([[4, 5]]);
});

test.each([
  ['no time', -1],
  ['a time before 1970', -5000],
])('records with %s are as old as their file', async (_, timestamp) => {
  const settings = { 'retention.ms': HOUR, 'segment.ms': HOUR, 'file.delete.delay.ms': 0 };
  const machine = new FakeMachine(settings);
  const log = createRiver(await machine.open(), machine);
  for (let i = 0; i < 5; i++) {
    const batch = encodeBatch({ records: [{ timestamp: timestamp as Timestamp, value: Buffer.from('x') }] });
    expect(log.appendAsLeader(batch, inEpoch(1), machine.clock.wall()).error).toBe(0);
    await machine.run();
    log.setHighWatermark(log.endOffset);
    await machine.advance(40 * MINUTE);
  }
  expect([log.startOffset, log.endOffset]).toEqual([4, 5]);
});

test('records with future timestamps are retained, and one warning says so', async () => {
  const { machine, log } = await river(
    { 'retention.ms': HOUR, 'message.timestamp.after.max.ms': 99 * HOUR },
    [-9, 5, 5],
  );
  expect([machine.warnings, log.startOffset]).toEqual([[], 0]);
  await machine.advance(3 * HOUR);
  expect([machine.warnings, log.startOffset]).toEqual([[expect.stringContaining('timestamp in the future')], 0]);
  await machine.advance(8 * HOUR);
  expect([machine.warnings.length, log.startOffset]).toEqual([1, 3]);
});

test('records from 1970 are retained until the first check, 30 seconds after startup', async () => {
  const { machine, log } = await river({ 'retention.ms': HOUR }, []);
  log.appendAsLeader(batchOf(1, { timestamp: 0 }), inEpoch(1), machine.clock.wall());
  await machine.advance(28_000);
  log.setHighWatermark(at(1));
  expect(log.startOffset).toBe(0);
  await machine.advance(4000);
  expect(log.startOffset).toBe(1);
});

test('a recovered log retains everything until the settings of its topic are known', async () => {
  const { machine, manager } = await river({ 'retention.ms': HOUR, 'retention.bytes': 1 }, [9, 8, 7]);
  await machine.run(manager.close());
  const again = (await machine.open()).get(RIVER.topicId, 0)!;
  await machine.advance(40_000);
  expect(again.startOffset).toBe(0);
  again.configure(machine.settings);
  again.cleanup.deleteOldSegments(machine.clock.wall());
  await machine.run();
  expect(again.startOffset).toBe(3);
});

test('a clock jump pauses retention by age for an hour, even across a restart (N14)', async () => {
  const machine = new FakeMachine({ 'retention.ms': 24 * HOUR });
  let aheadMs = 0;
  const clock = { now: machine.clock.now, wall: () => (machine.clock.wall() + aheadMs) as Timestamp };
  const manager = await machine.open({ clock });
  const log = createRiver(manager, machine);
  appendBatches(log, machine, 1, { timestamp: clock.wall() });
  await machine.advance(MINUTE);
  log.setHighWatermark(at(1));
  aheadMs = 8 * 24 * HOUR;
  await machine.advance(50 * MINUTE);
  expect(log.startOffset).toBe(0);
  await machine.run(manager.close());
  const again = (await machine.open({ clock })).get(RIVER.topicId, 0)!;
  again.configure(machine.settings);
  await machine.advance(50 * MINUTE);
  expect(again.startOffset).toBe(0);
  await machine.advance(20 * MINUTE);
  expect(again.startOffset).toBe(1);
});
