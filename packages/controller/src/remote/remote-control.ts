import { isDeepStrictEqual } from 'node:util';
import {
  Errors,
  type LeaderEpoch,
  maxOf,
  type NodeId,
  type Random,
  SCHEMAS_TOPIC,
  type TopicId,
  type Uuid,
  uuidFromBytes,
  uuidToBytes,
  ZERO_UUID,
} from '@moldau/core';
import { type MetadataRecord, metadataRecord } from '@moldau/kafka-protocol';
import {
  type ClusterImage,
  drawRemoteId,
  OWNED_BY_REGISTRY,
  ownedIds,
  partitionFromRecord,
  partitionToRecord,
  type RemotePointer,
  type RemoteTopic,
  remoteDeletionRecord,
  remotePointerRecord,
  remoteStoreRecord,
  remoteTopicRecord,
} from '@moldau/metadata';
import { messages } from '@moldau/rpc';
import { type Decision, respond } from '../decision.ts';
import { type ApiError, apiError } from '../partitions/assignments.ts';
import type { TopicPlanner } from '../partitions/topic-control.ts';

type Records = readonly MetadataRecord[];

/** Replaces a partition's pointer, but only for its present leader, and only the version that the leader has seen. */
export function commitRemote(request: messages.peer.CommitRemoteRequest, image: ClusterImage): Records | ApiError {
  if (request.pointer === undefined) return apiError(Errors.INVALID_REQUEST, 'the request has no pointer');
  const pointer = pointerOf(request.topicId as TopicId, request.pointer);
  const partition = image.partition(pointer.topicId, pointer.partition);
  if (partition === undefined || image.remote.topics.get(pointer.topicId)?.remoteId !== request.remoteId)
    return apiError(Errors.UNKNOWN_TOPIC_ID, 'the topic was deleted, or its tiered storage was turned off');
  if (image.brokers.get(request.brokerId as NodeId)?.epoch !== request.brokerEpoch)
    return apiError(Errors.STALE_BROKER_EPOCH, 'the broker has registered again');
  if (partition.leader !== request.brokerId || partition.leaderEpoch !== request.leaderEpoch)
    return apiError(Errors.FENCED_LEADER_EPOCH, 'the partition has a newer leader epoch');
  const current = image.remote.pointer(pointer.topicId, pointer.partition);
  if (current !== undefined && isDeepStrictEqual({ ...current }, pointer)) return []; // The response was lost.
  if (pointer.version !== (current?.version ?? 0) + 1)
    return apiError(Errors.INVALID_UPDATE_VERSION, 'the partition has a newer pointer');
  const falls = pointer.startOffset < (current?.startOffset ?? 0) || pointer.endOffset < (current?.endOffset ?? 0);
  if (falls || pointer.endOffset < pointer.startOffset)
    return apiError(Errors.INVALID_REQUEST, 'neither the log start offset nor the remote end may fall');
  return [remotePointerRecord(pointer)];
}

/** The first id stays, so that a broker with another store finds no marker in it. */
export function markRemoteStore(
  { storeId }: messages.peer.MarkRemoteStoreRequest,
  image: ClusterImage,
): Records | ApiError {
  if (!isId(storeId)) return apiError(Errors.INVALID_REQUEST, 'the store id is invalid');
  return image.remote.isUsed && image.remote.storeId === undefined ? [remoteStoreRecord(storeId)] : [];
}

export function finishRemoteDeletion(
  { remoteId }: messages.peer.FinishRemoteDeletionRequest,
  image: ClusterImage,
): Records {
  return image.remote.deletions.has(remoteId as Uuid) ? [remoteDeletionRecord(remoteId as Uuid, true)] : [];
}

