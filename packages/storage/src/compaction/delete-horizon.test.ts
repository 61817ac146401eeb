import { UNBOUNDED } from '@moldau/core';
import { decodeBatch, deleteHorizonOf, encodeBatch } from '@moldau/records';
import { expect, test } from 'vitest';
import { batchesOf } from '../testing/compaction-history.ts';
import { FakeMachine } from '../testing/fake-machine.ts';
import { batchOf } from '../testing/sample-batches.ts';
import { createRiver, inEpoch } from '../testing/sample-log.ts';
import type { CleanerSettings } from './log-cleaner.ts';

const cleaner: CleanerSettings = {
  'log.cleaner.enable': true,
  'log.cleaner.threads': 1,
  'log.cleaner.dedupe.buffer.size': 1 << 20,
  'log.cleaner.io.buffer.size': 1000,
  'log.cleaner.io.max.bytes.per.second': Number.POSITIVE_INFINITY,
  'log.cleaner.backoff.ms': 1000,
};

test('the largest delete.retention.ms keeps tombstones, and changes no timestamp', async () => {
  const machine = new FakeMachine({
    'cleanup.policy': ['compact'],
    'segment.bytes': 400,
    'delete.retention.ms': UNBOUNDED,
  });
  const log = createRiver(await machine.open({ cleanerSetting: (name) => cleaner[name] }), machine);
  const timestamp = machine.clock.wall();
  const tombstone = encodeBatch({ records: [{ timestamp, key: Buffer.from('deleted'), value: null }] });
  for (const batch of [tombstone, ...Array.from({ length: 10 }, () => batchOf(1))])
    log.appendAsLeader(batch, inEpoch(1), timestamp);
  await machine.run();
  log.setHighWatermark(log.endOffset);
  log.allHave = log.flushedOffset;
  await machine.advance(5000);
  const [batch] = await batchesOf(machine, log);
  expect(decodeBatch(batch!)).toMatchObject([{ timestamp, value: null }]);
  expect(deleteHorizonOf(batch!)).toBe(2 ** 51);
});
