import type { QuorumFetchRequest } from './messages.ts';
import type { QuorumState } from './quorum-state.ts';

/** The backoff before a failed request is retried. */
export const RETRY_MS = 50;

/** A fetch acknowledges everything below its offset as flushed, so it must wait for the flush. */
export function canFetch({ log }: QuorumState): boolean {
  return log.flushedOffset === log.endOffset;
}

export function fetchRequest(
  quorum: QuorumState,
  limits: { readonly maxWaitMs: number; readonly maxBytes: number },
): QuorumFetchRequest {
  const { clusterId, nodeId, directoryId, membership } = quorum.settings;
  return {
    type: 'fetch',
    clusterId,
    epoch: quorum.epoch,
    replicaId: nodeId,
    replicaDirectoryId: directoryId,
    fetchOffset: quorum.log.endOffset,
    lastFetchedEpoch: quorum.log.lastEpoch,
    highWatermark: quorum.highWatermark,
    ...limits,
    ...(quorum.ownAddress && { replicaAddress: quorum.ownAddress }),
    ...(membership && { acceptsVoterRecords: membership.acceptsVoterRecords() }),
  };
}
