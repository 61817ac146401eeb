import { mapConcurrently } from '@moldau/core';
import type { Log } from '../log/log.ts';

/**
 * Bounds the memory of producer state with `log.durability=page-cache`. That state has an entry for each unflushed
 * batch of an idempotent producer, because a snapshot must describe a flushed offset. So if the logs together have more
 * than `batchesMax` such batches, those with at least the average number are flushed. It flushes two logs at a time,
 * because acknowledgements may wait for the flusher's other slots.
 */
export async function limitProducerHistory(logs: Iterable<Log>, batchesMax: number): Promise<void> {
  const unflushed: Log[] = [];
  let batches = 0;
  for (const log of logs) {
    if (log.producers.untrimmedBatches === 0 || log.settings['log.durability'] === 'fsync') continue;
    unflushed.push(log);
    batches += log.producers.untrimmedBatches;
  }
  if (batches <= batchesMax) return;
  const largest = unflushed.filter(({ producers }) => producers.untrimmedBatches * unflushed.length >= batches);
  for (const { producers } of largest) producers.untrimmedBatches = 0;
  const flushAndTrim = async (log: Log) => {
    await log.flushSegments().catch(() => {}); // The flush fails only if the log has stopped.
    log.producers.trim();
  };
  await mapConcurrently(largest, 2, flushAndTrim);
}
