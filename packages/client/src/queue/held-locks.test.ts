import type { Instant } from '@moldau/core';
import { messages } from '@moldau/rpc';
import { expect, test } from 'vitest';
import type { ConsumerRecord } from '../record.ts';
import { HeldLocks } from './held-locks.ts';
import { QueuePartition } from './queue-partition.ts';

test('a worker prefetches only the records that fit into its memory, and still fills its slots', () => {
  const locks = new HeldLocks({
    now: () => 0 as Instant,
    prefetchBytes: 35_000,
    window: undefined,
    settings: () => messages.client.QueueSettings.create({ lockMs: 30_000 }),
    acknowledge: () => undefined as never,
    lost() {},
  });
  const partition = new QueuePartition({ topic: 'mail', partition: 0, topicId: Buffer.alloc(16) });
  const add = (offset: number, bytes: number) => {
    const record = { offset, key: null, value: Buffer.alloc(bytes), headers: [] } as unknown as ConsumerRecord;
    return locks.add(partition, record, 'state', messages.client.AcquiredRange.create());
  };
  locks.prefetch = 1000;
  expect([0, 1, 2, 3].map((offset) => add(offset, 10_000))).toEqual([true, true, true, false]);
  expect(locks.free).toBe(0);
  locks.returnReady();
  locks.wanted = 1;
  expect([4, 5].map((offset) => add(offset, 100_000))).toEqual([true, false]);
});
