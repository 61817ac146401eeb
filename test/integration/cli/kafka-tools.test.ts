// The image's Kafka tools against a cluster, as init scripts use them.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Cluster } from '@moldau/client';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { translate } from '../../../packages/cli/src/kafka-tools/translate.ts';
import { runInProcess } from '../../kit/programs/in-process.ts';

let cluster: TestCluster;
let client: Cluster;

beforeAll(async () => {
  const settings = { 'authorizer.class.name': 'moldau', 'super.users': 'User:ANONYMOUS' };
  cluster = await startCluster({ brokers: 1, settings });
  client = await cluster.client();
  for (const name of ['web', 'logs']) await client.admin.createTopic({ name, partitions: 1 });
  await client.producer().send({ topic: 'web', value: 'a' });
});

afterAll(() => cluster.stop());

const run = (line: string) =>
  runInProcess([...line.split(' '), '--bootstrap-server', cluster.bootstrap], '', '', translate);

const eventually = <Value>(read: () => Promise<Value>) => expect.poll(read);

async function succeed(line: string): Promise<string> {
  const { code, stdout, stderr } = await run(line);
  expect(code, stderr).toBe(0);
  return stdout;
}

test('kafka-topics.sh --list prints only the topics that --topic matches', async () => {
  expect(await succeed('kafka-topics.sh --list --topic w.*')).toBe('web\n');
});

// biome-ignore format: the command line, its output, and its warning
test.each([
  ['kafka-topics.sh --create --topic made --exclude-internal', 'created made', '--exclude-internal has no effect'],
  ['kafka-topics.sh --describe --topic web --if-not-exists', 'web', '--if-not-exists has no effect'],
  ['kafka-consumer-groups.sh --reset-offsets --group new --offsets --topic web --to-earliest --execute', '1 offsets set', '--offsets has no effect'],
  ['kafka-consumer-groups.sh --reset-offsets --group new --all-topics --topic logs --to-earliest', 'logs', '--all-topics has no effect'],
  ['kafka-consumer-groups.sh --list --group other', 'new', '--group has no effect'],
  ['kafka-consumer-groups.sh --describe --group new --members --offsets', 'new', '--offsets has no effect'],
  ['kafka-configs.sh --alter --entity-type brokers --add-config log.retention.ms=86400000', '', 'all brokers'],
  ['kafka-console-consumer.sh --topic web --from-beginning --max-messages 1 --consumer-property auto.offset.reset=latest --property print.key=no', 'a\n', 'auto.offset.reset=latest has no effect'],
  ['kafka-console-consumer.sh --topic web --partition 0 --offset earliest --from-beginning --max-messages 1', 'a\n', '--from-beginning has no effect'],
])('%s works as in released versions, with a warning', async (line, output, warning) => {
  expect(await run(line)).toEqual({
    code: 0,
    stdout: expect.stringContaining(output),
    stderr: expect.stringContaining(warning),
  });
});

describe('kafka-consumer-groups.sh with several groups', () => {
  const offsets = () =>
    Promise.all(['a', 'b'].map(async (group) => (await client.admin.groupOffsets(group))[0]?.offset));
  const reset = 'kafka-consumer-groups.sh --reset-offsets --all-topics --to-earliest';

  beforeAll(async () => {
    for (const group of ['a', 'b'])
      await client.admin.alterGroupOffsets(group, [{ topic: 'web', partition: 0, offset: 1 }]);
  });

  test('describes each', async () => {
    expect(await succeed('kafka-consumer-groups.sh --describe --group a --group b')).toMatch(
      /^a {2}Empty.*^b {2}Empty/ms,
    );
  });

  test('changes none if one cannot be reset, or with --dry-run', async () => {
    expect(await run(`${reset} --group a --group b --group unknown --execute`)).toMatchObject({ code: 2 });
    expect(await run(`${reset} --group a --dry-run --execute`)).toMatchObject({ code: 64 });
    expect(await run(`${reset} --group a --group=--execute --dry-run`)).toMatchObject({ code: 2 });
    expect((await run(`${reset} --group a --topic web --topic=--execute --dry-run`)).code).not.toBe(0);
    expect(await offsets()).toEqual([1, 1]);
  });

  test('resets each', async () => {
    expect(await succeed(`${reset} --group a --group b --execute`)).toMatch(
      /^a +web +0 +1 +0\nb +web +0 +1 +0\n2 offsets set/m,
    );
    expect(await offsets()).toEqual([0, 0]);
  });
});

