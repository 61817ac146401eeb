import { expect, test } from 'vitest';
import { compareAnswers } from './compare-answers.ts';

test('ids may differ, but not whether there is one', () => {
  expect(compareAnswers('metadata', { clusterId: 'a' }, { clusterId: 'b' })).toEqual([]);
  expect(compareAnswers('metadata', { clusterId: 'a' }, { clusterId: null })).toEqual([
    { path: 'clusterId', kafka: 'a', moldau: null },
  ]);
});

test('words may differ, null and empty may not', () => {
  expect(compareAnswers('createTopics', { errorMessage: 'No.' }, { errorMessage: null })).toEqual([]);
  expect(compareAnswers('createTopics', { errorMessage: '' }, { errorMessage: null })).toHaveLength(1);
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
  expect(compareAnswers('listOffsets', kafka, moldau).map(({ path }) => path)).toEqual([
    'topics[0].errorCode',
    'topics[0].offset',
    'topics[1].errorCode',
    'topics[1].offset',
    'records',
  ]);
  expect(compareAnswers('listOffsets', { topics: [] }, { topics: [{}] })).toHaveLength(1);
});

test('what only one of them is able to do is left out', () => {
  const entry = (apiKey: number, maxVersion: number) => ({ apiKey, maxVersion });
  const kafka = { apiKeys: [entry(1, 4), entry(2, 5), entry(3, 6)] };
  expect(compareAnswers('apiVersions', kafka, { apiKeys: [entry(1, 4), entry(3, 7)] })).toEqual([
    { path: 'apiKeys[1].maxVersion', kafka: 6, moldau: 7 },
  ]);
});

test('a default may be another on purpose, a value that was set may not', () => {
  const differing = (name: string, configSource: number) =>
    compareAnswers('createTopics', { name, configSource, value: '1' }, { name, configSource, value: '2' }).length;
  const chosen = 'max.decompressed.message.bytes';
  expect([differing(chosen, 5), differing(chosen, 1), differing('retention.ms', 5)]).toEqual([0, 1, 1]);
});
