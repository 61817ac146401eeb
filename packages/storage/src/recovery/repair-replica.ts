// Repairs what version 0.1.0 can have left in a replica after a truncation. It runs before the replica's recovery.

import { MiB, type Offset } from '@moldau/core';
import { baseOffset, checkBatch, decodeControlRecord, isControl, isTransactional, producerIdOf } from '@moldau/records';
import type { LogDirectory } from '../directory/log-directory.ts';
import type { ReplicaCheckpoint } from '../directory/replica-checkpoints.ts';
import type { ReplicaFiles } from '../directory/replica-files.ts';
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
 * Invalidates the transaction indexes of a log if they can lack aborted transactions, so that the first
 * `read_committed` fetch rebuilds them. A log that was cut needs no check, because a cut could forget an open transaction.
 */
async function dropIncompleteIndexes(
  directory: LogDirectory,
  { transactionsFrom, cutEpoch }: ReplicaCheckpoint,
  files: ReplicaFiles,
): Promise<Pick<ReplicaCheckpoint, 'transactionsFrom'>> {
  const [first] = files.segments;
  if (transactionsFrom === undefined || first === undefined) return {};
  if (cutEpoch === undefined && !(await hasUnindexedTransaction(directory, files, transactionsFrom))) return {};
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

/** Whether the log has a transaction below `transactionsFrom`, or an aborted one that a valid index lacks. */
async function hasUnindexedTransaction(
  directory: LogDirectory,
  files: ReplicaFiles,
  transactionsFrom: Offset,
): Promise<boolean> {
  const { pause, logger } = directory;
  const { segments } = files;
  const bytes = segments.reduce((sum, segment) => sum + segment.bytes, 0);
  if (bytes > SILENT_BYTES_MAX)
    logger.info('reading a log of an earlier release once, to check its transaction indexes', {
      path: files.path,
      bytes,
    });
  let isFound = false;
  const open = new Set<number>();
  for (const segment of segments) {
    if (isFound) break;
    const index = await readTransactionIndex(directory.files, files.path, segment.baseOffset);
    const visit: BatchVisitor = (batch, at) => {
      if (!isTransactional(batch, at)) return true;
      const [offset, producerId] = [baseOffset(batch, at), producerIdOf(batch, at)];
      if (offset < transactionsFrom) isFound = true;
      else if (!isControl(batch, at)) open.add(producerId);
      else if (open.delete(producerId) && checkBatch(batch, at, batch.length) === undefined)
        isFound = decodeControlRecord(batch, at)?.type === 'abort' && index?.hasMarker(offset) === false;
      return !isFound;
    };
    await segment.file.use((file) => scanBatches(file, { from: 0, to: segment.bytes, whole: false }, visit, pause));
  }
  return isFound;
}
