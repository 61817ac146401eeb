import { type MetadataRecord, metadataRecord } from '@moldau/kafka-protocol';
import { expect, test } from 'vitest';
import { decisionParts } from './decision-parts.ts';

const setting = (value: string) =>
  metadataRecord('ConfigRecord', { resourceType: 2, resourceName: 'web', name: 'retention.ms', value });
const sizes = (records: MetadataRecord[]) => decisionParts(records).map((part) => part.length);

test('a decision of usual size is one batch', () => {
  expect(sizes([])).toEqual([]);
  expect(sizes(Array(190).fill(setting('1')))).toEqual([190]);
});

test('a large one is a transaction of several, none of them long', () => {
  const parts = decisionParts(Array(1200).fill(setting('1')));
  expect(parts.flat().map(({ type }) => type)).toEqual([
    'BeginTransactionRecord',
    ...Array(1200).fill('ConfigRecord'),
    'EndTransactionRecord',
  ]);
  expect(Math.max(...parts.map((part) => part.length))).toBeLessThanOrEqual(201);
  expect(sizes(Array(20).fill(setting('x'.repeat(100_000))))).toHaveLength(20);
});
