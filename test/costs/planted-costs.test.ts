import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { mutate } from '../../packages/simulator/src/mutants/mutant.ts';
import { plantedCosts } from './planted-costs.ts';

test.each(plantedCosts)('$name fits the source as it is', ({ edits }) => {
  for (const edit of edits) {
    const source = readFileSync(new URL(`../../packages/${edit.file}`, import.meta.url), 'utf8');
    expect(mutate(source, edit)).not.toBe(source);
  }
});
