import { Errors, type Timestamp } from '@moldau/core';
import {
  baseOffset,
  type Compression,
  decodeBatch,
  encodeBatch,
  recordCountOf,
  sealBatch,
  stampBatch,
} from '@moldau/records';
import { expect, test, vi } from 'vitest';
import type { CleanerSettings } from '../compaction/log-cleaner.ts';
import type { LogManagerOptions } from '../directory/log-manager.ts';
import type { Log } from '../log/log.ts';
import { batchesOf } from '../testing/compaction-history.ts';
import { FakeMachine } from '../testing/fake-machine.ts';
import { batchWithDeltas, lz4Batch, zerosBatch } from '../testing/sample-batches.ts';
import { at, createRiver, inEpoch, RIVER } from '../testing/sample-log.ts';

const MiB = 1024 * 1024;
const CLEANER: CleanerSettings = {
  'log.cleaner.enable': true,
  'log.cleaner.threads': 1,
  'log.cleaner.dedupe.buffer.size': 16 * MiB,
  'log.cleaner.io.buffer.size': MiB,
  'log.cleaner.io.max.bytes.per.second': Number.POSITIVE_INFINITY,
  'log.cleaner.backoff.ms': 1000,
};

async function compactedLog(options: Partial<LogManagerOptions> = {}) {
  const machine = new FakeMachine({
    'cleanup.policy': ['compact'],
    'segment.ms': 1000,
    'min.cleanable.dirty.ratio': 0,
    'delete.retention.ms': 0,
  });
  const log = createRiver(await machine.open({ cleanerSetting: (name) => CLEANER[name], ...options }), machine);
  const append = (batch: Buffer, origin?: 'node') =>
    expect(log.appendAsLeader(batch, inEpoch(1), machine.clock.wall(), origin).error).toBe(Errors.NONE);
  const put = (key: string | Buffer, value: string) => {
    const records = [{ timestamp: machine.clock.wall(), key: Buffer.from(key), value: Buffer.from(value) }];
    append(encodeBatch({ records }));
  };
  /** Rolls the active segment, commits everything and lets the cleaner run. */
  const compact = async () => {
    await machine.advance(2000);
    put('roll', 'roll');
    await machine.run();
    log.setHighWatermark(log.endOffset);
    log.allHave = log.flushedOffset;
    await machine.advance(5000);
  };
  return { machine, log, append, put, compact };
}

async function valuesOf(machine: FakeMachine, log: Log): Promise<string[]> {
  const records = (await batchesOf(machine, log)).flatMap((batch) => decodeBatch(batch));
  return records.map(({ value }) => String(value)).filter((value) => value !== 'roll');
}

test('compaction keeps a key although another key has the same MurmurHash3', async () => {
  const { machine, log, put, compact } = await compactedLog();
  put('customer-42', 'balance=100');
  put('customer-43', 'balance=4');
  put('customer-43', 'balance=5');
  put(Buffer.from('d0d71204e4db8c57aee8691ca0106cbe', 'hex'), 'x');
  await compact();
  expect(await valuesOf(machine, log)).toEqual(['balance=100', 'balance=5', 'x']);
});

test('each cleaning pass draws a new hash key', async () => {
  const bytes = vi.fn((length: number) => Buffer.alloc(length, 1));
  const { put, compact } = await compactedLog({ random: { bytes } });
  put('k', 'first');
  await compact();
  expect(bytes.mock.calls).toEqual([[16]]);
  await compact();
  expect(bytes.mock.calls).toEqual([[16], [16]]);
});

test('compaction cleans a batch of 130,000 records', async () => {
  const { machine, log, append, put, compact } = await compactedLog();
  const timestamp = machine.clock.wall();
  const value = Buffer.alloc(0);
  const records = Array.from({ length: 130_000 }, (_, i) => ({ timestamp, key: Buffer.from(String(i)), value }));
  append(encodeBatch({ records, compression: 'zstd' }));
  put('7', 'again');
  await compact();
  expect(machine.warnings).toEqual([]);
  expect(recordCountOf((await batchesOf(machine, log))[0]!)).toBe(129_999);
});

test('the log names the reason why cleaning failed', async () => {
  const warn = vi.fn();
  const logger = { ...new FakeMachine().ports().logger, warn };
  const beforeGaps = () => Promise.reject(new RangeError('the reason'));
  const { put, compact } = await compactedLog({ logger, beforeGaps });
  put('k', 'first');
  put('k', 'second');
  await compact();
  expect(warn).toHaveBeenCalledWith('log compaction failed', expect.objectContaining({ message: 'the reason' }));
});

const wrongDeltas = [[1_000_000], [-5], [0, 0, 0], [2, 1, 0], [0, 1, 3]];

test.each<Compression>(['none', 'gzip'])('a leader rejects wrong offset deltas: %s', async (compression) => {
  const machine = new FakeMachine();
  const log = createRiver(await machine.open(), machine);
  for (const deltas of wrongDeltas) {
    const batch = batchWithDeltas(deltas, { compression });
    expect(log.appendAsLeader(batch, inEpoch(1), machine.clock.wall())).toMatchObject({
      error: Errors.INVALID_RECORD,
      message: expect.stringContaining('offset delta'),
    });
  }
  expect(log.endOffset).toBe(0);
});

