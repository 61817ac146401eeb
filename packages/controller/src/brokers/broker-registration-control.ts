import {
  type BrokerEpoch,
  Errors,
  type Instant,
  type NodeId,
  type TopicId,
  type Uuid,
  uuidFromBytes,
} from '@moldau/core';
import { metadataRecord, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import { type BrokerRegistration, brokerToRecord, type ClusterImage, hasSecurityRecords } from '@moldau/metadata';
import { messages } from '@moldau/rpc';
import { answer, type Decision, join } from '../decision.ts';
import type { PartitionControl } from '../partitions/partition-control.ts';
import { readsSecurityRecords } from '../security/security-version.ts';
import type { BrokerSessions } from './broker-sessions.ts';

type Request = messages.peer.RegisterBrokerRequest;
type Response = messages.peer.RegisterBrokerResponse;
const Response = messages.peer.RegisterBrokerResponse;

/** Who belongs to the cluster. */
export class BrokerRegistrationControl {
  readonly #image: ClusterImage;
  readonly #clusterId: Uuid;
  readonly #sessions: BrokerSessions;
  readonly #partitions: PartitionControl;

  constructor(image: ClusterImage, clusterId: Uuid, sessions: BrokerSessions, partitions: PartitionControl) {
    this.#image = image;
    this.#clusterId = clusterId;
    this.#sessions = sessions;
    this.#partitions = partitions;
  }

  /**
   * A broker's new incarnation (KIP-631), with the evidence for what its copies are worth (P14): on another
   * disk, or named as lost, a copy has no seat any more; after an unclean stop it keeps its seat in doubt.
   *
   * Its epoch is the offset at which this decision is written, hence newer than any before. The former incarnation is
   * fenced with it, and everything it led gets a new leader epoch, even where nobody else can lead: no incarnation
   * continues what another began (P6).
   */
  register(request: Request, now: Instant): Decision<Response> {
    const refuse = (error: number, message: string) => answer(Response.create({ error, message }));
    if (request.clusterId !== this.#clusterId)
      return refuse(Errors.INCONSISTENT_CLUSTER_ID, `this cluster is ${this.#clusterId}, not ${request.clusterId}`);
    if (request.incarnationId.length !== 16 || request.directoryId.length !== 16 || request.brokerId < 0)
      return refuse(Errors.INVALID_REQUEST, 'broker id, incarnation id and directory id are needed');
    if (hasSecurityRecords(this.#image) && !readsSecurityRecords(request))
      return refuse(
        Errors.UNSUPPORTED_VERSION,
        `the version of broker ${request.brokerId} cannot read the users, ACLs or quotas of this cluster; upgrade it`,
      );

    const id = request.brokerId as NodeId;
    const former = this.#image.brokers.get(id);
    // The answer to its first request was lost; the registration stands.
    if (former?.incarnationId === uuidFromBytes(request.incarnationId))
      return answer(Response.create({ brokerEpoch: former.epoch }));
    const sameDisk = former?.directoryIds.includes(uuidFromBytes(request.directoryId)) ?? false;
    // A disk is locked by its process, so on the same disk the former one is dead.
    if (former !== undefined && !sameDisk && this.#sessions.isConnected(id, former.epoch, now))
      return refuse(Errors.DUPLICATE_BROKER_REGISTRATION, `broker ${id} is running, with another directory`);

    const registration = registrationOf(request, this.#image.endOffset);
    const lost = lostPartitions(request);
    const stoppedCleanly = request.previousBrokerEpoch === former?.epoch;
    const consequences = this.#partitions.withdraw(id, now, ({ topicId, partition }) => {
      if (!sameDisk || lost.get(topicId)?.has(partition)) return { lost: id };
      return stoppedCleanly ? {} : { doubtful: id };
    });
    const records = [brokerToRecord(registration)];
    return answer(Response.create({ brokerEpoch: registration.epoch }), join({ records, reports: [] }, consequences));
  }

  /** For a broker that will not come back. If it does, it registers anew and its copies have no seats. */
  unregister({ brokerId }: RequestOf<'unregisterBroker'>, now: Instant): Decision<ResponseInputOf<'unregisterBroker'>> {
    const broker = this.#image.brokers.get(brokerId as NodeId);
    if (broker === undefined) {
      const errorMessage = `broker ${brokerId} is not registered`;
      return answer({ throttleTimeMs: 0, errorCode: Errors.BROKER_ID_NOT_REGISTERED, errorMessage });
    }
    if (this.#sessions.isConnected(broker.id, broker.epoch, now)) {
      const errorMessage = `broker ${brokerId} is running: stop it first, or its copies would count for nothing`;
      return answer({ throttleTimeMs: 0, errorCode: Errors.INVALID_REQUEST, errorMessage });
    }
    const record = metadataRecord('UnregisterBrokerRecord', { brokerId, brokerEpoch: broker.epoch });
    const consequences = this.#partitions.withdraw(broker.id, now);
    return answer(
      { throttleTimeMs: 0, errorCode: Errors.NONE, errorMessage: null },
      join({ records: [record], reports: [] }, consequences),
    );
  }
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
  };
}

function lostPartitions({ lost }: Request): ReadonlyMap<TopicId, ReadonlySet<number>> {
  const known = lost.filter(({ topicId }) => topicId.length === 16);
  return new Map(known.map(({ topicId, partitions }) => [uuidFromBytes(topicId), new Set(partitions)]));
}
