import type { GroupMember, QueuePartitionDescription } from '@moldau/client';
import { MoldauError } from '@moldau/core';
import { expect, test } from 'vitest';
import { describedQueue } from './describe-queue.ts';

const worker: GroupMember = { id: 'w', instanceId: '', clientId: 'mailer', host: '10.0.0.1', assignment: [] };
const idle = {
  startOffset: 9,
  logStartOffset: 0,
  highWatermark: 9,
  lag: 0,
  ready: 0,
  suspects: 0,
  inflight: 0,
  delayed: 0,
  archiving: 0,
  oldestAgeMs: 0,
};

function describe(changes: Partial<QueuePartitionDescription>, members = [worker]) {
  const partitions = [changes, {}].map((own, partition) => {
    return { topic: 'orders', partition, ...idle, stall: null, deadLetterFault: null, error: undefined, ...own };
  });
  const settings = { maxAttempts: 5, lockMs: 30_000, deadLetterTopic: 'dlq.mail', deadLetters: -1 };
  return describedQueue({ group: 'mail', state: 'Stable', coordinator: 1, members, ...settings, partitions });
}

test.each<[Partial<QueuePartitionDescription>, RegExp]>([
  [
    { lag: 2, archiving: 2, deadLetterFault: 'the topic is missing' },
    /2 records cannot be written to dlq.mail: the topic/,
  ],
  [{ lag: 9, stall: 'lock-limit' }, /orders-0 as the group allows.*share.partition.max.record.locks/],
  [{ lag: 9, stall: 'waiting-limit' }, /orders-0 wait for another attempt/],
  [{ lag: 9, stall: 'open-transaction' }, /open transaction.*orders-0.*find-hanging/],
  [{ lag: 9, stall: 'coordinator' }, /cannot reach the group coordinator/],
  [{ lag: -1, ready: -1, error: new MoldauError('LEADER_NOT_AVAILABLE', 'orders-0') }, /No leader reports on orders-0/],
])('the diagnosis names the cause of a stall: %j', (changes, cause) => {
  expect(describe(changes)).toMatchObject({ isStalled: true, diagnosis: expect.stringMatching(cause) });
});

test('a queue without workers is stalled only if it has lag', () => {
  expect(describe({}, [])).toMatchObject({
    isStalled: false,
    diagnosis: 'Every record is finished.',
    deadLetters: null,
  });
  expect(describe({ lag: 1, ready: 1 }, [])).toMatchObject({
    isStalled: true,
    diagnosis: expect.stringMatching(/no workers/),
  });
});

test('the totals add up, and an unknown age is not reported as 0', () => {
  const busy = { lag: 7, ready: 4, inflight: 2, delayed: 1 };
  expect(describe({ ...busy, oldestAgeMs: 50 })).toMatchObject({ ...busy, oldestAgeMs: 50, isStalled: false });
  expect(describe({ ...busy, oldestAgeMs: -1 }).oldestAgeMs).toBeNull();
});
