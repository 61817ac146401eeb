import { defaultConfiguration, Errors, memoryShares } from '@moldau/core';
import { baseOffset, nextOffset } from '@moldau/records';
import { expect, test } from 'vitest';
import { runScenario, type TieredScenario, TOPIC, WEB } from '../../testing/tiered-scenario.ts';

const gets = ({ store }: TieredScenario, suffix: string) =>
  store.requests.filter(({ operation, key }) => operation === 'get' && key.endsWith(suffix)).length;

test('a cluster without tiered topics sends the store no request', () =>
  runScenario({}, async (s) => {
    await s.create({ 'remote.storage.enable': 'false' });
    await s.write(3);
    await s.sleep(3000);
    expect(s.store.requests).toEqual([]);
    expect(s.world.image.features.has('remote.storage.version')).toBe(false);
  }));

test('a consumer reads from the store what the disk no longer has, also after a restart', () =>
  runScenario({}, async (s) => {
    await s.create();
    for (const count of [20, 1, 9]) await s.writeAndOffload(count);
    expect(await s.client.read(WEB, 0, 30)).toEqual(s.history.batches);
    s.crash(1);
    s.start(1);
    await s.atRest();
    expect(await s.client.read(WEB, 7, 30)).toEqual(s.history.batches.slice(7));
    expect(await s.client.fetch(WEB, 30)).toMatchObject({ error: Errors.NONE, logStartOffset: 0, highWatermark: 30 });
    await s.swept();
    const idle = s.store.requests.length;
    await s.sleep(10_000);
    expect(s.store.requests.slice(idle).filter(({ operation }) => operation !== 'list')).toEqual([]);
  }));

test('ListOffsets distinguishes the log start from the local start, and finds times in both tiers', () =>
  runScenario({}, async (s) => {
    await s.create({ 'remote.log.copy.disable': 'true', 'local.retention.bytes': '-2' });
    const times = [100, 300, 200, 900, 400, 500, 800, 600, 700, 650, 1000, 50];
    const left = [...times];
    const offsetOf = async (timestamp: number) => (await s.client.listOffset(WEB, timestamp)).offset;
    await s.write(10, () => left.shift()!);
    expect([await offsetOf(-5), await offsetOf(-6)]).toEqual([-1, -1]);
    await s.set({ 'remote.log.copy.disable': 'false', 'local.retention.bytes': '0' });
    await s.offloaded();
    expect(await offsetOf(-3)).toBe(3);
    await s.set({ 'local.retention.bytes': '-2' });
    await s.write(2, () => left.shift()!);
    expect([await offsetOf(-2), await offsetOf(-4), await offsetOf(-5), await offsetOf(-6)]).toEqual([0, 10, 9, 10]);
    for (const time of [0, 101, 301, 901, 1001])
      expect(await offsetOf(time)).toBe(times.findIndex((each) => each >= time));
    await s.client.deleteRecords(WEB, 4);
    expect([await offsetOf(-2), await offsetOf(0), await offsetOf(750)]).toEqual([4, 4, 6]);
    s.store.inject(() => 'rejected');
    expect([await offsetOf(901), await offsetOf(-3)]).toEqual([10, 10]);
  }));

test('the largest timestamp leaves out the deleted part of a remote segment', () =>
  runScenario({}, async (s) => {
    await s.create({ 'local.retention.bytes': '-2' });
    const left = [100, 200, 900, 400, 300, 800, 500];
    await s.write(7, () => left.shift()!);
    await s.set({ 'local.retention.bytes': '0' });
    await s.offloaded();
    await s.client.deleteRecords(WEB, 3);
    expect(await s.client.listOffset(WEB, -3)).toMatchObject({ offset: 5, timestamp: 800 });
  }));

