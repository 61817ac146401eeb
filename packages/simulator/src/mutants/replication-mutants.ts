import type { Mutant } from './mutant.ts';

const partition = 'replication/src/partition.ts';
const reads = 'replication/src/leader/read-partition.ts';
const leadership = 'replication/src/leader/leadership.ts';
const manager = 'replication/src/replica-manager.ts';

/** Bugs in partition leaders and followers. */
export const replicationMutants: readonly Mutant[] = [
  {
    id: 4,
    name: 'the leader epoch of a fetch is not checked',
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
    name: 'acks=all is acknowledged when only the leader has written',
    edits: [
      {
        file: 'replication/src/leader/parked-appends.ts',
        from: 'if (acks === 1) this.#forWritten ??=',
        to: 'if ((acks = 1)) this.#forWritten ??=',
      },
    ],
  },
  {
    id: 10,
    name: 'waiting appends are acknowledged when the ISR shrinks below the minimum',
    edits: [
      { file: partition, from: 'this.#parked.notEnoughReplicas();', to: 'this.#parked.committed(this.log.endOffset);' },
    ],
  },
  {
    id: 11,
    name: 'the high watermark counts unflushed records',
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
    name: "the high watermark does not wait for the leader's flush",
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
    name: 'the high watermark advances below min.insync.replicas',
    edits: [
      { file: 'replication/src/leader/high-watermark.ts', from: 'isr.isr.length < minInsyncReplicas || ', to: '' },
    ],
  },
  {
    id: 14,
    name: 'a follower truncates to its high watermark',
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
    name: "a follower's last fetched epoch is not compared",
    edits: [
      {
        file: partition,
        from: 'divergence(this.log, logEndOffset, report.lastFetchedEpoch)',
        to: 'divergence(this.log, logEndOffset, NO_EPOCH)',
      },
    ],
  },
  {
    id: 22,
    name: 'a deposed leader acknowledges waiting appends',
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
    name: 'consumers read to the log end offset',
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
    id: 58,
    name: 'a late fetch from a previous incarnation is counted',
    edits: [
      {
        file: 'replication/src/peer-brokers.ts',
        from: 'if (epoch < (this.#newest.get(id) ?? epoch)) return false;',
        to: '',
      },
    ],
  },
  {
    id: 61,
    name: 'a broker applies roles from metadata older than its registration',
    edits: [
      {
        file: manager,
        from: 'this.#isCurrent = image.brokers.get(nodeId)?.epoch === this.#brokerEpoch;',
        to: 'this.#isCurrent = true;',
      },
      {
        file: manager,
        from: 'if (registration.leader === nodeId && !this.offline.staysOffline(registration))\n        this.#previousEpochs.set(this.#getOrCreate(registration), registration.leaderEpoch);',
        to: '',
      },
    ],
  },
  {
    id: 65,
    name: 'a replica joins the ISR based on unflushed records',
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
    name: 'a page-cache topic commits records that are only in memory',
    model: 'replication-page-cache',
    edits: [{ file: partition, from: "'flushedOffset' : 'writtenOffset';", to: "'flushedOffset' : 'logEndOffset';" }],
  },
];
