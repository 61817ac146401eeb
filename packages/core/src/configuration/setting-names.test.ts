import { describe, expect, test } from 'vitest';
import { clientSettings } from './client-settings.ts';
import { nodeSettings } from './node-settings.ts';
import { resolveClientConfiguration, resolveConfiguration } from './resolve-configuration.ts';
import { aliasNames } from './setting-aliases.ts';
import { settingNames } from './setting-names.ts';

test('no two names differ only in what does not matter', () => {
  for (const names of [new Set([...Object.keys(nodeSettings), ...aliasNames]), new Set(Object.keys(clientSettings))])
    expect(settingNames(names).size).toBe(names.size);
});

describe('how a name is written does not matter', () => {
  test.each([
    'Node.id=7',
    'NODE_ID=7',
    'node-id=7',
    'nodeId=7',
    ' node . id = 7',
    'node id=7',
    'Broker.ID: 7',
    'node.id=1\nNode.Id=7',
  ])('%j', (properties) => {
    const { configuration, notes, errors } = resolveConfiguration({ properties });
    expect([configuration['node.id'], notes, errors]).toEqual([7, [], []]);
  });

  test('in variables, on the command line or for clients', () => {
    const environment = { 'KAFKA_AUTO_CREATE_TOPICS.ENABLE': 'false', KAFKA_NODEID: '3' };
    const { configuration } = resolveConfiguration({ environment, sets: ['Num.Partitions = 6'] });
    expect(configuration).toMatchObject({ 'auto.create.topics.enable': false, 'node.id': 3, 'num.partitions': 6 });
    expect(resolveClientConfiguration({ properties: 'lingerMs=7' }).configuration['linger.ms']).toBe(7);
  });
});

describe('a typo in a name', () => {
  test.each([
    ['controler.quorum.voters=1@a:9093', 'controller.quorum.voters'],
    ['controler.quorom.voters=1@a:9093', 'controller.quorum.voters'],
    ['log.dris=/data', 'log.dirs'],
    ['brokr.id=7', 'broker.id'],
    ['log.retention.hour=1', 'log.retention.hours'],
    ['authoriser.class.name=a.B', 'authorizer.class.name'],
  ])('%s is rejected with both names', (properties, meant) => {
    const name = properties.slice(0, properties.indexOf('='));
    expect(resolveConfiguration({ properties })).toMatchObject({
      notes: [],
      errors: [`${name}: no such setting; did you mean ${meant}?`],
    });
  });

  test('is rejected in variables and for clients too', () => {
    expect(resolveConfiguration({ environment: { KAFKA_CONTROLLER_QUORUM_VOTER: '1@a:9093' } }).errors).toEqual([
      'KAFKA_CONTROLLER_QUORUM_VOTER: no such setting; did you mean controller.quorum.voters?',
    ]);
    expect(resolveClientConfiguration({ properties: 'bootstrap.server=a:9092' }).errors).toEqual([
      'bootstrap.server: no such setting; did you mean bootstrap.servers?',
    ]);
  });

  test('is a warning where the setting is given beside it or above it, not below', () => {
    const slip = 'num.partition=6\n';
    for (const beside of [{ properties: `${slip}num.partitions=3` }, { properties: slip, sets: ['num.partitions=3'] }])
      expect(resolveConfiguration(beside)).toMatchObject({
        errors: [],
        notes: [expect.stringContaining('num.partition:')],
      });
    const environment = { KAFKA_NUM_PARTITION: '6' };
    expect(resolveConfiguration({ properties: 'num.partitions=3', environment }).errors).toHaveLength(1);
    expect(resolveConfiguration({ defaults: 'num.partitions=3', properties: slip }).errors).toHaveLength(1);
  });
});

test('names of others stay a warning: plugins, newer Kafkas, images', () => {
  const properties = `
confluent.license.topic.replication.factor=1
confluent.balancer.enable=false
cruise.control.metrics.reporter.bootstrap.servers=a:9092
share.coordinator.state.topic.min.isr=1
eligible.leader.replicas.enable=true
early.start.listeners=CONTROLLER
fetch.min.bytes=1
`;
  const names = `BASE_DIR BOOTSTRAP_SERVERS BROKERS BROKER_LIST CERTS_DIR CERTIFICATE_PASSWORD CLIENT_LISTENER_NAME
    CLIENT_PASSWORDS CLIENT_USERS CLUSTERS_0_BOOTSTRAPSERVERS CLUSTERS_0_NAME CONF_DIR CONF_FILE CONNECT_METRICS_ENABLED
    CONTROLLER_PASSWORD CONTROLLER_USER DAEMON_GROUP DAEMON_USER DATA_DIR DEBUG GC_LOG_OPTS GROUP_ID HEAP_OPTS HOME HOST
    HOSTNAME INITIAL_CONTROLLERS INITSCRIPTS_DIR INTER_BROKER_PASSWORD INTER_BROKER_USER JMX_HOSTNAME JMX_OPTS JMX_PORT
    JVM_PERFORMANCE_OPTS KRAFT_VERSION LOG4J_LOGGERS LOG4J_OPTS LOG4J_ROOT_LOGLEVEL LOG4J_TOOLS_ROOT_LOGLEVEL LOG_DIR
    METRICS_ENABLED MOUNTED_CONF_DIR NODES OPTS SECURITY_PROTOCOL SKIP_KRAFT_STORAGE_INIT
    SSL_KEYSTORE_FILENAME SSL_KEY_CREDENTIALS TLS_TRUSTSTORE_FILE TLS_TYPE TOPIC URL VERSION VOLUME_DIR
    ZOOKEEPER_CONNECT ZOOKEEPER_PROTOCOL ZOOKEEPER_TLS_TYPE`;
  const environment = Object.fromEntries(names.split(/\s+/).map((name) => [`KAFKA_${name}`, 'x']));
  expect(resolveConfiguration({ properties, environment })).toMatchObject({ errors: [], given: new Set() });
});
