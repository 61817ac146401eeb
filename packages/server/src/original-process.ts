import { errorFields, type Ports, runAfter, StartRefused } from '@moldau/core';
import { supportsOperations } from '@moldau/metadata';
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
const DRILL_HINT = 'for a restore drill, first run: moldau node mark-restored FILE --drill';
/** It is a file, so that an operator can delete it while the node does not start. It holds the directory id. */
const DUPLICATE_FILE = 'duplicate-node';

/**
 * Throws if an earlier start has met another process with this directory's id. A supervisor would otherwise restart a
 * copy until its original is down, and the copy would then take its place with older data (R37).
 */
export async function checkNotDuplicate(node: Established, { files }: Pick<Ports, 'files'>): Promise<void> {
  const path = duplicatePath(node);
  // A directory that was marked as restored since then has another id.
  if ((await files.readFile(path))?.toString().trim() !== node.identity.directoryId) return;
  throw new StartRefused(
    `${node.directory} was stopped because another process ran as node ${node.identity.nodeId}, and one directory is a copy of the other`,
    `find out which has the newer records before you empty one; ${waysToStart(node)}`,
  );
}

/** Returns the function that halts a duplicate process, after it has made sure that a restart fails too. */
export function duplicateHalt(
  node: Established,
  ports: Pick<Ports, 'files' | 'logger' | 'halt' | 'clock' | 'timers'>,
): (reason: string) => void {
  let isHalting = false;
  return (reason) => {
    if (isHalting) return;
    isHalting = true;
    const halt = () => ports.halt(`${reason}; ${waysToStart(node)}`);
    // `halt` may throw, which must not end as a rejected promise.
    void markDuplicate(node, ports).then(() => runAfter(ports, 0, halt));
  };
}

/** Never rejects, because the process must end in any case. */
function markDuplicate(node: Established, { files, logger }: Pick<Ports, 'files' | 'logger'>): Promise<void> {
  const path = duplicatePath(node);
  return files
    .replaceFile(path, Buffer.from(`${node.identity.directoryId}\n`))
    .catch((error) => logger.error(`cannot write ${path}, so do not let this node restart`, errorFields(error)));
}

function duplicatePath({ directory }: Established): string {
  return `${directory}/${DUPLICATE_FILE}`;
}

/** The directory lacks the votes and records that the other process has acknowledged, as a restored backup does. */
function waysToStart(node: Established): string {
  if (!supportsOperations(node.configuration))
    return `stop the other process, and empty this directory if it is one of several voters; otherwise delete ${duplicatePath(node)}`;
  return `to use this directory, stop the other process, and run: moldau node mark-restored FILE; see "Two nodes with one id" in the runbook; ${DRILL_HINT}`;
}

/**
 * Throws if the directory is a copy, and its original still runs at the peer address of the directory's last start
 * (R37). The response names a directory, so another node that has inherited the address does not count.
 */
export async function checkOriginalIsGone(
  node: Established,
  logEndImage: LogEndImage,
  ports: CallPorts & Pick<Ports, 'state' | 'files' | 'logger'>,
): Promise<void> {
  const { state } = ports;
  const { peerAddress } = describeSettings(node);
  const stored = state.get(KEY) as string | undefined;
  if (stored === peerAddress) return;
  const former = stored ?? (node.isNew ? undefined : await registeredAddress(node, logEndImage));
  if (former && former !== peerAddress && (await runsAt(former, node, ports))) {
    // The operator has marked a restored directory in order to replace the node with it.
    const isRestored = storedRecovery(state).isRestored === true;
    if (!isRestored) await markDuplicate(node, ports);
    throw new StartRefused(
      `${node.directory} is a copy of node ${node.identity.nodeId}, which runs at ${former}`,
      isRestored ? `to restore that node, stop it first; ${DRILL_HINT}` : waysToStart(node),
    );
  }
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
