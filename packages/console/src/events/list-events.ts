import { pushAll } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { ClusterEvent, ClusterEvents } from '../shapes/events.ts';
import type { Decision } from './decision.ts';
import type { DecisionLog } from './decision-log.ts';
import { tellDecisions } from './tell-decisions.ts';

/** One answer looks at no more than these; `next` leads on from there. */
const OFFSETS_MAX = 400_000;
const DECISIONS_MAX = 20_000;

export interface EventsWanted {
  /** Left out: from the newest on. */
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
  let told: ClusterEvent[][] = [];
  for await (const part of log.backwards(end)) {
    if (part.decisions.length > 0) {
      decisions = decisions.concat(part.decisions);
      told = await tellDecisions(log.turns, decisions, image, mayDescribe);
    }
    // One more than wanted: the oldest may be told in part only.
    if (told.slice(0, -1).reduce((sum, { length }) => sum + length, 0) >= limit) return page(told, limit);
    const isEnough = end - part.from >= OFFSETS_MAX || decisions.length >= DECISIONS_MAX;
    if (isEnough && part.from > log.startOffset) return page(told, limit, part.from);
  }
  return page(told, limit);
}

/** A page ends between two decisions, so that the next counts none of them again; it has one at least. */
function page(told: readonly ClusterEvent[][], limit: number, next: number | null = null): ClusterEvents {
  const events: ClusterEvent[] = [];
  for (const together of told) {
    if (events.length > 0 && events.length + together.length > limit) return { events, next: events.at(-1)!.offset };
    pushAll(events, together);
  }
  return { events, next };
}
