import type { TopicPartition } from '@moldau/client';
import type { LibraryClient } from '@moldau/client/internal';

/** A poll does not return for a transaction marker, so a reader checks its positions after a growing wait. */
export const POLL_MS = { first: 10, max: 250 } as const;
/** Time advances by fetch responses, so the library's consumers do not take these options from the client. */
export const FETCHING = { maxPollRecords: 2000, fetchMaxWaitMs: 250, fetchMinBytes: 1 } as const;
/** The last commit is nearly always within this many offsets of the end. */
const TAIL_OFFSETS = 100;

/** Returns at least the values that the last commit below `end` wrote to a tasks topic. */
export async function readLastCommit(
  client: LibraryClient,
  log: TopicPartition,
  end: number,
  signal: AbortSignal,
): Promise<Map<string, string | undefined>> {
  const from = Math.max(end - TAIL_OFFSETS, 0);
  const values = await readLastValues(client, log, { from, end }, signal);
  return values.size === 0 && from > 0 ? await readLastValues(client, log, { from: 0, end }, signal) : values;
}

/** Returns the last committed value of each key, as text, for a log with few keys. It waits for transactions below `end`. */
export async function readLastValues(
  client: LibraryClient,
  log: TopicPartition,
  { from, end }: { readonly from: number; readonly end: number },
  signal: AbortSignal,
): Promise<Map<string, string | undefined>> {
  const values = new Map<string, string | undefined>();
  const consumer = client.consumer({ assignments: [{ ...log, from: { offset: from } }], signal, ...FETCHING });
  try {
    for (let polls = 1; (consumer.position(log) ?? from) < end; polls++) {
      const records = await consumer.poll({ timeoutMs: Math.min(polls * POLL_MS.first, POLL_MS.max) });
      signal.throwIfAborted();
      for (const { key, value } of records) values.set(String(key), value?.toString());
    }
  } finally {
    await consumer.close();
  }
  return values;
}

/**
 * Returns an offset of each partition. `end` is the high watermark, up to which a reader must read to have all that is
 * committed now. `stable` is the last stable offset, where a reader must start to get all that is committed later.
 */
export async function offsetsAt(
  { admin }: LibraryClient,
  partitions: readonly TopicPartition[],
  point: 'beginning' | 'stable' | 'end',
  signal: AbortSignal,
): Promise<number[]> {
  if (partitions.length === 0) return [];
  const readCommitted = point === 'stable';
  const at = readCommitted ? 'end' : point;
  const queries = partitions.map(({ topic, partition }) => ({ topic, partition, at }));
  return (await admin.listOffsets(queries, { readCommitted, signal })).map(({ offset, error }) => {
    if (error !== undefined) throw error;
    return offset;
  });
}
