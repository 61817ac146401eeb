import { Errors } from '@moldau/core';
import { stampBatch } from '@moldau/records';
import { describe, expect, test } from 'vitest';
import { FakeMachine } from '../testing/fake-machine.ts';
import { batchOf, idempotent } from '../testing/sample-batches.ts';
import { appendBatches, at, createRiver, inEpoch, RIVER, RIVER_PATH, readAll } from '../testing/sample-log.ts';

/** Batches of one record each, as a leader in this epoch would send them. */
function copied(from: number, count: number, epoch: number): Buffer {
  const batches = Array.from({ length: count }, (_, i) => {
    const batch = batchOf(1, { bytes: 100, leaderEpoch: inEpoch(epoch) });
    batch.writeBigInt64BE(BigInt(from + i));
    return batch;
  });
  return Buffer.concat(batches);
}

describe('batches', () => {
  test('that each wait for the previous flush cost one flush each', async () => {
    const machine = new FakeMachine();
    const log = createRiver(await machine.open(), machine);
    let left = 100;
    const onAdvanced = () => {
      if (log.flushedOffset === log.endOffset && --left > 0) appendBatches(log, machine, 1);
    };
    log.owner = { onAdvanced };
    appendBatches(log, machine, 1);
    await machine.run();
    expect([log.flushedOffset, machine.calls.writev, machine.calls.fdatasync]).toEqual([100, 100, 100]);
  });

  test('that arrive together, 1,000 of them, share a write and a flush', async () => {
    const machine = new FakeMachine();
    appendBatches(createRiver(await machine.open(), machine), machine, 1000);
    await machine.run();
    expect([machine.calls.writev, machine.calls.fdatasync]).toEqual([1, 1]);
  });

  test('in page-cache mode are flushed only when a segment rolls', async () => {
    const machine = new FakeMachine({ 'log.durability': 'page-cache', 'segment.bytes': 60_000 });
    const log = createRiver(await machine.open(), machine);
    for (let i = 0; i < 1000; i++) {
      appendBatches(log, machine, 1);
      if (i % 10 === 0) await machine.run();
    }
    await machine.run();
    const segments = machine.names('/data/river-0').filter((name) => name.endsWith('.log')).length;
    expect(log.writtenOffset).toBe(1000);
    expect(segments).toBeGreaterThan(1);
    // Each roll flushes the closed segment, and whatever the new segment contains by then.
    expect(machine.calls.fdatasync).toBeLessThanOrEqual(2 * (segments - 1));
  });

  test('in page-cache mode are flushed when flush.messages or flush.ms say so', async () => {
    const machine = new FakeMachine({ 'log.durability': 'page-cache', 'flush.messages': 100, 'flush.ms': 5000 });
    const log = createRiver(await machine.open(), machine);
    appendBatches(log, machine, 99);
    await machine.run();
    expect(log.flushedOffset).toBe(0);
    await machine.advance(7000);
    expect(log.flushedOffset).toBe(99);
    appendBatches(log, machine, 100);
    await machine.run();
    expect(log.flushedOffset).toBe(199);
  });
});

test('batches that span more offsets than a segment can index are split across segments', async () => {
  const machine = new FakeMachine();
  const log = createRiver(await machine.open(), machine);
  const wide = [0, 1, 2].map((i) => {
    const batch = batchOf(1, { lastOffsetDelta: 2 ** 31 - 1 });
    stampBatch(batch, 0, at(i * 2 ** 31), inEpoch(1));
    return batch;
  });
  log.appendAsFollower(Buffer.concat(wide));
  await machine.steps(100);
  expect(log.flushedOffset).toBe(3 * 2 ** 31);
  expect(machine.names(RIVER_PATH).filter((name) => name.endsWith('.log'))).toHaveLength(3);
});

