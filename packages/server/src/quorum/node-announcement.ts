import type { NodeAnnouncement } from '@moldau/controller';
import { type Configuration, type NodeId, type Random, uuidFromBytes, uuidToBytes } from '@moldau/core';
import { peerAddress, supportsOperations } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import type { NodeIdentity } from '../node-identity.ts';
import { type AnnouncedLevels, ownLevels } from './node-versions.ts';

/** The fields that a node adds to each of Raft's fetches. */
export type FetchFields = AnnouncedLevels & Partial<Pick<messages.peer.QuorumFetchRequest, 'node' | 'incarnationId'>>;

/**
 * What the active controller needs in order to register this node as a controller and to choose voters. Undefined if
 * this node does not support voter changes.
 */
export function ownAnnouncement(
  options: { readonly configuration: Configuration } & NonNullable<Parameters<typeof peerAddress>[0]>,
  own: Pick<NodeIdentity, 'nodeId' | 'directoryId'>,
  random: Random,
): NodeAnnouncement | undefined {
  const { configuration } = options;
  const address = peerAddress(options);
  if (!supportsOperations(configuration) || address === undefined) return undefined;
  const roles: readonly string[] = configuration['process.roles'];
  return {
    id: own.nodeId,
    directoryId: own.directoryId,
    incarnationId: random.uuid(),
    address,
    rack: configuration['broker.rack'] || undefined,
    autoJoin: configuration['controller.quorum.auto.join.enable'],
    features: featureRanges(ownLevels(configuration)),
    isController: roles.includes('controller'),
    ...(!roles.includes('broker') && { isDedicated: true }),
  };
}

export function fetchFields(
  configuration: Configuration,
  own: NodeAnnouncement | undefined,
  random: Random,
): FetchFields {
  if (own === undefined) return { ...ownLevels(configuration), incarnationId: uuidToBytes(random.uuid()) };
  const { incarnationId, address, rack = '', autoJoin, isController, isDedicated = false } = own;
  const node = { incarnationId: uuidToBytes(incarnationId), address, rack, autoJoin, isController, isDedicated };
  return { ...ownLevels(configuration), node };
}

/** Undefined for a node that does not support voter changes. */
export function announcementIn(fetch: messages.peer.QuorumFetchRequest): NodeAnnouncement | undefined {
  if (fetch.node === undefined || !/^.+:\d{1,5}$/.test(fetch.node.address)) return undefined;
  const { incarnationId, address, rack, autoJoin, isController, isDedicated } = fetch.node;
  return {
    id: fetch.replicaId as NodeId,
    directoryId: uuidFromBytes(fetch.replicaDirectoryId),
    incarnationId: uuidFromBytes(incarnationId),
    address,
    rack: rack || undefined,
    autoJoin,
    features: featureRanges(fetch),
    isController,
    ...(isDedicated && { isDedicated }),
  };
}

function featureRanges({ features }: AnnouncedLevels): NodeAnnouncement['features'] {
  return features.map(({ name, max }) => ({ name, min: 0, max }));
}
