import type { MirrorFault, MirrorTopicState } from '@moldau/metadata';
import type { Bounds } from './partition-pair.ts';

/** What a comparison of the common range leaves out. */
export interface Uncompared {
  readonly notes: readonly string[];
  /** Why the copy does not catch up by itself, or empty. */
  readonly incomplete: string;
}

export function uncompared(
  { start, end, sourceStart, sourceEnd }: Bounds,
  state: MirrorTopicState,
  fault: MirrorFault | undefined,
): Uncompared {
  const notes: string[] = [];
  const note = (from: number, upTo: number, why: string) => {
    if (from < upTo) notes.push(`offsets ${from} to ${upTo - 1} were not compared, because ${why}`);
  };
  note(sourceStart, Math.min(start, end, sourceEnd), 'the log here starts after them');
  note(start, Math.min(sourceStart, end), 'the source has deleted them');
  const why = state === 'promoted' ? 'they were not copied before the promotion' : 'they are not copied yet';
  note(Math.max(end, sourceStart), sourceEnd, why);
  if (fault !== undefined) return { notes, incomplete: `copying has stopped with the fault ${fault.reason}` };
  return { notes, incomplete: state === 'paused' && end < sourceEnd ? 'copying is paused' : '' };
}
