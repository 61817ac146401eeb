import {
  type FoundingStep,
  type FoundingView,
  knowsOfCluster,
  nameSeeds,
  type RespondingSeed,
  responding,
} from './founding-view.ts';
import { UNSUPPORTED_HINT } from './join-rejections.ts';

/** Decides what an empty node does when the nodes in `all` belong to a cluster. It never founds another one (R25). */
export function joinStep(view: FoundingView, all: readonly RespondingSeed[]): FoundingStep {
  const { own } = view;
  const expected = all.filter(({ state }) => state.clusterId === own.clusterId);
  const rejection = expected.length === 0 ? foreignClusterRejection(view, all) : undefined;
  if (rejection !== undefined) return rejection;
  const members = expected.length > 0 ? expected : all;
  const twin = members.find(({ state }) => state.nodeId === own.nodeId);
  if (twin !== undefined)
    return {
      kind: 'reject',
      what: `node.id ${own.nodeId} is in use by the node at ${twin.address}`,
      hint: 'stop that node first, give this one an id of its own, or omit node.id so that the cluster assigns one',
    };
  const leaders = members.filter(({ state }) => state.leaderId === state.nodeId);
  if (new Set(leaders.map(({ state }) => state.quorumId)).size > 1)
    return {
      kind: 'wait',
      reason: `${nameSeeds(leaders)} lead different histories of cluster ${members[0]!.state.clusterId}; stop the nodes of the history that is to be discarded`,
    };
  const [leader] = leaders;
  if (leader !== undefined) return stepWithLeader(view, leader);
  if (hasLostMajority(view, members))
    return {
      kind: 'wait',
      reason: `waiting to join cluster ${members[0]!.state.clusterId}: a majority of its voters has no metadata; run \`moldau quorum recover\` on a node that has its data`,
    };
  const member = staticQuorumToJoin(view, members);
  if (member !== undefined) return { kind: 'join', member, isStatic: true };
  return {
    kind: 'wait',
    reason: `waiting to join cluster ${members[0]!.state.clusterId} of ${nameSeeds(members)}, which has no reachable leader; start its other voters, or run \`moldau quorum recover\` if a majority of them is lost for good`,
  };
}

/** No member has the cluster id that the settings name or imply. Only a given id is binding. */
function foreignClusterRejection(view: FoundingView, members: readonly RespondingSeed[]): FoundingStep | undefined {
  const [first] = members as [RespondingSeed];
  const belongs = (seed: RespondingSeed) => `${nameSeeds([seed])} belongs to cluster ${seed.state.clusterId}`;
  if (view.isClusterIdGiven)
    return {
      kind: 'reject',
      what: `${belongs(first)}, but cluster.id is ${view.own.clusterId}`,
      hint: 'name nodes of the intended cluster, or correct cluster.id',
    };
  const other = members.find(({ state }) => state.clusterId !== first.state.clusterId);
  if (other !== undefined)
    return {
      kind: 'reject',
      what: `${belongs(first)}, but ${belongs(other)}`,
      hint: 'name nodes of one cluster only, or choose one with cluster.id',
    };
  const misplaced = members.find(({ id, state }) => id !== undefined && id !== state.nodeId);
  return (
    misplaced && {
      kind: 'reject',
      what: `controller.quorum.voters has ${nameSeeds([misplaced])}, where node ${misplaced.state.nodeId} of cluster ${misplaced.state.clusterId} responds`,
      hint: 'correct the list, or set cluster.id if this node is to join that cluster',
    }
  );
}

function stepWithLeader(view: FoundingView, leader: RespondingSeed): FoundingStep {
  const { operationsVersion, voters, supportsOperations } = leader.state;
  if (hasSameVoters(view, leader)) return { kind: 'join', member: leader, isStatic: true };
  if (!supportsOperations)
    return { kind: 'reject', what: `${nameSeeds([leader])} accepts no joins`, hint: UNSUPPORTED_HINT };
  if (operationsVersion === 0 && voters.some(({ id }) => id === view.own.nodeId))
    return {
      kind: 'reject',
      what: `node ${view.own.nodeId} is one of the static voters of the cluster at ${leader.address}`,
      hint: `to replace its disk, set controller.quorum.voters=${voters.map(({ id, address }) => `${id}@${address}`)}; to add a node, choose another node.id`,
    };
  return { kind: 'join', member: leader, isStatic: false };
}

/** Whether the member is at level 0, with the static voters that this node lists. */
function hasSameVoters({ staticVoters }: FoundingView, { state }: RespondingSeed): boolean {
  const ids = state.voters.map(({ id }) => id);
  return (
    state.operationsVersion === 0 &&
    staticVoters.length > 0 &&
    ids.length === staticVoters.length &&
    staticVoters.every((id) => ids.includes(id))
  );
}

/**
 * Whether records were committed, and yet a majority of the static voters is empty. Their votes would elect a survivor
 * without the precautions of a recovery (R33, R34), and the recovery would then be rejected.
 */
function hasLostMajority(
  { isFounder, staticVoters, seeds }: FoundingView,
  members: readonly RespondingSeed[],
): boolean {
  const empty = responding(seeds).filter(({ id, state }) => id !== undefined && state.logEndOffset === 0);
  const isMajority = isFounder && staticVoters.length > 0 && empty.length + 1 > staticVoters.length / 2;
  return isMajority && members.some(({ state }) => state.highWatermark > 0);
}

/**
 * Static voters may need this node's vote to elect a leader, so it joins them without one. If they have no records yet,
 * that founds a cluster, which a majority may do only if the settings allow it or an older version leaves no choice.
 */
function staticQuorumToJoin(view: FoundingView, members: readonly RespondingSeed[]): RespondingSeed | undefined {
  if (!view.isFounder || !members.every((member) => hasSameVoters(view, member))) return undefined;
  const established = members.filter(({ state }) => state.hasSeenCluster);
  if (established.length > 0)
    return new Set(established.map(({ state }) => state.quorumId)).size === 1 ? established[0] : undefined;
  if (knowsOfCluster(view)) return undefined;
  // If two nodes have drawn a quorum id, all others choose the same one.
  const [first] = members.toSorted((a, b) => (a.state.quorumId < b.state.quorumId ? -1 : 1));
  return view.acceptsMajority || !first!.state.supportsOperations ? first : undefined;
}
