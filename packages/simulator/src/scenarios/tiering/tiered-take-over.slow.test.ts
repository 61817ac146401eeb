import { QuorumRecovery, recoveryPeers } from '@moldau/server';
import { beforeAll, expect, test } from 'vitest';
import { peerAddress } from '../../cluster/node-options.ts';
import { runScenario, type TieredScenario, TOPIC, WEB } from '../../testing/tiered-scenario.ts';

/** What a lost cluster has left: three segments in partition 0, one in partition 1, and no record in partition 2. */
let lost: { objects: Map<string, Buffer>; remoteId: string };

beforeAll(async () => {
  lost = await runScenario({ seed: 2 }, async (s) => {
    await s.create();
    await s.admin.createPartitions(TOPIC, 3);
    for (let segment = 0; segment < 3; segment++) await s.writeAndOffload(2);
    await s.client.produce({ ...WEB, partition: 1 }, Buffer.from(s.history.batches[0]!));
    await s.sleep(2000);
    await s.swept();
    return { objects: s.store.objects, remoteId: s.remoteId };
  });
});

const keysWith = (text: string) => [...lost.objects.keys()].filter((key) => key.includes(text));
const without = (keys: readonly string[]) => new Map([...lost.objects].filter(([key]) => !keys.includes(key)));
const folderOf = (key: string) => key.slice(0, key.lastIndexOf('/') + 1);

/** Lets two leaders sweep. */
async function sweepTwice(s: TieredScenario): Promise<void> {
  await s.sleep(20_000);
  s.crash(1);
  s.start(1);
  await s.atRest();
  await s.sleep(20_000);
}

test.each([1, 2])('a restore stops if the folder of partition %i is absent', (partition) =>
  runScenario({ objects: without(keysWith(`${lost.remoteId}/${partition}/`)) }, async (s) => {
    await expect(s.admin.storage.restore(lost.remoteId, { takeOver: true })).rejects.toThrow(
      `partition ${partition} is damaged: its manifest is missing`,
    );
  }),
);

test('a take-over spares the objects of a partition that are put back later, and a check names them', () => {
  const absent = keysWith(`${lost.remoteId}/1/`);
  return runScenario({ objects: without(absent) }, async (s) => {
    await s.admin.storage.restore(lost.remoteId, { takeOver: true, skipDamaged: true });
    for (const key of absent) s.store.objects.set(key, lost.objects.get(key)!);
    await sweepTwice(s);
    expect(absent.filter((key) => !s.store.objects.has(key))).toEqual([]);
    const { problems } = (await s.admin.storage.check())[1]!;
    expect(problems).toMatchObject(
      absent.toSorted().map((key) => ({ key, detail: expect.stringContaining('the restore did not take') })),
    );
    const again = await s.admin.storage.restore(lost.remoteId, { name: 'rest', skipDamaged: true });
    expect(again.partitions[1]).toMatchObject({ endOffset: 1, damage: '' });
  });
});

test('a take-over keeps the segments before a hole and their manifest, while retention deletes those behind it', () => {
  const [first, hole, last] = ['00', '02', '04'].map((offset) =>
    keysWith(`${lost.remoteId}/0/`).find((key) => key.endsWith(`${offset}.log`)),
  );
  return runScenario({ objects: without([hole!]) }, async (s) => {
    await s.admin.storage.restore(lost.remoteId, { takeOver: true, skipDamaged: true });
    await sweepTwice(s);
    const kept = [...keysWith(folderOf(first!)), ...keysWith(`${lost.remoteId}/0/manifests/`)];
    expect(kept.filter((key) => !s.store.objects.has(key))).toEqual([]);
    await s.client.deleteRecords(WEB, 6);
    await s.until('the expired segment is deleted', () => !s.store.objects.has(last!));
    await sweepTwice(s);
    expect(kept.filter((key) => !s.store.objects.has(key))).toEqual([]);
  });
});

