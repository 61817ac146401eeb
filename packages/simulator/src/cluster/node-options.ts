import { type Configuration, defaultConfiguration, type MemoryShares, type NodeId, type Uuid } from '@moldau/core';
import type { NodeOptions } from '@moldau/server';
import { LOG_DIRECTORY, OTHER_LOG_DIRECTORIES } from '../checks/stored-batches.ts';
import type { KafkaClientsOptions } from '../client/sdk-clients.ts';
import type { NetworkOptions } from '../network/simulated-network.ts';
import type { ClusterMember } from './cluster-member.ts';

export const CLIENT_PORT = 9092;
export const PEER_PORT = 9093;
/**
 * The partitions that a broker updates per event loop turn. It is low, so that most metadata changes take several
 * turns.
 */
const PARTITIONS_PER_TURN = 2;
export const CLUSTER = 'moldau-simulation-0000' as Uuid;

export interface ClusterOptions {
  readonly nodes: number;
  /** Set for the second cluster of a run. */
  readonly clusterId?: Uuid;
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
  /** The sizes and times of tiered storage. With the defaults every simulated segment would be one chunk. */
  readonly tieringLimits?: NodeOptions['tieringLimits'];
  /** The sizes of a node's memory pools. No simulated load fills the defaults. */
  readonly memory?: MemoryShares;
  /** The speed of each node's disk. It is unlimited by default. */
  readonly diskBytesPerSecond?: number;
  readonly network?: Partial<NetworkOptions>;
  /** The id of the node that has no `sendfile`, and must copy file regions through memory. */
  readonly withoutSendfile?: number;
  /** Set if the nodes have several log directories. With `metadata`, the home directory gets no replicas. */
  readonly home?: 'shared' | 'metadata';
  /** Set if operators change the cluster. All nodes then have both roles. */
  readonly membership?: MembershipOptions;
  /** Set if the applications use the SDK over Kafka's protocol. */
  readonly kafkaClients?: KafkaClientsOptions;
}

export interface MembershipOptions {
  /**
   * How the first nodes form the cluster: from a voter list, from a list of seeds, or by joining node 1. With `upgrade`
   * they use a voter list and lack `operations.version` until they are upgraded.
   */
  readonly founding: 'voters' | 'seeds' | 'alone' | 'upgrade';
  /** How many of the nodes, those with the highest ids, join later. */
  readonly spares: number;
}

export function rolesOf(
  id: NodeId,
  { voters, separateRoles, membership }: ClusterOptions,
): ('broker' | 'controller')[] {
  if (id > voters && membership === undefined) return ['broker'];
  return separateRoles ? ['controller'] : ['broker', 'controller'];
}

export function logDirsOf({ home }: ClusterOptions): string[] {
  return [...(home === 'metadata' ? [] : [LOG_DIRECTORY]), ...(home === undefined ? [] : OTHER_LOG_DIRECTORIES)];
}

/** The options with which the member's node starts. `isFounded` is true once the cluster has committed a record. */
export function nodeOptions(
  member: ClusterMember,
  members: readonly ClusterMember[],
  options: ClusterOptions,
  isFounded: boolean,
): NodeOptions {
  const { id, machine, peerPort, isUpgraded } = member;
  const { settings, membership, metadataPartBytes, cacheBytesMax, regionBytesMin, journal } = options;
  const endpoint = { host: machine.name, securityProtocol: 'PLAINTEXT' };
  const founders = members.slice(0, options.voters);
  const hasVoterList =
    membership === undefined || (id <= options.voters && ['voters', 'upgrade'].includes(membership.founding));
  // An operator lists all machines as seeds once the cluster exists, so that an emptied founder joins it again.
  const seeds = isFounded ? members : hasVoterList || (membership?.founding === 'alone' && id === 1) ? [] : founders;
  return {
    configuration: defaultConfiguration({
      'node.id': id,
      'process.roles': rolesOf(id, options),
      ...settings,
      'operations.version.enable': isUpgraded,
      ...(isUpgraded && {
        'controller.quorum.founding': 'all',
        'controller.quorum.bootstrap.servers': seeds.map(peerAddress),
      }),
    }),
    clusterId: options.clusterId ?? CLUSTER,
    directory: LOG_DIRECTORY,
    logDirs: logDirsOf(options),
    voters: hasVoterList
      ? founders.map((founder) => ({ id: founder.id, address: `${founder.machine.name}:${PEER_PORT}` }))
      : [{ id, address: peerAddress(member) }],
    endpoints: [
      { ...endpoint, name: 'PLAINTEXT', port: CLIENT_PORT },
      { ...endpoint, name: 'PEER', port: peerPort },
    ],
    partitionsPerTurn: PARTITIONS_PER_TURN,
    metadataPartBytes,
    cacheBytesMax,
    metadataBallastBytes: 256 * 1024,
    regionBytesMin,
    journal,
    tieringLimits: options.tieringLimits,
  };
}

export function peerAddress({ machine, peerPort }: ClusterMember): string {
  return `${machine.name}:${peerPort}`;
}
