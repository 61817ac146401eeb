import type { FileRegion, Offset } from '@moldau/core';
import type { LogSegment } from '../segment/log-segment.ts';
import type { OpenFile } from '../segment/open-files.ts';
import { SegmentRegion } from '../segment/segment-region.ts';
import type { SoundRun, SoundRuns } from '../segment/sound-runs.ts';
import type { LogRead } from './log-read.ts';

/** What is read from. */
export interface ReadableLog {
  readonly segments: readonly LogSegment[];
  readonly writtenOffset: Offset;
  read(from: Offset, upTo: Offset, bytesMax: number, atLeastOne: boolean): LogRead;
}

interface Limits {
  readonly upTo: Offset;
  readonly bytesMax: number;
  readonly atLeastOne: boolean;
}

/** Runs that are worth a region. `isFull`: more would follow if there were room. */
interface Choice {
  readonly runs: readonly SoundRun[];
  readonly isFull: boolean;
}

/**
 * What `log.read` answers, with a region in the place of all whole runs. The batches before the first run and behind the last
 * come from the cache. An answer that is full ends with a run, so that the next begins with one.
 */
export function readParts(log: ReadableLog, from: Offset, limits: Limits): LogRead<Buffer | FileRegion> {
  const { upTo, bytesMax, atLeastOne } = limits;
  const fromCache = () => log.read(from, upTo, bytesMax, atLeastOne);
  const file = segmentAt(log.segments, from)?.file;
  // Behind that the file may still be as it was before a truncation.
  const written = { ...limits, upTo: Math.min(upTo, log.writtenOffset) as Offset };
  const first = file && choose(file.sound, from, written);
  if (file === undefined || first === undefined) return fromCache();
  const start = first.runs[0]!.from;
  const head = log.read(from, start, bytesMax, atLeastOne);
  if (head.kind !== 'served') return head;
  // The room or the cache ends before; or the run begins in a gap that compaction left, and no batch ends there.
  if (head.next < start) return fromCache();
  const room = { upTo: written.upTo, bytesMax: bytesMax - head.bytes, atLeastOne: false };
  const chosen = head.bytes === 0 ? first : choose(file.sound, start, room);
  const body = chosen && partsOf(log, file, chosen.runs);
  if (chosen === undefined || body === undefined) return fromCache();
  const { next } = chosen.runs.at(-1)!;
  const batches = [...head.batches, ...body];
  const bytes = batches.reduce((sum, { length }) => sum + length, 0);
  const tail = chosen.isFull ? undefined : log.read(next, upTo, bytesMax - bytes, false);
  if (tail?.kind !== 'served') return { kind: 'served', batches, bytes, next };
  return { kind: 'served', batches: [...batches, ...tail.batches], bytes: bytes + tail.bytes, next: tail.next };
}

/** The newest first: most readers are near the end. */
function segmentAt(segments: readonly LogSegment[], offset: Offset): LogSegment | undefined {
  let index = segments.length;
  while (index > 0 && segments[index - 1]!.nextOffset > offset) index--;
  return segments[index];
}

function choose(sound: SoundRuns, from: Offset, { upTo, bytesMax, atLeastOne }: Limits): Choice | undefined {
  const { regionBytesMin, runBytes } = sound.pool;
  if (regionBytesMin === undefined) return undefined;
  const runs: SoundRun[] = [];
  let bytes = 0;
  let isFull = false;
  for (const run of sound.following(from)) {
    if (run.next > upTo) break;
    const size = run.end - run.position;
    const isFirstBatch = bytes === 0 && run.from === from && size > runBytes!;
    isFull = bytes + size > bytesMax && !(atLeastOne && isFirstBatch);
    if (isFull) break;
    runs.push(run);
    bytes += size;
  }
  return bytes < regionBytesMin ? undefined : { runs, isFull };
}

/** Undefined: the runs have to be read and checked, for their file is closed or a page has left the page cache. */
function partsOf(log: ReadableLog, file: OpenFile, runs: readonly SoundRun[]): (Buffer | FileRegion)[] | undefined {
  const { handle, sound } = file;
  if (handle === undefined) return undefined;
  sound.pool.isInUse = true;
  const [{ position, from }, { end, next }] = [runs[0]!, runs.at(-1)!];
  if (handle.pages === undefined) {
    // The region will be read and checked, which costs more than what the cache has.
    const cached = log.read(from, next, end - position, false);
    if (cached.kind === 'served' && cached.next === next) return cached.batches;
  } else if (!handle.pages.has(position, end - position)) {
    sound.forgetAbsent(handle, position, end);
    return undefined;
  }
  return [new SegmentRegion(file, handle, runs)];
}