describe('kafka-configs.sh', () => {
  const alter = (words: string) => `kafka-configs.sh --alter ${words}`;
  const ana = '--entity-type users --entity-name ana';
  const credentials = async () => (await client.admin.listUsers()).flatMap((user) => user.credentials);

  test('adds and deletes the credential of each SCRAM mechanism separately', async () => {
    await succeed(alter(`${ana} --add-config SCRAM-SHA-512=[password=a-secret]`));
    await eventually(credentials).toEqual([{ mechanism: 'SCRAM-SHA-512', iterations: 4096 }]);
    await succeed(alter(`${ana} --add-config SCRAM-SHA-256=[iterations=8192,password=b-secret]`));
    await eventually(credentials).toHaveLength(2);
    expect(await succeed(`kafka-configs.sh --describe ${ana}`)).toMatch(/user ana +SCRAM-SHA-256 +iterations=8192/);
    await succeed(alter('--user ana --delete-config SCRAM-SHA-512'));
    await eventually(credentials).toEqual([{ mechanism: 'SCRAM-SHA-256', iterations: 8192 }]);
  });

  test.each([
    ['SCRAM-SHA-256=[password=a-secret],SCRAM-SHA-512=[iterations=1,password=a-secret]', 'iterations'],
    ['SCRAM-SHA-256=[password=a-secret],producer_byte_rate=1000', 'in separate commands'],
    ['SCRAM-SHA-256=[password=a-secret] --delete-config SCRAM-SHA-512', 'has no SCRAM-SHA-512 credential'],
    ['SCRAM-SHA-256=[password=a-secret],SCRAM-SHA-256=[password=b-secret]', 'SCRAM-SHA-256 is named twice'],
    ['SCRAM-SHA-256=[pasword=a-secret]', 'write it as'],
    ['SCRAM-SHA-256=[password=a-secret', 'write it as'],
    ['SCRAM-SHA256=[password=a-secret]', 'SCRAM-SHA-256 and SCRAM-SHA-512'],
    ['SCRAM-SHA-256=[password=a-secret];SCRAM-SHA-512=[password=a-secret]', 'separate credentials with a comma'],
    ['SCRAM-SHA-256=[password=a-secret,SCRAM-SHA-512=[password=a-secret]', 'separate credentials with a comma'],
    ['SCRAM-SHA-256=[password=a-secret,salt=abc]', 'only iterations and password'],
    ['SCRAM-SHA-256=[password=a-secret,iterations=8.192]', 'only iterations and password'],
    ['SCRAM-SHA-256=[password="a-secret"]', 'in quotes'],
    ["SCRAM-SHA-256=[password='a-secret']", 'in quotes'],
    ['SCRAM-SHA-256=[password=\u201ca-secret\u201d]', 'in quotes'],
    ['SCRAM-SHA-256=[password=]', 'password is empty'],
    // biome-ignore lint/suspicious/noTemplateCurlyInString: a variable that the shell did not expand
    ['SCRAM-SHA-256=[password=${BO_PASSWORD}]', 'not expanded'],
  ])('rejects %s without a change and without printing the password', async (config, cause) => {
    const { code, stderr } = await run(alter(`--user bo --add-config ${config}`));
    expect([code === 0, stderr]).toEqual([false, expect.stringContaining(cause)]);
    expect(stderr).not.toContain('-secret');
    expect((await client.admin.listUsers()).map(({ name }) => name)).not.toContain('bo');
  });

  test.each([
    [ana, { user: 'ana' }, 'producer_byte_rate'],
    ['--entity-type clients --entity-name etl', { clientId: 'etl' }, 'consumer_byte_rate'],
    [
      '--entity-type users --entity-default --entity-type clients --entity-name etl',
      { user: null, clientId: 'etl' },
      'request_percentage',
    ],
    [
      '--entity-type clients --entity-type users --entity-default --entity-name ana',
      { user: 'ana', clientId: null },
      'producer_byte_rate',
    ],
    ['--entity-type ips --entity-name 10.0.0.1', { ip: '10.0.0.1' }, 'connection_creation_rate'],
    ['--user-defaults', { user: null }, 'controller_mutation_rate'],
  ])('sets, describes and deletes a quota for %s', async (words, entity, key) => {
    await succeed(alter(`${words} --add-config ${key}=5000`));
    await eventually(() => client.admin.listQuotas()).toEqual([{ entity, limits: { [key]: 5000 } }]);
    expect(await succeed(`kafka-configs.sh --describe ${words}`)).toMatch(new RegExp(`${key} +5000`));
    await succeed(alter(`${words} --delete-config ${key}`));
    await eventually(() => client.admin.listQuotas()).toEqual([]);
  });
});

