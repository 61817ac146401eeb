import { expect, test } from 'vitest';
import { settingsFindings } from './settings-findings.ts';

const defaults = {
  'process.roles': 'broker,controller',
  'log.durability': 'fsync',
  'offsets.topic.replication.factor': '3',
  'transaction.state.log.replication.factor': '3',
  'broker.heartbeat.interval.ms': '500',
  'broker.session.timeout.ms': '3000',
};

function findings(changes: readonly Partial<typeof defaults>[], topics: readonly string[] = []): string[] {
  const brokers = changes.map((own, i) => ({ id: i + 1, settings: new Map(Object.entries({ ...defaults, ...own })) }));
  return settingsFindings(brokers, brokers.length, topics);
}

test('finds nothing in a cluster whose settings fit', () => {
  expect(findings([{}, {}, {}])).toEqual([]);
});

test('names each internal topic that is missing and cannot be created', () => {
  expect(findings([{}], ['__transaction_state'])).toEqual([
    'consumer groups cannot work, because __consumer_offsets cannot be created: offsets.topic.replication.factor is 3 on broker 1, but the cluster has 1 broker; start more brokers, or restart with offsets.topic.replication.factor=1',
  ]);
});

test('names the brokers that disagree on log.durability', () => {
  expect(findings([{}, { 'log.durability': 'page-cache' }, {}])).toEqual([
    expect.stringContaining('log.durability: it is fsync on broker 1, 3 and page-cache on broker 2.'),
  ]);
});

test("names a heartbeat interval that exceeds a controller's session timeout", () => {
  const slow = { 'broker.heartbeat.interval.ms': '4000', 'broker.session.timeout.ms': '9000' };
  expect(findings([slow, slow, {}])).toEqual([expect.stringMatching(/^controller 3 fences .* 4000 on broker 1, 2;/)]);
});
