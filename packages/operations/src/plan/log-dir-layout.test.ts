import { type LogDirDescription, MoldauError } from '@moldau/client';
import { expect, test } from 'vitest';
import { LogDirLayout } from './log-dir-layout.ts';

const replica = (partition: number, bytes = 10, future = false) => ({ topic: 'web', partition, bytes, future });
const dir = (path: string, rest: Partial<LogDirDescription> = {}): LogDirDescription => ({
  broker: 1,
  path,
  totalBytes: 100,
  usableBytes: 50,
  cordoned: false,
  replicas: [],
  error: undefined,
  ...rest,
});
const layout = new LogDirLayout([
  dir('/a', { replicas: [replica(1, 60), replica(0), replica(2)] }),
  dir('/b', { replicas: [replica(2, 5, true)] }),
  dir('/cordoned', { cordoned: true, replicas: [replica(3)] }),
  dir('/failed', { error: new MoldauError('KAFKA_STORAGE_ERROR', '/failed'), replicas: [replica(4, -1)] }),
  dir('', { broker: 2, error: new MoldauError('REQUEST_TIMED_OUT', 'the disk of broker 2') }),
]);
const move = (partition: number, path: string, broker = 1) => ({ topic: 'web', partition, path, broker });

test.each([
  [move(0, 'b'), 'the log directories of broker 1 are /a, /b'],
  [move(0, '/b/web-0'), 'is no log directory'],
  [move(0, ''), 'is no log directory'],
  [move(9, '/b'), 'broker 1 has no replica'],
  [move(0, '/cordoned'), 'cordoned.log.dirs'],
  [move(0, '/failed'), '/failed is offline'],
  [move(4, '/b'), 'the replica on broker 1 is offline'],
  [move(1, '/b'), 'too little free space'],
  [move(0, '/b', 2), 'the disk of broker 2'],
  [move(0, '/b', 3), 'no broker 3 is running'],
])('%j is rejected: %s', (wanted, problem) => expect(layout.problemOf(wanted)).toContain(problem));

test('a replica may stay in a cordoned directory, and a coming one may move', () => {
  expect([move(0, '/b/'), move(3, '/cordoned')].map((each) => layout.problemOf(each))).toEqual([undefined, undefined]);
  expect(layout.problemOf(move(9, '/b'), true)).toBeUndefined();
});

test('a replica that is moving away is not settled', () => {
  expect([move(0, '/a'), move(2, '/a'), move(2, '/b')].map((each) => layout.isSettled(each))).toEqual([
    true,
    false,
    false,
  ]);
});
