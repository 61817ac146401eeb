import { lowest, type PlacedPartition, type ReplicaPlacement } from './replica-placement.ts';

interface Step {
  readonly partition: PlacedPartition;
  readonly from: number;
  readonly to: number;
}

/**
 * Moves replicas from fuller brokers to emptier ones until no two differ by more than one, or racks forbid the rest. Each
 * step is one that any even placement needs, so none is in vain.
 */
export function evenOut(
  placement: ReplicaPlacement,
  mayMove: (partition: PlacedPartition, from: number) => boolean,
): void {
  for (let step = nextStep(placement, mayMove); step !== undefined; step = nextStep(placement, mayMove))
    placement.replace(step.partition, step.from, step.to);
}

function nextStep(placement: ReplicaPlacement, mayMove: Parameters<typeof evenOut>[1]): Step | undefined {
  const takers = placement.takers();
  for (const from of takers.toReversed())
    for (const to of takers) {
      if (placement.load(from) - placement.load(to) < 2) break;
      const movable = [...placement.held(from)].filter(
        (partition) =>
          !partition.replicas.includes(to) &&
          mayMove(partition, from) &&
          placement.neighbours(partition, to, from) <= placement.neighbours(partition, from),
      );
      // What brings the replicas of its topic apart, too, goes first.
      const partition = lowest(movable, ({ topic }) => [
        placement.topicLoad(to, topic) - placement.topicLoad(from, topic),
      ]);
      if (partition !== undefined) return { partition, from, to };
    }
  return undefined;
}
