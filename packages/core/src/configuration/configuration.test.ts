import { describe, expect, test } from 'vitest';
import { clientConfiguration } from './client-configuration.ts';
import { clientSettings } from './client-settings.ts';
import { defaultConfiguration, resolveTopicConfiguration } from './configuration.ts';
import { idleSettings } from './idle-settings.ts';
import { nodeSettings } from './node-settings.ts';
import { formatSetting, parseSetting, parseValue } from './parse-setting.ts';
import { reasonWithoutEffect } from './reason-without-effect.ts';
import { type Setting, UNBOUNDED } from './setting.ts';
import { topicSettings } from './topic-settings.ts';

describe('configuration', () => {
  test('is typed by the table and takes overrides', () => {
    const configuration = defaultConfiguration({ 'node.id': 3, 'log.durability': 'page-cache' });
    const lag: number = configuration['replica.lag.time.max.ms'];
    const rack: string | null = configuration['broker.rack'];
    expect([lag, rack, configuration['node.id'], configuration['log.durability']]).toEqual([
      30_000,
      null,
      3,
      'page-cache',
    ]);
    expect(Object.isFrozen(configuration)).toBe(true);
  });

  test("a topic's own value wins over the node's, the node's over the default", () => {
    const node = defaultConfiguration({ 'log.segment.bytes': 5_000_000, 'min.insync.replicas': 2 });
    const topic = resolveTopicConfiguration(
      node,
      new Map([
        ['min.insync.replicas', '1'],
        ['cleanup.policy', 'compact, delete'],
      ]),
    );
    expect(topic['segment.bytes']).toBe(5_000_000);
    expect(topic['min.insync.replicas']).toBe(1);
    expect(topic['cleanup.policy']).toEqual(['compact', 'delete']);
    expect(topic['log.durability']).toBe('fsync');
  });

  test('client options are the settings in camel case, and are validated', () => {
    const client = clientConfiguration({ lingerMs: 20, acks: -1, maxInFlightRequestsPerConnection: 1 });
    expect([client['linger.ms'], client.acks, client['max.in.flight.requests.per.connection']]).toEqual([20, 'all', 1]);
    expect(() => clientConfiguration({ maxPollRecords: 0 })).toThrow('maxPollRecords=0: must be at least 1');
    expect(() => clientConfiguration({ linger: 5 } as never)).toThrow("unknown option 'linger'");
  });
});

test.each([
  ['log.retention.minutes', '10', 'no such setting; did you mean retention.ms? 10 minutes are 600000'],
  ['log.retention.hours', '10', 'no such setting; did you mean retention.ms? 10 hours are 36000000'],
  ['log.retention.ms', '10', 'no such setting; did you mean retention.ms?'],
  ['Retention.ms ', '10', 'no such setting; did you mean retention.ms?'],
  ['segment.byts', '10', 'no such setting; did you mean segment.bytes?'],
])('a topic has no %s, and the error suggests the correct name and value', (name, value, reason) => {
  expect(parseSetting(name, value, topicSettings)).toEqual({ error: `${name}: ${reason}` });
});

test.each([
  ['retention.ms=7d', 'not a whole number of ms; 7d is 604800000'],
  ['retention.ms=7 days', 'not a whole number of ms; 7 days is 604800000'],
  ['retention.ms=1.5h', 'not a whole number of ms; 1.5h is 5400000'],
  ['retention.ms=soon', 'not a whole number of ms'],
  ['segment.bytes=1GB', 'not a whole number of bytes; 1GB is 1000000000'],
  ['segment.bytes=1GiB', 'not a whole number of bytes; 1GiB is 1073741824'],
  ['flush.messages=many', 'not a whole number'],
])('%s is rejected with its unit and the equivalent number', (pair, reason) => {
  const [name = '', value = ''] = pair.split('=');
  expect(parseSetting(name, value, topicSettings)).toEqual({ error: `${pair}: ${reason}` });
});

describe('the table', () => {
  const rows = [nodeSettings, topicSettings, clientSettings].flatMap((table) =>
    Object.entries<Setting>(table).map(([name, setting]) => ({ name, setting })),
  );

  test('every default is a value that its own row allows', () => {
    for (const { name, setting } of rows) {
      const text = formatSetting(setting, setting.default);
      if (text !== null) expect([name, parseValue(name, setting, text)]).toEqual([name, { value: setting.default }]);
    }
  });

  test('every description is a sentence on one line', () => {
    for (const { name, setting } of rows) expect(setting.meaning, name).toMatch(/^[A-Z][^\n]*\.$/);
  });

  test('a setting is listed as idle only if it has no effect', () => {
    expect(Object.keys(idleSettings).filter((name) => reasonWithoutEffect(name) === undefined)).toEqual([]);
  });

  test('no limit prints as Java prints it', () => {
    expect(formatSetting(nodeSettings['log.flush.interval.ms'], UNBOUNDED)).toBe('9223372036854775807');
  });
});
