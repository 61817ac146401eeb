import type { Mutant } from './mutant.ts';

const reader = 'client/src/consumer/partition-reader.ts';

/** Bugs in the SDK and in the parsing of Kafka requests. */
export const clientMutants: readonly Mutant[] = [
  {
    id: 64,
    name: 'more batches follow a pending one than brokers can deduplicate',
    edits: [
      {
        file: 'client/src/producer/partition-queue.ts',
        from: '(isNew ? this.#ahead.length : 0)',
        to: '(isNew ? 0 : 0)',
      },
    ],
    test: 'client/src/producer/producer.test.ts',
  },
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
  {
    id: 71,
    name: 'a consumer skips ahead to the offset at which the logs diverge',
    edits: [{ file: reader, from: 'Math.min(this.#position, end) as Offset', to: 'end' }],
    test: 'client/src/consumer/consumer.test.ts',
  },
  {
    id: 72,
    name: 'a late response is applied to a batch that was sent again',
    edits: [
      {
        file: 'client/src/producer/producer-machine.ts',
        from: 'return batch.attempts === attempt && partition.inFlight.includes(batch);',
        to: 'return batch.attempts >= attempt && partition.inFlight.includes(batch);',
      },
    ],
    test: 'client/src/late-responses.test.ts',
  },
  {
    id: 76,
    name: 'unknown tagged fields in a request header are parsed as the body',
    edits: [
      {
        file: 'kafka-protocol/src/frame.ts',
        from: 'if (api !== undefined && isFlexible(api, apiVersion)) reader.skipTags();',
        to: 'if (api !== undefined && isFlexible(api, apiVersion)) reader.tagCount();',
      },
    ],
    test: 'kafka-protocol/src/frame.test.ts',
  },
];
