// Planned leader changes under continuous writes with acks=1 (P29).
import { expect, test } from 'vitest';
import { type HandoverScenario, runHandoverScenario } from '../../testing/handover-scenario.ts';
import { WEB } from '../../testing/tiered-scenario.ts';

const INTACT = { lost: 0, doubled: 0, failed: 0 };

const changes: Record<string, [replicas: number[], change: (s: HandoverScenario) => Promise<unknown>]> = {
  'a preferred election': [
    [4, 2],
    async (s) => {
      expect(await s.prefer(2, 4)).toBeUndefined();
      expect(s.cluster.registration.leader).toBe(2);
    },
  ],
  'a reassignment of the only replica': [
    [4],
    (s) => s.cluster.admin.alterPartitionReassignments([{ ...WEB, replicas: [2] }]),
  ],
  'a maintenance': [[4, 2], (s) => s.cluster.admin.requestMaintenance(4)],
  'a decommission': [[4], (s) => s.cluster.admin.decommissionNodes([4])],
  'a shutdown': [[4, 2], async (s) => expect(await s.restart(4)).toBeLessThan(700)],
};

test.each(Object.entries(changes))('%s loses nothing and pauses writes briefly', async (_, [replicas, change]) => {
  const written = await runHandoverScenario(
    replicas,
    (s) =>
      s.whileWriting(async () => {
        await change(s);
        await s.cluster.until('another node leads', () => ![4, -1].includes(s.cluster.registration.leader));
      }),
    { membership: { founding: 'voters', spares: 0 } },
  );
  expect(written).toMatchObject(INTACT);
  expect(written.longestPauseMs).toBeLessThan(200);
});

test('the automatic return to the preferred leader loses nothing', async () => {
  const settings = {
    'auto.leader.rebalance.enable': true,
    'leader.imbalance.check.interval.seconds': 1,
  };
  const returnLeader = async ({ cluster }: HandoverScenario) => {
    await cluster.admin.alterPartitionReassignments([{ ...WEB, replicas: [2, 4] }]);
    await cluster.ledBy(2);
  };
  const written = await runHandoverScenario([4, 2], (s) => s.whileWriting(() => returnLeader(s)), { settings });
  expect(written).toMatchObject(INTACT);
});

test('a cancellation that drops the leader waits for its handover', async () => {
  const written = await runHandoverScenario([2], async (s) => {
    const { admin } = s.cluster;
    s.cluster.crash(3); // The reassignment cannot complete.
    await admin.alterPartitionReassignments([{ ...WEB, replicas: [4, 3] }]);
    await s.cluster.until('node 4 is in sync', () => s.cluster.registration.isr.includes(4 as never));
    await admin.electLeaders({ partitions: [WEB] });
    expect(s.cluster.registration).toMatchObject({ leader: 4, adding: [4, 3] });
    return s.whileWriting(async () => {
      const [result] = await admin.alterPartitionReassignments([{ ...WEB, replicas: null }]);
      expect(result!.error).toBeUndefined();
      expect(s.cluster.registration).toMatchObject({ leader: 2, replicas: [2] });
    });
  });
  expect(written).toMatchObject(INTACT);
});

test('a successor that lags pauses no write: the election fails, and a reassignment waits', async () => {
  const written = await runHandoverScenario([4, 2], (s) =>
    s.whileWriting(async () => {
      const { admin } = s.cluster;
      s.lagMs.set(2, 1500);
      await admin.alterPartitionReassignments([{ ...WEB, replicas: [2, 4] }]);
      const [election] = await admin.electLeaders({ partitions: [WEB], timeoutMs: 2000 });
      expect(election!.error).toMatchObject({ error: 'REQUEST_TIMED_OUT' });
      expect(election!.error!.message).toContain('broker 4 still leads');
      await admin.alterPartitionReassignments([{ ...WEB, replicas: [2] }]);
      await s.cluster.sleep(2500);
      expect(s.cluster.registration).toMatchObject({ leader: 4, removing: [4] });
      s.lagMs.clear();
      await s.cluster.ledBy(2);
    }),
  );
  expect(written).toMatchObject(INTACT);
  expect(written.longestPauseMs).toBeLessThan(200);
});

