import { expect, test } from 'vitest';
import { compareResponses } from './compare-responses.ts';

test('ids may differ, but not whether there is one', () => {
  expect(compareResponses('metadata', { clusterId: 'a' }, { clusterId: 'b' })).toEqual([]);
  expect(compareResponses('metadata', { clusterId: 'a' }, { clusterId: null })).toEqual([
    { path: 'clusterId', kafka: 'a', moldau: null },
  ]);
});

test('error messages may differ, but null and empty may not', () => {
  expect(compareResponses('createTopics', { errorMessage: 'No.' }, { errorMessage: null })).toEqual([]);
  expect(compareResponses('createTopics', { errorMessage: '' }, { errorMessage: null })).toHaveLength(1);
});

test('codes, offsets, order and missing entries are differences', () => {
  const kafka = {
    topics: [
      { errorCode: 3, offset: -1 },
      { errorCode: 0, offset: 0 },
    ],
    records: Buffer.from('a'),
  };
  const moldau = {
    topics: [
      { errorCode: 0, offset: 0 },
      { errorCode: 3, offset: -1 },
    ],
    records: Buffer.from('b'),
  };
  expect(compareResponses('listOffsets', kafka, moldau).map(({ path }) => path)).toEqual([
    'topics[0].errorCode',
    'topics[0].offset',
    'topics[1].errorCode',
    'topics[1].offset',
    'records',
  ]);
  expect(compareResponses('listOffsets', { topics: [] }, { topics: [{}] })).toHaveLength(1);
});

test('an API that only one broker supports is ignored', () => {
  const entry = (apiKey: number, maxVersion: number) => ({ apiKey, maxVersion });
  const kafka = { apiKeys: [entry(1, 4), entry(2, 5), entry(3, 6)] };
  expect(compareResponses('apiVersions', kafka, { apiKeys: [entry(1, 4), entry(3, 7)] })).toEqual([
    { path: 'apiKeys[1].maxVersion', kafka: 6, moldau: 7 },
  ]);
});

test('an intended default may differ, but an explicitly set value may not', () => {
  const differing = (name: string, configSource: number) =>
    compareResponses('createTopics', { name, configSource, value: '1' }, { name, configSource, value: '2' }).length;
  const chosen = 'max.decompressed.message.bytes';
  expect([differing(chosen, 5), differing(chosen, 1), differing('retention.ms', 5)]).toEqual([0, 1, 1]);
});
