/** The part of a partition's state that balance stats and findings need. */
export interface PartitionReplicaState {
  /** -1 if there is no leader. */
  readonly leader: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  readonly adding: readonly number[];
}
