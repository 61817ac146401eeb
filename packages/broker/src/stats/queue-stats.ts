import { type GroupSurvey, RecordState } from '@moldau/coordinator';
import { byTopic } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import type { ClusterOffsets } from './leader-offsets.ts';
import type { OffsetAges } from './offset-ages.ts';
import { UNKNOWN } from './topic-progress.ts';

type Progress = messages.client.QueueProgress;

/** Returns a share group's stored progress in the partitions that still exist. `now` is wall-clock time. */
export function storedProgress(
  survey: GroupSurvey,
  image: ClusterImage,
  groupId: string,
  now: number,
  suspectThreshold = Number.POSITIVE_INFINITY,
): Progress[] {
  return survey.shareStates(groupId).flatMap(({ topicId, partition, stateId, startOffset, endOffset, ranges }) => {
    const topic = image.topics.get(topicId)?.name;
    if (topic === undefined) return [];
    const counts = { available: 0, acquired: 0, delayed: 0, archiving: 0, suspects: 0 };
    const progress = { topic, partition, stateId, startOffset, endOffset, ...counts };
    for (const { firstOffset, lastOffset, state, dueTime, lostDeliveries } of ranges) {
      const records = lastOffset - firstOffset + 1;
      if (state === RecordState.ACQUIRED) progress.acquired += records;
      else if (state === RecordState.ARCHIVING) progress.archiving += records;
      else if (dueTime > now) progress.delayed += records;
      else {
        progress.available += records;
        if (lostDeliveries >= suspectThreshold) progress.suspects += records;
      }
    }
    return progress;
  });
}

/** Sums a share group's progress by topic. */
export function queueStats(
  groupId: string,
  stored: readonly Progress[],
  { offsets, ages }: { readonly offsets: ClusterOffsets; readonly ages: OffsetAges },
): messages.peer.QueueTopicFigures[] {
  return byTopic(stored).map(([name, partitions]) => {
    const sums = { name, lag: UNKNOWN, ready: 0, acquired: 0, delayed: 0, archiving: 0, oldestAgeMs: 0 };
    for (const { partition, startOffset, endOffset, available, acquired, delayed, archiving } of partitions) {
      sums.acquired += acquired;
      sums.delayed += delayed;
      sums.archiving += archiving;
      const highWatermark = offsets.get(name)?.highWatermarks[partition] ?? UNKNOWN;
      const logStartOffset = offsets.get(name)?.logStartOffsets[partition] ?? 0;
      const ageMs = ages.observe(
        `${name}-${partition} ${groupId}`,
        Math.max(startOffset, logStartOffset),
        highWatermark,
      );
      sums.oldestAgeMs = Math.max(sums.oldestAgeMs, ageMs);
      if (highWatermark === UNKNOWN) continue;
      const ready = Math.max(highWatermark - Math.max(endOffset, logStartOffset), 0) + available;
      sums.ready += ready;
      sums.lag = Math.max(sums.lag, 0) + ready + acquired + delayed + archiving;
    }
    return sums;
  });
}
