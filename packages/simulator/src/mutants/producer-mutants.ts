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
    id: 37,
    name: 'a sequence gap is accepted',
    edits: [
      {
        file: state,
        from: 'first === (epoch === last.epoch ? (last.lastSequence + 1) % SEQUENCES : 0)',
        to: '(epoch === last.epoch ? first > last.lastSequence : first === 0)',
      },
    ],
    test: 'storage/src/producers/producer-state.test.ts',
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
  {
    id: 66,
    name: 'the producer state is not truncated with the log',
    edits: [{ file: 'storage/src/log/log.ts', from: 'this.producers.truncateTo(offset);', to: '' }],
    test: 'storage/src/log/log-transactions.slow.test.ts',
  },
  {
    id: 122,
    name: 'a deposed leader rejects a batch that its successor has appended',
    edits: [
      {
        file: 'replication/src/leader/delayed-append.ts',
        from: 'leads && hasConverged(partition!) ? error : Errors.NOT_LEADER_OR_FOLLOWER',
        to: 'error',
      },
    ],
    test: 'broker/src/api/records/deposed-leader.test.ts',
  },
  {
    id: 123,
    name: 'the retry of a written batch is rejected by a limit that has changed',
    edits: [{ file: 'storage/src/append/leader-append.ts', from: ' && !isDuplicate(batches, producers)', to: '' }],
    test: 'storage/src/append/leader-append.test.ts',
  },
  {
    id: 124,
    name: 'a member misses an assignment that changed while its heartbeat was rejected',
    edits: [
      {
        file: 'broker/src/api/groups/member-stream.ts',
        from: 'this.#needsFullHeartbeat ? this.#subscription : sent',
        to: 'sent',
      },
    ],
    test: 'broker/src/api/groups/membership-service.test.ts',
  },
  {
    id: 125,
    name: 'a new leader rejects a batch that its predecessor can still commit',
    edits: [{ file: 'replication/src/leader/delayed-append.ts', from: ' && hasConverged(partition!)', to: '' }],
    test: 'broker/src/api/records/deposed-leader.test.ts',
  },
  {
    id: 126,
    name: 'a delayed first attempt is appended after its retry was rejected',
    edits: [{ file: 'broker/src/api/records/produce.ts', from: "context.requester.protocol === 'grpc'", to: 'false' }],
    test: 'broker/src/api/records/data-service.test.ts',
  },
  {
    id: 127,
    name: 'the SDK resends records in a new epoch while an earlier attempt can be appended',
    edits: [
      {
        file: 'client/src/producer/partition-queue.ts',
        from: 'if (!batch.hasUnknownAttempt) return undefined;',
        to: 'if (batch.length > 0) return undefined;',
      },
    ],
    test: 'client/src/producer/sequence-fence.test.ts',
  },
  {
    id: 128,
    name: "the SDK's probe ends at the boundary of a delayed batch",
    edits: [
      {
        file: 'client/src/producer/sequence-fence.ts',
        from: 'while (this.#boundaries.has(endOf({ first, length }))) length++;',
        to: '',
      },
    ],
    test: 'client/src/producer/sequence-fence.test.ts',
  },
];
