import { balanceLeaders } from './balance-leaders.ts';
import { evenOut } from './even-out.ts';
import { PlacementError } from './placement-error.ts';
import { lowest, type PlacedPartition, type PlacementBroker, ReplicaPlacement } from './replica-placement.ts';
import { separateRacks } from './separate-racks.ts';
import { runSteps } from './steps.ts';

/** A partition's current state. `replicas` includes those that an ongoing reassignment is adding or removing. */
export interface CurrentPartition {
  readonly topic: string;
  readonly partition: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  readonly adding: readonly number[];
  readonly removing: readonly number[];
}

export interface Goal {
  /** Selects the partitions that may change. All partitions count toward broker load. */
  readonly scope: (partition: CurrentPartition) => boolean;
  /** Selects the brokers that must end up with no replica of the partitions in scope. */
  readonly leave: (broker: number) => boolean;
  /** By default, each partition keeps its number of replicas. */
  readonly replicationFactor?: number | undefined;
  /** Whether to move additional replicas until all brokers have the same load. */
  readonly even: boolean;
  /** Whether an eligible broker lacks the object store that the topic needs. */
  readonly lacksStore?: (broker: number, topic: string) => boolean;
}

/** A partition's target replicas, and the brokers that gain or lose a replica. */
export interface Reassignment {
  readonly topic: string;
  readonly partition: number;
  /** The preferred leader first. */
  readonly target: readonly number[];
  readonly adding: readonly number[];
  readonly removing: readonly number[];
}

/**
 * Plans the reassignments that reach a goal with as little copying as possible. Ongoing reassignments that already
 * serve the goal are part of the result. Throws a PlacementError if too few brokers are eligible.
 */
export function planReassignment(
  partitions: readonly CurrentPartition[],
  brokers: readonly PlacementBroker[],
  goal: Goal,
): Reassignment[] {
  const placed = new Map<PlacedPartition, CurrentPartition>(
    partitions.map((current) => [
      { topic: current.topic, partition: current.partition, replicas: targetOf(current) },
      current,
    ]),
  );
  const placement = new ReplicaPlacement(brokers, placed.keys(), {
    canHost: (id, { topic }) => !goal.lacksStore?.(id, topic),
    isLastResort: () => false,
  });
  const scope = new Set([...placed].filter(([, current]) => goal.scope(current)).map(([partition]) => partition));
  for (const partition of scope) {
    for (const id of partition.replicas.filter(goal.leave)) vacate(placement, partition, id, goal);
    if (goal.replicationFactor !== undefined)
      resize(placement, partition, placed.get(partition)!, goal.replicationFactor, goal);
  }
  const isNew = (partition: PlacedPartition, id: number) => !placed.get(partition)!.replicas.includes(id);
  runSteps(evenOut(placement, { mayMove: (partition, from) => scope.has(partition) && isNew(partition, from) }));
  if (goal.even) {
    for (const partition of scope) separateRacks(placement, partition);
    runSteps(evenOut(placement, { mayMove: (partition) => scope.has(partition) }));
  }
  const mayChangeLeader = (partition: PlacedPartition) =>
    goal.even || goal.replicationFactor !== undefined || partition.replicas[0] !== targetOf(placed.get(partition)!)[0];
  runSteps(balanceLeaders(placed.keys(), (partition) => scope.has(partition) && mayChangeLeader(partition)));
  return [...scope].flatMap((partition) => reassignmentTo(partition.replicas, placed.get(partition)!) ?? []);
}

/** Returns the reassignment to `target`, or undefined if the partition already has exactly these replicas. */
export function reassignmentTo(target: readonly number[], current: CurrentPartition): Reassignment | undefined {
  const original = current.replicas.filter((id) => !current.adding.includes(id));
  const adding = target.filter((id) => !original.includes(id));
  const removing = original.filter((id) => !target.includes(id));
  const isThere = adding.length + removing.length === 0 && target.every((id, index) => current.replicas[index] === id);
  return isThere ? undefined : { topic: current.topic, partition: current.partition, target, adding, removing };
}

/** Returns the replicas that remain once an ongoing reassignment completes. */
function targetOf({ replicas, removing }: CurrentPartition): number[] {
  return replicas.filter((id) => !removing.includes(id));
}

function vacate(placement: ReplicaPlacement, partition: PlacedPartition, id: number, goal: Goal): void {
  const surplus = partition.replicas.length > (goal.replicationFactor ?? Number.POSITIVE_INFINITY);
  if (surplus) placement.drop(partition, id);
  else
    placement.replace(
      partition,
      id,
      placement.bestBroker(partition, id) ?? throwTooFewBrokers(placement, partition, goal),
    );
}

function resize(
  placement: ReplicaPlacement,
  partition: PlacedPartition,
  current: CurrentPartition,
  factor: number,
  goal: Goal,
): void {
  while (partition.replicas.length < factor)
    placement.add(partition, placement.bestBroker(partition) ?? throwTooFewBrokers(placement, partition, goal, factor));
  while (partition.replicas.length > factor) {
    const dispensable = (id: number) => [
      current.isr.includes(id) ? 1 : 0,
      -placement.rackPeers(partition, id),
      id === partition.replicas[0] ? 1 : 0,
      -placement.load(id),
    ];
    placement.drop(partition, lowest(partition.replicas, dispensable)!);
  }
}

function throwTooFewBrokers(
  placement: ReplicaPlacement,
  { topic, partition, replicas }: PlacedPartition,
  { lacksStore = () => false }: Goal,
  factor = replicas.length,
): never {
  const all = placement.eligibleBrokers().sort((one, other) => one - other);
  const storeless = all.filter((id) => lacksStore(id, topic) && !replicas.includes(id));
  const eligibleBrokers = all.filter((id) => !storeless.includes(id));
  const who = eligibleBrokers.length === 0 ? 'no broker' : `only these brokers (${eligibleBrokers.join(', ')})`;
  const what = `cannot plan the reassignment: ${topic}-${partition} needs ${factor} replicas and ${who} may take them`;
  const why = `, because the topic is tiered and broker ${storeless.join(', ')} has no remote.log.storage.url`;
  throw new PlacementError(storeless.length === 0 ? what : what + why);
}
