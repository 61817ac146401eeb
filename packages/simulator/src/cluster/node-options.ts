import { type Configuration, defaultConfiguration, type NodeId, type Uuid } from '@moldau/core';
import type { NodeOptions } from '@moldau/server';
import { LOG_DIRECTORY } from '../checks/stored-batches.ts';
import type { ClusterMember } from './cluster-member.ts';

export const CLIENT_PORT = 9092;
export const PEER_PORT = 9093;
/**
 * The partitions that a broker updates per event loop turn. It is low, so that most metadata changes take several
 * turns.
 */
const PARTITIONS_PER_TURN = 2;
const CLUSTER = 'moldau-simulation-0000' as Uuid;

export interface ClusterOptions {
  readonly nodes: number;
  /** The number of voters in the metadata quorum. They are the nodes with the lowest ids. */
  readonly voters: number;
  /** Whether the voters are dedicated controllers. */
  readonly separateRoles?: boolean;
  /** The settings of all nodes. */
  readonly settings: Partial<Configuration>;
  /** The size limit of one fetch of metadata records or of a snapshot. The default exceeds any simulated log. */
  readonly metadataPartBytes?: number;
  /** The size of a node's batch cache. The default exceeds any simulated log. */
  readonly cacheBytesMax?: number;
  /**
   * The smallest read that is served as a region (a file range for `sendfile`). The default is too large for
   * simulations.
   */
  readonly regionBytesMin?: number;
  /** The limits of a node's journal. With the defaults a simulated node would never trim it, or bypass it. */
  readonly journal?: NodeOptions['journal'];
  /** The id of the node that has no `sendfile`, and must copy file regions through memory. */
  readonly withoutSendfile?: number;
}

export function rolesOf(id: NodeId, { voters, separateRoles }: ClusterOptions): ('broker' | 'controller')[] {
  if (id > voters) return ['broker'];
  return separateRoles ? ['controller'] : ['broker', 'controller'];
}

/** The options with which the member's node starts. */
export function nodeOptions(
  { id, machine }: ClusterMember,
  members: readonly ClusterMember[],
  options: ClusterOptions,
): NodeOptions {
  const { voters, settings, metadataPartBytes, cacheBytesMax, regionBytesMin, journal } = options;
  const endpoint = { host: machine.name, securityProtocol: 'PLAINTEXT' };
  return {
    configuration: defaultConfiguration({ 'node.id': id, 'process.roles': rolesOf(id, options), ...settings }),
    clusterId: CLUSTER,
    directory: LOG_DIRECTORY,
    voters: members
      .slice(0, voters)
      .map((member) => ({ id: member.id, address: `${member.machine.name}:${PEER_PORT}` })),
    endpoints: [
      { ...endpoint, name: 'PLAINTEXT', port: CLIENT_PORT },
      { ...endpoint, name: 'PEER', port: PEER_PORT },
    ],
    partitionsPerTurn: PARTITIONS_PER_TURN,
    metadataPartBytes,
    cacheBytesMax,
    regionBytesMin,
    journal,
  };
}
