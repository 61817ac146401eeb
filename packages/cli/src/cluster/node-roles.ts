import { CommandFailure } from '../command-failure.ts';
import type { Cluster, ClusterNode, Voters } from './cluster-file.ts';
import { idOfVoter } from './voters.ts';

export interface NodeOptions {
  /** The number of brokers. Those that are voters are also controllers. */
  readonly nodes?: number | undefined;
  /** Defaults to all of `nodes`. */
  readonly voters?: Voters | undefined;
  readonly firstId?: number | undefined;
  readonly brokers?: number | undefined;
  readonly controllers?: number | undefined;
}

export type NodeRoles = Pick<ClusterNode, 'id' | 'roles'>;

const NODES = 3;

/**
 * Returns each node's id and roles, brokers first. An existing cluster keeps its nodes, and options that differ are
 * rejected.
 */
export function nodeRoles(options: NodeOptions, existing: Cluster | undefined): NodeRoles[] {
  const firstId = options.firstId ?? existing?.nodes[0]?.id ?? 1;
  if (!Number.isInteger(firstId) || firstId < 0)
    throw new CommandFailure('usage', `--first-id ${firstId}: it is a whole number from 0 on`);
  const nodes = rolesOf(options, firstId, existing).map((roles, index) => ({ id: firstId + index, roles }));
  const kept = existing?.nodes.map(({ id, roles }) => ({ id, roles })) ?? nodes;
  if (JSON.stringify(nodes) !== JSON.stringify(kept))
    throw new CommandFailure(
      'rejected',
      `the directory holds a cluster of ${kept.length} other nodes; start it without a number of nodes, --voters and --first-id, or take another --dir`,
    );
  return nodes;
}

function rolesOf(options: NodeOptions, firstId: number, existing: Cluster | undefined): (readonly string[])[] {
  const { nodes, brokers, controllers } = options;
  if (brokers !== undefined || controllers !== undefined) {
    if (nodes !== undefined || options.voters !== undefined)
      throw new CommandFailure(
        'usage',
        `--${nodes === undefined ? 'voters' : 'nodes'} makes nodes of both roles; leave it out with --brokers and --controllers`,
      );
    return [...repeat(brokers ?? NODES, ['broker']), ...repeat(controllers ?? 1, ['controller'])];
  }
  if (nodes === undefined && options.voters === undefined && existing !== undefined)
    return existing.nodes.map(({ roles }) => roles);
  const all = repeat(nodes ?? existing?.nodes.length ?? NODES, ['broker']);
  const votes = voterIds(options.voters ?? existing?.voters ?? all.length, all.length, firstId);
  return all.map((roles, index) => (votes.includes(firstId + index) ? [...roles, 'controller'] : roles));
}

function voterIds(voters: Voters, nodes: number, firstId: number): number[] {
  if (typeof voters !== 'number') return voters.map(idOfVoter);
  if (voters < 1 || voters > nodes)
    throw new CommandFailure('usage', `--voters ${voters}: of ${nodes} nodes 1 to ${nodes} can vote`);
  return Array.from({ length: voters }, (_, index) => firstId + index);
}

function repeat(count: number, roles: readonly string[]): (readonly string[])[] {
  if (!Number.isInteger(count) || count < 1)
    throw new CommandFailure('usage', `${count} nodes: give at least 1 of each`);
  return Array.from({ length: count }, () => roles);
}
