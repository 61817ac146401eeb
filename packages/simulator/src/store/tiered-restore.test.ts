import { Errors } from '@moldau/core';
import { decodeControlRecord } from '@moldau/records';
import { QuorumRecovery, recoveryPeers } from '@moldau/server';
import { beforeAll, expect, test } from 'vitest';
import { peerAddress } from '../cluster/node-options.ts';
import { runScenario, type TieredScenario, TOPIC, WEB } from '../testing/tiered-scenario.ts';

/** What a lost cluster has left: six plain records, one of producer 0, and one of a transaction without its marker. */
let lost: { objects: Map<string, Buffer>; remoteId: string; batches: Buffer[]; epoch: number };

beforeAll(async () => {
  lost = await runScenario({ seed: 2 }, async (s) => {
    await s.create({ 'retention.ms': '86400000' });
    for (let round = 0; round < 3; round++) {
      await s.writeAndOffload(2);
      s.crash(1);
      s.start(1);
      await s.atRest();
    }
    await s.writeAs(1_000_000, 0);
    await s.offloaded();
    await s.cluster.producer({ transactionalId: 'shop' }).transaction(async (transaction) => {
      await transaction.send({ ...WEB, value: 'a' });
      await s.sleep(1000);
      await s.set({ 'local.retention.bytes': '-2' });
    });
    await s.until('the record is uploaded without its marker', () => s.pointer?.endOffset === 8);
    await s.swept();
    const { remoteId, history, registration } = s;
    return {
      objects: s.store.objects,
      remoteId,
      batches: history.batches.slice(0, 8),
      epoch: registration.leaderEpoch,
    };
  });
});

const lostKeys = (s: TieredScenario) => s.keys().filter((key) => key.includes(lost.remoteId));
const without = (key: string) => new Map([...lost.objects].filter(([each]) => each !== key));
const partAt = (offset: number) => [...lost.objects.keys()].find((key) => key.endsWith(`0${offset}.log`))!;

test('a restored topic has the same offsets, ends the open transaction, and forgets the old producers', () =>
  runScenario({ nodes: 3, objects: lost.objects }, async (s) => {
    expect(await s.admin.storage.list()).toMatchObject([
      { remoteId: lost.remoteId, name: TOPIC, partitions: 1, use: '' },
    ]);
    const restored = await s.admin.storage.restore(lost.remoteId, { replicationFactor: 3 });
    expect(restored).toMatchObject({
      partitions: [{ startOffset: 0, endOffset: 8 }],
      replacedConfigs: { 'retention.ms': '86400000' },
    });
    const batches = await s.client.read(WEB, 0, 9);
    expect(batches.slice(0, 8)).toEqual(lost.batches);
    expect(decodeControlRecord(batches[8]!)?.type).toBe('commit');
    expect(s.registration.leaderEpoch).toBeGreaterThan(lost.epoch);
    expect(await s.writeAs(1_000_000, 0)).toMatchObject({ errorCode: Errors.NONE, baseOffset: 9 });
    expect(await s.writeAs(1_000_000, 0)).toMatchObject({ errorCode: Errors.NONE, baseOffset: 9 });
    expect(s.leader.log.lastStableOffset).toBe(10);
    await expect(s.admin.storage.restore(lost.remoteId)).rejects.toThrow("topic 'web' exists already");
  }));

test('borrowed objects outlive retention and the topic, and can be purged only then', () =>
  runScenario({ objects: lost.objects }, async (s) => {
    await s.admin.storage.restore(lost.remoteId);
    await s.until('the leader has its own manifest', () => s.pointer!.manifestKey.includes(s.remoteId));
    const before = lostKeys(s);
    await expect(s.admin.storage.purge(lost.remoteId)).rejects.toThrow("topic 'web' reads from prefix");
    await expect(s.admin.storage.purge(s.remoteId)).rejects.toThrow("topic 'web' owns prefix");
    await s.client.deleteRecords(WEB, 4);
    await s.sleep(15_000);
    await s.admin.deleteTopics([TOPIC]);
    await s.until('the deletion has ended', () => !s.world.image.remote.isUsed);
    expect(s.keys()).toEqual(before);
    expect(await s.admin.storage.purge(lost.remoteId)).toBe(before.length);
    expect(await s.admin.storage.list()).toEqual([]);
  }));

test('a prefix that is taken over is swept and deleted like the own one', () =>
  runScenario({ objects: lost.objects }, async (s) => {
    await s.admin.storage.restore(lost.remoteId, { takeOver: true });
    await expect(s.admin.storage.restore(lost.remoteId, { takeOver: true, name: 'again' })).rejects.toThrow(
      'cannot be taken over',
    );
    await s.ledBy(1);
    await s.client.deleteRecords(WEB, 2);
    await s.until('the expired segment is deleted', () => !s.store.objects.has(partAt(0)));
    await s.swept();
    expect(await s.client.read(WEB, 2, 8)).toEqual(lost.batches.slice(2));
    await s.admin.deleteTopics([TOPIC]);
    await s.until('the store is empty', () => s.keys().length === 0);
  }));

test('a restore stops at a missing object, or starts behind it', () =>
  runScenario({ objects: without(partAt(2)) }, async (s) => {
    const folder = partAt(2).slice(0, partAt(2).lastIndexOf('/'));
    await expect(s.admin.storage.restore(lost.remoteId)).rejects.toThrow(`objects are missing in ${folder}`);
    await expect(s.admin.storage.restore('../../stores')).rejects.toThrow('the store has no topic');
    const { partitions } = await s.admin.storage.restore(lost.remoteId, { skipDamaged: true });
    expect(partitions).toMatchObject([{ startOffset: 4, endOffset: 8, skippedOffsets: 4 }]);
    expect(await s.client.read(WEB, 4, 8)).toEqual(lost.batches.slice(4));
  }));

test('a cluster deletes nothing in prefixes that it does not know', () =>
  runScenario({ objects: lost.objects }, async (s) => {
    const before = lostKeys(s);
    await s.create();
    await s.writeAndOffload(1);
    await s.sleep(15_000);
    await s.admin.deleteTopics([TOPIC]);
    await s.until('the deletion has ended', () => !s.world.image.remote.isUsed);
    expect(s.keys()).toEqual(before);
  }));

test('after a recovery of the quorum, a topic goes on under a new prefix and deletes nothing in the old one', () =>
  runScenario({ nodes: 3, membership: { founding: 'voters', spares: 0 } }, async (s) => {
    await s.create({ 'min.insync.replicas': '1' });
    await s.writeAndOffload(2);
    await s.swept();
    const [oldId, oldKeys] = [s.remoteId, s.keys()];
    await s.sleep(1000);
    for (const id of [2, 3]) s.crash(id);
    const options = {
      addresses: [peerAddress(s.member(1))],
      lost: [2, 3],
      peers: recoveryPeers(s.ports),
      random: s.ports.random,
    };
    await s.sleep(5000);
    await new QuorumRecovery(options).execute();
    await s.until(
      'the leader has its own manifest',
      () => s.remoteId !== oldId && s.pointer!.manifestKey.includes(s.remoteId),
    );
    await s.writeAndOffload(2);
    expect(await s.client.read(WEB, 0, 4)).toEqual(s.history.batches);
    await s.client.deleteRecords(WEB, 3);
    await s.sleep(15_000);
    expect(s.keys().filter((key) => key.includes(oldId))).toEqual(oldKeys);
  }));
