import type { Cluster } from '@moldau/client';
import type { Reassignment } from '@moldau/placement';
import { HttpError } from '../http-error.ts';
import type { ClusterLayout } from './cluster-layout.ts';
import { sharesRack } from './shared-rack.ts';

type Partition = { readonly leader: number } & Record<'replicas' | 'isr' | 'elr' | 'adding', readonly number[]>;

/** What a plan is judged by: the brokers there are, and how many replicas a topic needs in sync. */
export interface ReassignmentRules {
  readonly brokers: readonly number[];
  readonly minInSync: ReadonlyMap<string, number>;
}

/**
 * Throws an HttpError for moves that the controller would refuse, before any begins: half a plan is no plan. Resolves to what is
 * allowed, but may not be meant.
 */
export async function validateReassignments(cluster: Cluster, moves: readonly Reassignment[]): Promise<string[]> {
  const names = [...new Set(moves.map(({ topic }) => topic))];
  if (names.length === 0) return [];
  const [{ brokers, topics }, described] = await Promise.all([
    cluster.admin.metadata({ topics: names }),
    cluster.admin.describeConfigs(names.map((name) => ({ type: 'topic', name }))),
  ]);
  const minInSync = new Map(
    described.map(({ name, entries }) => [
      name,
      Number(entries.find((entry) => entry.name === 'min.insync.replicas')?.value ?? 1),
    ]),
  );
  const rules = { brokers: brokers.map(({ id }) => id).sort((one, other) => one - other), minInSync };
  const partitions = new Map(
    topics.flatMap(({ name, partitions }) => partitions.map((held) => [`${name}-${held.partition}`, held])),
  );
  const faults = moves.flatMap((move) => {
    const name = `${move.topic}-${move.partition}`;
    const fault = reassignmentProblem(move, partitions.get(name), rules);
    return fault === undefined ? [] : [`${name}: ${fault}`];
  });
  rejectProblems(faults);
  return reassignmentWarnings(brokers, moves);
}

/** Each names its partition. Throws an HttpError unless there is none. */
export function rejectProblems([first, ...others]: readonly string[]): void {
  if (first === undefined) return;
  const more = others.length > 0 ? `${others.length} more cannot be moved either; ` : '';
  throw new HttpError(409, 'INVALID_REPLICA_ASSIGNMENT', first, `${more}nothing was moved`);
}

/** A broker that does not run may come back, and whoever names the brokers may know better than their racks. */
export function reassignmentWarnings(brokers: ClusterLayout['brokers'], moves: readonly Reassignment[]): string[] {
  const notes = brokers
    .filter(({ id, state }) => state !== 'active' && moves.some(({ adding }) => adding.includes(id)))
    .map(({ id }) => `broker ${id} does not run: what moves to it waits for it`);
  const [first, ...others] = moves.filter(({ target }) => sharesRack(target, brokers));
  if (first === undefined) return notes;
  const which = `${first.topic}-${first.partition}${others.length > 0 ? ` and ${others.length} more` : ''}`;
  return [...notes, `${which} will have two replicas in one rack while another has none`];
}

/** Why a partition cannot be moved so; undefined when it can. */
export function reassignmentProblem(
  { topic, target }: Pick<Reassignment, 'topic' | 'target'>,
  held: Partition | undefined,
  { brokers, minInSync }: ReassignmentRules,
): string | undefined {
  if (held === undefined) return 'there is no such partition';
  if (target.length === 0) return 'it would have no replicas';
  const twice = target.find((id, index) => target.indexOf(id) < index);
  if (twice !== undefined) return `broker ${twice} is named twice`;
  const unknown = target.find((id) => !brokers.includes(id));
  if (unknown !== undefined) return `there is no broker ${unknown}; the cluster has ${brokers.join(', ')}`;
  const stay = held.replicas.filter((id) => target.includes(id) || !held.adding.includes(id));
  const seats = held.leader < 0 ? held.elr : held.isr;
  const wanted = Math.min(minInSync.get(topic) ?? 1, held.replicas.length - held.adding.length);
  const needed = held.leader < 0 ? seats.length : Math.min(seats.length, wanted);
  const leaving = seats.filter((id) => !stay.includes(id));
  if (seats.length - leaving.length >= needed) return undefined;
  return `the move under way still needs broker ${leaving.join(', ')}: the others are not in sync`;
}
