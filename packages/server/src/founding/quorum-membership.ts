import type { Logger, NodeId } from '@moldau/core';
import { type ClusterImage, supportsOperations } from '@moldau/metadata';
import { type MembershipOptions, NO_QUORUM_ID, type QuorumReplica, type QuorumStatus } from '@moldau/raft';
import type { LiveIdentity } from '../live-identity.ts';
import { hasStaticVoters } from '../node-identity.ts';
import { describeSettings, registeredNodes } from './discovery-service.ts';
import type { Established } from './establish-identity.ts';
import { founderList, hasVoterList } from './founder-list.ts';

interface NodeAddress {
  readonly id: NodeId;
  readonly address: string;
}

/** The nodes that vote until the metadata log holds a voter set. */
export function staticVoterIds({ identity, voters }: Established): readonly NodeId[] {
  return hasStaticVoters(identity) ? voters.map(({ id }) => id) : identity.voters!;
}

/** Raft's options for a quorum whose voters can change, or undefined if this node does not support that. */
export function quorumMembership(
  node: Established,
  identity: LiveIdentity,
  image: ClusterImage,
): MembershipOptions | undefined {
  if (!supportsOperations(node.configuration)) return undefined;
  const configured = [...node.contacts, ...founderList(node).seeds.map(({ address }) => address)];
  const registered = () => registeredNodes(image).map(({ address }) => address);
  return {
    address: describeSettings(node).peerAddress,
    seeds: () => [...new Set([...configured, ...registered()])],
    registered: () => registeredNodes(image),
    quorumId: () => identity.quorumId(),
    acceptsVoterRecords: () => identity.isMarked(),
    mayFound: node.mayFound,
  };
}

/**
 * Returns the function that gives the address at which this node reaches the quorum leader. A node without a voter list
 * reaches itself at a local address, because the one that it advertises may not be routable from here. Among peers with TLS
 * it uses the advertised one, which its certificate names.
 */
export function leaderFinder(node: Established): (status: QuorumStatus) => NodeAddress | undefined {
  const { configuration, voters, endpoints } = node;
  const hasSeeds = configuration['controller.quorum.bootstrap.servers'].length > 0;
  const verifiesHost = endpoints.some(
    ({ name, securityProtocol }) => name === 'PEER' && securityProtocol.endsWith('SSL'),
  );
  const local = hasVoterList(node) || (hasSeeds && verifiesHost) ? undefined : voters[0];
  return (status) => (local !== undefined && status.leader === local.id ? local : leaderAddress(status, voters));
}

/**
 * Returns the function with which a broker finds the active controller. Another history of the cluster may have taken the
 * address of the stored leader, and only Raft can detect that (R24). So the broker waits for Raft's first contact.
 */
export function activeControllerOf(
  node: Established,
  quorum: Pick<QuorumReplica, 'status' | 'own'>,
): () => NodeAddress | undefined {
  const leaderOf = leaderFinder(node);
  let isConfirmed = node.isNew || !supportsOperations(node.configuration);
  return () => {
    const status = quorum.status();
    const leader = leaderOf(status);
    const wasForeign = status.foreignNodes?.some(({ id }) => id === leader?.id);
    if (isConfirmed && !wasForeign) return leader;
    if (!quorum.own().hasLiveLeader) return undefined;
    isConfirmed = true;
    return leader;
  };
}

/** Returns the function with which a broker names its history to the controller, if the node supports quorum ids (R24). */
export function quorumIdOf(node: Established, quorum: Pick<QuorumReplica, 'status'>): (() => string) | undefined {
  return supportsOperations(node.configuration) ? () => quorum.status().quorumId ?? NO_QUORUM_ID : undefined;
}

/** The newest voters that the node knows, as far as it knows their addresses. */
export function knownVoters(
  { voters: configured }: Established,
  quorum: Pick<QuorumReplica, 'voters'>,
): Established['voters'] {
  return quorum
    .voters()
    .voters.flatMap(({ id, address = configured.find((voter) => voter.id === id)?.address }) =>
      address === undefined ? [] : { id, address },
    );
}

export function logOutdatedVoterList(node: Established, quorum: Pick<QuorumReplica, 'voters'>, logger: Logger): void {
  const actual = quorum.voters();
  const listed = node.voters.map(({ id }) => id).toSorted((a, b) => a - b);
  if (hasVoterList(node) && actual.isKeyed && listed.join() !== actual.ids.join())
    logger.info(
      `controller.quorum.voters lists ${listed.join(', ')}, but the metadata log has the voters ${actual.ids.join(', ')}; the list serves only to find them`,
    );
}

/**
 * The quorum leader with its peer address, if this node knows both. The configured addresses apply only while the
 * voters are static; afterwards the log and the leader's own messages say where it is (R22).
 */
function leaderAddress(
  { leader: id, leaderAddress: address, hasVoterRecord }: QuorumStatus,
  configured: readonly NodeAddress[],
): NodeAddress | undefined {
  const fixed = hasVoterRecord ? undefined : configured.find((voter) => voter.id === id);
  return fixed ?? (address === undefined ? undefined : { id, address });
}
