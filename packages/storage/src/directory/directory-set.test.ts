import type { BrokerEpoch, Uuid } from '@moldau/core';
import { expect, test, vi } from 'vitest';
import { FakeMachine } from '../testing/fake-machine.ts';
import { OTHER_PATHS, severalDirectories } from '../testing/sample-directories.ts';
import { appendBatches, at, RIVER, readAll } from '../testing/sample-log.ts';
import { attachDirectories, hasAttachedDirectories } from './attach-directories.ts';
import { MARKER_FILE } from './directory-marker.ts';
import { CallLimit, limitedFiles } from './limited-files.ts';
import { LogManager } from './log-manager.ts';

type Options = Parameters<typeof severalDirectories>[1];

async function open(machine: FakeMachine, options: Options = {}) {
  const manager = await machine.open({ directories: await severalDirectories(machine, options) });
  const directories = manager.directories!;
  const place = (partition: number) => manager.place({ ...RIVER, partition, settings: machine.settings });
  const offline = () => Array.from(directories.offline, ({ partition }) => partition);
  return { machine, manager, directories, place, offline };
}

/** Partitions 0, 1 and 2 with three records each, in `/data`, `/b` and `/c`. */
async function filled(options: Options = {}) {
  const node = await open(new FakeMachine(), options);
  const { machine, manager, directories } = node;
  const logs = directories.all.map((directory, partition) =>
    manager.create({ ...RIVER, partition, settings: machine.settings }, false, directory),
  );
  for (const log of logs) appendBatches(log, machine, 3);
  await machine.run();
  return { ...node, logs };
}

function empty(machine: FakeMachine, path: string): void {
  for (const name of machine.names(path)) machine.replace(`${path}/${name}`, undefined);
}

test('new replicas are spread in proportion to the free space', async () => {
  const { machine, directories, place } = await open(new FakeMachine(), { isHomeForReplicas: false });
  for (const [i, { reserve }] of directories.others.entries()) {
    machine.freeBytes = 50e6 + [100e6, 300e6][i]!;
    reserve.refresh();
    await machine.run();
  }
  for (let partition = 0; partition < 40; partition++) place(partition);
  expect(directories.all.map(({ replicaCount }) => replicaCount)).toEqual([0, 10, 30]);
});

test.each([
  ['balancer', [600e6, 900e6], ['/c', '/c', '/c']],
  ['balancer', [880e6, 900e6], ['/b', '/b', '/b']],
  ['reassignment', [600e6, 900e6], ['/c', '/b', '/c']],
] as const)('copies for a %s go by the free bytes %j, not by the empty replicas', async (origin, free, paths) => {
  const { machine, manager, directories } = await open(new FakeMachine(), { isHomeForReplicas: false });
  const replica = (partition: number) => ({ ...RIVER, partition, settings: machine.settings });
  for (const [i, { reserve }] of directories.others.entries()) {
    machine.freeBytes = free[i]!;
    reserve.refresh();
    await machine.run();
  }
  for (const partition of [0, 1, 2, 3]) manager.create(replica(partition), false, directories.others[1]);
  expect([4, 5, 6].map((partition) => manager.place(replica(partition), origin).directory.path)).toEqual(paths);
});

test('no new replica goes to a cordoned or failed directory, or leaves the home before the feature is raised', async () => {
  let isEnabled = false;
  const options = { isEnabled: () => isEnabled, isCordoned: (path: string) => path === '/data' };
  const { machine, place } = await open(new FakeMachine(), options);
  expect(place(0).directory.path).toBe('/data');
  isEnabled = true;
  machine.brokenDisks.add('/b');
  await machine.advance(1500);
  expect([1, 2, 3].map((partition) => place(partition).directory.path)).toEqual(['/c', '/c', '/c']);
});

test('no new replica goes to a directory that hangs', async () => {
  const { machine, directories, place } = await open(new FakeMachine(), { isHomeForReplicas: false });
  machine.held.add('list');
  void directories.others[0]!.files.list('/b');
  await machine.advance(15_000);
  expect([0, 1, 2].map((partition) => place(partition).directory.path)).toEqual(['/c', '/c', '/c']);
});

