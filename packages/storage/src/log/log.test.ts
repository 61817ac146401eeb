import { Errors, type Timestamp } from '@moldau/core';
import { stampBatch } from '@moldau/records';
import { describe, expect, test } from 'vitest';
import { FakeMachine } from '../testing/fake-machine.ts';
import { batchOf } from '../testing/sample-batches.ts';
import { appendBatches, at, createRiver, inEpoch, load, RIVER, RIVER_PATH, readAll } from '../testing/sample-log.ts';

const pairs = (...offsets: number[]) => offsets.slice(1).map((end, i) => [offsets[i], end]);
const logFiles = (machine: FakeMachine) => machine.names(RIVER_PATH).filter((name) => name.endsWith('.log'));

describe('a log', () => {
  test('assigns offsets at once and reports when they are written and flushed', async () => {
    const machine = new FakeMachine();
    const log = createRiver(await machine.open(), machine);
    const append = log.appendAsLeader(batchOf(3), inEpoch(1), machine.clock.wall());
    expect(append).toMatchObject({ error: Errors.NONE, baseOffset: 0, nextOffset: 3, duplicate: false });
    expect([log.endOffset, log.writtenOffset, log.flushedOffset]).toEqual([3, 0, 0]);
    await machine.run();
    expect([log.endOffset, log.writtenOffset, log.flushedOffset]).toEqual([3, 3, 3]);
  });

  test('serves its records after a clean restart', async () => {
    const machine = new FakeMachine();
    const manager = await machine.open();
    appendBatches(createRiver(manager, machine), machine, 3, { count: 2 });
    await machine.run(manager.close());
    const again = (await machine.open()).get(RIVER.topicId, 0)!;
    expect(await readAll(machine, again)).toEqual(pairs(0, 2, 4, 6));
    expect(machine.warnings).toEqual([]);
  });

  test('has no files before the first record', async () => {
    const machine = new FakeMachine();
    const log = createRiver(await machine.open(), machine);
    let found: unknown = 'nothing yet';
    log.reader.offsetForTimestamp('largest', (...result) => (found = result)); // The result needs no I/O.
    expect(found).toEqual([null]);
    await machine.run();
    expect(machine.names('/data')).toEqual([]);
  });
});

describe('truncation', () => {
  test('happens in memory at once and in the file before the next write', async () => {
    const machine = new FakeMachine();
    const manager = await machine.open();
    const log = createRiver(manager, machine);
    appendBatches(log, machine, 5, { count: 2 });
    await machine.run();
    const { generation } = log;
    log.truncateTo(at(4));
    expect(log.generation).toBeGreaterThan(generation);
    log.appendAsLeader(batchOf(1), inEpoch(2), machine.clock.wall());
    expect(log.endOffset).toBe(5);
    await machine.run(manager.close());
    const again = (await machine.open()).get(RIVER.topicId, 0)!;
    expect(await readAll(machine, again)).toEqual(pairs(0, 2, 4, 5));
    expect(again.endOffsetForEpoch(inEpoch(1))).toEqual({ epoch: 1, endOffset: 4 });
  });

  test('is not undone by a read in progress, nor by one that completes before the file is truncated', async () => {
    const machine = new FakeMachine();
    const manager = await machine.open({ cacheBytesMax: 0 });
    const log = createRiver(manager, machine);
    appendBatches(log, machine, 6);
    await machine.run();
    log.reader.load(at(0), 1, () => {});
    log.truncateTo(at(2));
    log.reader.load(at(0), 1, () => {});
    log.appendAsLeader(batchOf(3), inEpoch(2), machine.clock.wall());
    await machine.run();
    expect(await readAll(machine, log)).toEqual(pairs(0, 1, 2, 5));
  });

  test('invalidates a flush in progress', async () => {
    const machine = new FakeMachine();
    const log = createRiver(await machine.open(), machine);
    appendBatches(log, machine, 4);
    while (log.writtenOffset < 4) await machine.steps(1);
    const reported: number[] = [];
    log.owner = { ...log.owner, onAdvanced: () => reported.push(log.flushedOffset) };
    log.truncateTo(at(1));
    await machine.run();
    expect(Math.max(...reported)).toBe(1);
  });
});