describe('kafka-acls.sh', () => {
  const stored = async () =>
    (await client.admin.listAcls())
      .map(
        (acl) =>
          `${acl.permission} ${acl.principal} ${acl.host} ${acl.operation} ${acl.resourceType} ${acl.pattern} ${acl.resourceName}`,
      )
      .sort();
  const ana = '--allow-principal User:ana';

  afterEach(async () => {
    await client.admin.removeAcls([{}]);
    await eventually(stored).toEqual([]);
  });

  // biome-ignore format: the options, and the ACLs that Kafka's tool makes of them
  test.each([
    [`${ana} --topic web`, ['allow User:ana * all topic literal web']],
    [`${ana} --operation DescribeConfigs --cluster kafka-cluster`, ['allow User:ana * describe-configs cluster literal kafka-cluster']],
    [`${ana} --allow-host 10.0.0.1 --deny-principal User:bo --operation Read --group g --resource-pattern-type PREFIXED`,
      ['allow User:ana 10.0.0.1 read group prefixed g', 'deny User:bo * read group prefixed g']],
    [`${ana} --consumer --topic web --group g`,
      ['allow User:ana * describe topic literal web', 'allow User:ana * read group literal g', 'allow User:ana * read topic literal web']],
    [`${ana} --producer --idempotent --topic w --transactional-id t --resource-pattern-type prefixed`, [
      'allow User:ana * create topic prefixed w', 'allow User:ana * describe topic prefixed w',
      'allow User:ana * describe transactional-id prefixed t', 'allow User:ana * idempotent-write cluster literal kafka-cluster',
      'allow User:ana * write topic prefixed w', 'allow User:ana * write transactional-id prefixed t']],
  ])('adds and removes %s', async (words, acls) => {
    await succeed(`kafka-acls.sh --add ${words}`);
    await eventually(stored).toEqual(acls);
    await succeed(`kafka-acls.sh --remove --force ${words}`);
    await eventually(stored).toEqual([]);
  });

  test('lists and removes by resource, and leaves other hosts and patterns alone', async () => {
    await succeed(`kafka-acls.sh --add ${ana} --allow-host 10.0.0.1 --topic web`);
    await succeed('kafka-acls.sh --add --allow-principal User:bo --topic web --resource-pattern-type prefixed');
    await eventually(stored).toHaveLength(2);
    const principals = async (words: string) =>
      (await succeed(`kafka-acls.sh --list${words}`)).match(/User:\w+/g)?.sort();
    expect(await principals('')).toEqual(['User:ana', 'User:bo']);
    expect(await principals(' --topic web')).toEqual(['User:ana']);
    expect(await principals(' --topic web --resource-pattern-type match --principal User:bo')).toEqual(['User:bo']);
    expect(await succeed(`kafka-acls.sh --remove --force ${ana} --topic web`)).toBe('');
    await succeed('kafka-acls.sh --remove --force --topic web');
    await eventually(stored).toEqual(['allow User:bo * all topic prefixed web']);
  });

  test.each([
    ['--add --topic web', '--allow-principal or --deny-principal is missing'],
    [`--add ${ana}`, 'a resource is missing'],
    [`--add ${ana} --consumer --topic web`, '--consumer needs --topic and --group'],
    [`--add ${ana} --producer --topic web --operation Read`, '--operation does not apply to --producer'],
    [`--add ${ana} --topic web --deny-host 10.0.0.1`, '--deny-host needs --deny-principal'],
    [`--add ${ana} --topic web --group g --operation Write`, 'a group has no operation write'],
    ['--add --deny-principal User:ana --cluster --operation Read', 'a cluster has no operation read'],
    [`--add ${ana} --topic web --topic a,b`, 'matches no topic'],
    [`--add ${ana} --topic web --resource-pattern-type match`, 'literal or prefixed'],
    ['--remove --force --topic web --operation Read', '--operation needs --allow-principal or --deny-principal'],
    ['--remove --topic web', '--force'],
  ])('rejects %s', async (words, cause) => {
    expect(await run(`kafka-acls.sh ${words}`)).toMatchObject({ code: 64, stderr: expect.stringContaining(cause) });
    expect(await stored()).toEqual([]);
  });
});

test('a user that an init script adds to a secured cluster authenticates with exactly its password', async () => {
  const jaas = 'org.apache.kafka.common.security.plain.PlainLoginModule required username="admin" password="a-secret"';
  const secured = await startCluster({
    brokers: 1,
    settings: {
      listeners: 'SASL_PLAINTEXT://:9092',
      'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-512',
      'sasl.mechanism.inter.broker.protocol': 'PLAIN',
      'listener.name.sasl_plaintext.plain.sasl.jaas.config': `${jaas} user_admin="a-secret";`,
    },
  });
  const directory = mkdtempSync(join(tmpdir(), 'moldau-test-'));
  onTestFinished(async () => {
    await secured.stop();
    rmSync(directory, { recursive: true });
  });
  const config = join(directory, 'admin.properties');
  writeFileSync(config, `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config=${jaas};\n`);
  const password = 'x,y=[z] w';
  const words = [
    ...[
      'kafka-configs.sh',
      '--bootstrap-server',
      secured.bootstrap,
      '--command-config',
      config,
      '--alter',
      '--user',
      'ana',
    ],
    ...['--add-config', `SCRAM-SHA-256=[password=other],SCRAM-SHA-512=[password=${password}]`],
  ];
  expect(await runInProcess(words, '', '', translate)).toMatchObject({ code: 0, stderr: '' });
  const credentials = {
    securityProtocol: 'SASL_PLAINTEXT',
    saslMechanism: 'SCRAM-SHA-512',
    username: 'ana',
    password,
  } as const;
  await eventually(async () => (await (await secured.client(credentials)).admin.metadata()).brokers).toHaveLength(1);
});
