import { Errors } from '@moldau/core';
import { decodeControlRecord } from '@moldau/records';
import { expect, test } from 'vitest';
import { runScenario, type TieredScenario, TOPIC, WEB } from '../../testing/tiered-scenario.ts';

const THREE = { nodes: 3 };
const ONE_IN_SYNC = { 'min.insync.replicas': '1' };

test('a new replica copies only the tail, and as the leader it recognizes a retried batch', () =>
  runScenario(THREE, async (s) => {
    await s.create({ ...ONE_IN_SYNC, 'local.retention.bytes': '-2', 'remote.copy.interval.ms': '300' });
    for (let sequence = 0; sequence < 8; sequence++) {
      await s.writeAs(7, sequence);
      await s.until('the record is uploaded', () => s.pointer?.endOffset === sequence + 1);
    }
    await s.set({ 'remote.copy.interval.ms': '3600000' });
    await s.write(1);
    await s.moveTo(2);
    expect(s.leader.log.startOffset).toBe(8);
    s.crash(2);
    s.start(2);
    await s.atRest();
    expect(await s.writeAs(7, 4)).toMatchObject({ errorCode: Errors.NONE, baseOffset: 4 });
    expect(await s.writeAs(7, 8)).toMatchObject({ errorCode: Errors.NONE, baseOffset: 9 });
  }));

test.each([0, 1, 2, 4, 6, 9, 13, 20])('a power cut %i ms into a start at the remote end loses no producer', (delayMs) =>
  runScenario(THREE, async (s) => {
    await s.create(ONE_IN_SYNC);
    await s.writeAs(7, 0);
    await s.offloaded();
    void s.admin.alterPartitionReassignments([{ ...WEB, replicas: [1, 2] }]);
    await s.until('the reset has begun', () => s.replicaOn(2)?.log.startOffset === 1, 0.5);
    await s.sleep(delayMs);
    s.crash(2);
    s.start(2);
    await s.moveTo(2);
    expect(await s.writeAs(7, 0)).toMatchObject({ errorCode: Errors.NONE, baseOffset: 0 });
  }),
);

test('a new leader goes on at the remote end, in the middle of its own segment', () =>
  runScenario(THREE, async (s) => {
    await s.create({ 'local.retention.bytes': '-2', 'remote.copy.interval.ms': '300' }, [1, 2, 3]);
    await s.write(5);
    await s.until('the records are uploaded', () => s.pointer?.endOffset === 5);
    await s.moveTo(2, 1, 3);
    await s.write(5);
    await s.set({ 'local.retention.bytes': '0' });
    await s.offloaded();
    expect(await s.client.read(WEB, 0, 10)).toEqual(s.history.batches);
  }));

/** Leaves node 1 down, with an uncommitted record at offset 2, and node 2 as the leader. */
async function diverge(s: TieredScenario): Promise<void> {
  await s.create({ 'local.retention.bytes': '-2' }, [1, 2, 3]);
  await s.write(2);
  s.isolate(1);
  void s.newClient().produce(WEB, Buffer.from(s.history.batches[0]!));
  await s.until('node 1 has flushed the record', () => s.replicaOn(1)!.log.flushedOffset === 3, 5);
  s.crash(1);
  await s.ledBy(2);
  s.world.network.heal();
  await s.until('the record is sent again', () => s.history.endOffset === 3);
}

test.each([0, 1])('a follower whose last record differs gives it up, with %i more records in the store', (more) =>
  runScenario(THREE, async (s) => {
    await diverge(s);
    await s.write(more);
    await s.set({ 'local.retention.bytes': '0' });
    await s.offloaded();
    await s.set({ 'local.retention.bytes': '-2' });
    s.start(1);
    await s.moveTo(1, 2, 3);
    expect(s.leader.log.startOffset).toBe(3 + more);
    expect(await s.client.read(WEB, 0, 3 + more)).toEqual(s.history.batches);
  }),
);

