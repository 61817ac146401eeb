import type { Logger, Offset, Timestamp, TopicConfiguration } from '@moldau/core';
import type { LogSegment } from '../segment/log-segment.ts';
import { formatTimestamp } from './format-timestamp.ts';

export interface RetentionHost {
  loadIndexes(segment: LogSegment): Promise<void>;
  /** Called when a segment is retained only because its records have timestamps in the future. */
  onFutureTimestamp(segment: LogSegment): void;
  /** Whether the records outlive their segment, as in the object store. Such a segment is then as old as its file. */
  readonly isLocalCopy?: boolean;
}

const FUTURE_TIMESTAMP_WARNING = 'retention.ms cannot delete an old segment because it has a timestamp in the future';

/**
 * Returns the new log start offset according to `retention.ms` and `retention.bytes`, or undefined if it stays. Only
 * whole segments are deleted, oldest first, and nothing at or above the high watermark (P26). As in Kafka, a segment is
 * as old as its newest record, or as its file if no record has a timestamp.
 */
export async function retentionStartOffset(
  segments: readonly LogSegment[],
  settings: TopicConfiguration,
  now: Timestamp,
  highWatermark: Offset,
  host: RetentionHost,
): Promise<Offset | undefined> {
  if (!settings['cleanup.policy'].includes('delete')) return undefined;
  const retentionMs = settings['retention.ms'];
  const retentionBytes = settings['retention.bytes'];
  let bytes = segments.reduce((sum, segment) => sum + segment.bytes, 0);
  let from: Offset | undefined;
  for (const segment of segments) {
    if (segment.nextOffset > highWatermark || segment.bytes === 0) break;
    bytes -= segment.bytes;
    const tooMuch = retentionBytes >= 0 && bytes >= retentionBytes;
    if (!tooMuch) {
      if (retentionMs < 0) break;
      if (!(await isTooOld(segment, retentionMs, now, host))) break;
    }
    from = segment.nextOffset;
  }
  return from;
}

async function isTooOld(
  segment: LogSegment,
  retentionMs: number,
  now: Timestamp,
  host: RetentionHost,
): Promise<boolean> {
  if (!segment.timesKnown) await host.loadIndexes(segment);
  const { maxTimestamp } = segment;
  if (maxTimestamp >= 0 && maxTimestamp <= now) return now - maxTimestamp > retentionMs;
  const isFileOld = now - (await segment.file.use((file) => file.modifiedAt())) > retentionMs;
  if (host.isLocalCopy) return isFileOld;
  if (isFileOld && maxTimestamp > now) host.onFutureTimestamp(segment);
  return isFileOld && maxTimestamp < 0;
}

/**
 * Warns, once per segment, that a future timestamp prevents its deletion. The disk could otherwise fill up silently.
 */
export function warnFutureTimestamp(segment: LogSegment, path: string, logger: Logger): void {
  if (segment.isReported) return;
  segment.isReported = true;
  logger.warn(FUTURE_TIMESTAMP_WARNING, {
    path,
    offset: segment.baseOffset,
    newest: formatTimestamp(segment.maxTimestamp),
  });
}
