import type { Mutant } from './mutant.ts';

const state = 'storage/src/producers/producer-state.ts';

/** Bugs in the deduplication of idempotent producers. */
export const producerMutants: readonly Mutant[] = [
  {
    id: 34,
    name: 'no producer batch is remembered for deduplication',
    edits: [{ file: state, from: 'DUPLICATE_WINDOW = 5', to: 'DUPLICATE_WINDOW = 0' }],
  },
  {
    id: 35,
    name: 'followers keep no producer state',
    edits: [
      {
        file: 'storage/src/log/log.ts',
        from: 'this.#append(batches, this.#epochs.assignBatches(batches, this.#endOffset), kind);',
        to: 'this.#append(batches, this.#epochs.assignBatches(batches, this.#endOffset), kind);\n    this.producers.clear();',
      },
    ],
  },
  {
    id: 36,
    name: 'a duplicate batch is acknowledged with the wrong offset',
    edits: [
      {
        file: 'storage/src/append/leader-append.ts',
        from: '(result.lastOffset - result.offsetDelta)',
        to: 'result.lastOffset',
      },
    ],
  },
  {
    id: 38,
    name: 'a block of producer ids is allocated twice',
    edits: [
      {
        file: 'controller/src/producer-id-control.ts',
        from: 'nextProducerId: first + BLOCK }',
        to: 'nextProducerId: first }',
      },
    ],
  },
];
