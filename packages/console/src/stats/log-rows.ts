import type { GlassFrame, ReplicaFrame } from '../shapes/glass.ts';

const SPAN_MIN = 200;
const SPAN_MAX = 5000;

/** A range of offsets. `to` is exclusive. */
export interface Range {
  readonly from: number;
  readonly to: number;
}

/** A part of a log whose records have the same leader epoch, and are all flushed, all written or all in memory. */
export interface Piece extends Range {
  /** -1 if it is older than the epochs that the replica reports. */
  readonly epoch: number;
  readonly stage: 'flushed' | 'written' | 'in-memory';
}

/** Chooses the offsets to draw: the tail of the log, wide enough to include the slowest replica, within limits. */
export function offsetsShown({ nodes }: Pick<GlassFrame, 'nodes'>): Range {
  const replicas = nodes.flatMap(({ replica }) => replica ?? []);
  // bounded: the replicas of one partition
  const end = Math.max(0, ...replicas.map(({ logEndOffset }) => logEndOffset));
  const least = Math.min(
    end,
    // bounded: the replicas of one partition
    ...replicas.map(({ flushedOffset, highWatermark }) => Math.max(flushedOffset, highWatermark)),
  );
  const span = Math.min(SPAN_MAX, Math.max(SPAN_MIN, Math.ceil((end - least) * 1.2)));
  const from = Math.max(0, end - span);
  return { from, to: from + span };
}

/** Splits the part of a log within the range into pieces, in offset order. */
export function piecesOf(replica: ReplicaFrame, range: Range): Piece[] {
  const { epochs, logStartOffset, flushedOffset, writtenOffset, logEndOffset } = replica;
  const [first, last] = [Math.max(range.from, logStartOffset), Math.min(range.to, logEndOffset)];
  const inner = [flushedOffset, writtenOffset, ...epochs.map(({ startOffset }) => startOffset)];
  const starts = [...new Set([first, ...inner])].filter((at) => at >= first && at < last).sort((a, b) => a - b);
  return starts.map((from, index) => ({
    from,
    to: starts[index + 1] ?? last,
    epoch: epochAt(replica, from),
    stage: from < flushedOffset ? 'flushed' : from < writtenOffset ? 'written' : 'in-memory',
  }));
}

/**
 * Returns the offsets that a replica truncated between two frames. If the log has since grown past them again, the
 * truncation shows as a changed leader epoch, because an epoch and an offset identify one record.
 */
export function truncation(before: ReplicaFrame, after: ReplicaFrame): Range | undefined {
  const common = Math.min(before.logEndOffset, after.logEndOffset);
  const differs = (offset: number) => {
    const [was, is] = [epochAt(before, offset), epochAt(after, offset)];
    return offset < common && was >= 0 && is >= 0 && was !== is;
  };
  const starts = [...before.epochs, ...after.epochs].map(({ startOffset }) => startOffset);
  const from = Math.min(common, ...starts.filter(differs)); // bounded: the epochs of two replicas in one frame
  return from < before.logEndOffset ? { from, to: before.logEndOffset } : undefined;
}

/** Returns at most `count` round numbers in a range, for axis labels. */
export function roundNumbers({ from, to }: Range, count: number): number[] {
  const rough = Math.max(1, (to - from) / (count - 1));
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = power * [1, 2, 5, 10].find((factor) => power * factor >= rough)!;
  const first = Math.ceil(from / step) * step;
  return Array.from({ length: Math.floor((to - first) / step) + 1 }, (_, index) => first + index * step);
}

function epochAt({ epochs }: ReplicaFrame, offset: number): number {
  return epochs.findLast(({ startOffset }) => startOffset <= offset)?.epoch ?? -1;
}
