import { type ErrorCode, errorInfo, type IoError, MoldauError, type Offset } from '@moldau/core';
import { splitBatches } from '@moldau/records';

/** The reads that `readBatches` needs. */
export interface ReadableLog {
  readonly endOffset: Offset;
  readonly reader: {
    read(
      from: Offset,
      upTo: Offset,
      bytesMax: number,
      atLeastOne: boolean,
    ):
      | { readonly kind: 'served'; readonly batches: readonly Buffer[] }
      | { readonly kind: 'cold' }
      | { readonly kind: 'error'; readonly error: ErrorCode };
    load(from: Offset, bytesMax: number, done: (error: IoError | null) => void): void;
  };
}

/**
 * Reads single batches from the one that contains `from`, from the cache or from disk. It returns at least one, unless
 * the log has none from there on. It rejects if the offset is out of range or cannot be read.
 */
export async function readBatches(log: ReadableLog, from: Offset, bytesMax: number): Promise<Buffer[]> {
  for (;;) {
    const read = log.reader.read(from, log.endOffset, bytesMax, true);
    if (read.kind === 'served') return read.batches.flatMap(splitBatches);
    if (read.kind === 'error')
      throw new MoldauError(errorInfo(read.error).name, `cannot read the log at offset ${from}`);
    const error = await new Promise<IoError | null>((resolve) => log.reader.load(from, bytesMax, resolve));
    if (error !== null) throw new MoldauError('KAFKA_STORAGE_ERROR', error.message);
  }
}
