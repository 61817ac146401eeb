// Copies 1 GiB with every codec, transactions and a compacted topic, and then fails back after records that were never copied.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { scaled } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { kafkaVersions } from '../kit/clusters/apache-kafka.ts';
import { nodeUsage } from '../kit/clusters/node-usage.ts';
import { createTopics, endOffsets, partitionDigest, produceLines, WORKLOAD } from '../kit/mirroring/kafka-source.ts';
import { metricSum } from '../kit/mirroring/mirror-command.ts';
import { startScenario, timed } from '../kit/mirroring/scenario.ts';
import { until } from '../kit/until.ts';

const MEBIBYTES = scaled(64, 1024);
const COMPACTED = {
  'cleanup.policy': 'compact',
  'segment.bytes': String(2 ** 20),
  'min.cleanable.dirty.ratio': '0.01',
};
const topics = [
  { name: 'plain', partitions: 6 },
  { name: 'transactional', partitions: 3 },
  { name: 'compacted', partitions: 3, configs: COMPACTED },
];

test.for(kafkaVersions)('the first copy from Kafka %s, and a failback', async (version) => {
  const { kafka, cluster, mirror } = await startScenario({ version, settings: { 'log.cleaner.backoff.ms': 1000 } });
  await createTopics(kafka.bootstrap, topics);
  const share = (part: number) => Math.ceil(MEBIBYTES * part);
  const codecs = ['none', 'gzip', 'snappy', 'lz4', 'zstd'].map((codec) => `plain:${share(0.16)}:${codec}:plain`);
  const others = [`compacted:${share(0.05)}:none:keyed`, `transactional:${share(0.2)}:lz4:transactional`];
  await kafka.java([WORKLOAD, 'fill', kafka.bootstrap, ...others, ...codecs], 600_000);
  const checkpoints = join(kafka.logDirectory, 'cleaner-offset-checkpoint');
  await until('Kafka has compacted', () => readFileSync(checkpoints, 'utf8').match(/^compacted /gm)?.length === 3);

  const resident = () => cluster.pids.map((pid) => nodeUsage(pid).residentBytes);
  const before = resident();
  await timed('the first copy', 60, () => mirror.ok(`create old --source ${kafka.bootstrap} --topics .* --wait`));
  const growth = resident().map((bytes, index) => Math.round((bytes - before[index]!) / 1e6));
  process.stdout.write(`the nodes have grown by ${growth.join(', ')} MB, target 100 MB\n`);
  if (process.env.MIRRORING_TARGETS) expect(Math.max(...growth)).toBeLessThan(100);
  const copiedBytes = () =>
    metricSum(
      cluster.nodes.map(({ http }) => http),
      'moldau_mirror_bytes_total',
    );
  const copied = await copiedBytes();
  expect(copied).toBeGreaterThan(MEBIBYTES * 2 ** 20);
  expect(await mirror.ok('verify old --full')).toMatch(/^compared .* in 12 partitions: no differences\n$/);
  // Each side compacts at its own pace, so only `verify` can compare the third topic.
  for (const { name, partitions } of topics.slice(0, 2))
    for (let partition = 0; partition < partitions; partition++)
      for (const isolation of ['read_committed', 'read_uncommitted']) {
        const [there, here] = await Promise.all(
          [kafka, cluster].map(({ bootstrap }) => partitionDigest(bootstrap, name, partition, isolation)),
        );
        expect(there!.bytes).toBeGreaterThan(0);
        expect(here, `${name}-${partition} ${isolation}`).toEqual(there);
      }

  const [end] = await endOffsets(kafka.bootstrap, 'plain', 1);
  const lines = (prefix: string, length: number) => Array.from({ length }, (_, index) => `${prefix}${index}`);
  await mirror.ok('failover old --all');
  await mirror.ok('delete old');
  await produceLines(cluster.bootstrap, 'plain', lines('never copied ', 1000));
  await produceLines(kafka.bootstrap, 'plain', lines('newer ', 1500));
  await mirror.ok(`create back --source ${kafka.bootstrap} --topics .* --adopt --yes`);
  await mirror.untilFault('back', 'plain', 'diverged');
  const cuts = [
    { topic: 'plain', partition: 0, cutOffset: end, endOffset: end! + 1000, groups: [], groupsProblem: '' },
  ];
  expect(JSON.parse(await mirror.ok('resync back plain --yes --json'))).toEqual({ isApplied: true, cuts });
  await mirror.untilEnds('back', 'plain', await endOffsets(kafka.bootstrap, 'plain', 6));
  expect(await mirror.ok('promote back --all')).toBe('promoted compacted, plain, transactional\n');
  expect((await copiedBytes()) - copied).toBeLessThan(copied / 100);
});