/** Creates a topic that begins with these pointers. Its leader epochs continue above those of the stored records. */
export function restoreRemoteTopic(
  request: messages.peer.RestoreRemoteTopicRequest,
  image: ClusterImage,
  planner: TopicPlanner,
): Records | ApiError {
  const { name, remoteId, borrowedIds, inheritedIds, pointers } = request;
  const isInTopic = ({ partition }: messages.peer.RemotePointer) => partition >= 0 && partition < request.partitions;
  if (!isId(remoteId) || !borrowedIds.every(isId) || !inheritedIds.every(isId) || !pointers.every(isInTopic))
    return apiError(Errors.INVALID_REQUEST, 'a remote id or a partition of the restore is invalid');
  const requestId = uuidFromBytes(request.requestId);
  // The response was lost on its way to the broker, or to the client.
  if (image.remote.ownerOf(remoteId) !== undefined || image.completedRequests.get(requestId) !== undefined) return [];
  const conflict = name === SCHEMAS_TOPIC ? OWNED_BY_REGISTRY : prefixConflict(image, request);
  if (conflict !== undefined) return apiError(Errors.POLICY_VIOLATION, conflict);
  const planned = planner.create({
    name,
    numPartitions: request.partitions,
    replicationFactor: request.replicationFactor,
    assignments: [],
    configs: Array.from(request.configs, ([setting, value]) => ({ name: setting, value })),
  });
  if ('error' in planned) return planned;
  if (!planned.records.some(isRemoteTopicRecord))
    return apiError(Errors.INVALID_CONFIG, 'a restored topic needs remote.storage.enable=true and a store');
  if (request.validateOnly) return [];
  const { topicId } = planned;
  const starts = pointers.map((found) =>
    pointerOf(topicId, committedPointer(image, request, found.partition) ?? found),
  );
  const lastEpochs = starts.flatMap(({ lastEpoch }, at) => (lastEpoch > pointers[at]!.lastEpoch ? lastEpoch + 1 : []));
  const leaderEpoch = maxOf([request.leaderEpoch, ...lastEpochs]) as LeaderEpoch;
  const records = planned.records.map((record) => {
    if (record.type === 'PartitionRecord') return partitionToRecord({ ...partitionFromRecord(record), leaderEpoch });
    if (!isRemoteTopicRecord(record)) return record;
    return remoteTopicRecord({ topicId, remoteId, borrowedIds, inheritedIds, restoredEpoch: leaderEpoch });
  });
  const completed = metadataRecord('NoOpRecord', { requestId, responseVersion: 0, response: uuidToBytes(remoteId) });
  const pointerRecords = starts.map((pointer) => remotePointerRecord(pointer));
  return [...records, ...pointerRecords, ...(requestId === ZERO_UUID ? [] : [completed])];
}

/**
 * The newest manifest in the store may be one that its leader never commits, and a topic that still uploads then
 * deletes that manifest's last segment. Its committed pointer names only objects that stay.
 */
function committedPointer(
  { remote }: ClusterImage,
  { sourceId, intactPartitions }: messages.peer.RestoreRemoteTopicRequest,
  partition: number,
): messages.peer.RemotePointer | undefined {
  const committed = intactPartitions.includes(partition) ? remote.pointerIn(sourceId as Uuid, partition) : undefined;
  return committed && { ...committed, version: 1 };
}

/**
 * After a recovery of the quorum, the pointers may be older than the store, and the cluster may be a drill beside the
 * real one. So each topic gets a new prefix, and no longer deletes in its old ones (TS4).
 */
export function borrowOldPrefixes(image: ClusterImage, random: Pick<Random, 'uuid'>): Records {
  const { topics, deletions, dueDeletions } = image.remote;
  const stillBorrowed = [...deletions.difference(new Set(dueDeletions))];
  const renewed = Array.from(topics.values(), (topic) =>
    remoteTopicRecord({
      ...topic,
      remoteId: drawRemoteId(random),
      borrowedIds: [...ownedIds(topic), ...topic.borrowedIds],
      inheritedIds: [],
    }),
  );
  return [...renewed, ...stillBorrowed.map((remoteId) => remoteDeletionRecord(remoteId, true))];
}

/** With `everywhere`, the response waits until all brokers have applied the records. */
export function remoteResponse(result: Records | ApiError, everywhere = false): Decision<messages.peer.RemoteResponse> {
  const { RemoteResponse } = messages.peer;
  if ('error' in result) return respond(RemoteResponse.create(result));
  return respond(RemoteResponse.create(), { records: result, reports: [] }, { everywhere });
}

/** A take-over lets retention delete in a prefix. Only a drill, which has another name, may lose records by that. */
function prefixConflict(
  { remote, topics }: ClusterImage,
  { borrowedIds, inheritedIds, storedName }: messages.peer.RestoreRemoteTopicRequest,
): string | undefined {
  const { dueDeletions } = remote;
  const emptied = [...borrowedIds, ...inheritedIds].find((id) => dueDeletions.includes(id as Uuid));
  if (emptied !== undefined) return `prefix ${emptied} belongs to a deleted topic, and is being emptied`;
  const nameOf = ({ topicId }: RemoteTopic) => topics.get(topicId)!.name;
  const isDrill = (topic: RemoteTopic) => storedName !== '' && nameOf(topic) !== storedName;
  for (const id of inheritedIds as Uuid[]) {
    if (remote.deletions.has(id)) return `prefix ${id} belongs to a deleted topic, so it cannot be taken over`;
    const user =
      remote.ownerOf(id) ?? remote.topics.values().find((topic) => topic.borrowedIds.includes(id) && !isDrill(topic));
    if (user !== undefined) return `topic '${nameOf(user)}' uses prefix ${id}, so it cannot be taken over`;
  }
  return undefined;
}

function isRemoteTopicRecord(record: MetadataRecord): boolean {
  return record.type === 'NoOpRecord' && record.remoteTopic !== null;
}

function isId(text: string): text is Uuid {
  return /^[\w-]{22}$/.test(text) && text !== ZERO_UUID;
}

function pointerOf(topicId: TopicId, pointer: messages.peer.RemotePointer): RemotePointer {
  return { ...pointer, topicId } as RemotePointer;
}
