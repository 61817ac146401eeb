/** An event from the metadata log, with readable text. */
export interface ClusterEvent {
  /** The offset in the metadata log. A merged event has the offset of its first record. */
  readonly offset: number;
  /** Milliseconds since 1970, by the clock of the controller. */
  readonly time: number;
  readonly kind: 'controller' | 'broker' | 'topic' | 'leader' | 'in-sync' | 'replicas' | 'settings';
  readonly text: string;
  readonly topic?: string;
  readonly partition?: number;
  readonly broker?: number;
}

/** Newest first. Pass `next` as `before` to get older events. It is null at the start of the log. */
export interface ClusterEvents {
  readonly events: readonly ClusterEvent[];
  readonly next: number | null;
}
