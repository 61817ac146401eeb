// Each story breaks one property, and only its check complains: without that check nobody would.
import type { LeaderEpoch, NodeId, Offset, PartitionEpoch, ProducerId, Timestamp } from '@moldau/core';
import type { PartitionRegistration } from '@moldau/metadata';
import { encodeBatch } from '@moldau/records';
import { expect, test } from 'vitest';
import type { Commit } from './partition/commit.ts';
import type { PartitionCheck, Replica, Replicas } from './partition/partition-check.ts';
import { partitionChecks } from './partition/partition-checks.ts';
import type { QuorumCheck, QuorumMember } from './quorum/quorum-check.ts';
import { quorumChecks } from './quorum/quorum-checks.ts';

/** A batch of one record: its leader epoch, and what stands in it. */
type Batch = readonly [epoch: number, content: string];

interface LogChanges {
  readonly flushedOffset?: number;
  readonly endOffset?: number;
  /** What the log takes for the end of every epoch. */
  readonly epochEnd?: number;
  /** Another replica holds something else there. */
  readonly differs?: boolean;
}

const [ONE, TWO, THREE] = [1 as NodeId, 2 as NodeId, 3 as NodeId];
const A: Batch = [1, 'a'];
const B: Batch = [1, 'b'];
const C: Batch = [2, 'c'];

const keyed = encodeBatch({ records: [{ timestamp: 9 as Timestamp, key: Buffer.from('k'), value: Buffer.from('v') }] });

/** As an ObservedLog shows it. */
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

type Tell<Check> = (event: (check: Check) => string | undefined) => void;

function complaints<Check extends { readonly name: string }>(
  checks: readonly Check[],
  story: (tell: Tell<Check>) => void,
) {
  const names = new Set<string>();
  story((event) => {
    for (const check of checks) if (event(check) !== undefined) names.add(check.name);
  });
  return [...names];
}

// --- the metadata quorum

function member(id: NodeId, batches: readonly Batch[], leads?: number, changes?: LogChanges): QuorumMember {
  const highWatermark = batches.length as Offset;
  return { id, voter: true, log: logOf(batches, changes), highWatermark, leads } as unknown as QuorumMember;
}

const epoch = (value: number) => value as LeaderEpoch;
const committedBy =
  (who: QuorumMember, others: readonly QuorumMember[], before = 0) =>
  (check: QuorumCheck) =>
    check.committed?.(who, before as Offset, [who, ...others]);

/** Node 1 leads epoch 1 and commits two records. */
function committed(tell: Tell<QuorumCheck>): void {
  const leader = member(ONE, [A, B], 1);
  tell((check) => check.elected?.(leader, epoch(1)));
  tell(committedBy(leader, [member(TWO, [A, B]), member(THREE, [A])]));
}

const quorumStories: Readonly<Record<string, (tell: Tell<QuorumCheck>) => void>> = {
  'R4 logs match': (tell) => tell((check) => check.changed?.(member(TWO, [A, C], undefined, { differs: true }))),
  'R1 one leader per epoch'(tell) {
    for (const id of [ONE, TWO]) tell((check) => check.elected?.(member(id, [A], 1), epoch(1)));
  },
  'R2 one vote per epoch'(tell) {
    for (const candidate of [ONE, TWO]) tell((check) => check.voted?.(THREE, epoch(1), candidate));
  },
  'R3 the stored epoch never decreases'(tell) {
    for (const stored of [5, 4]) tell((check) => check.started?.(member(ONE, []), stored));
  },
  'R12 only elections that can be won begin'(tell) {
    tell((check) => check.promised?.(TWO, epoch(1), ONE));
    tell((check) => check.stands?.(ONE, epoch(2), 5));
  },
  'R5 leaders have everything committed'(tell) {
    committed(tell);
    tell((check) => check.elected?.(member(THREE, [A], 2), epoch(2)));
  },
  'R6 all nodes apply the same'(tell) {
    committed(tell);
    tell(committedBy(member(THREE, [A, [1, 'other']]), []));
  },
  'R7 a leader commits records of its own epoch'(tell) {
    tell((check) => check.elected?.(member(TWO, [A, B], 2), epoch(2)));
    tell(committedBy(member(TWO, [A, B], 2), [member(ONE, [A, B]), member(THREE, [A])]));
  },
  'R8 R10 what is committed stays'(tell) {
    committed(tell);
    tell((check) => check.changed?.(member(TWO, [A, B], undefined, { endOffset: 1 })));
  },
  'R9 a majority has it on disk'(tell) {
    const follower = member(TWO, [A, B], undefined, { flushedOffset: 1 });
    tell(committedBy(member(ONE, [A, B], 1), [follower, member(THREE, [A])]));
  },
};

