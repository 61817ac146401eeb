import type { TopicId } from '@moldau/core';
import type { ApiName, RequestInputOf } from '@moldau/kafka-protocol';
import type { NamedProducer } from '../../kit/protocol/kafka-producer-id.ts';
import type { GroupKind } from '../group-fixtures.ts';
import {
  type Fixture,
  newest,
  ofFollower,
  type RequestBuilder,
  scenario,
  since,
  withTransaction,
} from '../scenario.ts';
import { addPartitionsRequest, noProducer, transactionKinds } from '../transaction-fixtures.ts';

const GONE = 'AAAAAAAAAAAAAAAAAAAB_w' as TopicId;
const METADATA_MAX = 4096;

/** Ways in which a request can misidentify its producer. */
const mistakes: Readonly<Record<string, (producer: NamedProducer) => Partial<NamedProducer>>> = {
  'another producer id': ({ producerId }) => ({ producerId: producerId + 1_000_000 }),
  'no producer id': () => ({ producerId: -1 }),
  'a future epoch': ({ producerEpoch }) => ({ producerEpoch: producerEpoch + 5 }),
  'an empty transactional id': () => ({ transactionalId: '' }),
};

function inEveryState<Name extends ApiName>(what: string, build: RequestBuilder<Name>, group?: GroupKind) {
  return Object.fromEntries(transactionKinds.map((kind) => [`${what}: ${kind}`, withTransaction(kind, build, group)]));
}

/**
 * Returns cases for the request in every transaction state, with every mistake, and at a broker that is not the
 * coordinator.
 */
function byEveryProducer<Name extends ApiName>(what: string, build: RequestBuilder<Name>, group?: GroupKind) {
  const mistaken = (['empty', 'with offsets'] as const).flatMap((kind) =>
    Object.entries(mistakes).map(([mistake, make]) => {
      const wrong: RequestBuilder<Name> = (fixture) =>
        build({ ...fixture, producer: { ...fixture.producer, ...make(fixture.producer) } });
      return [`${mistake}: ${kind}`, withTransaction(kind, wrong, group)] as const;
    }),
  );
  const stranger = { ...noProducer, transactionalId: 'elsewhere' };
  return {
    ...inEveryState(what, build, group),
    ...Object.fromEntries(mistaken),
    'another broker': ofFollower<Name>(0, (fixture) => build({ ...fixture, producer: stranger })),
  };
}

type Filters = Partial<RequestInputOf<'listTransactions'>>;
const own = (filters: Filters = {}): RequestBuilder<'listTransactions'> => {
  return ({ producer }) => ({ stateFilters: [], producerIdFilters: [producer.producerId], ...filters });
};
const filtered = (from: number, filters: Filters) => ({ ...withTransaction('open', own(filters)), from });

export const listTransactions = scenario('listTransactions', {
  ...inEveryState('by its producer id', own()),
  ...inEveryState('what is ongoing or committed', own({ stateFilters: ['Ongoing', 'CompleteCommit'] })),
  'all that are ongoing': filtered(0, { stateFilters: ['Ongoing'], producerIdFilters: [] }),
  'an unknown state': filtered(0, { stateFilters: ['Asleep'] }),
  'a state and an unknown one': filtered(0, { stateFilters: ['Ongoing', 'Asleep'] }),
  'a state in small letters': filtered(0, { stateFilters: ['ongoing'] }),
  'an unknown producer id': filtered(0, { producerIdFilters: [1_000_000] }),
  'older than an hour': filtered(1, { durationFilter: 3_600_000 }),
  'a pattern that fits': filtered(2, { transactionalIdPattern: 'list.*' }),
  'a pattern that fits a part': filtered(2, { transactionalIdPattern: 'list' }),
  'a pattern that is none': filtered(2, { transactionalIdPattern: '(' }),
  'an empty pattern': filtered(2, { transactionalIdPattern: '' }),
  'another broker': ofFollower(0, own()),
});

const named = (...others: string[]): RequestBuilder<'describeTransactions'> => {
  return ({ producer }) => ({ transactionalIds: [producer.transactionalId, ...others] });
};

export const describeTransactions = scenario('describeTransactions', {
  ...inEveryState('one', named()),
  ...inEveryState('one and an unknown one', named('unknown')),
  'one and an empty name': withTransaction('open', named('')),
  'an unknown one twice': () => ({ transactionalIds: ['unknown', 'unknown'] }),
  none: () => ({ transactionalIds: [] }),
  'another broker': ofFollower(0, () => ({ transactionalIds: ['elsewhere'] })),
});

const adding = (partitions: readonly number[], name?: string): RequestBuilder<'addPartitionsToTxn'> => {
  return ({ producer, topic }) => addPartitionsRequest(producer, name ?? topic, partitions);
};

export const addPartitionsToTxn = scenario('addPartitionsToTxn', {
  ...byEveryProducer('a partition', adding([1])),
  'a partition that it has': withTransaction('open', adding([0])),
  'an unknown partition': withTransaction('empty', adding([9])),
  'a negative partition': withTransaction('empty', adding([-1])),
  'an unknown topic': withTransaction('empty', adding([0], 'unknown')),
  'an empty topic name': withTransaction('empty', adding([0], '')),
});

const joining = (groupId: string): RequestBuilder<'addOffsetsToTxn'> => {
  return ({ producer }) => ({ ...producer, groupId });
};

