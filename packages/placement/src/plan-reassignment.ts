import { balanceLeaders } from './balance-leaders.ts';
import { evenOut } from './even-out.ts';
import { PlacementError } from './placement-error.ts';
import { lowest, type PlacedPartition, type PlacementBroker, ReplicaPlacement } from './replica-placement.ts';

/** A partition as the cluster has it: `replicas` are all that hold it, those of a move under way too. */
export interface CurrentPartition {
  readonly topic: string;
  readonly partition: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  readonly adding: readonly number[];
  readonly removing: readonly number[];
}

export interface Goal {
  /** Only these may change; all partitions count for how full brokers are. */
  readonly scope: (partition: CurrentPartition) => boolean;
  /** Brokers that shall hold nothing of the scope. */
  readonly leave: (broker: number) => boolean;
  /** Left out: as many replicas as each partition has. */
  readonly replicationFactor?: number | undefined;
  /** Move more than must be moved, until brokers are equally full. */
  readonly even: boolean;
}

/** Who shall hold a partition, and what that means for the brokers. */
export interface Reassignment {
  readonly topic: string;
  readonly partition: number;
  /** The preferred leader first. */
  readonly target: readonly number[];
  readonly adding: readonly number[];
  readonly removing: readonly number[];
}

/**
 * The moves that reach a goal with as little copying as possible. Partitions already on their way there are among them.
 * Throws a PlacementError when too few brokers could take the replicas.
 */
export function planReassignment(
  partitions: readonly CurrentPartition[],
  brokers: readonly PlacementBroker[],
  goal: Goal,
): Reassignment[] {
  const placed = new Map<PlacedPartition, CurrentPartition>(
    partitions.map((held) => [{ topic: held.topic, partition: held.partition, replicas: targetOf(held) }, held]),
  );
  const placement = new ReplicaPlacement(brokers, placed.keys());
  const scope = new Set([...placed].filter(([, held]) => goal.scope(held)).map(([partition]) => partition));
  for (const partition of scope) {
    for (const id of partition.replicas.filter(goal.leave)) vacate(placement, partition, id, goal);
    if (goal.replicationFactor !== undefined)
      resize(placement, partition, placed.get(partition)!, goal.replicationFactor);
  }
  const isNew = (partition: PlacedPartition, id: number) => !placed.get(partition)!.replicas.includes(id);
  evenOut(placement, (partition, from) => scope.has(partition) && isNew(partition, from));
  if (goal.even) {
    for (const partition of scope) separateRacks(placement, partition);
    evenOut(placement, (partition) => scope.has(partition));
  }
  const leadsAnew = (partition: PlacedPartition) =>
    goal.even || goal.replicationFactor !== undefined || partition.replicas[0] !== targetOf(placed.get(partition)!)[0];
  balanceLeaders(placed.keys(), (partition) => scope.has(partition) && leadsAnew(partition));
  return [...scope].flatMap((partition) => reassignmentTo(partition.replicas, placed.get(partition)!) ?? []);
}

/** Undefined when the partition already is as it shall be. */
export function reassignmentTo(target: readonly number[], held: CurrentPartition): Reassignment | undefined {
  const former = held.replicas.filter((id) => !held.adding.includes(id));
  const adding = target.filter((id) => !former.includes(id));
  const removing = former.filter((id) => !target.includes(id));
  const isThere = adding.length + removing.length === 0 && target.every((id, index) => held.replicas[index] === id);
  return isThere ? undefined : { topic: held.topic, partition: held.partition, target, adding, removing };
}

/** Where a move under way leads, if there is one. */
function targetOf({ replicas, removing }: CurrentPartition): number[] {
  return replicas.filter((id) => !removing.includes(id));
}

function vacate(placement: ReplicaPlacement, partition: PlacedPartition, id: number, goal: Goal): void {
  const surplus = partition.replicas.length > (goal.replicationFactor ?? Number.POSITIVE_INFINITY);
  if (surplus) placement.drop(partition, id);
  else placement.replace(partition, id, placement.bestTaker(partition, id) ?? nobodyTakes(placement, partition));
}

/** Replicas that share a rack go where they share it with fewer. */
function separateRacks(placement: ReplicaPlacement, partition: PlacedPartition): void {
  for (const id of partition.replicas) {
    const to = placement.neighbours(partition, id) > 0 ? placement.bestTaker(partition, id) : undefined;
    if (to !== undefined && placement.neighbours(partition, to, id) < placement.neighbours(partition, id))
      placement.replace(partition, id, to);
  }
}

function resize(placement: ReplicaPlacement, partition: PlacedPartition, held: CurrentPartition, factor: number): void {
  while (partition.replicas.length < factor)
    placement.add(partition, placement.bestTaker(partition) ?? nobodyTakes(placement, partition, factor));
  while (partition.replicas.length > factor) {
    const dispensable = (id: number) => [
      held.isr.includes(id) ? 1 : 0,
      -placement.neighbours(partition, id),
      id === partition.replicas[0] ? 1 : 0,
      -placement.load(id),
    ];
    placement.drop(partition, lowest(partition.replicas, dispensable)!);
  }
}

function nobodyTakes(
  placement: ReplicaPlacement,
  { topic, partition, replicas }: PlacedPartition,
  factor = replicas.length,
): never {
  const takers = placement.takers().sort((one, other) => one - other);
  const who = takers.length === 0 ? 'no broker' : `only ${takers.length} (${takers.join(', ')})`;
  const what = `${topic}-${partition} needs ${factor} replicas and ${who} may take them`;
  throw new PlacementError(what);
}
