import { pushAll, totalLength } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { ClusterEvent, ClusterEvents } from '../shapes/events.ts';
import type { Decision } from './decision.ts';
import type { DecisionLog } from './decision-log.ts';
import { describeDecisions } from './describe-decisions.ts';

/** One request scans at most this much. The response's `next` continues from there. */
const OFFSETS_MAX = 400_000;
const DECISIONS_MAX = 20_000;

export interface EventsWanted {
  /** By default, the list starts with the newest event. */
  readonly before?: number | undefined;
  readonly limit: number;
  readonly mayDescribe: (topic: string) => boolean;
}

/** A page of `GET events`. */
export async function listEvents(
  log: DecisionLog,
  image: Pick<ClusterImage, 'topics' | 'endOffset'>,
  { before = Number.POSITIVE_INFINITY, limit, mayDescribe }: EventsWanted,
): Promise<ClusterEvents> {
  const end = Math.min(before, image.endOffset);
  let decisions: Decision[] = [];
  let groups: ClusterEvent[][] = [];
  for await (const part of log.backwards(end)) {
    if (part.decisions.length > 0) {
      decisions = decisions.concat(part.decisions);
      groups = await describeDecisions(log.slicer, decisions, image, mayDescribe);
    }
    // Ignore the oldest group, because it may continue in the next chunk.
    if (totalLength(groups.slice(0, -1)) >= limit) return page(groups, limit);
    const isEnough = end - part.from >= OFFSETS_MAX || decisions.length >= DECISIONS_MAX;
    if (isEnough && part.from > log.startOffset) return page(groups, limit, part.from);
  }
  return page(groups, limit);
}

/** Ends a page between two groups of events, so that the next page repeats none. A page has at least one group. */
function page(groups: readonly ClusterEvent[][], limit: number, next: number | null = null): ClusterEvents {
  const events: ClusterEvent[] = [];
  for (const together of groups) {
    if (events.length > 0 && events.length + together.length > limit) return { events, next: events.at(-1)!.offset };
    pushAll(events, together);
  }
  return { events, next };
}