test('an open transaction holds uploads back, and its abort is known to every segment that it spans', () =>
  runScenario({}, async (s) => {
    await s.create();
    await s.writeAndOffload(2);
    const producer = s.cluster.producer({ transactionalId: 'shop' });
    const aborted = producer.transaction(async (transaction) => {
      for (const value of ['a', 'b']) {
        await transaction.send({ ...WEB, value });
        await s.write(1);
        await s.sleep(1000);
      }
      expect(s.pointer!.endOffset).toBe(2);
      const [broker] = (await s.admin.storage.status()).brokers;
      expect(broker!.stalled).toEqual([{ ...WEB, reason: expect.stringContaining('open since offset 2') }]);
      throw new Error('changed its mind');
    });
    await expect(aborted).rejects.toThrow('changed its mind');
    await s.until('the marker is written', () => s.history.endOffset === 7);
    await s.offloaded();
    for (const offset of [2, 4]) {
      const { aborted: listed, batches } = await s.client.fetch(WEB, offset, { isCommitted: true });
      expect([baseOffset(batches[0]!), listed.map(({ firstOffset }) => firstOffset)]).toEqual([offset, [2]]);
    }
    expect((await s.client.fetch(WEB, 0, { isCommitted: true })).aborted).toEqual([]);
  }));

test('a consumer validates its old leader epoch against the manifest', () =>
  runScenario({}, async (s) => {
    await s.create();
    const epochs: number[] = [];
    for (let round = 0; round < 3; round++) {
      epochs.push(s.registration.leaderEpoch);
      await s.writeAndOffload(4);
      if (round === 2) s.store.inject(({ key }) => (key.includes('/manifests/') ? 'rejected' : undefined));
      s.crash(1);
      s.start(1);
      await s.atRest();
    }
    expect(await s.client.endOfEpoch(WEB, epochs[2]!)).toMatchObject({ errorCode: Errors.NONE, endOffset: 12 });
    expect((await s.client.endOfEpoch(WEB, epochs[0]!)).errorCode).toBe(Errors.OFFSET_NOT_AVAILABLE);
    s.store.faults.clear();
    const fetch = (offset: number, lastFetchedEpoch: number) =>
      s.client.fetch(WEB, offset, { lastFetchedEpoch, maxWaitMs: 20_000 });
    expect(await fetch(3, epochs[0]!)).toMatchObject({ divergesAt: undefined, batches: { length: 1 } });
    expect((await fetch(6, epochs[0]!)).divergesAt).toBe(4);
    expect(await s.client.endOfEpoch(WEB, epochs[1]!)).toMatchObject({ leaderEpoch: epochs[1], endOffset: 8 });
  }));

test('a download outlives its fetch, and its end wakes the next one', () =>
  runScenario({}, async (s) => {
    await s.create();
    await s.writeAndOffload(2);
    const { promise, resolve } = Promise.withResolvers<void>();
    s.store.inject(({ key }) => (key.endsWith('.log') ? promise : undefined));
    for (let fetches = 0; fetches < 3; fetches++)
      expect(await s.client.fetch(WEB, 0, { maxWaitMs: 200 })).toMatchObject({ error: Errors.NONE, batches: [] });
    const startedAt = s.world.scheduler.now;
    void s.sleep(300).then(resolve);
    expect((await s.client.fetch(WEB, 0, { maxWaitMs: 20_000 })).batches).not.toEqual([]);
    expect(s.world.scheduler.now - startedAt).toBeLessThan(1000);
    expect(gets(s, '.log')).toBe(1);
  }));

test('many readers take turns in a small cache, and none loses its chunk before it has read it', () =>
  runScenario({ settings: { 'remote.log.cache.bytes': 3000 } }, async (s) => {
    await s.create({ 'local.retention.bytes': '-2' });
    await s.write(60);
    await s.set({ 'local.retention.bytes': '0' });
    await s.offloaded();
    const { cache } = s.world.nodeOn(s.member(1).machine)!.broker!.tiering.tier.downloads;
    let mostBytes = 0;
    const stop = s.store.inject(({ key }) => {
      if (key.endsWith('.log')) mostBytes = Math.max(mostBytes, cache.bytes);
      return undefined;
    });
    const offsets = Array.from({ length: 30 }, (_, reader) => 2 * reader);
    const reads = await Promise.all(offsets.map((offset) => s.newClient().fetch(WEB, offset, { maxWaitMs: 20_000 })));
    stop();
    expect(reads.map(({ batches }) => baseOffset(batches[0]!))).toEqual(offsets);
    // Reading ahead may download a chunk again that its reader has already left.
    expect(gets(s, '.log')).toBeLessThanOrEqual(2 * offsets.length);
    expect(mostBytes).toBeLessThanOrEqual(3000);
  }));

