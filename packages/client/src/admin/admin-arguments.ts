// The arguments of every admin method. The compiler reports a method that is missing here. Unknown options, and limits
// that depend on the cluster, are left to the methods and the brokers.
import { INT32_MAX } from '@moldau/core';
import {
  callback,
  flag,
  integer,
  invalidArgument,
  listOf,
  lookupTime,
  nullable,
  objectOf,
  optional,
  optionsOf,
  partitionNumber,
  type Rule,
  recordOf,
  satisfying,
  text,
  topicName,
  unchecked,
  wholeNumber,
} from '../argument-rules.ts';
import { isSignal } from '../check-signal.ts';

const timeoutMs = optional(satisfying((ms) => typeof ms === 'number' && ms >= 0, 'pass a number of at least 0'));
const signal = nullable(satisfying(isSignal, 'pass an AbortSignal'));
const optionsWith = (rules: Readonly<Record<string, Rule>>) => optional(optionsOf({ timeoutMs, signal, ...rules }));
const options = optionsWith({});
const changeOptions = optionsWith({ validateOnly: flag });
const deleteOptions = optionsWith({ discardDeadLetters: flag });

/** The brokers know the range of such a number, and have an error code for it. */
const count = integer(-INT32_MAX, INT32_MAX, 'pass a whole number');
const nodeId = integer(0, INT32_MAX, 'pass the id of a node');
const nodeIds = listOf(nodeId, '[1, 2]');
const assignment = listOf(nodeIds, '[[1, 2], [2, 3]]');
const texts = listOf(text, "['…']");
const topicNames = listOf(topicName, "['orders']");
const partition = { topic: topicName, partition: partitionNumber };
const partitions = listOf(objectOf(partition), '[{ topic, partition }]');
const resource = objectOf({ type: text, name: topicName });

// A lookup returns -1 if it fails or finds no record. As an offset, that would delete all records or the group's offset.
const OFFSET_HINT = "pass a whole number of at least 0; where listOffsets returns -1 for a time, look up 'end'";
const offset = integer(0, Number.MAX_SAFE_INTEGER, OFFSET_HINT);
const plainOffset = satisfying((given) => Number.isSafeInteger(given) && (given as number) >= 0, OFFSET_HINT);
const offsetsWith = (rules: Readonly<Record<string, Rule>>) =>
  listOf(objectOf({ ...partition, ...rules }), '[{ topic, partition, offset }]');

const byTime = objectOf({ timestamp: lookupTime });
const at: Rule = (given, name) => {
  if (given === 'beginning' || given === 'end') return given;
  if ('timestamp' in Object(given)) return byTime(given, name);
  throw invalidArgument(given, name, "write 'beginning', 'end' or { timestamp: Date.now() }");
};

const newTopic = optionsOf({
  name: topicName,
  partitions: nullable(count),
  replicationFactor: nullable(count),
  configs: optional(recordOf(text)),
  assignment: optional(assignment),
});
const replicas: Rule = (given, name) => (given === null ? given : nodeIds(given, name));

const openTransaction = objectOf({
  ...partition,
  producerId: wholeNumber,
  producerEpoch: count,
  coordinatorEpoch: count,
});

const word = nullable(text);
const acl = optionsOf({
  principal: word,
  host: word,
  operation: word,
  permission: word,
  resourceType: word,
  resourceName: nullable(topicName),
  pattern: word,
});
/** `{ principal: undefined }` comes from an unset variable, and would match every ACL. */
const aclsToRemove: Rule = (given, name) => {
  const fields = Object.entries(acl(given, name) as object);
  if (fields.length === 0 || fields.some(([, value]) => value !== undefined)) return given;
  const path = `${name.path}.${fields[0]![0]}`;
  throw invalidArgument(undefined, { ...name, path }, 'pass a string, or the filter {} to remove all ACLs');
};

const mirrorFields = {
  prefix: word,
  replicationFactor: nullable(count),
  maxRate: nullable(wholeNumber),
  security: nullable(
    optionsOf({
      tls: optional(optionsOf({ trustedCertificates: word, certificateChain: word, checksHost: flag })),
      sasl: unchecked,
    }),
  ),
};
const mirrorChangeOptions = optionsWith({ validateOnly: flag, adopt: flag, deleteOffsets: flag });
const mirrorTopicsWith = (rules: Readonly<Record<string, Rule>>) => ({
  name: text,
  options: optionsWith({ topics: optional(topicNames), ...rules }),
});
const mirrorGroups: Rule = (given, name) => (given === 'fresh' ? given : flag(given, name));

