import { SeededRandom } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { assign, assignors, type Subscriber } from './assignors.ts';

const member = (memberId: string, topics: Iterable<string>, groupInstanceId: string | null = null): Subscriber => ({
  memberId,
  groupInstanceId,
  topics: new Set(topics),
});

/** Returns each member's partitions as text, such as `a0 b1`. */
function assigned(assignor: string, members: readonly Subscriber[], counts: Record<string, number>) {
  const entries = Array.from(assign(assignor, members, new Map(Object.entries(counts))), ([memberId, topics]) => {
    const names = [...topics].flatMap(([topic, partitions]) => partitions.map((partition) => topic + partition));
    return [memberId, names.join(' ')] as const;
  });
  return Object.fromEntries(entries);
}

test.each([
  ['range', { x: 'a0 a1 b0 b1', y: 'a2 b2' }],
  ['roundrobin', { x: 'a0 a2 b1', y: 'a1 b0 b2' }],
  ['RoundRobinAssigner', { x: 'a0 a2 b1', y: 'a1 b0 b2' }],
])('%s divides two topics of three partitions', (assignor, expected) => {
  expect(assigned(assignor, [member('y', 'ab'), member('x', 'ab')], { b: 3, a: 3 })).toEqual(expected);
});

test('static members keep their partitions when their member ids change', () => {
  const members = [member('x', 'a', 'second'), member('y', 'a', 'first'), member('a', 'a')];
  expect(assigned('range', members, { a: 3 })).toEqual({ y: 'a0', x: 'a1', a: 'a2' });
});

test.each([...assignors.keys()])('%s gives each partition to one subscriber, and divides each topic evenly', (name) => {
  const random = new SeededRandom(1);
  for (let round = 0; round < 200; round++) {
    const members = Array.from({ length: 1 + random.integer(5) }, (_, index) =>
      member(
        `m${index}`,
        [...'abc'].filter(() => random.integer(3) > 0),
      ),
    );
    const counts = new Map(members.flatMap(({ topics }) => [...topics].map((topic) => [topic, random.integer(9)])));
    const result = assign(name, members, counts);
    expect(result.size).toBe(members.length);
    for (const [topic, count] of counts) {
      const subscribers = members.filter(({ topics }) => topics.has(topic));
      const shares = subscribers.map(({ memberId }) => result.get(memberId)!.get(topic) ?? []);
      expect(shares.flat().sort()).toEqual(Array.from({ length: count }, (_, partition) => partition));
      for (const { length } of shares) expect(Math.abs(length - count / shares.length)).toBeLessThan(1);
    }
  }
});
