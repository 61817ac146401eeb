// Repairs what version 0.1.0 can have left in a replica after a truncation. It runs before the replica's recovery.

import { MiB, type Offset, type ProducerId } from '@moldau/core';
import {
  baseOffset,
  checkBatch,
  decodeControlRecord,
  isControl,
  isTransactional,
  nextOffset,
  producerIdOf,
} from '@moldau/records';
import type { LogDirectory } from '../directory/log-directory.ts';
import type { ReplicaCheckpoint } from '../directory/replica-checkpoints.ts';
import type { ReplicaFiles } from '../directory/replica-files.ts';
import type { AbortedTransaction } from '../producers/transaction-index.ts';
import { readTransactionIndex } from '../producers/transaction-index-files.ts';
import { type BatchVisitor, scanBatches } from '../segment/scan-batches.ts';
import { fileName } from '../segment/segment-files.ts';

/** A scan of more bytes delays the start noticeably. */
const SILENT_BYTES_MAX = 100 * MiB;

/** Returns the checkpoint to recover from. A crash before it is stored only repeats the repair. */
export async function repairReplica(
  directory: LogDirectory,
  checkpoint: ReplicaCheckpoint,
  files: ReplicaFiles,
): Promise<ReplicaCheckpoint> {
  const { cleanedTo = 0, transactionsFrom, recoveryPoint } = checkpoint;
  if (checkpoint.repaired || checkpoint.resetting || (cleanedTo === 0 && transactionsFrom === undefined))
    return checkpoint;
  const repaired: ReplicaCheckpoint = {
    ...checkpoint,
    repaired: true,
    // The records that replaced truncated ones can count as clean. Nothing shows which, so all are compacted again.
    ...(cleanedTo > 0 && { cleanedTo: 0 as Offset, formerCleanedTo: Math.min(cleanedTo, recoveryPoint) as Offset }),
    ...(await dropIncompleteIndexes(directory, checkpoint, files)),
  };
  directory.checkpoints.write([repaired]);
  return repaired;
}

/**
 * Invalidates the transaction indexes of a log if they can be wrong, so that the first
 * `read_committed` fetch rebuilds them. A log that was cut needs no check, because a cut could forget an open transaction.
 */
async function dropIncompleteIndexes(
  directory: LogDirectory,
  { transactionsFrom, cutEpoch }: ReplicaCheckpoint,
  files: ReplicaFiles,
): Promise<Pick<ReplicaCheckpoint, 'transactionsFrom'>> {
  const [first] = files.segments;
  if (transactionsFrom === undefined || first === undefined) return {};
  if (cutEpoch === undefined && !(await hasWrongIndex(directory, files, transactionsFrom))) return {};
  directory.logger.warn(
    'an earlier release may have left aborted transactions visible; their indexes will be rebuilt',
    {
      path: files.path,
    },
  );
  for (const segment of files.segments)
    await directory.files.remove(`${files.path}/${fileName(segment.baseOffset, 'txncheck')}`);
  await directory.files.syncDirectory(files.path);
  return { transactionsFrom: Math.min(first.baseOffset, transactionsFrom) as Offset };
}

/** Whether the log has a transaction below `transactionsFrom`, or a valid index that differs from the markers. */
async function hasWrongIndex(directory: LogDirectory, files: ReplicaFiles, transactionsFrom: Offset): Promise<boolean> {
  const { pause, logger } = directory;
  const { segments } = files;
  const bytes = segments.reduce((sum, segment) => sum + segment.bytes, 0);
  if (bytes > SILENT_BYTES_MAX)
    logger.info('reading a log of an earlier release once, to check its transaction indexes', {
      path: files.path,
      bytes,
    });
  const check = new IndexCheck(transactionsFrom);
  let isFound = false;
  for (const segment of segments) {
    if (isFound) break;
    const index = await readTransactionIndex(directory.files, files.path, segment.baseOffset);
    const entries = index?.entries().sort((a, b) => b.lastOffset - a.lastOffset);
    const visit: BatchVisitor = (batch, at) => {
      isFound = !check.matches(batch, at, entries);
      return !isFound;
    };
    await segment.file.use((file) => scanBatches(file, { from: 0, to: segment.bytes, whole: false }, visit, pause));
  }
  return isFound;
}

/** Compares the batches of a log, in order, with the entries of its transaction indexes. */
class IndexCheck {
  readonly #transactionsFrom: Offset;
  readonly #firstOffsets = new Map<ProducerId, Offset>();
  readonly #lastMarkers = new Map<ProducerId, Offset>();

  constructor(transactionsFrom: Offset) {
    this.#transactionsFrom = transactionsFrom;
  }

  /** Consumes the batch's entry. `entries` has the last one first, and is undefined if the index is rebuilt anyway. */
  matches(batch: Buffer, at: number, entries: AbortedTransaction[] | undefined): boolean {
    const isListed = () => (entries?.at(-1)?.lastOffset ?? Number.POSITIVE_INFINITY) < nextOffset(batch, at);
    if (!isTransactional(batch, at)) return !isListed();
    const [offset, producerId] = [baseOffset(batch, at), producerIdOf(batch, at)];
    const firstOffset = this.#firstOffsets.get(producerId) ?? offset;
    if (!isControl(batch, at)) {
      this.#firstOffsets.set(producerId, firstOffset);
      return offset >= this.#transactionsFrom && !isListed();
    }
    const previousMarker = this.#lastMarkers.get(producerId) ?? -1;
    this.#firstOffsets.delete(producerId);
    this.#lastMarkers.set(producerId, offset);
    const entry = isListed() ? entries!.pop() : undefined;
    if (entries === undefined || checkBatch(batch, at, batch.length) !== undefined) return true;
    const isAbort = decodeControlRecord(batch, at)?.type === 'abort';
    if (entry === undefined) return !isAbort || firstOffset === offset;
    // Retention or compaction may have removed the first records of the transaction.
    const coversIt = entry.firstOffset > previousMarker && entry.firstOffset <= firstOffset;
    return isAbort && entry.producerId === producerId && coversIt && !isListed();
  }
}
