import type { LogDirectory } from '../directory/log-directory.ts';
import { readAt } from '../segment/scan-batches.ts';
import {
  COMMIT_BYTES_MAX,
  COMMIT_HEADER_BYTES,
  commitBytes,
  entriesOf,
  type JournalEntry,
  journalFileNumber,
} from './journal-format.ts';

const BLOCK_BYTES = 1024 * 1024;
const CORRUPT = 'journal is corrupt; if the machine lost power, this node may lack the newest records of some replicas';

/**
 * Yields the entries of each valid commit. A commit starts only after the previous one is flushed, so an invalid commit
 * is a torn write if it is the last, and corruption otherwise. The reader never searches for the next valid header,
 * because a producer could put one into a record.
 */
export async function* readJournalFile(
  { files, path: directory, logger }: LogDirectory,
  name: string,
): AsyncGenerator<JournalEntry[]> {
  const path = `${directory}/${name}`;
  const number = journalFileNumber(name)!;
  const file = await files.open(path, 'read');
  try {
    const size = await file.size();
    let block: Buffer = Buffer.alloc(0);
    let blockPosition = 0;
    const read = async (position: number, bytes: number): Promise<Buffer> => {
      if (position + bytes > blockPosition + block.length) {
        block = await readAt(file, position, Math.min(Math.max(bytes, BLOCK_BYTES), size - position));
        blockPosition = position;
      }
      return block.subarray(position - blockPosition, position - blockPosition + bytes);
    };
    for (let position = 0; position < size; ) {
      const bytes = commitBytes(await read(position, COMMIT_HEADER_BYTES), { file: number, position });
      const entries = bytes === undefined ? undefined : entriesOf(await read(position, bytes));
      const fields = { path, position, bytes: bytes ?? size - position };
      if (entries !== undefined) yield entries;
      else if (size - position > (bytes ?? COMMIT_BYTES_MAX)) logger.error(CORRUPT, fields);
      else logger.info('journal replay ignored an incomplete write at the end of a file', fields);
      if (bytes === undefined) return;
      position += bytes;
    }
  } finally {
    await file.close();
  }
}
