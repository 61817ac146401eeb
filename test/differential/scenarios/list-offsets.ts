import type { RequestInputOf } from '@moldau/kafka-protocol';
import { FIXTURE_TIME } from '../fixture.ts';
import { type Fixture, newest, ofFollower, type RequestBuilder, scenario } from '../scenario.ts';

type Request = RequestInputOf<'listOffsets'>;
type Partition = Request['topics'][number]['partitions'][number];

const CONSUMER = -1;

function of(partitions: readonly Partition[], more: Partial<Request> = {}): RequestBuilder<'listOffsets'> {
  return ({ topic }) => ({ replicaId: CONSUMER, isolationLevel: 0, topics: [{ name: topic, partitions }], ...more });
}

function at(timestamp: number, partitionIndex = 0, more: Partial<Partition> = {}): RequestBuilder<'listOffsets'> {
  return of([{ partitionIndex, timestamp, ...more }]);
}

/** Queries the topic whose leader has moved. `epoch` is an index into its leader epochs. */
function ofMoved(timestamp: number, { epoch, replicaId = CONSUMER }: { epoch?: number; replicaId?: number } = {}) {
  return ({ moved: { topic, epochs } }: Fixture<'listOffsets'>) => {
    const currentLeaderEpoch = epoch === undefined ? -1 : epochs[epoch]!;
    return { replicaId, topics: [{ name: topic, partitions: [{ partitionIndex: 0, timestamp, currentLeaderEpoch }] }] };
  };
}

export const listOffsets = scenario('listOffsets', {
  latest: at(-1),
  earliest: at(-2),
  'the largest timestamp': at(-3),
  'earliest on the local disk': at(-4),
  'latest in remote storage': at(-5),
  'earliest yet to be uploaded': at(-6),
  'a timestamp without a meaning': at(-7),
  'before all records': at(0),
  'the time of the first record': at(FIXTURE_TIME),
  'between two records': at(FIXTURE_TIME + 1500),
  'the time of the last record': at(FIXTURE_TIME + 5000),
  'after all records': at(FIXTURE_TIME + 5001),
  'latest of an empty partition': at(-1, 1),
  'earliest of an empty partition': at(-2, 1),
  'the largest timestamp of an empty partition': at(-3, 1),
  'a time in an empty partition': at(FIXTURE_TIME, 1),
  'committed records only': of([{ partitionIndex: 0, timestamp: -1 }], { isolationLevel: 1 }),
  'an unknown partition': at(-1, 9),
  'a negative partition': at(-1, -1),
  'an unknown topic': () => ({
    replicaId: CONSUMER,
    topics: [{ name: 'unknown', partitions: [{ partitionIndex: 0, timestamp: -1 }] }],
  }),
  'an illegal name': () => ({
    replicaId: CONSUMER,
    topics: [{ name: 'not a/name', partitions: [{ partitionIndex: 0, timestamp: -1 }] }],
  }),
  'the current epoch': at(-1, 0, { currentLeaderEpoch: 0 }),
  'a future epoch': at(-1, 0, { currentLeaderEpoch: 5 }),
  'several partitions in another order': newest(
    of([2, 0, 1].map((partitionIndex) => ({ partitionIndex, timestamp: -1 }))),
  ),
  'the same partition twice': of([
    { partitionIndex: 0, timestamp: -1 },
    { partitionIndex: 0, timestamp: -2 },
  ]),
  'no partitions': of([]),
  'no topics': () => ({ replicaId: CONSUMER, topics: [] }),
  'after moves: latest': ofMoved(-1),
  'after moves: earliest': ofMoved(-2),
  'after moves: the largest timestamp': ofMoved(-3),
  'after moves: the first record': ofMoved(FIXTURE_TIME),
  'after moves: a record in the middle': ofMoved(FIXTURE_TIME + 3000),
  'after moves: the last record': ofMoved(FIXTURE_TIME + 5000),
  'after moves: after all records': ofMoved(FIXTURE_TIME + 6000),
  'after moves: the current epoch': ofMoved(-1, { epoch: 3 }),
  'after moves: a former epoch': ofMoved(-1, { epoch: 2 }),
  'the follower: from a consumer': ofFollower(0, ofMoved(-1)),
  'the follower: from a debugging consumer': ofFollower(0, ofMoved(-1, { replicaId: -2 })),
  'the follower: earliest, from a debugging consumer': ofFollower(0, ofMoved(-2, { replicaId: -2 })),
  'from a debugging consumer': of([{ partitionIndex: 0, timestamp: -1 }], { replicaId: -2 }),
});
