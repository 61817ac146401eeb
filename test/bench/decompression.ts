// Prints the µs that a broker needs to check a produced batch (docs/internals/decisions/0014 and 0030):
//   node scripts/bootstrap.js node test/bench/decompression.ts
import type { Timestamp } from '@moldau/core';
import { type Compression, checkProducedBatch, decodeBatch, encodeBatch, summarizeRecords } from '@moldau/records';
import { SeededRandom } from '@moldau/test-kit';

const SHAPES = [
  [1, 300],
  [50, 300],
  [160, 100],
  [1000, 1000],
] as const;
const CODECS: readonly Compression[] = ['none', 'gzip', 'snappy', 'lz4', 'zstd'];
/** The batches differ, or the CPU would learn every branch of the decoder. */
const BYTES_PER_ROUND = 500_000;
const ROUNDS = 100;
const WORDS = 'order shipped customer returned express gift invoice pending warehouse discount'.split(' ');

const random = new SeededRandom(1);

function event(bytes: number): Buffer {
  const word = () => WORDS[random.integer(WORDS.length)]!;
  let text = `{"id":"${random.bytes(8).toString('hex')}","event":"${word()}","amount":${random.integer(50_000)},"note":"`;
  while (text.length < bytes) text += `${word()} `;
  return Buffer.from(`${text.slice(0, bytes - 2)}"}`);
}

function batchesOf(count: number, bytes: number, compression: Compression): Buffer[] {
  return Array.from({ length: Math.ceil(BYTES_PER_ROUND / (count * bytes)) }, () => {
    const records = Array.from({ length: count }, (_, index) => ({
      timestamp: (1_800_000_000_000 + index) as Timestamp,
      key: Buffer.from(`user-${random.integer(65_536)}`),
      value: event(bytes),
      headers: [],
    }));
    return encodeBatch({ records, compression });
  });
}

/** The mean of the fastest round, which other processes have disturbed least. */
function microseconds(batches: readonly Buffer[], work: (batch: Buffer) => unknown): string {
  let fastestMs = Number.POSITIVE_INFINITY;
  for (let round = 0; round < ROUNDS; round++) {
    const start = performance.now();
    for (const batch of batches) work(batch);
    fastestMs = Math.min(fastestMs, performance.now() - start);
  }
  return ((fastestMs * 1000) / batches.length).toFixed(2);
}

const rows = SHAPES.flatMap(([count, bytes]) =>
  CODECS.map((codec) => {
    const batches = batchesOf(count, bytes, codec);
    return {
      records: `${count} of ${bytes} bytes`,
      codec,
      'header and checksum': microseconds(batches, (batch) => checkProducedBatch(batch, 0, batch.length)),
      validation: microseconds(batches, (batch) => summarizeRecords(batch)),
      'decoding in the SDK': microseconds(batches, (batch) => decodeBatch(batch)),
    };
  }),
);
console.table(rows);
