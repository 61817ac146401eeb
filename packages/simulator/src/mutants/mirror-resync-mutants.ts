import type { Mutant } from './mutant.ts';

const test = 'simulator/src/source/mirror-resync.test.ts';

/** Bugs in the cut with which a resync discards the end of a mirror partition. */
export const mirrorResyncMutants: readonly Mutant[] = [
  {
    id: 310,
    name: 'a cut looks for open transactions only if the producer state still has a transactional producer',
    edits: [{ file: 'storage/src/log/cut-log.ts', from: 'log.transactions !==', to: 'log.producers.transactions !==' }],
    test,
  },
  {
    id: 311,
    name: "a promoted log's snapshot omits a transaction of the source that a cut has opened again",
    edits: [
      { file: 'storage/src/producers/producer-state.ts', from: ' || batch.transactionStart !== NO_OFFSET', to: '' },
    ],
    test,
  },
  {
    id: 312,
    name: 'a promotion goes by the high watermark, although an in-sync replica has started over',
    edits: [{ file: 'mirror/src/fetch/mirror-fetchers.ts', from: 'copy.isHighWatermarkReplicated ?', to: 'true ?' }],
    test,
  },
];
