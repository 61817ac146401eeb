import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { mutate } from '../mutants/mutant.ts';
import { searchMutant } from './io/search-mutant.ts';
import { modelMutants } from './mutants.ts';

/** These mutants are found within few states. `npm run models -- --mutants` covers the rest. */
const quick = [
  'a vote is sent before it is on disk',
  'a follower reports unflushed records',
  'a removed node never starts an election',
  'the high watermark counts unflushed records',
  'a restarted broker continues its leader epoch',
  "a transaction's records reuse the verification of the previous one",
  'the verifier shares one verification between transaction versions',
];

test.each(quick)('the search finds: %s', async (name) => {
  const { problem, trace } = await searchMutant(modelMutants.find((mutant) => mutant.name === name)!, 20_000);
  expect(problem).toMatch(/^[RPX]\d+ /);
  expect(trace.length).toBeGreaterThan(1);
});

test.each(modelMutants)('the mutant applies to the current source: $name', ({ edits }) => {
  for (const edit of edits) {
    const source = readFileSync(new URL(`../../../${edit.file}`, import.meta.url), 'utf8');
    expect(mutate(source, edit)).not.toBe(source);
  }
});

test('each model has at least two bugs to find', () => {
  for (const model of ['raft', 'raft-three-nodes', 'replication', 'transactions'])
    expect(modelMutants.filter((mutant) => mutant.model === model).length).toBeGreaterThanOrEqual(2);
});
