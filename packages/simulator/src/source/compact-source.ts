import { minOf, type Offset } from '@moldau/core';
import {
  crcOf,
  decodeBatch,
  decodeControlRecord,
  filterRecords,
  isControl,
  isTransactional,
  keyBytes,
  producerIdOf,
  type RecordKey,
  recordCountOf,
} from '@moldau/records';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { SourceBatch, SourceLog } from './source-log.ts';

/**
 * Compacts the stable part of a source's log as Kafka does. A tombstone or a marker goes `retentionMs` after the first
 * pass that saw it. A batch without records is sometimes kept, as Kafka keeps each producer's last one.
 */
export function compactSource(
  log: SourceLog,
  now: number,
  retentionMs: number,
  random: Pick<SeededRandom, 'chance'>,
): void {
  const upTo = minOf(
    Array.from(log.open.values(), ({ firstOffset }) => firstOffset),
    log.highWatermark,
  ) as Offset;
  const outcomes = outcomesOf(log);
  // A transaction whose marker is not committed yet holds back the last stable offset too.
  const isStable = (batch: SourceBatch) =>
    batch.nextOffset <= upTo && (outcomes.get(batch)?.marker.isCommitted ?? true);
  const unstable = log.batches.findIndex((batch) => !isStable(batch));
  const batches = log.batches
    .slice(0, unstable < 0 ? undefined : unstable)
    .filter(({ stored }) => stored !== undefined);
  const newest = new Map<string, number>();
  for (const batch of batches.filter((each) => !isControl(each.stored!) && !outcomes.get(each)?.isAborted))
    for (const { key, offset } of decodeBatch(batch.stored!)) newest.set(String(key), offset);
  const withData = new Set<SourceBatch>();
  for (const batch of batches) {
    batch.cleanedAt ??= now;
    const hasExpired = now - batch.cleanedAt > retentionMs;
    const outcome = outcomes.get(batch);
    const keeps = (offset: number, key: RecordKey | null, hasValue: boolean) =>
      isControl(batch.stored!)
        ? withData.has(batch) || !hasExpired
        : !outcome?.isAborted && newest.get(String(keyBytes(key))) === offset && (hasValue || !hasExpired);
    const cleaned = Buffer.from(filterRecords(batch.stored!, 0, keeps));
    batch.checksums.add(crcOf(cleaned));
    batch.stored = recordCountOf(cleaned) > 0 || random.chance(0.3) ? cleaned : undefined;
    if (batch.stored !== undefined && outcome !== undefined) withData.add(outcome.marker);
    log.cleanedTo = Math.max(log.cleanedTo, outcome?.marker.nextOffset ?? batch.nextOffset) as Offset;
  }
}

/** The marker of each transactional batch that is still stored, if the transaction has ended. */
function outcomesOf(log: SourceLog): Map<SourceBatch, { readonly marker: SourceBatch; readonly isAborted: boolean }> {
  const outcomes = new Map<SourceBatch, { marker: SourceBatch; isAborted: boolean }>();
  const next = new Map<number, { marker: SourceBatch; isAborted: boolean }>();
  for (const batch of log.batches.toReversed()) {
    const { stored } = batch;
    if (stored === undefined || !isTransactional(stored)) continue;
    const outcome = next.get(producerIdOf(stored));
    if (isControl(stored))
      next.set(producerIdOf(stored), { marker: batch, isAborted: decodeControlRecord(stored)?.type === 'abort' });
    else if (outcome !== undefined) outcomes.set(batch, outcome);
  }
  return outcomes;
}
