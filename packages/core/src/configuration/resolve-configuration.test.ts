import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { defaultConfiguration } from './configuration.ts';
import { parseProperties } from './properties.ts';
import { resolveClientConfiguration, resolveConfiguration } from './resolve-configuration.ts';

const HOUR = 3_600_000;

describe('sources', () => {
  test('--set wins over the environment, that over the file, that over the defaults', () => {
    const resolved = resolveConfiguration({
      properties: 'node.id=1\nnum.partitions=2\nmin.insync.replicas=2\n',
      environment: { KAFKA_NUM_PARTITIONS: '3', MOLDAU_MIN_INSYNC_REPLICAS: '3', PATH: '/bin' },
      sets: ['num.partitions=4'],
    });
    const { configuration, given } = resolved;
    expect(configuration['node.id']).toBe(1);
    expect(configuration['min.insync.replicas']).toBe(3);
    expect(configuration['num.partitions']).toBe(4);
    expect(given).toEqual(new Set(['node.id', 'num.partitions', 'min.insync.replicas']));
    expect([resolved.notes, resolved.errors]).toEqual([[], []]);
  });

  test.each([
    'cordoned.log.dirs=*',
    'balancer.mode=heal',
    'controller.quorum.size=5',
    'controller.quorum.founding=all',
    'controller.quorum.auto.join.enable=true',
    'controller.quorum.bootstrap.servers=localhost:9093',
  ])('%s causes a warning if operations.version is disabled', (properties) => {
    const disable = 'operations.version.enable=false';
    expect(resolveConfiguration({ properties, sets: [disable] }).notes).toEqual([
      `${properties.split('=')[0]}: no effect with ${disable}`,
    ]);
    expect(resolveConfiguration({ properties }).notes).toEqual([]);
  });

  test('a standalone node defaults to one replica of the internal topics', () => {
    const replicas = (...sets: string[]) =>
      resolveConfiguration({ sets }).configuration['offsets.topic.replication.factor'];
    expect(replicas()).toBe(1);
    expect(replicas('offsets.topic.replication.factor=2')).toBe(2);
    expect(replicas('controller.quorum.voters=1@a:1')).toBe(3);
  });

  test('ms wins over minutes over hours where one source has several, and a stronger source wins as a whole', () => {
    const file = 'log.retention.hours=168\nlog.retention.minutes=60\nlog.roll.hours=2\n';
    const alone = resolveConfiguration({ properties: file });
    expect(alone.configuration['log.retention.ms']).toBe(HOUR);
    expect(alone.configuration['log.roll.ms']).toBe(2 * HOUR);
    expect(alone.notes).toEqual(['log.retention.hours: not used, log.retention.minutes is set too']);
    const over = resolveConfiguration({ properties: `${file}log.retention.ms=5`, sets: ['log.retention.hours=-1'] });
    expect(over.configuration['log.retention.ms']).toBe(-1);
  });

  test('an unknown name is reported once with the nearest match; on the command line it is an error', () => {
    const { notes, errors } = resolveConfiguration({
      properties: 'log.segment.size=1048576\nretention.ms=1\nquite.another.thing=1\n',
      environment: { KAFKA_CREATE_TOPICS: 'web:6:3' },
      sets: ['num.partitioning=3', 'nonsense'],
    });
    expect(notes).toEqual([
      'log.segment.size: no such setting; did you mean log.segment.bytes?',
      'retention.ms: no such setting; did you mean log.retention.ms?',
      'quite.another.thing: no such setting',
      'KAFKA_CREATE_TOPICS: create topics with `moldau topics create`',
    ]);
    expect(errors).toEqual([
      '--set nonsense: write it as name=value',
      '--set num.partitioning: no such setting; did you mean num.partitions?',
    ]);
  });

  test('the error for an invalid value names the setting and the allowed values', () => {
    const { errors } = resolveConfiguration({
      properties: 'node.id=first\nlog.durability=maybe\nprocess.roles=brokr\n',
      environment: { KAFKA_LOG_ROLL_HOURS: '0', KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'yes' },
    });
    expect(errors).toEqual([
      'node.id=first: not a whole number',
      'log.durability=maybe: must be one of fsync, page-cache',
      'process.roles=brokr: each must be one of broker, controller',
      'KAFKA_AUTO_CREATE_TOPICS_ENABLE=yes: must be true or false',
      'KAFKA_LOG_ROLL_HOURS=0: must be at least 1',
    ]);
  });

  test('variables that images and Kubernetes use for themselves are not settings', () => {
    const environment = {
      KAFKA_LOG4J_ROOT_LOGLEVEL: 'INFO',
      KAFKA_PORT: 'tcp://10.0.0.7:9092',
      KAFKA_PORT_9092_TCP_ADDR: '10.0.0.7',
      KAFKA_SERVICE_HOST: '10.0.0.7',
      MOLDAU_1_PORT: 'tcp://10.0.0.8:9092',
      MOLDAU_BOOTSTRAP: '127.0.0.1:9092',
      MOLDAU_PROTOCOL: 'auto',
      ALLOW_PLAINTEXT_LISTENER: 'yes',
    };
    const { given, notes, errors } = resolveConfiguration({ environment });
    expect([...given, ...notes, ...errors]).toEqual([]);
  });

  test('a compose file written for Kafka configures a node', () => {
    const { configuration, notes, errors } = resolveConfiguration({
      environment: {
        CLUSTER_ID: 'MkU3OEVBNTcwNTJENDM2Qk',
        KAFKA_NODE_ID: '9',
        KAFKA_CFG_NODE_ID: '2',
        KAFKA_PROCESS_ROLES: 'broker,controller',
        KAFKA_CONTROLLER_QUORUM_VOTERS: '1@kafka-1:9093,2@kafka-2:9093',
        KAFKA_LISTENERS: 'PLAINTEXT://:19092,CONTROLLER://:9093',
        KAFKA_CONTROLLER_LISTENER_NAMES: 'CONTROLLER',
        KAFKA_INTER_BROKER_LISTENER_NAME: 'PLAINTEXT',
        KAFKA_HEAP_OPTS: '-Xmx1G',
        KAFKA_JMX_PORT: '9999',
      },
    });
    expect(configuration).toMatchObject({
      'cluster.id': 'MkU3OEVBNTcwNTJENDM2Qk',
      'node.id': 2,
      'controller.quorum.voters': ['1@kafka-1:9093', '2@kafka-2:9093'],
      listeners: ['PLAINTEXT://:19092', 'CONTROLLER://:9093'],
    });
    expect(notes).toEqual([
      'KAFKA_HEAP_OPTS: there is no Java virtual machine; the container limit determines the memory of a node',
      'KAFKA_JMX_PORT: metrics are at /metrics of http.listener',
    ]);
    expect(errors).toEqual([]);
  });

  test('a client takes its settings from a file and --set', () => {
    const { configuration, notes } = resolveClientConfiguration({
      properties: 'acks=-1\nlinger.ms=3\nkey.serializer=x',
    });
    expect([configuration.acks, configuration['linger.ms'], notes.length]).toEqual(['all', 3, 1]);
  });
});