test('a full disk rejects appends, and queued batches are written once there is space (S8)', async () => {
  const machine = new FakeMachine();
  const manager = await machine.open();
  const log = createRiver(manager, machine);
  appendBatches(log, machine, 2);
  await machine.run();
  machine.freeBytes = 50;
  let held = 0;
  log.owner = { ...log.owner, onDiskFull: () => held++ };
  appendBatches(log, machine, 3);
  await machine.run();
  expect([log.endOffset, log.writtenOffset, held]).toEqual([5, 2, 1]);
  expect(log.appendAsLeader(batchOf(1), inEpoch(1), machine.clock.wall())).toMatchObject({
    error: Errors.KAFKA_STORAGE_ERROR,
    message: expect.stringContaining('ENOSPC'),
  });
  const since = manager.flushingSince!;
  await machine.advance(3000);
  expect([log.writtenOffset, manager.failure, machine.warnings.length]).toEqual([2, undefined, 1]);
  expect(machine.clock.now() - since).toBeGreaterThanOrEqual(3000); // The broker then gives up leadership (L3).
  machine.freeBytes = Number.POSITIVE_INFINITY;
  await machine.advance(1000);
  expect([log.flushedOffset, manager.flushingSince]).toEqual([5, undefined]);
  appendBatches(log, machine, 1);
  await machine.run(manager.close());
  expect(await readAll(machine, (await machine.open()).get(RIVER.topicId, 0)!)).toHaveLength(6);
});

test('a duplicate batch is detected on a full disk', async () => {
  const machine = new FakeMachine();
  const log = createRiver(await machine.open(), machine);
  const append = (sequence: number) => log.appendAsLeader(idempotent(7, sequence), inEpoch(1), machine.clock.wall());
  machine.freeBytes = 0;
  const { baseOffset } = append(0);
  await machine.run();
  expect(append(0)).toMatchObject({ error: Errors.NONE, duplicate: true, baseOffset });
  expect(append(1).error).toBe(Errors.KAFKA_STORAGE_ERROR);
  expect(log.endOffset).toBe(1);
});

test('the last free space of a disk is reserved for one log (S8)', async () => {
  const machine = new FakeMachine();
  const manager = await machine.open();
  const log = createRiver(manager, machine);
  const topicId = 'AAAAAAAAAAAAAAAAAAAAAQ' as typeof RIVER.topicId;
  const metadata = manager.create({ ...RIVER, topicId, topicName: 'metadata', settings: machine.settings });
  manager.reserveSpaceFor(metadata);
  machine.freeBytes = 50_000_000;
  await machine.advance(1000);
  let held = 0;
  log.owner = { ...log.owner, onDiskFull: () => held++ };
  appendBatches(log, machine, 1);
  expect(held).toBe(0); // The caller is not notified before the append has returned.
  appendBatches(metadata, machine, 1);
  await machine.run();
  expect([held, log.writtenOffset, metadata.flushedOffset]).toEqual([1, 0, 1]);
  machine.freeBytes = 60_000_000;
  await machine.advance(3000);
  expect(log.flushedOffset).toBe(1);
});

test('internal batches are accepted on a full disk, and written once there is space', async () => {
  const machine = new FakeMachine();
  const log = createRiver(await machine.open(), machine);
  machine.freeBytes = 0;
  appendBatches(log, machine, 1);
  await machine.run();
  expect(log.appendAsLeader(batchOf(1), inEpoch(1), machine.clock.wall(), 'node').error).toBe(Errors.NONE);
  expect([log.endOffset, log.writtenOffset]).toEqual([2, 0]);
  machine.freeBytes = Number.POSITIVE_INFINITY;
  await machine.advance(1000);
  expect(log.flushedOffset).toBe(2);
});

test('a partial write on a full disk is removed before the segment rolls', async () => {
  const machine = new FakeMachine();
  const log = createRiver(await machine.open(), machine);
  appendBatches(log, machine, 2);
  await machine.run();
  machine.freeBytes = 50;
  appendBatches(log, machine, 3);
  await machine.run();
  log.configure({ ...machine.settings, 'segment.bytes': 200 });
  machine.freeBytes = Number.POSITIVE_INFINITY;
  await machine.advance(10_000); // until the recovery point is stored
  expect(log.flushedOffset).toBe(5);
  machine.crash(() => 'kept');
  const manager = await machine.open();
  expect(manager.lost).toEqual([]);
  expect(await readAll(machine, manager.get(RIVER.topicId, 0)!)).toHaveLength(5);
});