test('writes resume when the successor stalls during the hold', async () => {
  const written = await runHandoverScenario([4, 2], (s) =>
    s.whileWriting(async () => {
      const { leader } = s.cluster;
      const election = s.prefer(2, 4);
      await s.cluster.until('the handover begins', () => leader.handover !== undefined, 1);
      await s.cluster.until('writes are held', () => leader.handover!.guardsAcknowledgments, 0.1);
      s.cluster.member(2).machine.pause(1200);
      await s.cluster.sleep(1000);
      expect([s.cluster.registration.leader, leader.handover]).toEqual([4, undefined]);
      expect(await election).toBeUndefined();
    }),
  );
  expect(written).toMatchObject(INTACT);
  expect(written.longestPauseMs).toBeGreaterThan(400);
  expect(written.longestPauseMs).toBeLessThan(600);
});

test('a proposal that commits late loses nothing, and writes go on meanwhile', async () => {
  const written = await runHandoverScenario([4, 2], (s) =>
    s.whileWriting(async () => {
      s.delayProposals('client', 1500);
      expect(await s.prefer(2, 4)).toBeUndefined();
    }),
  );
  expect(written).toMatchObject({ lost: 0, failed: 0 });
  expect(written.longestPauseMs).toBeLessThan(700);
});

test.each(['client', 'server'] as const)(
  'a controller that fails while the %s sends AlterPartition loses nothing, and the next one ends the reassignment',
  async (side) => {
    const failOver = async (s: HandoverScenario) => {
      const { world, admin } = s.cluster;
      const controller = world.leader('quorum')!;
      const { id: successor } = world.members.find(({ machine }) => machine !== controller)!;
      const stopDelaying = s.delayProposals(side, 200);
      await admin.alterPartitionReassignments([{ ...WEB, replicas: [successor] }]);
      await s.proposed();
      await s.cluster.sleep(side === 'server' ? 1 : 50);
      controller.crash('power');
      stopDelaying();
      await s.cluster.ledBy(successor);
    };
    const written = await runHandoverScenario([4], (s) => s.whileWriting(() => failOver(s)));
    expect(written).toMatchObject({ lost: 0, failed: 0 });
  },
);

test('a shutdown passes over a successor that lags', async () => {
  const written = await runHandoverScenario([4, 2, 3], (s) =>
    s.whileWriting(async () => {
      s.lagMs.set(2, 5000);
      await s.cluster.sleep(100);
      expect(await s.restart(4)).toBeLessThan(1200);
      expect(s.cluster.registration.leader).toBe(3);
      s.lagMs.clear();
    }),
  );
  expect(written).toMatchObject(INTACT);
});

test('a shutdown ends at its deadline although no successor catches up', async () => {
  await runHandoverScenario([4, 2], (s) =>
    s.whileWriting(async () => {
      s.lagMs.set(2, 20_000);
      await s.cluster.sleep(100);
      expect(await s.restart(4)).toBeLessThan(5100);
      expect(s.cluster.registration.leader).toBe(2);
      s.lagMs.clear();
    }),
  );
});

test('a shutdown waits for a successor that needs many seconds, but keeps catching up', async () => {
  const catchUpSlowly = async (s: HandoverScenario) => {
    s.lagMs.set(2, 800);
    const producer = s.cluster.cluster.producer({ acks: '1' });
    for (let count = 0; count < 12; count++) await producer.send({ ...WEB, value: Buffer.alloc(20_000) });
    await producer.close();
    expect(await s.restart(4)).toBeGreaterThan(6000);
    s.lagMs.clear();
  };
  const settings = { 'replica.fetch.response.max.bytes': 20_000 };
  const written = await runHandoverScenario([4, 2], (s) => s.whileWriting(() => catchUpSlowly(s)), { settings });
  expect(written).toMatchObject({ lost: 0 });
});

test('two replicas that shut down together hand over to the third', async () => {
  const written = await runHandoverScenario([4, 2, 3], (s) =>
    s.whileWriting(async () => {
      await Promise.all([s.restart(4), s.restart(2)]);
      expect(s.cluster.registration.leader).toBe(3);
    }),
  );
  expect(written).toMatchObject(INTACT);
});

test('leader.handover.timeout.ms=0 ends the wait for a successor that lags', async () => {
  const written = await runHandoverScenario([4, 2], (s) =>
    s.whileWriting(async () => {
      const { admin } = s.cluster;
      s.lagMs.set(2, 1500);
      await s.cluster.sleep(100);
      await admin.alterPartitionReassignments([{ ...WEB, replicas: [2] }]);
      await admin.alterConfigs({ type: 'broker', name: '' }, { set: { 'leader.handover.timeout.ms': '0' } });
      await s.cluster.ledBy(2);
    }),
  );
  expect(written.lost).toBeGreaterThan(0);
});
