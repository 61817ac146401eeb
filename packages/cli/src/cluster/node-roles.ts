import { CommandFailure } from '../command-failure.ts';
import type { Cluster, ClusterNode, Voters } from './cluster-file.ts';
import { idOfVoter } from './voters.ts';

export interface NodeOptions {
  /** The number of brokers. Those that are voters are also controllers. */
  readonly nodes?: number | undefined;
  /** By default, every node is a voter. */
  readonly voters?: Voters | undefined;
  readonly firstId?: number | undefined;
  readonly brokers?: number | undefined;
  readonly controllers?: number | undefined;
}

export type NodeRoles = Pick<ClusterNode, 'id' | 'roles'>;

const NODES = 3;

/**
 * Returns each node's id and roles, brokers first. An existing cluster keeps its nodes and may gain more. Other
 * differences are rejected.
 */
export function nodeRoles(options: NodeOptions, existing: Cluster | undefined): NodeRoles[] {
  const firstId = options.firstId ?? existing?.nodes[0]?.id ?? 1;
  if (!Number.isInteger(firstId) || firstId < 0)
    throw new CommandFailure('usage', `--first-id ${firstId}: expected a non-negative integer`);
  const nodes = rolesOf(options, firstId, existing).map((roles, index) => ({ id: firstId + index, roles }));
  const kept = existing?.nodes.map(({ id, roles }) => ({ id, roles })) ?? nodes;
  if (JSON.stringify(nodes.slice(0, kept.length)) !== JSON.stringify(kept))
    throw new CommandFailure(
      'rejected',
      `the directory has a cluster of ${kept.length} nodes with other ids or roles; omit the node counts, --voters and --first-id, or choose another --dir`,
    );
  return nodes;
}

/** Returns the ids of the controllers with which the cluster was created, if it has grown or grows now. */
export function foundersOf(existing: Cluster | undefined, nodes: readonly NodeRoles[]): readonly number[] | undefined {
  if (existing === undefined || nodes.length === existing.nodes.length) return existing?.founders;
  return existing.founders ?? existing.nodes.filter(({ roles }) => roles.includes('controller')).map(({ id }) => id);
}

function rolesOf(options: NodeOptions, firstId: number, existing: Cluster | undefined): (readonly string[])[] {
  const { nodes, brokers, controllers } = options;
  if (brokers !== undefined || controllers !== undefined) {
    if (nodes !== undefined || options.voters !== undefined)
      throw new CommandFailure(
        'usage',
        `--${nodes === undefined ? 'voters' : 'nodes'} cannot be combined with --brokers or --controllers`,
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
    throw new CommandFailure(
      'usage',
      `--voters ${voters}: with ${nodes} nodes, the number of voters must be from 1 to ${nodes}`,
    );
  return Array.from({ length: voters }, (_, index) => firstId + index);
}

function repeat(count: number, roles: readonly string[]): (readonly string[])[] {
  if (!Number.isInteger(count) || count < 1)
    throw new CommandFailure('usage', `cannot start ${count} nodes; each node count must be at least 1`);
  return Array.from({ length: count }, () => roles);
}
