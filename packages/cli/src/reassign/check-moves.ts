import type { Cluster, ClusterDescription } from '@moldau/client';
import { CommandFailure } from '../command-failure.ts';
import { sharesRack } from '../shared-rack.ts';
import type { Move } from './plan-reassignment.ts';

type Partition = ClusterDescription['topics'][number]['partitions'][number];

/** What a plan is judged by: the brokers there are, and how many replicas a topic needs in sync. */
export interface MoveRules {
  readonly brokers: readonly number[];
  readonly minInSync: ReadonlyMap<string, number>;
}

/** Throws a CommandFailure for moves that the controller would refuse, before any begins: half a plan is no plan. */
export async function checkMoves(cluster: Cluster, moves: readonly Move[]): Promise<void> {
  const names = [...new Set(moves.map(({ topic }) => topic))];
  if (names.length === 0) return;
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
    const fault = faultOf(move, partitions.get(name), rules);
    return fault === undefined ? [] : [`${name}: ${fault}`];
  });
  if (faults.length === 0) {
    noteAsleep(brokers, moves);
    return noteSharedRacks(brokers, moves);
  }
  const more = faults.length > 1 ? `; ${faults.length - 1} more cannot be moved either` : '';
  throw new CommandFailure('refused', `${faults[0]}${more}; nothing was moved`);
}

/** Allowed, for a broker may come back; but until then the move does not end. */
function noteAsleep(brokers: ClusterDescription['brokers'], moves: readonly Move[]): void {
  const asleep = brokers.filter(
    ({ id, state }) => state !== 'active' && moves.some(({ adding }) => adding.includes(id)),
  );
  for (const { id } of asleep) process.stderr.write(`broker ${id} does not run: what moves to it waits for it\n`);
}

/** Allowed, for whoever names the brokers may know better. */
function noteSharedRacks(brokers: ClusterDescription['brokers'], moves: readonly Move[]): void {
  const [first, ...others] = moves.filter(({ target }) => sharesRack(target, brokers));
  if (first === undefined) return;
  const which = `${first.topic}-${first.partition}${others.length > 0 ? ` and ${others.length} more` : ''}`;
  process.stderr.write(`${which} will have two replicas in one rack while another has none\n`);
}

/** Why a partition cannot be moved so; undefined when it can. */
export function faultOf(
  { topic, target }: Pick<Move, 'topic' | 'target'>,
  held: Pick<Partition, 'leader' | 'replicas' | 'isr' | 'elr' | 'adding'> | undefined,
  { brokers, minInSync }: MoveRules,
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
