import type { NodeId, Uuid } from '@moldau/core';
import type { MetadataRecordOf } from '@moldau/kafka-protocol';
import type { BrokerRegistration, FeatureRange } from './broker-registration.ts';
import { peerAddress, peerEndpoint } from './peer-address.ts';

type RegisterControllerRecord = MetadataRecordOf<'RegisterControllerRecord'>;

/** One incarnation of a node with the controller role, whether it is a voter or a standby (KIP-919). */
export interface ControllerRegistration {
  readonly id: NodeId;
  readonly directoryId: Uuid;
  readonly incarnationId: Uuid;
  /** The address of its peer listener, as host:port. */
  readonly address: string;
  readonly rack: string | undefined;
  /** `controller.quorum.auto.join.enable` of that node. */
  readonly autoJoin: boolean;
  /** The node lacks the broker role. Earlier versions do not report that. */
  readonly isDedicated?: true;
  readonly features: readonly FeatureRange[];
}

export function controllerFromRecord(record: RegisterControllerRecord): ControllerRegistration {
  return {
    id: record.controllerId as NodeId,
    directoryId: record.directoryId,
    incarnationId: record.incarnationId,
    address: peerAddress({ endpoints: record.endPoints }) ?? '',
    rack: record.rack ?? undefined,
    autoJoin: record.autoJoin,
    ...(record.isDedicated && { isDedicated: true }),
    features: record.features.map(({ name, minSupportedVersion: min, maxSupportedVersion: max }) => ({
      name,
      min,
      max,
    })),
  };
}

export function controllerToRecord(controller: ControllerRegistration): RegisterControllerRecord {
  return {
    type: 'RegisterControllerRecord',
    controllerId: controller.id,
    incarnationId: controller.incarnationId,
    zkMigrationReady: false,
    // Each node knows the security protocol of the peer port from its own settings.
    endPoints: [{ ...peerEndpoint(controller.address), securityProtocol: 0 }],
    features: controller.features.map(({ name, min, max }) => ({
      name,
      minSupportedVersion: min,
      maxSupportedVersion: max,
    })),
    directoryId: controller.directoryId,
    rack: controller.rack ?? null,
    autoJoin: controller.autoJoin,
    isDedicated: controller.isDedicated ?? false,
  };
}

interface Registrations {
  readonly brokers: ReadonlyMap<NodeId, BrokerRegistration>;
  readonly controllers: ReadonlyMap<NodeId, ControllerRegistration>;
}

/** Whether the node last started as a controller only, and its broker registration is left over. */
export function hasDroppedBrokerRole({ brokers, controllers }: Registrations, id: NodeId): boolean {
  return controllers.get(id)?.isDedicated === true && brokers.get(id)?.fenced === true;
}
