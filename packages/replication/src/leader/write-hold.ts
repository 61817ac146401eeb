/** What a partition and its appends need of a running handover. */
export interface WriteHold {
  /** Whether an append with acks=1 must wait for the high watermark. */
  readonly guardsAcknowledgments: boolean;
  /** Queues `append` and returns true, unless writes may continue. */
  hold(append: () => void): boolean;
  /** Called when a follower has reported its offsets. */
  partitionChanged(): void;
}