test.each(Object.entries(quorumStories))('%s', (name, story) => {
  expect(complaints(quorumChecks(), story)).toEqual([name]);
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
  /** A process of its own. */
  readonly life?: object;
  readonly highWatermark?: number;
  readonly leaderEpoch?: number;
  /** The incarnation of node 2 whose position it counts. */
  readonly counted?: number;
  /** It proposes node 3 for the ISR. */
  readonly joins?: boolean;
  /** What it remembers of the batch on its disk. */
  readonly lastSequence?: number;
  readonly writtenIn?: number;
  readonly newest?: number;
  /** Where records may be missing; its disk is empty. */
  readonly gapsBelow?: number;
}

const SAME_LIFE = { name: 'node-1' };

/** One batch on disk of producer 5, as the stories of memory have it: the header alone counts. */
const written = encodeBatch({
  records: [{ timestamp: 9 as Timestamp, key: null, value: null }],
  ...{ producerId: 5 as ProducerId, producerEpoch: 0, baseSequence: 3, leaderEpoch: epoch(1) },
});
const stored = [{ baseOffset: 0, batches: written }];

/** What a log remembers of it. */
function memoryOf({ lastSequence = 3, writtenIn = 1, newest = 9, gapsBelow = 0 }: ReplicaChanges) {
  const last = { epoch: 0, firstSequence: 3, lastSequence, lastOffset: 0, offsetDelta: 0, timestamp: 9 };
  const producers = { lastBatches: () => new Map([[5, last]]) };
  const segments = [{ baseOffset: 0, bytes: written.length, maxTimestamp: newest, timesKnown: true }];
  const positions = { startOffset: 0, writtenOffset: 2, generation: 1, cleaned: { gapsBelow } };
  return { ...positions, epochAt: () => writtenIn, producers, segments };
}

function replica(node: NodeId, batches: readonly Batch[], changes: ReplicaChanges = {}): Replica {
  const log = logOf(batches, changes);
  const { life = SAME_LIFE, highWatermark = 0, leaderEpoch = 2, counted = 7, joins } = changes;
  const memory = memoryOf(changes);
  const added = joins ? [{ brokerId: THREE, brokerEpoch: 7 }] : [];
  const isr = { kind: 'pending-expand', added };
  const role = { kind: 'leader', leaderEpoch: 1, isr, replicas: [{ id: TWO, brokerEpoch: counted }] };
  const image = { brokers: new Map([[TWO, { epoch: 7 }]]) };
  const positions = { ...log.log, highWatermark: Math.min(highWatermark, batches.length) };
  const partition = { topicName: 'web', partition: 0, role, leaderEpoch, log: positions };
  const machine = { disk: { tree: { root: { entries: new Map() } } } };
  const running = { life, node: { loader: { image }, broker: { replicas: { brokerEpoch: 7 } } } };
  return { node, machine, running, partition, log, memory, commits: [], highWatermark } as unknown as Replica;
}

/** Node 1 commits two records, which node 2 has too. */
function agreedOn(tell: Tell<PartitionCheck>, changes: Partial<Commit> = {}, follower = replica(TWO, [A, B])): void {
  const leader = replica(ONE, [A, B]);
  const replicas: Replicas = new Map([leader, follower].map((each) => [each.node, each]));
  tell((check) => check.committed?.(leader, { ...commit, ...changes }, replicas));
}

const partitionStories: Readonly<Record<string, (tell: Tell<PartitionCheck>) => void>> = {
  'P3 P4 replicas are equal': (tell) =>
    tell((check) => check.changed?.(replica(TWO, [A, B], { differs: true, leaderEpoch: 2 }))),
  'P7 P8 what is committed stays': (tell) => tell((check) => check.changed?.(replica(ONE, [A], { highWatermark: 2 }))),
  'S1 flushed is on disk': (tell) => tell((check) => check.changed?.(replica(ONE, [A, B], { flushedOffset: 3 }))),
  'P16 epochs are checked': (tell) => tell((check) => check.leading?.(replica(ONE, [A], { counted: 6 }), new Map())),
  'P5 epochs ascend along the log': (tell) => tell((check) => check.changed?.(replica(ONE, [A, C], { epochEnd: 1 }))),
  'P6 one leader per epoch'(tell) {
    for (const name of ['node-1', 'node-2'])
      tell((check) => check.elected?.(replica(ONE, [A], { life: { name } }), epoch(1), []));
  },
  'P1 P11 who leads or may lead has everything committed'(tell) {
    agreedOn(tell);
    tell((check) => check.elected?.(replica(THREE, [A]), epoch(2), []));
  },
  'I3 leaders know the producers of their logs': (tell) =>
    tell((check) => check.elected?.(replica(ONE, [A], { lastSequence: 2 }), epoch(2), stored)),
  'P5 leaders know the epochs of their logs': (tell) =>
    tell((check) => check.elected?.(replica(ONE, [A], { writtenIn: 0 }), epoch(2), stored)),
  'S7 leaders know the newest time of each segment': (tell) =>
    tell((check) => check.elected?.(replica(ONE, [A], { newest: 8 }), epoch(2), stored)),
  'P2 P9 committed is on disk everywhere': (tell) => agreedOn(tell, {}, replica(TWO, [A, B], { flushedOffset: 1 })),
  'P26 the newest value of each key stays'(tell) {
    agreedOn(tell);
    tell((check) => check.changed?.(replica(ONE, [A, B], { gapsBelow: 1 })));
  },
  'P10 leaders count all who are in sync': (tell) => agreedOn(tell, { maximalIsr: [ONE] }),
};

test.each(Object.entries(partitionStories))('%s', (name, story) => {
  expect(
    complaints(
      partitionChecks(() => agreed),
      story,
    ),
  ).toEqual([name]);
});

test.each([
  { seat: 'the ELR', elr: [TWO], complaint: ['P2 P9 committed is on disk everywhere'] },
  { seat: 'no seat', elr: [], complaint: [] },
])('a replica without its copy is excused only when it has left both ISR and ELR: $seat', ({ elr, complaint }) => {
  const later = { ...agreed, partitionEpoch: 2, isr: [ONE], elr } as unknown as PartitionRegistration;
  const story = (tell: Tell<PartitionCheck>) => agreedOn(tell, {}, replica(TWO, [A, B], { flushedOffset: 0 }));
  const found = complaints(
    partitionChecks(() => later),
    story,
  );
  expect(found).toEqual(complaint);
});

test('a replica is proposed for the ISR once it has everything committed', () => {
  const propose = (joiner: Replica) => (tell: Tell<PartitionCheck>) => {
    agreedOn(tell);
    tell((check) => check.leading?.(replica(ONE, [A, B], { joins: true }), new Map([[THREE, joiner]])));
  };
  const found = [replica(THREE, [A]), replica(THREE, [A, B])].map((joiner) =>
    complaints(
      partitionChecks(() => agreed),
      propose(joiner),
    ),
  );
  expect(found).toEqual([['P1 P11 who leads or may lead has everything committed'], []]);
});

test('a replica with a seat keeps everything committed', () => {
  const found = complaints(
    partitionChecks(() => agreed),
    (tell) => {
      agreedOn(tell);
      tell((check) => check.changed?.(replica(TWO, [A])));
    },
  );
  expect(found).toEqual(['P1 P11 who leads or may lead has everything committed']);
});

test('there is a story for every check', () => {
  const names = [...quorumChecks(), ...partitionChecks(() => agreed)].map(({ name }) => name);
  const told = [...Object.keys(quorumStories), ...Object.keys(partitionStories)];
  // It has a test of its own: it takes time.
  expect([...told, 'R11 a lonely leader resigns'].sort()).toEqual(names.sort());
});
