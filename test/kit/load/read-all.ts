import type { Cluster, ConsumerRecord } from '@moldau/client';
import { until } from '../until.ts';

const POLL_MS = 100;
/** How long to wait for the next record while some are unread. */
const STALL_TIMEOUT_MS = 60_000;

/** Reads all current records of a topic, in order within each partition. Throws if it cannot reach the end. */
export async function readAll(client: Cluster, topic: string): Promise<ConsumerRecord[]> {
  const records: ConsumerRecord[] = [];
  await readThrough(client, topic, (record) => records.push(record));
  return records;
}

/** Like `readAll`, but passes each record to `take` instead of keeping it in memory. */
export async function readThrough(
  client: Cluster,
  topic: string,
  take: (record: ConsumerRecord) => void,
): Promise<void> {
  const partitions = await until(`${topic} has leaders`, async () => {
    const { topics } = await client.admin.metadata({ topics: [topic] });
    if (topics[0]!.error !== undefined) throw topics[0]!.error;
    return topics[0]!.partitions.every(({ leader }) => leader >= 0) && topics[0]!.partitions;
  });
  const ends = await until(`${topic} has end offsets`, async () => {
    const queries = partitions.map(({ partition }) => ({ topic, partition, at: 'end' as const }));
    const offsets = await client.admin.listOffsets(queries);
    for (const { error } of offsets) if (error !== undefined) throw error;
    return offsets;
  });
  await using consumer = client.consumer({ topics: [topic], from: 'beginning' });
  const unread = () => ends.filter((end) => (consumer.position(end) ?? 0) < end.offset);
  let lastProgress = performance.now();
  while (unread().length > 0) {
    const more = await consumer.poll({ timeoutMs: POLL_MS });
    for (const record of more) take(record);
    if (more.length > 0) lastProgress = performance.now();
    else if (performance.now() - lastProgress > STALL_TIMEOUT_MS) {
      const where = unread().map((end) => `${end.partition}: ${consumer.position(end)} of ${end.offset}`);
      throw new Error(`${topic} cannot be read to its end: ${where.join(', ')}`);
    }
  }
}
