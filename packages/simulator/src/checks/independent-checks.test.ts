// Each scenario violates one invariant, and exactly one check must report it. This shows that no check is redundant.
import {
  Errors,
  type LeaderEpoch,
  type NodeId,
  type Offset,
  type PartitionEpoch,
  type ProducerId,
  type Timestamp,
} from '@moldau/core';
import type { PartitionRegistration } from '@moldau/metadata';
import { VoterSet } from '@moldau/raft';
import { encodeBatch } from '@moldau/records';
import type { AppendWaiter, LeaderAppend } from '@moldau/replication';
import { expect, test } from 'vitest';
import type { Commit } from './partition/commit.ts';
import type { PartitionCheck, Replica, Replicas } from './partition/partition-check.ts';
import { partitionChecks } from './partition/partition-checks.ts';
import type { QuorumCheck, QuorumMember } from './quorum/quorum-check.ts';
import { quorumChecks } from './quorum/quorum-checks.ts';

/** A batch of one record: its leader epoch and its content. */
type Batch = readonly [epoch: number, content: string];

interface LogChanges {
  readonly flushedOffset?: number;
  readonly endOffset?: number;
  /** The end offset that the log reports for every epoch. */
  readonly epochEnd?: number;
  /** Another replica has different records at the same offsets. */
  readonly differs?: boolean;
}

const [ONE, TWO, THREE] = [1 as NodeId, 2 as NodeId, 3 as NodeId];
const voters = new VoterSet([ONE, TWO, THREE].map((id) => ({ id })));
const A: Batch = [1, 'a'];
const B: Batch = [1, 'b'];
const C: Batch = [2, 'c'];

const keyed = encodeBatch({ records: [{ timestamp: 9 as Timestamp, key: Buffer.from('k'), value: Buffer.from('v') }] });

/** Builds a fake ObservedLog. */
function logOf(batches: readonly Batch[], changes: LogChanges = {}) {
  const marks = batches.map(([epoch], at) => ({
    epoch,
    baseOffset: at,
    endOffset: at + 1,
    digest: String(batches.slice(0, at + 1)),
  }));
  const endOffset = changes.endOffset ?? batches.length;
  const flushedOffset = changes.flushedOffset ?? endOffset;
  const endOffsetForEpoch = (epoch: number) => {
    return { epoch, endOffset: changes.epochEnd ?? marks.findLast((mark) => mark.epoch === epoch)?.endOffset };
  };
  return {
    marks,
    markAt: (end: number) => marks[end - 1],
    between: (from: number, to: number) => marks.slice(from, to),
    batchAt: () => keyed,
    update: () => (changes.differs ? marks.at(-1) : undefined),
    log: { startOffset: 0, endOffset, writtenOffset: endOffset, flushedOffset, endOffsetForEpoch },
  };
}

type Notify<Check> = (event: (check: Check) => string | undefined) => void;

function violations<Check extends { readonly name: string }>(
  checks: readonly Check[],
  scenario: (notify: Notify<Check>) => void,
) {
  const names = new Set<string>();
  scenario((event) => {
    for (const check of checks) if (event(check) !== undefined) names.add(check.name);
  });
  return [...names];
}

// --- the metadata quorum

function member(id: NodeId, batches: readonly Batch[], leads?: number, changes?: LogChanges): QuorumMember {
  const highWatermark = batches.length as Offset;
  return {
    id,
    quorum: { voters: () => voters },
    lastVoters: voters,
    log: logOf(batches, changes),
    highWatermark,
    leads,
  } as unknown as QuorumMember;
}

const epoch = (value: number) => value as LeaderEpoch;
const committedBy =
  (committer: QuorumMember, others: readonly QuorumMember[], before = 0) =>
  (check: QuorumCheck) =>
    check.committed?.(committer, before as Offset, [committer, ...others]);

/** Node 1 leads epoch 1 and commits two records. */
function committed(notify: Notify<QuorumCheck>): void {
  const leader = member(ONE, [A, B], 1);
  notify((check) => check.elected?.(leader, epoch(1)));
  notify(committedBy(leader, [member(TWO, [A, B]), member(THREE, [A])]));
}

