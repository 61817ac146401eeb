import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { checkedFiles, findRetiredWords } from './retired-words.ts';

test('no file of the repository has a retired word', () => {
  expect(findRetiredWords(checkedFiles(dirname(import.meta.dirname)))).toEqual([]);
});

test('a retired word is found in a path, in prose and inside an identifier', () => {
  const text = 'const a = judgeAnswer(PATIENCE_MS);\n// The broker refuses the task.';
  expect(findRetiredWords([{ path: 'a/trial-world.ts', text }]).map((line) => line.split(';')[0])).toEqual([
    "a/trial-world.ts: the path has 'trial'",
    "a/trial-world.ts:1: has 'judge'",
    "a/trial-world.ts:1: has 'answer'",
    "a/trial-world.ts:1: has 'patience'",
    "a/trial-world.ts:2: has 'refuses'",
  ]);
});

test('a released name is allowed, but only in the paths that need it', () => {
  const found = (path: string, text: string) => findRetiredWords([{ path, text }]).length;
  expect(found('docs/a.md', 'moldau_lanes_refused')).toBe(0);
  expect(found('packages/core/src/ports.ts', 'end.refusal')).toBe(0);
  expect(found('packages/raft/src/votes.ts', 'const refusal = 1')).toBe(1);
});
