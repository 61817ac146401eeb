import type { Mutant } from './mutant.ts';

const transaction = 'coordinator/src/transaction/transaction.ts';
const endTransaction = 'coordinator/src/transaction/end-transaction.ts';
const verifier = 'broker/src/coordination/transactions/transaction-verifier.ts';
const rounds = 'broker/src/coordination/transactions/marker-sender.ts';
const partition = 'replication/src/partition.ts';
const offsets = 'coordinator/src/group/offset-store.ts';

/** Bugs in the atomicity of transactions. */
export const transactionMutants: readonly Mutant[] = [
  {
    id: 39,
    name: 'one partition of a transaction gets no marker',
    edits: [
      {
        file: rounds,
        from: 'for (const partition of partitionIds) {',
        to: 'for (const partition of partitionIds.slice(1)) {',
      },
    ],
    model: 'transactions',
  },
  {
    id: 40,
    name: 'a transaction is complete before its last partition has the marker',
    edits: [{ file: rounds, from: 'if (round.remaining > 0 ||', to: 'if (round.remaining > 1 ||' }],
    model: 'transactions',
  },
  {
    id: 41,
    name: 'an open transaction does not hold back the last stable offset',
    edits: [
      {
        file: 'storage/src/producers/open-transactions.ts',
        from: 'Math.min(this.#firstOpen ?? highWatermark, highWatermark)',
        to: 'Number(highWatermark)',
      },
    ],
  },
  {
    id: 42,
    name: 'a fetch response omits the last aborted transaction',
    edits: [
      {
        file: 'storage/src/producers/transaction-index.ts',
        from: 'for (let i = this.#countBelow(from); i < this.#count; i++) {',
        to: 'for (let i = this.#countBelow(from); i < this.#count - 1; i++) {',
      },
    ],
  },
  {
    id: 43,
    name: 'the coordinator serves a fenced producer',
    edits: [
      {
        file: transaction,
        from: 'known.producerId === producerId && known.producerEpoch === producerEpoch',
        to: 'known.producerId === producerId && known.producerEpoch >= producerEpoch',
      },
    ],
    model: 'transactions',
  },
  {
    id: 44,
    name: "a transaction's records reuse the verification of the previous one",
    edits: [{ file: verifier, from: 'this.#verified.get(partition)?.delete(producerId);', to: '' }],
    model: 'transactions',
  },
  {
    id: 45,
    name: 'offsets take effect before their transaction commits',
    edits: [{ file: offsets, from: 'if (producerId === NO_PRODUCER) {', to: 'if (producerId >= NO_PRODUCER) {' }],
  },
  {
    id: 46,
    name: 'a new coordinator does not complete a prepared transaction',
    edits: [
      {
        file: 'coordinator/src/transaction/transaction-shard.ts',
        from: 'else if (isPrepared(known)) this',
        to: 'else if (isPrepared(known) && id === undefined) this',
      },
    ],
    model: 'transactions',
  },
  {
    id: 47,
    name: 'EndTxn succeeds while another EndTxn is in progress',
    edits: [
      {
        file: endTransaction,
        from: 'if (known !== undefined && isPrepared(known)) return reject(caller, Errors.CONCURRENT_TRANSACTIONS);',
        to: 'if (known !== undefined && isPrepared(known)) return respond(caller, Errors.NONE, successor(known));',
      },
    ],
    model: 'transactions',
  },
  {
    id: 94,
    name: 'the verifier accepts a response from before a marker',
    edits: [{ file: verifier, from: '|| write.isStale ||', to: '||' }],
    model: 'transactions',
  },
  {
    id: 95,
    name: "a producer's retry is recognized by the next lower epoch",
    edits: [
      {
        file: transaction,
        from: 'producerEpoch === known.lastProducerEpoch',
        to: 'producerEpoch === known.producerEpoch - 1',
      },
    ],
    model: 'transactions',
  },
  {
    id: 96,
    name: 'a late InitProducerId aborts the current transaction',
    edits: [
      {
        file: 'coordinator/src/transaction/init-producer-id.ts',
        from: 'if (!isNew && !isCurrent(known, request))',
        to: 'if (!isNew && !isOpen && !isCurrent(known, request))',
      },
    ],
    model: 'transactions',
  },
  {
    id: 97,
    name: 'an empty commit is stored as an abort',
    edits: [
      {
        file: endTransaction,
        from: 'committed ? Status.CompleteCommit : Status.CompleteAbort',
        to: 'Status.CompleteAbort',
      },
    ],
    model: 'transactions',
  },
  {
    id: 98,
    name: 'a deposed coordinator reports success',
    edits: [
      {
        file: 'coordinator/src/transaction/respond.ts',
        from: 'new Set([\n  Errors.NONE,',
        to: 'new Set([',
      },
    ],
    model: 'transactions',
  },
  {
    id: 99,
    name: 'a marker for a previous leader epoch is accepted',
    edits: [
      {
        file: partition,
        from: 'this.#appendMarkerIfAllowed(marker, leaderEpoch, wall)',
        to: 'this.#appendMarkerIfAllowed(marker, this.leaderEpoch, wall)',
      },
    ],
    model: 'transactions',
  },
  {
    id: 101,
    name: 'the verifier shares one verification between transaction versions',
    edits: [{ file: verifier, from: ' && verification.version === version;', to: ';' }],
    model: 'transactions',
  },
];
