import type { Mutant } from './mutant.ts';

const handover = 'replication/src/leader/handover.ts';

/** Bugs in planned leader changes. */
export const handoverMutants: readonly Mutant[] = [
  {
    id: 470,
    name: 'a leader proposes a successor that has not reached the log end',
    edits: [{ file: handover, from: 'role.position(id) >= this.#goal', to: 'role.position(id) >= 0' }],
    test: 'simulator/src/scenarios/handover/handover.slow.test.ts',
  },
  {
    id: 471,
    name: 'a leader acknowledges alone again while its handover may still commit',
    edits: [{ file: handover, from: "else this.#release('guarding');", to: 'else this.end();' }],
    test: 'replication/src/leader/handover.test.ts',
  },
  {
    id: 472,
    name: 'a reassignment removes the leader without a handover',
    edits: [
      {
        file: 'controller/src/partitions/partition-control.ts',
        from: 'if (isRemoved && this.handovers.isUsedBy(leader)) return outcome;',
        to: '',
      },
    ],
    test: 'controller/src/partitions/wanted-handovers.test.ts',
  },
];
