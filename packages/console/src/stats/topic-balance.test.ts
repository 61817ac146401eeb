import { expect, test } from 'vitest';
import { rateBetween } from './rate.ts';
import { balanceSeverity, type PartitionReplicaState, topicBalance } from './topic-balance.ts';

const placed = (replicas: number[], state: Partial<PartitionReplicaState> = {}): PartitionReplicaState => {
  return { leader: replicas[0]!, replicas, isr: replicas, adding: [], ...state };
};
const even = [0, 1, 2, 3, 4, 5].map((first) => placed([0, 1, 2].map((place) => ((first + place) % 3) + 1)));

test('an evenly spread topic has no skew', () => {
  expect(topicBalance(even, 3)).toEqual({ spread: 100, skew: 0, leaderSkew: 0, preferred: 100, underReplicated: 0 });
});

test('one broker with more than its share is a third of three', () => {
  const partitions = [
    placed([1, 2]),
    placed([1, 2]),
    placed([1, 3]),
    placed([1, 2], { isr: [1] }),
    placed([2, 1], { leader: 1 }),
  ];
  const balance = topicBalance(partitions, 4);
  expect(balance).toEqual({ spread: 75, skew: 33, leaderSkew: 33, preferred: 80, underReplicated: 20 });
  expect(balanceSeverity({ ...balance, partitionCount: 5, replicationFactor: 2 }, 4)).toEqual({
    spread: 'warn',
    skew: 'warn',
    leaderSkew: 'warn',
    preferred: 'good',
    underReplicated: 'warn',
  });
});

test('after the death of a broker only the others count', () => {
  const after = even.map(({ replicas, leader }) =>
    placed([...replicas], { isr: replicas.filter((id) => id !== 1), leader: leader === 1 ? 2 : leader }),
  );
  expect(topicBalance(after, 2)).toEqual({ spread: 100, skew: 0, leaderSkew: 50, preferred: 66, underReplicated: 100 });
});

test('a small topic need not be on every broker', () => {
  const balance = topicBalance([placed([1])], 3);
  expect(balanceSeverity({ ...balance, partitionCount: 1, replicationFactor: 1 }, 3).spread).toBe('good');
});

test('a counter that fell gives no rate', () => {
  expect(rateBetween({ at: 1000, value: 10 }, { at: 3000, value: 30 })).toBe(10);
  expect(rateBetween({ at: 1000, value: 10 }, { at: 3000, value: 5 })).toBeNull();
  expect(rateBetween({ at: 9000, value: 10 }, { at: 3000, value: 30 })).toBeNull();
  expect(rateBetween(undefined, { at: 3000, value: 30 })).toBeNull();
});
