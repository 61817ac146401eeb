import { CoordinatorRecords, type RecordOf, recordKind } from './coordinator-record.ts';
import { array, bool, bytes, int8, int16, int32, int64, string, struct, uuid } from './schema.ts';

const group = { groupId: string() };
const member = { groupId: string(), memberId: string() };
const topicPartitions = { topicId: uuid(), partitions: array(int32()) };
const partitionsWithEpochs = {
  ...topicPartitions,
  /** The member epoch at which each partition was assigned. */
  assignmentEpochs: array(int32(), { nullable: true, default: null, tag: 0 }),
};
const classicMember = {
  memberId: string(),
  groupInstanceId: string({ from: 3, nullable: true, default: null, ignorable: true }),
  clientId: string(),
  clientHost: string(),
  rebalanceTimeout: int32({ from: 1, default: -1, ignorable: true }),
  sessionTimeout: int32(),
  subscription: bytes(),
  assignment: bytes(),
};

const sharePartition = { groupId: string(), topicId: uuid(), partition: int32() };
const namedPartitions = { topicId: uuid(), topicName: string(), partitions: array(int32()) };
/** How far a share group has come in a partition. `coordinator/src/group/share/share-state.ts` explains the fields. */
const shareProgress = {
  sequence: int64(),
  endOffset: int64(),
  endEpoch: int32(),
  ranges: array({
    firstOffset: int64(),
    lastOffset: int64(),
    state: int8(),
    deliveryCount: int16(),
    lostDeliveries: int8(),
    dueTime: int64(),
    delayMs: int32(),
  }),
};

/** Record types from this id on are Moldau's own. */
export const OWN_RECORD_IDS = 1000;

/** The version of the OffsetCommit value that has `expireTimestamp`. No other version has it. */
const COMMIT_WITH_EXPIRY = 1;
const COMMIT = 4;
const GROUP_METADATA = 3;

