import type { BrokerEpoch, NodeId, Uuid } from '@moldau/core';
import type { MetadataRecordOf } from '@moldau/kafka-protocol';

type RegisterBrokerRecord = MetadataRecordOf<'RegisterBrokerRecord'>;

export interface BrokerEndpoint {
  /** Listener name: CLIENT, PEER, … */
  readonly name: string;
  readonly host: string;
  readonly port: number;
  readonly securityProtocol: SecurityProtocol;
}

const securityProtocols = ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'] as const;
export type SecurityProtocol = (typeof securityProtocols)[number];

/** The levels of a feature that a broker's version supports. */
export interface FeatureRange {
  readonly name: string;
  readonly min: number;
  readonly max: number;
}

/** One incarnation of a broker. It is immutable. */
export interface BrokerRegistration {
  readonly id: NodeId;
  readonly incarnationId: Uuid;
  readonly epoch: BrokerEpoch;
  readonly endpoints: readonly BrokerEndpoint[];
  readonly rack: string | undefined;
  /** A fenced broker leads no partition, is in no ISR and is hidden from clients. Every incarnation starts fenced. */
  readonly fenced: boolean;
  /** In controlled shutdown: the broker still serves requests, but cannot become leader or join an ISR. */
  readonly shuttingDown: boolean;
  readonly directoryIds: readonly Uuid[];
  /** Empty if the broker, or the controller that registered it, runs a version without feature lists. */
  readonly features: readonly FeatureRange[];
  /** Set if the broker's static settings cordon all its log directories. A dynamic setting overrides them. */
  readonly cordoned?: true;
  /** The paths of the directories for replicas, if the broker has more than its home directory. */
  readonly logDirs?: readonly string[];
  /** Set if the broker has `remote.log.storage.url`. */
  readonly hasObjectStore?: true;
}

export function brokerFromRecord(record: RegisterBrokerRecord): BrokerRegistration {
  return {
    id: record.brokerId as NodeId,
    incarnationId: record.incarnationId as Uuid,
    epoch: record.brokerEpoch as BrokerEpoch,
    endpoints: record.endPoints.map(({ name, host, port, securityProtocol }) => ({
      name,
      host,
      port,
      securityProtocol: securityProtocols[securityProtocol] ?? 'PLAINTEXT',
    })),
    rack: record.rack ?? undefined,
    fenced: record.fenced,
    shuttingDown: record.inControlledShutdown,
    directoryIds: (record.logDirs ?? []) as Uuid[],
    features: record.features.map(({ name, minSupportedVersion: min, maxSupportedVersion: max }) => ({
      name,
      min,
      max,
    })),
    ...(record.cordonedLogDirs?.length && { cordoned: true }),
    ...(record.logDirPaths.length > 0 && { logDirs: record.logDirPaths }),
    ...(record.hasObjectStore && { hasObjectStore: true }),
  };
}

export function brokerToRecord(broker: BrokerRegistration): RegisterBrokerRecord {
  return {
    type: 'RegisterBrokerRecord',
    brokerId: broker.id,
    isMigratingZkBroker: false,
    incarnationId: broker.incarnationId,
    brokerEpoch: broker.epoch,
    endPoints: broker.endpoints.map(({ name, host, port, securityProtocol }) => ({
      name,
      host,
      port,
      securityProtocol: securityProtocols.indexOf(securityProtocol),
    })),
    features: broker.features.map(({ name, min, max }) => ({
      name,
      minSupportedVersion: min,
      maxSupportedVersion: max,
    })),
    rack: broker.rack ?? null,
    fenced: broker.fenced,
    inControlledShutdown: broker.shuttingDown,
    logDirs: [...broker.directoryIds],
    cordonedLogDirs: broker.cordoned ? [...broker.directoryIds] : null,
    logDirPaths: broker.logDirs ?? [],
    hasObjectStore: broker.hasObjectStore ?? false,
  };
}
