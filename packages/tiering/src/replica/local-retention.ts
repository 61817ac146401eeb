import { isUnlimited, localRetention, withRetention } from '../retention-limits.ts';
import type { Tier } from '../tier.ts';
import { continuesRemote, type TieredPartition } from './tiered-partition.ts';

/** Deletes the segments of one replica that `local.retention.*` allows, but only those that the store has (TS1). */
export async function applyLocalRetention(tier: Tier, replica: TieredPartition): Promise<void> {
  const { partition, log, tiering } = replica;
  const settings = tier.settingsOf(partition.topicName);
  const limits = localRetention(settings);
  if (isUnlimited(limits)) return;
  const now = tier.host.logs.retentionTime;
  const expiredBelow = await tiering.expiredBelow(withRetention(settings, limits), now, 'local');
  if (expiredBelow === undefined || !tier.marker.isVerified) return;
  const { pointer } = replica;
  const remoteEnd = pointer?.endOffset ?? 0;
  // An idle partition would otherwise keep its active segment until that is uploaded by time.
  const isAllDue = expiredBelow === tiering.segments.at(-1)?.nextOffset;
  const awaitsUpload = remoteEnd < expiredBelow && !settings['remote.log.copy.disable'];
  // Closing a segment also flushes it.
  if (isAllDue && (awaitsUpload || log.flushedOffset < expiredBelow)) tiering.roll();
  // A log that differs from the store must keep its epochs, by which the leader finds where it diverges.
  if (!continuesRemote(log, pointer)) return;
  // A power cut would leave a log that starts beyond its flushed records without their producers (TS5).
  const limit = Math.min(expiredBelow, remoteEnd, log.highWatermark, log.flushedOffset);
  const last = tiering.segments.findLast(({ nextOffset, bytes }) => nextOffset <= limit && bytes > 0);
  if (last !== undefined) log.raiseStartOffset(last.nextOffset);
}
