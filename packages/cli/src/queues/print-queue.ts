import type { DescribedQueue } from '@moldau/operations';
import { formatDuration } from '../terminal/parse-duration.ts';
import { printLine, printTable } from '../terminal/print.ts';

/** Prints a queue's summary, diagnosis, partitions and workers. */
export function printQueue(queue: DescribedQueue): void {
  const { group, state, coordinator, members, lag, maxAttempts, lockMs, deadLetterTopic, deadLetters } = queue;
  const failed =
    deadLetterTopic === null
      ? 'failed records are discarded'
      : `${deadLetters ?? '-'} dead letters in ${deadLetterTopic}`;
  printLine(`${group}  ${state}, coordinator ${coordinator}, ${members.length} workers, lag ${lag ?? '-'}`);
  printLine(`${maxAttempts} attempts, locks of ${formatDuration(lockMs)}, ${failed}`);
  printLine(queue.diagnosis);
  if (queue.partitions.length > 0)
    printTable([
      ['topic', 'partition', 'start', 'end', 'ready', 'in flight', 'delayed', 'archiving', 'oldest'],
      ...queue.partitions.map((row) => [
        row.topic,
        row.partition,
        row.startOffset,
        row.highWatermark ?? '-',
        row.ready ?? '-',
        row.inflight,
        row.delayed,
        row.archiving,
        row.oldestAgeMs ? formatDuration(row.oldestAgeMs) : '-',
      ]),
    ]);
  if (members.length > 0)
    printTable([['client', 'host', 'member'], ...members.map(({ id, clientId, host }) => [clientId || '-', host, id])]);
}
