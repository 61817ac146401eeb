import { INT64_MAX } from '@moldau/records';
import { defineApi } from '../api.ts';
import { array, bool, int8, int16, int32, int64, records, string, struct, uuid } from '../schema.ts';

/** Moldau's own tagged fields, which Kafka skips. A response has its field only if the request has one. */
const MOLDAU_ONLY = { from: 12, tag: 10_000 } as const;

/**
 * Reads record batches. Version 7 adds incremental fetch sessions (KIP-227), 11 the consumer's rack (KIP-392), 12
 * detection of diverging logs (KIP-595), 13 topic IDs (KIP-516), 16 the new leader's address (KIP-951), and 18 the
 * follower's high watermark (KIP-1166).
 */
export const fetch = defineApi({
  key: 1,
  name: 'Fetch',
  versions: [4, 18],
  flexibleFrom: 12,
  request: {
    clusterId: string({ from: 12, nullable: true, default: null, ignorable: true, tag: 0 }),
    replicaId: int32({ to: 14, default: -1 }),
    replicaState: struct(
      { replicaId: int32({ default: -1 }), replicaEpoch: int64({ default: -1 }) },
      { from: 15, tag: 1 },
    ),
    maxWaitMs: int32(),
    minBytes: int32(),
    maxBytes: int32({ default: 0x7fffffff, ignorable: true }),
    isolationLevel: int8({ default: 0, ignorable: true }),
    sessionId: int32({ from: 7, default: 0, ignorable: true }),
    sessionEpoch: int32({ from: 7, default: -1, ignorable: true }),
    topics: array({
      topic: string({ to: 12, ignorable: true }),
      topicId: uuid({ from: 13, ignorable: true }),
      partitions: array({
        partition: int32(),
        currentLeaderEpoch: int32({ from: 9, default: -1, ignorable: true }),
        fetchOffset: int64(),
        lastFetchedEpoch: int32({ from: 12, default: -1 }),
        logStartOffset: int64({ from: 5, default: -1, ignorable: true }),
        partitionMaxBytes: int32(),
        replicaDirectoryId: uuid({ from: 17, ignorable: true, tag: 0 }),
        highWatermark: int64({ from: 18, default: INT64_MAX, ignorable: true, tag: 1 }),
      }),
    }),
    forgottenTopicsData: array(
      {
        topic: string({ to: 12, ignorable: true }),
        topicId: uuid({ from: 13, ignorable: true }),
        partitions: array(int32()),
      },
      { from: 7 },
    ),
    rackId: string({ from: 11, default: '', ignorable: true }),
    // The response then has the `compaction` field, and all empty batches, which other consumers do not get.
    wantsCompaction: bool({ ...MOLDAU_ONLY, default: false }),
  },
  response: {
    throttleTimeMs: int32({ ignorable: true }),
    errorCode: int16({ from: 7, ignorable: true }),
    sessionId: int32({ from: 7, default: 0 }),
    responses: array({
      topic: string({ to: 12, ignorable: true }),
      topicId: uuid({ from: 13, ignorable: true }),
      partitions: array({
        partitionIndex: int32(),
        errorCode: int16(),
        highWatermark: int64(),
        lastStableOffset: int64({ default: -1, ignorable: true }),
        logStartOffset: int64({ from: 5, default: -1, ignorable: true }),
        divergingEpoch: struct(
          { epoch: int32({ default: -1 }), endOffset: int64({ default: -1 }) },
          { from: 12, tag: 0 },
        ),
        currentLeader: struct(
          { leaderId: int32({ default: -1 }), leaderEpoch: int32({ default: -1 }) },
          { from: 12, tag: 1 },
        ),
        snapshotId: struct({ endOffset: int64({ default: -1 }), epoch: int32({ default: -1 }) }, { from: 12, tag: 2 }),
        compaction: struct(
          {
            removedTo: int64({ default: -1 }),
            compactedTo: int64({ default: -1 }),
            gapsBelow: int64({ default: -1 }),
            goneTo: int64({ default: -1 }),
          },
          MOLDAU_ONLY,
        ),
        abortedTransactions: array({ producerId: int64(), firstOffset: int64() }, { nullable: true, ignorable: true }),
        preferredReadReplica: int32({ from: 11, default: -1 }),
        records: records({ nullable: true }),
      }),
    }),
    nodeEndpoints: array(
      { nodeId: int32(), host: string(), port: int32(), rack: string({ nullable: true, default: null }) },
      { from: 16, tag: 0 },
    ),
  },
});
