import type { HistoryEvent } from './events.ts';

/** Describes each partition whose last record, by `lastOffsets`, the client has not received. */
export function findUnread(
  events: readonly HistoryEvent[],
  client: string,
  lastOffsets: readonly (readonly [partition: string, offset: number])[],
): string[] {
  const received = new Map<string, number>();
  for (const event of events)
    if (event.type === 'poll' && event.client === client) received.set(event.partition, event.records.at(-1)![0]);
  return lastOffsets.flatMap(([partition, last]) => {
    const offset = received.get(partition) ?? -1;
    return offset < last ? [`${partition} is at ${offset}, and its last record at ${last}`] : [];
  });
}
