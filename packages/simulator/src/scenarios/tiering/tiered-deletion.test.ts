import { Errors } from '@moldau/core';
import { expect, test } from 'vitest';
import { LeaderClient } from '../../client/remote/leader-client.ts';
import type { StoreRequest } from '../../store/simulated-store.ts';
import { runScenario, type TieredScenario, TOPIC, WEB } from '../../testing/tiered-scenario.ts';

const emptied = (s: TieredScenario) => s.until('the store is empty', () => s.keys().length === 0);

test('retention.bytes counts a record once, whether it is in one tier or in both', () =>
  runScenario({}, async (s) => {
    await s.create({ 'local.retention.bytes': '-2', 'remote.copy.interval.ms': '100', 'index.interval.bytes': '0' });
    for (let end = 2; end <= 10; end += 2) {
      await s.write(2);
      await s.until('the records are uploaded', () => s.pointer?.endOffset === end);
    }
    await s.set({ 'retention.bytes': String(6 * s.history.batches[0]!.length) });
    await s.until('the log start rises', () => s.pointer!.startOffset > 0);
    await s.swept();
    expect(s.pointer!.startOffset).toBe(4);
    expect((await s.client.fetch(WEB, 3)).error).toBe(Errors.OFFSET_OUT_OF_RANGE);
    expect(await s.client.read(WEB, 4, 10)).toEqual(s.history.batches.slice(4));
  }));

test('retention.ms expires remote and local records while the store is down, but not after a jump of the clock', () =>
  runScenario({}, async (s) => {
    await s.create({ 'retention.ms': '5000' });
    await s.writeAndOffload(2);
    const stop = s.store.inject(() => 'rejected');
    await s.write(2);
    await s.until('all records have expired', () => s.pointer!.startOffset === 4 && s.leader.log.startOffset === 4);
    stop();
    await s.set({ 'retention.ms': '3600000' });
    await s.writeAndOffload(2);
    s.member(1).machine.wall.jump(86_400_000);
    await s.sleep(5000);
    expect(s.pointer!.startOffset).toBe(4);
    await s.swept();
  }));

test('DeleteRecords needs no store, and above the remote end it takes the end along', () =>
  runScenario({ nodes: 3 }, async (s) => {
    await s.create({}, [1, 2, 3]);
    await s.writeAndOffload(4);
    const stop = s.store.inject(() => 'silent');
    await s.write(4);
    await s.sleep(500);
    expect(await s.client.deleteRecords(WEB, 2)).toMatchObject({ errorCode: Errors.NONE, lowWatermark: 2 });
    expect(await s.client.deleteRecords(WEB, 6)).toMatchObject({ errorCode: Errors.NONE, lowWatermark: 6 });
    expect(s.pointer).toMatchObject({ startOffset: 6, endOffset: 6 });
    stop();
    await s.offloaded();
    await s.swept();
    expect(await s.client.read(WEB, 6, 8)).toEqual(s.history.batches.slice(6));
  }));

test('an expired segment stays for file.delete.delay.ms', () =>
  runScenario({}, async (s) => {
    await s.create({ 'file.delete.delay.ms': '5000' });
    await s.writeAndOffload(1);
    await s.client.deleteRecords(WEB, 1);
    await s.sleep(4000);
    expect(s.keys('.log')).toHaveLength(1);
    await s.swept();
    expect(s.keys()).toEqual([s.pointer!.manifestKey]);
  }));

test.each(['late', 'unconfirmed', 'rejected'] as const)(
  'a PUT that is %s is never committed, and leaves no orphan',
  (mishap) =>
    runScenario({}, async (s) => {
      await s.create();
      await s.sleep(10_000);
      const stop = s.store.inject(({ operation, key }) =>
        operation === 'put' && key.endsWith('.log') ? mishap : undefined,
      );
      await s.write(1);
      await s.sleep(15_000);
      stop();
      await s.offloaded();
      await s.sleep(3000);
      await s.swept();
      expect(s.keys('.log')).toHaveLength(1);
    }),
);

test('a deposed leader cannot commit its upload', () =>
  runScenario({ nodes: 3, settings: { 'remote.log.storage.request.timeout.ms': 20_000 } }, async (s) => {
    await s.create({}, [1, 2, 3]);
    await s.writeAndOffload(1);
    // The pause begins after its last request to the store, so it commits before it reads any metadata.
    const stop = s.store.inject(({ key, machine }) => {
      if (machine !== 'node-1' || !key.startsWith('stores/')) return undefined;
      stop();
      s.member(1).machine.pause(8000);
      return undefined;
    });
    await s.set({ 'local.retention.bytes': '-2', 'remote.copy.interval.ms': '100' });
    await s.write(1);
    await s.ledBy(2);
    const stopSuccessor = s.store.inject(({ machine }) => (machine === 'node-2' ? 'rejected' : undefined));
    await s.sleep(8000);
    expect(s.pointer!.endOffset).toBe(1);
    stopSuccessor();
    await s.until('the successor has uploaded the record', () => s.pointer!.endOffset === 2);
    await s.swept();
  }));

