import { type NodeId, type Random, StartRefused, type StateStore, type Uuid } from '@moldau/core';
import { hasSecurityRecords, type MetadataLoader, quorumClusterId } from '@moldau/metadata';

/** What a directory is for, written at its first use and never changed. */
export interface NodeIdentity {
  readonly clusterId: Uuid;
  readonly nodeId: NodeId;
  /** Names the disk: a replaced one has another id (KIP-858). */
  readonly directoryId: Uuid;
  /** Who votes in the metadata quorum; addresses may change, ids may not. Unset where an earlier version wrote this. */
  readonly voters?: readonly NodeId[];
}

export interface WantedIdentity {
  readonly nodeId: NodeId;
  readonly clusterId: Uuid | undefined;
  readonly voters: readonly NodeId[];
  /** `controller.quorum.voters` as it was given. */
  readonly addresses: readonly string[];
}

const KEY = 'node/identity';
/** Versions that take compacted logs for damaged compare the id, and name what they find when it is not theirs. */
const COMPACTED = ' with compacted logs, which need a later version of Moldau';
/** Those that read compacted logs take the number out of a text, but not out of a list. */
const SECURED = ' with users, ACLs or quotas, which need a later version of Moldau';

/**
 * The identity kept in the directory, made at the first start. Throws a StartRefused for a directory that belongs to another
 * node, cluster or quorum: its data would be taken for ours.
 */
export async function nodeIdentity(
  state: StateStore,
  random: Random,
  wanted: WantedIdentity,
  directory: string,
): Promise<NodeIdentity> {
  const { nodeId, clusterId, voters } = wanted;
  const kept = keptIdentity(state);
  if (kept !== undefined) {
    const foreign =
      (kept.nodeId !== nodeId && `node ${kept.nodeId}, not of node ${nodeId}`) ||
      (kept.clusterId !== (clusterId ?? kept.clusterId) && `cluster ${kept.clusterId}, not of cluster ${clusterId}`);
    const hint = 'give this node a directory of its own (log.dirs), or its former id';
    if (foreign) throw new StartRefused(`${directory} holds the data of ${foreign}`, hint);
    if (kept.voters !== undefined) refuseOtherVoters(kept.voters, voters, directory);
    return kept;
  }
  return await keep(state, {
    nodeId,
    clusterId: clusterId ?? (wanted.addresses.length === 0 ? random.uuid() : quorumClusterId(wanted.addresses)),
    directoryId: random.uuid(),
    voters,
  });
}

/**
 * For a directory that an earlier version made: `known` are the voters that its metadata speaks of. Throws a StartRefused
 * when the settings name others.
 */
export async function keepVoters(
  state: StateStore,
  identity: NodeIdentity,
  known: readonly NodeId[],
  voters: readonly NodeId[],
  directory: string,
): Promise<NodeIdentity> {
  refuseOtherVoters(known, voters, directory);
  return await keep(state, { ...identity, voters });
}

/** A voter that is told of fewer than there are could lead without what the others have committed. */
function refuseOtherVoters(kept: readonly NodeId[], wanted: readonly NodeId[], directory: string): void {
  const [ours, theirs] = [kept, wanted].map((ids) => ids.toSorted((a, b) => a - b).join(', '));
  if (ours === theirs) return;
  const setting = `controller.quorum.voters=${ours!.replace(/\d+/g, '$&@host:port').replaceAll(' ', '')}`;
  throw new StartRefused(
    `${directory} belongs to a metadata quorum of the voters ${ours}, not of ${theirs}`,
    `set ${setting} (hosts and ports may change, ids may not), or let this node begin anew: with an empty directory, while all other voters run`,
  );
}

/** Before the first log is compacted. */
export async function admitCompactedLogs(state: StateStore): Promise<void> {
  const { nodeId, ...rest } = state.get(KEY) as NodeIdentity;
  if (typeof nodeId === 'number') await write(state, { ...rest, nodeId: `${nodeId}${COMPACTED}` });
}

/** As soon as the metadata may hold them. Without the mark an earlier version starts, and stops at the first such record. */
export function admitSecurityRecords(state: StateStore, loader: MetadataLoader): void {
  const stop = loader.listen((image) => {
    if (!hasSecurityRecords(image)) return;
    stop();
    const { nodeId, ...rest } = state.get(KEY) as NodeIdentity;
    if (!Array.isArray(nodeId)) state.write([[KEY, { ...rest, nodeId: [`${idIn(nodeId)}${SECURED}`] }]]);
  });
}

export function isFirstStart(state: StateStore): boolean {
  return state.get(KEY) === undefined;
}

function keptIdentity(state: StateStore): NodeIdentity | undefined {
  const kept = state.get(KEY) as NodeIdentity | undefined;
  return kept === undefined || typeof kept.nodeId === 'number' ? kept : { ...kept, nodeId: idIn(kept.nodeId) };
}

/** With a mark for earlier versions or without. */
function idIn(kept: unknown): NodeId {
  return Number.parseInt(String(kept), 10) as NodeId;
}

async function keep(state: StateStore, identity: NodeIdentity): Promise<NodeIdentity> {
  await write(state, identity);
  return identity;
}

function write(state: StateStore, identity: unknown): Promise<void> {
  return new Promise((resolve, reject) => {
    state.write([[KEY, identity]], (error) => (error ? reject(error) : resolve()));
  });
}
