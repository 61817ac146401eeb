// Describes the files in `batches`. Each is the log of a partition that one client wrote with one codec.
import { createHash } from 'node:crypto';
import { join } from 'node:path';

export const CLIENTS = ['java', 'librdkafka', 'franz-go', 'sarama'] as const;
export const CODECS = ['gzip', 'snappy', 'lz4', 'zstd'] as const;

export interface KeyedRecord {
  readonly key: Buffer;
  readonly value: Buffer;
}

/** What each client sends, one list after another: a tiny batch, an ordinary one, and one that needs several blocks. */
export const SENDS: readonly (readonly KeyedRecord[])[] = [
  [order(0)],
  Array.from({ length: 20 }, (_, index) => order(index + 1)),
  [{ key: Buffer.from('large'), value: Buffer.alloc(70_000, order(21).value) }],
];

export function capturedFile(client: (typeof CLIENTS)[number], codec: (typeof CODECS)[number]): string {
  return join(import.meta.dirname, 'batches', `${client}.${codec}.bin`);
}

function order(index: number): KeyedRecord {
  const id = createHash('sha256').update(String(index)).digest('hex').slice(0, 16);
  const items = Array.from({ length: 6 }, (_, item) => ({ article: `article-${index * item}`, quantity: item + 1 }));
  return { key: Buffer.from(`customer-${index}`), value: Buffer.from(JSON.stringify({ id, status: 'paid', items })) };
}
