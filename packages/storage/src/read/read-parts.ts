import { type FileRegion, type Offset, releaseAll } from '@moldau/core';
import type { LogSegment } from '../segment/log-segment.ts';
import type { OpenFile } from '../segment/open-files.ts';
import { SegmentRegion } from '../segment/segment-region.ts';
import type { VerifiedRun, VerifiedRuns } from '../segment/verified-runs.ts';
import type { LogRead } from './log-read.ts';

/** The parts of `Log` that `readParts` uses. */
interface WrittenLog {
  readonly segments: readonly LogSegment[];
  readonly segmentsEndOffset: Offset;
}

interface CacheReader {
  read(from: Offset, upTo: Offset, bytesMax: number, atLeastOne: boolean): LogRead;
}

type Served = Extract<LogRead<Buffer | FileRegion>, { readonly kind: 'served' }>;

interface Limits {
  readonly upTo: Offset;
  readonly bytesMax: number;
  readonly atLeastOne: boolean;
}

/**
 * Consecutive runs (ranges of batches with verified checksums) that together are large enough for `sendfile`. `isFull`
 * means that the size limit excluded the next run.
 */
interface Choice {
  readonly runs: readonly VerifiedRun[];
  readonly isFull: boolean;
}

/**
 * Like `cache.read`, but returns whole runs of verified batches as one file region for `sendfile`. Batches before the
 * first run and after the last come from the cache. A full response ends at a run boundary, so that the next fetch
 * starts at one.
 */
export function readParts(
  log: WrittenLog,
  cache: CacheReader,
  from: Offset,
  limits: Limits,
): LogRead<Buffer | FileRegion> {
  const { upTo, bytesMax, atLeastOne } = limits;
  const fromCache = (unused?: Served) => {
    releaseAll(unused?.holds);
    return cache.read(from, upTo, bytesMax, atLeastOne);
  };
  const file = segmentAt(log.segments, from)?.file;
  // Beyond `segmentsEndOffset` the file may still contain truncated batches.
  const written = { upTo: Math.min(upTo, log.segmentsEndOffset) as Offset, bytesMax, atLeastOne };
  const first = file && choose(file.verified, from, written);
  if (file === undefined || first === undefined) return fromCache();
  const start = first.runs[0]!.from;
  const head = cache.read(from, start, bytesMax, atLeastOne);
  if (head.kind !== 'served') return head;
  // The size limit or the cached range ends before the run, or the run starts inside a compaction gap.
  if (head.next < start) return fromCache(head);
  const remaining = { upTo: written.upTo, bytesMax: bytesMax - head.bytes, atLeastOne: false };
  const chosen = head.bytes === 0 ? first : choose(file.verified, start, remaining);
  const body = chosen && partsOf(cache, file, chosen.runs);
  if (chosen === undefined || body === undefined) return fromCache(head);
  const read = joined(head, body);
  const tail = chosen.isFull ? undefined : cache.read(read.next, upTo, bytesMax - read.bytes, false);
  return tail?.kind === 'served' ? joined(read, tail) : read;
}

function joined(first: Served, second: Served): Served {
  if (first.bytes === 0) return second;
  const holds = first.holds && second.holds ? first.holds.concat(second.holds) : (first.holds ?? second.holds);
  const batches = first.batches.concat(second.batches);
  return { kind: 'served', batches, bytes: first.bytes + second.bytes, next: second.next, holds };
}

/** The first segment that ends after `offset`. Searches backward, since most reads are near the log end. */
function segmentAt(segments: readonly LogSegment[], offset: Offset): LogSegment | undefined {
  let index = segments.length;
  while (index > 0 && segments[index - 1]!.nextOffset > offset) index--;
  return segments[index];
}

function choose(verified: VerifiedRuns, from: Offset, { upTo, bytesMax, atLeastOne }: Limits): Choice | undefined {
  const { regionBytesMin, runBytes } = verified.pool;
  if (regionBytesMin === undefined) return undefined;
  const runs: VerifiedRun[] = [];
  let bytes = 0;
  let isFull = false;
  for (const run of verified.following(from)) {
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

/**
 * Returns the runs as a file region or as cached buffers. Returns undefined if they must be read and verified again,
 * because the file is closed or a page has left the page cache.
 */
function partsOf(cache: CacheReader, file: OpenFile, runs: readonly VerifiedRun[]): Served | undefined {
  const { handle, verified } = file;
  if (handle === undefined) return undefined;
  verified.pool.isInUse = true;
  const [{ position, from }, { end, next }] = [runs[0]!, runs.at(-1)!];
  if (handle.pages === undefined) {
    // Without `sendfile` the region would be read and verified again, so prefer the cache.
    const cached = cache.read(from, next, end - position, false);
    if (cached.kind === 'served' && cached.next === next) return cached;
    if (cached.kind === 'served') releaseAll(cached.holds);
  } else if (!handle.pages.has(position, end - position)) {
    verified.forgetEvicted(handle, position, end);
    return undefined;
  }
  return {
    kind: 'served',
    batches: [new SegmentRegion(file, handle, runs)],
    bytes: end - position,
    next,
    holds: undefined,
  };
}
