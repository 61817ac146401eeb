import { Errors, type Offset } from '@moldau/core';
import { baseOffset } from '@moldau/records';
import type { Log } from '@moldau/storage';
import { expect, test, vi } from 'vitest';
import { runScenario, type TieredScenario, TOPIC, WEB } from '../../testing/tiered-scenario.ts';

test('a PUT that fails is repeated alone, so a segment of many parts passes a store that rejects some', () =>
  runScenario({}, async (s) => {
    await s.create({ 'local.retention.bytes': '-2' });
    await s.write(60);
    let puts = 0;
    s.store.inject(({ operation }) => (operation === 'put' && ++puts % 5 === 0 ? 'rejected' : undefined));
    await s.set({ 'local.retention.bytes': '0' });
    await s.offloaded();
    expect(s.keys('.log').length).toBeGreaterThan(5);
    // The replaced manifest goes after file.delete.delay.ms, long before a sweep could remove a failed attempt.
    await s.sleep(1500);
    expect(s.store.requests.filter(({ operation, key }) => operation === 'delete' && key.endsWith('.log'))).toEqual([]);
    expect(s.checks.leftover).toBeUndefined();
  }));

test('partitions that fill together upload one after the other, each within one task interval', () => {
  const intervalMs = 30_000;
  return runScenario({ settings: { 'remote.log.manager.task.interval.ms': intervalMs } }, async (s) => {
    const partitions = [0, 1, 2, 3, 4, 5];
    const configs = { 'remote.storage.enable': 'true', 'segment.ms': '1000' };
    await s.admin.createTopic({ name: TOPIC, assignment: partitions.map(() => [1]), configs });
    await s.atRest();
    const producer = s.cluster.producer();
    const writeToAll = () =>
      producer.sendMany(partitions.map((partition) => ({ topic: TOPIC, partition, value: 'x' })));
    await writeToAll();
    const endOf = (partition: number) =>
      s.world.image.remote.pointer(s.registration.topicId, partition)?.endOffset ?? 0;
    for (let segments = 1; segments <= 3; segments++) {
      await s.sleep(7000);
      const before = s.store.requests.length;
      await writeToAll();
      const closedAt = s.world.scheduler.now;
      let mostAtOnce = 0;
      const isUploaded = () => {
        const parts = s.store.requests.slice(before).filter(({ key }) => key.endsWith('.log'));
        const uploaded = partitions.filter((partition) => endOf(partition) === segments);
        mostAtOnce = Math.max(mostAtOnce, parts.length - uploaded.length);
        return uploaded.length === partitions.length;
      };
      await s.until('the closed segments are uploaded', isUploaded, 5);
      // The first interval of new replicas has no phases yet.
      if (segments > 1) expect(mostAtOnce).toBe(1);
      expect(s.world.scheduler.now - closedAt).toBeLessThan(intervalMs + 500);
    }
  });
});

/** Writes 4 MB in 6 s, as eight parts, and resolves to the time from the first PUT of a part to the last. */
function uploadDuration(configs: Record<string, string>, makeDue: (s: TieredScenario) => Promise<unknown>) {
  return runScenario({ limits: { chunkBytes: 500_000, partBytes: 500_000 } }, async (s) => {
    await s.admin.createTopic({
      name: TOPIC,
      assignment: [[1]],
      configs: { 'remote.storage.enable': 'true', ...configs },
    });
    await s.atRest();
    const producer = s.cluster.producer();
    for (let part = 0; part < 8; part++) {
      await producer.send({ ...WEB, value: Buffer.alloc(500_000) });
      await s.sleep(750);
    }
    const puts: number[] = [];
    s.store.inject(({ operation, key }) => {
      if (operation === 'put' && key.endsWith('.log')) puts.push(s.world.scheduler.now);
      return undefined;
    });
    await makeDue(s);
    await s.until('the records are uploaded', () => (s.pointer?.endOffset ?? 0) >= 8);
    expect(puts).toHaveLength(8);
    return puts.at(-1)! - puts[0]!;
  });
}

