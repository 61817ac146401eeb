import type { Mutant } from './mutant.ts';

const cache = 'storage/src/read/batch-cache.ts';

/** Bugs that return a frame (the pooled buffer of a received message) to the pool while it is still being read. */
export const frameMutants: readonly Mutant[] = [
  {
    id: 103,
    name: 'a log does not retain the frame of its batches',
    edits: [
      {
        file: cache,
        from: 'new Chunk(from, next, bytes, hold)',
        to: '(hold?.release(), new Chunk(from, next, bytes))',
      },
    ],
  },
];