describe('a server.properties of the ZooKeeper years', () => {
  const properties = readFileSync(
    new URL('../../../../test/kit/fixtures/zookeeper-era.properties', import.meta.url),
    'utf8',
  );
  const { configuration, given, notes, errors } = resolveConfiguration({ properties });

  test('starts a node', () => {
    expect(errors).toEqual([]);
    expect(configuration).toMatchObject({
      'node.id': 0,
      'process.roles': ['broker', 'controller'],
      'log.dirs': ['/var/lib/kafka/a', '/var/lib/kafka/b'],
      'log.retention.ms': 24 * HOUR,
      'log.roll.ms': 24 * HOUR,
      'message.max.bytes': 1_000_012,
    });
  });

  test('has no key that is neither applied nor reported with a reason', () => {
    const renamed = ['broker.id', 'log.retention.minutes', 'log.roll.hours', 'log.message.timestamp.difference.max.ms'];
    const named = new Set(notes.map((line) => line.slice(0, line.indexOf(':'))));
    const silent = [...parseProperties(properties).keys()].filter((name) => !given.has(name) && !named.has(name));
    expect(silent.sort()).toEqual(renamed.sort());
    expect(notes.filter((line) => line.includes('no such setting'))).toEqual([]);
    expect(notes).toContain(
      'zookeeper.connect: there is no ZooKeeper, because the nodes store the metadata themselves',
    );
  });

  test('older still, with host and port instead of listeners', () => {
    const old = resolveConfiguration({
      properties: 'broker.id=4\nport=9093\nadvertised.host.name=b4\nadvertised.port=9',
    });
    expect(old.configuration.listeners).toEqual(['PLAINTEXT://:9093']);
    expect(old.configuration['advertised.listeners']).toEqual(['PLAINTEXT://b4:9']);
  });
});