test('wrong bytes are downloaded again, and a corrupt chunk fails alone', () =>
  runScenario({}, async (s) => {
    await s.create({ 'local.retention.bytes': '-2' });
    await s.write(12);
    await s.set({ 'local.retention.bytes': '0' });
    await s.offloaded();
    const [first, second] = s.keys('.log') as [string, string];
    s.store.inject(({ key }) => (key === second && gets(s, second) === 1 ? 'damaged' : undefined));
    // The checksum of a batch does not cover this byte, which belongs to its base offset.
    s.store.objects.get(first)![7]! ^= 1;
    const corrupt = await s.client.fetch(WEB, 0, { maxWaitMs: 20_000 });
    expect(corrupt.error).toBe(Errors.CORRUPT_MESSAGE);
    expect(await s.client.read(WEB, 2, 12)).toEqual(s.history.batches.slice(2));
    await s.write(1);
    const problemsOf = async (full: boolean) =>
      (await s.admin.storage.check({ full }))[0]!.problems.filter(({ kind }) => kind !== 'orphan');
    expect(await problemsOf(false)).toEqual([]);
    expect(await problemsOf(true)).toMatchObject([{ kind: 'corrupt', key: first }]);
  }));

test('a missing object is a storage error, never a missing offset', () =>
  runScenario({}, async (s) => {
    await s.create();
    await s.writeAndOffload(1);
    const [part] = s.keys('.log');
    const bytes = s.store.objects.get(part!)!;
    s.store.objects.delete(part!);
    const errors = new Set<number>();
    while (!errors.has(Errors.KAFKA_STORAGE_ERROR) && s.world.scheduler.now < 90_000)
      errors.add((await s.client.fetch(WEB, 0, { maxWaitMs: 5000 })).error);
    expect([...errors]).toEqual([Errors.NONE, Errors.KAFKA_STORAGE_ERROR]);
    expect((await s.admin.storage.check({ topics: [TOPIC] }))[0]!.problems).toContainEqual({
      kind: 'missing',
      key: part,
      detail: '',
    });
    s.store.objects.set(part!, bytes);
    expect((await s.client.read(WEB, 0, 1)).map((batch) => nextOffset(batch))).toEqual([1]);
  }));

test('a download stays in a full cache while its fetch waits for the memory of the response', () => {
  const memory = { ...memoryShares(defaultConfiguration()), responses: 400 };
  return runScenario({ memory, settings: { 'remote.log.cache.bytes': 400 } }, async (s) => {
    await s.create({ 'local.retention.bytes': '-2' });
    await s.write(30);
    await s.set({ 'local.retention.bytes': '0' });
    await s.offloaded();
    const before = gets(s, '.log');
    const reads = await Promise.all([0, 10, 20].map((from) => s.newClient().read(WEB, from, from + 10)));
    expect(reads.flat()).toEqual(s.history.batches);
    expect(gets(s, '.log') - before).toBeLessThan(40);
  });
});

test('downloads keep to their rate', () =>
  runScenario({ settings: { 'remote.log.manager.fetch.max.bytes.per.second': 1000 } }, async (s) => {
    await s.create();
    await s.writeAndOffload(30);
    const startedAt = s.world.scheduler.now;
    await s.client.read(WEB, 0, 30);
    expect(s.world.scheduler.now - startedAt).toBeGreaterThan(3500);
  }));
