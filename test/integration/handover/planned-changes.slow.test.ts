// Planned leader changes of every kind on real processes, under continuous writes with acks=1 (P29).
// `HANDOVER_FULL=1` makes more than 100 of them, and holds the pauses to their bound. It takes about eight minutes.

import type { Admin } from '@moldau/client';
import { expect, test } from 'vitest';
import type { NodeProcess } from '../../kit/clusters/node-process.ts';
import { startReady } from '../../kit/clusters/node-process.ts';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { until } from '../../kit/until.ts';
import { SteadyWrites } from './steady-writes.ts';

const IS_FULL = process.env.HANDOVER_FULL === '1';
const ROUNDS = IS_FULL ? 5 : 1;
/** How often a round makes the changes that start no process. */
const REPEATS = IS_FULL ? 6 : 1;
const MEDIAN_PAUSE_MAX_MS = 200;
/** A node that is slow on a loaded machine must not be fenced, because a failover may lose records. */
const settings = {
  'broker.session.timeout.ms': 15_000,
  'controller.quorum.fetch.timeout.ms': 6000,
  'min.insync.replicas': 1,
  'auto.leader.rebalance.enable': false,
};
/** The operator places `pair` and `single`. The balancer places the partitions of `spread`, which have one replica. */
const PAIR = { topic: 'pair', partition: 0 };
const SINGLE = { topic: 'single', partition: 0 };
const SPREAD = [0, 1, 2, 3].map((partition) => ({ topic: 'spread', partition }));

test('planned leader changes lose no record with acks=1', async () => {
  await using nodes = new ProcessCluster();
  const voters = await nodes.voters(settings);
  await startReady(...voters);
  const cluster = await nodes.connect(voters);
  await cluster.admin.createTopics([
    { name: 'pair', partitions: 1, replicationFactor: 2 },
    { name: 'single', partitions: 1, replicationFactor: 1 },
    { name: 'spread', partitions: SPREAD.length, replicationFactor: 1 },
  ]);
  using writes = new SteadyWrites(cluster, [PAIR, SINGLE, ...SPREAD]);
  const pauses = new Map<string, number[]>();
  for (let round = 0; round < ROUNDS; round++) {
    const bootstrap = { 'controller.quorum.bootstrap.servers': voters.map(({ peer }) => peer).join() };
    const guest = await nodes.add(10 + round, { ...settings, ...bootstrap, 'process.roles': 'broker' });
    const [one, other] = [voters[round % 3]!, voters[(round + 1) % 3]!];
    await reassign(cluster.admin, PAIR, [one.id, other.id]);
    await cluster.admin.electLeaders({ partitions: [PAIR] });
    for (const [kind, change] of changesOf(cluster.admin, writes, one, other, guest)) {
      const measured = await writes.measure(change);
      expect(measured.length, `the leader changes of ${kind}`).toBeGreaterThan(0);
      pauses.set(kind, [...(pauses.get(kind) ?? []), ...measured]);
    }
    await guest.end();
  }
  const lost = await writes.lost();
  const all = [...pauses.values()].flat();
  const rows = [...pauses, ['all', all] as const].map(
    ([kind, ms]) =>
      `${kind}: ${ms.length} changes, median pause ${median(ms)} ms, longest ${Math.round(Math.max(...ms))} ms`,
  );
  process.stdout.write(`${rows.join('\n')}\n${lost} of ${writes.acknowledged} acknowledged records are lost\n`);
  expect({ lost, failures: writes.failures }).toEqual({ lost: 0, failures: [] });
  if (!IS_FULL) return;
  expect(all.length).toBeGreaterThanOrEqual(100);
  expect(median(all)).toBeLessThan(MEDIAN_PAUSE_MAX_MS);
});

/** The changes of one round, in order. At its start, `one` leads `pair` and `other` follows. */
function changesOf(
  admin: Admin,
  writes: SteadyWrites,
  one: NodeProcess,
  other: NodeProcess,
  guest: NodeProcess,
): [kind: string, change: () => Promise<unknown>][] {
  const pairIsLedBy = ({ id }: NodeProcess) =>
    until(`node ${id} leads`, async () => (await writes.leaders())[0] === id);
  const quick = Object.entries({
    maintenance: async () => {
      await admin.requestMaintenance(one.id);
      await pairIsLedBy(other);
      await admin.endMaintenance(one.id);
    },
    'preferred election': async () => {
      expect(await admin.electLeaders({ partitions: [PAIR] })).toMatchObject([{ error: undefined }]);
      await pairIsLedBy(one);
    },
    reassignment: async () => reassign(admin, SINGLE, [(await writes.leaders())[1] === one.id ? other.id : one.id]),
  });
  const slow = Object.entries({
    shutdown: async () => {
      await one.end('SIGINT');
      await startReady(one);
    },
    // The balancer waits a minute before it fills a new broker, so the short form does that by hand.
    [IS_FULL ? 'balancer' : 'reassignment']: async () => {
      await startReady(guest);
      if (!IS_FULL) await reassign(admin, SINGLE, [guest.id]);
      await until('the new broker leads', async () => (await writes.leaders()).includes(guest.id));
    },
    decommission: async () => {
      await admin.decommissionNodes([guest.id]);
      await until(
        'the broker is removed',
        async () => !(await admin.metadata()).brokers.some(({ id }) => id === guest.id),
      );
    },
  });
  return [...Array.from({ length: REPEATS }, () => quick).flat(), ...slow];
}

async function reassign(admin: Admin, partition: typeof PAIR, replicas: number[]): Promise<void> {
  expect(await admin.alterPartitionReassignments([{ ...partition, replicas }])).toMatchObject([{ error: undefined }]);
  await until('the reassignment is complete', async () =>
    (await admin.listPartitionReassignments()).every(({ topic }) => topic !== partition.topic),
  );
}

function median(values: readonly number[]): number {
  return Math.round(values.toSorted((a, b) => a - b)[values.length >> 1]!);
}