test('flush intervals act in page-cache mode and are reported as implied otherwise', () => {
  const properties = 'log.flush.interval.messages=1\n';
  expect(resolveConfiguration({ properties }).notes).toEqual([
    'log.flush.interval.messages: no effect, because log.durability=fsync flushes every write before it is acknowledged',
  ]);
  expect(resolveConfiguration({ properties, sets: ['log.durability=page-cache'] }).notes).toEqual([]);
});

test('an empty configuration gives the defaults of a standalone node', () => {
  const alone = {
    'offsets.topic.replication.factor': 1,
    'transaction.state.log.replication.factor': 1,
    'transaction.state.log.min.isr': 1,
  };
  expect(resolveConfiguration({}).configuration).toEqual(defaultConfiguration(alone));
});

test('a setting of an unsupported feature is reported', () => {
  const properties = 'remote.log.reader.threads=2\nmetadata.log.segment.ms=9\nreplica.fetch.max.bytes=5\n';
  expect(resolveConfiguration({ properties })).toMatchObject({
    errors: [],
    notes: [
      expect.stringMatching(/^remote.log.reader.threads: uploads and downloads use no threads/),
      expect.stringMatching(/^metadata.log.segment.ms: the metadata log is kept/),
      expect.stringMatching(/^replica.fetch.max.bytes: /),
    ],
  });
});

test('a node starts with a warning if its minimum compaction lag exceeds the maximum', () => {
  const sets = ['log.cleaner.min.compaction.lag.ms=60000', 'log.cleaner.max.compaction.lag.ms=1000'];
  expect(resolveConfiguration({ sets })).toMatchObject({
    errors: [],
    notes: [expect.stringContaining(`${sets[0]} exceeds ${sets[1]}`)],
  });
});

test.each([
  ['balancer.mode', 'OFF', 'off'],
  ['balancer.mode', 'Heal', 'heal'],
  ['console.access', 'TOKEN', 'token'],
  ['process.roles', 'Broker,CONTROLLER', ['broker', 'controller']],
  ['log.level', 'Off', 'silent'],
  ['group.consumer.migration.policy', 'UPGRADE', 'upgrade'],
])('%s=%s is a keyword in another letter case', (name, text, value) => {
  expect(resolveConfiguration({ sets: [`${name}=${text}`] })).toMatchObject({
    configuration: { [name]: value },
    errors: [],
  });
});

test('a listener name before a seed is ignored', () => {
  const { configuration } = resolveConfiguration({
    sets: ['controller.quorum.bootstrap.servers=CONTROLLER://a:9093,b:9093'],
  });
  expect(configuration['controller.quorum.bootstrap.servers']).toEqual(['a:9093', 'b:9093']);
});