test('the upload of a closed segment is spread over at most half of the time in which it filled', async () => {
  const closeSegment = (s: TieredScenario) => s.cluster.producer().send({ ...WEB, value: Buffer.alloc(500_000) });
  const durationMs = await uploadDuration({ 'segment.bytes': '4100000' }, closeSegment);
  expect(durationMs).toBeGreaterThan(1000);
  expect(durationMs).toBeLessThan(3500);
});

test('the pauses of an upload end when its records have waited for remote.copy.interval.ms', async () => {
  const closeSegment = (s: TieredScenario) => s.cluster.producer().send({ ...WEB, value: Buffer.alloc(500_000) });
  const configs = { 'segment.bytes': '4100000', 'remote.copy.interval.ms': '7000' };
  expect(await uploadDuration(configs, closeSegment)).toBeLessThan(1000);
});

test('records that have waited for remote.copy.interval.ms are uploaded without pauses', async () => {
  expect(await uploadDuration({ 'remote.copy.interval.ms': '8000' }, async () => {})).toBeLessThan(500);
});

test('a part reaches the store as the chunks that were read, without being joined', () =>
  runScenario({}, async (s) => {
    await s.create({ 'local.retention.bytes': '-2' });
    await s.write(6);
    const { objectStore } = s.world.nodeOn(s.member(1).machine)!.broker!.tiering.tier.host;
    using put = vi.spyOn(objectStore!, 'put');
    await s.set({ 'local.retention.bytes': '0' });
    await s.offloaded();
    expect(put.mock.calls.filter(([key]) => key.endsWith('.log')).map(([, pieces]) => pieces.length)).toEqual([3]);
  }));

test('uploads keep their pace while the store rejects deletions', () =>
  runScenario({}, async (s) => {
    await s.create();
    s.store.inject(({ operation }) => (operation === 'delete' ? 'rejected' : undefined));
    await s.writeAndOffload(1);
    await s.writeAndOffload(1);
    await s.sleep(70_000);
    const began = s.world.scheduler.now;
    for (let round = 0; round < 3; round++) await s.writeAndOffload(1);
    expect(s.world.scheduler.now - began).toBeLessThan(5000);
    expect((await s.admin.storage.status()).brokers[0]!.stalled).toMatchObject([{ topic: TOPIC }]);
  }));

test('a store that serves reads but rejects uploads counts as failing, until an upload succeeds', () =>
  runScenario({}, async (s) => {
    await s.create();
    await s.writeAndOffload(1);
    const stop = s.store.inject(({ operation }) => (operation === 'put' ? 'rejected' : undefined));
    await s.write(1);
    await s.sleep(60_000);
    const own = async () => (await s.admin.storage.status()).brokers[0]!;
    expect(await own()).toMatchObject({ state: 'failing', problem: expect.stringContaining('s3://'), stalled: [] });
    stop();
    await s.offloaded();
    expect(await own()).toMatchObject({ state: 'ok', problem: '' });
  }));

test('retention.bytes does not wait for an upload to a store that hangs', () =>
  runScenario({ settings: { 'remote.log.storage.request.timeout.ms': 20_000 } }, async (s) => {
    await s.create();
    await s.writeAndOffload(2);
    s.store.inject(() => 'silent');
    await s.write(2);
    await s.sleep(23_000);
    await s.set({ 'retention.bytes': '0' });
    await s.sleep(2000);
    expect(s.leader.log.startOffset).toBe(4);
  }));

test.each([1, 2, 3, 4])('a power cut after local retention loses no producer of an unflushed log, seed %i', (seed) =>
  runScenario({ seed, isUnchecked: true, settings: { 'log.durability': 'page-cache' } }, async (s) => {
    await s.create({ 'local.retention.bytes': '-2', 'remote.copy.interval.ms': '100' });
    await s.writeAs(7, 0);
    await s.until('the record is uploaded', () => s.pointer?.endOffset === 1);
    await s.set({ 'local.retention.bytes': '0' });
    await s.offloaded();
    expect(s.leader.log.flushedOffset).toBe(1);
    await s.sleep(500);
    s.crash(1);
    s.start(1);
    await s.atRest();
    expect(await s.writeAs(7, 0)).toMatchObject({ errorCode: Errors.NONE, baseOffset: 0 });
  }),
);

