import type { TopicId } from '@moldau/core';
import type { ApiName, RequestInputOf } from '@moldau/kafka-protocol';
import type { NamedProducer } from '../../kit/kafka-producer-id.ts';
import { type Ask, newest, ofFollower, type Stage, scenario, since, within } from '../scenario.ts';
import type { GroupKind } from '../staged-groups.ts';
import { announcement, noProducer, transactionKinds } from '../staged-transactions.ts';

const GONE = 'AAAAAAAAAAAAAAAAAAAB_w' as TopicId;
const METADATA_MAX = 4096;

/** Ways in which a request can misidentify its producer. */
const mistakes: Readonly<Record<string, (producer: NamedProducer) => Partial<NamedProducer>>> = {
  'another producer id': ({ producerId }) => ({ producerId: producerId + 1_000_000 }),
  'no producer id': () => ({ producerId: -1 }),
  'an epoch to come': ({ producerEpoch }) => ({ producerEpoch: producerEpoch + 5 }),
  'an empty transactional id': () => ({ transactionalId: '' }),
};

function inEveryState<Name extends ApiName>(what: string, ask: Ask<Name>, group?: GroupKind) {
  return Object.fromEntries(transactionKinds.map((kind) => [`${what}: ${kind}`, within(kind, ask, group)]));
}

/**
 * Returns cases for the request in every transaction state, with every mistake, and at a broker that is not the
 * coordinator.
 */
function byEveryProducer<Name extends ApiName>(what: string, ask: Ask<Name>, group?: GroupKind) {
  const mistaken = (['empty', 'with offsets'] as const).flatMap((kind) =>
    Object.entries(mistakes).map(([mistake, make]) => {
      const wrong: Ask<Name> = (stage) => ask({ ...stage, producer: { ...stage.producer, ...make(stage.producer) } });
      return [`${mistake}: ${kind}`, within(kind, wrong, group)] as const;
    }),
  );
  const stranger = { ...noProducer, transactionalId: 'elsewhere' };
  return {
    ...inEveryState(what, ask, group),
    ...Object.fromEntries(mistaken),
    'another broker': ofFollower<Name>(0, (stage) => ask({ ...stage, producer: stranger })),
  };
}

type Filters = Partial<RequestInputOf<'listTransactions'>>;
const own = (filters: Filters = {}): Ask<'listTransactions'> => {
  return ({ producer }) => ({ stateFilters: [], producerIdFilters: [producer.producerId], ...filters });
};
const filtered = (from: number, filters: Filters) => ({ ...within('open', own(filters)), from });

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

const named = (...others: string[]): Ask<'describeTransactions'> => {
  return ({ producer }) => ({ transactionalIds: [producer.transactionalId, ...others] });
};

export const describeTransactions = scenario('describeTransactions', {
  ...inEveryState('one', named()),
  ...inEveryState('one and an unknown one', named('unknown')),
  'one and an empty name': within('open', named('')),
  'an unknown one twice': () => ({ transactionalIds: ['unknown', 'unknown'] }),
  none: () => ({ transactionalIds: [] }),
  'another broker': ofFollower(0, () => ({ transactionalIds: ['elsewhere'] })),
});

const adding = (partitions: readonly number[], name?: string): Ask<'addPartitionsToTxn'> => {
  return ({ producer, topic }) => announcement(producer, name ?? topic, partitions);
};

export const addPartitionsToTxn = scenario('addPartitionsToTxn', {
  ...byEveryProducer('a partition', adding([1])),
  'a partition that it has': within('open', adding([0])),
  'an unknown partition': within('empty', adding([9])),
  'a negative partition': within('empty', adding([-1])),
  'an unknown topic': within('empty', adding([0], 'unknown')),
  'an empty topic name': within('empty', adding([0], '')),
});

const joining = (groupId: string): Ask<'addOffsetsToTxn'> => {
  return ({ producer }) => ({ ...producer, groupId });
};

export const addOffsetsToTxn = scenario('addOffsetsToTxn', {
  ...byEveryProducer('a group', joining('any')),
  'another group': within('with offsets', joining('other')),
  'an empty group id': within('empty', joining('')),
  'a long group id': within('empty', joining('g'.repeat(1000))),
});

const ending = (committed: boolean): Ask<'endTxn'> => {
  return ({ producer }) => ({ ...producer, committed });
};

export const endTxn = scenario('endTxn', {
  ...byEveryProducer('a commit', ending(true)),
  ...inEveryState('an abort', ending(false)),
});

type Commit = RequestInputOf<'txnOffsetCommit'>;
type Committed = Partial<Commit['topics'][number]['partitions'][number]>;

const offsets = ({ producer, group, topic, topicId }: Stage, committed: Committed = {}): Commit => {
  const partitions = [{ partitionIndex: 0, committedOffset: 3, committedMetadata: '', ...committed }];
  const member = { groupId: group.groupId || 'any', memberId: group.memberId, generationIdOrMemberEpoch: group.epoch };
  return { ...producer, ...member, topics: [{ name: topic, topicId, partitions }] };
};
const committing = (committed: Committed) =>
  within<'txnOffsetCommit'>('with offsets', (stage) => offsets(stage, committed), 'offsets');
const asMember = (group: GroupKind, change: (commit: Commit) => Partial<Commit> = () => ({})) => {
  const ask: Ask<'txnOffsetCommit'> = (stage) => ({ ...offsets(stage), ...change(offsets(stage)) });
  return { ...within('with offsets', ask, group), from: 3 };
};
const later = ({ generationIdOrMemberEpoch: epoch = 0 }: Commit) => ({ generationIdOrMemberEpoch: epoch + 1 });

export const txnOffsetCommit = scenario('txnOffsetCommit', {
  ...byEveryProducer<'txnOffsetCommit'>('an offset', (stage) => offsets(stage), 'offsets'),
  'without metadata': committing({ committedMetadata: null }),
  'metadata beyond its limit': committing({ committedMetadata: 'm'.repeat(METADATA_MAX + 1) }),
  'an unknown partition': committing({ partitionIndex: 9 }),
  'an unknown group': within('with offsets', (stage) => offsets(stage), 'unknown'),
  'an unknown topic': within('with offsets', (stage) => {
    return offsets({ ...stage, topic: 'unknown', topicId: GONE });
  }),
  'a classic member': asMember('classic'),
  'a classic member of a generation to come': asMember('classic', later),
  'a stranger in a classic group': asMember('classic', () => ({ memberId: 'stranger' })),
  'nobody in a classic group': asMember('classic', () => ({ memberId: '', generationIdOrMemberEpoch: -1 })),
  'a member of the newer kind': asMember('consumer'),
  'a member of the newer kind, of an epoch to come': asMember('consumer', later),
  'a stranger in a group of the newer kind': asMember('consumer', () => ({ memberId: 'stranger' })),
});

type Marker = Partial<RequestInputOf<'writeTxnMarkers'>['markers'][number]>;

const marker = (more: Marker, partitionIndexes = [0], name?: string): Ask<'writeTxnMarkers'> => {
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
