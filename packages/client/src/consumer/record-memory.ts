import { isMarkedAsUntransferable, markAsUntransferable } from 'node:worker_threads';
import type { ConsumerRecord } from '../record.ts';

/** An estimate of the objects of one decoded record. */
export const RECORD_OBJECT_BYTES = 300;

/** The memory that a record needs if it has its bytes to itself. */
export function memoryBytesOf(record: ConsumerRecord): number {
  return RECORD_OBJECT_BYTES + payloadBytesOf(record);
}

/** The allocation that the record keeps alive. Its key, value and headers are all views of the same one. */
export function allocationOf({ key, value, headers }: ConsumerRecord): ArrayBufferLike | undefined {
  return (value ?? key ?? headers.find(([, content]) => content !== null)?.[1])?.buffer;
}

/**
 * Makes a transfer of memory that records share throw, as for Node's own buffer pool. Otherwise moving one value to a
 * worker thread would silently empty the others. Marking takes ten times as long as the check.
 */
export function forbidTransfer(memory: ArrayBufferLike): void {
  if (!isMarkedAsUntransferable(memory)) markAsUntransferable(memory);
}

/** Copies records into memory of their own, so that they do not keep their whole batch alive. */
export function copyRecords(records: readonly ConsumerRecord[]): ConsumerRecord[] {
  // A slice of Node's buffer pool would retain the pool.
  const memory = Buffer.allocUnsafeSlow(records.reduce((sum, record) => sum + payloadBytesOf(record), 0));
  forbidTransfer(memory.buffer);
  let end = 0;
  const copy = (bytes: Buffer | null) => {
    if (bytes === null) return null;
    end += bytes.copy(memory, end);
    return memory.subarray(end - bytes.length, end);
  };
  return records.map((record) => ({
    ...record,
    key: copy(record.key),
    value: copy(record.value),
    headers: record.headers.map(([name, value]) => [name, copy(value)] as const),
  }));
}

/** Moves records into memory of their own if they keep more than twice their size alive. They keep their identity. */
export function detachRecords(records: readonly ConsumerRecord[]): void {
  const allocations = new Set<ArrayBufferLike | undefined>();
  let excess = 0;
  for (const record of records) {
    allocations.add(allocationOf(record));
    excess -= 2 * memoryBytesOf(record);
  }
  for (const memory of allocations) excess += memory?.byteLength ?? 0;
  if (excess > 0) for (const [index, copy] of copyRecords(records).entries()) Object.assign(records[index]!, copy);
}

function payloadBytesOf({ key, value, headers }: ConsumerRecord): number {
  let bytes = (key?.length ?? 0) + (value?.length ?? 0);
  for (const [, content] of headers) bytes += content?.length ?? 0;
  return bytes;
}
