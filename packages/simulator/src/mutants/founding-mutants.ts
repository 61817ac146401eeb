import type { Mutant } from './mutant.ts';

const rule = 'server/src/founding/founding-rule.ts';

/** Bugs in how empty nodes found or join a cluster. */
export const foundingMutants: readonly Mutant[] = [
  {
    id: 170,
    name: 'a majority founds a cluster despite controller.quorum.founding=all',
    edits: [
      { file: 'server/src/founding/founder-list.ts', from: "founding === 'majority'", to: 'founding !== undefined' },
    ],
    model: 'founding-all',
  },
  {
    id: 171,
    name: 'a silent founder counts as empty',
    edits: [{ file: rule, from: 'if (silent.length > 0) return', to: 'if (silent.length > 1) return' }],
    model: 'founding-seeds',
  },
  {
    id: 172,
    name: 'a majority founds a cluster after it has seen a member of one',
    edits: [{ file: rule, from: 'isMajority && !hasSeenCluster', to: 'isMajority' }],
    model: 'founding-majority',
  },
  {
    id: 173,
    name: 'every founder that finds the others empty founds a cluster',
    edits: [{ file: rule, from: 'if (first !== own)', to: 'if (first.nodeId > own.nodeId)' }],
    model: 'founding-all',
  },
  {
    id: 174,
    name: 'two joiners without records keep the identity of a lost founder for each other',
    edits: [
      {
        file: 'server/src/founding/seed-watch.ts',
        from: 'state.logEndOffset > 0 || !state.hasSeenCluster',
        to: 'state.isMember',
      },
    ],
    model: 'founding-seeds',
  },
];
