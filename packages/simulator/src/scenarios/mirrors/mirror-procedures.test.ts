import { Errors, type Offset } from '@moldau/core';
import { expect, test } from 'vitest';
import { copyUntilEnd } from '../../client/mirror/copy-workload.ts';
import { OperatorShell } from '../../client/mirror/operator-shell.ts';
import { SeededRandom } from '../../kernel/seeded-random.ts';
import { COPIED_GROUP, COPIED_TOPIC, TARGET_TOPIC } from '../../source/source-topics.ts';
import { MIRROR, PLAIN, runScenario } from '../../testing/mirror-scenario.ts';

test("a copy accepts its own earlier translation after the source's retention, but not an offset beyond it", () =>
  runScenario('ids', async (s) => {
    const shell = new OperatorShell(s.world, new SeededRandom(1));
    const problem = async () => (await shell.run((own) => copyUntilEnd(own, s.source)))!.groups[0]!.problem;
    const log = s.createSource(COPIED_TOPIC);
    s.write(log, [...'abcdef']);
    s.source.groups.set(COPIED_GROUP, new Map([[COPIED_TOPIC, [4]]]));
    expect(await problem()).toBeNull();
    log.startOffset = 3 as Offset;
    expect(await problem()).toBeNull();
    await s.admin.alterGroupOffsets(COPIED_GROUP, [{ topic: TARGET_TOPIC, partition: 0, offset: 5 }]);
    expect(await problem()).toMatch(/it is at offset 5 of .* beyond the translated offset/);
  }));

test('a resync does not take an invalid batch of the source for another history', () =>
  runScenario('ids', async (s) => {
    const log = s.createSource(PLAIN);
    s.write(log, [...'abcdefgh']);
    await s.createMirror();
    await s.caughtUp(PLAIN);
    log.elect(0, 7);
    s.write(log, ['x']);
    await s.faultOf(PLAIN);
    s.source.flipsBit = true;
    await expect(s.admin.resyncMirror(MIRROR, PLAIN)).rejects.toThrow(/on the source at offset \d is invalid/);
    expect(await s.admin.resyncMirror(MIRROR, PLAIN)).toMatchObject([{ cutOffset: 7, endOffset: 8 }]);
  }));

test('a forced promotion keeps its warnings if its last response is lost', () =>
  runScenario('ids', async (s) => {
    const { monitor, network, machines, clients } = s.world;
    s.write(s.createSource(PLAIN), [...'abc']);
    s.source.groups.set('billing', new Map([[PLAIN, [3]]]));
    await s.createMirror();
    await s.caughtUp(PLAIN);
    await s.admin.alterGroupOffsets('billing', [{ topic: PLAIN, partition: 0, offset: 1 }]);
    const stop = monitor.onDelta(() => {
      if (s.registration(PLAIN).mirror!.promotedEpoch < 0) return;
      for (const { name } of machines) network.breakConnections(name, clients.at(-1)!.name);
      stop();
    });
    const { promoted, warnings } = await s.admin.promoteMirror(MIRROR, { topics: [PLAIN], force: true });
    expect([promoted, warnings]).toEqual([[PLAIN], [expect.stringMatching(/'billing' .* would repeat or skip/)]]);
  }));

test.each(['UNKNOWN_SERVER_ERROR', 'KAFKA_STORAGE_ERROR'] as const)(
  'a verification of an empty range fails while the source responds to a fetch with %s',
  (error) =>
    runScenario('ids', async (s) => {
      s.createSource(PLAIN);
      await s.createMirror();
      await s.caughtUp(PLAIN);
      s.source.fetchError = Errors[error];
      await expect(s.admin.verifyMirror(MIRROR, { timeoutMs: 3000 })).rejects.toThrow(error);
      s.source.fetchError = undefined;
      expect(await s.admin.verifyMirror(MIRROR)).toMatchObject([{ difference: '', incomplete: '' }]);
    }),
);

test("a verification of an empty range waits out the source's quota, which hides a denial", () =>
  runScenario('ids', async (s) => {
    s.createSource(PLAIN);
    await s.createMirror();
    await s.caughtUp(PLAIN);
    s.source.fetchError = Errors.TOPIC_AUTHORIZATION_FAILED;
    s.source.isThrottling = true;
    const verifying = s.admin.verifyMirror(MIRROR);
    await s.sleep(2000);
    s.source.isThrottling = false;
    expect(await verifying).toMatchObject([{ incomplete: expect.stringContaining('the source denies Read') }]);
  }));

test('a preview warns if it cannot check that a new topic is readable', () =>
  runScenario('ids', async (s) => {
    const log = s.createSource(PLAIN);
    const mirror = { name: MIRROR, bootstrapServers: s.source.addresses, topics: [PLAIN], groups: [] };
    const warnings = async () => (await s.admin.createMirror(mirror, { validateOnly: true })).warnings;
    const unchecked = (cause: string) => [expect.stringMatching(new RegExp(`^cannot check .*${cause}`))];
    expect(await warnings()).toEqual([]);
    s.source.isThrottling = true;
    expect(await warnings()).toEqual(unchecked('quota'));
    s.source.isThrottling = false;
    s.source.fetchError = Errors.KAFKA_STORAGE_ERROR;
    expect(await warnings()).toEqual(unchecked('KAFKA_STORAGE_ERROR'));
    log.leader = -1;
    expect(await warnings()).toEqual(unchecked('LEADER'));
  }));

test('a verification fails, and finds no difference, while the log here cannot be read', () =>
  runScenario('ids', async (s) => {
    s.write(s.createSource(PLAIN), [...'abc']);
    await s.createMirror();
    await s.caughtUp(PLAIN);
    const { disk } = s.leaderOf(PLAIN)!.machine;
    disk.failNext('read', 'EMFILE', { path: `${PLAIN}-0`, times: Number.POSITIVE_INFINITY });
    await expect(s.admin.verifyMirror(MIRROR, { timeoutMs: 3000 })).rejects.toThrow('KAFKA_STORAGE_ERROR');
    disk.failNoMore();
    expect(await s.admin.verifyMirror(MIRROR)).toMatchObject([{ difference: '', incomplete: '' }]);
  }));
