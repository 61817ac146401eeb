/** Too few brokers are eligible for the replicas of a partition. */
export class PlacementError extends Error {
  override readonly name = 'PlacementError';
}
