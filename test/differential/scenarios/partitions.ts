import type { RequestInputOf } from '@moldau/kafka-protocol';
import { type Fixture, newest, ofFollower, type RequestBuilder, scenario, since } from '../scenario.ts';

const TIMEOUT_MS = 20_000;
const NODE = 1;
const OTHER_NODE = 99;

type Offsets = readonly { partitionIndex: number; offset: number }[];

const below = (partitions: Offsets, name?: string): RequestBuilder<'deleteRecords'> => {
  return ({ topic }) => ({ topics: [{ name: name ?? topic, partitions }], timeoutMs: TIMEOUT_MS });
};

export const deleteRecords = scenario('deleteRecords', {
  'nothing below 0': below([{ partitionIndex: 0, offset: 0 }]),
  'the first record': below([{ partitionIndex: 0, offset: 1 }]),
  'the same again': below([{ partitionIndex: 0, offset: 1 }]),
  'an offset that is gone': below([{ partitionIndex: 0, offset: 0 }]),
  'beyond the high watermark': below([{ partitionIndex: 0, offset: 7 }]),
  'an offset without a meaning': below([{ partitionIndex: 0, offset: -2 }]),
  'an unknown partition': below([{ partitionIndex: 9, offset: 0 }]),
  'a negative partition': below([{ partitionIndex: -1, offset: 0 }]),
  'an unknown topic': below([{ partitionIndex: 0, offset: 0 }], 'unknown'),
  'an empty name': below([{ partitionIndex: 0, offset: 0 }], ''),
  'an illegal name': below([{ partitionIndex: 0, offset: 0 }], 'a/b'),
  'no partitions': below([]),
  'no topics': () => ({ topics: [], timeoutMs: TIMEOUT_MS }),
  'an empty partition': below([{ partitionIndex: 1, offset: -1 }]),
  'one beyond an empty partition': below([{ partitionIndex: 1, offset: 1 }]),
  'partitions in another order': newest(below([2, 0, 1].map((partitionIndex) => ({ partitionIndex, offset: 0 })))),
  'a partition and an unknown one': below([0, 9].map((partitionIndex) => ({ partitionIndex, offset: 2 }))),
  'into the middle of a batch': below([{ partitionIndex: 0, offset: 4 }]),
  everything: below([{ partitionIndex: 0, offset: -1 }]),
  'everything again': below([{ partitionIndex: 0, offset: -1 }]),
  'no time to wait': ({ topic }) => ({
    topics: [{ name: topic, partitions: [{ partitionIndex: 0, offset: 6 }] }],
    timeoutMs: 0,
  }),
});

type Epochs = RequestInputOf<'offsetForLeaderEpoch'>['topics'][number]['partitions'];

const epochs = (partitions: Epochs, name?: string, replicaId = -1): RequestBuilder<'offsetForLeaderEpoch'> => {
  return ({ topic }) => ({ replicaId, topics: [{ topic: name ?? topic, partitions }] });
};
const epoch = (leaderEpoch: number, partition = 0, currentLeaderEpoch = -1) =>
  epochs([{ partition, leaderEpoch, currentLeaderEpoch }]);

/** Queries the topic whose leader has moved. `index` and `current` are indexes into its leader epochs. */
const ofMoved = (index: number, { more = 0, current }: { more?: number; current?: number } = {}) => {
  return ({ moved: { topic, epochs: known } }: Fixture<'offsetForLeaderEpoch'>) => {
    const currentLeaderEpoch = current === undefined ? -1 : known[current]!;
    return {
      replicaId: -1,
      topics: [{ topic, partitions: [{ partition: 0, leaderEpoch: known[index]! + more, currentLeaderEpoch }] }],
    };
  };
};

