import { defaultConfiguration, type NodeId, type Offset } from '@moldau/core';
import { metadataRecord } from '@moldau/kafka-protocol';
import { ClusterImage } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { topicConfiguration } from './topic-configuration.ts';

const BROKER = 4;
const TOPIC = 2;

function settingsOf(topic: string, changes: readonly (readonly [type: number, resource: string, value: string])[]) {
  const image = new ClusterImage();
  for (const [resourceType, resourceName, value] of changes) {
    const name = resourceType === TOPIC ? 'retention.ms' : 'log.retention.ms';
    const record = metadataRecord('ConfigRecord', { resourceType, resourceName, name, value });
    image.replay(record, { offset: 0 as Offset, epoch: 1 as never });
  }
  const configuration = defaultConfiguration({ 'log.retention.ms': 1, 'log.durability': 'page-cache' });
  return topicConfiguration(image, 7 as NodeId, configuration, topic);
}

test.each([
  ['the file', [], 1],
  ['the whole cluster', [[BROKER, '', '2']], 2],
  [
    'this broker',
    [
      [BROKER, '7', '3'],
      [BROKER, '', '2'],
      [BROKER, '8', '9'],
    ],
    3,
  ],
  [
    'the topic',
    [
      [TOPIC, 'web', '4'],
      [BROKER, '7', '3'],
      [TOPIC, 'other', '9'],
    ],
    4,
  ],
] as const)('what is set for %s wins over what stands before it', (_, changes, retention) => {
  expect(settingsOf('web', changes)['retention.ms']).toBe(retention);
});

test('internal topics use fsync regardless of the default (P2)', () => {
  expect(settingsOf('web', [])['log.durability']).toBe('page-cache');
  expect(settingsOf('__consumer_offsets', [])['log.durability']).toBe('fsync');
});
