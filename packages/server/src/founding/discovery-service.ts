import {
  type Configuration,
  isLoopback,
  joinAddress,
  type NodeId,
  type Peer,
  type Services,
  type StreamAcceptor,
} from '@moldau/core';
import { type ClusterImage, peerAddress, supportsOperations } from '@moldau/metadata';
import type { QuorumReplica, RaftLog } from '@moldau/raft';
import { messages, methods, serveUnary } from '@moldau/rpc';
import type { LiveIdentity } from '../live-identity.ts';
import type { NodeIdentity } from '../node-identity.ts';
import type { Discovered } from './founding-view.ts';

/** The settings from which a node describes itself. */
export interface DescribedNode {
  readonly configuration: Configuration;
  readonly voters: readonly { readonly id: number; readonly address: string }[];
  readonly endpoints: readonly { readonly name: string; readonly host: string; readonly port: number }[];
  /** False if the node has joined a cluster that has records, even if it has none of them yet. */
  readonly mayFound?: boolean | undefined;
}

/** Blanks the addresses that a node must not pass on. */
export interface AddressFilter {
  hide<Node extends { readonly address: string }>(nodes: readonly Node[]): Node[];
}

interface Member {
  readonly loader: { readonly image: ClusterImage };
  readonly liveIdentity: Pick<LiveIdentity, 'current'>;
  readonly quorum: Pick<QuorumReplica, 'status' | 'voters'>;
  readonly metadataLog: Pick<RaftLog, 'endOffset' | 'lastEpoch' | 'committedOffset'>;
}

/** The service `moldau.peer.v1.Discovery`. */
export function discoveryService(
  describe: (request: messages.peer.DiscoverRequest) => Discovered,
): [path: string, acceptor: StreamAcceptor] {
  const { Discover } = methods.Discovery;
  const acceptor = serveUnary(Discover, (request, peer, reply) =>
    reply({ ...describe(request), isCallerRemote: isRemote(peer) }),
  );
  return [Discover.path, acceptor];
}

/**
 * Adds the calls that a node which waits for a cluster cannot serve yet. They are canceled, because their callers take
 * an unimplemented call as the sign of an older version.
 */
export function foundingServices(discovery: [path: string, acceptor: StreamAcceptor]): Services {
  const { Broker, Controller, Figures, Participants, Quorum, Replication } = methods;
  const later = [Broker, Controller, Figures, Participants, Quorum, Replication].flatMap((service) =>
    Object.values(service),
  );
  const cancel: StreamAcceptor = (stream) => {
    stream.receive({ message: (_, hold) => hold?.release(), closed() {} });
    stream.cancel();
  };
  return new Map([...later.map(({ path }) => [path, cancel] as const), discovery]);
}

/** The part of a Discover response that follows from the settings. */
export function describeSettings({ configuration, endpoints }: DescribedNode): Discovered {
  const roles: string[] = [...configuration['process.roles']];
  const { host, port } = endpoints.find(({ name }) => name === 'PEER')!;
  return messages.peer.DiscoverResponse.create({
    roles,
    peerAddress: joinAddress(host, port),
    supportsOperations: supportsOperations(configuration),
    joinsQuorum: roles.includes('controller') && configuration['controller.quorum.auto.join.enable'],
    leaderId: -1,
    lastEpoch: -1,
  });
}

/** Describes a node that has an identity, and has not opened its metadata log yet. */
export function describeIdentity(identity: NodeIdentity, node: DescribedNode): Discovered {
  const { nodeId, directoryId, clusterId, quorumId = '', operationsVersion = 0, voters: ids = [] } = identity;
  const own = describeSettings(node);
  const addressOf = (id: number) =>
    id === nodeId ? own.peerAddress : node.voters.find((voter) => voter.id === id)?.address;
  return {
    ...own,
    isMember: true,
    nodeId,
    directoryId,
    clusterId,
    quorumId,
    operationsVersion,
    voters: ids.map((id) => ({ id, directoryId: '', address: addressOf(id) ?? '' })),
    hasSeenCluster: operationsVersion > 0 || node.mayFound === false,
  };
}

export function describeMember(
  { liveIdentity, quorum, metadataLog, loader }: Member,
  node: DescribedNode,
  drill?: AddressFilter,
): Discovered {
  const { epoch, leader, leaderAddress, highWatermark } = quorum.status();
  const newest = quorum.voters();
  const own = describeIdentity({ ...liveIdentity.current, voters: newest.ids }, node);
  const voters = own.voters.map((voter) => {
    const { directoryId = '', address = voter.address } = newest.get(voter.id as NodeId)!;
    return { id: voter.id, directoryId, address };
  });
  const registered = registeredNodes(loader.image).map((registered) => ({ ...registered, directoryId: '' }));
  return {
    ...own,
    epoch,
    voters: drill?.hide(voters) ?? voters,
    registered: drill?.hide(registered).filter(({ address }) => address !== '') ?? registered,
    leaderId: leader,
    leaderAddress: leaderAddress ?? voters.find(({ id }) => id === leader)?.address ?? '',
    logEndOffset: metadataLog.endOffset,
    lastEpoch: metadataLog.lastEpoch,
    highWatermark: Math.max(highWatermark, metadataLog.committedOffset),
    hasSeenCluster: own.hasSeenCluster || metadataLog.endOffset > 0,
  };
}

/** The peer addresses of the registered controllers and brokers. A node with both roles occurs twice. */
export function registeredNodes({ controllers, brokers }: ClusterImage): { id: NodeId; address: string }[] {
  const ofBrokers = Array.from(brokers.values(), (broker) => ({ id: broker.id, address: peerAddress(broker) ?? '' }));
  const all = [...Array.from(controllers.values(), ({ id, address }) => ({ id, address })), ...ofBrokers];
  return all.filter(({ address }) => address !== '');
}

/** Serves Discover on a client port, so that a node that names this port as a seed learns the right one. */
export function clientPortDiscovery(node: DescribedNode): [path: string, acceptor: StreamAcceptor] {
  const response = { isClientPort: true, peerAddress: describeSettings(node).peerAddress };
  return discoveryService(() => messages.peer.DiscoverResponse.create(response));
}

/** Returns the host of `host:port`, without the brackets of an IPv6 address. */
export function hostOf(address: string): string {
  return address.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1');
}

/** A connection within one machine comes from a loopback address or from the address that it goes to. */
function isRemote({ address, localAddress = address }: Peer): boolean {
  const [from, to] = [hostOf(address), hostOf(localAddress)];
  return from !== to && !isLoopback(from) && !isLoopback(to);
}
