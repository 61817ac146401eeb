import type { PartitionLag } from '@moldau/client';
import { toHttpError } from '@moldau/operations';
import type { RequestContext } from '../api/route.ts';
import { type ReadRange, TopicReader } from './topic-reader.ts';

type Lag = Pick<PartitionLag, 'topic' | 'partition' | 'offset' | 'logStartOffset' | 'highWatermark' | 'lag' | 'lagMs'>;

const TIMEOUT_MS = 5000;

/**
 * Adds `lagMs`, the age of each partition's first unconsumed record. The SDK could do this too, but would decompress
 * batches on the node's event loop instead of in the worker. Unreadable partitions get no age.
 */
export async function withAges<Row extends Lag>(context: RequestContext, lags: readonly Row[]): Promise<Row[]> {
  const { clock } = context.node;
  const deadline = clock.now() + TIMEOUT_MS;
  const aged: Row[] = [];
  for (const [topic, its] of Map.groupBy(lags, (lag) => lag.topic)) {
    const wanted = its
      .filter(({ lag }) => lag > 0)
      .map((lag) => ({
        partition: lag.partition,
        from: Math.max(lag.offset, lag.logStartOffset),
        to: lag.highWatermark,
      }));
    const times = await firstTimes(context, topic, wanted, deadline);
    for (const lag of its) {
      const time = times.get(lag.partition);
      aged.push(time === undefined ? lag : { ...lag, lagMs: Math.max(clock.wall() - time, 0) });
    }
  }
  return aged;
}

/** Returns the timestamp of the first record in each partition's range. */
async function firstTimes(
  context: RequestContext,
  topic: string,
  wanted: readonly ReadRange[],
  deadline: number,
): Promise<Map<number, number>> {
  const { node, user } = context;
  const times = new Map<number, number>();
  const isLed = (partition: number) => (node.image.topicNamed(topic)?.partitions[partition]?.leader ?? -1) >= 0;
  const open = new Map(
    wanted.filter(({ partition, from, to }) => from < to && isLed(partition)).map((each) => [each.partition, each]),
  );
  if (open.size === 0 || !user.may('read', 'topic', topic)) return times;
  try {
    const reader = new TopicReader(context, {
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
