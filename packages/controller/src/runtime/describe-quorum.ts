import { type Clock, Errors, type Instant, ZERO_UUID } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import { type ClusterImage, peerEndpoint } from '@moldau/metadata';
import type { QuorumStatus, ReplicaStatus } from '@moldau/raft';

type Response = ResponseInputOf<'describeQuorum'>;
type Partition = Response['topics'][number]['partitions'][number];

/** The topic name that clients use for the metadata log. It has only partition 0. */
const METADATA_TOPIC = '__cluster_metadata';

/** The first response version that carries directory ids and listeners (KIP-853). */
const WITH_DIRECTORIES = 2;

/** Describes the quorum's replication progress (KIP-595, KIP-836). Only the leader has this information. */
export function describeQuorum(
  request: RequestOf<'describeQuorum'>,
  apiVersion: number,
  status: QuorumStatus,
  image: Pick<ClusterImage, 'brokers'>,
  clock: Clock,
): Response {
  const knowsDirectories = apiVersion >= WITH_DIRECTORIES;
  const isKnown = isMetadataPartitionRequest(request);
  const topics = request.topics.map(({ topicName, partitions }) => ({
    topicName,
    partitions: partitions.map(({ partitionIndex }) =>
      isKnown ? quorumPartition(status, knowsDirectories, clock) : unknown(partitionIndex),
    ),
  }));
  const nodes = (isKnown && knowsDirectories ? status.voters : []).map(({ id, recordedAddress }) => {
    // The log has no address of a static voter, so the listeners of its broker take that place.
    const endpoints = recordedAddress ? [peerEndpoint(recordedAddress)] : (image.brokers.get(id)?.endpoints ?? []);
    return { nodeId: id, listeners: endpoints.map(({ name, host, port }) => ({ name, host, port })) };
  });
  return { errorCode: Errors.NONE, errorMessage: '', topics, nodes };
}

/** Whether the request names partition 0 of the metadata topic and nothing else. */
function isMetadataPartitionRequest({ topics }: RequestOf<'describeQuorum'>): boolean {
  const partitions = topics.flatMap((topic) => topic.partitions);
  return (
    topics.length === 1 &&
    topics[0]!.topicName === METADATA_TOPIC &&
    partitions.length === 1 &&
    partitions[0]!.partitionIndex === 0
  );
}

function quorumPartition(status: QuorumStatus, knowsDirectories: boolean, clock: Clock): Partition {
  const sinceWall = clock.wall() - clock.now();
  const timestamp = (at: Instant | undefined) => (at === undefined ? -1 : Math.round(at + sinceWall));
  const describe = ({ id, directoryId, logEndOffset, lastFetch, lastCaughtUp }: ReplicaStatus) => ({
    replicaId: id,
    replicaDirectoryId: knowsDirectories ? directoryId : ZERO_UUID,
    logEndOffset,
    lastFetchTimestamp: timestamp(lastFetch),
    lastCaughtUpTimestamp: timestamp(lastCaughtUp),
  });
  return {
    partitionIndex: 0,
    errorCode: Errors.NONE,
    errorMessage: '',
    leaderId: status.leader,
    leaderEpoch: status.epoch,
    highWatermark: status.highWatermark,
    currentVoters: status.voters.map(describe),
    observers: status.observers.map(describe),
  };
}

function unknown(partitionIndex: number): Partition {
  const errorCode = Errors.UNKNOWN_TOPIC_OR_PARTITION;
  const errorMessage = `only partition 0 of ${METADATA_TOPIC} has a quorum`;
  // Kafka also leaves these fields at zero or empty in an error response.
  const nothing = { leaderId: 0, leaderEpoch: 0, highWatermark: 0, currentVoters: [], observers: [] };
  return { partitionIndex, errorCode, errorMessage, ...nothing };
}
