import type { Mutant } from './mutant.ts';

const input = 'client/src/consumer/group/transaction-input.ts';

/** Bugs that break a consume-transform-produce loop although every log is replicated correctly. */
export const exactlyOnceMutants: readonly Mutant[] = [
  {
    id: 118,
    name: 'a coordinator adds a partition that its metadata lacks, and skips its marker',
    edits: [
      {
        file: 'broker/src/coordination/transactions/transaction-joins.ts',
        from: 'if (!topics.every((topic) => isInImage(image, topic)))',
        to: 'if (image === undefined)',
      },
    ],
  },
  {
    id: 119,
    name: 'a transaction that fails before tx.commit does not rewind the consumer',
    edits: [
      {
        file: 'client/src/consumer.ts',
        from: 'return this.#group?.input.claim(how.producerHasCommitted);',
        to: 'return undefined;',
      },
    ],
  },
  {
    id: 120,
    name: 'a transaction commits records of a lost assignment',
    edits: [
      { file: input, from: 'if (isLost) return () => assignmentLost(record);', to: '' },
      { file: input, from: 'problem: lost && assignmentLost(lost)', to: 'problem: undefined' },
    ],
  },
];