test('an upload starts again if a compaction replaces its batches, whose index would no longer match', () =>
  runScenario({ isUnchecked: true }, async (s) => {
    await s.create({ 'local.retention.bytes': '-2' });
    await s.write(3);
    const put = Promise.withResolvers<void>();
    s.store.inject(({ key }) => (key.endsWith('.log') ? put.promise : undefined));
    await s.set({ 'local.retention.bytes': '0' });
    const firstPart = () => s.store.requests.find(({ key }) => key.endsWith('.log'))?.key;
    await s.until('the upload has begun', () => firstPart() !== undefined);
    // The end of a swap of segments that began before tiered storage was turned on.
    (s.leader.log as unknown as Log).replaced({ from: 0 as Offset, upTo: 3 as Offset });
    put.resolve();
    await s.offloaded();
    await s.swept();
    expect(s.keys('.log')).toHaveLength(1);
    expect(s.keys()).not.toContain(firstPart());
  }));

/** The values that a `read_committed` consumer receives, up to the value `last`. */
async function committedValues(s: TieredScenario, last: string): Promise<string[]> {
  await using consumer = s.cluster.consumer({ topics: [TOPIC], from: 'beginning', isolation: 'read_committed' });
  const values: string[] = [];
  for await (const { value } of consumer) {
    values.push(String(value));
    if (String(value) === last) break;
  }
  return values;
}

const slowCleaner = {
  'log.cleaner.backoff.ms': 200,
  'log.cleaner.io.max.bytes.per.second': 200,
  'remote.log.storage.request.timeout.ms': 60_000,
};

test('aborted records stay hidden if a compacted topic becomes tiered during a cleaning pass', () =>
  runScenario({ isUnchecked: true, settings: slowCleaner }, async (s) => {
    await s.create({ 'cleanup.policy': 'compact', 'remote.storage.enable': 'false', 'local.retention.bytes': '-2' });
    const producer = s.cluster.producer({ transactionalId: 'shop' });
    const committed = Array.from({ length: 7 }, (_, round) => `committed ${round}`);
    for (const [round, value] of committed.entries()) {
      const aborted = producer.transaction(async (transaction) => {
        await transaction.send({ ...WEB, key: `aborted ${round}`, value: `aborted ${round}` });
        throw new Error('canceled');
      });
      await expect(aborted).rejects.toThrow('canceled');
      await producer.transaction((transaction) => transaction.send({ ...WEB, key: value, value }));
    }
    expect(await committedValues(s, committed.at(-1)!)).toEqual(committed);

    const log = s.leader.log as unknown as Log;
    using beginCopy = vi.spyOn(log.cleanup, 'beginCopy');
    await s.set({ 'max.compaction.lag.ms': '500' });
    await s.until('the pass copies the segment', () => beginCopy.mock.calls.length > 0);
    const put = Promise.withResolvers<void>();
    s.store.inject(({ key }) => (key.endsWith('.log') ? put.promise : undefined));
    await s.set({ 'cleanup.policy': 'delete', 'remote.storage.enable': 'true', 'local.retention.bytes': '0' });
    await s.until('the upload has begun', () => s.store.requests.some(({ key }) => key.endsWith('.log')));
    expect(log.cleaned.cleanedTo).toBe(0);
    await s.sleep(30_000); // The rest of the pass would take about 11 s.
    put.resolve();
    await s.offloaded();
    expect(await committedValues(s, committed.at(-1)!)).toEqual(committed);
    await s.swept();
    expect(await s.admin.storage.check({ full: true })).toMatchObject([{ problems: [] }]);
  }));

