import type { Cluster, ConsumerRecord } from '@moldau/client';
import { pushAll } from '@moldau/core';

/** The last offsets may be transaction markers, which yield no record. So the positions are checked after each short poll. */
const POLL_MS = 50;

/** Returns the current records of a topic, sorted by partition and offset. Throws a MoldauError if the topic does not exist. */
export async function readTopic(client: Cluster, topic: string): Promise<ConsumerRecord[]> {
  const { topics } = await client.admin.metadata({ topics: [topic] });
  if (topics[0]?.error !== undefined) throw topics[0].error;
  const partitions = topics[0]!.partitions.map(({ partition }) => ({ topic, partition }));
  const ends = await client.admin.listOffsets(partitions.map((partition) => ({ ...partition, at: 'end' })));
  const failed = ends.find(({ error }) => error !== undefined);
  if (failed?.error !== undefined) throw failed.error;

  await using consumer = client.consumer({ assignments: partitions, from: 'beginning' });
  const isUnread = ({ partition, offset }: { partition: number; offset: number }) =>
    (consumer.position({ topic, partition }) ?? 0) < offset;
  const records: ConsumerRecord[] = [];
  while (ends.some(isUnread)) pushAll(records, await consumer.poll({ timeoutMs: POLL_MS }));
  const endOf = new Map(ends.map(({ partition, offset }) => [partition, offset]));
  return records
    .filter(({ partition, offset }) => offset < endOf.get(partition)!)
    .sort((a, b) => a.partition - b.partition || a.offset - b.offset);
}