test('the next leader deletes the inherited objects that its predecessor has dropped', () =>
  runScenario({ objects: lost.objects }, async (s) => {
    const stop = s.store.inject(({ operation }) => (operation === 'delete' ? 'rejected' : undefined));
    await s.admin.storage.restore(lost.remoteId, { takeOver: true });
    await s.ledBy(1);
    await s.client.deleteRecords(WEB, 4);
    await s.sleep(2000);
    s.crash(1);
    stop();
    s.start(1);
    await s.atRest();
    await s.swept();
    expect(s.keys('.log')).toHaveLength(2);
  }));

test('a drill does not prevent a take-over, which names it', () =>
  runScenario({ objects: lost.objects }, async (s) => {
    await s.admin.storage.restore(lost.remoteId, { name: 'drill' });
    const { warnings } = await s.admin.storage.restore(lost.remoteId, { takeOver: true });
    expect(warnings).toEqual([expect.stringContaining("topic 'drill' borrows")]);
  }));

test('a prefix cannot be taken from the topic that continues it, or after its topic was deleted', () =>
  runScenario({ objects: lost.objects }, async (s) => {
    const { storage } = s.admin;
    await storage.restore(lost.remoteId);
    await expect(storage.restore(lost.remoteId, { name: 'other', takeOver: true })).rejects.toThrow(
      "'web' uses prefix",
    );
    await s.sleep(2000);
    const { remoteId } = s;
    await storage.restore(remoteId, { name: 'drill' });
    await s.admin.deleteTopics([TOPIC]);
    await expect(storage.restore(remoteId, { takeOver: true })).rejects.toThrow('belongs to a deleted topic');
  }));

test("after a second take-over, the topic's deletion removes the records of both lost clusters", async () => {
  const second = await runScenario({ objects: lost.objects, seed: 3 }, async (s) => {
    await s.admin.storage.restore(lost.remoteId, { takeOver: true });
    await s.ledBy(1);
    await s.writeAndOffload(1);
    await s.swept();
    return { objects: s.store.objects, remoteId: s.remoteId };
  });
  await runScenario({ objects: second.objects, seed: 4 }, async (s) => {
    await s.admin.storage.restore(second.remoteId, { takeOver: true });
    expect(await s.client.read(WEB, 0, 7)).toHaveLength(7);
    await s.admin.deleteTopics([TOPIC]);
    await s.until('the store is empty', () => s.keys().length === 0);
  });
});

test('a take-over of a drill does not inherit what the drill has only borrowed', async () => {
  const drill = await runScenario({ objects: lost.objects, seed: 3 }, async (s) => {
    await s.admin.storage.restore(lost.remoteId);
    await s.sleep(2000);
    return { objects: s.store.objects, remoteId: s.remoteId };
  });
  await runScenario({ objects: drill.objects, seed: 4 }, async (s) => {
    await s.admin.storage.restore(drill.remoteId, { takeOver: true });
    await s.admin.deleteTopics([TOPIC]);
    await s.until('the deletion has ended', () => !s.world.image.remote.isUsed);
    expect(s.keys()).toEqual(keysWith('topics/').sort());
  });
});

test('the old prefix of a topic that was deleted after a recovery of the quorum is listed as deleted', async () => {
  const membership = { founding: 'voters', spares: 0 } as const;
  const objects = await runScenario({ nodes: 3, membership }, async (s) => {
    await s.create({ 'min.insync.replicas': '1' });
    await s.writeAndOffload(2);
    const oldId = s.remoteId;
    await s.sleep(2000);
    for (const id of [2, 3]) s.crash(id);
    await s.sleep(5000);
    const peers = recoveryPeers(s.ports);
    const addresses = [peerAddress(s.member(1))];
    await new QuorumRecovery({ addresses, lost: [2, 3], peers, random: s.ports.random }).execute();
    await s.until('the leader has its own manifest', () => !s.pointer!.manifestKey.includes(oldId));
    await s.admin.deleteTopics([TOPIC]);
    await s.until('the deletion has ended', () => !s.world.image.remote.isUsed);
    return s.store.objects;
  });
  await runScenario({ objects, seed: 3 }, async (s) => {
    const stored = await s.admin.storage.list();
    expect(stored).toMatchObject([{ name: TOPIC, isDeleted: true }]);
    await s.admin.storage.purge(stored[0]!.remoteId);
    expect([...s.store.objects.keys()].filter((key) => !key.startsWith('stores/'))).toEqual([]);
  });
});

