import type { Mutant } from './mutant.ts';

const cleaner = 'storage/src/compaction/batch-cleaner.ts';
const swap = 'storage/src/compaction/segment-swap.ts';

/** Bugs in log compaction. */
export const compactionMutants: readonly Mutant[] = [
  {
    id: 31,
    name: 'compaction drops the latest value',
    edits: [{ file: cleaner, from: 'keys.get(key) > offset', to: 'keys.get(key) >= offset' }],
  },
  {
    id: 32,
    name: 'recovery drops a cleaned segment that was replacing others',
    edits: [
      {
        file: 'storage/src/recovery/finish-swap.ts',
        from: 'if (range !== undefined && swapped',
        to: 'if (false && swapped',
      },
    ],
    test: 'storage/src/compaction/log-compaction.test.ts',
  },
  {
    id: 77,
    name: 'a cleaned segment replaces others before the checkpoint records it',
    edits: [
      { file: swap, from: '() => this.#host.begin(range),', to: '' },
      {
        file: swap,
        from: 'this.#fresh.file.release();',
        to: 'await this.#host.begin(range); this.#fresh.file.release();',
      },
    ],
  },
  {
    id: 78,
    name: 'a tombstone is removed while a replica lacks it',
    edits: [{ file: cleaner, from: 'return offset < this.#rules.allHave;', to: 'return offset >= 0;' }],
  },
  {
    id: 79,
    name: 'a replica that missed tombstones continues to fetch',
    edits: [
      {
        file: 'replication/src/follower/copy-leader.ts',
        from: 'if (lacksDeletions(log, response)) {',
        to: 'if (false) {',
      },
    ],
    test: 'replication/src/follower/copy-leader.test.ts',
  },
  {
    id: 80,
    name: 'a tombstone expires at a time that another replica set',
    edits: [
      {
        file: cleaner,
        from: 'known === undefined || lastOffset(batch, at) >= this.#rules.cleanedTo',
        to: 'known === undefined',
      },
    ],
    test: 'storage/src/compaction/log-compaction.test.ts',
  },
  {
    id: 81,
    name: 'an interrupted cleaning pass counts as complete',
    edits: [
      {
        file: 'storage/src/compaction/cleaning-pass.ts',
        from: 'const cleanedTo = Math.min(group.at(-1)!.nextOffset, upTo) as Offset;',
        to: 'const cleanedTo = upTo;',
      },
    ],
    test: 'storage/src/compaction/log-compaction.test.ts',
  },
  {
    id: 82,
    name: 'compaction continues beyond the keys in its table',
    edits: [
      {
        file: 'storage/src/compaction/cleaning-pass.ts',
        from: 'return { keys, upTo: full ?? this.#part.upTo };',
        to: 'return { keys, upTo: this.#part.upTo };',
      },
    ],
  },
  {
    id: 83,
    name: 'compaction removes the last marker of a producer',
    edits: [{ file: cleaner, from: 'isKnownProducer(id) && transactions.isLastMarker(batch, at)', to: 'false' }],
    test: 'storage/src/compaction/log-compaction.test.ts',
  },
  {
    id: 84,
    name: 'compaction removes the first batch of a leader epoch',
    edits: [{ file: cleaner, from: 'cleaned ?? (isFirstOfEpoch ?', to: 'cleaned ?? (false ?' }],
    test: 'storage/src/compaction/log-compaction.test.ts',
  },
  {
    id: 85,
    name: 'a cleaned segment is renamed before the old ones are durably deleted',
    edits: [
      {
        file: swap,
        from: '.deleted`)),\n      flush,',
        to: '.deleted`)),',
      },
    ],
    test: 'storage/src/compaction/log-compaction.test.ts',
  },
  {
    id: 86,
    name: 'records are compacted away while a coordinator loads them',
    edits: [
      { file: 'storage/src/log/log-cleanup.ts', from: "if (this.#log.pinned > 0) return resolve('pinned');", to: '' },
    ],
    test: 'storage/src/compaction/log-compaction.test.ts',
  },
  {
    id: 114,
    name: 'compaction treats a transaction as committed before its marker is written',
    edits: [
      {
        file: 'storage/src/compaction/cleanable-range.ts',
        from: 'Math.min(writtenStableOffset(log),',
        to: 'Math.min(log.lastStableOffset,',
      },
    ],
    test: 'storage/src/compaction/log-compaction.test.ts',
  },
];
