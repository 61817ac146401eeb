import type { Log } from '../log/log.ts';

/**
 * Bounds the memory of producer state with `log.durability=page-cache`. That state has an entry for each unflushed
 * batch of an idempotent producer, because a snapshot must describe a flushed offset. So if the logs together have more
 * than `batchesMax` such batches, those with at least the average number are flushed. Call it about once a second.
 */
export function limitProducerHistory(logs: Iterable<Log>, batchesMax: number): void {
  const unflushed: Log[] = [];
  let batches = 0;
  for (const log of logs) {
    if (log.producers.untrimmedBatches === 0 || log.settings['log.durability'] === 'fsync') continue;
    unflushed.push(log);
    batches += log.producers.untrimmedBatches;
  }
  if (batches <= batchesMax) return;
  for (const log of unflushed) {
    if (log.producers.untrimmedBatches * unflushed.length < batches) continue;
    log.producers.untrimmedBatches = 0;
    // The flush fails only if the log has stopped.
    log.flushSegments().then(
      () => log.producers.trim(),
      () => {},
    );
  }
}
