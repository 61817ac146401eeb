import { expect, test } from 'vitest';
import { Throughput } from './throughput.ts';

test('a transfer waits for the earlier ones, and idle time is not saved up', () => {
  const throughput = new Throughput(1000);
  expect([throughput.transfer(0, 500), throughput.transfer(100, 500), throughput.transfer(200, 0)]).toEqual([
    500, 1000, 1000,
  ]);
  expect(throughput.transfer(5000, 100)).toBe(5100);
});

test('a backlog drains at the normal speed once the limit has ended', () => {
  const throughput = new Throughput(1000);
  throughput.limit(100, 2000);
  expect([throughput.transfer(0, 100), throughput.transfer(0, 600), throughput.transfer(0, 100)]).toEqual([
    1000, 2500, 2600,
  ]);
});