test('a leader that is cut off sweeps nothing of its successor', () =>
  runScenario({ nodes: 3 }, async (s) => {
    await s.create({}, [1, 2, 3]);
    await s.writeAndOffload(1);
    const stop = s.store.inject(({ machine }) => (machine === 'node-1' ? 'rejected' : undefined));
    s.isolate(1);
    await s.ledBy(2);
    await new LeaderClient(s.ports, ['node-2:9092']).produce(WEB, Buffer.from(s.history.batches[0]!));
    await s.offloaded();
    stop();
    const before = s.store.requests.length;
    const isSweep = ({ machine, operation }: StoreRequest) => machine === 'node-1' && operation === 'list';
    await s.until('the old leader sweeps', () => s.store.requests.slice(before).some(isSweep));
    await s.sleep(3000);
    expect(s.keys('.log')).toHaveLength(2);
  }));

test('a leader starts no upload after its broker session has ended', () =>
  runScenario({ nodes: 3 }, async (s) => {
    await s.create({}, [1, 2, 3]);
    await s.writeAndOffload(1);
    await s.set({ 'local.retention.bytes': '-2', 'remote.copy.interval.ms': '5000' });
    await s.write(1);
    await s.sleep(1000);
    s.isolate(1);
    const before = s.store.requests.length;
    await s.until('the successor has uploaded the record', () => s.pointer?.endOffset === 2);
    const puts = s.store.requests.slice(before).filter(({ operation }) => operation === 'put');
    expect(new Set(puts.map(({ machine }) => machine))).toEqual(new Set(['node-2']));
  }));

test('a commit whose response is lost is repeated, and its objects are not swept', () =>
  runScenario({ nodes: 4 }, async (s) => {
    await s.create({ 'min.insync.replicas': '1' }, [4]);
    await s.writeAndOffload(1);
    const stopListening = s.world.monitor.onDelta(({ remotePointers }) => {
      if ([...remotePointers].length > 0) for (const id of [1, 2, 3]) s.world.network.cut(`node-${id}`, 'node-4');
    });
    await s.write(1);
    await s.sleep(20_000);
    expect([s.pointer!.endOffset, s.replicaOn(4)!.remote!.pointer!.endOffset]).toEqual([2, 1]);
    stopListening();
    s.world.network.heal();
    await s.atRest();
    await s.offloaded();
    await s.swept();
    expect(await s.client.read(WEB, 0, 2)).toEqual(s.history.batches);
  }));

test('a topic that is deleted while the store is down is removed from it later, with what arrives late', () =>
  runScenario({}, async (s) => {
    await s.create();
    await s.writeAndOffload(8);
    const [part] = s.keys('.log');
    const stop = s.store.inject(() => 'rejected');
    await s.admin.deleteTopics([TOPIC]);
    await s.sleep(2000);
    expect((await s.admin.storage.status()).pendingDeletions).toHaveLength(1);
    stop();
    await emptied(s);
    await s.sleep(6000);
    s.store.objects.set(part!, Buffer.alloc(1));
    await s.until('the deletion has ended', () => !s.world.image.remote.isUsed);
    expect(s.keys()).toEqual([]);
  }));

test('an upload that is in flight when its topic is deleted is gone after twice the request timeout', () =>
  runScenario({}, async (s) => {
    await s.create();
    await s.writeAndOffload(1);
    const [part] = s.keys('.log');
    await s.admin.deleteTopics([TOPIC]);
    await emptied(s);
    await s.sleep(1000);
    s.store.objects.set(part!, Buffer.alloc(1));
    await s.sleep(4000);
    expect([s.keys(), s.world.image.remote.deletions.size]).toEqual([[], 1]);
  }));

test('turning tiered storage off and on starts a new prefix at the local start', () =>
  runScenario({}, async (s) => {
    await s.create();
    await s.writeAndOffload(3);
    const first = s.remoteId;
    await s.set({ 'local.retention.bytes': '-2' });
    await s.write(2);
    await s.set({ 'remote.storage.enable': 'false', 'remote.log.delete.on.disable': 'true' });
    expect((await s.client.listOffset(WEB, -2)).offset).toBe(3);
    await s.set({ 'remote.storage.enable': 'true', 'local.retention.bytes': '0' });
    await s.offloaded();
    await s.until('the old prefix is deleted', () => s.world.image.remote.deletions.size === 0);
    expect([s.remoteId === first, s.keys().some((key) => key.includes(first))]).toEqual([false, false]);
    expect(await s.client.read(WEB, 3, 5)).toEqual(s.history.batches.slice(3));
  }));

test('the default of cleanup.policy does not make a tiered log compact itself', () =>
  runScenario({}, async (s) => {
    await s.create();
    await s.admin.alterConfigs({ type: 'broker', name: '' }, { set: { 'log.cleanup.policy': 'compact' } });
    await s.sleep(500);
    expect(s.leader.log.compaction).toBeUndefined();
    await s.writeAndOffload(1);
  }));

test('remote.copy.lag.ms delays the upload of closed segments', () =>
  runScenario({}, async (s) => {
    await s.create({
      'local.retention.bytes': '-2',
      'segment.ms': '1',
      'remote.copy.lag.ms': '5000',
      'remote.copy.interval.ms': '1',
    });
    await s.write(1);
    await s.sleep(100);
    await s.write(1);
    await s.sleep(4000);
    expect(s.pointer?.endOffset ?? 0).toBe(0);
    await s.sleep(3000);
    expect(s.pointer!.endOffset).toBe(1);
  }));
