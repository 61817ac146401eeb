import type { ApiName } from '@moldau/kafka-protocol';

const HASH_ORDER = 'Kafka responds in hash order, and Moldau in request order';
const ZERO_TIMEOUT = 'With a timeout of 0, Kafka times out at once, and Moldau uses its default timeout';
const LATE_WATERMARK =
  'A Kafka follower may learn the high watermark only with the next record; a Moldau follower does not need one';
const ERRORS_FIRST = 'Kafka lists the rejected entries first, and Moldau keeps the request order';
const SOLE_MEMBER = 'Moldau compares only with the other members, so a sole member may change its protocol';
const EMPTY_COMMIT =
  'Moldau commits an empty transaction, because the error that Kafka returns is fatal to a healthy producer';
const UNKNOWN_SETTING =
  'Kafka stores any name for its plugins; Moldau loads none, and rejects a name that no broker reads';
const CRASH = 'Kafka fails with an unexpected exception, and Moldau returns a specific error';

/** The reason for each expected difference, by API and case name. */
export const knownDifferences: Readonly<Partial<Record<ApiName, Readonly<Record<string, string>>>>> = {
  produce: {
    'several partitions, one of them unknown': HASH_ORDER,
    'the same again': 'The topic uses CreateTime, so there is no append time; Kafka returns one only for duplicates',
  },
  fetch: {
    'the bytes of one batch and a half': 'Moldau sends only whole batches, because no client can use a partial one',
    'the follower: all records': LATE_WATERMARK,
    'the follower: all records, by a reader with a rack': LATE_WATERMARK,
    'the follower: the end': LATE_WATERMARK,
    'the follower: beyond the end':
      'The follower may lag behind the consumer, and OFFSET_OUT_OF_RANGE would reset the position of that consumer',
  },
  listOffsets: { 'several partitions in another order': HASH_ORDER },
  metadata: {
    'an auto-created topic':
      'Moldau responds when the topic has leaders, so that the first Produce succeeds; for a name that was deleted in the last 10 s it responds as Kafka does',
    'neither id nor name': CRASH,
  },
  deleteTopics: {
    'two unknown topics': HASH_ORDER,
    'the topic and an unknown one': HASH_ORDER,
    'with no time': ZERO_TIMEOUT,
  },
  deleteRecords: { 'partitions in another order': HASH_ORDER },
  describeConfigs: {
    'two settings': HASH_ORDER,
    'the topic twice': 'Moldau describes a topic once, because a request could repeat it thousands of times',
    'every setting of the topic': HASH_ORDER,
    'with its synonyms':
      'Kafka hides the defaults of log.retention.ms, .minutes and .hours; Moldau has one default and shows it',
    'what is set for all brokers': HASH_ORDER,
  },
  describeLogDirs: { 'all partitions of the topic': HASH_ORDER },
  electLeaders: { 'no time': ZERO_TIMEOUT },
  alterConfigs: {
    "a plugin's setting for a broker": UNKNOWN_SETTING,
    "a topic's setting for a broker": UNKNOWN_SETTING,
    'a security provider for a broker': 'Moldau rejects a security setting that it cannot apply',
  },
  incrementalAlterConfigs: {
    'an unknown operation': CRASH,
    'role.members for one broker': 'Kafka stores any unknown setting; in Moldau roles are cluster-wide',
    'leader.handover.timeout.ms for one broker': 'Kafka stores any unknown setting; in Moldau this one is cluster-wide',
  },
  alterPartitionReassignments: {
    'no topics': 'Moldau uses null for a missing message throughout this response',
    'the same partition twice':
      'Moldau rejects the duplicate, because the second target would silently replace the first',
  },
  describeQuorum: {
    'the metadata log': 'Each quorum had its own elections, and this Kafka quorum has no directory ids',
  },
  createAcls: { 'any operation': CRASH, 'a pattern for filters': CRASH },
  alterUserScramCredentials: {
    'both mechanisms at once': 'Moldau changes both atomically, so that no old password remains valid',
  },
  describeTopicPartitions: { 'an empty name': CRASH },
  findCoordinator: {
    'a share group': 'Moldau has no share coordinator, because the group coordinator stores the state of share groups',
  },
  joinGroup: {
    'the leader with another protocol': SOLE_MEMBER,
    'the leader with another protocol type': SOLE_MEMBER,
  },
  offsetCommit: {
    'an unknown partition': ERRORS_FIRST,
    'no partitions': 'Kafka omits topics without partitions',
    'all partitions, though another member has some':
      'Moldau rejects the partitions of other members, because a late commit would rewind their offsets',
  },
  offsetFetch: {
    'all topics, of which one was deleted': 'Kafka removes the offsets of deleted topics slightly later',
    'an empty member id in a group: consumer': 'Moldau always treats an empty member id as none',
  },
  offsetDelete: {
    'some partitions': HASH_ORDER,
    'no partitions': 'Kafka omits topics without partitions',
  },
  endTxn: { 'a commit: empty': EMPTY_COMMIT, 'a commit: committed': EMPTY_COMMIT, 'a commit: aborted': EMPTY_COMMIT },
  writeTxnMarkers: {
    'an older epoch and an older coordinator': 'Moldau reports the fenced coordinator first, so that it stops',
    'no partitions': 'Kafka omits topics without partitions',
    'another broker': 'The partition exists, so Moldau returns NOT_LEADER_OR_FOLLOWER',
  },
  deleteGroups: { 'a group and an empty name': ERRORS_FIRST },
  consumerGroupDescribe: { 'a group and an empty name': ERRORS_FIRST },
  consumerGroupHeartbeat: { 'a pattern': 'Kafka resolves the pattern later, and Moldau at once if matching is fast' },
  shareGroupHeartbeat: { 'a new group': 'Kafka assigns partitions with a later heartbeat, and Moldau with the first' },
};