export const offsetForLeaderEpoch = scenario('offsetForLeaderEpoch', {
  'after moves: the first epoch': ofMoved(0),
  'after moves: an epoch of the other broker': ofMoved(0, { more: 1 }),
  'after moves: the second epoch here': ofMoved(1),
  'after moves: the last epoch with a record': ofMoved(2),
  'after moves: an epoch without a record': ofMoved(2, { more: 1 }),
  'after moves: the current epoch': ofMoved(3),
  'after moves: a future epoch': ofMoved(3, { more: 1 }),
  'after moves: the first epoch, requested in the current epoch': ofMoved(0, { current: 3 }),
  'after moves: the first epoch, requested in an old epoch': ofMoved(0, { current: 1 }),
  'the follower: the first epoch': ofFollower(0, ofMoved(0)),
  'the current epoch': epoch(0),
  'a future epoch': epoch(1),
  'an epoch far away': epoch(1000),
  'no epoch': epoch(-1),
  'a negative epoch': epoch(-5),
  'an empty partition': epoch(0, 1),
  'an empty partition, a future epoch': epoch(1, 1),
  'an unknown partition': epoch(0, 9),
  'a negative partition': epoch(0, -1),
  'an unknown topic': epochs([{ partition: 0, leaderEpoch: 0 }], 'unknown'),
  'an empty name': epochs([{ partition: 0, leaderEpoch: 0 }], ''),
  'an illegal name': epochs([{ partition: 0, leaderEpoch: 0 }], 'a/b'),
  'a client that knows the current epoch': epoch(0, 0, 0),
  'a client ahead of us': epoch(0, 0, 1),
  'a client far ahead of us': epoch(0, 1, 1000),
  'a client ahead that requests no epoch': epoch(-1, 0, 1),
  'no partitions': epochs([]),
  'no topics': () => ({ topics: [] }),
  'partitions in another order': epochs([2, 0, 1].map((partition) => ({ partition, leaderEpoch: 0 }))),
  'the same partition twice': epochs([0, 0].map((partition) => ({ partition, leaderEpoch: 0 }))),
  'from a debugging consumer': epochs([{ partition: 0, leaderEpoch: 0 }], undefined, -2),
  'two topics': ({ topic }) => ({
    replicaId: -1,
    topics: ['unknown', topic].map((name) => ({ topic: name, partitions: [{ partition: 0, leaderEpoch: 0 }] })),
  }),
});

type Grown = RequestInputOf<'createPartitions'>['topics'][number];

function grow(more: Partial<Grown>, { validateOnly = false, times = 1 } = {}): RequestBuilder<'createPartitions'> {
  return ({ topic }) => ({
    topics: Array.from({ length: times }, () => ({ name: topic, count: 4, assignments: null, ...more })),
    timeoutMs: TIMEOUT_MS,
    validateOnly,
  });
}
const placed = (count: number, ...replicaLists: readonly (readonly number[])[]) =>
  grow({ count, assignments: replicaLists.map((brokerIds) => ({ brokerIds })) });

export const createPartitions = scenario('createPartitions', {
  'as many as there are': grow({ count: 3 }),
  fewer: grow({ count: 2 }),
  none: grow({ count: 0 }),
  'less than none': grow({ count: -1 }),
  'only validated': grow({ count: 5 }, { validateOnly: true }),
  'only validated, and fewer': grow({ count: 1 }, { validateOnly: true }),
  'an unknown topic': grow({ name: 'unknown' }),
  'an empty name': grow({ name: '' }),
  'an illegal name': grow({ name: 'a/b' }),
  'no topics': grow({}, { times: 0 }),
  'the topic twice': grow({}, { times: 2 }),
  'one more': grow({ count: 4 }),
  'one more again': grow({ count: 4 }),
  'placed by hand': placed(5, [NODE]),
  'placed on an unknown broker': placed(6, [OTHER_NODE]),
  'placed twice on one broker': placed(6, [NODE, NODE]),
  'placed nowhere': placed(6, []),
  'fewer places than partitions': placed(7, [NODE]),
  'more places than partitions': placed(6, [NODE], [NODE]),
  'no places': placed(6),
  'two replicas where the others have one': placed(6, [NODE, OTHER_NODE]),
});

type Elected = RequestInputOf<'electLeaders'>['topicPartitions'];

const PREFERRED = 0;
const UNCLEAN = 1;

function elect(partitions: readonly number[], electionType = PREFERRED, name?: string): RequestBuilder<'electLeaders'> {
  return ({ topic }) => election([{ topic: name ?? topic, partitions }], electionType);
}

function election(topicPartitions: Elected, electionType = PREFERRED): RequestInputOf<'electLeaders'> {
  return { electionType, topicPartitions, timeoutMs: TIMEOUT_MS };
}

export const electLeaders = scenario('electLeaders', {
  'a partition': elect([0]),
  'two partitions': elect([0, 1]),
  'partitions in another order': elect([2, 0, 1]),
  'the same partition twice': elect([0, 0]),
  'an unknown partition': elect([9]),
  'a negative partition': elect([-1]),
  'the largest partition': elect([2 ** 31 - 1]),
  'a partition and an unknown one': elect([0, 9]),
  'an unknown topic': elect([0], PREFERRED, 'unknown'),
  'an empty name': elect([0], PREFERRED, ''),
  'an illegal name': elect([0], PREFERRED, 'a/b'),
  'no partitions': elect([]),
  'no topics': () => election([]),
  'all partitions': () => election(null),
  'unclean: a partition that has a leader': elect([0], UNCLEAN),
  'unclean: an unknown partition': elect([9], UNCLEAN),
  'unclean: an unknown topic': elect([0], UNCLEAN, 'unknown'),
  'unclean: all partitions': () => election(null, UNCLEAN),
  'an unknown kind of election': since(1, elect([0], 7)),
  'the topic and an unknown one': ({ topic }) =>
    election([topic, 'unknown'].map((name) => ({ topic: name, partitions: [0] }))),
  'an unknown topic and the topic': ({ topic }) =>
    election(['unknown', topic].map((name) => ({ topic: name, partitions: [1] }))),
  'no time': newest(({ topic }) => ({ ...election([{ topic, partitions: [0] }]), timeoutMs: 0 })),
});

