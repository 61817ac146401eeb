import type { Logger, Offset, Timestamp, TopicConfiguration } from '@moldau/core';
import type { LogSegment } from '../segment/log-segment.ts';
import { dateOf } from './date-of.ts';

export interface RetentionHost {
  loadIndexes(segment: LogSegment): Promise<void>;
  /** Only the time of its records keeps the segment: they say that they are of the future. */
  keptByFuture(segment: LogSegment): void;
}

const KEPT_BY_FUTURE =
  'retention.ms keeps old records: they have a time in the future, and their age counts from there';

/**
 * Where the log should begin by `retention.ms` and `retention.bytes`; undefined to leave it. Whole segments from the
 * oldest on, and nothing at or above the HighWatermark (P26). As in Kafka the age of a segment is that of its newest record, or
 * of its file when no record has a time.
 */
export async function retainedFrom(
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
  if (isFileOld && maxTimestamp > now) host.keptByFuture(segment);
  return isFileOld && maxTimestamp < 0;
}

/** Once. Else nothing would say why the disk fills up. */
export function reportKept(segment: LogSegment, path: string, logger: Logger): void {
  if (segment.isReported) return;
  segment.isReported = true;
  logger.warn(KEPT_BY_FUTURE, { path, offset: segment.baseOffset, newest: dateOf(segment.maxTimestamp) });
}
