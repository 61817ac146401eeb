import { readFileSync } from 'node:fs';
import { GCProfiler } from 'node:v8';
import { batchBytes, checkProducedBatch, compressionOf, decodeBatch, summarizeRecords } from '@moldau/records';
import { describe, expect, test } from 'vitest';
import { CLIENTS, CODECS, capturedFile, SENDS } from './captured-batches.ts';

/** The few small objects of a call. A buffer for the output, or a stream of `node:zlib`, needs more. */
const BOOKKEEPING_BYTES_MAX = 1000;
const CALLS = 20;

function batchesIn(file: string): Buffer[] {
  const log = readFileSync(file);
  const batches: Buffer[] = [];
  for (let at = 0; at < log.length; at += batchBytes(log, at)) batches.push(log.subarray(at, at + batchBytes(log, at)));
  return batches;
}

/** The bytes that one call allocates on the heap and in buffers. It is measured between two garbage collections. */
function allocatedBytes(call: () => unknown): { heap: number; buffers: number } {
  for (let i = 0; i < 200; i++) call();
  for (;;) {
    const profiler = new GCProfiler();
    profiler.start();
    const before = process.memoryUsage();
    for (let i = 0; i < CALLS; i++) call();
    const after = process.memoryUsage();
    const buffers = (after.arrayBuffers - before.arrayBuffers) / CALLS;
    const heap = (after.heapUsed - before.heapUsed) / CALLS;
    // Buffers are freed in the background, also after a collection has ended.
    if (profiler.stop()!.statistics.length === 0 && buffers >= 0) return { heap, buffers };
  }
}

describe.each(CLIENTS.flatMap((client) => CODECS.map((codec) => [client, codec] as const)))(
  '%s, %s',
  (client, codec) => {
    const batches = batchesIn(capturedFile(client, codec));

    test('the batches are valid and contain the records that were sent', () => {
      for (const batch of batches) {
        expect(compressionOf(batch)).toBe(codec);
        expect(checkProducedBatch(batch, 0, batch.length)).toBeUndefined();
        expect(summarizeRecords(batch).withoutKey).toBe(0);
      }
      const records = batches.flatMap((batch) => decodeBatch(batch));
      const asText = ({ key, value }: { key: Buffer | null; value: Buffer | null }) => `${key} ${value}`;
      expect(records.map(asText)).toEqual(SENDS.flat().map(asText));
    });

    test('validation allocates no buffer, and only a few objects', async () => {
      for (const batch of batches) {
        expect(allocatedBytes(() => summarizeRecords(batch)).buffers).toBe(0);
        // Until V8 has optimized the loop, it allocates a number for each timestamp.
        const heapBytes = () => allocatedBytes(() => summarizeRecords(batch)).heap;
        await expect.poll(heapBytes, { interval: 1 }).toBeLessThan(BOOKKEEPING_BYTES_MAX);
      }
    });

    test('a decoded record retains only the records of its own batch', () => {
      const meter = { bytes: 0 };
      const [record] = decodeBatch(batches.at(-1)!, 0, { meter });
      expect(record!.value!.buffer.byteLength).toBe(meter.bytes);
    });
  },
);
