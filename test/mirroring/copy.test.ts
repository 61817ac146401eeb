import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Cluster, connect } from '@moldau/client';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { openKafkaClient } from '../../packages/cli/src/client/open-kafka-client.ts';
import { type ApacheKafka, KAFKA_USER, startKafka } from '../kit/clusters/apache-kafka.ts';
import { CopyProcess } from '../kit/mirroring/copy-process.ts';
import { recordValue, runKilledCopy } from '../kit/mirroring/killed-copy.ts';
import { moldau } from '../kit/programs/moldau.ts';
import { until } from '../kit/until.ts';

const PARTITIONS = 4;
const TIMEOUT_MS = 400_000;
/** The plaintext listener may do anything. KAFKA_USER gets only the permissions that docs/operations/copy.md lists. */
const AUTHORIZER = {
  'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users': 'User:ANONYMOUS',
};
const Resource = { topic: 2, group: 3, transactionalId: 5 };
const Operation = { read: 3, write: 4, create: 5, alter: 7, describe: 8, describeConfigs: 10 };
const [PREFIXED, ALLOW] = [4, 3];

describe.each([
  ['4.4.0', 1_008_000],
  ['3.9.1', 48_000],
] as const)('moldau copy with Apache Kafka %s', (version, records) => {
  let kafka: ApacheKafka;
  let cluster: TestCluster;
  let client: Cluster;

  beforeAll(async () => {
    kafka = await startKafka({ version, secured: true, settings: AUTHORIZER });
    cluster = await startCluster({ brokers: 1 });
    client = await cluster.client();
  });

  afterAll(() => Promise.all([kafka?.stop(), cluster?.stop()]));

  /** Returns the values that Kafka's own consumer reads, by `record` or the group, and by partition. */
  async function readFromKafka(topic: string, groups: readonly string[] = []): Promise<Map<string, string[]>> {
    const output = await kafka.java(
      [join(import.meta.dirname, 'ReadCopy.java'), kafka.bootstrap, topic, ...groups],
      TIMEOUT_MS,
    );
    const lines = Map.groupBy(output.trimEnd().split('\n'), (line) => line.slice(0, line.lastIndexOf(' ')));
    return new Map([...lines].map(([key, own]) => [key, own.map((line) => line.slice(key.length + 1))]));
  }

  function firstWrongRecord(partition: number, values: readonly string[]): string | undefined {
    const index = values.findIndex((value, number) => value !== recordValue(partition, number));
    return index === -1 ? undefined : `record ${index} of partition ${partition} is ${values[index]}`;
  }

  async function allow(resource: keyof typeof Resource, prefix: string, ...operations: (keyof typeof Operation)[]) {
    const creations = operations.map((operation) => ({
      resourceType: Resource[resource],
      resourceName: prefix,
      resourcePatternType: PREFIXED,
      principal: `User:${KAFKA_USER.username}`,
      host: '*',
      operation: Operation[operation],
      permissionType: ALLOW,
    }));
    const admin = openKafkaClient({ bootstrapServers: [kafka.bootstrap] });
    const { results } = await admin.request('createAcls', { creations }).finally(() => admin.close());
    expect(results.map(({ errorCode }) => errorCode)).toEqual(operations.map(() => 0));
  }

  function clientFile(password: string): string {
    const path = join(kafka.directory, 'copy.properties');
    const login = `org.apache.kafka.common.security.scram.ScramLoginModule required username="${KAFKA_USER.username}" password="${password}";`;
    const lines = [
      `bootstrap.servers=${kafka.addressOf('SASL_SSL')}`,
      'security.protocol=SASL_SSL',
      'sasl.mechanism=SCRAM-SHA-512',
    ];
    writeFileSync(
      path,
      [...lines, `sasl.jaas.config=${login}`, `ssl.truststore.location=${kafka.authority.file}`].join('\n'),
    );
    return path;
  }

  it(`copies ${records} records to Kafka once although it is killed five times, and each group resumes at its next record`, async () => {
    const scenario = { source: client, from: cluster.bootstrap, to: kafka.bootstrap, topic: 'orders' };
    const next = await runKilledCopy({ ...scenario, partitions: PARTITIONS, records, kills: 5 });
    const read = await readFromKafka('orders', [...next.keys()]);
    for (let partition = 0; partition < PARTITIONS; partition++) {
      const values = read.get(`record ${partition}`)!;
      expect([values.length, firstWrongRecord(partition, values)]).toEqual([records / PARTITIONS, undefined]);
      for (const [group, numbers] of next)
        expect(read.get(`${group} ${partition}`), group).toEqual([recordValue(partition, numbers[partition]!)]);
    }
  });

  it('copies those records and groups back over TLS and SCRAM, past the aborted transactions of the kills', async () => {
    const words = [
      '--to',
      cluster.bootstrap,
      '--topics',
      'orders',
      '--groups',
      '.*',
      '--prefix',
      'back.',
      '--until-end',
    ];
    await allow('topic', 'orders', 'read', 'describeConfigs');
    await allow('group', 'orders.', 'describe');
    const rejected = await moldau(['copy', '--from-config', clientFile('wrong-password'), ...words]);
    expect(rejected).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(/^moldau: the source: .*wrong user name or password\n$/),
    });
    const result = await moldau(['copy', '--from-config', clientFile(KAFKA_USER.password), ...words]);
    expect(result.code, result.stderr).toBe(0);
    const copied = Map.groupBy(await cluster.records('back.orders'), ({ partition }) => partition);
    for (const [partition, own] of copied) {
      const values = own.map(({ value }) => String(value));
      expect([values.length, firstWrongRecord(partition, values)]).toEqual([records / PARTITIONS, undefined]);
    }
    const offsets = (await client.admin.groupOffsets('orders.late')).filter(({ topic }) => topic === 'back.orders');
    expect(
      offsets.map(({ partition, offset }) => copied.get(partition)!.filter((record) => record.offset >= offset).length),
    ).toEqual(Array(PARTITIONS).fill(1));
  });

  it("copies a compacted topic, whose Fetch requests have Moldau's own tagged field", async () => {
    await using source = await connect({ bootstrap: kafka.bootstrap, protocol: 'kafka' });
    await source.admin.createTopic({ name: 'prices', partitions: 1, configs: { 'cleanup.policy': 'compact' } });
    await source.producer().send({ topic: 'prices', key: 'tea', value: '3' });
    const clusters = ['--from', kafka.bootstrap, '--to', cluster.bootstrap];
    const result = await moldau(['copy', ...clusters, '--topics', 'prices', '--name', 'prices', '--until-end']);
    expect(result.code, result.stderr).toBe(0);
    expect((await cluster.records('prices')).map(({ value }) => String(value))).toEqual(['3']);
  });

  it('follows its source through a crash of Kafka, and finds a new topic and a new partition', async () => {
    await client.admin.createTopic({ name: 'live.first', partitions: 1 });
    await using producer = client.producer();
    const send = (topic: string, partition: number, number: number) =>
      until('the partition exists', () => producer.send({ topic, partition, value: recordValue(partition, number) }));
    for (const prefix of ['live.', '_moldau-copy'])
      await allow('topic', prefix, 'create', 'write', 'read', 'describeConfigs');
    await allow('topic', 'live.', 'alter');
    await allow('transactionalId', 'moldau-copy-', 'write');
    await allow('group', 'live', 'read');
    await client.admin.alterGroupOffsets('live', [{ topic: 'live.first', partition: 0, offset: 1 }]);
    const clusters = ['--from', cluster.bootstrap, '--to-config', clientFile(KAFKA_USER.password)];
    using copy = new CopyProcess([...clusters, '--topics', 'live\\..*', '--groups', 'live', '--name', 'live']);
    let written = 0;
    const writeUntil = async (isDone: () => boolean) => {
      while (!isDone() && !copy.hasEnded)
        await Promise.all([send('live.first', 0, written++), new Promise((resolve) => setTimeout(resolve, 50))]);
    };
    await writeUntil(() => / [1-9]\d* records copied/.test(copy.stderr));
    let isBack = false;
    const restarted = kafka
      .kill()
      .then(() => kafka.start())
      .finally(() => {
        isBack = true;
      });
    await Promise.all([restarted, writeUntil(() => isBack)]);
    await client.admin.createTopic({ name: 'live.second', partitions: 1 });
    await client.admin.createPartitions('live.first', 2);
    await Promise.all([send('live.second', 0, 0), send('live.first', 1, 0)]);
    await until(
      'all records are copied',
      async () =>
        copy.hasEnded ||
        ((await readFromKafka('live.first')).has('record 1') && (await readFromKafka('live.second')).has('record 0')),
      TIMEOUT_MS,
      10_000,
    );
    const result = await copy.kill('SIGTERM');
    expect(result.code, result.stderr).toBe(0);
    expect(result.stdout).toMatch(/live +1 +translated/);
    const values = (await readFromKafka('live.first')).get('record 0')!;
    expect([values.length, firstWrongRecord(0, values)]).toEqual([written, undefined]);
  });

  it('copies 100 partitions to Kafka and back while each broker of a cluster is killed in turn', async () => {
    await using three = await startCluster({ brokers: 3 });
    const own = await three.client();
    await own.admin.createTopic({ name: 'wide', partitions: 100 });
    await using producer = own.producer({ deliveryTimeoutMs: TIMEOUT_MS });
    let written = 0;
    const writeRound = async () => {
      const records = Array.from({ length: 100 }, (_, partition) => ({
        topic: 'wide',
        partition,
        value: recordValue(partition, written),
      }));
      await producer.sendMany(records);
      written++;
    };
    await writeRound();
    const words = ['--topics', 'wide', '--name', 'wide'];
    const [there, back] = [
      ['--from', three.bootstrap, '--to', kafka.bootstrap, ...words],
      ['--from', kafka.bootstrap, '--to', three.bootstrap, '--prefix', 'back.', ...words],
    ];
    const copyToEnd = async (all: readonly string[]) => {
      const result = await moldau(['copy', ...all, '--until-end']);
      expect(result.code, result.stderr).toBe(0);
    };
    await copyToEnd(there);
    await copyToEnd(back);
    using outward = new CopyProcess(there);
    using inward = new CopyProcess(back);
    /** Writes until a new record has made the round trip. */
    const roundTrip = async () => {
      const wanted = 100 * (written + 1);
      const hasArrived = async () => {
        await writeRound();
        return outward.hasEnded || inward.hasEnded || (await three.records('back.wide')).length >= wanted;
      };
      await until('a record has made the round trip', hasArrived, TIMEOUT_MS, 200);
    };
    for (const id of [1, 2, 3]) {
      await roundTrip();
      await three.kill(id);
      await roundTrip();
      await three.restart(id);
    }
    for (const { code, stderr } of await Promise.all([outward.kill('SIGTERM'), inward.kill('SIGTERM')]))
      expect(code, stderr).toBe(0);
    await copyToEnd(there);
    await copyToEnd(back);
    const copied = Map.groupBy(await three.records('back.wide'), ({ partition }) => partition);
    for (let partition = 0; partition < 100; partition++) {
      const values = copied.get(partition)!.map(({ value }) => String(value));
      expect([values.length, firstWrongRecord(partition, values)]).toEqual([written, undefined]);
    }
  });
});
