import { expect, test } from 'vitest';
import { SeededRandom } from '../kernel/seeded-random.ts';
import { Link } from './link.ts';

test('a link regains its latency when all slowdowns have ended, in any order', () => {
  const link = new Link('a', 'b', [1, 1], new SeededRandom(1));
  const delay = () => Math.min(...Array.from({ length: 20 }, () => link.delay())); // packet loss occasionally adds a delay
  const [first, second] = [link.slowDown([50, 50]), link.slowDown([90, 90])];
  expect(delay()).toBe(90);
  first();
  expect(delay()).toBe(90);
  second();
  expect(delay()).toBe(1);
});
