import { type Configuration, isLoopback, type Peer, type StreamAcceptor } from '@moldau/core';
import { supportsOperations } from '@moldau/metadata';
import type { QuorumReplica, RaftLog } from '@moldau/raft';
import { messages, methods, serveUnary } from '@moldau/rpc';
import type { LiveIdentity } from '../live-identity.ts';
import type { Discovered } from './founding-view.ts';

/** The settings from which a node describes itself. */
export interface DescribedNode {
  readonly configuration: Configuration;
  readonly voters: readonly { readonly id: number; readonly address: string }[];
  readonly endpoints: readonly { readonly name: string; readonly host: string; readonly port: number }[];
}

interface Member {
  readonly liveIdentity: Pick<LiveIdentity, 'current'>;
  readonly quorum: Pick<QuorumReplica, 'status'>;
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

/** The part of a Discover response that follows from the settings. */
export function describeSettings({ configuration, endpoints }: DescribedNode): Discovered {
  const roles: string[] = [...configuration['process.roles']];
  const { host, port } = endpoints.find(({ name }) => name === 'PEER')!;
  return messages.peer.DiscoverResponse.create({
    roles,
    peerAddress: host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`,
    supportsOperations: supportsOperations(configuration),
    joinsQuorum: roles.includes('controller') && configuration['controller.quorum.auto.join.enable'],
    leaderId: -1,
    lastEpoch: -1,
  });
}

export function describeMember({ liveIdentity, quorum, metadataLog }: Member, node: DescribedNode): Discovered {
  const { nodeId, directoryId, clusterId, quorumId = '', operationsVersion = 0 } = liveIdentity.current;
  const { epoch, leader, highWatermark } = quorum.status();
  const own = describeSettings(node);
  const voters = node.voters.map(({ id, address }) => ({
    id,
    directoryId: '',
    address: id === nodeId ? own.peerAddress : address,
  }));
  return {
    ...own,
    ...{ isMember: true, nodeId, directoryId, clusterId, quorumId, operationsVersion, epoch, voters },
    leaderId: leader,
    leaderAddress: voters.find(({ id }) => id === leader)?.address ?? '',
    logEndOffset: metadataLog.endOffset,
    lastEpoch: metadataLog.lastEpoch,
    highWatermark: Math.max(highWatermark, metadataLog.committedOffset),
  };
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
