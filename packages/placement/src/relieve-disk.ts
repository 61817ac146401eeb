import type { PlacedPartition, ReplicaPlacement } from './replica-placement.ts';
import type { Steps } from './steps.ts';

/**
 * Moves one replica off a broker that has `excessBytes` too many, and returns its partition. It takes the smallest
 * replica that removes the excess, or else the largest. Returns undefined if no other broker can take any.
 */
export function* relieveDisk<Partition extends PlacedPartition>(
  placement: ReplicaPlacement<Partition>,
  from: number,
  excessBytes: number,
  mayMove: (partition: Partition) => boolean,
): Steps<Partition | undefined> {
  const others = placement.eligibleBrokers();
  let best: Partition | undefined;
  for (const partition of placement.held(from)) {
    yield 1;
    const [bytes, bestBytes] = [partition.bytes ?? 0, best?.bytes ?? 0];
    const isBetter = bestBytes < excessBytes ? bytes > bestBytes : bytes >= excessBytes && bytes < bestBytes;
    if (!isBetter || !mayMove(partition)) continue;
    yield others.length;
    if (others.some((to) => placement.mayTake(to, partition, from))) best = partition;
  }
  if (best === undefined) return undefined;
  const takers = others.filter((to) => placement.mayTake(to, best, from));
  placement.replace(best, from, placement.bestBroker(best, from, takers)!);
  return best;
}
