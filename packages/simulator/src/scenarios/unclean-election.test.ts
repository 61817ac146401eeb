import { expect, test } from 'vitest';
import { runScenario, TOPIC, WEB } from '../testing/tiered-scenario.ts';

test('a replica that truncates committed records reopens the transaction that is open on its new leader', () =>
  runScenario({ nodes: 3, isUnchecked: true }, async (s) => {
    const configs = { 'min.insync.replicas': '1', 'unclean.leader.election.enable': 'true' };
    await s.admin.createTopic({ name: TOPIC, assignment: [[1, 2]], configs });
    await s.atRest();
    await s.cluster.producer({ transactionalId: 'shop' }).transaction(async (transaction) => {
      await transaction.send({ ...WEB, value: 'on both replicas' });
      s.crash(2);
      await s.until('node 2 has left the ISR', () => s.registration.isr.length === 1);
      for (let count = 0; count < 10; count++) await transaction.send({ ...WEB, value: 'lost' });
    });
    await s.until('the marker is committed', () => s.leader.log.lastStableOffset === 12);
    const stopped = s.leader;
    s.world.restart(s.member(1).machine); // A clean shutdown writes a producer snapshot.
    await s.until('node 1 has restarted', () => (s.replicaOn(1) ?? stopped) !== stopped);
    s.crash(1);
    s.start(2);
    await s.ledBy(2);
    s.start(1);
    await s.until('node 1 has rejoined the ISR', () => s.registration.isr.length === 2);
    s.crash(2);
    await s.ledBy(1);
    expect([s.leader.log.lastStableOffset, s.leader.log.highWatermark]).toEqual([0, 1]);
  }));
