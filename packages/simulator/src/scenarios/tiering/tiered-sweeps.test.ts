import type { Log } from '@moldau/storage';
import { expect, test } from 'vitest';
import { runScenario, type TieredScenario, TOPIC, WEB } from '../../testing/tiered-scenario.ts';

const storedBytes = ({ store }: TieredScenario) =>
  [...store.objects.values()].reduce((sum, { length }) => sum + length, 0);

async function restart(s: TieredScenario): Promise<void> {
  s.crash(1);
  s.start(1);
  await s.atRest();
}

test('a full store gets room when records are deleted, and then a manifest that a restore accepts', async () => {
  const { objects, remoteId } = await runScenario({}, async (s) => {
    await s.create();
    for (const count of [12, 1]) await s.writeAndOffload(count);
    await s.swept();
    const quota = storedBytes(s);
    s.store.inject(({ operation }) => (operation === 'put' && storedBytes(s) >= quota ? 'rejected' : undefined));
    await s.write(1);
    await s.sleep(20_000);
    expect(s.pointer!.endOffset).toBe(13);
    await s.client.deleteRecords(WEB, 12);
    await s.offloaded();
    await s.swept();
    return { objects: s.store.objects, remoteId: s.remoteId };
  });
  await runScenario({ objects, seed: 2 }, async (s) => {
    expect((await s.admin.storage.restore(remoteId)).partitions).toMatchObject([{ startOffset: 12, endOffset: 14 }]);
  });
});

test('an upload that fails removes its parts before the next attempt', () =>
  runScenario({}, async (s) => {
    await s.create();
    const folders = new Set<string>();
    let mostParts = 0;
    s.store.inject(({ operation, key }) => {
      mostParts = Math.max(mostParts, s.keys('.log').length);
      if (operation !== 'put' || !key.endsWith('/index')) return undefined;
      folders.add(key);
      return 'rejected';
    });
    await s.write(1);
    await s.until('three attempts have failed', () => folders.size > 3);
    expect(mostParts).toBe(1);
  }));

test('expired segments are deleted while a corrupt state stops the uploads', () =>
  runScenario({}, async (s) => {
    await s.create();
    await s.writeAndOffload(1);
    const [firstState] = s.keys('/state');
    await s.writeAndOffload(1);
    s.store.objects.set(s.keys('/state').find((key) => key !== firstState)!, Buffer.from('garbage'));
    await restart(s);
    await s.write(1);
    await s.client.deleteRecords(WEB, 1);
    await s.until('the expired segment is deleted', () => !s.store.objects.has(firstState!));
    expect(s.pointer!.endOffset).toBe(2);
  }));

test('a leader that cannot read its manifest deletes nothing', () =>
  runScenario({}, async (s) => {
    await s.create();
    await s.writeAndOffload(2);
    await s.swept();
    const keys = s.keys();
    s.store.inject(({ operation, key }) => (operation === 'get' && key.includes('manifests') ? 'rejected' : undefined));
    await restart(s);
    await s.sleep(60_000);
    expect(s.keys()).toEqual(keys);
  }));

test('a sweep takes only keys that a broker of this or an earlier epoch has written', () =>
  runScenario({}, async (s) => {
    await s.create();
    await s.writeAndOffload(1);
    const keysOf = (epoch: number) =>
      [`${epoch}-0123456789abcdef/index`, `manifests/${epoch}-9-0123456789abcdef`].flatMap((name) =>
        ['', '.a1.tmp'].map((suffix) => `topics/${s.remoteId}/0/${name}${suffix}`),
      );
    const orphans = keysOf(0);
    const spared = [...keysOf(99), ...orphans.flatMap((key) => [`${key}.bak`, `${key}/notes`])];
    for (const key of [...orphans, ...spared]) s.store.objects.set(key, Buffer.alloc(1));
    await s.until('the orphans are deleted', () => !orphans.some((key) => s.store.objects.has(key)));
    await s.sleep(2000);
    expect(s.keys()).toEqual(expect.arrayContaining(spared));
  }));

test('a sweep spares the objects of an upload that is running', () =>
  runScenario({ settings: { 'remote.log.storage.request.timeout.ms': 20_000 } }, async (s) => {
    await s.create();
    // Only a sweep lists the segments. A leader lists the manifests before its first write too.
    const isSweep = () =>
      s.store.requests.some(({ operation, key }) => operation === 'list' && /topics\/(?!.*manifests)/.test(key));
    await s.sleep(35_000);
    expect(isSweep()).toBe(false);
    s.store.inject(({ operation, key }) =>
      operation === 'put' && key.endsWith('/state')
        ? s.until('a sweep runs', isSweep).then(() => s.sleep(3000))
        : undefined,
    );
    await s.writeAndOffload(1);
    await s.swept();
    expect(await s.client.read(WEB, 0, 1)).toEqual(s.history.batches);
  }));

test('a new leader lists only the recent epochs, and finds what two predecessors have left in them', () =>
  runScenario({}, async (s) => {
    await s.create();
    await s.writeAndOffload(1);
    await restart(s);
    await s.writeAndOffload(1);
    await s.swept();
    const abandoned = `topics/${s.remoteId}/0/${s.registration.leaderEpoch}-0123456789abcdef/index`;
    s.store.objects.set(abandoned, Buffer.alloc(1));
    const before = s.store.requests.length;
    await restart(s);
    await s.writeAndOffload(1);
    await s.sleep(2000);
    await restart(s);
    await s.swept();
    const listed = s.store.requests.slice(before).filter(({ operation }) => operation === 'list');
    expect(listed.filter(({ key }) => `topics/${s.remoteId}/0/0-`.startsWith(key))).toEqual([]);
  }));

