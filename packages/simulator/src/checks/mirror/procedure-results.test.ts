import type { Offset, Timestamp } from '@moldau/core';
import { encodeBatch } from '@moldau/records';
import { expect, test } from 'vitest';
import type { SourceBatch } from '../../source/source-log.ts';
import { SOURCE_TOPICS } from '../../source/source-topics.ts';
import { type AppendedBatch, CopyHistory } from './copy-history.ts';
import { PartitionTruth } from './partition-truth.ts';
import { checkPromotedRecords } from './procedure-results.ts';

const stored = encodeBatch({ records: [{ timestamp: 0 as Timestamp, key: null, value: null }] });
const sourceBatches = [0, 1, 2].map((baseOffset) => ({ baseOffset, stored, checksums: new Set([0]) }) as SourceBatch);
const sourceLog = {
  startOffset: 0,
  visibleEnd: sourceBatches.length,
  batches: sourceBatches,
  batchAt: (offset: number) => sourceBatches[offset],
  has: (batch: SourceBatch) => sourceBatches.includes(batch),
};

function copyOf(source: SourceBatch): AppendedBatch {
  const endOffset = (source.baseOffset + 1) as Offset;
  return { baseOffset: source.baseOffset as Offset, endOffset, hasRecords: true, source, open: new Map() };
}

/** Checks a promotion whose leader has committed `batches`, and reports gaps in all of its log. */
function checkPromotion(topic: string, batches: readonly AppendedBatch[]): void {
  const history = new CopyHistory(topic, 0);
  history.commit(sourceBatches.map(copyOf), 0);
  history.observeReplica({ startOffset: 0, gapsBelow: sourceBatches.length });
  history.commit(batches, sourceBatches.length);
  const checks = { historyOf: () => history, commits: { of: () => new Map() } };
  const truth = { world: { machines: [] }, source: { log: () => sourceLog }, checks };
  checkPromotedRecords(new PartitionTruth(truth as never, { partition: 0 } as never));
}

test('a promoted log may lack a batch of the source only if its topic is compacted', () => {
  const batches = [copyOf(sourceBatches[0]!), copyOf(sourceBatches[2]!)];
  expect(() => checkPromotion(SOURCE_TOPICS.compacted, batches)).not.toThrow();
  expect(() => checkPromotion(SOURCE_TOPICS.plain, batches)).toThrow(/PR1.*never had the source's batch at offset 1/);
});

test('a batch that the source lacks is left uncompared only if its topic is compacted', () => {
  const batches = sourceBatches.map(copyOf);
  const foreign = copyOf({ ...sourceBatches[1]! });
  // The check has seen the source's batch at that offset too.
  const both = batches.toSpliced(1, 0, foreign);
  expect(() => checkPromotion(SOURCE_TOPICS.compacted, both)).not.toThrow();
  expect(() => checkPromotion(SOURCE_TOPICS.plain, both)).toThrow(/PR1.*at offset 1 that the source does not have/);
});