test('the search for the largest timestamp ignores deleted records', async () => {
  const machine = new FakeMachine();
  const log = createRiver(await machine.open(), machine);
  for (const timestamp of [9000, 5000, 7000, 6000]) appendBatches(log, machine, 1, { timestamp, count: 2 });
  await machine.run();
  const newest = () =>
    machine.run(new Promise((resolve) => log.reader.offsetForTimestamp('largest', (_, found) => resolve(found))));
  expect(await newest()).toMatchObject({ offset: 1, timestamp: 9001 });
  log.setHighWatermark(log.endOffset);
  log.raiseStartOffset(at(3));
  expect(await newest()).toMatchObject({ offset: 5, timestamp: 7001 });
  log.raiseStartOffset(at(7));
  expect(await newest()).toMatchObject({ offset: 7, timestamp: 6001 });
  log.raiseStartOffset(at(8));
  expect(await newest()).toBeUndefined();
});

describe('a leader epoch', () => {
  test('is removed with its records when the log is truncated below it', async () => {
    const machine = new FakeMachine();
    const log = createRiver(await machine.open(), machine);
    for (const epoch of [1, 2, 3]) log.appendAsLeader(batchOf(2), inEpoch(epoch), machine.clock.wall());
    log.truncateTo(at(2));
    expect([log.lastEpoch, log.endOffsetForEpoch(inEpoch(3))]).toEqual([1, { epoch: 1, endOffset: 2 }]);
  });

  test('begins with the leadership, before its first record', async () => {
    const machine = new FakeMachine();
    const log = createRiver(await machine.open(), machine);
    log.beginEpoch(inEpoch(0));
    expect(log.endOffsetForEpoch(inEpoch(0))).toEqual({ epoch: 0, endOffset: 0 });
    appendBatches(log, machine, 3);
    log.beginEpoch(inEpoch(2));
    expect(log.endOffsetForEpoch(inEpoch(1))).toEqual({ epoch: 1, endOffset: 3 });
    expect(log.endOffsetForEpoch(inEpoch(2))).toEqual({ epoch: 2, endOffset: 3 });
    expect([log.epochAt(at(2)), log.epochAt(at(3))]).toEqual([1, 2]);
  });

  test('in which this replica wrote nothing does not block records of an earlier leader', async () => {
    const machine = new FakeMachine();
    const log = createRiver(await machine.open(), machine);
    for (const epoch of [3, 5]) {
      log.beginEpoch(inEpoch(epoch));
      const batch = batchOf(2);
      stampBatch(batch, 0, log.endOffset, inEpoch(epoch - 1));
      expect(log.appendAsFollower(batch)).toEqual({ error: Errors.NONE });
    }
    expect(log.endOffsetForEpoch(inEpoch(9))).toEqual({ epoch: 4, endOffset: 4 });
    expect(log.endOffsetForEpoch(inEpoch(3))).toEqual({ epoch: 2, endOffset: 2 });
  });
});

describe('a segment rolls', () => {
  test('when it is full', async () => {
    const machine = new FakeMachine({ 'segment.bytes': 500 });
    appendBatches(createRiver(await machine.open(), machine), machine, 6, { bytes: 100 });
    await machine.run();
    expect(logFiles(machine)).toEqual([
      '00000000000000000000.log',
      '00000000000000000002.log',
      '00000000000000000004.log',
    ]);
  });

  test('when its first record is older than segment.ms, by record timestamps', async () => {
    const machine = new FakeMachine({ 'segment.ms': 1000 });
    const log = createRiver(await machine.open(), machine);
    for (const timestamp of [5000, 6000, 6001, 7001, 7002]) {
      appendBatches(log, machine, 1, { timestamp });
      await machine.run();
    }
    expect(logFiles(machine)).toEqual([
      '00000000000000000000.log',
      '00000000000000000002.log',
      '00000000000000000004.log',
    ]);
  });

  test('when its index is full', async () => {
    const machine = new FakeMachine({ 'segment.index.bytes': 24, 'index.interval.bytes': 1 });
    const log = createRiver(await machine.open(), machine);
    for (let i = 0; i < 6; i++) {
      appendBatches(log, machine, 1, { timestamp: 5000 + i });
      await machine.run();
    }
    expect(logFiles(machine)).toEqual(['00000000000000000000.log', '00000000000000000003.log']);
  });
});

