import type { Offset, Timestamp } from '@moldau/core';
import { hasRemoteRecords, type RemotePointer } from '@moldau/metadata';
import type { Manifest } from '../format/manifest.ts';
import { isUnlimited, type RetentionLimits, totalRetention, withRetention } from '../retention-limits.ts';
import type { LeaderContext } from './leader-context.ts';

/** The log start offset that `retention.ms` and `retention.bytes` call for. Only whole segments expire, oldest first. */
export async function retainedFrom(
  { tier, replica }: LeaderContext,
  pointer: RemotePointer,
  loadManifest: () => Promise<Manifest | undefined>,
): Promise<Offset> {
  const settings = tier.settingsOf(replica.partition.topicName);
  const limits = totalRetention(settings);
  if (isUnlimited(limits)) return pointer.startOffset;
  const manifest = hasRemoteRecords(pointer) ? await loadManifest() : undefined;
  const now = tier.host.logs.retentionTime;
  if (manifest !== undefined) {
    // The local copies of uploaded records do not count.
    const localBytes = replica.tiering.bytesFrom(pointer.endOffset);
    const from = remoteRetainedFrom(manifest, pointer.startOffset, localBytes, limits, now);
    if (from < pointer.endOffset) return from;
  }
  const local = await replica.tiering.expiredBelow(withRetention(settings, limits), now, 'total');
  return Math.max(local ?? 0, pointer.endOffset) as Offset;
}

function remoteRetainedFrom(
  manifest: Manifest,
  startOffset: Offset,
  localBytes: number,
  limits: RetentionLimits,
  now: Timestamp,
): Offset {
  let bytes = limits.bytes < 0 ? 0 : manifest.summary(startOffset).bytes + localBytes;
  let from = startOffset;
  for (const segment of manifest.segments(startOffset)) {
    bytes -= segment.bytes;
    const ageMs = now - (segment.maxTimestamp >= 0 ? segment.maxTimestamp : segment.uploadedAt);
    if (!(limits.bytes >= 0 && bytes >= limits.bytes) && !(limits.ms >= 0 && ageMs > limits.ms)) break;
    from = segment.endOffset;
  }
  return from;
}