/** The records of `__consumer_offsets`. Type IDs and fields match Kafka's, so that Kafka's tools can read the log. */
export const groupRecordTable = {
  OffsetCommit: recordKind({
    id: 1,
    legacyIds: [0],
    version: COMMIT,
    flexibleFrom: 4,
    versionOf: ({ expireTimestamp }) => (expireTimestamp === -1 ? COMMIT : COMMIT_WITH_EXPIRY),
    key: { group: string(), topic: string(), partition: int32() },
    value: {
      offset: int64(),
      leaderEpoch: int32({ from: 3, default: -1, ignorable: true }),
      metadata: string(),
      commitTimestamp: int64(),
      expireTimestamp: int64({ from: 1, to: 1, default: -1, ignorable: true }),
      topicId: uuid({ from: 4, tag: 0, ignorable: true }),
      /** A Moldau extension that Kafka's tools skip. A mirror copied the offset from its source, and may replace it. */
      isCopied: bool({ from: 4, default: false, tag: 1000, ignorable: true }),
      /** Another extension: the partition's leader epoch in this cluster in which the copy had reached the offset. */
      copiedInEpoch: int32({ from: 4, default: -1, tag: 1001, ignorable: true }),
      /** A third one, for an offset that was committed here: the leader epoch then, if the partition has had a mirror. */
      committedInEpoch: int32({ from: 4, default: -1, tag: 1002, ignorable: true }),
      /** A fourth one: `leaderEpoch` comes from the SDK, and so is not lower than that of the record before the offset. */
      hasExactEpoch: bool({ from: 4, default: false, tag: 1003, ignorable: true }),
    },
  }),
  GroupMetadata: recordKind({
    id: 2,
    version: 4,
    flexibleFrom: 4,
    versionOf: () => GROUP_METADATA,
    key: { group: string() },
    value: {
      protocolType: string(),
      generation: int32(),
      protocol: string({ nullable: true }),
      leader: string({ nullable: true }),
      currentStateTimestamp: int64({ from: 2, default: -1, ignorable: true }),
      members: array(classicMember),
    },
  }),
  ConsumerGroupMetadata: recordKind({
    id: 3,
    version: 0,
    flexibleFrom: 0,
    key: group,
    value: { epoch: int32(), metadataHash: int64({ default: 0, tag: 0 }) },
  }),
  /** Obsolete. It is still decoded so that the coordinator can delete an existing record with a tombstone. */
  ConsumerGroupPartitionMetadata: recordKind({
    id: 4,
    version: 0,
    flexibleFrom: 0,
    key: group,
    value: {
      topics: array({
        topicId: uuid(),
        topicName: string(),
        numPartitions: int32(),
        partitionMetadata: array({ partition: int32(), racks: array(string()) }),
      }),
    },
  }),
  ConsumerGroupMemberMetadata: recordKind({
    id: 5,
    version: 0,
    flexibleFrom: 0,
    key: member,
    value: {
      instanceId: string({ nullable: true }),
      rackId: string({ nullable: true }),
      clientId: string(),
      clientHost: string(),
      subscribedTopicNames: array(string()),
      subscribedTopicRegex: string({ nullable: true }),
      rebalanceTimeoutMs: int32({ default: -1 }),
      serverAssignor: string({ nullable: true }),
      classicMemberMetadata: struct(
        { sessionTimeoutMs: int32(), supportedProtocols: array({ name: string(), metadata: bytes() }) },
        { nullable: true, default: null, tag: 0 },
      ),
      /**
       * A Moldau extension that Kafka's tools skip. The member reconnects at once when its coordinator fails, so a new
       * coordinator removes it after a shorter wait than the session timeout.
       */
      reconnectsPromptly: bool({ default: false, tag: 1000 }),
    },
  }),
  ConsumerGroupTargetAssignmentMetadata: recordKind({
    id: 6,
    version: 0,
    flexibleFrom: 0,
    key: group,
    value: { assignmentEpoch: int32(), assignmentTimestamp: int64({ default: 0, ignorable: true, tag: 0 }) },
  }),
  ConsumerGroupTargetAssignmentMember: recordKind({
    id: 7,
    version: 0,
    flexibleFrom: 0,
    key: member,
    value: { topicPartitions: array(topicPartitions) },
  }),
  ConsumerGroupCurrentMemberAssignment: recordKind({
    id: 8,
    version: 0,
    flexibleFrom: 0,
    key: member,
    value: {
      memberEpoch: int32(),
      previousMemberEpoch: int32(),
      state: int8(),
      assignedPartitions: array(partitionsWithEpochs),
      partitionsPendingRevocation: array(partitionsWithEpochs),
    },
  }),
  ConsumerGroupRegularExpression: recordKind({
    id: 16,
    version: 0,
    flexibleFrom: 0,
    key: { groupId: string(), regularExpression: string() },
    value: { topics: array(string()), version: int64(), timestamp: int64() },
  }),
  ShareGroupMemberMetadata: recordKind({
    id: 10,
    version: 0,
    flexibleFrom: 0,
    key: member,
    value: {
      rackId: string({ nullable: true }),
      clientId: string(),
      clientHost: string(),
      subscribedTopicNames: array(string()),
      /** A Moldau extension that Kafka's tools skip. The member uses the SDK, and is assigned all partitions. */
      readsAllPartitions: bool({ default: false, tag: 1000 }),
    },
  }),
  ShareGroupMetadata: recordKind({
    id: 11,
    version: 0,
    flexibleFrom: 0,
    key: group,
    value: { epoch: int32(), metadataHash: int64() },
  }),
  /** `initializedTopics` has the partitions that each topic had when the group first subscribed. The rest is empty. */
  ShareGroupStatePartitionMetadata: recordKind({
    id: 15,
    version: 0,
    flexibleFrom: 0,
    key: group,
    value: {
      initializingTopics: array(namedPartitions),
      initializedTopics: array(namedPartitions),
      deletingTopics: array({ topicId: uuid(), topicName: string() }),
    },
  }),
  /** The whole state of a share-partition. It replaces all earlier snapshots and updates. */
  ShareSnapshot: recordKind({
    id: OWN_RECORD_IDS,
    version: 0,
    flexibleFrom: 0,
    key: sharePartition,
    value: {
      stateId: uuid(),
      leaderEpoch: int32(),
      writerEpoch: int64(),
      ...shareProgress,
      /** Unless it is -1, the state began at a start offset that a mirror copied in this leader epoch of the partition. */
      copiedInEpoch: int32({ default: -1, tag: 0 }),
      /** The partition's leader epoch at the reset that wrote this snapshot, or -1. */
      resetInEpoch: int32({ default: -1, tag: 1 }),
    },
  }),
  /** A change since the last snapshot. Each has a slot of its own, so that compaction keeps them all. */
  ShareUpdate: recordKind({
    id: OWN_RECORD_IDS + 1,
    version: 0,
    flexibleFrom: 0,
    key: { ...sharePartition, slot: int8() },
    value: shareProgress,
  }),
};

type Table = typeof groupRecordTable;

/** The name of a record type, such as 'OffsetCommit' or 'GroupMetadata'. */
export type GroupRecordType = keyof Table;

/** A record of `__consumer_offsets`, discriminated by `type`. */
export type GroupRecord<Type extends GroupRecordType = GroupRecordType> = RecordOf<Table, Type>;

/**
 * Builds, encodes and decodes the records of `__consumer_offsets`. Example:
 * `groupRecords.make('OffsetCommit', { group, topic, partition }, { offset, … })`.
 */
export const groupRecords = new CoordinatorRecords(groupRecordTable);
