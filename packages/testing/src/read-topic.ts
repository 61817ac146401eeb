import type { AnyConsumerRecord, Cluster, Topic } from '@moldau/client';
import { pushAll } from '@moldau/core';

/** The last offsets may be transaction markers, which yield no record. So the positions are checked after each short poll. */
const POLL_MS = 50;

/**
 * Returns the current records of a topic, sorted by partition and offset. Without `readCommitted` it waits for open
 * transactions. Throws a MoldauError if the topic does not exist.
 */
export async function readTopic(
  client: Cluster,
  source: string | Topic,
  readCommitted = false,
): Promise<AnyConsumerRecord[]> {
  const topic = typeof source === 'string' ? source : source.name;
  const { topics } = await client.admin.metadata({ topics: [topic] });
  if (topics[0]?.error !== undefined) throw topics[0].error;
  const partitions = topics[0]!.partitions.map(({ partition }) => ({ topic, partition }));
  const ends = await client.admin.listOffsets(
    partitions.map((partition) => ({ ...partition, at: 'end' })),
    { readCommitted },
  );
  const failed = ends.find(({ error }) => error !== undefined);
  if (failed?.error !== undefined) throw failed.error;

  await using consumer =
    typeof source === 'string'
      ? client.consumer({ assignments: partitions, from: 'beginning' })
      : client.consumer({ topics: [source], from: 'beginning' });
  const isUnread = ({ partition, offset }: { partition: number; offset: number }) =>
    (consumer.position({ topic, partition }) ?? 0) < offset;
  const records: AnyConsumerRecord[] = [];
  while (ends.some(isUnread)) pushAll<AnyConsumerRecord>(records, await consumer.poll({ timeoutMs: POLL_MS }));
  const endOf = new Map(ends.map(({ partition, offset }) => [partition, offset]));
  return records
    .filter(({ partition, offset }) => offset < endOf.get(partition)!)
    .sort((a, b) => a.partition - b.partition || a.offset - b.offset);
}
