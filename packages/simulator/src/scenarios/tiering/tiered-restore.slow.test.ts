import { Cluster } from '@moldau/client';
import { Errors, type ProducerId } from '@moldau/core';
import { decodeControlRecord, encodeBatch } from '@moldau/records';
import { QuorumRecovery, recoveryPeers } from '@moldau/server';
import { beforeAll, expect, test } from 'vitest';
import { peerAddress } from '../../cluster/node-options.ts';
import { runScenario, type TieredScenario, TOPIC, WEB } from '../../testing/tiered-scenario.ts';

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

test('a partition that is added to a restored topic detects duplicates', () =>
  runScenario({ objects: lost.objects }, async (s) => {
    await s.admin.storage.restore(lost.remoteId);
    await s.admin.createPartitions(TOPIC, 2);
    await s.atRest();
    const producer = { producerId: 7 as ProducerId, producerEpoch: 0, baseSequence: 0 };
    const records = [{ timestamp: s.ports.clock.wall(), key: null, value: null }];
    const send = () => s.client.produce({ ...WEB, partition: 1 }, encodeBatch({ records, ...producer }));
    expect([await send(), await send()]).toMatchObject([{ baseOffset: 0 }, { baseOffset: 0 }]);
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

/** Writes a record whose manifest reaches the store, but is not committed until the result is called. */
async function uploadWithoutCommit(s: TieredScenario): Promise<() => void> {
  const isManifest = (key: string) => key.includes(`${s.remoteId}/0/manifests/`);
  const before = s.keys().filter(isManifest).length;
  const heal = s.store.inject(({ operation, key }) =>
    operation === 'put' && isManifest(key) ? 'unconfirmed' : undefined,
  );
  await s.write(1);
  await s.until('the store has a manifest that is not committed', () => s.keys().filter(isManifest).length > before);
  return heal;
}

test('a restore beside its original does not take an upload that the original never commits', () =>
  runScenario({}, async (s) => {
    await s.create();
    await s.writeAndOffload(3);
    await s.swept();
    const heal = await uploadWithoutCommit(s);
    const preview = await s.admin.storage.restore(s.remoteId, { name: 'copy', validateOnly: true });
    const restored = await s.admin.storage.restore(s.remoteId, { name: 'copy' });
    await s.sleep(30_000); // The leader gives up its attempt, and deletes the objects.
    heal();
    await s.offloaded();
    expect(await s.admin.storage.check({ topics: ['copy'], full: true })).toMatchObject([{ problems: [] }]);
    expect([preview.partitions, restored.partitions]).toMatchObject([[{ endOffset: 3 }], [{ endOffset: 3 }]]);
    expect(await s.client.read({ topic: 'copy', partition: 0 }, 0, 3)).toEqual(s.history.batches.slice(0, 3));
  }));

test.each([
  [2500, []],
  [60_000, [expect.stringContaining('may differ')]],
])('a broker whose metadata lags by %i ms reports the committed end of a restored partition', (lagMs, warnings) =>
  runScenario({ nodes: 4 }, async (s) => {
    await s.create({ 'min.insync.replicas': '1' });
    await s.writeAndOffload(3);
    await s.swept();
    await uploadWithoutCommit(s);
    const { admin } = new Cluster({ bootstrap: [s.world.addresses[3]!] }, s.ports);
    const lagsUntil = s.world.scheduler.now + lagMs;
    const stop = s.world.network.intercept(({ role, method, link }) =>
      role === 'server' && method.endsWith('/Fetch') && link.to === s.member(4).machine.name
        ? Math.max(lagsUntil - s.world.scheduler.now, 0)
        : 0,
    );
    const restored = await admin.storage.restore(s.remoteId, { name: 'copy' });
    stop();
    expect(restored).toMatchObject({ partitions: [{ endOffset: 3 }], warnings });
  }),
);

test('a topic that was restored beside its original keeps its records when the original is deleted', () =>
  runScenario({}, async (s) => {
    await s.create();
    await s.writeAndOffload(3);
    const { remoteId, history } = s;
    await s.admin.storage.restore(remoteId, { name: 'copy' });
    await s.admin.deleteTopics([TOPIC]);
    await s.sleep(15_000);
    expect(await s.admin.storage.check({ full: true })).toMatchObject([{ topic: 'copy', problems: [] }]);
    expect(await s.client.read({ topic: 'copy', partition: 0 }, 0, 3)).toEqual(history.batches);
    expect(await s.admin.storage.list()).toMatchObject([{ name: 'copy' }, { use: 'borrowed', usedBy: 'copy' }]);
    expect((await s.admin.storage.status()).pendingDeletions).toEqual([]);
    await s.admin.deleteTopics(['copy']);
    await s.until('the store is empty', () => s.keys().length === 0);
  }));

test.each([
  ['a part', '.log', 'objects are missing in', 2],
  ['the manifest', 'corrupt', 'is corrupt', 2],
  ['every manifest', 'manifests', 'its manifest is missing', 0],
] as const)('a restore does not pass over damage to %s of the newest upload', async (_, damage, message, endOffset) => {
  const { objects, remoteId } = await runScenario({}, async (s) => {
    await s.create({ 'file.delete.delay.ms': '60000' });
    await s.admin.createPartitions(TOPIC, 2);
    await s.writeAndOffload(2);
    await s.client.produce({ ...WEB, partition: 1 }, Buffer.from(s.history.batches[0]!));
    await s.writeAndOffload(1);
    await s.sleep(2000);
    const { objects } = s.store;
    if (damage === '.log') objects.delete(s.keys('02.log')[0]!);
    else if (damage === 'corrupt') objects.set(s.pointer!.manifestKey, Buffer.from('garbage'));
    else for (const key of s.keys()) if (key.includes('/0/manifests/')) objects.delete(key);
    return { objects, remoteId: s.remoteId };
  });
  await runScenario({ objects, seed: 3 }, async (s) => {
    await expect(s.admin.storage.restore(remoteId, { takeOver: true })).rejects.toThrow(message);
    const { partitions } = await s.admin.storage.restore(remoteId, { skipDamaged: true });
    expect(partitions).toMatchObject([{ startOffset: 0, endOffset }, { endOffset: 1 }]);
  });
});

test("a restored topic that had the brokers' default retention does not fill their disks", async () => {
  const { objects, remoteId } = await runScenario({}, async (s) => {
    await s.create();
    await s.admin.alterConfigs({ type: 'topic', name: TOPIC }, { remove: ['retention.ms', 'local.retention.bytes'] });
    await s.set({ 'remote.copy.interval.ms': '100' });
    await s.write(1);
    await s.until('the record is uploaded', () => s.pointer?.endOffset === 1);
    return { objects: s.store.objects, remoteId: s.remoteId };
  });
  await runScenario({ objects, seed: 3, settings: { 'log.retention.ms': 5000 } }, async (s) => {
    await s.admin.storage.restore(remoteId);
    await s.writeAndOffload(1);
    expect(s.pointer).toMatchObject({ startOffset: 0, endOffset: 2 });
  });
});

test('a leader says so if its manifest is missing because the metadata is older than the store', () =>
  runScenario({}, async (s) => {
    await s.create();
    await s.writeAndOffload(1);
    const { manifestKey, version } = s.pointer!;
    s.crash(1);
    const { objects } = s.store;
    const later = [...lost.objects].findLast(([key]) => key.includes('/manifests/'))![1];
    objects.set(manifestKey.replace(`-${version}-`, `-${version + 5}-`), later);
    objects.delete(manifestKey);
    s.start(1);
    await s.atRest();
    await s.sleep(2000);
    expect((await s.admin.storage.status()).brokers[0]!.stalled[0]!.reason).toContain('moldau quorum recover');
    expect((await s.admin.storage.check())[0]!.problems[0]!.detail).toContain('moldau quorum recover');
  }));

const RECOVERABLE = { founding: 'voters', spares: 0 } as const;

async function recoverWithout2And3(s: TieredScenario): Promise<void> {
  const options = {
    addresses: [peerAddress(s.member(1))],
    lost: [2, 3],
    peers: recoveryPeers(s.ports),
    random: s.ports.random,
  };
  await s.sleep(5000);
  await new QuorumRecovery(options).execute();
}

test.each([false, true])(
  'after a recovery, a leader adopts the newer manifest for what it has deleted; another has led first: %s',
  (isSecond) =>
    runScenario({ nodes: 5, membership: RECOVERABLE, isUnchecked: true }, async (s) => {
      await s.create({ 'min.insync.replicas': '1' }, isSecond ? [5, 4] : [4]);
      await s.writeAndOffload(2);
      await s.admin.alterConfigs({ type: 'broker', name: '4' }, { set: { 'log.local.retention.bytes': '0' } });
      const change = { remove: ['local.retention.bytes'], set: { 'remote.copy.interval.ms': '100' } };
      await s.admin.alterConfigs({ type: 'topic', name: TOPIC }, change);
      await s.swept();
      const oldId = s.remoteId;
      s.crash(1);
      await s.sleep(8000);
      // The brokers get the next pointer only when it is committed, and apply it without having written it.
      const disks = [4, 5].map((id) => holdMetadataWrites(s, id));
      void s.set({ 'segment.index.bytes': '4096' }).catch(() => {});
      await s.write(1);
      await s.until('the record is uploaded', () => s.pointer!.endOffset === 3);
      for (const { passHeld } of disks) passHeld();
      await s.until('broker 4 has deleted the record', () => s.replicaOn(4)!.log.startOffset === 3);
      await s.sleep(500);
      const batches = await s.client.read(WEB, 0, 3);
      // The checks assume that committed metadata is never lost, so they leave the next runs of the nodes alone.
      s.world.monitor.started = () => {};
      for (const id of [2, 3, 4, 5]) s.crash(id);
      for (const { end } of disks) end();
      const stop = s.store.inject(({ key, operation }) =>
        operation === 'put' && key.endsWith('.log') ? 'rejected' : undefined,
      );
      for (const id of [1, 4, 5]) s.start(id);
      await recoverWithout2And3(s);
      const pointer = () => {
        const { image } = s.world.nodeOn(s.member(1).machine)!.broker!;
        return image.remote.pointer(s.registration.topicId, 0)!;
      };
      await s.until('a leader has its own manifest', () => pointer()?.manifestKey.includes(oldId) === false);
      if (isSecond) {
        expect(pointer().endOffset).toBe(2);
        expect(await s.admin.storage.list()).toMatchObject([{ supersededBy: '' }, { supersededBy: '' }]);
        await s.sleep(3000);
        s.crash(5);
      }
      await s.until('the remote end has reached the local start', () => pointer().endOffset === 3);
      stop();
      expect(pointer().startOffset).toBe(0);
      expect(await s.newClient().read(WEB, 0, 3)).toEqual(batches);
    }),
);

/** Holds back the node's writes to its metadata log, until `end`. */
function holdMetadataWrites(s: TieredScenario, id: number): { passHeld(): void; end(): void } {
  const { disk } = s.member(id).machine;
  const submit = disk.submit.bind(disk);
  const held: Parameters<typeof submit>[] = [];
  disk.submit = (...operation) => {
    const [, kind, path] = operation;
    if (kind === 'write' && path.includes('__cluster_metadata')) held.push(operation);
    else submit(...operation);
  };
  return {
    passHeld() {
      for (const operation of held.splice(0)) submit(...operation);
    },
    end() {
      disk.submit = submit;
    },
  };
}

test('after a recovery of the quorum, a topic goes on under a new prefix and deletes nothing in the old one', () =>
  runScenario({ nodes: 3, membership: RECOVERABLE }, async (s) => {
    await s.create({ 'min.insync.replicas': '1' });
    await s.writeAndOffload(2);
    await s.swept();
    const [oldId, oldKeys] = [s.remoteId, s.keys()];
    await s.sleep(1000);
    for (const id of [2, 3]) s.crash(id);
    await recoverWithout2And3(s);
    await s.until(
      'the leader has its own manifest',
      () => s.remoteId !== oldId && s.pointer!.manifestKey.includes(s.remoteId),
    );
    await s.writeAndOffload(2);
    expect(await s.client.read(WEB, 0, 4)).toEqual(s.history.batches);
    expect(await s.admin.storage.list()).toMatchObject([{ supersededBy: '' }, { supersededBy: s.remoteId }]);
    await s.client.deleteRecords(WEB, 3);
    await s.sleep(15_000);
    expect(s.keys().filter((key) => key.includes(oldId))).toEqual(oldKeys);
  }));