const quorumScenarios: Readonly<Record<string, (notify: Notify<QuorumCheck>) => void>> = {
  'R4 logs match': (notify) => notify((check) => check.changed?.(member(TWO, [A, C], undefined, { differs: true }))),
  'R1 one leader per epoch'(notify) {
    for (const id of [ONE, TWO]) notify((check) => check.elected?.(member(id, [A], 1), epoch(1)));
  },
  'R2 one vote per epoch'(notify) {
    for (const candidate of [ONE, TWO]) notify((check) => check.voted?.({ id: THREE }, epoch(1), candidate));
  },
  'R3 the stored epoch never decreases'(notify) {
    for (const stored of [5, 4]) notify((check) => check.started?.(member(ONE, []), stored));
  },
  'R12 only elections that can be won begin'(notify) {
    notify((check) => check.preVoted?.(TWO, epoch(1), ONE));
    notify((check) => check.requestsVotes?.(ONE, epoch(2), [1, 2, 3, 4, 5] as NodeId[]));
  },
  'R5 leaders have everything committed'(notify) {
    committed(notify);
    notify((check) => check.elected?.(member(THREE, [A], 2), epoch(2)));
  },
  'R6 all nodes apply the same'(notify) {
    committed(notify);
    notify(committedBy(member(THREE, [A, [1, 'other']]), []));
  },
  'R7 a leader commits records of its own epoch'(notify) {
    notify((check) => check.elected?.(member(TWO, [A, B], 2), epoch(2)));
    notify(committedBy(member(TWO, [A, B], 2), [member(ONE, [A, B]), member(THREE, [A])]));
  },
  'R8 R10 what is committed stays'(notify) {
    committed(notify);
    notify((check) => check.changed?.(member(TWO, [A, B], undefined, { endOffset: 1 })));
  },
  'R9 a majority has it on disk'(notify) {
    const follower = member(TWO, [A, B], undefined, { flushedOffset: 1 });
    notify(committedBy(member(ONE, [A, B], 1), [follower, member(THREE, [A])]));
  },
};

test.each(Object.entries(quorumScenarios))('%s', (name, scenario) => {
  expect(violations(quorumChecks(), scenario)).toEqual([name]);
});

// --- the replicas of a partition

const agreed = { leaderEpoch: 1, partitionEpoch: 1, isr: [ONE, TWO] } as unknown as PartitionRegistration;
const commit: Commit = {
  highWatermark: 2 as Offset,
  isr: [ONE, TWO],
  maximalIsr: [ONE, TWO],
  minInsyncReplicas: 2,
  leaderEpoch: epoch(1),
  partitionEpoch: 1 as PartitionEpoch,
  commitPosition: 'flushedOffset',
};

interface ReplicaChanges extends LogChanges {
  /** A different process. */
  readonly incarnation?: object;
  readonly highWatermark?: number;
  readonly leaderEpoch?: number;
  /** The broker epoch of node 2 whose position the leader counts. */
  readonly counted?: number;
  /** The leader proposes node 3 for the ISR. */
  readonly joins?: boolean;
  /** The state that the log keeps in memory about the batch on its disk. */
  readonly lastSequence?: number;
  readonly writtenIn?: number;
  readonly newest?: number;
  /** Records may be missing below this offset. The disk is empty. */
  readonly gapsBelow?: number;
}

const SAME_INCARNATION = { name: 'node-1' };

/** One batch of producer 5 on disk, for the checks of in-memory log state. Only its header matters. */
const written = encodeBatch({
  records: [{ timestamp: 9 as Timestamp, key: null, value: null }],
  producerId: 5 as ProducerId,
  producerEpoch: 0,
  baseSequence: 3,
  leaderEpoch: epoch(1),
});
const stored = [{ baseOffset: 0, batches: written }];

