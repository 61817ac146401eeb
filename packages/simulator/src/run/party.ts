/** The time at which all faults are repaired. */
export const FAULTS_END = 60_000;

/** The clients of one workload, with their checks. A run takes all its parties through the same phases. */
export interface Party {
  /** A check that has compared nothing makes the run's outcome `unknown`. */
  readonly checks?: readonly { readonly name: string; readonly compared: number }[];
  /** How much longer than others it may need to finish after the faults. */
  readonly settlingMs?: number;
  /** While it is false, the clients keep running for some time after the faults. */
  readonly provesEnough?: boolean;
  /** After `stop`: describes what is unfinished, or is undefined. */
  readonly waitsFor?: string | undefined;
  /** After `readAll`: whether the final reads have finished. Throws if they contradict the history. */
  readonly allRead?: boolean;
  /** The topics whose records it has checked by the end of a clean run. */
  readonly checkedTopics?: readonly string[];
  start(): void;
  /** Called when all faults have been repaired. */
  endFaults?(): void;
  stop?(): void;
  /** Starts the final reads, once no party waits for anything. */
  readAll?(): void;
  /** Runs checks that need another cluster, after the final reads. */
  finish?(): Promise<void>;
}
