import type { PlacedPartition, ReplicaPlacement } from './replica-placement.ts';

/** Moves replicas that share a rack to racks with fewer replicas of the partition. Returns whether it moved any. */
export function separateRacks<Partition extends PlacedPartition>(
  placement: ReplicaPlacement<Partition>,
  partition: Partition,
): boolean {
  let hasMoved = false;
  for (const id of partition.replicas) {
    const to = placement.rackPeers(partition, id) > 0 ? placement.bestBroker(partition, id) : undefined;
    if (to === undefined || placement.rackPeers(partition, to, id) >= placement.rackPeers(partition, id)) continue;
    placement.replace(partition, id, to);
    hasMoved = true;
  }
  return hasMoved;
}