describe('on disk', () => {
  /** 100 uncached batches of two records each, ten seconds apart, in several segments. */
  async function cold(): Promise<{ machine: FakeMachine; log: ReturnType<typeof createRiver> }> {
    const machine = new FakeMachine({ 'segment.bytes': 5000, 'index.interval.bytes': 400 });
    const manager = await machine.open();
    const log = createRiver(manager, machine);
    for (let i = 0; i < 100; i++) appendBatches(log, machine, 1, { count: 2, timestamp: i * 10_000 });
    await machine.run(manager.close());
    return { machine, log: (await machine.open({ indexBytesMax: 0 })).get(RIVER.topicId, 0)! };
  }

  test('every record is found by its offset', async () => {
    const { machine, log } = await cold();
    for (let offset = 0; offset < 200; offset += 7) {
      expect((await readAll(machine, log, at(offset)))[0]).toEqual([offset - (offset % 2), offset - (offset % 2) + 2]);
    }
    expect(machine.warnings).toEqual([]);
  });

  test('a sequential read after a truncation finds the current batches', async () => {
    const machine = new FakeMachine();
    const log = createRiver(await machine.open({ cacheBytesMax: 0 }), machine);
    const fill = async (bytes: number) => {
      appendBatches(log, machine, 5, { bytes });
      appendBatches(log, machine, 1, { bytes: 10 }); // The newest batch stays cached.
      await machine.run();
    };
    await fill(300_000);
    expect(await readAll(machine, log)).toEqual(pairs(0, 1, 2, 3, 4, 5, 6));
    log.truncateTo(at(2));
    await fill(200_000);
    expect(await readAll(machine, log, at(2))).toEqual(pairs(2, 3, 4, 5, 6, 7, 8));
  });

  test('sequential reads load the index once, however little memory there is for indexes', async () => {
    const machine = new FakeMachine({ 'segment.bytes': 1_100_000 });
    const manager = await machine.open();
    const partitions = [0, 1];
    for (const partition of partitions) {
      const log = manager.create({ ...RIVER, partition, settings: machine.settings });
      appendBatches(log, machine, 10, { bytes: 200_000 });
      await machine.run();
      log.setHighWatermark(log.endOffset); // Otherwise recovery scans the whole log and builds its index.
    }
    await machine.run(manager.close());
    const again = await machine.open({ indexBytesMax: 0 });
    machine.calls.readFile = 0;
    for (let offset = 0; offset < 5; offset++)
      for (const partition of partitions) await load(machine, again.get(RIVER.topicId, partition)!, offset);
    expect(machine.calls.readFile).toBe(3 * partitions.length);
  });

  test('a small batch is found after a large one', async () => {
    const machine = new FakeMachine();
    const manager = await machine.open();
    const log = createRiver(manager, machine);
    appendBatches(log, machine, 3, { bytes: 500_000 });
    appendBatches(log, machine, 4, { bytes: 10 });
    await machine.run(manager.close());
    const again = (await machine.open()).get(RIVER.topicId, 0)!;
    expect(await load(machine, again, 5)).toBeNull();
    expect(again.reader.read(at(5), at(7), 1000, true)).toMatchObject({ kind: 'served', next: 7 });
  });

  test('the first record at or after a time is found, and the newest one', async () => {
    const { machine, log } = await cold();
    const find = (timestamp: number | 'largest') =>
      machine.run(
        new Promise((resolve, reject) =>
          log.reader.offsetForTimestamp(timestamp as Timestamp, (error, found) =>
            error ? reject(error) : resolve(found),
          ),
        ),
      );
    expect(await find(0)).toEqual({ offset: 0, timestamp: 0, leaderEpoch: 1 });
    expect(await find(500_001)).toEqual({ offset: 101, timestamp: 500_001, leaderEpoch: 1 });
    expect(await find(500_002)).toEqual({ offset: 102, timestamp: 510_000, leaderEpoch: 1 });
    expect(await find(990_002)).toBeUndefined();
    expect(await find('largest')).toEqual({ offset: 199, timestamp: 990_001, leaderEpoch: 1 });
  });
});
