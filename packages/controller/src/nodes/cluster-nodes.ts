import { type Configuration, type Instant, NO_LEADER, type NodeId, type Uuid } from '@moldau/core';
import {
  avoidsLeadership,
  type BrokerRegistration,
  type ClusterImage,
  hasAnyGoal,
  hasDroppedBrokerRole,
  isSuperseded,
  type PartitionRegistration,
  peerAddress,
} from '@moldau/metadata';
import type { QuorumStatus, ReplicaStatus } from '@moldau/raft';
import type { BrokerSessions } from '../brokers/broker-sessions.ts';

/** The replication progress of the metadata quorum, as its leader sees it. */
export type QuorumProgress = Pick<
  QuorumStatus,
  'leader' | 'highWatermark' | 'voters' | 'observers' | 'isVoterSetCommitted'
>;

export interface ClusterNodesOptions {
  readonly image: ClusterImage;
  readonly configuration: Configuration;
  readonly sessions: Pick<BrokerSessions, 'isConnected'>;
  readonly quorum: () => QuorumProgress;
  /** When this controller became active. */
  readonly activatedAt: Instant;
}

/** What the active controller knows of the nodes at one moment, from the image, the broker sessions and the quorum. */
export class ClusterNodes {
  readonly image: ClusterImage;
  readonly quorum: QuorumProgress;
  readonly now: Instant;
  readonly #options: ClusterNodesOptions;

  constructor(options: ClusterNodesOptions, now: Instant) {
    this.image = options.image;
    this.quorum = options.quorum();
    this.#options = options;
    this.now = now;
  }

  /** The ids of all brokers, controllers and voters, and of decommissioned nodes, in ascending order. */
  ids(): NodeId[] {
    const { brokers, controllers, nodeGoals } = this.image;
    const ids = new Set([...brokers.keys(), ...controllers.keys(), ...this.voterIds]);
    // Superseded directories outlast the registration of their successor, but they are no node.
    for (const [id, goals] of nodeGoals) if (hasAnyGoal({ ...goals, supersededDirectoryIds: [] })) ids.add(id);
    return [...ids].sort((a, b) => a - b);
  }

  get voterIds(): NodeId[] {
    return this.quorum.voters.map(({ id }) => id);
  }

  /** Whether the node is registered, votes or is assigned a replica. */
  isMember(id: NodeId): boolean {
    const { image } = this;
    return image.brokers.has(id) || image.controllers.has(id) || this.isVoter(id) || image.loadOf(id).replicas > 0;
  }

  isVoter(id: NodeId): boolean {
    return this.quorum.voters.some((voter) => voter.id === id);
  }

  /** The node's broker registration, unless that is left over from a role that it has dropped. */
  brokerOf(id: NodeId): BrokerRegistration | undefined {
    const broker = this.image.brokers.get(id);
    // A node that has just taken the role again may register as a broker first.
    const isLeftOver =
      hasDroppedBrokerRole(this.image, id) && !this.#options.sessions.isConnected(id, broker!.epoch, this.now);
    return isLeftOver ? undefined : broker;
  }

  hasDroppedBrokerRole(id: NodeId): boolean {
    return this.image.brokers.has(id) && this.brokerOf(id) === undefined;
  }

  /** Whether the node is a broker that may lead and be in an ISR. */
  isActiveBroker(id: NodeId): boolean {
    const broker = this.image.brokers.get(id);
    return broker !== undefined && !broker.fenced && !broker.shuttingDown;
  }

  /** Whether the node sends heartbeats or fetches the metadata log. */
  isRunning(id: NodeId): boolean {
    const broker = this.image.brokers.get(id);
    if (broker !== undefined && !broker.fenced) return true;
    if (broker !== undefined && this.#options.sessions.isConnected(id, broker.epoch, this.now)) return true;
    const { voters, observers } = this.quorum;
    return [...voters, ...observers].some(
      (replica) =>
        replica.id === id && this.#isRecent(replica.lastFetch) && !isSuperseded(this.image, id, replica.directoryId),
    );
  }

  /** Stricter than the opposite of `isRunning`: a new controller first gives every node the time to find it. */
  isDown(id: NodeId): boolean {
    const { configuration, activatedAt } = this.#options;
    return !this.isRunning(id) && this.now - activatedAt >= configuration['broker.session.timeout.ms'];
  }

  /** Whether the voter would help to commit the next record. */
  isCaughtUpVoter({ id, lastCaughtUp, logEndOffset }: ReplicaStatus): boolean {
    if (id === this.quorum.leader) return true;
    const broker = this.brokerOf(id);
    if (!this.#isRecent(lastCaughtUp) || (broker?.shuttingDown && !broker.fenced)) return false;
    // The last fetch of a voter that has just stopped is still recent, but it lacks the record that fenced its broker.
    return !broker?.fenced || logEndOffset >= this.quorum.highWatermark;
  }

  /** Whether the node runs, is in the ISR of all its partitions that have a leader, and votes if it should. */
  hasCaughtUp(id: NodeId): boolean {
    const voter = this.quorum.voters.find((one) => one.id === id);
    if (voter !== undefined && !this.isCaughtUpVoter(voter)) return false;
    if (this.brokerOf(id) === undefined) return this.isRunning(id);
    return this.isActiveBroker(id) && this.image.partitionsOn(id).every((partition) => !isBehind(partition, id));
  }

  /** Whether the node leads no partition and no quorum that a node outside maintenance could lead. */
  hasHandedOver(id: NodeId): boolean {
    const isSuccessor = (other: NodeId) => other !== id && !avoidsLeadership(this.image, other);
    const { leader, voters } = this.quorum;
    if (leader === id && voters.some((voter) => isSuccessor(voter.id) && this.isCaughtUpVoter(voter))) return false;
    return this.image.partitionsOn(id).every(({ leader, isr }) => leader !== id || !isr.some(isSuccessor));
  }

  incarnationOf(id: NodeId): Uuid | undefined {
    return (this.brokerOf(id) ?? this.image.controllers.get(id))?.incarnationId;
  }

  peerAddressOf(id: NodeId): string | undefined {
    const prefix = `${id}@`;
    const listed = this.#options.configuration['controller.quorum.voters'].find((voter) => voter.startsWith(prefix));
    return peerAddress(this.brokerOf(id)) ?? this.image.controllers.get(id)?.address ?? listed?.slice(prefix.length);
  }

  /** The error message for an id that no node has. */
  unknown(id: number): string {
    return `there is no node ${id}; the nodes are ${this.ids().join(', ')}, as moldau node list shows`;
  }

  #isRecent(at: Instant | undefined): boolean {
    return at !== undefined && this.now - at <= this.#options.configuration['controller.quorum.fetch.timeout.ms'];
  }
}

/** The target of a move does not count as behind, because the partition does not rely on it yet. */
export function isBehind({ leader, isr, adding, offline }: PartitionRegistration, id: NodeId): boolean {
  return leader !== NO_LEADER && !isr.includes(id) && !adding.includes(id) && !offline.includes(id);
}
