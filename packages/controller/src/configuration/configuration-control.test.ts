import { Errors, formatSetting, idleSettings, nodeSettings, type Setting } from '@moldau/core';
import { ResourceType } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { ControllerHarness, ids } from '../testing/controller-harness.ts';

const settings = Object.entries<Setting>({ ...nodeSettings, ...idleSettings });
const scopeOf = ([, { scope }]: (typeof settings)[number]) => scope;
const {
  'per-broker': changeable = [],
  'cluster-wide': common = [],
  undefined: fixed = [],
} = Object.groupBy(settings, (entry) => String(scopeOf(entry)) as 'per-broker' | 'cluster-wide' | 'undefined');

function twoBrokers(): ControllerHarness {
  const cluster = new ControllerHarness();
  cluster.startAll(1, 2);
  return cluster;
}

/** Sets each setting to its default, or to its minimum if it has none. */
function set(cluster: ControllerHarness, resourceName: string, entries: typeof settings): number[] {
  return entries.map(([name, setting]) => {
    const value = formatSetting(setting, setting.default) ?? String(setting.min ?? '');
    const configs = [{ name, configOperation: 0, value }];
    const resources = [{ resourceType: ResourceType.BROKER, resourceName, configs }];
    return cluster.call('incrementalAlterConfigs', { resources, validateOnly: false }).responses[0]!.errorCode;
  });
}

test('every dynamic setting can be set per broker and cluster-wide', () => {
  const cluster = twoBrokers();
  for (const resourceName of ['1', '']) {
    const allowed = changeable.filter(([, { brokerOnly }]) => resourceName !== '' || !brokerOnly);
    expect(new Set(set(cluster, resourceName, allowed))).toEqual(new Set([Errors.NONE]));
    const names = [...cluster.image.configs.of(ResourceType.BROKER, resourceName).keys()];
    expect(names).toEqual(expect.arrayContaining(allowed.map(([name]) => name)));
    expect(new Set(set(cluster, resourceName, fixed))).toEqual(new Set([Errors.INVALID_REQUEST]));
  }
  expect(changeable.map(([name]) => name)).toEqual(
    expect.arrayContaining(['log.retention.ms', 'num.io.threads', 'producer.id.expiration.ms', 'max.connections']),
  );
});

test('files, URLs, classes and secrets cannot be set remotely, except for listener key and trust stores', () => {
  const cluster = twoBrokers();
  const loading = settings.filter(
    ([name, { sensitive }]) => sensitive || /(?:location|url|file|\.dirs?|class(?:\.name)?|\.config)$/.test(name),
  );
  const forms = loading
    .filter(([, { type }]) => type === 'string' || type === 'list')
    .flatMap(([name, setting]): typeof settings =>
      ['', 'listener.name.out.', 'listener.name.out.plain.'].map((prefix) => [prefix + name, setting]),
    );
  expect(forms.map(([name]) => name)).toEqual(expect.arrayContaining(['sasl.jaas.config', 'schema.registry.url']));
  for (const resourceName of ['1', '']) {
    const errors = set(cluster, resourceName, forms);
    expect(forms.filter((_, index) => errors[index] === Errors.NONE).map(([name]) => name)).toEqual([
      'listener.name.out.ssl.keystore.location',
      'listener.name.out.ssl.keystore.key.location',
      'listener.name.out.ssl.truststore.location',
      ...(resourceName === '' ? [] : ['cordoned.log.dirs']),
    ]);
  }
});

function alterBroker(resourceName: string, name: string, value: string, cluster = twoBrokers()) {
  const resources = [{ resourceType: ResourceType.BROKER, resourceName, configs: [{ name, value }] }];
  return cluster.call('alterConfigs', { resources, validateOnly: false }).responses[0]!;
}

test.each([
  ['sasl.kerberos.service.name', 'kafka'],
  ['sasl.kerberos.ticket.renew.jitter', '0.1'],
  ['sasl.kerberos.principal.to.local.rules', 'RULE:[1:$1],DEFAULT'],
  ['listener.name.out.sasl.kerberos.service.name', 'kafka'],
  ['listener.name.out.gssapi.sasl.login.refresh.buffer.seconds', '100'],
  ['listener.name.out.num.network.threads', '4'],
  ['metric.reporters', 'com.example.Reporter'],
  ['remote.log.reader.threads', '5'],
])("AlterConfigs accepts Kafka's dynamic setting %s, which has no effect", (name, value) => {
  expect(alterBroker('1', name, value).errorCode).toBe(Errors.NONE);
});

