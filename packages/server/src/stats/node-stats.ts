import type { Broker } from '@moldau/broker';
import type { DiskSpace, NodeId, StoppedPart } from '@moldau/core';
import type { QuorumReplica } from '@moldau/raft';
import type { messages } from '@moldau/rpc';

const UNKNOWN = -1;

const NO_PROCESS_STATS = {
  version: '',
  uptimeMs: UNKNOWN,
  cpuMs: UNKNOWN,
  memoryBytes: UNKNOWN,
  loopDelayP99Micros: UNKNOWN,
  flushP99Micros: UNKNOWN,
  produceP99Micros: UNKNOWN,
  connections: UNKNOWN,
  certificateEndMs: 0,
};

/** Stats of the process that runs a node. All numbers are integers. */
export type ProcessStats = Readonly<typeof NO_PROCESS_STATS>;

export interface StatsSource {
  readonly nodeId: NodeId;
  readonly broker: Broker | undefined;
  readonly quorum: Pick<QuorumReplica, 'status'>;
  readonly processStats?: () => ProcessStats;
}

/** Returns the stats of this node. */
export function nodeStats(
  { nodeId, broker, quorum, processStats }: StatsSource,
  topics: readonly string[],
  disk: DiskSpace | undefined,
  stoppedParts: StoppedPart[],
): messages.peer.NodeFigures {
  const { bytesIn = 0, bytesOut = 0, recordsIn = 0, recordsOut = 0 } = broker?.traffic ?? {};
  return {
    nodeId,
    ...(processStats?.() ?? NO_PROCESS_STATS),
    bytesIn,
    bytesOut,
    recordsIn,
    recordsOut,
    // Some network file systems report exabytes, but the message carries only 53 bits.
    diskTotalBytes: Math.min(disk?.total ?? UNKNOWN, Number.MAX_SAFE_INTEGER),
    diskUsableBytes: Math.min(disk?.usable ?? UNKNOWN, Number.MAX_SAFE_INTEGER),
    flushRunningMs: Math.round(broker?.replicas.stallTimes().flushRunningMs ?? 0),
    quorumRole: quorum.status().role,
    topics: topics.flatMap((name) => broker?.stats.topicStats(name) ?? []),
    stoppedParts,
  };
}
