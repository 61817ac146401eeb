import type { Cluster, ConsumerRecord } from '@moldau/client';
import { until } from '../../kit/until.ts';

const POLL_MS = 100;
/** Without a single record, while there are some to be read. */
const PATIENCE_MS = 60_000;

/** Everything in a topic at the moment, in order within each partition. Throws when it cannot all be read. */
export async function readAll(client: Cluster, topic: string): Promise<ConsumerRecord[]> {
  const records: ConsumerRecord[] = [];
  await readThrough(client, topic, (record) => records.push(record));
  return records;
}

/** The same, one record after the other: for more than one wants to hold in memory. */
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
  const ends = await until(`${topic} tells its end`, async () => {
    const asked = partitions.map(({ partition }) => ({ topic, partition, at: 'end' as const }));
    const answers = await client.admin.listOffsets(asked);
    for (const { error } of answers) if (error !== undefined) throw error;
    return answers;
  });
  await using consumer = client.consumer({ topics: [topic], from: 'beginning' });
  const unread = () => ends.filter((end) => (consumer.position(end) ?? 0) < end.offset);
  let lastNews = performance.now();
  while (unread().length > 0) {
    const more = await consumer.poll({ timeoutMs: POLL_MS });
    for (const record of more) take(record);
    if (more.length > 0) lastNews = performance.now();
    else if (performance.now() - lastNews > PATIENCE_MS) {
      const where = unread().map((end) => `${end.partition}: ${consumer.position(end)} of ${end.offset}`);
      throw new Error(`${topic} cannot be read to its end: ${where.join(', ')}`);
    }
  }
}
