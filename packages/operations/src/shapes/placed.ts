/** A partition, as far as these figures need it. */
export interface PartitionReplicaState {
  /** -1: none. */
  readonly leader: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  readonly adding: readonly number[];
}
