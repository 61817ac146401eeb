import type { MirrorChangeOptions } from '@moldau/client';
import { Errors, type Offset } from '@moldau/core';
import { MIRROR_VERSION } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { MIRROR, OTHER, PLAIN, runScenario } from '../../testing/mirror-scenario.ts';

const WRITER = { producerId: 7, producerEpoch: 0 };

test('a read-only topic takes no record, no deletion and no marker', () =>
  runScenario('ids', async (s) => {
    const log = s.createSource(PLAIN);
    s.write(log, ['a']);
    await s.createMirror();
    await s.caughtUp(PLAIN);
    const rejected = await s.produce(PLAIN, 1, 0);
    expect(rejected.errorCode).toBe(Errors.POLICY_VIOLATION);
    expect(rejected.errorMessage).toContain(`mirror '${MIRROR}'`);
    expect(await s.deleteRecords(PLAIN, 1)).toBe(Errors.POLICY_VIOLATION);

    const producer = s.cluster.producer({ transactionalId: 'writer' });
    const send = (topic: string) => producer.transaction((transaction) => transaction.send({ topic, value: 'local' }));
    expect(await send(PLAIN).catch(({ error }) => error)).toBe('POLICY_VIOLATION');
    // The next transaction begins only when the partition has acknowledged the abort marker.
    await s.admin.createTopic({ name: 'own' });
    await send('own');
    s.write(log, ['b']);
    await s.caughtUp(PLAIN);
    expect(await s.read(PLAIN)).toEqual(['0:a', '1:b']);
  }));

test('a response that arrives after the failover is not appended', () =>
  runScenario('ids', async (s) => {
    s.createSource(PLAIN);
    s.createSource(OTHER, {}, 3); // Its partitions keep the connections open.
    await s.createMirror();
    s.write(s.source.log(PLAIN, 0)!, ['a']);
    await s.caughtUp(PLAIN);
    s.source.silent.add(0);
    await s.sleep(600);
    await s.admin.failOverMirror(MIRROR, { topics: [PLAIN] });
    s.source.silent.clear();
    s.write(s.source.log(PLAIN, 0)!, ['late']);
    await s.sleep(2000);
    expect(await s.read(PLAIN)).toEqual(['0:a']);
    expect(s.registration(PLAIN).mirror?.promotedOffset).toBe(1);
  }));

test("a producer with the id of one of the source's loses nothing, on any replica and after a power loss", () =>
  runScenario('ids', async (s) => {
    s.write(s.createSource(PLAIN), ['a', 'b'], WRITER);
    await s.createMirror();
    await s.caughtUp(PLAIN);
    await s.admin.failOverMirror(MIRROR);
    const send = async (sequence: number) => (await s.produce(PLAIN, WRITER.producerId, sequence)).baseOffset;
    expect(await send(0)).toBe(2);
    const first = s.leaderOf(PLAIN)!;
    s.world.restart(first.machine);
    await s.until('another replica leads', () => s.leaderOf(PLAIN) !== first);
    expect([await send(0), await send(1)]).toEqual([2, 3]);
    await s.powerCycle(s.world.members);
    expect([await send(1), await send(2)]).toEqual([3, 4]);
    expect(await s.read(PLAIN)).toEqual(['0:a', '1:b', '2:local 0', '3:local 1', '4:local 2']);
  }));

test("a producer that keeps the source's first id after a failover shares it with no producer of this cluster", () =>
  runScenario('ids', async (s) => {
    s.write(s.createSource(PLAIN), ['a'], { producerId: 0, producerEpoch: 0 });
    await s.createMirror();
    await s.caughtUp(PLAIN);
    await s.admin.failOverMirror(MIRROR);
    // A new leader accepts a sequence that it cannot check only on a retry.
    expect((await s.produce(PLAIN, 0, 1)).errorCode).toBe(Errors.NOT_LEADER_OR_FOLLOWER);
    const producer = s.cluster.producer();
    for (const round of [1, 2, 3]) {
      await producer.send({ topic: PLAIN, value: `new ${round}` });
      expect((await s.produce(PLAIN, 0, round)).errorCode).toBe(Errors.NONE);
    }
    expect(await s.read(PLAIN)).toEqual([
      '0:a',
      '1:new 1',
      '2:local 1',
      '3:new 2',
      '4:local 2',
      '5:new 3',
      '6:local 3',
    ]);
  }));