test.each([
  ['1', 'principal.builder.class', 'would weaken security'],
  ['1', 'config.providers', 'would weaken security'],
  ['1', 'listener.name.out.ssl.provider', 'would weaken security'],
  ['1', 'ssl.trustmanager.algorithm', 'would weaken security'],
  ['1', 'sasl.kerberos.ticket.renew.jitter', 'sasl.kerberos.ticket.renew.jitter=x'],
  ['', 'sasl.kerberos.service.name', 'for one broker only'],
  ['1', 'my.plugin.setting', 'no such setting'],
  ['1', 'cleanup.policy', 'did you mean log.cleanup.policy?'],
])("AlterConfigs for broker '%s' rejects %s and names the cause", (broker, name, cause) => {
  const errorMessage = expect.stringContaining(cause);
  expect(alterBroker(broker, name, 'x')).toMatchObject({ errorCode: Errors.INVALID_REQUEST, errorMessage });
});

test('settings that leaders and the controller must agree on are cluster-wide only', () => {
  const cluster = new ControllerHarness();
  cluster.startAll(1, 2);
  const names = common.map(([name]) => name).filter((name) => !name.startsWith('balancer.'));
  expect(names).toEqual([
    'controller.quorum.size',
    'role.members',
    'log.durability',
    'min.insync.replicas',
    'leader.handover.timeout.ms',
  ]);
  expect(set(cluster, '', common)).toEqual(common.map(() => Errors.NONE));
  expect(set(cluster, '1', common)).toEqual(common.map(() => Errors.INVALID_CONFIG));
});

test('controller.quorum.size is not stored with operations.version.enable=false', () => {
  const errorMessage = expect.stringContaining('operations.version.enable');
  const cluster = new ControllerHarness({ 'operations.version.enable': false });
  expect(alterBroker('', 'controller.quorum.size', '5', cluster)).toMatchObject({
    errorCode: Errors.INVALID_REQUEST,
    errorMessage,
  });
});

test('a broker that is not registered has no settings', () => {
  const entries = changeable.slice(0, 1);
  expect([...set(twoBrokers(), '3', entries), ...set(twoBrokers(), 'one', entries)]).toEqual([
    Errors.INVALID_REQUEST,
    Errors.INVALID_REQUEST,
  ]);
});

test('a group can be configured before it exists, within the bounds of the nodes', () => {
  const cluster = twoBrokers();
  const alter = (resourceName: string, name: string, value: string) => {
    const resources = [
      { resourceType: ResourceType.GROUP, resourceName, configs: [{ name, configOperation: 0, value }] },
    ];
    return cluster.call('incrementalAlterConfigs', { resources, validateOnly: false }).responses[0]!;
  };
  expect(alter('billing', 'consumer.session.timeout.ms', '50000').errorCode).toBe(Errors.NONE);
  expect([...cluster.image.configs.of(ResourceType.GROUP, 'billing')]).toEqual([
    ['consumer.session.timeout.ms', '50000'],
  ]);
  expect(alter('billing', 'consumer.session.timeout.ms', '1000')).toMatchObject({
    errorCode: Errors.INVALID_CONFIG,
    errorMessage: 'consumer.session.timeout.ms=1000: must be at least 45000 (group.consumer.min.session.timeout.ms)',
  });
  expect(alter('billing', 'consumer.heartbeat.interval.ms', '99999').errorCode).toBe(Errors.INVALID_CONFIG);
  expect(alter('billing', 'consumer.heartbeat.interval.ms', 'soon').errorCode).toBe(Errors.INVALID_CONFIG);
  expect(alter('billing', 'retention.ms', '1').errorCode).toBe(Errors.INVALID_CONFIG);
  expect(alter('', 'consumer.session.timeout.ms', '50000').errorCode).toBe(Errors.INVALID_REQUEST);
});

test("the controller uses its own node's value of unclean.leader.election.enable", () => {
  const cluster = new ControllerHarness({ 'node.id': 1 });
  cluster.startAll(1, 2, 3);
  cluster.create('web', {
    numPartitions: -1,
    replicationFactor: -1,
    assignments: [{ partitionIndex: 0, brokerIds: [3, 2] }],
  });
  cluster.propose([3]);
  cluster.kill(3);
  const leaderWith = (resourceName: string, value: string) => {
    const configs = [{ name: 'unclean.leader.election.enable', configOperation: 0, value }];
    const resources = [{ resourceType: ResourceType.BROKER, resourceName, configs }];
    cluster.call('incrementalAlterConfigs', { resources, validateOnly: false });
    cluster.call('tick', undefined);
    return cluster.partition().leader;
  };
  expect([leaderWith('1', 'false'), leaderWith('', 'true'), leaderWith('1', 'true')]).toEqual(ids(-1, -1, 2));
});

