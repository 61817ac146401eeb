/** A decision of the metadata log, in words. */
export interface ClusterEvent {
  /** In the metadata log; of the first decision, where several are told as one. */
  readonly offset: number;
  /** Milliseconds since 1970, by the clock of the controller. */
  readonly time: number;
  readonly kind: 'controller' | 'broker' | 'topic' | 'leader' | 'in-sync' | 'replicas' | 'settings';
  readonly text: string;
  readonly topic?: string;
  readonly partition?: number;
  readonly broker?: number;
}

/** Newest first. `next`, given as `before`, leads to older ones; null: the log has no more. */
export interface ClusterEvents {
  readonly events: readonly ClusterEvent[];
  readonly next: number | null;
}
