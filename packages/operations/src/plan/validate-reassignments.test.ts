import { expect, test } from 'vitest';
import { reassignmentProblem } from './validate-reassignments.ts';

const rules = { brokers: [1, 2, 3, 4], minInSync: new Map([['web', 2]]) };
const current = { leader: 1, replicas: [1, 2, 3], isr: [1, 2, 3], elr: [], adding: [] as number[] };
const problem = (target: number[], state: Partial<typeof current> = {}) =>
  reassignmentProblem({ topic: 'web', target }, { ...current, ...state }, rules);

test('accepts valid targets', () => {
  for (const target of [[4], [3, 2, 1], [4, 1, 2], [1, 2, 3, 4]]) expect(problem(target)).toBeUndefined();
});

test('explains what the controller would reject', () => {
  expect(problem([1, 7])).toBe('there is no broker 7; the cluster has 1, 2, 3, 4');
  expect(problem([3, 2, 2])).toBe('broker 2 is named twice');
  expect(problem([])).toBe('it would have no replicas');
  expect(reassignmentProblem({ topic: 'web', target: [1] }, undefined, rules)).toBe('there is no such partition');
});

test('a cordoned broker keeps its replica, but gets no new one', () => {
  const problemWith = (cordoned: number[]) =>
    reassignmentProblem({ topic: 'web', target: [1, 4] }, current, { ...rules, cordoned });
  expect([problemWith([1]), problemWith([4])]).toEqual([undefined, expect.stringMatching(/^broker 4 is cordoned/)]);
});

test('an ongoing reassignment must keep enough in-sync replicas', () => {
  const moving = { replicas: [4, 1, 2], adding: [4], isr: [1, 4] };
  expect(problem([3, 1], moving)).toBe(
    'the ongoing reassignment still needs broker 4: the other replicas are not in sync',
  );
  expect(problem([3, 1], { ...moving, isr: [1, 2, 4] })).toBeUndefined();
});

test('a broker without the object store keeps its replica of a tiered topic, but gets no new one', () => {
  const problemWith = (topic: string, storeless: number[]) =>
    reassignmentProblem({ topic, target: [1, 4] }, current, {
      ...rules,
      tiering: { topics: new Set(['web']), storeless },
    });
  expect([problemWith('web', [1]), problemWith('local', [4])]).toEqual([undefined, undefined]);
  expect(problemWith('web', [4])).toMatch(/^broker 4 has no remote.log.storage.url/);
});