type Moved = RequestInputOf<'alterPartitionReassignments'>['topics'][number]['partitions'];

const move = (partitions: Moved, name?: string): RequestBuilder<'alterPartitionReassignments'> => {
  return ({ topic }) => ({ timeoutMs: TIMEOUT_MS, topics: [{ name: name ?? topic, partitions }] });
};
const moveTo = (replicas: readonly number[] | null, partitionIndex = 0, name?: string) =>
  move([{ partitionIndex, replicas }], name);

export const alterPartitionReassignments = scenario('alterPartitionReassignments', {
  'where it is': moveTo([NODE]),
  'nothing to cancel': moveTo(null),
  nowhere: moveTo([]),
  'to an unknown broker': moveTo([OTHER_NODE]),
  'to a negative broker': moveTo([-1]),
  'to two unknown brokers': moveTo([OTHER_NODE, OTHER_NODE + 1]),
  'twice to one broker': moveTo([NODE, NODE]),
  'to one broker more, unknown': moveTo([NODE, OTHER_NODE]),
  'an unknown partition': moveTo([NODE], 9),
  'an unknown partition, canceled': moveTo(null, 9),
  'a negative partition': moveTo([NODE], -1),
  'the largest partition': moveTo([NODE], 2 ** 31 - 1),
  'an unknown topic': moveTo([NODE], 0, 'unknown'),
  'an unknown topic, canceled': moveTo(null, 0, 'unknown'),
  'an empty name': moveTo([NODE], 0, ''),
  'an illegal name': moveTo([NODE], 0, 'a/b'),
  'no partitions': move([]),
  'no topics': newest(() => ({ timeoutMs: TIMEOUT_MS, topics: [] })),
  'the same partition twice': newest(move([0, 0].map((partitionIndex) => ({ partitionIndex, replicas: [NODE] })))),
  'partitions in another order': move([2, 0, 1].map((partitionIndex) => ({ partitionIndex, replicas: [NODE] }))),
  'a good one and a bad one': move([
    { partitionIndex: 0, replicas: [NODE] },
    { partitionIndex: 1, replicas: [OTHER_NODE] },
  ]),
  'the number of replicas must stay': ({ topic }) => ({
    timeoutMs: TIMEOUT_MS,
    allowReplicationFactorChange: false,
    topics: [{ name: topic, partitions: [{ partitionIndex: 0, replicas: [NODE] }] }],
  }),
  'the number of replicas must stay, and one is added': ({ topic }) => ({
    timeoutMs: TIMEOUT_MS,
    allowReplicationFactorChange: false,
    topics: [{ name: topic, partitions: [{ partitionIndex: 0, replicas: [NODE, OTHER_NODE] }] }],
  }),
});

const moving = (partitionIndexes: readonly number[], name?: string): RequestBuilder<'listPartitionReassignments'> => {
  return ({ topic }) => ({ timeoutMs: TIMEOUT_MS, topics: [{ name: name ?? topic, partitionIndexes }] });
};

export const listPartitionReassignments = scenario('listPartitionReassignments', {
  'all that move': () => ({ timeoutMs: TIMEOUT_MS, topics: null }),
  'no topics': () => ({ timeoutMs: TIMEOUT_MS, topics: [] }),
  'a partition': moving([0]),
  'two partitions': moving([0, 1]),
  'all its partitions': moving([0, 1, 2]),
  'another order': moving([2, 1, 0]),
  'the same partition twice': moving([1, 1]),
  'an unknown partition': moving([9]),
  'a partition and an unknown one': moving([0, 9]),
  'a negative partition': moving([-1]),
  'the largest partition': moving([2 ** 31 - 1]),
  'no partitions': moving([]),
  'an unknown topic': moving([0], 'unknown'),
  'an unknown topic without partitions': moving([], 'unknown'),
  'an empty name': moving([0], ''),
  'an illegal name': moving([0], 'a/b'),
  'a name of 250 letters': moving([0], 'x'.repeat(250)),
  'two topics': ({ topic }) => ({
    timeoutMs: TIMEOUT_MS,
    topics: ['unknown', topic].map((name) => ({ name, partitionIndexes: [0] })),
  }),
  'the topic twice': ({ topic }) => ({
    timeoutMs: TIMEOUT_MS,
    topics: [topic, topic].map((name) => ({ name, partitionIndexes: [0] })),
  }),
  'no time': () => ({ timeoutMs: 0, topics: null }),
});