test('a partial write on a full disk is also removed if the log was truncated since', async () => {
  const machine = new FakeMachine();
  const manager = await machine.open();
  const log = createRiver(manager, machine);
  log.appendAsFollower(copied(0, 3, 1));
  await machine.run();
  machine.freeBytes = 4.5 * copied(0, 1, 1).length;
  log.appendAsFollower(copied(3, 6, 1));
  await machine.run();
  log.truncateTo(at(3));
  machine.freeBytes = 1e9;
  await machine.advance(5000);
  log.appendAsFollower(copied(3, 1, 2));
  await machine.advance(5000);
  expect(log.flushedOffset).toBe(4);
  await machine.run(manager.close());
  const again = await machine.open();
  expect([again.lost, again.get(RIVER.topicId, 0)?.endOffset]).toEqual([[], 4]);
});

test('producer state survives the deletion of its records on a full disk', async () => {
  const machine = new FakeMachine({ 'segment.bytes': 1000, 'retention.bytes': 0 });
  const manager = await machine.open();
  const log = createRiver(manager, machine);
  for (let i = 0; i < 40; i++) {
    log.appendAsLeader(idempotent(7, i), inEpoch(1), machine.clock.wall());
    await machine.run();
    log.setHighWatermark(log.flushedOffset);
  }
  machine.failures.set('replaceFile', 'ENOSPC');
  log.cleanup.deleteOldSegments(machine.clock.wall());
  await machine.advance(70_000);
  machine.failures.clear();
  await machine.run(manager.close());
  const again = (await machine.open()).get(RIVER.topicId, 0)!;
  const append = (sequence: number) => again.appendAsLeader(idempotent(7, sequence), inEpoch(2), machine.clock.wall());
  expect([append(39).duplicate, append(40).error]).toEqual([true, Errors.NONE]);
});

describe('after a failed flush the directory accepts, serves and acknowledges nothing (S2)', () => {
  test.each(['fdatasync', 'writev'])('%s', async (call) => {
    const machine = new FakeMachine();
    const manager = await machine.open();
    const log = createRiver(manager, machine);
    const other = manager.create({ ...RIVER, partition: 1, settings: machine.settings });
    const failed: number[] = [];
    for (const each of [log, other])
      each.owner = { ...each.owner, onFailed: ({ partition }) => failed.push(partition) };
    appendBatches(log, machine, 1);
    await machine.run();
    machine.failures.set(call, 'EIO');
    appendBatches(log, machine, 1);
    await machine.run();
    expect([log.flushedOffset, manager.failure?.code, failed]).toEqual([1, 'EIO', [0, 1]]);
    expect(other.appendAsLeader(batchOf(1), inEpoch(1), machine.clock.wall()).error).toBe(Errors.KAFKA_STORAGE_ERROR);
    expect(log.reader.read(at(0), at(1), 1000, true)).toMatchObject({ error: Errors.KAFKA_STORAGE_ERROR });
    const flushes = machine.calls.fdatasync;
    await machine.run(manager.close());
    expect(machine.calls.fdatasync).toBe(flushes);
    expect((await machine.open()).cleanShutdownEpoch).toBeUndefined();
  });

  test.each([false, true])('no further flush runs, because it would falsely succeed; closing: %s', async (closing) => {
    const machine = new FakeMachine({}, 3); // the second write overtakes the first flush
    const manager = await machine.open();
    const log = createRiver(manager, machine);
    machine.failures.set('fdatasync', 'EIO');
    appendBatches(log, machine, 1);
    while (log.writtenOffset < 1) await machine.steps(1);
    appendBatches(log, machine, 1);
    if (closing) void manager.close();
    await machine.run();
    expect([log.writtenOffset, log.flushedOffset, machine.calls.fdatasync]).toEqual([2, 0, 1]);
  });
});

test('a flush that began before a truncation does not cover later batches (S1)', async () => {
  const machine = new FakeMachine();
  const log = createRiver(await machine.open(), machine);
  machine.held.add('fdatasync');
  log.appendAsFollower(copied(0, 2, 1));
  await machine.run();
  machine.held.add('writev');
  log.appendAsFollower(copied(2, 1, 1));
  log.truncateTo(at(1)); // The truncation waits for that write.
  machine.release('fdatasync');
  await machine.run(); // another flush begins
  machine.held.clear();
  log.appendAsFollower(copied(1, 1, 2));
  machine.release('writev');
  await machine.run(); // The file has the same size as when that flush began.
  machine.release('fdatasync');
  await machine.run();
  expect(log.flushedOffset).toBe(2);
  machine.crash(() => 'lost');
  expect((await machine.open()).get(RIVER.topicId, 0)?.endOffset).toBe(2);
});
