import { globSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { freePorts } from '../../packages/testing/src/free-ports.ts';
import { makeAuthority } from '../kit/certificates.ts';
import { KAFKA_USER, startKafka } from '../kit/clusters/apache-kafka.ts';
import { createTopics, produceLines, withClient } from '../kit/mirroring/kafka-source.ts';
import { MirrorCommand } from '../kit/mirroring/mirror-command.ts';
import { startScenario } from '../kit/mirroring/scenario.ts';

const AUTHORIZER = {
  'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users': 'User:ANONYMOUS;User:CN=mirror',
};
const [TOPIC, GROUP, CLUSTER] = [2, 3, 4];
const [READ, DESCRIBE, DESCRIBE_CONFIGS] = [3, 8, 10];

test('credentials and ACLs of a secured Kafka', async () => {
  const { kafka, cluster, mirror } = await startScenario({ secured: true, settings: AUTHORIZER });
  await createTopics(
    kafka.bootstrap,
    ['orders', 'unreadable', 'hidden'].map((name) => ({ name, partitions: 1 })),
  );
  await produceLines(kafka.bootstrap, 'orders', ['a', 'b']);
  const allow = (resourceType: number, resourceName: string, operation: number) => ({
    resourceType,
    resourceName,
    operation,
    resourcePatternType: 3,
    principal: `User:${KAFKA_USER.username}`,
    host: '*',
    permissionType: 3,
  });
  const creations = [
    ...[allow(TOPIC, 'orders', READ), allow(TOPIC, 'orders', DESCRIBE_CONFIGS)],
    ...[allow(TOPIC, 'unreadable', DESCRIBE), allow(TOPIC, 'unreadable', DESCRIBE_CONFIGS)],
    ...[allow(GROUP, 'billing', DESCRIBE), allow(CLUSTER, 'kafka-cluster', DESCRIBE)],
  ];
  await withClient(kafka.bootstrap, (client) => client.request('createAcls', { creations }));
  const trust = (ca: string) => `ssl.truststore.type=PEM\nssl.truststore.location=${ca}\n`;
  const scram = (name: string, password: string, ca = kafka.authority.file) => {
    const login = `org.apache.kafka.common.security.scram.ScramLoginModule required username="${KAFKA_USER.username}" password="${password}";`;
    const path = join(kafka.directory, name);
    writeFileSync(
      path,
      `security.protocol=SASL_SSL\nsasl.mechanism=SCRAM-SHA-512\nsasl.jaas.config=${login}\n${trust(ca)}`,
    );
    return `--source ${kafka.addressOf('SASL_SSL')} --source-config ${path}`;
  };

  const wrong = await mirror.rejected(`create old ${scram('wrong', 'not-the-password')} --topics .*`);
  expect(wrong).toMatch(/authentication/i);
  expect(wrong).not.toContain('not-the-password');
  const otherCa = makeAuthority(join(kafka.directory, 'other'), 'other').file;
  expect(await mirror.rejected(`create old ${scram('ca', KAFKA_USER.password, otherCa)} --topics .*`)).toMatch(
    /certificate/,
  );
  expect(await mirror.rejected(`create old --source ${kafka.addressOf('SASL_SSL')} --topics .*`)).toMatch(/TLS|SSL/);
  expect(await mirror.ok('list')).toBe('no mirrors\n');

  const created = await mirror.run(
    `create old ${scram('right', KAFKA_USER.password)} --topics orders,unreadable,hidden`,
  );
  expect(created.stderr).toMatch(/no topic matches 'hidden'.*\n.*denies Read on unreadable/);
  await mirror.untilEnds('old', 'orders', [2]);
  expect(JSON.parse(await mirror.ok('acls old --json')).acls).toMatchObject([
    { resourceType: 'group', resourceName: 'billing' },
    ...['orders', 'orders', 'unreadable', 'unreadable'].map((resourceName) => ({ resourceName, permission: 'allow' })),
  ]);
  expect(await mirror.rejected(`alter old --source ${kafka.addressOf('SASL_PLAINTEXT')}`)).toContain(
    'credentials again',
  );

  const { keystore, key } = kafka.authority.issue({ name: 'mirror' });
  const mutual = join(kafka.directory, 'mutual');
  writeFileSync(
    mutual,
    `security.protocol=SSL\nssl.keystore.type=PEM\nssl.keystore.location=${keystore}\n${trust(kafka.authority.file)}`,
  );
  await mirror.ok(
    `create mtls --source ${kafka.addressOf('SSL')} --source-config ${mutual} --topics orders --prefix m. --wait`,
  );

  // A broker with another key reports the fault, and continues once it has the right one.
  const keyFile = join(cluster.directory, 'mirror.secret');
  const [oldKey, newKey] = [readFileSync(keyFile, 'utf8'), `${'n'.repeat(40)}\n`];
  writeFileSync(keyFile, newKey);
  for (const { id } of cluster.nodes) {
    await cluster.stop(id);
    await cluster.start(id);
  }
  await mirror.untilFault('old', 'orders', 'secret');
  writeFileSync(keyFile, newKey + oldKey);
  await produceLines(kafka.bootstrap, 'orders', ['c']);
  await mirror.untilEnds('old', 'orders', [3]);
  await mirror.ok('alter old');
  writeFileSync(keyFile, newKey);
  await mirror.ok('alter old --dry-run');
  expect(await mirror.rejected('alter mtls --dry-run')).toContain('no key in the mirror.secret.file');

  const secrets = [KAFKA_USER.password, 'not-the-password', readFileSync(key, 'utf8').split('\n')[1]!];
  const files = globSync('**', { cwd: cluster.directory }).map((name) => join(cluster.directory, name));
  const texts = files.filter((path) => statSync(path).isFile()).map((path) => readFileSync(path, 'latin1'));
  expect(texts.some((text) => text.includes(KAFKA_USER.username))).toBe(true);
  for (const text of [...texts, await mirror.ok('describe old --json')])
    expect(secrets.filter((secret) => text.includes(secret))).toEqual([]);
});

test('an advertised address that is unreachable is named', async () => {
  const [closed] = await freePorts(1);
  await using kafka = await startKafka({ settings: { 'advertised.listeners': `PLAINTEXT://127.0.0.1:${closed}` } });
  await using cluster = await startCluster({ brokers: 1 });
  const line = await new MirrorCommand(cluster).rejected(`create old --source ${kafka.bootstrap} --topics .*`);
  expect(line).toMatch(new RegExp(`127.0.0.1:${closed}.*broker 1 advertises this address`));
});