test('a failed directory takes only its own replicas offline, and they return with it', async () => {
  const { machine, manager, logs, offline } = await filled();
  machine.brokenDisks.add('/b');
  for (const log of logs) appendBatches(log, machine, 1);
  await machine.run();
  expect(logs.map(({ flushedOffset }) => flushedOffset)).toEqual([4, 3, 4]);
  expect([offline(), manager.failure]).toEqual([[1], undefined]);
  await machine.run(manager.close({ brokerEpoch: 5 as BrokerEpoch }));

  const without = await open(machine);
  expect([without.offline(), without.manager.lost, without.manager.cleanShutdownEpoch]).toEqual([[1], [], undefined]);
  machine.crash(() => 'lost');
  machine.brokenDisks.clear();
  const again = await open(machine);
  expect(again.offline()).toEqual([]);
  expect(await readAll(machine, again.manager.get(RIVER.topicId, 1)!)).toHaveLength(3);
});

test('an idle directory that vanishes is noticed', async () => {
  const { machine, offline } = await filled();
  empty(machine, '/c');
  await machine.advance(1500);
  expect(offline()).toEqual([2]);
});

test('a new replica writes nothing into a directory that has just vanished', async () => {
  const { machine, manager, directories, offline } = await filled();
  const log = manager.create({ ...RIVER, partition: 3, settings: machine.settings }, false, directories.others[0]);
  empty(machine, '/b');
  appendBatches(log, machine, 1);
  await machine.run();
  expect([log.flushedOffset, offline(), machine.names('/b')]).toEqual([0, [1, 3], []]);
});

test('the old copy of a replica that was created again is set aside when its disk returns', async () => {
  const { machine, directories, place } = await filled();
  machine.brokenDisks.add('/b');
  await machine.advance(1500);
  directories.discard(RIVER.topicId, 1);
  appendBatches(place(1), machine, 1);
  await machine.run();
  machine.crash(() => 'lost');
  machine.brokenDisks.clear();
  const { manager } = await open(machine);
  expect(manager.get(RIVER.topicId, 1)!.endOffset).toBe(1);
  expect(machine.names('/b')).toEqual([MARKER_FILE, expect.stringMatching(/^river-1\.\d+-stray$/)]);
});

test('an unmounted disk is offline and stays untouched, and an empty disk in its place loses the replicas', async () => {
  const mounted = { mountPointOf: (path: string) => Promise.resolve(path) };
  const { machine, manager } = await filled(mounted);
  await machine.run(manager.close());
  empty(machine, '/b');
  const unmounted = await open(machine, { mountPointOf: (path) => Promise.resolve(path === '/b' ? '/' : path) });
  expect([unmounted.offline(), unmounted.manager.lost, machine.names('/b')]).toEqual([[1], [], []]);
  expect(unmounted.directories.others.find(({ failure }) => failure)!.failure!.message).toContain('mounted at /b');
  await machine.run(unmounted.manager.close());

  const replaced = await open(machine, mounted);
  expect([replaced.offline(), replaced.manager.lost.map(({ partition }) => partition)]).toEqual([[], [1]]);
});

test('a replica that never had a record is not lost with a replaced disk', async () => {
  const { machine, manager, directories } = await filled();
  const create = (partition: number) =>
    manager.create({ ...RIVER, partition, settings: machine.settings }, false, directories.others[0]);
  create(3);
  create(4).resetTo(at(100));
  await machine.run(manager.close());
  empty(machine, '/b');
  const replaced = await open(machine);
  expect([replaced.offline(), replaced.manager.lost.map(({ partition }) => partition)]).toEqual([[], [1, 4]]);
});

test('the mount point that a disk has left for that of a missing disk stays untouched', async () => {
  const { machine, manager } = await filled({ mountPointOf: (path) => Promise.resolve(path) });
  await machine.run(manager.close());
  empty(machine, '/b');
  machine.replace(`/b/${MARKER_FILE}`, machine.file(`/c/${MARKER_FILE}`));
  empty(machine, '/c');
  for (let start = 0; start < 2; start++) {
    const node = await open(machine, { mountPointOf: (path) => Promise.resolve(path === '/c' ? '/' : path) });
    expect(node.directories.others.map(({ path, failure }) => [path, failure?.message])).toEqual([
      ['/b', undefined],
      [expect.stringMatching(/^\/b \(former directory .+\)$/), 'another log directory of this node has taken its path'],
      ['/c', 'no disk is mounted at /c any more'],
    ]);
    expect([node.offline(), machine.names('/c')]).toEqual([[1], []]);
    await machine.run(node.manager.close());
  }
});

