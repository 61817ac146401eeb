import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { batchBytes, checkBatch, HEADER_BYTES } from '@moldau/records';

export interface BatchInFile {
  readonly position: number;
  readonly batch: Buffer;
  /** Why the batch is invalid. The boundaries of later batches are then unknown. */
  readonly fault: string | undefined;
}

/** Reads a segment or snapshot one batch at a time. */
export function* readBatches(file: string): Generator<BatchInFile> {
  const handle = openSync(file, 'r');
  try {
    const { size } = fstatSync(handle);
    for (let position = 0; position < size; ) {
      const header = Buffer.alloc(Math.min(HEADER_BYTES, size - position));
      readSync(handle, header, 0, header.length, position);
      const wanted = header.length < HEADER_BYTES ? header.length : batchBytes(header);
      const batch = Buffer.alloc(Math.max(header.length, Math.min(wanted, size - position)));
      readSync(handle, batch, 0, batch.length, position);
      const fault = checkBatch(batch, 0, batch.length)?.reason;
      yield { position, batch, fault };
      if (fault !== undefined) return;
      position += batch.length;
    }
  } finally {
    closeSync(handle);
  }
}
