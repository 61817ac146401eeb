import { isGiven, type NodeId } from '@moldau/core';
import type { NodeOptions } from '../node-options.ts';
import { describeSettings } from './discovery-service.ts';
import type { FoundingView, Seed } from './founding-view.ts';

/** What the settings say about founding. The founder list is `controller.quorum.voters`, or else the seeds. */
export interface FounderList
  extends Pick<FoundingView, 'staticVoters' | 'isFounder' | 'acceptsMajority' | 'isFoundingForbidden'> {
  /** The list in a form that is equal on all founders. Static voters may know each other by different addresses. */
  readonly founders: string[];
  /** The other nodes to query. */
  readonly seeds: readonly Omit<Seed, 'state'>[];
}

export function founderList(options: NodeOptions): FounderList {
  const { configuration, voters, ownSeeds = [] } = options;
  const nodeId = configuration['node.id'] as NodeId;
  const { peerAddress } = describeSettings(options);
  const listed = configuration['controller.quorum.bootstrap.servers'];
  const others = listed.filter((address) => address !== peerAddress && !ownSeeds.includes(address));
  const founding = configuration['controller.quorum.founding'];
  if (!hasVoterList(options))
    return {
      staticVoters: [],
      isFounder: listed.length === 0 || others.length < listed.length,
      acceptsMajority: false,
      isFoundingForbidden: founding === 'never',
      founders: listed.toSorted(),
      seeds: others.map((address) => ({ address, kind: 'founder' })),
    };
  const staticVoters = voters.map(({ id }) => id).toSorted((a, b) => a - b);
  return {
    staticVoters,
    isFounder: staticVoters.includes(nodeId),
    acceptsMajority: founding === 'majority',
    isFoundingForbidden: founding === 'never',
    founders: staticVoters.map(String),
    seeds: [
      ...voters.filter(({ id }) => id !== nodeId).map((voter) => ({ ...voter, kind: 'founder' as const })),
      ...others.map((address) => ({ address, kind: 'seed' as const })),
    ],
  };
}

/** Without `controller.quorum.voters`, the voters in the options are this node alone, or none. */
export function hasVoterList({ configuration, voters }: NodeOptions): boolean {
  return (
    configuration['controller.quorum.voters'].length > 0 || voters.some(({ id }) => id !== configuration['node.id'])
  );
}

/** Whether the node takes its id from the cluster that it joins. If it founds one instead, it has the default id. */
export function wantsAssignedId(options: NodeOptions): boolean {
  const { configuration } = options;
  const hasSeeds = configuration['controller.quorum.bootstrap.servers'].length > 0;
  return hasSeeds && !isGiven(configuration, 'node.id') && !hasVoterList(options);
}
