import type { Mutant } from './mutant.ts';

/** Bugs in the controller's ISR changes and leader elections. */
export const electionMutants: readonly Mutant[] = [
  {
    id: 57,
    name: 'a restarted broker continues its leader epoch',
    edits: [
      {
        file: 'replication/src/replica-manager.ts',
        from: 'if (leaderEpoch > (this.#previousEpochs.get(partition) ?? NO_EPOCH)) partition.lead(',
        to: 'if (true) partition.lead(',
      },
      {
        file: 'controller/src/brokers/broker-registration-control.ts',
        from: 'const partitionChanges = this.#partitions.withdraw(id, now, (',
        to: 'const partitionChanges = { records: [], reports: [] }; void ((',
      },
    ],
  },
  {
    id: 68,
    name: 'a metadata snapshot omits the replicas in doubt',
    edits: [
      { file: 'metadata/src/partition-registration.ts', from: 'inDoubt: partition.inDoubt,', to: 'inDoubt: [],' },
    ],
  },
  {
    id: 62,
    name: 'a replica in doubt is elected although another candidate is not in doubt',
    edits: [
      {
        file: 'controller/src/partitions/partition-change.ts',
        from: 'const trusted = members.filter((id) => !inDoubtIds.includes(id));',
        to: 'const trusted = members;',
      },
    ],
  },
];
