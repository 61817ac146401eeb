import type { Mutant } from './mutant.ts';

const cache = 'storage/src/read/batch-cache.ts';

/** Bugs that return a frame (the pooled buffer of a received message) to the pool while it is still being read. */
export const frameMutants: readonly Mutant[] = [
  {
    id: 102,
    name: 'a frame is released while its records await transaction verification',
    edits: [
      {
        file: 'broker/src/api/records/produce.ts',
        from: 'context, verified);',
        to: 'context, verified);\n    context.frame?.release();',
      },
    ],
    test: 'broker/src/coordination/transactions/transactions.test.ts',
  },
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
  {
    id: 104,
    name: 'a read does not retain the frames of its batches',
    edits: [{ file: cache, from: 'holds.push(hold);', to: 'hold.release();' }],
    test: 'storage/src/log/log-frames.test.ts',
  },
  {
    id: 105,
    name: 'a frame is released when a truncation drops its batch',
    edits: [
      { file: cache, from: 'chunk.owner = undefined;', to: 'chunk.owner = undefined;\n    chunk.hold?.release();' },
    ],
    test: 'storage/src/log/log-frames.test.ts',
  },
  {
    id: 106,
    name: 'frames are released when a fetch response is sent, not when it has arrived',
    edits: [
      {
        file: 'replication/src/leader/replica-fetch-session.ts',
        from: 'pushAll(this.#holds, update.holds ?? []);',
        to: 'for (const hold of update.holds ?? []) hold.release();',
      },
    ],
    test: 'replication/src/leader/replica-fetch-session.test.ts',
  },
];
