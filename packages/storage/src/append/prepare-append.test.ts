import { randomBytes } from 'node:crypto';
import { Errors, type Timestamp } from '@moldau/core';
import {
  checkBatch,
  encodeBatch,
  HEADER_BYTES,
  maxTimestamp,
  recompressBatch,
  sealBatch,
  stampMaxTimestamp,
} from '@moldau/records';
import { describe, expect, test } from 'vitest';
import { FakeMachine } from '../testing/fake-machine.ts';
import { batchOf, zerosBatch } from '../testing/sample-batches.ts';
import { at, createRiver, inEpoch } from '../testing/sample-log.ts';

describe('a batch that the topic recompresses', () => {
  test.each([[[5, 3]], [[0, 0]], [[0, 2 ** 31 - 1]]])(
    'is rejected and takes no offsets when its offset deltas are %j',
    async (deltas) => {
      const machine = new FakeMachine({ 'compression.type': 'gzip' });
      const log = createRiver(await machine.open(), machine);
      const records = deltas.map((delta) => ({
        offset: at(delta),
        timestamp: machine.clock.wall(),
        value: Buffer.from('x'),
      }));
      const batch = encodeBatch({ records, lastOffsetDelta: 1 });
      const append = log.appendAsLeader(batch, inEpoch(1), machine.clock.wall());
      expect(append).toMatchObject({ error: Errors.INVALID_RECORD });
      expect(log.endOffset).toBe(0);
    },
  );

  test('is compressed with gzip no further than max.message.bytes', async () => {
    const machine = new FakeMachine({ 'compression.type': 'gzip', 'max.message.bytes': 100_000 });
    const log = createRiver(await machine.open(), machine);
    // zstd finds the repetitions, which are too far apart for gzip.
    const value = Buffer.alloc(4_000_000, randomBytes(50_000));
    const batch = encodeBatch({ records: [{ timestamp: machine.clock.wall(), value }], compression: 'zstd' });
    expect(log.appendAsLeader(batch, inEpoch(1), machine.clock.wall())).toMatchObject({
      error: Errors.MESSAGE_TOO_LARGE,
      message: expect.stringContaining('compressed with gzip, the batch exceeds 100000 bytes'),
    });
  });

  test('is rejected if that makes it larger than max.message.bytes', async () => {
    const machine = new FakeMachine({ 'compression.type': 'uncompressed', 'max.message.bytes': 100_000 });
    const log = createRiver(await machine.open(), machine);
    const batch = batchOf(1, { bytes: 200_000, compression: 'gzip' });
    expect(log.appendAsLeader(batch, inEpoch(1), machine.clock.wall()).error).toBe(Errors.MESSAGE_TOO_LARGE);
  });
});

test('retention keeps a recent record although the header of its batch has an old timestamp', async () => {
  const machine = new FakeMachine();
  const log = createRiver(await machine.open(), machine);
  const wall = machine.clock.wall();
  const old = 1_600_000_000_000 as Timestamp;
  const batch = encodeBatch({ records: [old, wall].map((timestamp) => ({ timestamp, value: Buffer.from('x') })) });
  stampMaxTimestamp(batch, 0, old);
  expect(log.appendAsLeader(batch, inEpoch(1), wall).error).toBe(Errors.NONE);
  await machine.run();
  log.setHighWatermark(at(2));
  await machine.advance(60_000);
  expect(log.startOffset).toBe(0);
  log.reader.offsetForTimestamp(wall, (_, found) => expect(found?.offset).toBe(1));
  await machine.run();
});

test('the maximum timestamp of a batch is corrected from its records', async () => {
  const machine = new FakeMachine();
  const log = createRiver(await machine.open(), machine);
  const wall = machine.clock.wall();
  const times = [wall - 1_800_000, wall, wall - 5] as Timestamp[];
  for (const compression of ['none', 'gzip'] as const) {
    const records = times.map((timestamp) => ({ timestamp, value: Buffer.from('x') }));
    const batch = encodeBatch({ records, compression });
    stampMaxTimestamp(batch, 0, times[0]!); // KafkaJS does this if only the first record has a timestamp.
    expect(log.appendAsLeader(batch, inEpoch(1), wall).error).toBe(Errors.NONE);
    expect([maxTimestamp(batch), checkBatch(batch, 0, batch.length)]).toEqual([wall, undefined]);
  }
  await machine.run();
  let found: unknown;
  log.reader.offsetForTimestamp((wall - 600_000) as Timestamp, (_, result) => (found = result));
  await machine.run();
  expect(found).toMatchObject({ offset: 1, timestamp: wall });
});