test('a directory that cannot be written is rejected before the node changes its format', async () => {
  const machine = new FakeMachine();
  const beforeFirstWrite = vi.fn(() => Promise.resolve());
  machine.failures.set('replaceFile', 'EROFS');
  await expect(open(machine, { beforeFirstWrite })).rejects.toThrow('/b cannot become a log directory');
  expect([beforeFirstWrite.mock.calls, hasAttachedDirectories(machine.ports().state)]).toEqual([[], false]);
});

test('recovery removes only the leftovers of replicas', async () => {
  const machine = new FakeMachine();
  for (const name of ['plans-future', 'to-delete', 'web-0.17-delete', 'web-0.18-future'])
    await machine.run(machine.ports().files.makeDirectory(`/b/${name}`));
  await open(machine);
  expect(machine.names('/b')).toEqual([MARKER_FILE, 'plans-future', 'to-delete']);
});

test('a directory is known by its marker, and is offline while log.dirs omits it', async () => {
  const { machine, manager } = await filled();
  await machine.run(manager.close());
  const without = await open(machine, { paths: ['/c'] });
  expect(without.offline()).toEqual([1]);
  await machine.run(without.manager.close());
  const reordered = await open(machine, { paths: ['/c', '/b'] });
  expect([reordered.offline(), reordered.manager.get(RIVER.topicId, 1)!.endOffset]).toEqual([[], 3]);
});

test.each([
  ['the marker of another node', MARKER_FILE, '/d is a log directory of node 2 of cluster two'],
  ['a copy of another directory', 'copy', '/b and /d are the same log directory, or one is a copy of the other'],
  ['replicas without a marker', 'web-0', `/d holds web-0, but no ${MARKER_FILE} of this node`],
])('a directory with %s is rejected before anything is written', async (_, kind, message) => {
  const { machine, manager } = await filled();
  await machine.run(manager.close());
  await machine.run(machine.ports().files.makeDirectory('/d'));
  const foreign = Buffer.from(JSON.stringify({ id: 'x', homeId: 'y', nodeId: 2, clusterId: 'two' }));
  if (kind === 'copy') machine.replace(`/d/${MARKER_FILE}`, machine.file(`/b/${MARKER_FILE}`));
  else machine.replace(`/d/${kind}`, foreign);
  const writes = () => ['replaceFile', 'makeDirectory', 'stateFlush'].map((call) => machine.calls[call]);
  const before = writes();
  await expect(open(machine, { paths: ['/new', '/b', '/c', '/d'] })).rejects.toThrow(message);
  expect(writes()).toEqual(before);
});

test('a hanging disk has a limited number of calls in flight', async () => {
  const machine = new FakeMachine();
  const files = limitedFiles(machine.ports().files, new CallLimit(2, machine.clock, () => {}));
  machine.held.add('list');
  const listed = Promise.all([1, 2, 3, 4, 5].map(() => files.list('/b')));
  await machine.run();
  expect(machine.calls.list).toBe(2);
  machine.held.clear();
  machine.release('list');
  expect(await machine.run(listed)).toHaveLength(5);
});

test('a write that hangs counts as a stall of its directory alone', async () => {
  const { machine, directories, logs } = await filled();
  const start = machine.clock.now();
  machine.held.add('writev');
  appendBatches(logs[1]!, machine, 1);
  await machine.advance(5000);
  expect(directories.all.map(({ flushingSince }) => flushingSince)).toEqual([undefined, start, undefined]);
  machine.held.clear();
  machine.release('writev');
  await machine.run();
  expect(directories.all.map(({ flushingSince }) => flushingSince)).toEqual([undefined, undefined, undefined]);
});

test('a shutdown closes the logs of a healthy directory while another one is stalled', async () => {
  const { machine, manager, directories } = await open(new FakeMachine());
  const create = (partition: number, directory: number) =>
    manager.create({ ...RIVER, partition, settings: machine.settings }, false, directories.all[directory]);
  const stalled = Array.from({ length: 40 }, (_, partition) => create(partition, 1));
  const healthy = create(40, 2);
  for (const log of [...stalled, healthy]) appendBatches(log, machine, 1);
  await machine.run();
  machine.held.add('writev');
  for (const log of stalled) appendBatches(log, machine, 1, { bytes: 300_000 });
  await machine.run();
  machine.held.clear();
  const closing = vi.spyOn(healthy, 'flushAndStop');
  const closed = manager.close();
  await machine.run();
  expect(closing).toHaveResolved();
  machine.release('writev');
  await machine.run(closed);
});

