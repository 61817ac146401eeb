import { Errors, type ProducerId, type Timestamp, type TopicConfiguration } from '@moldau/core';
import { encodeBatch } from '@moldau/records';
import { expect, test } from 'vitest';
import { FakeMachine } from '../testing/fake-machine.ts';
import { createRiver, inEpoch } from '../testing/sample-log.ts';

function keyless(baseSequence: number): Buffer {
  const records = [{ timestamp: 1_700_000_000_000 as Timestamp, value: Buffer.from('value') }];
  return encodeBatch({ records, producerId: 7 as ProducerId, producerEpoch: 0, baseSequence });
}

test.each<[keyof typeof Errors, Partial<TopicConfiguration>]>([
  ['MESSAGE_TOO_LARGE', { 'max.message.bytes': 10 }],
  ['RECORD_LIST_TOO_LARGE', { 'segment.bytes': 10 }],
  ['INVALID_TIMESTAMP', { 'message.timestamp.before.max.ms': 1000 }],
  ['INVALID_RECORD', { 'cleanup.policy': ['compact'] }],
])('the retry of a written batch is a duplicate, even if a new batch would now get %s', async (name, changed) => {
  const machine = new FakeMachine();
  const log = createRiver(await machine.open(), machine);
  const wall = (machine.clock.wall() + 86_400_000) as Timestamp;
  const append = (batch: Buffer) => log.appendAsLeader(batch, inEpoch(1), wall);
  expect(append(keyless(0))).toMatchObject({ error: Errors.NONE, baseOffset: 0 });
  log.configure({ ...log.settings, ...changed });
  expect(append(keyless(0))).toMatchObject({ error: Errors.NONE, duplicate: true, baseOffset: 0 });
  expect(append(keyless(1)).error).toBe(Errors[name]);

  const corrupt = keyless(0);
  corrupt[corrupt.length - 1]! ^= 1;
  expect(append(corrupt).error).toBe(Errors.CORRUPT_MESSAGE);
  expect(append(keyless(0).subarray(0, 30)).error).toBe(Errors.CORRUPT_MESSAGE);
  expect(log.endOffset).toBe(1);
});
