import type { Mutant } from './mutant.ts';

/** Bugs in the handling of several log directories: moves between them, and their failure. */
export const logDirMutants: readonly Mutant[] = [
  {
    id: 215,
    name: 'a move omits the records that arrived during its last round',
    edits: [
      {
        file: 'storage/src/move/replica-copy.ts',
        from: '      await this.#copyBatches(segment, () => Promise.resolve());',
        to: '      if (this.#bytesOf(segment) === 0) await this.#copyBatches(segment, () => Promise.resolve());',
      },
    ],
    profile: 'log-dirs',
  },
  {
    id: 219,
    name: 'an offline replica stays in the ISR',
    edits: [
      {
        file: 'controller/src/partitions/partition-change.ts',
        from: 'available(id) && !offline.includes(id);',
        to: 'available(id);',
      },
    ],
    profile: 'log-dirs',
  },
];
