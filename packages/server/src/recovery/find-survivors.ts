import { OPERATIONS_SETTING } from '@moldau/metadata';
import { isSameHistory } from '@moldau/raft';
import { chooseLog } from './choose-log.ts';
import { nodesText, RecoveryFailure } from './recovery-failure.ts';
import type { RecoveryPeers, Survivor } from './recovery-peers.ts';

/** The nodes of one cluster that respond, of whichever history. */
export interface Responders {
  /** The node at the first address. It defines the cluster and the history that are recovered. */
  readonly first: Survivor;
  /** Sorted by id. */
  readonly all: readonly Survivor[];
  /** The addresses of nodes that run a version without the Recovery service. */
  readonly older: readonly string[];
}

/** Inspects the given addresses, and every address that a responding node knows. */
export async function findResponders(peers: RecoveryPeers, addresses: readonly string[]): Promise<Responders> {
  const first = await peers.inspect(addresses[0]!, false);
  if (first === 'older') throw new RecoveryFailure(olderVersion([addresses[0]!]));
  if (first === 'silent')
    throw new RecoveryFailure(
      `no node with data responds at ${addresses[0]}; start the surviving node, and give the command the properties file with its address and credentials`,
    );
  const found = new Map<string, Survivor>();
  const older: string[] = [];
  const visited = new Set(['']);
  const visit = async (address: string): Promise<void> => {
    if (visited.has(address)) return;
    visited.add(address);
    // The short call comes first, so that a machine that drops all packets does not take the long timeout.
    const brief = await peers.inspect(address, false);
    if (brief === 'older') older.push(address);
    if (typeof brief === 'string' || brief.clusterId !== first.clusterId) return;
    const node = brief.hasLiveLeader ? brief : await peers.inspect(address, true);
    if (typeof node === 'string') return;
    if (!found.has(node.directoryId)) found.set(node.directoryId, node);
    const { frozen, decided } = node.progress;
    const recorded = [...(frozen?.survivors ?? []), ...(decided?.attempt?.survivors ?? [])];
    await Promise.all([...node.voters, ...node.knownNodes, ...recorded].map((known) => visit(known.address)));
  };
  await Promise.all(addresses.map(visit));
  const all = [...found.values()].sort((one, other) => one.nodeId - other.nodeId);
  return { first: found.get(first.directoryId) ?? first, all, older };
}

/**
 * Returns the survivors, after checking that the quorum cannot come back by itself and that every node is accounted
 * for. Throws a RecoveryFailure otherwise.
 */
export function checkedSurvivors({ first, all, older }: Responders, lost: readonly number[]): Survivor[] {
  if (first.position.endOffset === 0)
    throw new RecoveryFailure(
      `node ${first.nodeId} has no metadata; give the properties file of a node that has its data`,
    );
  // A node with an empty log has nothing to contribute. It joins the recovered cluster like any empty node.
  const survivors = all.filter((node) => isSameHistory(first.quorumId, node.quorumId) && node.position.endOffset > 0);
  const reject = (nodes: readonly Survivor[], message: (nodes: string) => string) => {
    if (nodes.length > 0) throw new RecoveryFailure(message(nodesText(nodes.map(({ nodeId }) => nodeId))));
  };
  if (!survivors.includes(first)) throw new RecoveryFailure(`node ${first.nodeId} stopped responding; try again`);
  reject(
    survivors.filter(({ hasLiveLeader }) => hasLiveLeader),
    (nodes) =>
      `the quorum needs no recovery, because it has a leader, according to ${nodes}; to replace a lost node, run moldau node decommission`,
  );
  if (older.length > 0) throw new RecoveryFailure(olderVersion(older));
  reject(
    survivors.filter(({ supportsOperations }) => !supportsOperations),
    (nodes) => `the recovery needs the feature operations.version: restart ${nodes} with ${OPERATIONS_SETTING}=true`,
  );
  reject(
    survivors.filter(({ nodeId }, index) => survivors[index + 1]?.nodeId === nodeId),
    (nodes) => `two directories respond as ${nodes}; stop the process whose data you do not want to keep`,
  );
  reject(
    survivors.filter(({ nodeId }) => lost.includes(nodeId)),
    (nodes) => `--lost names ${nodes}, which responds and has data; remove it from --lost, or stop it for good`,
  );
  const newest = chooseLog(survivors);
  checkNoMajority(newest, survivors);
  checkAccountedFor(newest, survivors, all, lost);
  return survivors;
}

function checkNoMajority(newest: Survivor, survivors: readonly Survivor[]): void {
  // The chosen node of a recovery is the only voter before any other log says so.
  for (const { voters } of [
    newest,
    ...survivors.filter(({ voters, nodeId }) => voters.length === 1 && voters[0]!.id === nodeId),
  ]) {
    const running = voters.filter(({ id, directoryId }) =>
      survivors.some((node) => node.nodeId === id && !node.isStopped && [node.directoryId, ''].includes(directoryId)),
    );
    if (running.length > voters.length / 2)
      throw new RecoveryFailure(
        `the quorum needs no recovery, because a majority of its voters responds (${nodesText(running.map(({ id }) => id))}); if they elect no leader, run moldau doctor and check the network between them`,
      );
  }
}

function checkAccountedFor(
  newest: Survivor,
  survivors: readonly Survivor[],
  all: readonly Survivor[],
  lost: readonly number[],
): void {
  const idsIn = ({ voters, knownNodes }: Survivor) => [...voters, ...knownNodes].map(({ id }) => id);
  const known = [...new Set(survivors.flatMap(idsIn))];
  const unknown = lost.filter((id) => !known.includes(id));
  if (unknown.length > 0)
    throw new RecoveryFailure(`--lost names ${nodesText(unknown)}, but the cluster has only ${nodesText(known)}`);
  const missing = [...new Set(idsIn(newest))].filter(
    (id) => !lost.includes(id) && !survivors.some(({ nodeId }) => nodeId === id),
  );
  if (missing.length === 0) return;
  const foreign = missing.filter((id) => all.some(({ nodeId, position }) => nodeId === id && position.endOffset > 0));
  const note = foreign.length === 0 ? '' : ` (the data on ${nodesText(foreign)} belongs to another history)`;
  const option = `--lost ${[...lost, ...missing].sort((a, b) => a - b).join(',')}`;
  throw new RecoveryFailure(
    `no response with this cluster's data came from ${nodesText(missing)}${note}; start every node that has its data, give new addresses with --survivors, and name the rest as lost for good: ${option}`,
  );
}

function olderVersion(addresses: readonly string[]): string {
  return `the version at ${addresses.join(', ')} cannot take part in a recovery; upgrade that node, or stop it for good and name it in --lost`;
}