/** The in-memory state of a log that contains that batch. */
function memoryOf({ lastSequence = 3, writtenIn = 1, newest = 9, gapsBelow = 0 }: ReplicaChanges) {
  const last = { epoch: 0, firstSequence: 3, lastSequence, lastOffset: 0, offsetDelta: 0, timestamp: 9 };
  const producers = { lastBatches: () => new Map([[5, last]]) };
  const segments = [{ baseOffset: 0, nextOffset: 1, bytes: written.length, maxTimestamp: newest, timesKnown: true }];
  const positions = { startOffset: 0, segmentsEndOffset: 3, generation: 1, cleaned: { gapsBelow } };
  return { ...positions, epochAt: () => writtenIn, producers, segments };
}

function replica(node: NodeId, batches: readonly Batch[], changes: ReplicaChanges = {}): Replica {
  const log = logOf(batches, changes);
  const { incarnation = SAME_INCARNATION, highWatermark = 0, leaderEpoch = 2, counted = 7, joins } = changes;
  const memory = memoryOf(changes);
  const added = joins ? [{ brokerId: THREE, brokerEpoch: 7 }] : [];
  const isr = { kind: 'pending-expand', added };
  const role = { kind: 'leader', leaderEpoch: 1, isr, replicas: [{ id: TWO, brokerEpoch: counted }] };
  const image = { brokers: new Map([[TWO, { epoch: 7 }]]), remote: { topics: new Map() } };
  const positions = {
    ...log.log,
    cleaned: { goneTo: 0, gapsBelow: 0 },
    highWatermark: Math.min(highWatermark, batches.length),
  };
  const append = () => ({ nextOffset: batches.length });
  const partition = { topicName: 'web', partition: 0, role, leaderEpoch, log: positions, append };
  const machine = { disk: { tree: { root: { entries: new Map() } } }, state: { durable() {}, find() {} } };
  const running = { incarnation, node: { loader: { image }, broker: { replicas: { brokerEpoch: 7 } } } };
  return { node, machine, running, partition, log, memory, commits: [], highWatermark } as unknown as Replica;
}

/** Node 1 commits two records, which node 2 has too. */
function agreedOn(
  notify: Notify<PartitionCheck>,
  changes: Partial<Commit> = {},
  follower = replica(TWO, [A, B]),
): void {
  const leader = replica(ONE, [A, B]);
  const replicas: Replicas = new Map([leader, follower].map((each) => [each.node, each]));
  notify((check) => check.committed?.(leader, { ...commit, ...changes }, replicas));
}

const partitionScenarios: Readonly<Record<string, (notify: Notify<PartitionCheck>) => void>> = {
  'P3 P4 replicas are equal': (notify) =>
    notify((check) => check.changed?.(replica(TWO, [A, B], { differs: true, leaderEpoch: 2 }))),
  'P7 P8 what is committed stays': (notify) =>
    notify((check) => check.changed?.(replica(ONE, [A], { highWatermark: 2 }))),
  'S1 flushed is on disk': (notify) => notify((check) => check.changed?.(replica(ONE, [A, B], { flushedOffset: 3 }))),
  'P16 epochs are checked': (notify) =>
    notify((check) => check.leading?.(replica(ONE, [A], { counted: 6 }), new Map())),
  'P5 epochs ascend along the log': (notify) =>
    notify((check) => check.changed?.(replica(ONE, [A, C], { epochEnd: 1 }))),
  'P6 one leader per epoch'(notify) {
    for (const name of ['node-1', 'node-2'])
      notify((check) => check.elected?.(replica(ONE, [A], { incarnation: { name } }), epoch(1), []));
  },
  'P1 P11 who leads or may lead has everything committed'(notify) {
    agreedOn(notify);
    notify((check) => check.elected?.(replica(THREE, [A]), epoch(2), []));
  },
  'P29 a successor has everything acknowledged'(notify) {
    const [leader, successor] = [replica(ONE, [A, B], { leaderEpoch: 1 }), replica(TWO, [A], { leaderEpoch: 1 })];
    let waiter!: AppendWaiter;
    leader.partition.append = (_batches, _acks, _wall, parked) => {
      waiter = parked!;
      return { nextOffset: 2 } as LeaderAppend;
    };
    notify((check) => check.elected?.(leader, epoch(1), []));
    leader.partition.append(keyed, 1, 9 as Timestamp, { isCompleted: false, settled() {} });
    waiter.settled(0, Errors.NONE);
    Object.assign(leader.partition.role, {
      isr: { kind: 'pending-handover', successor: { brokerId: TWO, brokerEpoch: 7 } },
    });
    notify((check) => check.leading?.(leader, new Map([[TWO, successor]])));
  },
  'I3 leaders know the producers of their logs': (notify) =>
    notify((check) => check.elected?.(replica(ONE, [A], { lastSequence: 2 }), epoch(2), stored)),
  'P5 leaders know the epochs of their logs': (notify) =>
    notify((check) => check.elected?.(replica(ONE, [A], { writtenIn: 0 }), epoch(2), stored)),
  'S7 leaders know the newest time of each segment': (notify) =>
    notify((check) => check.elected?.(replica(ONE, [A], { newest: 8 }), epoch(2), stored)),
  'P2 P9 committed is on disk everywhere': (notify) => agreedOn(notify, {}, replica(TWO, [A, B], { flushedOffset: 1 })),
  'P26 the newest value of each key stays'(notify) {
    agreedOn(notify);
    notify((check) => check.changed?.(replica(ONE, [A, B], { gapsBelow: 1 })));
  },
  'P10 leaders count all who are in sync': (notify) => agreedOn(notify, { maximalIsr: [ONE] }),
};

