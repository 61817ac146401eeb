import { join } from 'node:path';
import { expect, test } from 'vitest';
import { unpackFormerVersion } from '../../kit/clusters/former-version.ts';
import { startReady } from '../../kit/clusters/node-process.ts';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { until } from '../../kit/until.ts';
import { SteadyWrites } from './steady-writes.ts';

const WEB = { topic: 'web', partition: 0 };

test('leaders change beside a broker and a controller without handovers', async () => {
  await using nodes = new ProcessCluster();
  const former = unpackFormerVersion(join(nodes.directory, 'former'), 12);
  const controller = await nodes.add(1, { 'process.roles': 'controller' });
  const shared = {
    'controller.quorum.voters': `1@${controller.peer}`,
    'broker.session.timeout.ms': 15_000,
    'min.insync.replicas': 1,
    'auto.leader.rebalance.enable': false,
  };
  controller.configure(shared);
  const today = await nodes.add(2, { ...shared, 'process.roles': 'broker' });
  const older = await nodes.add(3, { ...shared, 'process.roles': 'broker' });
  await Promise.all([startReady(controller, today), older.start({ program: former })]);
  await older.ready();
  const cluster = await nodes.connect([today, older]);
  const { admin } = cluster;
  await admin.createTopic({ name: 'web', assignment: [[2, 3]] });
  const state = async () => (await admin.metadata({ topics: ['web'] })).topics[0]!.partitions[0]!;
  const prefer = async (...replicas: number[]) => {
    await admin.alterPartitionReassignments([{ ...WEB, replicas }]);
    await until('both replicas are in sync', async () => (await state()).isr.length === 2);
    expect(await admin.electLeaders({ partitions: [WEB] })).toMatchObject([{ error: undefined }]);
    await until(`broker ${replicas[0]} leads`, async () => (await state()).leader === replicas[0]);
  };

  // The successor needs nothing new.
  using writes = new SteadyWrites(cluster, [WEB]);
  expect(await writes.measure(() => prefer(3, 2))).toHaveLength(1);
  expect(await writes.lost()).toBe(0);
  // An older leader is replaced at once.
  await prefer(2, 3);

  // Nothing new is stored, so the controller can go back. It then changes leaders at once.
  await controller.end('SIGINT');
  await controller.start({ program: former });
  await controller.ready();
  await prefer(3, 2);
  await prefer(2, 3);
  await today.end('SIGINT');
  expect((await state()).leader).toBe(3);
  await until('the shutdown was controlled', () => controller.log.includes('completed its controlled shutdown'));
});
