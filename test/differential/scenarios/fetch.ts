import type { TopicId } from '@moldau/core';
import { apis, type RequestInputOf } from '@moldau/kafka-protocol';
import { type Fixture, newest, ofFollower, type RequestBuilder, scenario, since } from '../scenario.ts';

type Request = RequestInputOf<'fetch'>;
type Partition = Request['topics'][number]['partitions'][number];

const UNKNOWN_ID = 'AAAAAAAAAAAAAAAAAAAB_w' as TopicId;
const MAX_BYTES = 1_000_000;
/** Partition 0 contains at least this many bytes. */
const FIXTURE_BYTES = 200;
/** A wait that is long enough to detect which broker waits. */
const LONG_POLL = { maxWaitMs: 2000, minBytes: 1000 };
const FETCH_MAX = apis.fetch.versions.max;
/** The id of a fetch session that does not exist. */
const NO_SESSION = 12_345;

const partition = (index: number, fetchOffset: number, more: Partial<Partition> = {}): Partition => {
  return { partition: index, fetchOffset, partitionMaxBytes: MAX_BYTES, ...more };
};

function request(topics: Request['topics'], more: Partial<Request> = {}): Request {
  return { maxWaitMs: 0, minBytes: 0, maxBytes: MAX_BYTES, topics, forgottenTopicsData: [], ...more };
}

function of(partitions: readonly Partition[], more: Partial<Request> = {}): RequestBuilder<'fetch'> {
  return ({ topic, topicId }) => request([{ topic, topicId, partitions }], more);
}

/** Builds the next request in the fetch session of the previous response. */
function inSession(sessionEpoch: number, partitions: readonly Partition[] = [], forgotten: readonly number[] = []) {
  return since(7, ({ topic, topicId, last }: Fixture<'fetch'>) =>
    request(partitions.length > 0 ? [{ topic, topicId, partitions }] : [], {
      sessionId: last?.sessionId ?? 0,
      sessionEpoch,
      forgottenTopicsData: forgotten.length > 0 ? [{ topic, topicId, partitions: forgotten }] : [],
    }),
  );
}

/** Fetches from the topic whose leader has moved. `epoch` and `last` are indexes into its leader epochs. */
function ofMoved(
  fetchOffset: number,
  more: Partial<Partition> & { epoch?: number; last?: number } = {},
): RequestBuilder<'fetch'> {
  const { epoch, last, ...rest } = more;
  return ({ moved: { topic, topicId, epochs } }) => {
    const currentLeaderEpoch = epoch === undefined ? -1 : epochs[epoch]!;
    const lastFetchedEpoch = last === undefined ? -1 : epochs[last]!;
    return request([
      { topic, topicId, partitions: [partition(0, fetchOffset, { currentLeaderEpoch, lastFetchedEpoch, ...rest })] },
    ]);
  };
}

const newSession = (...partitions: readonly Partition[]) => since(7, of(partitions, { sessionEpoch: 0 }));

