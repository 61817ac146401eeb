import type { CallOptions, ChangeOptions } from './admin-contract.ts';

/** The options of {@link Admin.describeNodes}. */
export interface DescribeNodesOptions extends CallOptions {
  /** Also queries each running node for its version, uptime and disk space. This can take a second. */
  readonly details?: boolean | undefined;
}

/** The nodes of a cluster. */
export interface NodesDescription {
  /** The cluster id. */
  readonly clusterId: string;
  /** The brokers, controllers and decommissioned nodes, sorted by id. */
  readonly nodes: readonly NodeDescription[];
  /** Why a change of the quorum's voters has waited for several seconds, as a sentence, or an empty string. */
  readonly voterChangeWaitsFor: string;
}

/** A broker or controller, as the active controller sees it. */
export interface NodeDescription {
  /** The node id. */
  readonly id: number;
  /** The address of its peer port as `host:port`, or an empty string if that is unknown. */
  readonly peerAddress: string;
  /** The node's `broker.rack`, or an empty string. */
  readonly rack: string;
  /** `broker`, `controller` or both. A decommissioned node has neither. */
  readonly roles: readonly string[];
  /** `leader`, `voter`, `standby` (a controller that does not vote) or `observer`. */
  readonly quorumRole: string;
  /** `active`, `catching-up`, `shutting-down`, `down` or `decommissioned`. */
  readonly state: string;
  /** Whether the node is a broker that has been down for `balancer.node.lost.ms`, outside maintenance. */
  readonly isLost: boolean;
  /** Whether the node runs without the broker role that it had. Its broker is unregistered once it has no replicas. */
  readonly hasDroppedBrokerRole: boolean;
  /** Whether a former directory of the node is rejected, until {@link RecommissionOptions.superseded} admits it. */
  readonly hasSupersededDirectory: boolean;
  /** The number of its replicas that are in an offline log directory. A controller of version 0.2.0 reports 0. */
  readonly offlineReplicas: number;
  /**
   * The number of partitions without a leader of which it was among the last in-sync replicas. A controller of version
   * 0.2.0 reports 0.
   */
  readonly leaderlessPartitions: number;
  /** Changes whenever the node starts. It is an empty string for a controller that is not registered. */
  readonly incarnationId: string;
  /** The number of replicas that are assigned to the node. */
  readonly replicas: number;
  /** The number of partitions that the node leads. */
  readonly leaders: number;
  /** Whether the node gets no new replicas, because of `cordoned.log.dirs` or a decommission. */
  readonly cordoned: boolean;
  /** Whether the node was drained, so that the balancer moves nothing to it. */
  readonly drained: boolean;
  /** Set while the node is being decommissioned. */
  readonly decommission: DecommissionProgress | undefined;
  /** Set while maintenance is requested or granted. */
  readonly maintenance: MaintenanceDescription | undefined;
  /** Whether stopping the node is safe now. This is advice: only a grant keeps other nodes from stopping too. */
  readonly restart: RestartSafety;
  /** The node's version, or an empty string without `details` or a response. */
  readonly version: string;
  /** The time since the node started, or -1 without `details` or a response. */
  readonly uptimeMs: number;
  /** The size of the node's disk, or -1 without `details` or a response. */
  readonly diskTotalBytes: number;
  /** The free space on the node's disk, or -1 without `details` or a response. */
  readonly diskUsableBytes: number;
}

/** A decommission that is under way. */
export interface DecommissionProgress {
  /** What remains to be done, or what prevents it, as a sentence. */
  readonly waitsFor: string;
  /** Whether the decommission cannot finish until an operator acts or a node returns. */
  readonly isBlocked: boolean;
  /** Whether the records that only this node has may be given up. The consent ends if the node returns. */
  readonly dataLossAccepted: boolean;
}

/** A request for maintenance, or a grant. */
export interface MaintenanceDescription {
  /** Whether the node may stop. Otherwise the request waits. */
  readonly granted: boolean;
  /** Whether it ends as soon as the node has restarted and caught up. */
  readonly isForRestart: boolean;
  /** Whether the node has given up every leadership that another node could take. */
  readonly hasHandedOver: boolean;
  /** When the request or grant expires, in milliseconds since 1970. */
  readonly expiresAtMs: number;
}

/** The consequences of stopping a node now. */
export interface RestartSafety {
  /** Why stopping is not safe, as sentences. It is safe if there are none. */
  readonly blockers: readonly string[];
  /** What every restart of the node interrupts, such as a topic with one replica. */
  readonly warnings: readonly string[];
}

/** The options of {@link Admin.recommissionNodes}. */
export interface RecommissionOptions extends CallOptions {
  /** Also admits the directories that were replaced. One of them takes the node's id as soon as no other process has it. */
  readonly superseded?: boolean | undefined;
}

/** The options of {@link Admin.decommissionNodes}. */
export interface DecommissionOptions extends ChangeOptions {
  /** Decommissions all nodes other than the given ones. */
  readonly allExcept?: boolean | undefined;
  /** Gives up the records that only these nodes have. It applies only to those that are down now, until they return. */
  readonly acceptDataLoss?: boolean | undefined;
  /** With `acceptDataLoss`: the `lastCopies` of a preview. The call throws if it would give up any other partition. */
  readonly lastCopies?: readonly string[] | undefined;
}

/** The nodes that a decommission removes. */
export interface DecommissionPlan {
  /** The nodes, without those that are already decommissioned. */
  readonly nodes: readonly LeavingNode[];
  /** The parts of the request that have no effect, as sentences. */
  readonly warnings: readonly string[];
}

/** A node that is to be decommissioned. */
export interface LeavingNode {
  /** The node id. */
  readonly id: number;
  /** Whether the node is down, so that its replicas are copied from others. */
  readonly isDown: boolean;
  /** Whether the node votes in the metadata quorum. */
  readonly isVoter: boolean;
  /** The number of replicas that move to other brokers. */
  readonly replicas: number;
  /** The partitions, such as `orders-3`, that may lose acknowledged records. A consent covers only these. */
  readonly lastCopies: readonly string[];
}

/** The options of {@link Admin.requestMaintenance}. */
export interface MaintenanceOptions extends CallOptions {
  /** How long the request waits, and then how long the grant lasts. Defaults to one hour. */
  readonly durationMs?: number | undefined;
  /** Ends the grant when the node has restarted and caught up. The default duration is then `balancer.node.lost.ms`. */
  readonly forRestart?: boolean | undefined;
}

/** The state of a request for maintenance. */
export interface MaintenanceResult extends RestartSafety {
  /** Whether the node may stop. Otherwise the request waits until there are no blockers. */
  readonly granted: boolean;
}