test('open transactions are aborted at a failover, also if its first leader is dead', () =>
  runScenario('ids', async (s) => {
    s.createSource(PLAIN, {}, 3);
    const logs = s.source.topics.get(PLAIN)!.partitions;
    for (const log of logs) {
      s.write(log, ['open'], WRITER, true);
      s.write(log, ['also open'], { producerId: 8, producerEpoch: 3 }, true);
      s.write(log, ['plain']);
    }
    await s.createMirror();
    for (const partition of logs.keys()) await s.caughtUp(PLAIN, partition);
    const dead = s.world.members.find(({ machine }) => machine !== s.world.leader('quorum'))!;
    dead.machine.crash('power');
    await s.admin.failOverMirror(MIRROR);
    s.world.start(dead.machine);
    for (const partition of logs.keys()) expect(await s.read(PLAIN, partition)).toEqual(['2:plain']);
  }));

test.each([
  ['no producer', undefined],
  ['another producer', 1],
  ['a producer with its id', WRITER.producerId],
])('a deleted transaction that the promoted leader never saw ends on all replicas, if %s writes', (_, producerId) =>
  runScenario('ids', async (s) => {
    const log = s.createSource(PLAIN);
    s.write(log, ['first']);
    await s.createMirror();
    await s.caughtUp(PLAIN);
    const absent = s.leaderOf(PLAIN)!;
    absent.machine.crash('process');
    s.write(log, ['open'], WRITER, true);
    s.write(log, ['kept']);
    await s.until('the others have the transaction', () => s.copyOf(PLAIN)?.highWatermark === 3);
    log.startOffset = 2 as Offset;
    await s.until('its record is deleted', () => s.copyOf(PLAIN)?.startOffset === 2);
    s.world.start(absent.machine);
    await s.caughtUp(PLAIN);
    await s.admin.electLeaders();
    await s.until('the preferred replica leads again', () => s.leaderOf(PLAIN) === absent);
    await s.admin.failOverMirror(MIRROR);
    if (producerId !== undefined) await s.produce(PLAIN, producerId, 0);

    const logs = () => s.world.members.map(({ running }) => running!.node.logs.get(s.registration(PLAIN).topicId, 0)!);
    const isStable = () => logs().every(({ lastStableOffset, endOffset }) => lastStableOffset === endOffset);
    await s.until('no replica has an open transaction', isStable);
    await s.powerCycle(s.world.members);
    await s.until('no replica has recovered an open transaction', isStable);
    expect(await s.read(PLAIN)).toEqual(producerId === undefined ? ['2:kept'] : ['2:kept', '3:local 0']);
  }),
);

test('a read-only topic waits for no marker of a deleted transaction, and still hides its later records', () =>
  runScenario('ids', async (s) => {
    const log = s.createSource(PLAIN);
    s.write(log, ['open'], WRITER, true);
    s.write(log, ['kept']);
    await s.createMirror();
    await s.caughtUp(PLAIN);
    log.startOffset = 1 as Offset;
    const isStable = () => s.copyOf(PLAIN)?.lastStableOffset === 2;
    await s.until('the transaction is forgotten', isStable);
    await s.powerCycle(s.world.members);
    await s.until('the transaction is forgotten again', isStable);
    s.write(log, ['later'], WRITER, true);
    await s.caughtUp(PLAIN);
    expect(isStable()).toBe(true);
    log.endTransaction(WRITER.producerId, 'abort');
    s.write(log, ['last']);
    await s.caughtUp(PLAIN);
    expect(await s.read(PLAIN)).toEqual(['1:kept', '4:last']);
  }));

test('a promotion waits for an open transaction of the source whose records are deleted', () =>
  runScenario('ids', async (s) => {
    const log = s.createSource(PLAIN);
    s.write(log, ['open'], WRITER, true);
    s.write(log, ['kept']);
    await s.createMirror();
    await s.caughtUp(PLAIN);
    log.startOffset = 1 as Offset;
    await s.until('the leader has forgotten the transaction', () => s.copyOf(PLAIN)?.lastStableOffset === 2);
    const { obstacles } = await s.admin.promoteMirror(MIRROR, { timeoutMs: 0 });
    expect(obstacles).toEqual([expect.stringContaining('has an open transaction on the source')]);
    log.endTransaction(WRITER.producerId, 'commit');
    s.write(log, []);
    expect((await s.admin.promoteMirror(MIRROR)).promoted).toEqual([PLAIN]);
  }));

