import { Errors } from '@moldau/core';
import type { RequestOf } from '@moldau/kafka-protocol';
import { methods } from '@moldau/rpc';
import { expect, test } from 'vitest';
import { ScriptedTransport } from './testing/scripted-transport.ts';

const { Groups, Membership, Transactions } = methods;
const group = 'billing';
const orders = { topic: 'orders', topicId: Buffer.alloc(0), partition: 0 };

/** A coordinator that stores one offset. */
function setUp(metadataBytesMax = 4096) {
  const stored = { partitionIndex: 0, committedOffset: -1, committedLeaderEpoch: -1, metadata: '', errorCode: 0 };
  const store = ({ topics }: RequestOf<'offsetCommit' | 'txnOffsetCommit'>) => {
    const { committedMetadata, ...commit } = topics[0]!.partitions[0]!;
    const fits = committedMetadata!.length <= metadataBytesMax;
    if (fits) Object.assign(stored, commit, { metadata: committedMetadata });
    const partitions = [{ partitionIndex: 0, errorCode: fits ? Errors.NONE : Errors.OFFSET_METADATA_TOO_LARGE }];
    return { throttleTimeMs: 0, topics: [{ name: 'orders', partitions }] };
  };
  const kafka = new ScriptedTransport({
    offsetCommit: store,
    txnOffsetCommit: store,
    offsetFetch: () => ({ groups: [{ groupId: group, topics: [{ name: 'orders', partitions: [stored] }] }] }),
  });
  const commit = async (metadata = '') => {
    const offsets = [{ ...orders, offset: 10, leaderEpoch: 3, metadata, retentionMs: 0 }];
    return (await kafka.call(Membership.Member, { group, memberEpoch: -1, commit: 1, offsets })).errors;
  };
  const committed = async () =>
    (await kafka.call(Membership.Committed, { group, topics: [{ ...orders, partitions: [0] }] })).offsets[0];
  const listed = async () => (await kafka.call(Groups.FetchOffsets, { groups: [group] })).groups[0]!.offsets[0];
  return { kafka, stored, commit, committed, listed };
}

test("the epoch of the SDK's commit is exact, and the application does not see the mark", async () => {
  const { commit, committed, listed } = setUp();
  await commit();
  expect(await committed()).toMatchObject({ offset: 10, leaderEpoch: 3, hasExactEpoch: true });
  expect(await listed()).toMatchObject({ offset: 10, metadata: '' });
});

test('the epoch of a commit in a transaction is exact', async () => {
  const { kafka, committed } = setUp();
  await kafka.call(Transactions.CommitOffsets, { group, offsets: [{ ...orders, offset: 10, leaderEpochPlusOne: 4 }] });
  expect(await committed()).toMatchObject({ offset: 10, leaderEpoch: 3, hasExactEpoch: true });
});

test.each([{ committedOffset: 11 }, { committedLeaderEpoch: 0 }, { metadata: '' }])(
  "the epoch of another client's commit is not exact: %o",
  async (change) => {
    const { stored, commit, committed } = setUp();
    await commit();
    Object.assign(stored, change);
    expect(await committed()).toMatchObject({ hasExactEpoch: false });
  },
);

test('a commit with metadata is stored as it is', async () => {
  const { stored, commit, listed } = setUp();
  await commit('redriven:1');
  expect([stored.metadata, (await listed())!.metadata]).toEqual(['redriven:1', 'redriven:1']);
});

test('a commit succeeds without its mark if the broker allows no metadata', async () => {
  const { commit, committed } = setUp(0);
  expect(await commit()).toEqual([]);
  expect(await committed()).toMatchObject({ offset: 10, hasExactEpoch: false });
  expect(await commit('redriven:1')).toMatchObject([{ error: Errors.OFFSET_METADATA_TOO_LARGE }]);
});
