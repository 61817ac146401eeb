import type { FileSystem, Offset } from '@moldau/core';
import { crc32c } from '@moldau/records';
import { fileName } from '../segment/segment-files.ts';
import { TransactionIndex } from './transaction-index.ts';

const NOTHING = Buffer.alloc(0);

/**
 * Writes a transaction index. Kafka's `.txnindex` has no checksum and may be absent if nothing was aborted, so Moldau
 * stores a checksum in a `.txncheck` file. `suffix` is appended to both file names while compaction is still writing
 * the segment.
 */
export async function writeTransactionIndex(
  files: FileSystem,
  path: string,
  baseOffset: Offset,
  index: Buffer,
  suffix = '',
): Promise<void> {
  const checksum = Buffer.alloc(4);
  checksum.writeUInt32BE(crc32c(index));
  await files.replaceFile(`${path}/${fileName(baseOffset, 'txnindex')}${suffix}`, index);
  await files.replaceFile(`${path}/${fileName(baseOffset, 'txncheck')}${suffix}`, checksum);
}

/** Returns undefined if the index is missing, truncated or corrupt. */
export async function readTransactionIndex(
  files: FileSystem,
  path: string,
  baseOffset: Offset,
): Promise<TransactionIndex | undefined> {
  const checksum = await files.readFile(`${path}/${fileName(baseOffset, 'txncheck')}`);
  if (checksum?.length !== 4) return undefined;
  const index = (await files.readFile(`${path}/${fileName(baseOffset, 'txnindex')}`)) ?? NOTHING;
  return crc32c(index) === checksum.readUInt32BE() ? TransactionIndex.decode(index) : undefined;
}
