import type { Offset } from '@moldau/core';
import { baseOffset, checkBatch, isControl, nextOffset } from '@moldau/records';
import { loadSnapshot } from '../directory/load-snapshot.ts';
import type { LogDirectory } from '../directory/log-directory.ts';
import type { ReplicaFiles } from '../directory/replica-files.ts';
import { ignoreRetriable } from '../log/is-retriable.ts';
import { type BatchVisitor, scanBatches } from '../segment/scan-batches.ts';
import { type EncodedSnapshot, encodeSnapshot } from './producer-snapshots.ts';
import { ProducerState } from './producer-state.ts';
import { promotionBelow } from './promotion.ts';

/** The parts of `Log` from which its producer state at an earlier offset is rebuilt. */
export interface RebuiltLog {
  readonly directory: LogDirectory;
  readonly files: ReplicaFiles;
  readonly settings: { readonly 'index.interval.bytes': number };
  readonly producers: ProducerState;
  readonly startOffset: Offset;
  readonly gapsBelow: Offset;
  readonly cleaned: { readonly goneTo: Offset };
}

interface StateAt {
  readonly offset: Offset;
  readonly producers: ProducerState;
}

/** A deletion delays the log's writes while it reads. Only a log of an older version lacks a snapshot that is this near. */
const DELETION_SCAN_BYTES_MAX = 64 * 1024 * 1024;

/** False if no offset of the log has a producer that matters. */
export function hasProducerState({ producers }: Pick<RebuiltLog, 'producers'>): boolean {
  return producers.size > 0 || producers.transactions !== undefined;
}

/**
 * The state from which a replay of readable batches reaches `endOffset`: that of the nearest snapshot, brought forward
 * to the log start offset. Call it in a job.
 */
export async function stateBefore(log: RebuiltLog, endOffset: Offset): Promise<StateAt> {
  const { startOffset, gapsBelow } = log;
  const state = await nearestSnapshot(log, endOffset);
  if (state === undefined) return emptyState(log, startOffset);
  // Compaction may have removed the last batches and markers that followed the snapshot.
  if (state.offset < log.cleaned.goneTo && state.producers.transactions?.openCount) return emptyState(log, startOffset);
  if (state.offset < gapsBelow) state.producers.keepOnlyEpochs(state.offset, true);
  if (state.offset >= startOffset) return state;
  const isReplayed = await replaySegments(log, state, startOffset, Number.POSITIVE_INFINITY);
  return isReplayed ? { offset: startOffset, producers: state.producers } : emptyState(log, startOffset);
}

/** The snapshot at `offset`, below which the segments are about to be deleted. Call it in a job. */
export async function startSnapshot(log: RebuiltLog, offset: Offset): Promise<EncodedSnapshot> {
  const rebuild = async () => {
    const state = await nearestSnapshot(log, offset);
    if (state === undefined || state.offset < Math.min(offset, log.gapsBelow)) return undefined;
    return (await replaySegments(log, state, offset, DELETION_SCAN_BYTES_MAX)) ? state.producers : undefined;
  };
  const rebuilt = await rebuild().catch(ignoreRetriable);
  rebuilt?.retain((id) => log.producers.has(id)); // Otherwise each start snapshot would pass expired producers on.
  // The state in memory lacks only the producers that have written several batches since, which the log still has.
  return encodeSnapshot(rebuilt ?? log.producers, offset);
}

/** Returns undefined if the state is not known at any offset up to `endOffset`. */
async function nearestSnapshot(log: RebuiltLog, endOffset: Offset): Promise<StateAt | undefined> {
  const { files, directory } = log;
  await files.saved();
  const firstOffset = files.segments[0]?.baseOffset ?? log.startOffset;
  const unsaved = files.unsavedStartSnapshot;
  for (const offset of files.snapshots.filter((each) => each <= endOffset).reverse()) {
    if (unsaved !== undefined && offset < unsaved.offset) break;
    const snapshot = await loadSnapshot(directory, files.path, offset);
    if (snapshot === undefined) continue;
    if (offset < firstOffset) snapshot.producers.keepOnlyEpochs(firstOffset);
    return continued(log, Math.max(offset, firstOffset) as Offset, snapshot.producers);
  }
  if (unsaved === undefined || unsaved.offset > endOffset)
    return firstOffset === 0 ? emptyState(log, firstOffset) : undefined;
  const producers = ProducerState.decode(unsaved.producers, unsaved.offset)!;
  if (unsaved.recentBatches) producers.mergeOlderBatches(ProducerState.decode(unsaved.recentBatches, unsaved.offset)!);
  return continued(log, unsaved.offset, producers);
}

function emptyState(log: RebuiltLog, offset: Offset): StateAt {
  return continued(log, offset, new ProducerState());
}

function continued(log: RebuiltLog, offset: Offset, producers: ProducerState): StateAt {
  producers.promotion = promotionBelow(log.producers.promotion, offset);
  producers.pendingMarkers = log.producers.pendingMarkers;
  producers.unseenBelow = log.gapsBelow;
  return { offset, producers };
}

/**
 * Replays the batches up to `upTo` from the segment files, because no read serves those below the log start offset.
 * Returns false if they are corrupt, or larger than `bytesMax`.
 */
async function replaySegments(log: RebuiltLog, state: StateAt, upTo: Offset, bytesMax: number): Promise<boolean> {
  const { files, directory } = log;
  const { producers } = state;
  const intervalBytes = log.settings['index.interval.bytes'];
  let next = state.offset;
  let hasArrived = false;
  const visit: BatchVisitor = (batch, at) => {
    if (nextOffset(batch, at) <= state.offset) return true;
    hasArrived = nextOffset(batch, at) > upTo;
    if (hasArrived || baseOffset(batch, at) < next) return false;
    if (isControl(batch, at) && checkBatch(batch, at, batch.length) !== undefined) return false;
    producers.replay(batch, at, log.startOffset);
    next = nextOffset(batch, at);
    producers.settledOffset = next;
    producers.transactions?.committed(next);
    producers.transactions?.takeAborted(next);
    return true;
  };
  let bytes = 0;
  for (const segment of files.segments.filter((each) => each.nextOffset > state.offset && each.baseOffset < upTo)) {
    let from = 0;
    if (segment.baseOffset < state.offset) {
      await files.ensureIndexes(segment, intervalBytes);
      from = await files.locate(segment, state.offset - segment.baseOffset, intervalBytes);
    }
    const to = segment.bytes;
    bytes += to - from;
    if (bytes > bytesMax) return false;
    const end = await segment.file.use((file) => scanBatches(file, { from, to, whole: false }, visit, directory.pause));
    if (end < to) return hasArrived;
  }
  return true;
}
