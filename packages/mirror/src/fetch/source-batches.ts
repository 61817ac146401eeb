import { type LeaderEpoch, MoldauError, NO_EPOCH, type Offset, type ProducerId, pushAll } from '@moldau/core';
import type { MirrorFault, MirrorFaultReason } from '@moldau/metadata';
import {
  baseOffset,
  batchBytes,
  checkBatch,
  decodeControlRecord,
  encodeBatch,
  isControl,
  isTransactional,
  lastOffsetDelta,
  leaderEpochOf,
  magicOf,
  nextOffset,
  producerIdOf,
  recordCountOf,
} from '@moldau/records';
import { COPY_AGAIN } from '../mirror-error.ts';

/** What decides whether the batches of a Fetch response may follow the local log. */
export interface BatchRules {
  readonly endOffset: Offset;
  /** The log is empty, so its first batch may begin below its end. */
  readonly mayOverlap: boolean;
  /** The epoch that the request named. A later leader may have another history. NO_EPOCH accepts all. */
  readonly sourceLeaderEpoch: LeaderEpoch;
  readonly sourceHighWatermark: Offset;
  /** The source may have removed the tombstone of a record that the local log has. */
  readonly mayMissDeletions: boolean;
  hasOpenTransaction(producerId: ProducerId): boolean;
}

/** Consecutive batches that have one epoch on the source, with a filler for each gap before one of them. */
export interface BatchRun {
  readonly from: Offset;
  next: Offset;
  readonly sourceEpoch: LeaderEpoch;
  /** Each has one or more whole batches. */
  readonly pieces: Buffer[];
}

/** Why the response is not used from some batch on. A partial batch at its end needs no reason. */
export type BatchStop = MirrorFault | 'later-epoch' | 'overlap';

/** A batch can span no more offsets, because it stores the last one as an int32 delta. */
const FILLER_OFFSETS_MAX = 2 ** 31;
/** Each filler of the largest size takes a segment. */
const GAP_OFFSETS_MAX = 1024 * FILLER_OFFSETS_MAX;
/** The position of the format version, in every format. */
const MAGIC_AT = 16;

/** Selects the leading batches of a response that may be appended, and fills the gaps that compaction has left. */
export function selectBatches(records: Buffer, rules: BatchRules): { runs: BatchRun[]; stop: BatchStop | undefined } {
  const runs: BatchRun[] = [];
  const transactions = new Map<ProducerId, boolean>();
  const isOpen = (id: ProducerId) => transactions.get(id) ?? rules.hasOpenTransaction(id);
  let next = rules.endOffset;
  let pieceAt = 0;
  let at = 0;
  let stop: BatchStop | undefined;
  const endPiece = () => {
    if (at > pieceAt) runs.at(-1)!.pieces.push(records.subarray(pieceAt, at));
    pieceAt = at;
  };
  for (; at + MAGIC_AT < records.length && at + batchBytes(records, at) <= records.length;) {
    stop = checkFormat(records, at, next) ?? checkPosition(records, at, next, rules);
    stop ??= checkTransaction(records, at, isOpen);
    if (stop !== undefined) break;
    const sourceEpoch = leaderEpochOf(records, at);
    const base = baseOffset(records, at);
    if (runs.at(-1)?.sourceEpoch !== sourceEpoch) {
      endPiece();
      runs.push({ from: next, next, sourceEpoch, pieces: [] });
    }
    if (base > next) {
      endPiece();
      pushAll(runs.at(-1)!.pieces, fillers(next, base));
    }
    if (isTransactional(records, at)) transactions.set(producerIdOf(records, at), !isControl(records, at));
    next = nextOffset(records, at);
    runs.at(-1)!.next = next;
    at += batchBytes(records, at);
  }
  endPiece();
  return { runs, stop };
}

/**
 * Empty batches for the offsets from `from` up to `upTo`. A real gap in the uncommitted part of a log would make an
 * ordinary truncation empty an in-sync replica.
 */
export function fillers(from: Offset, upTo: Offset): Buffer[] {
  const batches: Buffer[] = [];
  for (let base = from; base < upTo; base = (base + FILLER_OFFSETS_MAX) as Offset) {
    const offsets = Math.min(upTo - base, FILLER_OFFSETS_MAX);
    batches.push(encodeBatch({ records: [], baseOffset: base, lastOffsetDelta: offsets - 1 }));
  }
  return batches;
}

/** Checks a gap that is about to be filled. */
export function checkGap(from: Offset, upTo: Offset, mayMissDeletions: boolean): MirrorFault | undefined {
  if (upTo - from > GAP_OFFSETS_MAX)
    return fault('unsupported', from, `the source has a gap of ${upTo - from} offsets`);
  if (!mayMissDeletions) return undefined;
  return fault(
    'deletions-missed',
    from,
    `the copy has been behind for longer than delete.retention.ms, so the source may have removed the tombstones of records that are here; resume with --force to accept stale keys, or ${COPY_AGAIN} (if a whole copy takes that long, first raise delete.retention.ms on the source, or --max-rate)`,
  );
}

function checkFormat(records: Buffer, at: number, next: Offset): MirrorFault | undefined {
  const magic = magicOf(records, at);
  if (magic === 0 || magic === 1)
    return fault(
      'old-format',
      next,
      `the source has records in message format v${magic}; set a later --start, and resume`,
    );
  const failure = checkBatch(records, at, records.length);
  return failure && fault('corrupt', next, `the source sent an invalid batch: ${failure.reason}`);
}

function checkPosition(records: Buffer, at: number, next: Offset, rules: BatchRules): BatchStop | undefined {
  const [base, after] = [baseOffset(records, at), nextOffset(records, at)];
  if (rules.sourceLeaderEpoch !== NO_EPOCH && leaderEpochOf(records, at) > rules.sourceLeaderEpoch)
    return 'later-epoch';
  const isBack = base < 0 || after <= next || (base < next && at > 0);
  // The checksum does not cover the base offset.
  const isFar = !Number.isSafeInteger(after) || (base > next && base >= rules.sourceHighWatermark);
  if (isBack || isFar) return fault('corrupt', next, `the source sent a batch at offset ${base} instead of ${next}`);
  if (base < next && !rules.mayOverlap) return 'overlap';
  const hasGap = base > next || recordCountOf(records, at) <= lastOffsetDelta(records, at);
  return hasGap ? checkGap(next, base, rules.mayMissDeletions) : undefined;
}

/** The log would take a marker that it cannot read for a commit. */
function checkTransaction(records: Buffer, at: number, isOpen: (id: ProducerId) => boolean): MirrorFault | undefined {
  const [base, producerId] = [baseOffset(records, at), producerIdOf(records, at)];
  if (isTransactional(records, at) && !Number.isSafeInteger(producerId))
    return fault('unsupported', base, 'a transactional producer of the source has an id above 2^53');
  if (!isControl(records, at)) return undefined;
  try {
    const type = decodeControlRecord(records, at)?.type;
    if (type === 'commit' || type === 'abort' || !isOpen(producerId)) return undefined;
  } catch (error) {
    if (!(error instanceof MoldauError)) throw error;
    return fault('corrupt', base, `the source sent an invalid control batch: ${error.message}`);
  }
  if (recordCountOf(records, at) > 0) return fault('unsupported', base, 'the source sent an unknown control record');
  return fault(
    'deletions-missed',
    base,
    `the source has removed the outcome of a transaction that is open here; fail over, or ${COPY_AGAIN}`,
  );
}

export function fault(reason: MirrorFaultReason, offset: Offset, message: string): MirrorFault {
  return { reason, offset, message };
}
