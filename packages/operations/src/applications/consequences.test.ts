import { expect, test } from 'vitest';
import type { ApplicationLookup } from './application-lookup.ts';
import { consequencesOf } from './consequences.ts';

test('a lookup that runs out of time says that the change is unchecked', async () => {
  const signal = AbortSignal.abort();
  const lookup = { signal, markingTopics: () => Promise.reject(signal.reason) } as ApplicationLookup;
  expect(await consequencesOf(lookup, { action: 'add-partitions', names: ['orders'], partitions: 3 })).toEqual([
    { application: null, kind: null, message: expect.stringContaining('may harm one'), isRejected: false },
  ]);
});
