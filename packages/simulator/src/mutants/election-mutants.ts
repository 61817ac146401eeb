import type { Mutant } from './mutant.ts';

/** Bugs in the controller's ISR changes and leader elections. */
export const electionMutants: readonly Mutant[] = [
  {
    id: 17,
    name: 'a replica with a stale broker epoch joins the ISR',
    edits: [
      {
        file: 'controller/src/partitions/alter-partition.ts',
        from: '?.epoch === (brokerEpoch as BrokerEpoch);',
        to: '?.epoch !== undefined;',
      },
      {
        file: 'replication/src/peer-brokers.ts',
        from: 'isAlive && broker?.epoch === epoch &&',
        to: 'isAlive && broker !== undefined &&',
      },
    ],
    test: 'controller/src/brokers/brokers.test.ts',
  },
  {
    id: 18,
    name: 'an ISR proposal with a stale partition epoch is accepted',
    edits: [
      {
        file: 'controller/src/partitions/alter-partition.ts',
        from: 'if (proposal.partitionEpoch < partition.partitionEpoch) return Errors.INVALID_UPDATE_VERSION;',
        to: '',
      },
    ],
    test: 'controller/src/brokers/brokers.test.ts',
  },
  {
    id: 20,
    name: 'a replica whose disk was lost stays in the ISR or ELR',
    edits: [
      {
        file: 'controller/src/brokers/broker-registration-control.ts',
        from: 'if (!sameDisk || isSpare || lost.get(topicId)?.has(partition)) return { lost: id, online: id };',
        to: '',
      },
    ],
    test: 'controller/src/brokers/brokers.test.ts',
  },
  {
    id: 21,
    name: 'the first replica in doubt that returns is elected',
    edits: [
      {
        file: 'controller/src/partitions/partition-control.ts',
        from: 'if (known.length >= requiredReports) return',
        to: 'if (known.length > 0) return',
      },
    ],
    test: 'controller/src/partitions/elections.test.ts',
  },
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
    id: 69,
    name: 'among logs with the same last epoch, the last to report is elected',
    edits: [
      {
        file: 'controller/src/partitions/partition-control.ts',
        from: 'epoch > bestEpoch || (epoch === bestEpoch && offset > bestOffset)',
        to: 'epoch >= bestEpoch',
      },
    ],
    test: 'controller/src/partitions/elections.test.ts',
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
