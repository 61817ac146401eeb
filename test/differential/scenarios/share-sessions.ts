import type { TopicId } from '@moldau/core';
import type { RequestInputOf } from '@moldau/kafka-protocol';
import { type Fixture, scenario, withGroup } from '../scenario.ts';

const GONE = 'AAAAAAAAAAAAAAAAAAAB_w' as TopicId;
const [GAP, ACCEPT, RELEASE, REJECT, RENEW] = [0, 1, 2, 3, 4];
const RENEWALS_SINCE = 2;

type Fetch = RequestInputOf<'shareFetch'>;
type Acknowledge = RequestInputOf<'shareAcknowledge'>;
/** First offset, last offset, and the types. */
type Range = readonly [number, number, ...number[]];

function topicsOf(topicId: TopicId, ranges: readonly Range[] = [], partitionIndex = 0) {
  const acknowledgementBatches = ranges.map(([firstOffset, lastOffset, ...acknowledgeTypes]) => ({
    firstOffset,
    lastOffset,
    acknowledgeTypes,
  }));
  return [{ topicId, partitions: [{ partitionIndex, acknowledgementBatches }] }];
}

function acknowledgement({ group, topicId }: Fixture, ranges: readonly Range[]): Acknowledge {
  const { groupId, memberId, epoch: shareSessionEpoch } = group;
  return { groupId, memberId, shareSessionEpoch, topics: topicsOf(topicId, ranges) };
}

function fetchOf(fixture: Fixture, ranges: readonly Range[]): Fetch {
  const limits = { maxWaitMs: 400, minBytes: 1, maxRecords: 500, batchSize: 500 };
  return { ...acknowledgement(fixture, ranges), ...limits, forgottenTopicsData: [] };
}

type More<Request> = Partial<Request> | ((fixture: Fixture) => Partial<Request>);

const fieldsOf = <Request>(more: More<Request>, fixture: Fixture) =>
  typeof more === 'function' ? more(fixture) : more;
const acknowledges = (ranges: readonly Range[], more: More<Acknowledge> = {}, from = 0) =>
  withGroup<'shareAcknowledge'>(
    'share session',
    (fixture) => ({ ...acknowledgement(fixture, ranges), ...fieldsOf(more, fixture) }),
    from,
  );
const fetches = (ranges: readonly Range[], more: More<Fetch> = {}, from = 0) =>
  withGroup<'shareFetch'>(
    'share session',
    (fixture) => ({ ...fetchOf(fixture, ranges), ...fieldsOf(more, fixture) }),
    from,
  );
const opens = (more: More<Fetch> = {}, from = 0) =>
  withGroup<'shareFetch'>(
    'share member',
    (fixture) => ({ ...fetchOf(fixture, []), shareSessionEpoch: 0, maxWaitMs: 900, ...fieldsOf(more, fixture) }),
    from,
  );

/** The acknowledgements that both APIs send. The member holds offsets 0 to 4. */
const ranges: Readonly<Record<string, readonly Range[]>> = {
  accept: [[0, 4, ACCEPT]],
  'accept a part': [[1, 2, ACCEPT]],
  reject: [[0, 4, REJECT]],
  gap: [[0, 4, GAP]],
  'a type for each offset': [[0, 2, ACCEPT, REJECT, GAP]],
  'two ranges': [
    [0, 1, ACCEPT],
    [3, 4, REJECT],
  ],
  'overlapping ranges': [
    [0, 2, ACCEPT],
    [1, 4, ACCEPT],
  ],
  'descending ranges': [
    [3, 4, ACCEPT],
    [0, 1, ACCEPT],
  ],
  'a range that ends before it begins': [[2, 1, ACCEPT]],
  'no type': [[0, 4]],
  'too few types': [[0, 4, ACCEPT, ACCEPT]],
  'an unknown type': [[0, 4, 9]],
  'a renewal without the flag': [[0, 4, RENEW]],
  'an offset that was never delivered': [[100, 100, ACCEPT]],
};