export const fetch = scenario('fetch', {
  'all records': of([partition(0, 0)]),
  'from the middle of a batch': of([partition(0, 3)]),
  'the end of the log': of([partition(0, 6)]),
  'beyond the end': of([partition(0, 7)]),
  'a negative offset': of([partition(0, -1)]),
  'an empty partition': of([partition(1, 0)]),
  'an empty partition beyond its end': of([partition(1, 1)]),
  'several partitions in another order': of([partition(2, 0), partition(0, 2), partition(1, 0)]),
  'an unknown partition among others': of([partition(0, 0), partition(9, 0)]),
  'an unknown topic': () => request([{ topic: 'unknown', topicId: UNKNOWN_ID, partitions: [partition(0, 0)] }]),
  'no topics': () => request([]),
  'a topic without partitions': of([]),
  'one byte: the first batch comes whole': of([partition(0, 0, { partitionMaxBytes: 1 })]),
  'one byte in all': of([partition(0, 0), partition(1, 0)], { maxBytes: 1 }),
  'the bytes of one batch and a half': newest(of([partition(0, 0, { partitionMaxBytes: 120 })])),
  'committed records only': of([partition(0, 0)], { isolationLevel: 1 }),
  'the wait runs out': of([partition(0, 6)], { maxWaitMs: 50, minBytes: 1 }),
  'more bytes wanted than there are': of([partition(0, 0)], { maxWaitMs: 50, minBytes: 100_000 }),
  'no partitions, though there is time': of([], LONG_POLL),
  'an unknown partition, though there is time': newest(of([partition(9, 0)], LONG_POLL)),
  'beyond the end, though there is time': newest(of([partition(0, 7)], LONG_POLL)),
  'as many bytes as there are': of([partition(0, 0)], { ...LONG_POLL, minBytes: FIXTURE_BYTES }),
  'more bytes wanted than there is room for': of([partition(0, 0)], { ...LONG_POLL, maxBytes: 1 }),
  'more bytes wanted, and time': newest(of([partition(0, 0)], { ...LONG_POLL, minBytes: MAX_BYTES })),
  'the same partition twice': newest(of([partition(0, 0), partition(0, 5)])),
  'the current epoch': of([partition(0, 0, { currentLeaderEpoch: 0 })]),
  'a future epoch': of([partition(0, 0, { currentLeaderEpoch: 5 })]),
  'a consumer that last read epoch 0': of([partition(0, 6, { lastFetchedEpoch: 0 })]),
  'a consumer that names the epoch after a restart': of([partition(0, 3, { lastFetchedEpoch: 2 })]),
  'a consumer that last read a future epoch': of([partition(0, 6, { lastFetchedEpoch: 3, currentLeaderEpoch: 0 })]),
  'a rack': of([partition(0, 5)], { rackId: 'a' }),
  'after moves: all records': ofMoved(0),
  'after moves: the current epoch': ofMoved(0, { epoch: 3 }),
  'after moves: a former epoch': ofMoved(0, { epoch: 2 }),
  'after moves: the last record, read in its epoch': ofMoved(6, { last: 2 }),
  'after moves: in the middle, read in the current epoch': since(12, ofMoved(3, { epoch: 3, last: 3 })),
  'after moves: at the end, read in the current epoch': since(12, ofMoved(6, { epoch: 3, last: 3 })),
  'after moves: a reader whose epoch ended before its offset': since(12, ofMoved(5, { last: 0 })),
  'after moves: a reader whose epoch ended at its offset': since(12, ofMoved(5, { last: 1 })),
  'the follower: all records': ofFollower(0, ofMoved(0)),
  'the follower: all records, by a reader with a rack': ofFollower(11, ofMoved(0)),
  'the follower: the end': ofFollower(0, ofMoved(6)),
  'the follower: beyond the end': ofFollower(FETCH_MAX, ofMoved(7)),
  'the follower: a former epoch': ofFollower(9, ofMoved(0, { epoch: 1 })),
  'a new session': newSession(partition(0, 0), partition(1, 0)),
  'the session, from the same offset': inSession(1),
  'the session, a partition reads on': inSession(2, [partition(0, 6)]),
  'the session, another partition': inSession(3, [partition(2, 0)]),
  'the session, a partition less': inSession(4, [], [1]),
  'the session, beyond the end': inSession(5, [partition(0, 7)]),
  'the session, still beyond the end': inSession(6),
  'the session, back at the end': inSession(7, [partition(0, 6)]),
  'the session, an unknown partition': inSession(8, [partition(9, 0)]),
  'the session, without it again': inSession(9, [], [9]),
  'the session, two partitions changed': inSession(10, [partition(1, 0), partition(0, 5)]),
  'the session, a partition added and forgotten': inSession(11, [partition(9, 0)], [9, 8]),
  'the session, an epoch left out': inSession(13),
  'a session of all partitions': newSession(partition(2, 0), partition(0, 0), partition(1, 0)),
  'its end, with a last fetch': inSession(-1, [partition(0, 5)]),
  'a session of one partition': newSession(partition(0, 5)),
  'nothing left in the session': inSession(1, [], [0]),
  'a session of nothing': newSession(),
  'the first partition of the session': inSession(1, [partition(0, 5)]),
  'a session that replaces it': inSession(0, [partition(1, 0)]),
  'that session': inSession(1),
  'that session, the same epoch again': inSession(1),
  'an unknown session': since(7, () => request([], { sessionId: NO_SESSION, sessionEpoch: 1 })),
  'the end of an unknown session': since(7, of([partition(0, 5)], { sessionId: NO_SESSION, sessionEpoch: -1 })),
});