test.each(Object.entries(partitionScenarios))('%s', (name, scenario) => {
  expect(
    violations(
      partitionChecks(() => agreed),
      scenario,
    ),
  ).toEqual([name]);
});

test.each([
  { membership: 'the ELR', elr: [TWO], violation: ['P2 P9 committed is on disk everywhere'] },
  { membership: 'neither', elr: [], violation: [] },
])('a replica may lack committed records only when it has left both ISR and ELR: $membership', ({ elr, violation }) => {
  const later = { ...agreed, partitionEpoch: 2, isr: [ONE], elr } as unknown as PartitionRegistration;
  const scenario = (notify: Notify<PartitionCheck>) => agreedOn(notify, {}, replica(TWO, [A, B], { flushedOffset: 0 }));
  const found = violations(
    partitionChecks(() => later),
    scenario,
  );
  expect(found).toEqual(violation);
});

test.each([
  { when: 'before', violation: [] },
  { when: 'never', violation: ['P2 P9 committed is on disk everywhere'] },
])('a replica may have deleted records only if they were committed: $when', ({ when, violation }) => {
  const emptied = replica(TWO, [], { endOffset: 2 });
  Object.assign(emptied.log.log, { startOffset: 2 });
  const scenario = (notify: Notify<PartitionCheck>) => {
    if (when === 'before') agreedOn(notify);
    agreedOn(notify, {}, emptied);
  };
  const checks = partitionChecks(() => agreed);
  expect(violations(checks, scenario)).toEqual(violation);
});

test('a replica is proposed for the ISR once it has everything committed', () => {
  const propose = (joiner: Replica) => (notify: Notify<PartitionCheck>) => {
    agreedOn(notify);
    notify((check) => check.leading?.(replica(ONE, [A, B], { joins: true }), new Map([[THREE, joiner]])));
  };
  const found = [replica(THREE, [A]), replica(THREE, [A, B])].map((joiner) =>
    violations(
      partitionChecks(() => agreed),
      propose(joiner),
    ),
  );
  expect(found).toEqual([['P1 P11 who leads or may lead has everything committed'], []]);
});

test('an ISR member must keep every committed record', () => {
  const found = violations(
    partitionChecks(() => agreed),
    (notify) => {
      agreedOn(notify);
      notify((check) => check.changed?.(replica(TWO, [A])));
    },
  );
  expect(found).toEqual(['P1 P11 who leads or may lead has everything committed']);
});

test('there is a scenario for every check', () => {
  const names = [...quorumChecks(), ...partitionChecks(() => agreed)].map(({ name }) => name);
  const covered = [...Object.keys(quorumScenarios), ...Object.keys(partitionScenarios)];
  // This check depends on elapsed time, so it has a test of its own.
  expect([...covered, 'R11 a lonely leader resigns'].sort()).toEqual(names.sort());
});
