import { GAPS_ACCEPTED, type PartitionRegistration } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';

/** Combines the metadata of a partition with the report of its leader, if there is one. */
export function partitionStatus(
  { partition, leader, mirror }: PartitionRegistration,
  isPromoted: boolean,
  report: messages.peer.MirrorLeaderReport | undefined,
): messages.client.MirrorPartitionStatus {
  const { startOffset = -1, highWatermark: endOffset = -1, sourceEndOffset = -1, lagMs = -1 } = report ?? {};
  // A partition without mirror state was added after the promotion, so none of its records is a copy.
  const promotedOffset = isPromoted ? Math.max(mirror?.promotedOffset ?? 0, report?.promotedOffset ?? -1) : -1;
  const beyond = (offset: number) => (offset < 0 || sourceEndOffset < 0 ? -1 : Math.max(0, sourceEndOffset - offset));
  const failure = report === undefined ? 'no leader reports on the partition' : report.message;
  return {
    partition,
    leader,
    startOffset,
    endOffset,
    sourceEndOffset,
    promotedOffset,
    lagRecords: isPromoted ? -1 : beyond(endOffset),
    lagMs: isPromoted ? -1 : lagMs,
    syncedAt: mirror === undefined || mirror.syncedAt === GAPS_ACCEPTED ? -1 : mirror.syncedAt,
    lateRecords: beyond(promotedOffset),
    fault: mirror?.fault?.reason ?? report?.fault ?? '',
    message: isPromoted ? '' : (mirror?.fault?.message ?? failure),
    isThrottled: report?.isThrottled ?? false,
    openTransactions: isPromoted ? 0 : (report?.openTransactions ?? -1),
  };
}
