import type { PartitionLag } from '@moldau/client';
import { toHttpError } from '@moldau/operations';
import type { Asked } from '../api/route.ts';
import { TopicReader, type Wanted } from './topic-reader.ts';

const PATIENCE_MS = 5000;

/** Adds `lagMs` as the SDK would, which unfolds batches on the loop. Here the worker does. What cannot be read has no age. */
export async function withAges(asked: Asked, lags: readonly PartitionLag[]): Promise<PartitionLag[]> {
  const { clock } = asked.node;
  const deadline = clock.now() + PATIENCE_MS;
  const aged: PartitionLag[] = [];
  for (const [topic, its] of Map.groupBy(lags, (lag) => lag.topic)) {
    const wanted = its
      .filter(({ lag }) => lag > 0)
      .map((lag) => ({
        partition: lag.partition,
        from: Math.max(lag.offset, lag.logStartOffset),
        to: lag.highWatermark,
      }));
    const times = await firstTimes(asked, topic, wanted, deadline);
    for (const lag of its) {
      const time = times.get(lag.partition);
      aged.push(time === undefined ? lag : { ...lag, lagMs: Math.max(clock.wall() - time, 0) });
    }
  }
  return aged;
}

/** By partition, the time of the first record that is wanted. */
async function firstTimes(
  asked: Asked,
  topic: string,
  wanted: readonly Wanted[],
  deadline: number,
): Promise<Map<number, number>> {
  const { node, visitor } = asked;
  const times = new Map<number, number>();
  const isLed = (partition: number) => (node.image.topicNamed(topic)?.partitions[partition]?.leader ?? -1) >= 0;
  const open = new Map(
    wanted.filter(({ partition, from, to }) => from < to && isLed(partition)).map((each) => [each.partition, each]),
  );
  if (open.size === 0 || !visitor.may('read', 'topic', topic)) return times;
  try {
    const reader = new TopicReader(asked, {
      topic,
      key: undefined,
      keyAs: 'text',
      keySchema: undefined,
      where: undefined,
      as: 'hex',
      schema: undefined,
      message: undefined,
      logicalTypes: false,
    });
    while (open.size > 0 && node.clock.now() < deadline)
      for (const { partition, firstTime, next, end } of await reader.read([...open.values()], {
        take: 1,
        keep: 'first',
        extent: 'list',
      })) {
        const { to } = open.get(partition)!;
        if (firstTime !== undefined) times.set(partition, firstTime);
        if (firstTime !== undefined || next >= Math.min(to, end)) open.delete(partition);
        else open.set(partition, { partition, from: next, to });
      }
  } catch (error) {
    if (toHttpError(error) === undefined) throw error;
  }
  return times;
}
