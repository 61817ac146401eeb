import type { Mutant } from './mutant.ts';

const writer = 'registry/src/store/schema-writer.ts';
const faults = 'simulator/src/scenarios/registry/faults.test.ts';

/** Bugs with which the schema registry reuses an id, repeats a change or hides one. */
export const registryMutants: readonly Mutant[] = [
  {
    id: 570,
    name: "each node's registry has its own transactional id",
    edits: [
      {
        file: writer,
        from: 'transactionalId: SCHEMAS_TRANSACTIONAL_ID,',
        to: 'transactionalId: SCHEMAS_TRANSACTIONAL_ID + this.#node.nodeId,',
      },
    ],
    profile: 'registry',
  },
  {
    id: 571,
    name: 'the registry does not catch up inside its transaction',
    edits: [
      { file: writer, from: '      await log.catchUp(TRANSACTION_MS);\n      if (producer', to: '      if (producer' },
    ],
    profile: 'registry',
  },
  {
    id: 572,
    name: 'the registry repeats a change whose commit was in doubt',
    edits: [{ file: writer, from: '      this.#settleIfCommitted();\n      const batch', to: '      const batch' }],
    test: faults,
  },
  {
    id: 573,
    name: 'the registry takes a topic that its node does not know for an empty one',
    edits: [
      {
        file: 'registry/src/store/schema-log.ts',
        from: '      await admin.createTopic({',
        to: '      if (false) await admin.createTopic({',
      },
    ],
    test: faults,
  },
];
