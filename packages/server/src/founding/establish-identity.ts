import {
  isGiven,
  type LeaderEpoch,
  NO_LEADER,
  type NodeId,
  overrideConfiguration,
  type Ports,
  type Random,
  StartRefused,
  type Uuid,
} from '@moldau/core';
import { quorumClusterId, supportsOperations } from '@moldau/metadata';
import { isSameHistory, newQuorumId } from '@moldau/raft';
import {
  hasStaticVoters,
  type NodeIdentity,
  needsOperations,
  nodeIdentity,
  storedIdentity,
  storeIdentity,
} from '../node-identity.ts';
import type { NodeOptions } from '../node-options.ts';
import { VoteTable } from '../quorum/vote-table.ts';
import { requestNodeId } from './assigned-id.ts';
import { ClusterSearch, type Decided } from './cluster-search.ts';
import { describeIdentity, describeSettings, discoveryService, foundingServices } from './discovery-service.ts';
import { founderList, hasVoterList, wantsAssignedId } from './founder-list.ts';
import { type Discovered, nameSeeds } from './founding-view.ts';
import { SWITCH_HINT } from './join-rejections.ts';

export type FoundingPorts = Pick<Ports, 'state' | 'random' | 'transport' | 'clock' | 'timers' | 'logger'>;

/** The options of a node that knows its id and its cluster. */
export interface Established extends NodeOptions {
  readonly identity: NodeIdentity;
  /** Whether this start has founded or joined the cluster. */
  readonly isNew: boolean;
  /** The peer addresses that the join has revealed. */
  readonly contacts: readonly string[];
  /** False if the node has joined a cluster that has records, even if it has none of them yet. */
  readonly mayFound: boolean;
}

/** Returns the stored identity. On an empty directory it first founds or joins a cluster, which may take forever. */
export async function establishIdentity(options: NodeOptions, ports: FoundingPorts): Promise<Established> {
  const { configuration, directory } = options;
  const stored = storedIdentity(ports.state);
  const isSupported = supportsOperations(configuration);
  if (stored === undefined && isSupported) return await foundOrJoin(options, ports);
  if (stored !== undefined && needsOperations(stored) && !isSupported)
    throw new StartRefused(`${directory} belongs to a cluster with a quorum id and changing voters`, SWITCH_HINT);
  const hasAssignedId = stored?.voters?.length === 0 && !isGiven(configuration, 'node.id');
  const identity = await configuredIdentity(hasAssignedId ? withNodeId(options, stored.nodeId) : options, ports);
  return { ...withNodeId(options, identity.nodeId), identity, isNew: false, contacts: [], mayFound: true };
}

/**
 * Founds or joins a cluster. `previous` is an identity that the node adopted earlier without ever receiving a record.
 * It is dropped, because its cluster may have lost its only copy in that moment.
 */
export async function foundOrJoin(
  options: NodeOptions,
  ports: FoundingPorts,
  previous?: NodeIdentity,
): Promise<Established> {
  checkRole(options);
  let search = new ClusterSearch(describeEmpty(options, ports.random, previous), options, ports);
  let chosen: Discovered | undefined;
  const discovery = discoveryService(({ hasNews }) => {
    if (hasNews) search.refresh();
    return chosen ?? search.own;
  });
  options.serveWhileFounding?.(foundingServices(discovery));
  let step = await search.run();
  let nodeId = options.configuration['node.id'] as NodeId;
  while (step.kind === 'join' && search.own.nodeId < 0) {
    const assigned = await requestNodeId(step.member, search.own.directoryId as Uuid, ports);
    if (assigned !== undefined) {
      nodeId = assigned;
      break;
    }
    search = new ClusterSearch(search.own, options, ports);
    step = await search.run();
  }
  const identity = chooseIdentity(step, { ...search.own, nodeId }, options, ports.random);
  const member = step.kind === 'join' ? step.member : undefined;
  const established: Established = {
    ...withNodeId(options, identity.nodeId),
    identity,
    isNew: true,
    contacts:
      member === undefined ? [] : [member.address, ...member.state.voters.flatMap(({ address }) => address || [])],
    mayFound: member?.state.hasSeenCluster !== true,
  };
  // The node stops being empty now. Without voters in its response, no other node adopts what a crash could still undo.
  chosen = { ...describeIdentity(identity, established), voters: [] };
  if (previous !== undefined && !continuesHistory(previous, identity)) forgetLeader(identity, ports);
  await storeIdentity(ports.state, identity);
  chosen = describeIdentity(identity, established);
  logStep(step, identity, ports);
  return established;
}

/** The identity of a node that is the first and only voter of a new cluster at level 1. */
export function founderIdentity(
  ids: Pick<NodeIdentity, 'nodeId' | 'clusterId' | 'directoryId'>,
  firstVoters: number,
  random: Pick<Random, 'uuid'>,
): NodeIdentity {
  return { ...ids, voters: [ids.nodeId], quorumId: newQuorumId('founding', random), operationsVersion: 1, firstVoters };
}

