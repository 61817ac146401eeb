import type {
  BrokerEpoch,
  Configuration,
  DiskSpace,
  FrameMemory,
  Instant,
  NodeId,
  Ports,
  TopicId,
  Uuid,
} from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { Partition, ReplicaLogs } from '@moldau/replication';
import type { Method, messages, Sendable } from '@moldau/rpc';
import type { Lifetime } from './lifetime.ts';

type ControllerResponse = messages.peer.RemoteResponse;

export interface TieringLimits {
  /** The size of the objects into which a segment is split. */
  readonly partBytes: number;
  /** The unit of downloads and checksums. A chunk is larger only if it is a single batch. */
  readonly chunkBytes: number;
  /** How long after a prefix was emptied it is emptied for the last time, because a paused leader may still have uploaded. */
  readonly deleteAgainMs: number;
  /** How often a leader sweeps its partition when nothing has failed. */
  readonly sweepIntervalMs: number;
  /** Lowers the number of downloads that run at once. */
  readonly downloadsMax?: number;
}

export const DEFAULT_LIMITS: TieringLimits = {
  partBytes: 8 << 20,
  chunkBytes: 1 << 20,
  deleteAgainMs: 3_600_000,
  sweepIntervalMs: 86_400_000,
};

/** What tiered storage needs from its broker. */
export interface TieringHost
  extends Pick<
    Ports,
    'clock' | 'timers' | 'random' | 'transport' | 'objectStore' | 'memory' | 'stoppedParts' | 'logger' | 'metrics'
  > {
  /** The pool that chunks are downloaded into. Fresh buffers would cost a full garbage collection every few dozen MB. */
  readonly frames?: FrameMemory | undefined;
  readonly nodeId: NodeId;
  readonly clusterId: Uuid;
  readonly configuration: Configuration;
  readonly image: ClusterImage;
  readonly limits: TieringLimits | undefined;
  readonly logs: Pick<ReplicaLogs, 'tieringOf' | 'retentionTime'>;
  readonly lifecycle: { readonly brokerEpoch: BrokerEpoch; readonly confirmedAt: Instant };
  readonly replicas: {
    partition(topicId: TopicId, partition: number): Partition | undefined;
    reapply(partition: Partition): void;
  };
  readonly controller: {
    call<Request>(
      method: Method<Request, ControllerResponse>,
      request: Sendable<Request>,
      options: { readonly timeoutMs: number },
      done: (error: unknown, response?: ControllerResponse) => void,
    ): { cancel(): void };
  };
  diskSpace(): Promise<DiskSpace | undefined>;
}

const CONTROLLER_TIMEOUT_MS = 5000;

/** Resolves to undefined if no controller has responded. The request may have taken effect even so. */
export function callController<Request>(
  { controller }: Pick<TieringHost, 'controller'>,
  lifetime: Lifetime,
  method: Method<Request, ControllerResponse>,
  request: Sendable<Request>,
): Promise<ControllerResponse | undefined> {
  return lifetime.wait((done) =>
    controller.call(method, request, { timeoutMs: CONTROLLER_TIMEOUT_MS }, (_error, response) => done(response)),
  );
}