test('a deleted topic is listed as deleted while a drill keeps its objects', async () => {
  const objects = await runScenario({}, async (s) => {
    await s.create();
    await s.writeAndOffload(1);
    await s.admin.storage.restore(s.remoteId, { name: 'drill' });
    await s.admin.deleteTopics([TOPIC]);
    await s.sleep(2000);
    return s.store.objects;
  });
  await runScenario({ objects, seed: 3 }, async (s) => {
    expect(await s.admin.storage.list()).toMatchObject([{ isDeleted: false }, { name: TOPIC, isDeleted: true }]);
  });
});

test('the deletion of a drill does not mark its source, even if their clusters have the same id', () =>
  runScenario({ objects: lost.objects }, async (s) => {
    await s.admin.storage.restore(lost.remoteId);
    await s.sleep(2000);
    const [first, second] = await s.admin.storage.list();
    expect(first!.clusterId).toBe(second!.clusterId);
    await s.admin.deleteTopics([TOPIC]);
    await s.until('the deletion has ended', () => !s.world.image.remote.isUsed);
    expect(await s.admin.storage.list()).toMatchObject([{ remoteId: lost.remoteId, isDeleted: false }]);
  }));

test('a listing, a restore, a check and a purge pass a store that rejects one request in three', () =>
  runScenario({ objects: lost.objects }, async (s) => {
    const { storage } = s.admin;
    let requests = 0;
    s.store.inject(() => (++requests % 3 === 0 ? 'rejected' : undefined));
    expect(await storage.list()).toMatchObject([{ name: TOPIC, partitions: 3 }]);
    await storage.restore(lost.remoteId);
    await s.sleep(3000);
    expect((await storage.check({ full: true })).map(({ segments }) => segments)).toEqual([3, 1, 0]);
    await s.admin.deleteTopics([TOPIC]);
    expect(await storage.purge(lost.remoteId)).toBe(keysWith('topics/').length);
  }));

test('a listing distinguishes a prefix with only corrupt manifests from one that was taken over', async () => {
  const corrupt = keysWith('/manifests/').map((key) => [key, Buffer.from('corrupt')] as const);
  await runScenario({ objects: new Map([...lost.objects, ...corrupt]) }, async (s) => {
    expect(await s.admin.storage.list()).toMatchObject([{ name: '', isDamaged: true, supersededBy: '' }]);
  });
  await runScenario({ objects: lost.objects }, async (s) => {
    await s.admin.storage.restore(lost.remoteId, { takeOver: true });
    await s.sleep(20_000);
    expect((await s.admin.storage.list())[0]).toMatchObject({ name: '', isDamaged: false, supersededBy: s.remoteId });
  });
});

test('a listing distinguishes an interrupted deletion from a prefix that has lost its manifests', async () => {
  await runScenario({ objects: without(keysWith('/manifests/')) }, async (s) => {
    expect(await s.admin.storage.list()).toMatchObject([{ name: '', isDeleted: false }]);
  });
  const interrupted = await runScenario({ objects: lost.objects }, async (s) => {
    await s.admin.storage.restore(lost.remoteId, { takeOver: true });
    await s.sleep(20_000);
    expect((await s.admin.storage.list())[1]).toMatchObject({ inheritedIds: [lost.remoteId], borrowedIds: [] });
    s.store.inject(({ operation, key }) => (operation === 'delete' && key.endsWith('.log') ? 'rejected' : undefined));
    await s.admin.deleteTopics([TOPIC]);
    await s.until('the manifests are deleted', () => s.keys('/manifests/').length === 0);
    return s.store.objects;
  });
  await runScenario({ objects: interrupted, seed: 3 }, async (s) => {
    expect(await s.admin.storage.list()).toMatchObject([{ remoteId: lost.remoteId, name: '', isDeleted: true }]);
  });
});

