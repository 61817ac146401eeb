import type { Mutant } from './mutant.ts';

const cleaner = 'storage/src/compaction/batch-cleaner.ts';
const swap = 'storage/src/compaction/segment-swap.ts';

/** Bugs in log compaction. */
export const compactionMutants: readonly Mutant[] = [
  {
    id: 31,
    name: 'compaction drops the latest value',
    edits: [{ file: cleaner, from: 'keys.isReplaced(key, offset)', to: 'keys.get(key) >= offset' }],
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
    name: 'a tombstone is removed while a replica lacks it, and that replica keeps its log',
    knownSeed: 7,
    features: ['compaction'],
    // Either of the two rules hides the absence of the other.
    edits: [
      { file: cleaner, from: 'return offset < this.#rules.allHave;', to: 'return offset >= 0;' },
      {
        file: 'replication/src/follower/copy-leader.ts',
        from: 'if (lacksDeletions(log, response)) {',
        to: 'if (false) {',
      },
    ],
  },
  {
    id: 82,
    name: 'compaction continues beyond the keys in its table',
    edits: [
      {
        file: 'storage/src/compaction/cleaning-pass.ts',
        from: 'upTo: fullAt ?? this.#part.upTo,',
        to: 'upTo: this.#part.upTo,',
      },
    ],
  },
];
