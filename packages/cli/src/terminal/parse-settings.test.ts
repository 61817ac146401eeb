import { topicSettings } from '@moldau/core';
import { expect, test } from 'vitest';
import { parseSettings } from './parse-settings.ts';

test('a topic setting gets its canonical name and a trimmed value', () => {
  const pairs = ['retention.ms = 1000', ' Segment_Bytes=\t2000000 ', 'cleanup.policy=', 'other=a=b'];
  expect(parseSettings('config', pairs, topicSettings)).toEqual({
    'retention.ms': '1000',
    'segment.bytes': '2000000',
    'cleanup.policy': '',
    other: 'a=b',
  });
  expect(() => parseSettings('config', ['retention.ms'], topicSettings)).toThrow(
    '--config retention.ms: write it as name=value',
  );
});
