import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { mutate } from '../../packages/simulator/src/mutants/mutant.ts';
import { costMutants } from './cost-mutants.ts';

test.each(costMutants)('$name applies to the current source', ({ edits }) => {
  for (const edit of edits) {
    const source = readFileSync(new URL(`../../packages/${edit.file}`, import.meta.url), 'utf8');
    expect(mutate(source, edit)).not.toBe(source);
  }
});
