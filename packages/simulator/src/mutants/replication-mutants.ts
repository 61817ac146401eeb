import type { Mutant } from './mutant.ts';

const partition = 'replication/src/partition.ts';
const reads = 'replication/src/leader/read-partition.ts';
const leadership = 'replication/src/leader/leadership.ts';
const manager = 'replication/src/replica-manager.ts';

/** Bugs in partition leaders and followers. */
export const replicationMutants: readonly Mutant[] = [
  {
    id: 4,
    name: 'epoch not checked on fetch',
    edits: [
      {
        file: partition,
        from: 'if (leaderEpoch !== NO_EPOCH && leaderEpoch < this.leaderEpoch) return Errors.FENCED_LEADER_EPOCH;',
        to: '',
      },
    ],
  },
  {
    id: 9,
    name: 'acknowledge what only the leader has written',
    edits: [
      {
        file: 'replication/src/leader/parked-appends.ts',
        from: '(acks === 1 ? this.#forWritten : this.#forCommitted)',
        to: '(acks === undefined ? this.#forCommitted : this.#forWritten)',
      },
    ],
  },
  {
    id: 10,
    name: 'acknowledge what waits when too few are left in sync',
    edits: [
      { file: partition, from: 'this.#parked.notEnoughReplicas();', to: 'this.#parked.committed(this.log.endOffset);' },
    ],
  },
  {
    id: 11,
    name: 'the high watermark counts what is not flushed',
    edits: [
      {
        file: leadership,
        from: 'return this.replica(id)?.[this.commitPosition] ??',
        to: 'return this.replica(id)?.logEndOffset ??',
      },
    ],
  },
  {
    id: 12,
    name: 'the high watermark does not wait for the leader',
    edits: [
      {
        file: leadership,
        from: '(id) => this.position(id));',
        to: '(id) => (id === this.#self ? this.replica(id).logEndOffset : this.position(id)));',
      },
    ],
  },
  {
    id: 13,
    name: 'commit below the minimum of in-sync replicas',
    edits: [
      { file: 'replication/src/leader/high-watermark.ts', from: 'isr.isr.length < minInsyncReplicas || ', to: '' },
    ],
  },
  {
    id: 14,
    name: 'truncate to the high watermark',
    edits: [
      {
        file: partition,
        from: "this.#stopLeading({ kind: 'follower', leaderEpoch, leader }, Errors.NOT_LEADER_OR_FOLLOWER);",
        to: "this.#stopLeading({ kind: 'follower', leaderEpoch, leader }, Errors.NOT_LEADER_OR_FOLLOWER); this.log.truncateTo(this.highWatermark);",
      },
    ],
  },
  {
    id: 16,
    name: 'last epoch of a follower not compared',
    edits: [
      {
        file: partition,
        from: 'divergence(this.log, logEndOffset, report.lastFetchedEpoch)',
        to: 'divergence(this.log, logEndOffset, NO_EPOCH)',
      },
    ],
  },
  {
    id: 19,
    name: 'an addition to the ISR counts only once it is agreed',
    edits: [
      {
        file: 'replication/src/leader/isr-state.ts',
        from: 'const maximalIsr = [...isr, ...added.map(({ brokerId }) => brokerId)];',
        to: 'const maximalIsr = isr;',
      },
    ],
    test: 'replication/src/leader/isr-proposals.test.ts',
  },
  {
    id: 22,
    name: 'a deposed leader acknowledges what waits',
    edits: [
      {
        file: partition,
        from: 'this.#parked.fail(error);',
        to: 'this.#parked.committed(this.log.endOffset); this.#parked.fail(error);',
      },
    ],
  },
  {
    id: 23,
    name: 'consumers read to the end of the log',
    edits: [
      { file: reads, from: 'log.lastStableOffset : highWatermark;', to: 'log.lastStableOffset : log.endOffset;' },
      {
        file: reads,
        from: 'log.reader.read(fetchOffset, highWatermark, maxBytes, atLeastOne)',
        to: 'log.reader.read(fetchOffset, log.endOffset, maxBytes, atLeastOne)',
      },
    ],
  },
  {
    id: 24,
    name: 'a topic made anew goes on with the log of the one before',
    edits: [
      {
        file: manager,
        from: 'const log = logs.get(topicId, index) ??',
        to: 'const log = logs.get(topicId, index) ?? [...logs.logs()].find((each) => each.topicName === topicName && each.partition === index) ??',
      },
    ],
    test: 'replication/src/replica-manager.test.ts',
  },
  {
    id: 58,
    name: 'late fetch of a former incarnation counted',
    edits: [
      {
        file: 'replication/src/peer-brokers.ts',
        from: 'if (epoch < (this.#newest.get(id) ?? epoch)) return false;',
        to: '',
      },
    ],
  },
  {
    id: 59,
    name: 'refusal of a resent proposal drops the addition',
    edits: [{ file: 'replication/src/leader/isr-state.ts', from: 'if (state.unconfirmed <= 1) return', to: 'return' }],
    test: 'replication/src/leader/isr-proposals.test.ts',
  },
  {
    id: 61,
    name: 'role taken from an image before the present registration',
    edits: [
      {
        file: manager,
        from: 'this.#isCurrent = image.brokers.get(nodeId)?.epoch === this.#brokerEpoch;',
        to: 'this.#isCurrent = true;',
      },
      {
        file: manager,
        from: 'if (registration.leader === nodeId)\n        this.#previousEpochs.set(this.#getOrCreate(registration), registration.leaderEpoch);',
        to: '',
      },
    ],
  },
  {
    id: 65,
    name: 'a replica joins the ISR by what it has not flushed',
    edits: [
      {
        file: leadership,
        from: 'if (replica[this.commitPosition] < Math.max(',
        to: 'if (replica.logEndOffset < Math.max(',
      },
    ],
  },
  {
    id: 63,
    name: 'a page-cache topic counts what is in memory',
    model: 'replication-page-cache',
    edits: [{ file: partition, from: "'flushedOffset' : 'writtenOffset';", to: "'flushedOffset' : 'logEndOffset';" }],
  },
];
