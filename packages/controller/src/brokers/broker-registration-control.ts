import {
  type BrokerEpoch,
  type Configuration,
  Errors,
  type Instant,
  type NodeId,
  type Uuid,
  uuidFromBytes,
} from '@moldau/core';
import { metadataRecord, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import {
  type BrokerRegistration,
  brokerToRecord,
  type ClusterImage,
  cannotRead,
  changeGoals,
  hasOtherCopy,
  isBanned,
  isDrained,
  isSuperseded,
  LOG_DIRS_VERSION,
  peerAddress,
  supersede,
  supersededAdvice,
  supportsOperations,
  unreadableFeature,
} from '@moldau/metadata';
import { isForeignHistory } from '@moldau/raft';
import { messages } from '@moldau/rpc';
import { type FeatureGate, levelRecord } from '../configuration/feature-gate.ts';
import { type Decision, join, respond } from '../decision.ts';
import type { PartitionControl } from '../partitions/partition-control.ts';
import type { NodeAnnouncement, QuorumView } from '../voters/quorum-view.ts';
import type { BrokerSessions } from './broker-sessions.ts';
import { namedPartitions } from './named-partitions.ts';

type Request = messages.peer.RegisterBrokerRequest;
type Response = messages.peer.RegisterBrokerResponse;
const Response = messages.peer.RegisterBrokerResponse;

interface Cluster {
  readonly clusterId: Uuid;
  /** Omitted if this node does not support quorum ids. */
  readonly quorum?: Pick<QuorumView, 'status'> | undefined;
  /** The node of this controller, if it supports voter changes. */
  readonly announcement?: Pick<NodeAnnouncement, 'address'> | undefined;
  readonly configuration: Configuration;
}

/** Registers and unregisters brokers. */
export class BrokerRegistrationControl {
  readonly #image: ClusterImage;
  readonly #cluster: Cluster;
  readonly #sessions: BrokerSessions;
  readonly #partitions: PartitionControl;
  readonly #logDirsGate: FeatureGate;

  constructor(
    image: ClusterImage,
    cluster: Cluster,
    sessions: BrokerSessions,
    partitions: PartitionControl,
    logDirsGate: FeatureGate,
  ) {
    this.#image = image;
    this.#cluster = cluster;
    this.#sessions = sessions;
    this.#partitions = partitions;
    this.#logDirsGate = logDirsGate;
  }

  /**
   * Registers a new incarnation of a broker (KIP-631) and decides how far its replicas can be trusted (P14). A replica
   * leaves the ISR and ELR if the disk has changed or the broker reports it lost. After an unclean shutdown it stays in
   * the ELR but is marked "in doubt": it may lack records, so it is elected only if no better replica exists. Only
   * the replicas that the request names are offline afterward. A corrupt replica counts as lost unless it is the last copy.
   *
   * The broker epoch is the offset of the registration record, so it exceeds all earlier ones. The same decision fences
   * the previous incarnation and bumps the leader epoch of every partition it led, even if no other replica can lead.
   * Two incarnations thus never share a leader epoch (P6).
   */
  register(request: Request, now: Instant): Decision<Response> {
    const reject = (error: number, message: string) => respond(Response.create({ error, message }));
    const mismatch = identityMismatch(request, this.#cluster);
    if (mismatch !== undefined) return reject(Errors.INCONSISTENT_CLUSTER_ID, mismatch);
    if (request.incarnationId.length !== 16 || request.directoryId.length !== 16 || request.brokerId < 0)
      return reject(Errors.INVALID_REQUEST, 'the broker id, incarnation id or directory id is missing or invalid');
    const unreadable = unreadableFeature(this.#image, request.features);
    if (unreadable !== undefined)
      return reject(Errors.UNSUPPORTED_VERSION, `the version of broker ${request.brokerId} ${cannotRead(unreadable)}`);

    const id = request.brokerId as NodeId;
    if (isBanned(this.#image, id, uuidFromBytes(request.directoryId)))
      return reject(
        Errors.POLICY_VIOLATION,
        `node ${id} was decommissioned; stop it, or admit it again with: moldau node recommission ${id}`,
      );
    const previous = this.#image.brokers.get(id);
    // This is a retry after a lost response. The existing registration remains valid.
    if (previous?.incarnationId === uuidFromBytes(request.incarnationId))
      return respond(Response.create({ brokerEpoch: previous.epoch }));
    const sameDisk = previous?.directoryIds.includes(uuidFromBytes(request.directoryId)) ?? false;
    // Without `operations.version` no command could give the consent.
    const replaces = !sameDisk && supportsOperations(this.#cluster.configuration);
    if (replaces && isSuperseded(this.#image, id, uuidFromBytes(request.directoryId)))
      return reject(Errors.POLICY_VIOLATION, supersededReason(request, previous));
    const duplicate = previous && this.#duplicateReason(request, previous, sameDisk, now);
    if (duplicate !== undefined) return reject(Errors.DUPLICATE_BROKER_REGISTRATION, duplicate);

    // The broker places its replicas as soon as it sees its registration, so the level must not wait for a heartbeat.
    const gate = this.#logDirsGate;
    const level = request.logDirs.length > 0 && gate.canOpen ? [levelRecord(LOG_DIRS_VERSION)] : [];
    const superseded = supersede(this.#image, id, replaces && previous ? previous.directoryIds : []);
    const registration = registrationOf(request, this.#image.endOffset + level.length + superseded.length);
    const [lost, offline] = [namedPartitions(request.lost), namedPartitions(request.offline)];
    const corrupt = namedPartitions(request.corrupt);
    const mayMark = gate.isOpen || level.length > 0;
    const stoppedCleanly = request.previousBrokerEpoch === previous?.epoch;
    const partitionChanges = this.#partitions.withdraw(id, now, (state) => {
      const { topicId, partition } = state;
      const isSpare = corrupt.get(topicId)?.has(partition) && hasOtherCopy(state, id);
      if (!sameDisk || isSpare || lost.get(topicId)?.has(partition)) return { lost: id, online: id };
      if (offline.get(topicId)?.has(partition)) return mayMark ? { offline: id } : { doubtful: id };
      return stoppedCleanly ? { online: id } : { doubtful: id, online: id };
    });
    const records = [...level, ...superseded, brokerToRecord(registration)];
    return respond(
      Response.create({ brokerEpoch: registration.epoch }),
      join({ records, reports: [] }, partitionChanges),
    );
  }

  /** Removes a broker for good. If it registers again, its replicas start outside the ISR and ELR. */
  unregister({ brokerId }: RequestOf<'unregisterBroker'>, now: Instant): Decision<ResponseInputOf<'unregisterBroker'>> {
    const broker = this.#image.brokers.get(brokerId as NodeId);
    if (broker === undefined) {
      const errorMessage = `broker ${brokerId} is not registered`;
      return respond({ throttleTimeMs: 0, errorCode: Errors.BROKER_ID_NOT_REGISTERED, errorMessage });
    }
    if (this.#sessions.isConnected(broker.id, broker.epoch, now)) {
      const errorMessage = `broker ${brokerId} is running: stop it before you unregister it`;
      return respond({ throttleTimeMs: 0, errorCode: Errors.INVALID_REQUEST, errorMessage });
    }
    const record = metadataRecord('UnregisterBrokerRecord', { brokerId, brokerEpoch: broker.epoch });
    const undrained = isDrained(this.#image, broker.id)
      ? [changeGoals(this.#image, broker.id, { drained: false })]
      : [];
    const partitionChanges = this.#partitions.withdraw(broker.id, now);
    return respond(
      { throttleTimeMs: 0, errorCode: Errors.NONE, errorMessage: null },
      join({ records: [...undrained, record], reports: [] }, partitionChanges),
    );
  }

  /**
   * Says why the previous process may still be running. The same directory id does not rule that out, because a
   * directory can be copied (R37).
   */
  #duplicateReason(
    request: Request,
    previous: BrokerRegistration,
    sameDisk: boolean,
    now: Instant,
  ): string | undefined {
    const { id, epoch } = previous;
    if (!this.#sessions.isConnected(id, epoch, now)) return undefined;
    if (!sameDisk) return `broker ${id} is already running with a different data directory`;
    const [running, address] = [peerAddress(previous), peerAddress(request)];
    // Only the previous process knows its epoch, and the directory that it has closed cleanly.
    if (running === undefined || request.previousBrokerEpoch === epoch) return undefined;
    // A session without a stream is only a presumption, which neither a restart in place nor this node itself waits for.
    const { configuration, announcement } = this.#cluster;
    const isOwn = id === configuration['node.id'] && address === (announcement?.address ?? address);
    if ((address === running || isOwn) && !this.#sessions.hasStream(id, epoch, now)) return undefined;
    return `broker ${id} may still be running at ${running} with the same directory id; if this directory is a copy of that one, stop this node`;
  }
}

/** Says why the broker belongs to another cluster, or to another history of this one (R24). */
function identityMismatch(request: Request, { clusterId, quorum }: Cluster): string | undefined {
  if (request.clusterId !== clusterId)
    return `the cluster id is ${clusterId}, but the broker has cluster id ${request.clusterId}`;
  const quorumId = quorum?.status().quorumId;
  if (quorum === undefined || !isForeignHistory(quorumId, request.quorumId)) return undefined;
  return (
    `broker ${request.brokerId} has the quorum id ${request.quorumId}, but the controller has ${quorumId ?? 'none'}, so they hold two histories of the cluster; ` +
    "to keep the controller's, start the broker with an empty directory; to keep the broker's, stop the controller and run `moldau quorum recover` on the broker"
  );
}

function supersededReason(request: Request, successor: BrokerRegistration | undefined): string {
  const [id, address] = [request.brokerId, peerAddress(successor)];
  const other = successor ? `that of node ${id} at ${address}` : `another one of node ${id}`;
  return `this directory was superseded by ${other}, and its data stays untouched; ${supersededAdvice(id, address === peerAddress(request))}`;
}

function registrationOf(request: Request, endOffset: number): BrokerRegistration {
  return {
    id: request.brokerId as NodeId,
    incarnationId: uuidFromBytes(request.incarnationId),
    epoch: endOffset as BrokerEpoch,
    endpoints: request.endpoints.map(({ name, host, port, securityProtocol }) => ({
      name,
      host,
      port,
      securityProtocol: securityProtocol as BrokerRegistration['endpoints'][number]['securityProtocol'],
    })),
    rack: request.rack === '' ? undefined : request.rack,
    fenced: true,
    shuttingDown: false,
    directoryIds: [uuidFromBytes(request.directoryId)],
    features: request.features.map(({ name, min, max }) => ({ name, min, max })),
    ...(request.cordoned && { cordoned: true }),
    ...(request.logDirs.length > 0 && { logDirs: request.logDirs }),
    ...(request.hasObjectStore && { hasObjectStore: true }),
  };
}