test('the logger root stands for log.level of its broker, and no other logger exists', () => {
  const cluster = twoBrokers();
  const alter = (resourceName: string, name: string, value: string | null) => {
    const configs = [{ name, configOperation: value === null ? 1 : 0, value }];
    const resources = [{ resourceType: ResourceType.BROKER_LOGGER, resourceName, configs }];
    return cluster.call('incrementalAlterConfigs', { resources, validateOnly: false }).responses[0]!;
  };
  const level = () => cluster.image.configs.of(ResourceType.BROKER, '2').get('log.level');
  expect(alter('2', 'root', 'DEBUG')).toMatchObject({
    errorCode: Errors.NONE,
    resourceType: ResourceType.BROKER_LOGGER,
  });
  expect(alter('2', 'kafka.log', 'WARN').errorMessage).toContain('the only logger is root');
  expect(alter('2', 'root', 'LOUD').errorCode).toBe(Errors.INVALID_REQUEST);
  expect(alter('', 'root', 'WARN').errorCode).toBe(Errors.INVALID_REQUEST);
  expect(alter('9', 'root', 'WARN').errorMessage).toContain('not registered');
  expect(level()).toBe('debug');
  expect(alter('2', 'root', null).errorCode).toBe(Errors.NONE);
  expect(level()).toBeUndefined();
});

test.each([
  ['log.cleanup.policy', 'COMPACT, Delete', 'compact, delete'],
  ['compression.type', 'ZSTD', 'zstd'],
  ['log.message.timestamp.type', 'logappendtime', 'LogAppendTime'],
  ['log.durability', 'PAGE_CACHE', 'page-cache'],
  ['log.level', 'OFF', 'off'],
])('%s=%s is stored as earlier versions spell it', (name, value, stored) => {
  const resources = [
    { resourceType: ResourceType.BROKER, resourceName: '', configs: [{ name, configOperation: 0, value }] },
  ];
  for (const api of ['incrementalAlterConfigs', 'alterConfigs'] as const) {
    const cluster = twoBrokers();
    cluster.call(api, { resources, validateOnly: false });
    expect(cluster.image.configs.of(ResourceType.BROKER, '').get(name)).toBe(stored);
  }
});

test('a new topic stores its keywords as earlier versions spell them', () => {
  const cluster = twoBrokers();
  const configs = [{ name: 'cleanup.policy', value: 'Compact' }];
  const topics = [{ name: 'web', numPartitions: 1, replicationFactor: 1, assignments: [], configs }];
  cluster.call('createTopics', { topics, timeoutMs: 1000, validateOnly: false });
  expect(cluster.image.configs.of(ResourceType.TOPIC, 'web').get('cleanup.policy')).toBe('compact');
});

const [APPEND, SUBTRACT] = [2, 3];

/** Returns the new value of the list, or the error message. */
function change(cluster: ControllerHarness, scope: string, name: string, configOperation: number, value: string) {
  const resources = [
    { resourceType: ResourceType.BROKER, resourceName: scope, configs: [{ name, configOperation, value }] },
  ];
  const [result] = cluster.call('incrementalAlterConfigs', { resources, validateOnly: false }).responses;
  return result!.errorMessage ?? cluster.image.configs.of(ResourceType.BROKER, scope).get(name);
}

function withFiles(name: string, ...values: string[]): ControllerHarness {
  const cluster = new ControllerHarness({ 'node.id': 9 });
  cluster.startAll(1, 2, 3);
  for (const [at, value] of values.entries()) cluster.heartbeat(at + 1, { staticLists: new Map([[name, value]]) });
  return cluster;
}

test("the first change of a role keeps the roles in the brokers' files, and fails if the files differ", () => {
  const roles = 'role.members';
  expect(change(withFiles(roles, 'a:x,b:y', 'b:y,a:x'), '', roles, APPEND, 'c:z')).toBe('a:x,b:y,c:z');
  expect(change(withFiles(roles, 'a:x,b:y'), '', roles, SUBTRACT, 'a:x')).toBe('b:y');
  const split = withFiles(roles, 'a:x', 'b:y');
  expect(change(split, '', roles, APPEND, 'c:z')).toContain('the files of nodes 1, 2 do not agree');
  change(split, '', roles, 0, 'a:x');
  expect(change(split, '', roles, APPEND, 'c:z')).toBe('a:x,c:z');
});

test("appending for one broker starts from the cluster's value, or else from that broker's file", () => {
  const name = 'max.connections.per.ip.overrides';
  const cluster = withFiles(name, 'a:0', 'b:0');
  expect(change(cluster, '2', name, APPEND, 'c:1')).toBe('b:0,c:1');
  cluster.kill(1);
  expect(change(cluster, '1', name, APPEND, 'c:1')).toContain('node 1 has not reported');
  change(cluster, '', name, 0, 'd:0');
  expect(change(cluster, '3', name, APPEND, 'c:1')).toBe('d:0,c:1');
});
