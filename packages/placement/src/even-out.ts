import { lowest, type PlacedPartition, type ReplicaPlacement } from './replica-placement.ts';

interface Step {
  readonly partition: PlacedPartition;
  readonly from: number;
  readonly to: number;
}

/**
 * Moves replicas from fuller brokers to emptier ones until no two brokers differ by more than one replica, or rack
 * constraints prevent further steps. A replica moves only to a broker that has at least two fewer.
 */
export function evenOut(
  placement: ReplicaPlacement,
  mayMove: (partition: PlacedPartition, from: number) => boolean,
): void {
  for (let step = nextStep(placement, mayMove); step !== undefined; step = nextStep(placement, mayMove))
    placement.replace(step.partition, step.from, step.to);
}

function nextStep(placement: ReplicaPlacement, mayMove: Parameters<typeof evenOut>[1]): Step | undefined {
  const eligibleBrokers = placement.eligibleBrokers();
  for (const from of eligibleBrokers.toReversed())
    for (const to of eligibleBrokers) {
      if (placement.load(from) - placement.load(to) < 2) break;
      const movable = [...placement.held(from)].filter(
        (partition) =>
          !partition.replicas.includes(to) &&
          mayMove(partition, from) &&
          placement.rackPeers(partition, to, from) <= placement.rackPeers(partition, from),
      );
      // Prefer the partition whose move also spreads its own topic more evenly.
      const partition = lowest(movable, ({ topic }) => [
        placement.topicLoad(to, topic) - placement.topicLoad(from, topic),
      ]);
      if (partition !== undefined) return { partition, from, to };
    }
  return undefined;
}