test('no write to a directory besides the home directory may block the event loop', async () => {
  const machine = new FakeMachine();
  const { files } = machine.ports();
  const file = await machine.run(files.open('/log', 'write'));
  const writev = vi.spyOn(file, 'writev');
  const limited = limitedFiles(
    { ...files, open: () => Promise.resolve(file) },
    new CallLimit(2, machine.clock, () => {}),
  );
  (await limited.open('/log', 'write')).writev([Buffer.from('small')], 0, () => {});
  expect(writev.mock.calls.map(([, , , mustNotBlock]) => mustNotBlock)).toEqual([true]);
});

test('hanging disks share a limit, and a healthy one can still make calls', async () => {
  const machine = new FakeMachine();
  const shared = { available: 3 };
  const limited = () => limitedFiles(machine.ports().files, new CallLimit(3, machine.clock, () => {}, shared));
  machine.held.add('list');
  const listed = Promise.all(
    [limited(), limited(), limited()].flatMap((files) => [1, 2, 3, 4].map(() => files.list('/b'))),
  );
  const healthy = limited();
  await machine.run(Promise.all([healthy.readFile('/c/one'), healthy.readFile('/c/two')]));
  expect(machine.calls.list).toBe(6);
  machine.held.clear();
  machine.release('list');
  expect([(await machine.run(listed)).length, shared.available]).toEqual([12, 3]);
});

test('a hanging home directory leaves I/O threads to the other directories, and is reported', async () => {
  const { machine, directories } = await open(new FakeMachine());
  const before = machine.calls.list!;
  machine.held.add('list');
  for (let calls = 0; calls < 40; calls++) void directories.home.files.list('/data');
  await machine.advance(15_000);
  expect(machine.calls.list! - before).toBe(10);
  expect(directories.home.stoppedParts.list()).toMatchObject([{ part: 'disk', subject: '/data' }]);
  machine.held.clear();
  machine.release('list');
  await machine.advance(2000);
  expect(directories.home.stoppedParts.list()).toEqual([]);
});

test('a full disk does not count as stalled', async () => {
  const { machine, directories, logs } = await filled();
  machine.freeBytes = 0;
  for (const log of logs) appendBatches(log, machine, 1, { bytes: 300_000 });
  await machine.advance(30_000);
  expect(directories.others.map(({ blocked, stall }) => [blocked.size, stall.since])).toEqual([
    [1, undefined],
    [1, undefined],
  ]);
});

test.each(['list', 'syncDirectory'] as const)('a start names a disk on which %s hangs', async (call) => {
  const { machine, manager } = await filled();
  await machine.run(manager.close());
  const directories = await severalDirectories(machine);
  const own = machine.ports();
  const hung = Promise.withResolvers<void>();
  const hanging = async (path: string) => {
    if (path === '/b') await hung.promise;
    return await own.files[call](path);
  };
  const ports = { ...own, files: { ...own.files, [call]: hanging } };
  const node = { nodeId: 1, clusterId: 'one', beforeFirstWrite: () => Promise.resolve() };
  const attaching = { ...ports, ...node, ports, paths: OTHER_PATHS, random: { uuid: () => 'unused' as Uuid } };
  const opened = attachDirectories(attaching).then(() => LogManager.open({ ...ports, directories }));
  for (let second = 0; second < 14; second++) await machine.advance(1000);
  const reason = expect.stringContaining('unmount the disk');
  expect(machine.stoppedParts.list()).toMatchObject([{ part: 'disk', subject: '/b', reason }]);
  hung.resolve();
  await machine.run(opened);
  expect(machine.stoppedParts.list()).toEqual([]);
});

test('a queue of canceled moves yields to the event loop, although it needs no I/O', async () => {
  const machine = new FakeMachine();
  const pause = vi.fn(() => Promise.resolve());
  const manager = await machine.open({ directories: await severalDirectories(machine), pause });
  const directories = manager.directories!;
  const logs = Array.from({ length: 50 }, (_, partition) =>
    manager.create({ ...RIVER, partition, settings: machine.settings }),
  );
  pause.mockClear();
  for (const target of [directories.others[0]!, directories.home])
    for (const log of logs) directories.moves.start(log, target);
  await machine.run(directories.moves.stop());
  expect(pause.mock.calls.length).toBeGreaterThanOrEqual(logs.length);
});
