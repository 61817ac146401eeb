import { statSync, truncateSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { scaled } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { firstSegment, forceRecovery, messageV1 } from '../kit/mirroring/kafka-files.ts';
import {
  committedValues,
  createTopics,
  endOffsets,
  produceLines,
  WORKLOAD,
  withClient,
} from '../kit/mirroring/kafka-source.ts';
import { startScenario, timed } from '../kit/mirroring/scenario.ts';
import { until } from '../kit/until.ts';

const LOAD_SECONDS = scaled(60, 180);
const KILL_INTERVAL_MS = 30_000;

const lines = (prefix: string, length: number) => Array.from({ length }, (_, index) => `${prefix}${index}`);

test('5 MB/s while Moldau leaders are killed and Kafka restarts', async () => {
  const { kafka, cluster, mirror } = await startScenario();
  await createTopics(kafka.bootstrap, [{ name: 'load', partitions: 6 }]);
  await mirror.ok(`create old --source ${kafka.bootstrap} --topics load`);
  const load = kafka.java([WORKLOAD, 'steady', kafka.bootstrap, 'load', '5000', String(LOAD_SECONDS)], 800_000);
  const caughtUp = async () => {
    const partitions = await mirror.partitions('old');
    return partitions.every(({ lagMs, lagRecords, message }) => lagMs < 2000 && lagRecords >= 0 && message === '');
  };
  const rounds = Math.max(2, Math.floor((LOAD_SECONDS * 1000) / KILL_INTERVAL_MS));
  for (let round = 0; round < rounds; round++) {
    const interval = sleep(KILL_INTERVAL_MS);
    await until('the load runs', async () => (await mirror.partitions('old')).some(({ endOffset }) => endOffset > 0));
    const leader = String((await mirror.partitions('old'))[round % 6]!.leader);
    await cluster.command('node', 'kill', leader);
    await cluster.command('node', 'start', leader);
    if (round === 1) await kafka.kill('SIGTERM').then(() => kafka.start());
    await timed(`the lag is below 2 s after round ${round}`, 15, () =>
      until('it has caught up', caughtUp, 120_000, 300),
    );
    expect((await mirror.partitions('old')).filter(({ fault }) => fault !== '')).toEqual([]);
    await interval;
  }
  await load;
  const ends = await endOffsets(kafka.bootstrap, 'load', 6);
  expect(ends.reduce((sum, end) => sum + end)).toBe(5000 * LOAD_SECONDS);
  await mirror.untilEnds('old', 'load', ends);
  expect(await mirror.ok('verify old --full')).toContain('in 6 partitions: no differences');
});

test('a failover after Kafka was killed inside a transaction', async () => {
  const { kafka, cluster, mirror } = await startScenario();
  await createTopics(kafka.bootstrap, [{ name: 'orders', partitions: 1 }]);
  await kafka.java([WORKLOAD, 'number', kafka.bootstrap, 'orders', '0', '1000']);
  await kafka.java([WORKLOAD, 'leave-open', kafka.bootstrap, 'orders']);
  await mirror.ok(`create old --source ${kafka.bootstrap} --topics orders --wait`);
  await kafka.kill();
  await timed('writable after the failover', 5, async () => {
    expect(await mirror.ok('failover old --all')).toMatch(/^orders +0 .* 1$/m);
    await produceLines(cluster.bootstrap, 'orders', ['first']);
  });
  await kafka.java([WORKLOAD, 'number', cluster.bootstrap, 'orders', '0', '1000']);
  const expected = [...lines('', 1000), ...Array(10).fill('committed'), 'first', ...lines('', 1000)];
  expect(await committedValues(cluster.bootstrap, 'orders')).toEqual(expected);
  const topics = [{ name: 'orders', partitionIndexes: [0] }];
  const [partition] = await mirror.partitions('old');
  const leader = cluster.nodes.find(({ id }) => id === partition!.leader)!;
  const described = await withClient(leader.client, (client) => client.request('describeProducers', { topics }));
  const ids = described.topics[0]!.partitions[0]!.activeProducers.map(({ producerId }) => producerId);
  expect(ids.filter((id) => id >= 2 ** 40)).toHaveLength(1);
});

test('a source that was truncated, was created again, or has an old format stops only those topics', async () => {
  const { kafka, cluster, mirror } = await startScenario();
  const names = ['truncated', 'recreated', 'healthy', 'ancient'];
  await createTopics(
    kafka.bootstrap,
    names.map((name) => ({ name, partitions: 1 })),
  );
  const segment = (topic: string) => firstSegment(kafka, topic);
  for (const name of names.slice(0, 3)) await produceLines(kafka.bootstrap, name, lines('a', 100));
  const kept = statSync(segment('truncated')).size;
  await produceLines(kafka.bootstrap, 'truncated', lines('b', 50));
  await mirror.ok(`create old --source ${kafka.bootstrap} --topics .* --exclude ancient --wait`);

  // The pause lets both topics grow beyond the copy before the mirror sees them again.
  await mirror.ok('pause old truncated recreated');
  await kafka.kill('SIGTERM');
  truncateSync(segment('truncated'), kept);
  writeFileSync(segment('ancient'), messageV1('old'));
  forceRecovery(kafka, ['truncated', 'ancient']);
  await kafka.start();
  const deletion = { topicNames: ['recreated'], timeoutMs: 60_000 };
  await withClient(kafka.bootstrap, (client) => client.request('deleteTopics', deletion, { maxVersion: 5 }));
  await until('the topic is created again', () =>
    createTopics(kafka.bootstrap, [{ name: 'recreated', partitions: 1 }]).then(() => true),
  );
  for (const name of names.slice(0, 3)) await produceLines(kafka.bootstrap, name, lines('c', 200));

  await timed('all three faults', 35, async () => {
    await mirror.ok('resume old --all');
    expect((await mirror.run('alter old --exclude __.*')).stderr).toContain('ancient begins in a message format');
    await mirror.untilFault('old', 'truncated', 'diverged');
    await mirror.untilFault('old', 'recreated', 'recreated');
    await mirror.untilFault('old', 'ancient', 'old-format');
  });
  await mirror.untilEnds('old', 'healthy', [300]);
  expect(await committedValues(cluster.bootstrap, 'truncated')).toEqual([...lines('a', 100), ...lines('b', 50)]);
  expect(await committedValues(cluster.bootstrap, 'recreated')).toEqual(lines('a', 100));
  expect(await mirror.ok('describe old')).toContain('moldau mirror resync old truncated');
  expect(await mirror.run('promote old --all')).toMatchObject({ code: 1, stderr: expect.stringContaining('diverged') });
  expect(await mirror.ok('resync old truncated --yes')).toContain('100 to 149');
  await mirror.untilEnds('old', 'truncated', [300]);
  expect(await mirror.ok('verify old truncated healthy --full')).toContain('no differences');
});