function forEachRange<Case>(caseOf: (ranges: readonly Range[]) => Case): Record<string, Case> {
  return Object.fromEntries(Object.entries(ranges).map(([what, each]) => [what, caseOf(each)]));
}

const NO_FETCH = { isRenewAck: true, maxWaitMs: 0, minBytes: 0, maxBytes: 0, maxRecords: 0 };
const laterEpoch = ({ group }: Fixture) => ({ shareSessionEpoch: group.epoch + 1 });

export const shareFetch = scenario('shareFetch', {
  'a new session': opens(),
  'one record, which is rounded up to its batch': opens({ maxRecords: 1 }),
  'exactly one record': opens({ maxRecords: 1, shareAcquireMode: 1 }, RENEWALS_SINCE),
  'one byte': opens({ maxBytes: 1 }),
  'an empty partition, with a wait': opens(({ topicId }) => ({ topics: topicsOf(topicId, [], 1), maxWaitMs: 1500 })),
  'an unknown partition': opens(({ topicId }) => ({ topics: topicsOf(topicId, [], 7) })),
  'an unknown topic': opens({ topics: topicsOf(GONE) }),
  'no partitions': opens({ topics: [] }),
  'a member that never joined': opens({ memberId: 'f81d4fae-7dec-11d0-a765-00a0c91e6bf6' }),
  'an unknown group': opens({ groupId: 'unknown' }),
  'no group id': opens({ groupId: null }),
  'an empty member id': opens({ memberId: '' }),
  'no session': opens({ shareSessionEpoch: 1 }),
  'the end of no session': opens({ shareSessionEpoch: -1 }),
  'the next records': fetches([]),
  'a session that is replaced': fetches([], { shareSessionEpoch: 0 }),
  'a new session with acknowledgements': fetches([[0, 4, ACCEPT]], { shareSessionEpoch: 0 }),
  'a later epoch': fetches([], laterEpoch),
  'the end of the session': fetches([[0, 4, ACCEPT]], { shareSessionEpoch: -1 }),
  'a forgotten partition': fetches([], ({ topicId }) => ({
    topics: [],
    forgottenTopicsData: [{ topicId, partitions: [0] }],
  })),
  ...forEachRange((each) => fetches(each)),
  'a renewal': fetches([[0, 4, RENEW]], NO_FETCH, RENEWALS_SINCE),
  'a renewal that also fetches': fetches([[0, 4, RENEW]], { isRenewAck: true }, RENEWALS_SINCE),
});

export const shareAcknowledge = scenario('shareAcknowledge', {
  ...forEachRange((each) => acknowledges(each)),
  release: acknowledges([[0, 4, RELEASE]]),
  'a renewal': acknowledges([[0, 4, RENEW]], { isRenewAck: true }, RENEWALS_SINCE),
  'no topics': acknowledges([], { topics: [] }),
  'an unknown topic': acknowledges([], { topics: topicsOf(GONE, [[0, 0, ACCEPT]]) }),
  'an unknown partition': acknowledges([], ({ topicId }) => ({ topics: topicsOf(topicId, [[0, 0, ACCEPT]], 7) })),
  'epoch 0': acknowledges([[0, 4, ACCEPT]], { shareSessionEpoch: 0 }),
  'a later epoch': acknowledges([[0, 4, ACCEPT]], laterEpoch),
  'the end of the session': acknowledges([[0, 4, ACCEPT]], { shareSessionEpoch: -1 }),
  'a member without a session': acknowledges([[0, 4, ACCEPT]], { memberId: 'f81d4fae-7dec-11d0-a765-00a0c91e6bf6' }),
  'no group id': acknowledges([[0, 4, ACCEPT]], { groupId: null }),
  'an empty member id': acknowledges([[0, 4, ACCEPT]], { memberId: '' }),
});