test('a plain batch with the producer id of a deleted transaction ends it on a lagging follower, and after a cut', () =>
  runScenario('ids', async (s) => {
    const log = s.createSource(PLAIN);
    s.write(log, ['open'], WRITER, true);
    s.write(log, ['kept']);
    await s.createMirror();
    await s.caughtUp(PLAIN);
    const absent = s.leaderOf(PLAIN)!;
    s.world.restart(absent.machine); // A clean shutdown writes a producer snapshot, from which the cut replays.
    await s.until('the replica follows', () => s.leaderOf(PLAIN) !== absent && s.world.waitsFor === undefined);
    absent.machine.crash('process');
    log.startOffset = 1 as Offset;
    await s.until('the leader has forgotten the transaction', () => s.copyOf(PLAIN)?.lastStableOffset === 2);
    s.write(log, ['plain'], WRITER);
    s.write(log, ['lost']);
    await s.until('the leader has the batches', () => s.copyOf(PLAIN)?.highWatermark === 4);
    s.world.start(absent.machine);
    await s.caughtUp(PLAIN);
    const stableOffset = () => absent.running!.node.logs.get(s.registration(PLAIN).topicId, 0)!.lastStableOffset;
    await s.until('the follower has no open transaction', () => stableOffset() === 4);
    log.elect(1, 3);
    s.write(log, ['new', 'last']);
    await s.faultOf(PLAIN);
    await s.admin.resyncMirror(MIRROR, PLAIN);
    await s.until('it has none after the cut', () => stableOffset() === 5);
    expect(await s.read(PLAIN)).toEqual(['1:kept', '2:plain', '3:new', '4:last']);
  }));

test('such a batch also ends the transaction if it arrives together with the new log start', () =>
  runScenario('ids', async (s) => {
    const log = s.createSource(PLAIN);
    s.write(log, ['open'], WRITER, true);
    s.write(log, ['kept']);
    await s.createMirror();
    await s.caughtUp(PLAIN);
    log.startOffset = 1 as Offset;
    s.write(log, ['plain'], WRITER);
    const { topicId } = s.registration(PLAIN);
    const isStable = () =>
      s.world.members.every(({ running }) => running!.node.logs.get(topicId, 0)!.lastStableOffset === 3);
    await s.until('no replica has an open transaction', isStable);
    await s.powerCycle(s.world.members);
    await s.until('none has one after a restart', isStable);
  }));

test('a cut restores the transaction that is open there, and no replica applies it twice', () =>
  runScenario('ids', async (s) => {
    const log = s.createSource(PLAIN);
    s.write(log, ['undecided'], WRITER, true);
    log.endTransaction(WRITER.producerId, 'commit');
    await s.createMirror();
    for (let count = 0; count < 8; count++) {
      s.write(log, ['lost'], WRITER);
      await s.caughtUp(PLAIN);
    }
    log.elect(1, 1);
    log.endTransaction(WRITER.producerId, 'abort');
    s.write(log, ['kept']);
    await s.faultOf(PLAIN);
    const absent = s.world.members.find((member) => member !== s.leaderOf(PLAIN))!;
    absent.machine.crash('process');
    await s.until('the replica has left the ISR', () => s.registration(PLAIN).isr.length === 2);
    await s.admin.resyncMirror(MIRROR, PLAIN);
    s.world.start(absent.machine);
    await s.caughtUp(PLAIN);
    expect(await s.read(PLAIN)).toEqual(['2:kept']);

    await s.admin.failOverMirror(MIRROR);
    await s.produce(PLAIN, 1, 0);
    await s.powerCycle(s.world.members);
    expect(await s.read(PLAIN)).toEqual(['2:kept', '3:local 0']);
  }));

