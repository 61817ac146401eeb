/** The output of `moldau node list --json`. */
export interface Nodes {
  readonly clusterId: string;
  readonly nodes: readonly NodeRow[];
  /** Why a change of the quorum's voters has waited for several seconds. */
  readonly voterChangeWaitsFor: string | null;
}

export interface NodeRow {
  readonly id: number;
  /** The address of the peer port. */
  readonly address: string | null;
  readonly rack: string | null;
  readonly roles: readonly string[];
  /** Set while the node runs without the broker role that it had, and still has replicas. */
  readonly hasDroppedBrokerRole?: true;
  /** `leader`, `voter`, `standby` or `observer`. */
  readonly quorumRole: string;
  /** `active`, `catching-up`, `shutting-down`, `down` or `decommissioned`. */
  readonly state: string;
  /** The goals in words, such as `decommissioning` or `in maintenance`. */
  readonly goals: readonly string[];
  /** Null if the node did not respond, like `disk`. */
  readonly version: string | null;
  readonly replicas: number;
  readonly leaders: number;
  readonly disk: { readonly totalBytes: number; readonly usableBytes: number; readonly usedPercent: number } | null;
  readonly decommission: {
    readonly waitsFor: string;
    readonly isBlocked: boolean;
    readonly dataLossAccepted: boolean;
  } | null;
  readonly maintenance: {
    readonly granted: boolean;
    readonly isForRestart: boolean;
    readonly expiresAtMs: number;
  } | null;
  readonly restart: {
    readonly isSafe: boolean;
    readonly blockers: readonly string[];
    readonly warnings: readonly string[];
  };
}
