import type { Mutant } from './mutant.ts';

const reader = 'client/src/consumer/partition-reader.ts';

/** Bugs in the SDK and in the parsing of Kafka requests. */
export const clientMutants: readonly Mutant[] = [
  {
    id: 70,
    name: 'a consumer drops its buffered records when the leader changes',
    edits: [
      {
        file: reader,
        from: '    this.clearPreferredReplica();\n  }',
        to: '    this.clearPreferredReplica();\n    this.buffer.clear();\n  }',
      },
    ],
  },
];