export const addOffsetsToTxn = scenario('addOffsetsToTxn', {
  ...byEveryProducer('a group', joining('any')),
  'another group': withTransaction('with offsets', joining('other')),
  'an empty group id': withTransaction('empty', joining('')),
  'a long group id': withTransaction('empty', joining('g'.repeat(1000))),
});

const ending = (committed: boolean): RequestBuilder<'endTxn'> => {
  return ({ producer }) => ({ ...producer, committed });
};

export const endTxn = scenario('endTxn', {
  ...byEveryProducer('a commit', ending(true)),
  ...inEveryState('an abort', ending(false)),
});

type Commit = RequestInputOf<'txnOffsetCommit'>;
type Committed = Partial<Commit['topics'][number]['partitions'][number]>;

const offsets = ({ producer, group, topic, topicId }: Fixture, committed: Committed = {}): Commit => {
  const partitions = [{ partitionIndex: 0, committedOffset: 3, committedMetadata: '', ...committed }];
  const member = { groupId: group.groupId || 'any', memberId: group.memberId, generationIdOrMemberEpoch: group.epoch };
  return { ...producer, ...member, topics: [{ name: topic, topicId, partitions }] };
};
const committing = (committed: Committed) =>
  withTransaction<'txnOffsetCommit'>('with offsets', (fixture) => offsets(fixture, committed), 'offsets');
const asMember = (group: GroupKind, change: (commit: Commit) => Partial<Commit> = () => ({})) => {
  const build: RequestBuilder<'txnOffsetCommit'> = (fixture) => ({ ...offsets(fixture), ...change(offsets(fixture)) });
  return { ...withTransaction('with offsets', build, group), from: 3 };
};
const later = ({ generationIdOrMemberEpoch: epoch = 0 }: Commit) => ({ generationIdOrMemberEpoch: epoch + 1 });

export const txnOffsetCommit = scenario('txnOffsetCommit', {
  ...byEveryProducer<'txnOffsetCommit'>('an offset', (fixture) => offsets(fixture), 'offsets'),
  'without metadata': committing({ committedMetadata: null }),
  'metadata beyond its limit': committing({ committedMetadata: 'm'.repeat(METADATA_MAX + 1) }),
  'an unknown partition': committing({ partitionIndex: 9 }),
  'an unknown group': withTransaction('with offsets', (fixture) => offsets(fixture), 'unknown'),
  'an unknown topic': withTransaction('with offsets', (fixture) => {
    return offsets({ ...fixture, topic: 'unknown', topicId: GONE });
  }),
  'a classic member': asMember('classic'),
  'a classic member of a future generation': asMember('classic', later),
  'a stranger in a classic group': asMember('classic', () => ({ memberId: 'stranger' })),
  'an empty member id in a classic group': asMember('classic', () => ({ memberId: '', generationIdOrMemberEpoch: -1 })),
  'a KIP-848 member': asMember('consumer'),
  'a KIP-848 member, of a future epoch': asMember('consumer', later),
  'a stranger in a KIP-848 group': asMember('consumer', () => ({ memberId: 'stranger' })),
});

type Marker = Partial<RequestInputOf<'writeTxnMarkers'>['markers'][number]>;

const marker = (more: Marker, partitionIndexes = [0], name?: string): RequestBuilder<'writeTxnMarkers'> => {
  const usual = { producerId: 7, producerEpoch: 5, coordinatorEpoch: 5, transactionResult: false };
  return ({ topic }) => ({ markers: [{ ...usual, topics: [{ name: name ?? topic, partitionIndexes }], ...more }] });
};

export const writeTxnMarkers = scenario('writeTxnMarkers', {
  'the only one of its producer': marker({ producerId: 6 }),
  'an abort': marker({}),
  'the same again': marker({}),
  'a commit': marker({ transactionResult: true }),
  'an older epoch': marker({ producerEpoch: 4 }),
  'an older coordinator': marker({ coordinatorEpoch: 4 }),
  'an older epoch and an older coordinator': newest(marker({ producerEpoch: 4, coordinatorEpoch: 4 })),
  'a newer epoch of an older coordinator': marker({ producerEpoch: 6, coordinatorEpoch: 4 }),
  'a newer coordinator': marker({ coordinatorEpoch: 6 }),
  'a newer epoch': marker({ producerEpoch: 6, coordinatorEpoch: 6 }),
  'another producer': marker({ producerId: 8 }),
  'the first epoch': marker({ producerId: 9, producerEpoch: 0, coordinatorEpoch: 0 }),
  'the last epoch': marker({ producerId: 10, producerEpoch: 32_767 }),
  'no coordinator': marker({ producerId: 11, coordinatorEpoch: -1 }),
  'of the newer protocol': since(2, marker({ producerId: 12, transactionVersion: 2 })),
  'of the newer protocol, again': since(2, marker({ producerId: 12, transactionVersion: 2 })),
  'an empty partition': marker({}, [1]),
  'a commit in an empty partition': marker({ transactionResult: true }, [2]),
  'a large producer id': marker({ producerId: 2 ** 50 }),
  'an unknown partition': marker({}, [9]),
  'a negative partition': marker({}, [-1]),
  'an unknown topic': marker({}, [0], 'unknown'),
  'an empty topic name': marker({}, [0], ''),
  'no partitions': newest(marker({}, [])),
  'another broker': newest(ofFollower(0, marker({}))),
});
