import { expect, it } from 'vitest';
import { harmfulConfigs, shorterCompactionDelays } from './compare-configs.ts';

const DEFAULTS = {
  'cleanup.policy': 'delete',
  'retention.ms': '604800000',
  'retention.bytes': '-1',
  'delete.retention.ms': '86400000',
  'min.compaction.lag.ms': '0',
  'message.timestamp.type': 'CreateTime',
};
const COMPACT = { 'cleanup.policy': 'compact' };
const APPEND_TIME = { 'message.timestamp.type': 'LogAppendTime' };
const topic = (configs: object) => new Map(Object.entries({ ...DEFAULTS, ...configs }));

it.each([
  [{}, {}, []],
  [{}, { 'retention.ms': '-1' }, []],
  [{ 'retention.ms': '-1' }, { 'retention.ms': '9223372036854775807' }, []],
  [{ 'retention.ms': '-2' }, {}, ['retention.ms=-1']],
  [{}, { 'retention.ms': '1000', 'retention.bytes': '9' }, ['retention.ms=604800000', 'retention.bytes=-1']],
  [COMPACT, {}, ['cleanup.policy=compact']],
  [COMPACT, { 'retention.ms': '-1' }, []],
  [COMPACT, { 'cleanup.policy': 'compact,delete' }, ['cleanup.policy=compact']],
  [COMPACT, { ...COMPACT, 'retention.ms': '1' }, []],
  [{ 'cleanup.policy': '' }, {}, ['cleanup.policy=']],
  [{}, COMPACT, ['cleanup.policy=delete']],
  [COMPACT, { ...COMPACT, 'delete.retention.ms': '1' }, []],
  [{}, APPEND_TIME, ['message.timestamp.type=CreateTime']],
  [APPEND_TIME, APPEND_TIME, ['message.timestamp.type=CreateTime']],
  [APPEND_TIME, {}, []],
])('a copy from a topic with %j to one with %j needs %j', (source, target, needed) => {
  expect(harmfulConfigs(topic(source), topic(target)).map(({ name, needed }) => `${name}=${needed}`)).toEqual(needed);
});

it('finds shorter delays of compaction only in compacted topics', () => {
  const longer = { 'min.compaction.lag.ms': '5', 'delete.retention.ms': '86400001' };
  const found = shorterCompactionDelays(topic({ ...COMPACT, ...longer }), topic(COMPACT));
  expect(found.map(({ name }) => name)).toEqual(Object.keys(longer));
  expect(shorterCompactionDelays(topic(longer), topic({}))).toEqual([]);
});
