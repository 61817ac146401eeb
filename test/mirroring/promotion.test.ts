import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect } from '@moldau/client';
import { expect, onTestFinished, test } from 'vitest';
import { createTopics, endOffsets, kcat, WORKLOAD, withClient } from '../kit/mirroring/kafka-source.ts';
import { startScenario, timed } from '../kit/mirroring/scenario.ts';
import { until } from '../kit/until.ts';

const [TOPICS, PARTITIONS, GROUPS] = [10, 50, 100];

test('500 partitions and 100 groups are promoted, but not while a producer runs', async () => {
  const { kafka, cluster, mirror } = await startScenario();
  const names = Array.from({ length: TOPICS }, (_, index) => `topic${index}`);
  await createTopics(
    kafka.bootstrap,
    names.map((name) => ({ name, partitions: PARTITIONS })),
  );
  const keyed = Array.from({ length: 2000 }, (_, index) => `${index}:${index}\n`).join('');
  for (const name of names) await kcat(kafka.bootstrap, ['-P', '-K:', '-t', name], keyed);
  await mirror.ok(`create old --source ${kafka.bootstrap} --topics .* --wait`);

  const steady = ['-cp', kafka.classPath, WORKLOAD, 'steady', kafka.bootstrap, 'topic3', '5', '600'];
  const producer = spawn('java', steady, { stdio: 'ignore' });
  onTestFinished(() => void producer.kill('SIGKILL'));
  const total = async () => (await endOffsets(kafka.bootstrap, 'topic3', PARTITIONS)).reduce((sum, end) => sum + end);
  await until('the producer runs', async () => (await total()) > 2000, undefined, 500);
  const { code, stderr } = await mirror.run('promote old --all --timeout 5s');
  expect(code).toBe(1);
  expect(stderr).toMatch(/no topic was promoted.*\n +topic3-\d+ .*stop its producers/);
  producer.kill('SIGKILL');
  await once(producer, 'exit');

  // These commits come last, so the periodic rounds have not copied them all.
  const groups = Array.from({ length: GROUPS }, (_, index) => ({
    groupId: `group${index}`,
    name: names[index % TOPICS]!,
    offsets: Array.from({ length: PARTITIONS }, (_, partition) => (index + partition) % 20),
  }));
  await withClient(kafka.bootstrap, async (client) => {
    for (const { groupId, name, offsets } of groups) {
      const partitions = offsets.map((committedOffset, partitionIndex) => ({
        partitionIndex,
        committedOffset,
        committedMetadata: '',
      }));
      const request = { groupId, memberId: '', generationIdOrMemberEpoch: -1, topics: [{ name, partitions }] };
      const commit = () =>
        client.toCoordinator(
          'group',
          groupId,
          'offsetCommit',
          request,
          ({ topics }) => topics[0]!.partitions[0]!.errorCode,
          { maxVersion: 9 },
        );
      await client.retrying(60_000, commit);
    }
  });
  await timed('the promotion', 30, () => mirror.ok('promote old --all --timeout 3m'));

  await using client = await connect({ bootstrap: cluster.bootstrap });
  for (const { groupId, offsets } of groups)
    expect(
      (await client.admin.groupOffsets(groupId)).map(({ offset }) => offset),
      groupId,
    ).toEqual(offsets);
  const rest = async ({ bootstrap }: { bootstrap: string }) =>
    (await kcat(bootstrap, ['-G', 'group7', '-e', '-q', '-f', '%p %o %s\n', 'topic7'])).split('\n').sort();
  const here = await rest(cluster);
  expect(here.length - 1).toBe(2000 - groups[7]!.offsets.reduce((sum, offset) => sum + offset));
  expect(here).toEqual(await rest(kafka));
});