test('a topic with the gaps of an earlier compaction is uploaded, moved and read', () =>
  runScenario({ nodes: 3, isUnchecked: true, settings: { 'log.cleaner.backoff.ms': 200 } }, async (s) => {
    const compacted = { 'cleanup.policy': 'compact', 'max.compaction.lag.ms': '500', 'delete.retention.ms': '100' };
    await s.create({ ...compacted, 'remote.storage.enable': 'false', 'min.insync.replicas': '1' });
    const producer = s.cluster.producer();
    for (const [key, value] of [
      ['a', '1'],
      ['b', '1'],
      ['a', '2'],
      ['c', '1'],
      ['b', null],
      ['c', null],
    ] as const) {
      await producer.send({ ...WEB, key, value });
      await s.sleep(1500);
    }
    await s.until('the tombstones are gone', () => s.leader.log.cleaned.goneTo >= 5);
    await s.set({ 'cleanup.policy': 'delete', 'remote.storage.enable': 'true' });
    await s.sleep(3000);
    await s.moveTo(2);
    await s.writeAndOffload(1);
    const read = await s.client.read(WEB, 0, 7);
    expect(read.map((batch) => baseOffset(batch))).toEqual(expect.arrayContaining([2, 6]));
    await s.swept();
    expect(await s.admin.storage.check({ full: true })).toMatchObject([{ problems: [] }]);
  }));

test('steady small writes make one remote segment in each remote.copy.interval.ms', () =>
  runScenario({}, async (s) => {
    const [partitions, intervalMs] = [[0, 1, 2], 2000];
    const configs = {
      'remote.storage.enable': 'true',
      'remote.copy.interval.ms': String(intervalMs),
      'segment.bytes': '10000000',
      'segment.ms': '3600000',
    };
    await s.admin.createTopic({ name: TOPIC, assignment: partitions.map(() => [1]), configs });
    await s.atRest();
    const producer = s.cluster.producer();
    for (const end = s.world.scheduler.now + 5 * intervalMs; s.world.scheduler.now < end; await s.sleep(50))
      await producer.sendMany(partitions.map((partition) => ({ topic: TOPIC, partition, value: 'x' })));
    const segments = new Set(s.keys('.log').map((key) => key.slice(0, key.lastIndexOf('/')))).size / partitions.length;
    expect(segments).toBeGreaterThan(2);
    expect(segments).toBeLessThanOrEqual(5);
  }));

test('parts are read only while the memory for uploads has room, and a hanging store keeps none after it returns', () =>
  runScenario({}, async (s) => {
    await s.create({ 'local.retention.bytes': '-2' });
    await s.write(60);
    const { host, limits } = s.world.nodeOn(s.member(1).machine)!.broker!.tiering.tier;
    const { transfers } = host.memory;
    const takenBytes = transfers.limitBytes - 2 * limits.partBytes;
    transfers.charge(takenBytes);
    const { promise, resolve } = Promise.withResolvers<undefined>();
    s.store.inject(({ key }) => (key.endsWith('.log') ? promise : undefined));
    await s.set({ 'local.retention.bytes': '0' });
    await s.until('a part waits for memory', () => transfers.hasWaiters);
    await s.sleep(500);
    expect(s.store.requests.filter(({ key }) => key.endsWith('.log'))).toHaveLength(2);
    resolve(undefined);
    await s.offloaded();
    expect(transfers.usedBytes).toBe(takenBytes);
  }));

test('a timestamp in the future holds up the total retention, but not the local one', () =>
  runScenario({}, async (s) => {
    const retention = { 'local.retention.bytes': '-2', 'local.retention.ms': '1000', 'retention.ms': '1000' };
    await s.create({ ...retention, 'message.timestamp.after.max.ms': `${10 ** 11}` });
    await s.write(1, () => Math.floor(s.ports.clock.wall()) + 10 ** 10);
    await s.write(2);
    await s.offloaded();
    await s.sleep(5000);
    expect(s.pointer).toMatchObject({ startOffset: 0, endOffset: 3 });
  }));

test('a local retention that fails is a stopped part until it works again', () =>
  runScenario({}, async (s) => {
    await s.create();
    const storage = s.world.nodeOn(s.member(1).machine)!.broker!.tiering;
    const { stoppedParts } = storage.tier.host;
    const { tiering } = storage.replicas().next().value!;
    const failing = vi.spyOn(tiering, 'expiredBelow').mockRejectedValue({ code: 'EMFILE', message: 'too many files' });
    await s.write(3);
    await s.until('the part is reported', () => stoppedParts.list().length > 0);
    expect(stoppedParts.list()).toMatchObject([{ part: 'local retention', subject: 'web-0' }]);
    failing.mockRestore();
    await s.offloaded();
    expect(stoppedParts.list()).toEqual([]);
  }));