test('a very large batch is accepted by its header, because validating it would stall other requests', async () => {
  const machine = new FakeMachine();
  const log = createRiver(await machine.open(), machine);
  const timestamp = 1_600_000_000_000 as Timestamp;
  const records = [timestamp, machine.clock.wall()].map((time) => ({ timestamp: time, value: Buffer.alloc(5e6) }));
  const batch = encodeBatch({ records, compression: 'gzip' });
  stampMaxTimestamp(batch, 0, timestamp);
  expect(log.appendAsLeader(batch, inEpoch(1), machine.clock.wall()).error).toBe(Errors.NONE);
  expect(maxTimestamp(batch)).toBe(timestamp);
});

test.each(['gzip', 'snappy', 'lz4', 'zstd'] as const)(
  'a small batch that decompresses beyond the limit is rejected: %s',
  async (compression) => {
    for (const [policy, limit] of [
      ['delete', 100_000],
      ['compact', 9_000_000],
    ] as const) {
      const machine = new FakeMachine({ 'cleanup.policy': [policy], 'max.decompressed.message.bytes': limit });
      const log = createRiver(await machine.open(), machine);
      const append = (bytes: number) => {
        const records = [{ timestamp: machine.clock.wall(), key: Buffer.from('k'), value: Buffer.alloc(bytes) }];
        return log.appendAsLeader(encodeBatch({ records, compression }), inEpoch(1), machine.clock.wall());
      };
      const message = expect.stringContaining(`max.decompressed.message.bytes=${limit}`);
      expect(append(limit)).toMatchObject({ error: Errors.MESSAGE_TOO_LARGE, message });
      expect(append(limit - 100)).toMatchObject({ error: Errors.NONE, baseOffset: 0 });
    }
  },
);

test.each(['none', 'zstd'] as const)('an unparsable record is rejected: %s', async (compression) => {
  const machine = new FakeMachine();
  const log = createRiver(await machine.open(), machine);
  const plain = batchOf(2);
  plain.writeInt8(0x7e, HEADER_BYTES); // the first record claims 63 bytes
  sealBatch(plain, 0);
  const append = log.appendAsLeader(recompressBatch(plain, compression), inEpoch(1), machine.clock.wall());
  expect(append).toMatchObject({ error: Errors.INVALID_RECORD, message: expect.stringContaining('record 0') });
  expect(log.endOffset).toBe(0);
});

test('a rejected timestamp is reported together with the time of the broker', async () => {
  const machine = new FakeMachine({ 'message.timestamp.before.max.ms': 1000 });
  const log = createRiver(await machine.open(), machine);
  const wall = machine.clock.wall();
  const rejection = (timestamp: number) => log.appendAsLeader(batchOf(1, { timestamp }), inEpoch(1), wall);
  expect(rejection(wall + 7_200_000)).toMatchObject({
    error: Errors.INVALID_TIMESTAMP,
    message:
      "timestamp 1700007201000 is more than message.timestamp.after.max.ms ahead of the broker's clock (record: 2023-11-15T00:13:21.000Z, broker: 2023-11-14T22:13:21.000Z)",
  });
  expect(rejection(wall - 1001).message).toContain('message.timestamp.before.max.ms behind');
  expect(rejection(9e15).message).toContain('record: no date');
  expect(rejection(-1).error).toBe(Errors.NONE); // -1 means no timestamp.
});

describe('a batch of a request that has used up its decompression budget', () => {
  const BUDGET = 128 * 1024 * 1024;

  async function inspect(batch: Buffer, settings: ConstructorParameters<typeof FakeMachine>[0] = {}) {
    const machine = new FakeMachine(settings);
    const meter = { bytes: BUDGET };
    const inspection = createRiver(await machine.open(), machine).inspect(batch, meter);
    expect(meter.bytes).toBe(BUDGET);
    return inspection;
  }

  test('is accepted by its header on an ordinary topic', async () => {
    const batch = zerosBatch(1000);
    expect(await inspect(batch)).toMatchObject({ stored: batch, summary: { newest: maxTimestamp(batch) } });
  });

  test('is still checked against its checksum', async () => {
    const batch = zerosBatch(1000);
    batch[batch.length - 1]! ^= 1;
    expect(await inspect(batch)).toMatchObject({ error: Errors.CORRUPT_MESSAGE });
  });

  test.each([{ 'compression.type': 'gzip' as const }, { 'cleanup.policy': ['compact' as const] }])(
    'gets a retriable error with %j',
    async (settings) => {
      expect(await inspect(zerosBatch(1000), settings)).toMatchObject({ error: Errors.REQUEST_TIMED_OUT });
    },
  );
});

test('a timestamp beyond 2^53 is not blamed on a limit that the topic could raise', async () => {
  const machine = new FakeMachine({ 'message.timestamp.after.max.ms': Number.MAX_SAFE_INTEGER });
  const log = createRiver(await machine.open(), machine);
  const append = log.appendAsLeader(batchOf(1, { timestamp: 2 ** 60 }), inEpoch(1), machine.clock.wall());
  expect(append).toMatchObject({ error: Errors.INVALID_TIMESTAMP, message: expect.stringContaining('beyond 2^53') });
});
