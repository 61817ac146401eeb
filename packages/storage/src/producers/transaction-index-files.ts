import type { FileSystem, Offset } from '@moldau/core';
import { checksumsOf } from '../segment/checked-files.ts';
import { fileName } from '../segment/segment-files.ts';
import { TransactionIndex } from './transaction-index.ts';

const NOTHING = Buffer.alloc(0);

/**
 * Writes a transaction index. Kafka's `.txnindex` has no checksum and may be absent if nothing was aborted, so Moldau
 * stores a checksum in a `.txncheck` file. `suffix` is appended to both file names while compaction is still writing
 * the segment. The caller flushes the directory.
 */
export async function writeTransactionIndex(
  files: FileSystem,
  path: string,
  baseOffset: Offset,
  index: Buffer,
  suffix = '',
): Promise<void> {
  await files.replaceFile(`${path}/${fileName(baseOffset, 'txnindex')}${suffix}`, index, true);
  await files.replaceFile(`${path}/${fileName(baseOffset, 'txncheck')}${suffix}`, checksumsOf([index]), true);
}

/** Returns undefined if the index is missing, truncated or corrupt. */
export async function readTransactionIndex(
  files: FileSystem,
  path: string,
  baseOffset: Offset,
): Promise<TransactionIndex | undefined> {
  const checksum = await files.readFile(`${path}/${fileName(baseOffset, 'txncheck')}`);
  if (checksum === undefined) return undefined;
  const index = (await files.readFile(`${path}/${fileName(baseOffset, 'txnindex')}`)) ?? NOTHING;
  return checksum.equals(checksumsOf([index])) ? TransactionIndex.decode(index) : undefined;
}