test('a broker sweeps a few partitions at a time', () =>
  runScenario({}, async (s) => {
    await s.create();
    await s.admin.createPartitions(TOPIC, 12);
    const records = Array.from({ length: 12 }, (_, partition) => ({ topic: TOPIC, partition, value: 'x' }));
    await s.cluster.producer().sendMany(records);
    await s.until('every partition has a remote segment', () => s.keys('.log').length === 12);
    await s.swept();
    await restart(s);
    const swept = new Set<string>();
    let [running, most] = [0, 0];
    s.store.inject(({ operation, key }) => {
      if (operation !== 'list') return undefined;
      swept.add(key.split('/')[2]!);
      most = Math.max(most, ++running);
      return s.sleep(500).then(() => void running--);
    });
    await s.until('all partitions are swept', () => swept.size === 12);
    expect(most).toBeLessThanOrEqual(4);
  }));

test('a leader stops repeating a request when its leadership ends', () =>
  runScenario({ nodes: 3 }, async (s) => {
    await s.create({}, [1, 2, 3]);
    await s.writeAndOffload(1);
    const isOfFirst = ({ machine, key }: { machine: string; key: string }) =>
      machine === 'node-1' && key.startsWith('topics/');
    s.store.inject((request) => (isOfFirst(request) ? 'rejected' : undefined));
    await s.write(1);
    await s.until('a PUT has failed', () => s.store.requests.findLast(isOfFirst)!.key.endsWith('.log'));
    await s.moveTo(2, 1, 3);
    await s.sleep(200);
    const before = s.store.requests.length;
    await s.sleep(20_000);
    expect(s.store.requests.slice(before).filter(isOfFirst)).toEqual([]);
  }));

test("a topic's deletion begins with its manifests, and before its last page is listed", () =>
  runScenario({}, async (s) => {
    await s.create();
    await s.admin.createPartitions(TOPIC, 2);
    for (let segment = 0; segment < 10; segment++) await s.writeAndOffload(1);
    await s.swept();
    const prefix = `topics/${s.remoteId}/`;
    const manifests = s.keys().filter((key) => key.includes('/manifests/'));
    const before = s.store.requests.length;
    await s.admin.deleteTopics([TOPIC]);
    await s.until('the store is empty', () => s.keys().length === 0);
    const requests = s.store.requests.slice(before);
    const deleted = requests.filter(({ operation }) => operation === 'delete').map(({ key }) => key);
    expect(deleted.slice(0, manifests.length).sort()).toEqual(manifests);
    const lastPage = requests.findLastIndex(({ operation, key }) => operation === 'list' && key === prefix);
    expect(requests.slice(0, lastPage).filter(({ operation }) => operation === 'delete').length).toBeGreaterThan(20);
  }));

test('a prefix that cannot be emptied does not hold up the next', () =>
  runScenario({}, async (s) => {
    await s.create();
    await s.writeAndOffload(1);
    const stuck = s.remoteId;
    s.store.inject(({ operation, key }) => (operation === 'delete' && key.includes(stuck) ? 'rejected' : undefined));
    await s.admin.deleteTopics([TOPIC]);
    await s.create();
    await s.writeAndOffload(1);
    await s.admin.deleteTopics([TOPIC]);
    await s.until('the second prefix is empty', () => s.keys().every((key) => key.includes(stuck)));
  }));

test('the deletions in a full store do not wait for a failed mark of each topic', () =>
  runScenario({}, async (s) => {
    const others = ['a', 'b', 'c', 'd'];
    for (const name of others)
      await s.admin.createTopic({ name, assignment: [[1]], configs: { 'remote.storage.enable': 'true' } });
    await s.create();
    await s.writeAndOffload(2);
    const marks = new Set<string>();
    s.store.inject(({ operation, key }) => {
      if (operation !== 'put' || s.keys().length === 0) return undefined;
      if (key.startsWith('deleted/')) marks.add(key);
      return 'rejected';
    });
    await s.admin.deleteTopics([...others, TOPIC]);
    await s.until('the prefix is empty', () => s.keys().length === 0);
    expect(marks.size).toBe(2);
  }));

const RETENTIONS = [-1, 300_000];

test.each(RETENTIONS)(
  'a node that starts from an unmarked backup spares the later objects (retention.ms=%i)',
  async (ms) => {
    const untilBackup = async (s: TieredScenario) => {
      await s.create({ 'file.delete.delay.ms': '20000', 'retention.ms': String(ms) });
      await s.writeAndOffload(1);
    };
    const later = await runScenario({}, async (s) => {
      await untilBackup(s);
      for (let uploads = 0; uploads < 2; uploads++) await s.writeAndOffload(1);
      return s.store.objects;
    });
    // The same seed leads to the same node, as a backup would.
    await runScenario({}, async (s) => {
      await untilBackup(s);
      s.crash(1);
      for (const [key, bytes] of later) s.store.objects.set(key, bytes);
      const keys = s.keys();
      await s.sleep(400_000);
      s.start(1);
      await s.sleep(60_000);
      expect(s.keys()).toEqual(keys);
      await s.write(1);
      await s.sleep(60_000);
      expect(s.keys()).toEqual(keys);
      expect((s.leader.log as Log).directory.stoppedParts.list()).toMatchObject([{ part: 'uploader' }]);
      const { brokers } = await s.admin.storage.status();
      expect(brokers[0]!.stalled).toMatchObject([{ reason: expect.stringContaining('is newer than the metadata') }]);
    });
  },
);