test.each(wrongDeltas.map((deltas) => [deltas]))('a follower copies a stored batch with deltas %j', async (deltas) => {
  const machine = new FakeMachine();
  const log = createRiver(await machine.open(), machine);
  expect(log.appendAsFollower(batchWithDeltas(deltas, { leaderEpoch: inEpoch(1) })).error).toBe(Errors.NONE);
  await machine.run();
  expect(log.flushedOffset).toBe(deltas.length);
  const found = new Promise((resolve) =>
    log.reader.offsetForTimestamp(0 as Timestamp, (_error, first) => resolve(first)),
  );
  expect(await machine.run(found)).toMatchObject({ offset: 0 });
});

test.each(wrongDeltas.map((deltas) => [deltas]))('compaction cleans a stored batch with deltas %j', async (deltas) => {
  const { machine, log, append, put, compact } = await compactedLog();
  put('k', 'before');
  append(batchWithDeltas(deltas), 'node');
  await compact();
  expect(await valuesOf(machine, log)).toEqual([`v${deltas.length - 1}`]);
  put('k', 'after');
  await compact();
  expect(await valuesOf(machine, log)).toEqual(['after']);
  expect(machine.warnings).toEqual([]);
});

test.each([2, 3000])('compaction keeps a batch whose last of %i records is unparsable', async (count) => {
  const { machine, log, put, compact } = await compactedLog();
  const records = Array(count).fill({
    timestamp: machine.clock.wall(),
    key: Buffer.from('k'),
    value: Buffer.from('v'),
  });
  const batch = encodeBatch({ records, leaderEpoch: inEpoch(1) });
  batch[batch.length - 5] = 100; // The last key now extends beyond the batch.
  sealBatch(batch, 0);
  expect(log.appendAsFollower(Buffer.from(batch)).error).toBe(Errors.NONE);
  put('k', 'replaced');
  put('k', 'last');
  await compact();
  const left = await batchesOf(machine, log);
  expect(left.map((each) => baseOffset(each))).toEqual([0, count + 1, count + 2]);
  expect(left[0]).toEqual(batch);
});

test.each([100, 20_000])('the cleaner yields while it hashes 20,000 keys in batches of %i', async (count) => {
  const pause = vi.fn(() => Promise.resolve());
  const { machine, append, compact } = await compactedLog({ pause });
  const records = Array(count).fill({ timestamp: machine.clock.wall(), key: Buffer.from('k'), value: Buffer.alloc(0) });
  for (let i = 0; i < 20_000; i += count) append(encodeBatch({ records }));
  pause.mockClear();
  await compact();
  expect(pause.mock.calls.length).toBeGreaterThanOrEqual(20);
});

test('the cleaner yields by decompressed bytes, not by bytes on disk', async () => {
  const pause = vi.fn(() => Promise.resolve());
  const { machine, append, compact, log } = await compactedLog({ pause });
  // Each batch has a key of its own, because a batch whose records are all replaced is decompressed only once.
  const recordOf = (key: number) => ({
    timestamp: machine.clock.wall(),
    key: Buffer.of(key),
    value: Buffer.alloc(2 * MiB),
  });
  for (let i = 0; i < 20; i++) append(encodeBatch({ records: [recordOf(i)], compression: 'zstd' }));
  pause.mockClear();
  await compact();
  expect(log.cleaned.cleanedTo).toBe(20);
  expect(pause.mock.calls.length).toBeGreaterThanOrEqual(40); // each batch is read twice
});

test('searches by timestamp in many logs decompress one large batch per event-loop iteration', async () => {
  const machine = new FakeMachine();
  let paused: (() => void)[] = [];
  let isStepping = false;
  const pause = () => (isStepping ? new Promise<void>((resume) => paused.push(resume)) : Promise.resolve());
  const manager = await machine.open({ pause });
  const logs = Array.from({ length: 100 }, (_, partition) =>
    manager.create({ ...RIVER, partition, settings: machine.settings }),
  );
  const batch = zerosBatch(MiB);
  for (const log of logs) log.appendAsLeader(Buffer.from(batch), inEpoch(1), machine.clock.wall());
  await machine.run();
  isStepping = true;
  const offsets: unknown[] = [];
  for (const log of logs) log.reader.offsetForTimestamp(0 as Timestamp, (_error, found) => offsets.push(found?.offset));
  await machine.run();
  while (paused.length > 0) {
    const [due, before] = [paused, offsets.length];
    paused = [];
    for (const resume of due) resume();
    await machine.run();
    expect(offsets.length - before).toBeLessThanOrEqual(1);
  }
  expect(offsets).toEqual(logs.map(() => 0));
});

test.each([
  ['linked blocks', lz4Batch(5, true)],
  ['a block that ends in too few literals', lz4Batch(1)],
])('an lz4 batch with %s is rejected as in Kafka, but is still replicated and read', async (_, batch) => {
  const machine = new FakeMachine();
  const log = createRiver(await machine.open(), machine);
  expect(log.appendAsLeader(batch, inEpoch(1), machine.clock.wall())).toMatchObject({ error: Errors.INVALID_RECORD });
  stampBatch(batch, 0, at(0), inEpoch(1));
  expect(log.appendAsFollower(batch).error).toBe(Errors.NONE);
  expect(await valuesOf(machine, log)).toEqual(['\0'.repeat(100)]);
});

test.each([4, 5])('an lz4 block that ends in %i literals is accepted if Kafka can read it', async (literals) => {
  const machine = new FakeMachine();
  const log = createRiver(await machine.open(), machine);
  expect(log.appendAsLeader(lz4Batch(literals), inEpoch(1), machine.clock.wall()).error).toBe(Errors.NONE);
});
