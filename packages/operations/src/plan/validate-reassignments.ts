import type { Cluster } from '@moldau/client';
import { partitionName } from '@moldau/core';
import type { Reassignment } from '@moldau/placement';
import { HttpError } from '../http-error.ts';
import { type ClusterLayout, lacksStore, nodesIfVisible, type Tiering } from './cluster-layout.ts';
import { sharesRack } from './shared-rack.ts';

type Partition = { readonly leader: number } & Record<'replicas' | 'isr' | 'elr' | 'adding', readonly number[]>;

/**
 * The cluster state that a plan is validated against: the registered brokers and each topic's `min.insync.replicas`.
 */
export interface ReassignmentRules {
  readonly brokers: readonly number[];
  /** The brokers that get no new replicas. */
  readonly cordoned?: readonly number[];
  readonly tiering?: Tiering | undefined;
  readonly minInSync: ReadonlyMap<string, number>;
}

/**
 * Throws an HttpError if the controller would reject any of the reassignments, so that a plan is never applied in part.
 * Resolves to warnings about reassignments that are valid but may be unintended.
 */
export async function validateReassignments(
  cluster: Cluster,
  reassignments: readonly Reassignment[],
  tiering?: Tiering,
): Promise<string[]> {
  const names = [...new Set(reassignments.map(({ topic }) => topic))];
  if (names.length === 0) return [];
  const [{ brokers, topics }, described, nodes] = await Promise.all([
    cluster.admin.metadata({ topics: names }),
    cluster.admin.describeConfigs(names.map((name) => ({ type: 'topic', name }))),
    nodesIfVisible(cluster),
  ]);
  const minInSync = new Map(
    described.map(({ name, entries }) => [
      name,
      Number(entries.find((entry) => entry.name === 'min.insync.replicas')?.value ?? 1),
    ]),
  );
  const cordoned = nodes.filter((node) => node.cordoned).map(({ id }) => id);
  const rules = {
    brokers: brokers.map(({ id }) => id).sort((one, other) => one - other),
    cordoned,
    tiering,
    minInSync,
  };
  const partitions = new Map(
    topics.flatMap(({ name, partitions }) => partitions.map((current) => [`${name}-${current.partition}`, current])),
  );
  const problems = reassignments.flatMap((reassignment) => {
    const name = partitionName(reassignment);
    const problem = reassignmentProblem(reassignment, partitions.get(name), rules);
    return problem === undefined ? [] : [`${name}: ${problem}`];
  });
  rejectProblems(problems);
  return reassignmentWarnings(brokers, reassignments);
}

/** Throws an HttpError with the first problem, if there is one. Each problem names its partition. */
export function rejectProblems([first, ...others]: readonly string[]): void {
  if (first === undefined) return;
  const more = others.length > 0 ? `${others.length} more cannot be reassigned either; ` : '';
  throw new HttpError(409, 'INVALID_REPLICA_ASSIGNMENT', first, `${more}nothing was moved`);
}

/**
 * Warns about inactive target brokers and shared racks. Neither is an error: the broker may return, and the operator
 * may have chosen the racks deliberately.
 */
export function reassignmentWarnings(
  brokers: ClusterLayout['brokers'],
  reassignments: readonly Reassignment[],
): string[] {
  const notes = brokers
    .filter(({ id, state }) => state !== 'active' && reassignments.some(({ adding }) => adding.includes(id)))
    .map(({ id }) => `broker ${id} is not active: reassignments to it wait until it returns`);
  const [first, ...others] = reassignments.filter(({ target }) => sharesRack(target, brokers));
  if (first === undefined) return notes;
  const which = `${first.topic}-${first.partition}${others.length > 0 ? ` and ${others.length} more` : ''}`;
  return [...notes, `${which} will have two replicas in one rack while another has none`];
}

/** Explains why a partition cannot be reassigned to `target`. Returns undefined if it can. */
export function reassignmentProblem(
  { topic, target }: Pick<Reassignment, 'topic' | 'target'>,
  current: Partition | undefined,
  { brokers, cordoned = [], tiering, minInSync }: ReassignmentRules,
): string | undefined {
  if (current === undefined) return 'there is no such partition';
  if (target.length === 0) return 'it would have no replicas';
  const twice = target.find((id, index) => target.indexOf(id) < index);
  if (twice !== undefined) return `broker ${twice} is named twice`;
  const unknown = target.find((id) => !brokers.includes(id));
  if (unknown !== undefined) return `there is no broker ${unknown}; the cluster has ${brokers.join(', ')}`;
  const isNew = (id: number) => !current.replicas.includes(id) || current.adding.includes(id);
  const closed = target.find((id) => cordoned.includes(id) && isNew(id));
  if (closed !== undefined) return `broker ${closed} is cordoned or being decommissioned, and gets no new replica`;
  const storeless = target.find((id) => lacksStore(tiering, id, topic) && isNew(id));
  if (storeless !== undefined)
    return `broker ${storeless} has no remote.log.storage.url, which a replica of a tiered topic needs`;
  const stay = current.replicas.filter((id) => target.includes(id) || !current.adding.includes(id));
  const members = current.leader < 0 ? current.elr : current.isr;
  const wanted = Math.min(minInSync.get(topic) ?? 1, current.replicas.length - current.adding.length);
  const needed = current.leader < 0 ? members.length : Math.min(members.length, wanted);
  const leaving = members.filter((id) => !stay.includes(id));
  if (members.length - leaving.length >= needed) return undefined;
  return `the ongoing reassignment still needs broker ${leaving.join(', ')}: the other replicas are not in sync`;
}
