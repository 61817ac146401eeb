import type { Timestamp } from '@moldau/core';
import { expect, test } from 'vitest';
import type { Log } from '../log/log.ts';
import { FakeMachine } from '../testing/fake-machine.ts';
import { batchOf, idempotent } from '../testing/sample-batches.ts';
import { at, createRiver, inEpoch, RIVER_PATH, reopened } from '../testing/sample-log.ts';
import { fileName } from './segment-files.ts';

const BATCHES = 24;
const EPOCHS = `${RIVER_PATH}/leader-epoch-checkpoint`;
const firstSegment = (kind: string) => `${RIVER_PATH}/${fileName(at(0), kind)}`;
const epochOf = (offset: number) => (offset < 2 ? 2 : offset < 14 ? 4 : 8);

/** A log of six segments and three leader epochs, after a clean shutdown. Only its first batch has a producer. */
async function stoppedMachine(): Promise<FakeMachine> {
  const machine = new FakeMachine({ 'segment.bytes': 4.5 * batchOf(1).length, 'index.interval.bytes': 1 });
  const logs = await machine.open();
  const log = createRiver(logs, machine);
  for (let offset = 0; offset < BATCHES; offset++) {
    const batch = offset === 0 ? idempotent(1, 0) : batchOf(1, { timestamp: machine.clock.wall() + 16 * offset });
    log.appendAsLeader(batch, inEpoch(epochOf(offset)), machine.clock.wall());
    await machine.run();
    log.setHighWatermark(log.endOffset);
  }
  await machine.run(logs.close());
  return machine;
}

async function whileOpen<Result>(machine: FakeMachine, work: (log: Log) => Promise<Result>): Promise<Result> {
  const logs = await machine.open();
  const result = await machine.run(work(reopened(logs, machine)));
  await machine.run(logs.close());
  return result;
}

async function timesOf(log: Log): Promise<[Buffer, Timestamp]> {
  const [segment] = log.segments;
  await log.cleanup.loadTimeIndex(segment!);
  return [segment!.times.encode(), segment!.maxTimestamp];
}

test('a changed bit in any entry of a time index leads to a rebuild', async () => {
  const machine = await stoppedMachine();
  const expected = await whileOpen(machine, timesOf);
  for (let byte = 0; byte < expected[0].length; byte++) {
    machine.file(firstSegment('timeindex'))[byte]! ^= 1;
    expect(await whileOpen(machine, timesOf)).toEqual(expected);
  }
  expect(machine.warnings).toHaveLength(expected[0].length);
});

test('a changed bit in the leader epoch checkpoint leads to a rebuild, which keeps the producers', async () => {
  const machine = await stoppedMachine();
  await whileOpen(machine, async (log) => log.raiseStartOffset(at(4)));
  const offsets = Array.from({ length: BATCHES - 4 }, (_, i) => at(i + 4));
  const { length } = machine.file(EPOCHS);
  for (let byte = 0; byte < length; byte++) {
    machine.file(EPOCHS)[byte % machine.file(EPOCHS).length]! ^= 1;
    await whileOpen(machine, async (log) => {
      expect(offsets.map((offset) => log.epochAt(offset))).toEqual(offsets.map(epochOf));
      expect(log.producers.check(idempotent(1, 0), 0)).toMatchObject({ lastOffset: 0 });
    });
  }
  expect(machine.warnings).toHaveLength(length);
});

test('a changed bit in partition.metadata is repaired', async () => {
  const machine = await stoppedMachine();
  const path = `${RIVER_PATH}/partition.metadata`;
  const expected = Buffer.from(machine.file(path));
  machine.file(path)[30]! ^= 2;
  expect(await whileOpen(machine, async (log) => log.endOffset)).toBe(BATCHES);
  expect(machine.file(path)).toEqual(expected);
});

test('the files of an older version are used, and the indexes get their checksum when they are loaded', async () => {
  const machine = await stoppedMachine();
  const checksum = machine.file(firstSegment('indexcheck'));
  for (const name of machine.names(RIVER_PATH).filter((name) => /check(sum)?$/.test(name)))
    machine.replace(`${RIVER_PATH}/${name}`, undefined);
  await whileOpen(machine, timesOf);
  expect(machine.warnings).toEqual([]);
  expect(machine.file(firstSegment('indexcheck'))).toEqual(checksum);
});

test('a start removes unfinished files, and indexes without a segment', async () => {
  const machine = await stoppedMachine();
  const names = machine.names(RIVER_PATH);
  for (const kind of ['index', 'timeindex', 'indexcheck', 'txnindex', 'producers', 'snapshot.tmp', 'producers.tmp'])
    machine.replace(`${RIVER_PATH}/${fileName(at(99), kind)}`, Buffer.alloc(0));
  machine.replace(`${EPOCHS}.tmp`, Buffer.alloc(0));
  await machine.open();
  expect(machine.names(RIVER_PATH)).toEqual(names);
});