test('a promoted topic is adopted again, loses what the source lacks, and forgets its producers at the next failover', () =>
  runScenario('ids', async (s) => {
    const log = s.createSource(PLAIN);
    s.write(log, ['a']);
    await s.createMirror();
    await s.caughtUp(PLAIN);
    await s.admin.failOverMirror(MIRROR);
    await s.produce(PLAIN, WRITER.producerId, 0);
    s.write(log, ['b', 'c'], WRITER);
    await s.admin.deleteMirror(MIRROR);
    await s.admin.createMirror(
      { name: 'back', bootstrapServers: s.source.addresses, topics: [PLAIN] },
      { adopt: true },
    );
    expect((await s.faultOf(PLAIN)).reason).toBe('diverged');
    await s.admin.resyncMirror('back', PLAIN);
    await s.caughtUp(PLAIN);
    await s.admin.failOverMirror('back');
    await s.produce(PLAIN, WRITER.producerId, 0);
    expect(await s.read(PLAIN)).toEqual(['0:a', '1:b', '2:c', '3:local 0']);
  }));

test('an adoption keeps the offsets of groups without deleteOffsets, and revives no deleted one', () =>
  runScenario('ids', async (s) => {
    s.write(s.createSource(PLAIN), ['a', 'b']);
    await s.createMirror();
    await s.caughtUp(PLAIN);
    await s.admin.failOverMirror(MIRROR);
    await s.admin.alterGroupOffsets('readers', [{ topic: PLAIN, partition: 0, offset: 1 }]);
    const adopt = async (name: string, options: MirrorChangeOptions) => {
      await s.admin.createMirror({ name, bootstrapServers: s.source.addresses, topics: [PLAIN] }, options);
      await s.admin.failOverMirror(name);
      return [(await s.admin.groupOffsets('readers')).length, s.world.image.features.get(MIRROR_VERSION)];
    };
    expect(await adopt('first', { adopt: true })).toEqual([1, 1]);
    await expect(adopt('alone', { deleteOffsets: true })).rejects.toThrow('deleteOffsets needs adopt');
    expect(await adopt('second', { adopt: true, deleteOffsets: true })).toEqual([0, 2]);
    expect(await adopt('third', { adopt: true })).toEqual([0, 2]);
  }));

test("an adoption replaces a group's offset by the source's, and its repetition deletes none", () =>
  runScenario('ids', async (s) => {
    s.write(s.createSource(PLAIN), ['a', 'b']);
    await s.createMirror();
    await s.caughtUp(PLAIN);
    await s.admin.failOverMirror(MIRROR);
    await s.admin.alterGroupOffsets('readers', [{ topic: PLAIN, partition: 0, offset: 2 }]);
    const back = { name: 'back', bootstrapServers: s.source.addresses, topics: [PLAIN] };
    await s.admin.createMirror(back, { adopt: true, deleteOffsets: true });
    await s.powerCycle(s.world.members);
    expect(await s.admin.groupOffsets('readers')).toEqual([]);
    s.source.groups.set('readers', new Map([[PLAIN, [1]]]));
    await s.until('the offset is copied', async () => (await s.admin.groupOffsets('readers')).length > 0);
    await s.admin.alterMirror('back', {}, { adopt: true, deleteOffsets: true });
    await s.admin.failOverMirror('back');
    expect(await s.admin.groupOffsets('readers')).toMatchObject([{ offset: 1 }]);
  }));

test('a promotion waits for a round of group offsets that outlasts its requests and its timeout', () =>
  runScenario('ids', async (s) => {
    s.write(s.createSource(PLAIN), ['a', 'b']);
    const groups = Array.from({ length: 15 }, (_, index) => `readers-${index}`);
    const commit = (offset: number) => {
      for (const group of groups) s.source.groups.set(group, new Map([[PLAIN, [offset]]]));
    };
    commit(1);
    await s.createMirror();
    await s.caughtUp(PLAIN);
    await s.until('the offsets are copied', async () => (await s.admin.groupOffsets(groups[0]!)).length > 0);
    s.source.offsetFetchMs = 2000;
    commit(2);
    const waits: string[] = [];
    const promotion = await s.admin.promoteMirror(MIRROR, { timeoutMs: 1, onWait: (all) => waits.push(...all) });
    expect(promotion).toMatchObject({ promoted: [PLAIN], obstacles: [] });
    expect(new Set(waits)).toEqual(new Set(['the group offsets are still being copied']));
    for (const group of groups) expect(await s.admin.groupOffsets(group)).toMatchObject([{ offset: 2 }]);
  }));
