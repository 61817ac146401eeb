import type { ApiName } from '@moldau/kafka-protocol';

const HASHED = 'Kafka answers in the order of a hash table, Moldau in the order of the request';
const AT_ONCE = 'Kafka gives up before it begins, Moldau takes no time for the usual time';
const LATE_WATERMARK =
  'a follower of Kafka may not hear that the last record is committed before there is another; one of Moldau does';
const REFUSED_FIRST = 'Kafka answers first what it refuses, Moldau in the order of the request';
const SOLE_MEMBER = 'Moldau asks the other members only: one that is alone may change its protocol';
const EMPTY_COMMIT = 'Moldau commits a transaction without records; the error of Kafka would end a healthy producer';
const UNKNOWN_SETTING =
  'Kafka stores any name for its plugins; Moldau loads none, and rejects a name that no broker reads';
const CRASH = 'an unexpected exception in Kafka; Moldau says what is wrong';

/** The reason for each expected difference, by API and case name. */
export const knownDifferences: Readonly<Partial<Record<ApiName, Readonly<Record<string, string>>>>> = {
  produce: {
    'several partitions, one of them unknown': HASHED,
    'the same again':
      'the time is that of the producer, so the broker has none to tell; Kafka tells it for duplicates only',
  },
  fetch: {
    'the bytes of one batch and a half': 'Moldau sends whole batches: no client can read the beginning of one',
    'the follower: all records': LATE_WATERMARK,
    'the follower: all records, by a reader with a rack': LATE_WATERMARK,
    'the follower: the end': LATE_WATERMARK,
    'the follower: beyond the end':
      'the follower may lag behind what its reader has; a client that hears "out of range" gives up its position',
  },
  listOffsets: { 'several partitions in another order': HASHED },
  metadata: {
    'a topic that comes to be':
      'Moldau responds when the topic has its leaders, so that the first produce succeeds; for a name that was deleted in the last 10 s it responds as Kafka does',
    'neither id nor name': CRASH,
  },
  deleteTopics: { 'two unknown topics': HASHED, 'the topic and an unknown one': HASHED, 'with no time': AT_ONCE },
  deleteRecords: { 'partitions in another order': HASHED },
  describeConfigs: {
    'two settings': HASHED,
    'the topic twice': 'Moldau tells of a topic once: it has dozens of settings, a request room for thousands of names',
    'every setting of the topic': HASHED,
    'with its synonyms':
      'Kafka hides the defaults of log.retention.ms, .minutes and .hours, Moldau has one and shows it',
    'what is set for all brokers': HASHED,
    'an unknown logger of the broker': 'loggers have no levels of their own in Moldau',
  },
  describeLogDirs: { 'all partitions of the topic': HASHED },
  electLeaders: { 'no time': AT_ONCE },
  alterConfigs: {
    "a plugin's setting for a broker": UNKNOWN_SETTING,
    "a topic's setting for a broker": UNKNOWN_SETTING,
    'a security provider for a broker': 'Moldau rejects a security setting that it cannot apply',
  },
  incrementalAlterConfigs: {
    'an unknown operation': CRASH,
    'role.members for one broker':
      'Kafka does not know the setting, and keeps any; in Moldau roles are those of the whole cluster',
  },
  alterPartitionReassignments: {
    'no topics': 'no message is null in Moldau, here as everywhere in this answer',
    'the same partition twice': 'Moldau refuses: the second target would silently replace the first',
  },
  describeQuorum: {
    'the metadata log': 'each quorum had its own elections, and this one of Kafka has no directory ids',
  },
  createAcls: { 'any operation': CRASH, 'a pattern for filters': CRASH },
  alterUserScramCredentials: {
    'both mechanisms at once': 'Moldau changes them together, so that no former password outlasts the request',
  },
  describeTopicPartitions: { 'an empty name': CRASH },
  findCoordinator: { 'a share group': 'there are no share groups in Moldau' },
  joinGroup: {
    'the leader with another protocol': SOLE_MEMBER,
    'the leader with another protocol type': SOLE_MEMBER,
  },
  offsetCommit: {
    'an unknown partition': REFUSED_FIRST,
    'no partitions': 'Kafka leaves out topics without partitions',
    'all partitions, though another member has some':
      'Moldau refuses the partitions of others: a commit that comes late would set them back',
  },
  offsetFetch: {
    'all topics, of which one was deleted': 'Kafka forgets the offsets of deleted topics a little later',
    'nobody of a group: consumer': 'Moldau takes an empty member id for none, as everywhere',
  },
  offsetDelete: {
    'some partitions': HASHED,
    'no partitions': 'Kafka leaves out topics without partitions',
  },
  endTxn: { 'a commit: empty': EMPTY_COMMIT, 'a commit: committed': EMPTY_COMMIT, 'a commit: aborted': EMPTY_COMMIT },
  writeTxnMarkers: {
    'an older epoch and an older coordinator': 'Moldau tells a coordinator first that it is deposed, so that it stops',
    'no partitions': 'Kafka leaves out topics without partitions',
    'another broker': 'the partition exists: Moldau tells the client to look for its leader',
  },
  deleteGroups: { 'a group and an empty name': REFUSED_FIRST },
  consumerGroupDescribe: { 'a group and an empty name': REFUSED_FIRST },
  consumerGroupHeartbeat: { 'a pattern': 'Kafka looks for the topics later, Moldau at once if that takes no time' },
};