export const adminArguments = {
  createTopic: { topic: newTopic, options: changeOptions },
  createTopics: { topics: listOf(newTopic, "[{ name: 'orders' }]"), options: changeOptions },
  deleteTopics: { names: topicNames, options },
  createPartitions: { topic: topicName, partitions: count, options: optionsWith({ assignment: nullable(assignment) }) },
  listOffsets: {
    partitions: listOf(objectOf({ ...partition, at }), '[{ topic, partition, at }]'),
    options: optionsWith({ readCommitted: flag }),
  },
  deleteRecords: { partitions: offsetsWith({ offset: plainOffset }), options },
  describeConfigs: { resources: listOf(resource, '[{ type, name }]'), options },
  alterConfigs: {
    resource,
    change: optionsOf({ set: nullable(recordOf(text)), remove: nullable(texts) }),
    options: changeOptions,
  },

  metadata: { options: optionsWith({ topics: optional(topicNames), internal: flag }) },
  describeQuorum: { options },
  describeFeatures: { options },
  describeLogDirs: { options: optionsWith({ replicas: flag }) },
  alterReplicaLogDir: { move: objectOf({ ...partition, broker: nodeId, path: text }), options },
  describeReplicas: { partitions, options },
  electLeaders: { options: optionsWith({ partitions: optional(partitions), unclean: flag }) },
  alterPartitionReassignments: {
    targets: listOf(objectOf({ ...partition, replicas }), '[{ topic, partition, replicas }]'),
    options: optionsWith({ pin: flag }),
  },
  listPartitionReassignments: { options },

  describeNodes: { options: optionsWith({ details: flag }) },
  decommissionNodes: {
    ids: nodeIds,
    options: optionsWith({ validateOnly: flag, allExcept: flag, acceptDataLoss: flag, lastCopies: optional(texts) }),
  },
  recommissionNodes: { ids: nodeIds, options: optionsWith({ superseded: flag }) },
  requestMaintenance: { id: nodeId, options: optionsWith({ durationMs: nullable(wholeNumber), forRestart: flag }) },
  endMaintenance: { id: nodeId, options },
  describeBalancer: { options },
  alterBalancer: {
    changes: optionsOf({ unpin: optional(topicNames), drain: optional(nodeIds), undrain: optional(nodeIds) }),
    options,
  },

  listGroups: { options: optionsWith({ states: optional(texts), types: optional(texts) }) },
  describeGroups: { groups: texts, options },
  groupOffsets: { group: text, options },
  groupLag: { groups: texts, options: optionsWith({ ages: flag }) },
  alterGroupOffsets: {
    group: text,
    offsets: offsetsWith({ offset, metadata: word }),
    options: optionsWith({ retentionMs: nullable(wholeNumber) }),
  },
  deleteGroupOffsets: { group: text, partitions, options },
  deleteGroups: { groups: texts, options: deleteOptions },

  createQueue: { queue: unchecked, options },
  describeQueue: { group: text, options: optionsWith({ ages: flag }) },
  listInflight: { group: text, options },
  resetQueue: { group: text, offsets: offsetsWith({ offset: plainOffset }), options },
  deleteQueue: { group: text, options: deleteOptions },
  deleteQueueOffsets: { group: text, topics: topicNames, options: deleteOptions },

  listTransactions: {
    options: optionsWith({
      states: nullable(texts),
      producerIds: optional(listOf(wholeNumber, '[7]')),
      longerThanMs: optional(wholeNumber),
    }),
  },
  describeTransactions: { transactionalIds: texts, options },
  abortTransaction: { transactionalId: text, options },
  openTransactions: { partitions, options },
  hangingTransactions: {
    open: listOf(objectOf({ ...partition, producerId: wholeNumber }), 'the result of openTransactions()'),
    options,
  },
  abortHangingTransaction: { hanging: openTransaction, options },

  setUser: { name: text, password: unchecked, options },
  listUsers: { options },
  removeUser: { name: text, options },
  listRoles: { options },
  alterRoles: { user: text, change: optionsOf({ add: optional(texts), remove: optional(texts) }), options },
  addAcls: { acls: listOf(acl, '[{ principal, operation, resourceType, resourceName }]'), options },
  listAcls: { filter: optional(acl), options },
  removeAcls: { filters: listOf(aclsToRemove, "[{ principal: 'User:alice' }]"), options },
  explainAccess: { request: acl, options },
  isAllowed: { request: acl, options },
  alterQuotas: {
    entity: optionsOf({ user: word, clientId: word, ip: word }),
    change: optionsOf({ set: optional(recordOf(unchecked)), remove: optional(texts) }),
    options: changeOptions,
  },
  listQuotas: { options },
  quotaUse: { options: optionsWith({ onOmitted: callback }) },

  createMirror: { mirror: optionsOf({ name: text, ...mirrorFields }), options: mirrorChangeOptions },
  alterMirror: { name: text, changes: optionsOf(mirrorFields), options: mirrorChangeOptions },
  deleteMirror: { name: text, options },
  describeMirrors: { options: optionsWith({ names: optional(texts), groups: mirrorGroups }) },
  pauseMirror: mirrorTopicsWith({}),
  resumeMirror: mirrorTopicsWith({ force: flag }),
  verifyMirror: mirrorTopicsWith({ full: flag, onProgress: callback }),
  promoteMirror: mirrorTopicsWith({ validateOnly: flag, force: flag, onWait: callback, onProgress: callback }),
  failOverMirror: mirrorTopicsWith({}),
  resyncMirror: { name: text, topic: topicName, options: changeOptions },
  listSourceAcls: { name: text, options },
};

export const storageArguments = {
  status: { options },
  list: { options },
  check: { options: optionsWith({ topics: optional(topicNames), full: flag, onProgress: callback }) },
  restore: {
    remoteId: text,
    options: optionsWith({
      name: nullable(topicName),
      replicationFactor: nullable(count),
      validateOnly: flag,
      takeOver: flag,
      skipDamaged: flag,
    }),
  },
  purge: { remoteId: text, options: optionsWith({ onProgress: callback, onWarning: callback }) },
};
