// The permissions that docs/connectors/running.md lists are sufficient, and each is necessary.
import { InvalidDataError, resetSource, runSink, runSource } from '@moldau/connectors';
import { startCluster } from '@moldau/testing';
import { afterAll, expect, test, vi } from 'vitest';
import { NumberSink, NumberSource, start } from '../../kit/connectors/runners.ts';
import { SECURED, userOf } from '../../kit/plain-users.ts';

const cluster = await startCluster({ brokers: 1, settings: SECURED });
const { admin } = await userOf(cluster, 'root');
afterAll(() => cluster.stop());

/** The user `app` runs the source, and `reader` runs the sink. A name that ends in a dot is a prefix. */
const permissions = [
  ...['write', 'describe-configs'].map((operation) => `app ${operation} topic NAME`),
  ...['read', 'write', 'describe-configs', 'create', 'delete'].map((operation) => `app ${operation} topic NAME.`),
  ...['read', 'delete'].map((operation) => `app ${operation} group NAME`),
  'app write transactional-id NAME.',
  'reader read topic NAME',
  'reader write topic NAME-failed',
  'reader read group NAME-sink',
];

async function runWith(name: string, granted: readonly string[]): Promise<number[][]> {
  const deadLetterTopic = `${name}-failed`;
  await admin.createTopics([name, deadLetterTopic].map((name) => ({ name, partitions: 1 })));
  const acls = granted.map((line) => {
    const [user, operation = '', resourceType = '', resourceName] = line.replace('NAME', name).split(' ');
    return {
      principal: `User:${user}`,
      operation,
      resourceType,
      resourceName,
      pattern: line.endsWith('.') ? 'prefixed' : 'literal',
    };
  });
  await admin.addAcls(acls);
  await using app = await userOf(cluster, 'app');
  await using reader = await userOf(cluster, 'reader');
  const [source, sink] = [new NumberSource(name, 2), new NumberSink()];
  sink.beforeWrite = ({ records, from }) => records.length > 0 && from === 0 && Promise.reject(new InvalidDataError());
  await using reading = start((options) => runSource(app, name, source, options));
  await reading.until(() => source.confirmed === 2);
  await reading.stop();
  await resetSource(app, name);
  await using writing = start((options) =>
    runSink(reader, `${name}-sink`, [name], sink, { ...options, deadLetterTopic }),
  );
  await writing.until(() => sink.offsets[0]! >= 2);
  await writing.stop();
  return sink.numbers;
}

test('the listed permissions are sufficient', async () => {
  expect(await runWith('all', permissions)).toEqual([[1]]);
});

test.concurrent.each(permissions)('a connector fails without: %s', async (missing) => {
  const granted = permissions.filter((line) => line !== missing);
  await expect(runWith(`without${permissions.indexOf(missing)}`, granted)).rejects.toThrow('AUTHORIZATION_FAILED');
});

test("a sink without DescribeConfigs only warns over Kafka's protocol", async () => {
  const [name, logger] = ['hidden', { debug() {}, info() {}, error() {}, warn: vi.fn() }];
  await admin.createTopic({ name, partitions: 1, configs: { 'cleanup.policy': 'compact' } });
  const read = { principal: 'User:viewer', operation: 'read', resourceName: name, pattern: 'literal' };
  await admin.addAcls(['topic', 'group'].map((resourceType) => ({ ...read, resourceType })));
  await (await userOf(cluster, 'root')).producer().send({ topic: name, key: 'a', value: '1' });
  await using viewer = await userOf(cluster, 'viewer', { protocol: 'kafka', logger });
  const sink = new NumberSink();
  await using writing = start((options) => runSink(viewer, name, [name], sink, options));
  await writing.until(() => sink.offsets[0] === 1);
  expect(logger.warn).toHaveBeenCalledWith(expect.anything(), expect.stringContaining('lacks DescribeConfigs'));
});
