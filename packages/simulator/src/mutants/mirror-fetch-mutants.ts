import type { Mutant } from './mutant.ts';

const TRUNCATED_TEST = 'storage/src/log/truncated-transactions.test.ts';
const COPYING_TEST = 'simulator/src/scenarios/mirrors/mirror-copying.slow.test.ts';
const PROMOTION_TEST = 'simulator/src/scenarios/mirrors/mirror-promotion.test.ts';
const BATCHES_TEST = 'mirror/src/fetch/source-batches.test.ts';
const EPOCHS_TEST = 'mirror/src/fetch/source-epochs.test.ts';
const PRODUCERS_TEST = 'storage/src/producers/promotion.test.ts';
const CONTROLLER_TEST = 'controller/src/mirrors/mirrors.test.ts';

/** Bugs in the copying of another cluster's topics, and in their promotion. */
export const mirrorFetchMutants: readonly Mutant[] = [
  {
    id: 260,
    name: 'a fetch from the source names no leader epoch',
    edits: [
      {
        file: 'mirror/src/fetch/source-broker.ts',
        from: 'currentLeaderEpoch: each.sourceLeaderEpoch,\n        fetchOffset',
        to: 'currentLeaderEpoch: -1,\n        fetchOffset',
      },
      { file: 'mirror/src/fetch/source-batches.ts', from: 'rules.sourceLeaderEpoch !== NO_EPOCH &&', to: 'false &&' },
    ],
    test: COPYING_TEST,
  },
  {
    id: 261,
    name: 'batches of a later source epoch are appended',
    edits: [
      { file: 'mirror/src/fetch/source-batches.ts', from: 'rules.sourceLeaderEpoch !== NO_EPOCH &&', to: 'false &&' },
    ],
    test: BATCHES_TEST,
  },
  {
    id: 262,
    name: 'the source is not checked after an error',
    edits: [
      {
        file: 'mirror/src/fetch/source-check.ts',
        from: 'if (log.startOffset === log.endOffset) return await checkWithoutRecords(source, copy);',
        to: "return 'done';",
      },
    ],
    test: COPYING_TEST,
  },
  {
    id: 263,
    name: 'batches are appended before their source epoch is committed',
    edits: [
      {
        file: 'mirror/src/fetch/partition-copy.ts',
        from: 'if (!isAnnounced(this.#sourceEpochs, leaderEpoch, run)) {',
        to: 'if (false) {',
      },
    ],
    test: COPYING_TEST,
  },
  {
    id: 264,
    name: "the source epoch of another leader's batch counts for ours",
    edits: [
      {
        file: 'mirror/src/fetch/source-epochs.ts',
        from: 'entry.leaderEpoch === leaderEpoch && entry.startOffset <= offset',
        to: 'entry.startOffset <= offset',
      },
    ],
    test: EPOCHS_TEST,
  },
  {
    id: 265,
    name: 'a mirror fetches by topic name although the source has ids',
    edits: [
      {
        file: 'mirror/src/fetch/source-broker.ts',
        from: 'const hasIds = this.fencesTopic(partitions[0]!);',
        to: 'const hasIds = false;',
      },
    ],
    test: COPYING_TEST,
  },
  {
    id: 266,
    name: 'the last batch is not compared where the source has no epochs',
    edits: [
      {
        file: 'mirror/src/fetch/source-check.ts',
        from: "if (crcOf(theirs) === crcOf(ours)) return 'done';",
        to: "return 'done';",
      },
    ],
    test: COPYING_TEST,
  },
  {
    id: 267,
    name: 'a source without topic ids is not checked after a pause',
    edits: [
      { file: 'mirror/src/fetch/broker-fetcher.ts', from: 'if (doubtful.length > 0) await', to: 'if (false) await' },
    ],
    test: COPYING_TEST,
  },
  {
    id: 268,
    name: 'a Metadata request may create topics on the source',
    edits: [
      {
        file: 'kafka-client/src/kafka-connection.ts',
        from: '{ ...given, allowAutoTopicCreation: false }',
        to: 'given',
      },
    ],
    test: COPYING_TEST,
  },
  {
    id: 269,
    name: 'a lower high watermark of the source counts as a divergence',
    edits: [
      {
        file: 'mirror/src/fetch/source-check.ts',
        from: '.errorCode === Errors.NONE) return BEHIND;',
        to: '.errorCode === -2) return BEHIND;',
      },
    ],
    test: COPYING_TEST,
  },
  {
    id: 270,
    name: 'a response that a quota has emptied counts as invalid',
    edits: [
      {
        file: 'mirror/src/fetch/source-broker.ts',
        from: 'partitions.length && throttleMs === 0',
        to: 'partitions.length',
      },
    ],
    profile: 'swarm',
  },
  {
    id: 271,
    name: 'a gap of the source stays a gap in the copy',
    edits: [
      {
        file: 'mirror/src/fetch/source-batches.ts',
        from: 'pushAll(runs.at(-1)!.pieces, fillers(next, base));',
        to: '',
      },
      {
        file: 'replication/src/mirror/mirror-replica.ts',
        from: 'const result = log.appendAsFollower(batches);',
        to: 'log.expectGaps(Number.MAX_SAFE_INTEGER as Offset, 0 as Offset);\n    const result = log.appendAsFollower(batches);',
      },
    ],
    test: COPYING_TEST,
  },
  {
    id: 272,
    name: 'a consumer gets a response with nothing but fillers',
    edits: [
      {
        file: 'replication/src/mirror/empty-batches.ts',
        from: 'read.next >= endOffset || read.batches.some(hasRecords)',
        to: 'true',
      },
    ],
    test: COPYING_TEST,
  },
  {
    id: 273,
    name: 'a gap is filled however long the copy was behind',
    edits: [{ file: 'mirror/src/fetch/partition-copy.ts', from: '!isEmpty && this.#mayMissDeletions()', to: 'false' }],
    test: COPYING_TEST,
  },
  {
    id: 274,
    name: 'an emptied marker ends a transaction that is open in the copy',
    edits: [{ file: 'mirror/src/fetch/source-batches.ts', from: '|| !isOpen(producerId)', to: '|| true' }],
    test: COPYING_TEST,
  },
  {
    id: 275,
    name: "the log start offset does not follow the source's",
    edits: [
      {
        file: 'mirror/src/fetch/partition-copy.ts',
        from: 'if (startOffset > log.startOffset) this.local',
        to: 'if (false) this.local',
      },
    ],
    test: COPYING_TEST,
  },
  {
    id: 276,
    name: "the topic's own retention deletes copied records",
    edits: [
      {
        file: 'replication/src/mirror/mirror-roles.ts',
        from: "return { ...settings, 'retention.ms': -1, 'retention.bytes': -1 };",
        to: 'return settings;',
      },
    ],
    test: COPYING_TEST,
  },
  {
    id: 278,
    name: 'an old format counts as corruption',
    edits: [{ file: 'mirror/src/fetch/source-batches.ts', from: 'if (magic === 0 || magic === 1)', to: 'if (false)' }],
    test: COPYING_TEST,
  },
  {
    id: 279,
    name: 'a transactional producer id above 2^53 is rounded',
    edits: [{ file: 'mirror/src/fetch/source-batches.ts', from: '!Number.isSafeInteger(producerId)', to: 'false' }],
    test: BATCHES_TEST,
  },
  {
    id: 280,
    name: 'the first invalid batch stops a partition',
    edits: [
      { file: 'mirror/src/fetch/partition-copy.ts', from: 'const FAILURES_MAX = 3;', to: 'const FAILURES_MAX = 1;' },
    ],
    test: COPYING_TEST,
  },
  {
    id: 281,
    name: 'a mirror fetches while its ISR is below the minimum',
    edits: [
      {
        file: 'mirror/src/fetch/partition-copy.ts',
        from: 'this.#isStoring || this.#lacksReplicas',
        to: 'this.#isStoring',
      },
    ],
    test: COPYING_TEST,
  },
  {
    id: 282,
    name: 'a producer may write to a read-only topic',
    edits: [
      {
        file: 'replication/src/mirror/mirror-replica.ts',
        from: 'if (!this.isReadOnly) return this.abortSourceTransactions();',
        to: 'return this.abortSourceTransactions();',
      },
    ],
    test: PROMOTION_TEST,
  },
  {
    id: 283,
    name: 'a local marker takes an offset of a read-only topic',
    edits: [
      {
        file: 'replication/src/partition.ts',
        from: 'if (this.mirror?.isReadOnly && leaderEpoch === this.leaderEpoch)',
        to: 'if (false)',
      },
      {
        file: 'replication/src/partition.ts',
        from: '    if (rejection !== undefined) return rejection;\n    const { transactionVersion }',
        to: '    const { transactionVersion }',
      },
    ],
    test: PROMOTION_TEST,
  },
  {
    id: 284,
    name: 'a promotion begins no leader epoch',
    edits: [
      {
        file: 'controller/src/mirrors/mirror-partitions.ts',
        from: '{ leader: partition.leader, mirror }',
        to: '{ mirror }',
      },
    ],
    test: CONTROLLER_TEST,
  },
  {
    id: 285,
    name: 'a response of the source is appended after the promotion',
    edits: [
      {
        file: 'mirror/src/fetch/partition-copy.ts',
        from: "if (!this.isActive || this.#isStoring || log.endOffset !== fetched.fetchOffset) return 'done';",
        to: '',
      },
      {
        file: 'replication/src/mirror/mirror-replica.ts',
        from: 'if (!isCurrent || !this.isReadOnly) return',
        to: 'leaderEpoch = role.leaderEpoch;\n    if (false) return',
      },
    ],
    test: PROMOTION_TEST,
  },
  {
    id: 286,
    name: "a promoted log keeps the source's producers",
    edits: [
      {
        file: 'replication/src/mirror/mirror-roles.ts',
        from: 'if (!mirror.isReadOnly) log.promote(state.promotedEpoch);',
        to: '',
      },
      {
        file: 'storage/src/log/log-mirroring.ts',
        from: 'if (producers.promotion?.producersFrom !== undefined ||',
        to: 'if (false ||',
      },
    ],
    test: PROMOTION_TEST,
  },
  {
    id: 287,
    name: "only leaders know where a promoted log's own producers begin",
    edits: [
      {
        file: 'replication/src/mirror/mirror-roles.ts',
        from: 'if (!mirror.isReadOnly) log.promote(state.promotedEpoch);',
        to: '',
      },
      {
        file: 'replication/src/mirror/mirror-replica.ts',
        from: '    for (const [producerId,',
        to: '    this.log.promote(this.state.promotedEpoch);\n    for (const [producerId,',
      },
    ],
    test: PROMOTION_TEST,
  },
  {
    id: 288,
    name: "where a promoted log's own producers begin is kept in memory only",
    edits: [{ file: 'storage/src/log/log.ts', from: 'promotion !== undefined &&', to: 'false &&' }],
    test: PROMOTION_TEST,
  },
  {
    id: 289,
    name: "a local producer inherits the source's coordinator epoch",
    edits: [
      {
        file: 'storage/src/producers/producer-state.ts',
        from: '(this.#isLocal(last) || last.transactionStart !== NO_OFFSET)',
        to: 'true',
      },
    ],
    test: PRODUCERS_TEST,
  },
  {
    id: 290,
    name: 'only the first leader after a failover aborts open transactions',
    edits: [
      {
        file: 'replication/src/mirror/mirror-replica.ts',
        from: "if (this.isReadOnly || role.kind !== 'leader') return",
        to: "if (role.leaderEpoch !== this.state.promotedEpoch || role.kind !== 'leader') return",
      },
    ],
    test: PROMOTION_TEST,
  },
  {
    id: 291,
    name: 'a cut does not rebuild the producer state',
    edits: [
      {
        file: 'storage/src/log/cut-log.ts',
        from: 'if (producers !== undefined) log.producers.become(producers);',
        to: '',
      },
    ],
    test: PROMOTION_TEST,
  },
  {
    id: 292,
    name: 'a replica applies a cut again after a restart',
    edits: [{ file: 'storage/src/log/log.ts', from: 'this.#cutEpoch !== undefined &&', to: 'false &&' }],
    test: PROMOTION_TEST,
  },
  {
    id: 293,
    name: 'a late update of a mirror partition replaces a newer one',
    edits: [
      {
        file: 'controller/src/mirrors/mirror-partitions.ts',
        from: 'if (update.sequence <= partition.mirror.sequence) return Errors.NONE;',
        to: '',
      },
    ],
    test: CONTROLLER_TEST,
  },
  {
    id: 294,
    name: 'a copied config can be changed before the promotion',
    edits: [
      {
        file: 'controller/src/configuration/configuration-control.ts',
        from: 'if (reason === undefined) return undefined;\n    const [name]',
        to: 'return undefined;\n    const [name]',
      },
    ],
    test: CONTROLLER_TEST,
  },
  {
    id: 295,
    name: 'an adopted log passes the check where the source has compacted its last batch away',
    edits: [{ file: 'mirror/src/fetch/source-check.ts', from: "copy.hasCopied ? 'done'", to: "true ? 'done'" }],
    test: COPYING_TEST,
  },
  {
    id: 296,
    name: "a truncation leaves the offset of the log's first transaction above its end",
    edits: [
      {
        file: 'storage/src/directory/replica-files.ts',
        from: 'this.transactionsFrom > offset) this',
        to: 'false) this',
      },
    ],
    test: TRUNCATED_TEST,
  },
  {
    id: 297,
    name: 'a mirror limits its backlog for each partition alone',
    edits: [
      {
        file: 'mirror/src/fetch/backlog-limits.ts',
        from: 'flowingBytes += backlog.bytes',
        to: 'flowingBytes = Math.max(flowingBytes, backlog.bytes)',
      },
    ],
    test: COPYING_TEST,
  },
  {
    id: 298,
    name: 'a consumer gets a file region with nothing but empty batches',
    edits: [{ file: 'replication/src/mirror/empty-batches.ts', from: 'piece.length % HEADER_BYTES !== 0', to: 'true' }],
    test: COPYING_TEST,
  },
];
