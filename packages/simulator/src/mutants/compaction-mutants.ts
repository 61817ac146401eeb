import type { Mutant } from './mutant.ts';

const cleaner = 'storage/src/compaction/batch-cleaner.ts';
const swap = 'storage/src/compaction/segment-swap.ts';

/** Bugs in log compaction. */
export const compactionMutants: readonly Mutant[] = [
  {
    id: 31,
    name: 'compaction drops the newest value',
    edits: [{ file: cleaner, from: 'keys.get(key) > offset', to: 'keys.get(key) >= offset' }],
  },
  {
    id: 32,
    name: 'a start drops the segment that was taking the place of others',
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
    name: 'a cleaned segment takes the place of others before the row says so',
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
    name: 'a deletion goes while a replica lacks it',
    edits: [{ file: cleaner, from: 'return offset < this.#rules.allHave;', to: 'return offset >= 0;' }],
  },
  {
    id: 79,
    name: 'a replica that missed deletions goes on',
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
    name: 'a deletion goes by the time that another replica set',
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
    name: 'a pass that stops half-way counts as whole',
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
    name: 'compaction goes on behind the keys that it knows',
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
    name: 'the last marker of a producer goes',
    edits: [{ file: cleaner, from: 'isKnownProducer(id) && transactions.isLastMarker(batch, at)', to: 'false' }],
    test: 'storage/src/compaction/log-compaction.test.ts',
  },
  {
    id: 84,
    name: 'the first batch of a leader epoch goes',
    edits: [{ file: cleaner, from: 'cleaned ?? (isFirstOfEpoch ?', to: 'cleaned ?? (false ?' }],
    test: 'storage/src/compaction/log-compaction.test.ts',
  },
  {
    id: 85,
    name: 'a cleaned segment gets its name before the old ones are gone for good',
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
    name: 'compaction takes a transaction for committed while its marker is not in the files',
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
