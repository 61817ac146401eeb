import { distinctBy } from '@moldau/core';
import {
  type Discovered,
  type FoundingStep,
  type FoundingView,
  knowsOfCluster,
  nameSeeds,
  type RespondingSeed,
  responding,
  type Seed,
} from './founding-view.ts';
import { clientPortRejection, loopbackRejection, UNSUPPORTED_HINT } from './join-rejections.ts';
import { joinStep } from './joining-rule.ts';

const FORBIDDEN =
  'this node is empty, no member of a cluster responds, and controller.quorum.founding=never forbids a new cluster; start the nodes that have the data, or change the setting to start afresh';

/** Decides what a node with an empty directory does next. Silence is no reason to found a cluster (R25). */
export function foundingStep(view: FoundingView): FoundingStep {
  const { own, seeds, staticVoters } = view;
  const pending = seeds.filter(({ state }) => state === 'pending');
  if (pending.length > 0) return { kind: 'wait', reason: `waiting for a response from ${nameSeeds(pending)}` };
  const others = responding(seeds);
  const rejection = clientPortRejection(others) ?? loopbackRejection(own, others);
  if (rejection !== undefined) return rejection;
  const members = others.filter(({ state }) => state.isMember);
  if (members.length > 0) return joinStep(view, members);
  const older = seeds.filter(({ state }) => state === 'older');
  if (older.length > 0 && staticVoters.length > 0) return { kind: 'static' };
  if (older.length > 0)
    return { kind: 'reject', what: `${nameSeeds(older)} is no peer port that accepts joins`, hint: UNSUPPORTED_HINT };
  if (view.isFounder) return view.isFoundingForbidden ? { kind: 'wait', reason: FORBIDDEN } : founderStep(view);
  return { kind: 'wait', reason: `waiting for a cluster to join: none of ${nameSeeds(seeds)} responds as its member` };
}

/** No node that responds belongs to a cluster. */
function founderStep(view: FoundingView): FoundingStep {
  const { own, seeds, staticVoters } = view;
  const founders = distinct(responding(seeds).filter(({ kind }) => kind === 'founder'));
  const conflict = founderConflict(view, founders);
  if (conflict !== undefined) return { kind: 'wait', reason: `no cluster is founded, because ${conflict}` };
  const silent = seeds.filter(({ kind, state }) => kind !== 'seed' && state === 'silent');
  if (silent.length > 0) return stepWithout(view, founders, silent);
  const all = [own, ...founders.map(({ state }) => state)];
  const controllers = all.filter(({ roles }) => roles.includes('controller'));
  if (controllers.length === 0)
    return { kind: 'wait', reason: 'no cluster is founded, because no seed has the controller role' };
  // Founders without ids go by their addresses, which unlike directory ids stay the same when an empty node restarts.
  const first = controllers.toSorted((a, b) => a.nodeId - b.nodeId || (a.peerAddress < b.peerAddress ? -1 : 1))[0]!;
  if (first !== own)
    return {
      kind: 'wait',
      reason: `waiting for ${first.nodeId < 0 ? first.peerAddress : `node ${first.nodeId}`} to found the cluster`,
    };
  const count = controllers.filter((node) => node === own || node.joinsQuorum).length;
  const voters = staticVoters.length > 0 || count % 2 === 1 ? count : count - 1;
  return { kind: 'found', voters, clusterId: all.find(({ clusterId }) => clusterId !== '')?.clusterId ?? '' };
}

/** Some founders are silent. They may hold the only copy of a cluster's metadata. */
function stepWithout(view: FoundingView, founders: readonly RespondingSeed[], silent: readonly Seed[]): FoundingStep {
  const hasSeenCluster = knowsOfCluster(view);
  const isMajority = view.staticVoters.length > 0 && founders.length + 1 > view.staticVoters.length / 2;
  const hasMajority = view.acceptsMajority && isMajority && !hasSeenCluster;
  const isFirst = founders.every(({ state }) => state.nodeId > view.own.nodeId);
  if (hasMajority && view.hasWaited && isFirst) return { kind: 'elect', silent };
  const remedy = hasSeenCluster
    ? 'a cluster has existed at these addresses, so start the nodes that have its data'
    : 'start the missing nodes, or, if none of them has ever had data, stop one controller and run `moldau storage format FILE --standalone` for it';
  const reason = `no cluster is founded while there is no response from ${nameSeeds(silent)}; ${remedy}`;
  return { kind: 'wait', reason, hasMajority };
}

/** Founders with different settings could each take themselves for the one that founds. */
function founderConflict({ own }: FoundingView, founders: readonly RespondingSeed[]): string | undefined {
  const nameOf = ({ nodeId, peerAddress }: Discovered) => (nodeId < 0 ? peerAddress : nodeId);
  const names = new Set([nameOf(own)]);
  let { clusterId } = own;
  for (const founder of founders) {
    const { id, address, state } = founder;
    if (id !== undefined && id !== state.nodeId)
      return `controller.quorum.voters has node ${id} at ${address}, where node ${state.nodeId} responds; correct the list`;
    if (state.founders.join() !== own.founders.join())
      return `${nameSeeds([founder])} has the founders ${state.founders.join(', ')}, and this node has ${own.founders.join(', ')}; give all founders the same list`;
    if (state.nodeId < 0 !== own.nodeId < 0)
      return `only one of this node and ${nameSeeds([founder])} has a node.id; set it on all founders or on none`;
    if (names.has(nameOf(state)))
      return `${nameSeeds([founder])} has no node id of its own; set a different node.id on each founder`;
    names.add(nameOf(state));
    clusterId ||= state.clusterId;
    if (state.clusterId !== '' && state.clusterId !== clusterId)
      return `${nameSeeds([founder])} expects the cluster id ${state.clusterId}, not ${clusterId}; give all founders the same cluster.id and controller.quorum.voters`;
  }
  return undefined;
}

/** A node may be reachable at several addresses of the seeds. */
function distinct(seeds: readonly RespondingSeed[]): RespondingSeed[] {
  return distinctBy(seeds, ({ id, state }) => `${id} ${state.directoryId}`);
}
