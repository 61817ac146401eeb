import { Errors, idleSettings, nodeSettings, type TopicId, topicSettings } from '@moldau/core';
import { metadataRecord } from '@moldau/kafka-protocol';
import { describe, expect, test } from 'vitest';
import { BrokerCluster } from '../../testing/broker-cluster.ts';

const TOPIC = 2;
const BROKER = 4;
const GROUP = 32;

const cluster = new BrokerCluster({
  configuration: { 'log.retention.ms': 1000, 'broker.rack': 'r1', 'num.partitions': 1 },
});
const configs = { 'retention.ms': '5', 'cleanup.policy': 'compact' };
cluster.createTopic({ id: 'AAAAAAAAAAAAAAAAAAAACA' as TopicId, name: 'web', replicas: [1], configs });
cluster.createTopic({ id: 'AAAAAAAAAAAAAAAAAAAADA' as TopicId, name: 'plain', replicas: [1] });
const set = (resourceName: string, name: string, value: string) =>
  cluster.controller.publish(metadataRecord('ConfigRecord', { resourceType: BROKER, resourceName, name, value }));
set('', 'log.retention.ms', '3000');
set('1', 'log.retention.ms', '4000');
set('', 'message.max.bytes', '2000');
cluster.run(5);
const client = cluster.broker().connect();

function send(resourceType: number, resourceName: string, configurationKeys: string[] | null = null) {
  const resources = [{ resourceType, resourceName, configurationKeys }];
  return client.call('describeConfigs', { resources, includeSynonyms: true, includeDocumentation: true }).results[0]!;
}

describe('describeConfigs', () => {
  test('reports the source of a topic config and the values that it overrides', () => {
    const [retention] = send(TOPIC, 'web', ['retention.ms']).configs;
    expect(retention).toMatchObject({
      name: 'retention.ms',
      value: '5',
      configSource: 1,
      readOnly: false,
      configType: 5,
    });
    expect(retention!.synonyms.map(({ name, value, source }) => [source, name, value])).toEqual([
      [1, 'retention.ms', '5'],
      [2, 'log.retention.ms', '4000'],
      [3, 'log.retention.ms', '3000'],
      [4, 'log.retention.ms', '1000'],
      [5, 'log.retention.ms', '604800000'],
    ]);
    expect(retention!.documentation).toMatch(/\w/);
  });

  test('describes each resource once, with its own overrides', () => {
    const resources = ['plain', 'web', 'plain', 'web'].map((resourceName) => {
      return { resourceType: TOPIC, resourceName, configurationKeys: ['retention.ms'] };
    });
    const { results } = client.call('describeConfigs', { resources });
    expect(results.map(({ resourceName, configs: [retention] }) => [resourceName, retention!.value])).toEqual([
      ['plain', '4000'],
      ['web', '5'],
    ]);
  });

  test("a group has a few settings, each its own or the node's", () => {
    const configs = { resourceType: GROUP, resourceName: 'g', name: 'consumer.session.timeout.ms', value: '50000' };
    cluster.controller.publish(metadataRecord('ConfigRecord', configs));
    cluster.run(5);
    const { configs: described } = send(GROUP, 'g');
    expect(described.find(({ name }) => name === 'share.auto.offset.reset')).toMatchObject({ value: 'latest' });
    const ofConsumers = described.filter(({ name }) => name.startsWith('consumer.'));
    expect(ofConsumers.map(({ name, value, configSource }) => [name, value, configSource])).toEqual([
      ['consumer.session.timeout.ms', '50000', 8],
      ['consumer.heartbeat.interval.ms', '5000', 5],
      ['consumer.assignment.interval.ms', '1000', 5],
    ]);
    expect(send(GROUP, '').errorCode).toBe(Errors.INVALID_REQUEST);
  });

  test('lists every setting of a topic and of this broker once', () => {
    expect(send(TOPIC, 'web').configs.map(({ name }) => name)).toEqual(Object.keys(topicSettings));
    expect(send(BROKER, '1').configs.map(({ name }) => name)).toEqual([
      ...Object.keys({ ...nodeSettings, ...idleSettings }),
      'broker.id',
      'log.dir',
      'log.retention.hours',
      'log.roll.hours',
    ]);
  });

  test("reports a broker's settings under Kafka's older names too, in their units", () => {
    const configuration = { 'log.dirs': ['/a', '/b'], 'log.roll.ms': 7_200_000, 'log.retention.ms': -1 };
    const configurationKeys = ['broker.id', 'log.dir', 'log.retention.hours', 'log.roll.hours'];
    const resources = [{ resourceType: BROKER, resourceName: '1', configurationKeys }];
    const { results } = new BrokerCluster({ configuration }).broker().connect().call('describeConfigs', { resources });
    expect(results[0]!.configs.map(({ value }) => value)).toEqual(['1', '/a', '-1', '2']);
    // As in Kafka, setting the retention in milliseconds leaves the setting in hours at its default.
    const [hours] = send(BROKER, '1', ['log.retention.hours']).configs;
    expect(hours).toMatchObject({ value: '168', configSource: 5, readOnly: true, configType: 3 });
  });

  test('reports a setting without effect as such, also that of a listener', () => {
    const names = ['sasl.kerberos.service.name', 'listener.name.out.sasl.kerberos.service.name'];
    for (const name of names) set('1', name, 'kafka');
    cluster.run(5);
    const entry = { value: 'kafka', documentation: 'Changes nothing: there is no Kerberos.' };
    expect(send(BROKER, '1', names).configs).toMatchObject([entry, entry]);
  });

  test('marks static settings as read-only', () => {
    const { configs } = send(BROKER, '1', ['broker.rack', 'log.retention.ms', 'num.partitions', 'log.cleaner.enable']);
    expect(configs.map(({ name, value, readOnly, configSource }) => [name, value, readOnly, configSource])).toEqual(
      expect.arrayContaining([
        ['broker.rack', 'r1', true, 4],
        ['log.retention.ms', '4000', false, 2],
        ['num.partitions', '1', true, 4], // given, though it is the default
        ['log.cleaner.enable', 'true', true, 5],
      ]),
    );
  });

  test('returns only cluster-wide values for the default broker resource', () => {
    const { configs } = send(BROKER, '');
    expect(configs.map(({ name, value }) => [name, value]).sort()).toEqual([
      ['log.retention.ms', '3000'],
      ['message.max.bytes', '2000'],
    ]);
  });

  test.each([
    ['a topic that is not there', TOPIC, 'missing', Errors.UNKNOWN_TOPIC_OR_PARTITION],
    ['another broker', BROKER, '2', Errors.INVALID_REQUEST],
    ['what has no settings', 77, 'x', Errors.INVALID_REQUEST],
  ])('rejects %s', (_, type, name, errorCode) => {
    expect(send(type, name)).toMatchObject({ errorCode, errorMessage: expect.stringMatching(/\w/), configs: [] });
  });
});

test('the logger root shows log.level under the name that Log4j uses', () => {
  const BROKER_LOGGER = 8;
  expect(send(BROKER_LOGGER, '1').configs).toMatchObject([{ name: 'root', value: 'INFO', configSource: 6 }]);
  set('1', 'log.level', 'debug');
  cluster.run(5);
  expect(send(BROKER_LOGGER, '1').configs).toMatchObject([{ name: 'root', value: 'DEBUG' }]);
  expect(send(BROKER_LOGGER, '1', ['no.such.logger'])).toMatchObject({ errorCode: Errors.NONE, configs: [] });
  expect(send(BROKER_LOGGER, '2').errorCode).toBe(Errors.INVALID_REQUEST);
});
