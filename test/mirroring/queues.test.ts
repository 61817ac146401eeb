// A team with a consumer group and two share groups follows docs/operations/migrating.md, from a Kafka with a consumer quota.
import { join } from 'node:path';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import {
  setGroupConfig,
  setShareStarts,
  shareGroupConfigs,
  shareStarts,
} from '../../packages/kafka-client/src/index.ts';
import { startKafka } from '../kit/clusters/apache-kafka.ts';
import { guideSteps } from '../kit/mirroring/guide-steps.ts';
import {
  committedValues,
  createTopics,
  kcat,
  produceLines,
  setConsumerQuota,
  withClient,
} from '../kit/mirroring/kafka-source.ts';
import { MirrorCommand } from '../kit/mirroring/mirror-command.ts';
import { until } from '../kit/until.ts';

const numbers = (start: number, end: number) => Array.from({ length: end - start }, (_, index) => `${start + index}`);
const configs = {
  'share.auto.offset.reset': 'earliest',
  'share.delivery.count.limit': '3',
  'errors.deadletterqueue.topic.name': 'dlq.jobs',
  'errors.deadletterqueue.copy.record.enable': 'true',
};

test('every unfinished job is delivered after the move, and after the way back, but none from below its start offset', async () => {
  const state = 'share.coordinator.state.topic';
  await using kafka = await startKafka({
    settings: { [`${state}.num.partitions`]: 1, [`${state}.replication.factor`]: 1, [`${state}.min.isr`]: 1 },
  });
  await using cluster = await startCluster({ brokers: 1, settings: { 'offsets.topic.num.partitions': 3 } });
  const { step } = guideSteps(kafka, cluster);
  const take = async ({ bootstrap }: { bootstrap: string }, group: string, count: number) => {
    const output = await kafka.java([join(import.meta.dirname, 'TakeJobs.java'), bootstrap, group, 'jobs', `${count}`]);
    return output.split('\n').filter((line) => /^(?:\d+|bad)$/.test(line));
  };
  await createTopics(kafka.bootstrap, [
    { name: 'jobs', partitions: 3 },
    { name: 'dlq.jobs', partitions: 1, configs: { 'errors.deadletterqueue.group.enable': 'true' } },
    { name: 'events', partitions: 1, configs: { 'retention.bytes': '-5' } },
  ]);
  await withClient(kafka.bootstrap, async (client) => {
    for (const [name, value] of Object.entries(configs)) await setGroupConfig(client, 'workers', name, value);
  });
  // `workers` leaves a backlog in partition 0, has never stored a start offset for 1, and has finished 2.
  const produce = (partition: number, jobs: readonly string[]) =>
    kcat(kafka.bootstrap, ['-P', '-t', 'jobs', '-p', `${partition}`], `${jobs.join('\n')}\n`);
  await Promise.all([produce(0, numbers(0, 30)), produce(2, numbers(200, 210))]);
  expect(await take(kafka, 'workers', 40)).toHaveLength(40);
  await Promise.all([produce(0, [...numbers(30, 90), 'bad']), produce(1, numbers(90, 100))]);
  const startsOnKafka = async (group: string) =>
    (await withClient(kafka.bootstrap, (client) => shareStarts(client, group))).sort(
      (a, b) => a.partition - b.partition,
    );
  const reported = await startsOnKafka('workers');
  expect(reported).toMatchObject([{ lag: 61 }, { offset: -1 }, { lag: 0 }]);
  const backlog = [...numbers(reported[0]!.offset, 100), 'bad'];
  await produceLines(
    kafka.bootstrap,
    'events',
    numbers(0, 400).map((number) => number.padEnd(10_000)),
  );
  await withClient(kafka.bootstrap, async (client) => {
    const starts = [80, 5, 10].map((offset, partition) => ({ topic: 'jobs', partition, offset }));
    await client.retrying(60_000, () => setShareStarts(client, 'audit', starts));
    const topics = [
      { name: 'events', partitions: [{ partitionIndex: 0, committedOffset: 390, committedMetadata: '' }] },
    ];
    await client.retrying(60_000, () =>
      client.toGroup(
        'billing',
        'offsetCommit',
        { groupId: 'billing', memberId: '', topics },
        (response) => response.topics[0]!.partitions[0]!.errorCode,
        { maxVersion: 9 },
      ),
    );
  });
  await setConsumerQuota(kafka.bootstrap, 250_000);

  expect(await step('--dry-run')).toContain('matching topics: 3, matching groups: 3');
  const mirror = new MirrorCommand(cluster);
  const isThrottled = async () => (await mirror.partitions('old', 'events')).some((each) => each.isThrottled);
  const [copied] = await Promise.all([step('verify'), until('Kafka throttles the mirror', isThrottled, 200_000, 300)]);
  expect(copied).toContain('no differences');
  await step('acls');
  expect(await step('promote')).toContain('promoted dlq.jobs, events, jobs\n');

  const [ofWorkers, ofAudit] = await Promise.all([
    take(cluster, 'workers', backlog.length),
    take(cluster, 'audit', 16),
  ]);
  expect(ofWorkers.toSorted()).toEqual(backlog.toSorted());
  expect(ofAudit.toSorted()).toEqual([...numbers(80, 90), ...numbers(95, 100), 'bad']);
  await expect.poll(() => committedValues(cluster.bootstrap, 'dlq.jobs')).toEqual(['bad']);
  const configsOn = ({ bootstrap }: { bootstrap: string }) =>
    withClient(bootstrap, async (client) => Object.fromEntries((await shareGroupConfigs(client, 'workers')).portable));
  expect(await configsOn(cluster)).toEqual(configs);
  const events = await kcat(cluster.bootstrap, ['-G', 'billing', '-e', '-q', 'events']);
  expect(events.trim().split(/\s+/)).toEqual(numbers(390, 400));
  await step('doctor');

  await produceLines(cluster.bootstrap, 'jobs', numbers(100, 110));
  await withClient(cluster.bootstrap, (client) => setGroupConfig(client, 'workers', 'share.delivery.count.limit', '4'));
  await withClient(cluster.bootstrap, (client) => setGroupConfig(client, 'workers', 'share.retry.backoff.ms', '5000'));
  await step('moldau copy');
  expect((await startsOnKafka('audit')).map(({ offset }) => offset)).toEqual([91, 10, 10]);
  expect(await take(kafka, 'workers', 10)).toEqual(numbers(100, 110));
  expect(await configsOn(kafka)).toMatchObject({ 'share.delivery.count.limit': '4' });
});