/** The cluster id that the settings name or imply, if any. */
export function intendedClusterId({
  clusterId,
  configuration,
}: Pick<NodeOptions, 'clusterId' | 'configuration'>): Uuid | undefined {
  const addresses = configuration['controller.quorum.voters'];
  return clusterId ?? (addresses.length === 0 ? undefined : quorumClusterId(addresses));
}

/** A voter may give up its controller role later, but an empty node that is listed as a voter must have it. */
function checkRole(options: NodeOptions): void {
  const { configuration } = options;
  const nodeId = configuration['node.id'];
  if (
    founderList(options).staticVoters.includes(nodeId as NodeId) &&
    !configuration['process.roles'].includes('controller')
  )
    throw new StartRefused(
      `controller.quorum.voters names node ${nodeId}, which is not a controller`,
      'add controller to process.roles, or give this node an id of its own (node.id)',
    );
}

/** What a node without an identity, or with one that it drops, responds to Discover. */
export function describeEmpty(options: NodeOptions, random: Pick<Random, 'uuid'>, previous?: NodeIdentity): Discovered {
  return {
    ...describeSettings(options),
    nodeId: wantsAssignedId(options) ? -1 : options.configuration['node.id'],
    directoryId: previous?.directoryId ?? random.uuid(),
    clusterId: intendedClusterId(options) ?? '',
    founders: founderList(options).founders,
    hasSeenCluster: previous !== undefined && !hasStaticVoters(previous),
  };
}

export function chooseIdentity(
  step: Decided,
  own: Discovered,
  options: NodeOptions,
  random: Pick<Random, 'uuid'>,
): NodeIdentity {
  const nodeId = own.nodeId as NodeId;
  const directoryId = own.directoryId as Uuid;
  const voters = options.voters.map(({ id }) => id);
  if (step.kind !== 'join') {
    const clusterId = ((step.kind === 'found' ? step.clusterId : own.clusterId) || random.uuid()) as Uuid;
    const ids = { nodeId, clusterId, directoryId };
    if (step.kind === 'found') return founderIdentity(ids, step.voters, random);
    return { ...ids, voters, ...(step.kind === 'elect' && { quorumId: newQuorumId('founding', random) }) };
  }
  const { clusterId, quorumId, operationsVersion } = step.member.state;
  return {
    nodeId,
    clusterId: clusterId as Uuid,
    directoryId,
    voters: step.isStatic ? voters : [],
    ...(quorumId !== '' && { quorumId: quorumId as Uuid }),
    ...(quorumId !== '' && operationsVersion > 0 && { operationsVersion: 1 }),
  };
}

function continuesHistory(previous: NodeIdentity, next: NodeIdentity): boolean {
  return previous.clusterId === next.clusterId && isSameHistory(previous.quorumId, next.quorumId);
}

/** The stored leader is that of another history. A static voter keeps its vote, so that it never votes twice (R2). */
function forgetLeader({ voters }: NodeIdentity, { state }: FoundingPorts): void {
  const votes = new VoteTable(state);
  const vote = votes.read();
  const fresh = { epoch: 0 as LeaderEpoch, votedFor: NO_LEADER };
  if (vote !== undefined) votes.write({ ...(voters?.length === 0 ? fresh : vote), leader: NO_LEADER }, () => {});
}

function logStep(step: Decided, { clusterId, quorumId, nodeId }: NodeIdentity, { logger }: FoundingPorts): void {
  const fields = { clusterId, quorumId, nodeId };
  if (step.kind === 'found') logger.info('founded a new cluster', { ...fields, firstVoters: step.voters });
  else if (step.kind === 'join') logger.info(`joining the cluster of ${nameSeeds([step.member])}`, fields);
  else if (step.kind === 'elect')
    logger.warn(
      `founding a new cluster without a response from ${nameSeeds(step.silent)}; metadata of an earlier cluster there will be rejected; set controller.quorum.founding=all to wait for every founder`,
      fields,
    );
}

function configuredIdentity(options: NodeOptions, { state, random }: FoundingPorts): Promise<NodeIdentity> {
  const { configuration, clusterId, directory } = options;
  const nodeId = configuration['node.id'] as NodeId;
  const voters = options.voters.map(({ id }) => id);
  const configured = { nodeId, clusterId, voters, addresses: configuration['controller.quorum.voters'] };
  return nodeIdentity(state, random, configured, directory);
}

function withNodeId(options: NodeOptions, nodeId: NodeId): NodeOptions {
  if (options.configuration['node.id'] === nodeId) return options;
  const voters = hasVoterList(options) ? options.voters : [];
  return { ...options, voters, configuration: overrideConfiguration(options.configuration, { 'node.id': nodeId }) };
}