test('while the store is down, produce, elections and restarts go on, and no local record is deleted', () =>
  runScenario(THREE, async (s) => {
    await s.create({}, [1, 2, 3]);
    await s.writeAndOffload(3);
    const stop = s.store.inject(() => 'silent');
    await s.write(3);
    s.crash(1);
    await s.ledBy(2);
    s.start(1);
    await s.write(3);
    await s.atRest();
    await s.sleep(10_000);
    await s.write(3);
    expect([1, 2, 3].map((id) => s.replicaOn(id)!.log.startOffset)).toEqual([3, 3, 3]);
    const fetched = await s.client.fetch(WEB, 3, { lastFetchedEpoch: s.history.epochAt(2) });
    expect(fetched.batches[0]).toEqual(s.history.batches[3]);
    const { brokers } = await s.admin.storage.status();
    expect(brokers.map(({ state }) => state)).toEqual(['failing', 'failing', 'failing']);
    expect(brokers[1]).toMatchObject({ problem: 's3://simulated: no response within 2000 ms' });
    expect(brokers[1]!.lagMs).toBeGreaterThan(9000);
    stop();
    await s.offloaded();
    expect(await s.client.read(WEB, 0, 12)).toEqual(s.history.batches);
  }));

test('while the store is down, a new replica copies what the leader still has on disk', () =>
  runScenario(THREE, async (s) => {
    await s.create({ ...ONE_IN_SYNC, 'local.retention.bytes': '-2', 'remote.copy.interval.ms': '300' });
    await s.write(3);
    await s.until('the records are uploaded', () => s.pointer?.endOffset === 3);
    s.store.inject(() => 'rejected');
    await s.moveTo(2);
    expect(s.leader.log.startOffset).toBe(0);
  }));

test('a broker that finds no marker in its store neither uploads nor deletes local records', () =>
  runScenario({}, async (s) => {
    await s.create({ 'local.retention.bytes': '-2', 'remote.copy.interval.ms': '300', 'segment.ms': '100' });
    await s.write(2);
    await s.until('the records are uploaded', () => s.pointer?.endOffset === 2);
    const [marker] = s.store.keys('stores/');
    s.store.objects.delete(marker!);
    await s.write(2);
    await s.sleep(2000);
    await s.set({ 'local.retention.bytes': '0' });
    await s.sleep(3000);
    expect([s.pointer!.endOffset, s.leader.log.startOffset]).toEqual([2, 0]);
    const [broker] = (await s.admin.storage.status()).brokers;
    expect(broker!.problem).toContain(`lacks the object ${marker}`);
    s.store.objects.set(marker!, Buffer.alloc(0));
    await s.offloaded();
  }));

test('after an unclean election the store wins, and the leader ends the transaction that is open there', () =>
  runScenario({ ...THREE, isUnchecked: true }, async (s) => {
    await s.create(ONE_IN_SYNC, [1, 2]);
    await s.write(1);
    s.crash(2);
    await s.until('node 2 has left the ISR', () => s.registration.isr.length === 1);
    await s.cluster.producer({ transactionalId: 'shop' }).transaction(async (transaction) => {
      await transaction.send({ ...WEB, value: 'a' });
      await s.sleep(1000);
      await s.set({ 'local.retention.bytes': '-2' });
    });
    await s.until('the record is uploaded without its marker', () => s.pointer?.endOffset === 2);
    s.crash(1);
    s.start(2);
    await s.admin.alterConfigs({ type: 'topic', name: TOPIC }, { set: { 'unclean.leader.election.enable': 'true' } });
    await s.ledBy(2);
    const [, , marker] = await s.client.read(WEB, 0, 3);
    expect(decodeControlRecord(marker!)?.type).toBe('commit');
    expect([s.leader.log.startOffset, s.leader.log.lastStableOffset]).toEqual([2, 3]);
  }));
