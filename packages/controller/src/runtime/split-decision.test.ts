import { type MetadataRecord, metadataRecord } from '@moldau/kafka-protocol';
import { expect, test } from 'vitest';
import { splitDecision } from './split-decision.ts';

const setting = (value: string) =>
  metadataRecord('ConfigRecord', { resourceType: 2, resourceName: 'web', name: 'retention.ms', value });
const sizes = (records: MetadataRecord[]) => splitDecision(records).map((part) => part.length);

test('a decision of usual size is one batch', () => {
  expect(sizes([])).toEqual([]);
  expect(sizes(Array(190).fill(setting('1')))).toEqual([190]);
});

test('a large decision is a transaction of several bounded batches', () => {
  const parts = splitDecision(Array(1200).fill(setting('1')));
  expect(parts.flat().map(({ type }) => type)).toEqual([
    'BeginTransactionRecord',
    ...Array(1200).fill('ConfigRecord'),
    'EndTransactionRecord',
  ]);
  expect(Math.max(...parts.map((part) => part.length))).toBeLessThanOrEqual(201);
  expect(sizes(Array(20).fill(setting('x'.repeat(100_000))))).toHaveLength(20);
});
