import { type Ports, StartRefused } from '@moldau/core';
import type { QuorumReplica } from '@moldau/raft';
import { messages, methods } from '@moldau/rpc';
import { describeSettings } from './founding/discovery-service.ts';
import type { Established } from './founding/establish-identity.ts';
import { type CallPorts, callPeer } from './peer-call.ts';
import { partitionMethods } from './peer-methods.ts';
import { knownNodes, type LogEndImage } from './recovery/log-contents.ts';
import { storedRecovery } from './recovery/stored-recovery.ts';
import { restrictedTransport } from './restricted-transport.ts';

const KEY = 'node/peer-address';

/**
 * Throws if the directory is a copy, and its original still runs at the peer address of the directory's last start
 * (R37). The response names a directory, so another node that has inherited the address does not count.
 */
export async function checkOriginalIsGone(
  node: Established,
  logEndImage: LogEndImage,
  ports: CallPorts & Pick<Ports, 'state'>,
): Promise<void> {
  const { state } = ports;
  const { peerAddress } = describeSettings(node);
  const stored = state.get(KEY) as string | undefined;
  if (stored === peerAddress) return;
  const former = stored ?? (node.isNew ? undefined : await registeredAddress(node, logEndImage));
  if (former && former !== peerAddress && (await runsAt(former, node, ports)))
    throw new StartRefused(
      `${node.directory} is a copy of node ${node.identity.nodeId}, which runs at ${former}`,
      'to move or restore that node, stop it first; for a restore drill, first run: moldau storage mark-restored FILE --drill',
    );
  state.write([[KEY, peerAddress]]);
}

/**
 * Returns the ports for the roles of a node. A copy of the only voter that has passed the check above elects itself, and
 * registers its own broker. That broker must not act on other brokers, which still follow the original (R37).
 */
export function withoutCallsOfCopy(node: Established, quorum: Pick<QuorumReplica, 'mayBeCopy'>, ports: Ports): Ports {
  const { peerAddress } = describeSettings(node);
  const transport = restrictedTransport(ports, (address, path) =>
    quorum.mayBeCopy && partitionMethods.has(path) && address !== peerAddress
      ? 'no other node has fetched metadata from this voter since its start'
      : undefined,
  );
  return { ...ports, transport };
}

/** An older version has stored no address. A log that cannot be read is reported when the node loads it. */
async function registeredAddress({ identity }: Established, logEndImage: LogEndImage): Promise<string | undefined> {
  const image = await logEndImage.read().catch(() => undefined);
  return image && knownNodes(image).find(({ id }) => id === identity.nodeId)?.address;
}

async function runsAt(
  address: string,
  { identity, configuration }: Established,
  ports: CallPorts & Pick<Ports, 'state'>,
): Promise<boolean> {
  const request = messages.peer.DiscoverRequest.create({});
  // A machine that is gone may drop all packets. The node that has moved from it waits longer for its session to expire.
  const timeoutMs = configuration['broker.session.timeout.ms'] / 2;
  const { response } = await callPeer(ports, address, methods.Discovery.Discover, request, timeoutMs);
  if (response?.clusterId !== identity.clusterId || response.nodeId !== identity.nodeId) return false;
  return response.directoryId === identity.directoryId || storedRecovery(ports.state).isRestored === true;
}
