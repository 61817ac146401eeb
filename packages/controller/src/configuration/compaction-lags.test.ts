import { type Configuration, Errors } from '@moldau/core';
import { type ConfigurationImage, ResourceType } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { ControllerHarness } from '../testing/controller-harness.ts';

const [MIN, MAX] = ['min.compaction.lag.ms', 'max.compaction.lag.ms'];
const [NODE_MIN, NODE_MAX] = ['log.cleaner.min.compaction.lag.ms', 'log.cleaner.max.compaction.lag.ms'] as const;
const { TOPIC, BROKER } = ResourceType;
const { NONE, INVALID_CONFIG } = Errors;

type Settings = Record<string, string | null>;
type Change = [type: ResourceType, name: string, settings: Settings];

function start(configuration: Partial<Configuration> = {}) {
  const cluster = new ControllerHarness(configuration);
  cluster.startAll(1, 2, 3);
  const configsOf = (settings: Settings) =>
    Object.entries(settings).map(([name, value]) => ({ name, value, configOperation: value === null ? 1 : 0 }));
  const request = (changes: Change[]) => ({
    resources: changes.map(([resourceType, resourceName, settings]) => {
      return { resourceType, resourceName, configs: configsOf(settings) };
    }),
    validateOnly: false,
  });
  return {
    cluster,
    create: (name: string, settings: Settings) => cluster.create(name, { configs: configsOf(settings) }),
    alter: (...change: Change) => cluster.call('incrementalAlterConfigs', request([change])).responses[0]!,
    alterAll: (...changes: Change[]) => cluster.call('incrementalAlterConfigs', request(changes)).responses,
    replace: (...change: Change) => cluster.call('alterConfigs', request([change])).responses[0]!,
  };
}

test('a topic cannot be created with a minimum compaction lag above the maximum', () => {
  const { cluster, create } = start({ [NODE_MAX]: 5000 });
  expect(create('web', { [MIN]: '60000', [MAX]: '1000' })).toMatchObject({
    errorCode: INVALID_CONFIG,
    errorMessage: expect.stringContaining(`${MIN}=60000 of topic 'web' exceeds ${MAX}=1000 of topic 'web'`),
  });
  expect(create('web', { [MIN]: '5001' }).errorMessage).toContain(`exceeds ${NODE_MAX}=5000`);
  expect(cluster.image.topicNamed('web')).toBeUndefined();
  expect(create('web', { [MIN]: '5000' }).errorCode).toBe(NONE);
  expect(create('logs', { [MIN]: '60000', [MAX]: '9223372036854775807' }).errorCode).toBe(NONE);
});

test('a change of a topic is checked against the values that stay and those that it inherits', () => {
  const { cluster, create, alter, replace } = start({ [NODE_MAX]: 5000 });
  create('web', { [MIN]: '8000', [MAX]: '9000' });
  expect(alter(TOPIC, 'web', { [MAX]: '7000', 'retention.ms': '1' }).errorCode).toBe(INVALID_CONFIG);
  expect(alter(TOPIC, 'web', { [MAX]: null }).errorCode).toBe(INVALID_CONFIG);
  expect(replace(TOPIC, 'web', { [MIN]: '8000' }).errorCode).toBe(INVALID_CONFIG);
  expect(Object.fromEntries(cluster.image.configs.of(TOPIC, 'web'))).toEqual({ [MIN]: '8000', [MAX]: '9000' });
  expect(alter(TOPIC, 'web', { [MIN]: '1', [MAX]: '2' }).errorCode).toBe(NONE);
});

test("a change of the brokers' defaults is checked for each broker and each topic", () => {
  const { create, alter } = start();
  expect(alter(BROKER, '', { [NODE_MIN]: '60000', [NODE_MAX]: '1000' }).errorCode).toBe(INVALID_CONFIG);
  expect(alter(BROKER, '2', { [NODE_MAX]: '9000' }).errorCode).toBe(NONE);
  expect(alter(BROKER, '', { [NODE_MIN]: '9001' }).errorMessage).toContain(`${NODE_MAX}=9000 of broker 2`);
  expect(create('web', { [MIN]: '9001' }).errorMessage).toContain('of broker 2');
  create('web', { [MAX]: '1000' });
  expect(alter(BROKER, '', { [NODE_MIN]: '2000' }).errorMessage).toContain(`${MAX}=1000 of topic 'web'`);
  expect(alter(BROKER, '3', { [NODE_MIN]: '2000' }).errorCode).toBe(INVALID_CONFIG);
  expect(alter(BROKER, '', { [NODE_MIN]: '1000' }).errorCode).toBe(NONE);
});

test('two resources of one request cannot contradict each other', () => {
  const { create, alterAll } = start();
  create('web', {});
  const responses = alterAll([BROKER, '', { [NODE_MIN]: '2000' }], [TOPIC, 'web', { [MAX]: '1000' }]);
  expect(responses.map(({ errorCode }) => errorCode)).toEqual([NONE, INVALID_CONFIG]);
});

test('lags that already contradict each other block only new compacted topics, and can be corrected', () => {
  const { cluster, create, alter } = start({ [NODE_MIN]: 60_000, [NODE_MAX]: 1000 });
  expect(create('__consumer_offsets', { 'cleanup.policy': 'compact' }).errorCode).toBe(NONE);
  expect(create('state', { 'cleanup.policy': 'compact' }).errorCode).toBe(INVALID_CONFIG);
  expect(create('web', {}).errorCode).toBe(NONE);
  expect(alter(TOPIC, 'web', { 'cleanup.policy': 'delete,compact' }).errorCode).toBe(INVALID_CONFIG);
  expect(alter(TOPIC, 'web', { 'retention.ms': '5' }).errorCode).toBe(NONE);
  expect(alter(BROKER, '', { 'log.retention.ms': '5' }).errorCode).toBe(NONE);
  (cluster.image.configs as ConfigurationImage).set({ type: TOPIC, name: 'web' }, MAX, '1'); // as an earlier release stored it
  expect(alter(BROKER, '', { [NODE_MIN]: '1000' }).errorCode).toBe(NONE);
  expect(alter(TOPIC, 'web', { [MAX]: '2' }).errorCode).toBe(INVALID_CONFIG);
  expect(alter(TOPIC, 'web', { [MAX]: null }).errorCode).toBe(NONE);
});