test('an interrupted purge leaves a prefix that counts as deleted', () =>
  runScenario({ objects: lost.objects }, async (s) => {
    s.store.inject(({ operation, key }) => (operation === 'delete' && key.endsWith('.log') ? 'rejected' : undefined));
    await expect(s.admin.storage.purge(lost.remoteId)).rejects.toThrow();
    expect(await s.admin.storage.list()).toMatchObject([{ name: '', isDeleted: true }]);
  }));

test('a purge marks the prefix that its topic had taken over, unless another topic needs that prefix', async () => {
  const heir = await runScenario({ objects: lost.objects }, async (s) => {
    await s.admin.storage.restore(lost.remoteId, { takeOver: true });
    await s.sleep(20_000);
    return { objects: s.store.objects, remoteId: s.remoteId };
  });
  const purgeHeir = async (s: TieredScenario) => {
    await s.admin.storage.purge(heir.remoteId);
    expect(keysWith('.log').filter((key) => !s.store.objects.has(key))).toEqual([]);
    return (await s.admin.storage.list()).find(({ remoteId }) => remoteId === lost.remoteId);
  };
  await runScenario({ objects: heir.objects, seed: 3 }, async (s) => {
    expect(await purgeHeir(s)).toMatchObject({ name: '', isDeleted: true });
  });
  for (const takeOver of [false, true]) {
    const later = await runScenario({ objects: heir.objects, seed: 3 }, async (s) => {
      await s.admin.storage.restore(heir.remoteId, { takeOver });
      await s.sleep(20_000);
      return s.store.objects;
    });
    await runScenario({ objects: new Map([...later, ...heir.objects]), seed: 4 }, async (s) => {
      expect(await purgeHeir(s)).toMatchObject({ name: '', isDeleted: false });
    });
  }
});

/** Rejects all deletion marks, and returns the log lines about that. */
function rejectMarks(s: TieredScenario): string[] {
  const logged: string[] = [];
  s.store.inject(({ operation, key }) => (operation === 'put' && key.startsWith('deleted/') ? 'rejected' : undefined));
  s.world.scheduler.trace.listener = (line) => void (line.includes('> cannot mark') && logged.push(line));
  return logged;
}

test('a purge names the prefix that it cannot mark, and goes on', async () => {
  const heir = await runScenario({ objects: lost.objects }, async (s) => {
    await s.admin.storage.restore(lost.remoteId, { takeOver: true });
    await s.sleep(20_000);
    return { objects: s.store.objects, remoteId: s.remoteId };
  });
  await runScenario({ objects: heir.objects, seed: 3 }, async (s) => {
    const logged = rejectMarks(s);
    const warnings: string[] = [];
    await s.admin.storage.purge(heir.remoteId, { onWarning: (warning) => warnings.push(warning) });
    expect(await s.admin.storage.list()).toMatchObject([{ remoteId: lost.remoteId, isDeleted: false }]);
    expect(warnings).toEqual([expect.stringContaining(`cannot mark prefix ${lost.remoteId} as deleted`)]);
    expect(logged).toEqual([lost, heir].map(({ remoteId }) => expect.stringContaining(remoteId)));
  });
});

test('a deletion logs once that it cannot mark its prefix, and goes on', () =>
  runScenario({}, async (s) => {
    await s.create();
    await s.writeAndOffload(2);
    const { remoteId } = s;
    const logged = rejectMarks(s);
    await s.admin.deleteTopics([TOPIC]);
    await s.until('the deletion is complete', () => s.world.image.remote.deletions.size === 0);
    expect(s.keys()).toEqual([]);
    expect(logged).toEqual([expect.stringContaining(remoteId)]);
  }));
