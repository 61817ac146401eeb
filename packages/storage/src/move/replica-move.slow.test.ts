import type { TopicId } from '@moldau/core';
import { expect, test, vi } from 'vitest';
import type { DirectorySetOptions } from '../directory/directory-set.ts';
import { FakeMachine, type Survival } from '../testing/fake-machine.ts';
import { idempotent } from '../testing/sample-batches.ts';
import { severalDirectories } from '../testing/sample-directories.ts';
import { appendBatches, at, createRiver, inEpoch, RIVER, readAll } from '../testing/sample-log.ts';
import { resume } from '../testing/shared-logs.ts';

// The tests that repeat a move for each of its steps are slow on a busy machine.

const BATCHES = 12;
const offsets = (from: number, to: number) => Array.from({ length: to - from }, (_, i) => [from + i, from + i + 1]);
const copies = (machine: FakeMachine) =>
  ['/data', '/b', '/c'].flatMap((path) =>
    machine.names(path).flatMap((name) => (name.startsWith('river') ? `${path}/${name.replace(/\.\d+/, '')}` : [])),
  );

async function open(machine: FakeMachine, options: Partial<DirectorySetOptions> = {}) {
  const given = await severalDirectories(machine, options);
  const manager = await machine.open({ directories: given });
  const directories = manager.directories!;
  const move = (path: string) => directories.move(RIVER.topicId, 0, directories.all.find((one) => one.path === path)!);
  return { machine, manager, directories, move, stoppedParts: given.stoppedParts, log: manager.get(RIVER.topicId, 0)! };
}

/** A log with several segments in the home directory. */
async function filled(seed = 1, options: Partial<DirectorySetOptions> = {}) {
  const node = await open(new FakeMachine({ 'segment.bytes': 1500 }, seed), options);
  const log = createRiver(node.manager, node.machine);
  appendBatches(log, node.machine, BATCHES, { bytes: 300 });
  await node.machine.run();
  log.setHighWatermark(log.endOffset);
  return { ...node, log };
}

test('a moved log has the same bytes, knows its producers, and leaves nothing behind', async () => {
  const { machine, manager, log, move } = await filled();
  log.appendAsLeader(idempotent(7, 0), inEpoch(1), machine.clock.wall());
  await machine.run();
  const segments = (path: string) =>
    machine.names(path).flatMap((name) => (name.endsWith('.log') ? machine.file(`${path}/${name}`) : []));
  const before = segments('/data/river-0');
  move('/b');
  await machine.advance(log.settings['file.delete.delay.ms'] + 1000);
  expect(copies(machine)).toEqual(['/b/river-0']);
  expect(segments('/b/river-0')).toEqual(before);
  await machine.run(manager.close());
  const reopened = await open(machine);
  expect(reopened.log.directory.path).toBe('/b');
  expect(reopened.log.producers.check(idempotent(7, 0), 0)).toMatchObject({ lastOffset: BATCHES });
  expect(machine.warnings).toEqual([]);
});

test.each<Survival>(['lost', 'kept', 'torn'])(
  'a crash after any I/O call of a move under load loses and doubles nothing (unflushed writes are %s)',
  async (survival) => {
    const foundIn = new Set<string>();
    for (let calls = 0, isDone = false; !isDone; calls++) {
      const { machine, log, move } = await filled(calls + 1);
      move('/b');
      for (let call = 0; call < calls; call++) {
        if (call % 25 === 0) appendBatches(log, machine, 1, { bytes: 300 });
        await machine.steps(1);
      }
      await machine.steps(0);
      isDone = copies(machine).includes('/data/river-0-delete') && calls > 100;
      const { flushedOffset, endOffset } = log;
      machine.crash(() => survival);
      const after = await open(machine);
      expect(after.manager.lost).toEqual([]);
      expect(after.log.endOffset).toBeGreaterThanOrEqual(flushedOffset);
      expect(after.log.endOffset).toBeLessThanOrEqual(endOffset);
      expect(await readAll(machine, after.log)).toEqual(offsets(0, after.log.endOffset));
      expect(copies(machine).filter((path) => !path.endsWith('-stray'))).toEqual([after.log.files.path]);
      foundIn.add(after.log.directory.path);
    }
    expect([...foundIn]).toEqual(['/data', '/b']);
  },
);

/** Runs `disturb` after each number of I/O calls of a move from `/b` to `/c`, and then `check`. */
async function atEveryStep(
  disturb: (node: Awaited<ReturnType<typeof filled>>) => void,
  check: (node: Awaited<ReturnType<typeof filled>>) => Promise<void>,
): Promise<void> {
  for (let calls = 0, isDone = false; !isDone; calls++) {
    const node = await filled(calls + 1);
    node.move('/b');
    await node.machine.run();
    node.move('/c');
    await node.machine.steps(calls);
    isDone = copies(node.machine).includes('/b/river-0-delete');
    disturb(node);
    await node.machine.advance(2000);
    await check(node);
  }
}

test.each(['/b', '/c'])('the failure of %s at any step of a move from /b to /c loses nothing', async (path) => {
  await atEveryStep(
    ({ machine }) => void machine.brokenDisks.add(path),
    async ({ machine, directories, log }) => {
      expect(directories.all.filter(({ failure }) => failure).map((directory) => directory.path)).toEqual([path]);
      expect(directories.offline.get(RIVER.topicId, 0) !== undefined).toBe(log.directory.path === path);
      machine.crash(() => 'lost');
      machine.brokenDisks.clear();
      expect(await readAll(machine, (await open(machine)).log)).toEqual(offsets(0, BATCHES));
    },
  );
});

test('a replica does not move below the mount point of a target that is unmounted at any step', async () => {
  await atEveryStep(
    ({ machine }) => {
      for (const name of machine.names('/c')) machine.replace(`/c/${name}`, undefined);
    },
    async ({ machine, log }) => {
      // A replica that has moved must be on the disk that was unmounted.
      expect(machine.names('/c/river-0').filter((name) => name.endsWith('.log'))).toEqual([]);
      if (log.directory.path === '/b') expect(await readAll(machine, log)).toEqual(offsets(0, BATCHES));
    },
  );
});

test('a topic that is deleted and created again at any step of a move has only its new records', async () => {
  const successor = { ...RIVER, topicId: 'AAAAAAAAAAAAAAAAAAAACA' as TopicId };
  await atEveryStep(
    ({ machine, manager, directories, log }) => {
      manager.delete(log);
      const fresh = manager.create({ ...successor, settings: machine.settings }, false, directories.others[1]);
      appendBatches(fresh, machine, 2);
    },
    async ({ machine, directories }) => {
      expect(directories.all.map(({ failure }) => failure)).toEqual([undefined, undefined, undefined]);
      machine.crash(() => 'lost');
      const { manager, log } = await open(machine);
      expect(log).toBeUndefined();
      expect(await readAll(machine, manager.get(successor.topicId, 0)!)).toEqual(offsets(0, 2));
    },
  );
});

test.each([
  ['truncated', 5, (log: Awaited<ReturnType<typeof filled>>['log']) => log.truncateTo(at(5))],
  ['reset', 0, (log: Awaited<ReturnType<typeof filled>>['log']) => log.resetTo(at(0))],
] as const)('a log that is %s at any step of a move arrives with its new records', async (_, kept, change) => {
  await atEveryStep(
    ({ machine, log }) => {
      change(log);
      appendBatches(log, machine, 2);
    },
    async ({ machine }) => {
      machine.crash(() => 'lost');
      const { log } = await open(machine);
      expect(log.directory.path).toBe('/c');
      expect(await readAll(machine, log)).toEqual(offsets(0, kept + 2));
    },
  );
});

test('a segment that takes the base offset of a deleted one during a move replaces its copy', async () => {
  const { machine, manager, move } = await open(new FakeMachine(), { bytesPerSecondMax: () => 1_000_000 });
  const log = createRiver(manager, machine);
  appendBatches(log, machine, 2, { bytes: 900_000 });
  await machine.run();
  log.cleanup.rollSegment();
  appendBatches(log, machine, 1);
  await machine.run();
  // The move copies the first segment before the reset reaches the disk, and the new one in its second round.
  machine.held.add('stateFlush');
  log.resetTo(at(0));
  appendBatches(log, machine, 2, { bytes: 600_000 });
  move('/b');
  await machine.advance(1300);
  machine.held.clear();
  machine.release('stateFlush');
  await machine.advance(2000);
  expect(machine.file(`/b/river-0/${'0'.repeat(20)}.log`).length).toBe(log.bytes);
  machine.crash(() => 'lost');
  expect(await readAll(machine, (await open(machine)).log)).toEqual(offsets(0, 2));
});

test('a replica whose deletion waits for the state store does not move', async () => {
  const { machine, manager, log, move } = await filled();
  move('/b');
  await machine.steps(5);
  machine.held.add('stateFlush');
  manager.delete(log);
  await machine.run();
  machine.held.clear();
  machine.release('stateFlush');
  await machine.run();
  expect([manager.failure, copies(machine)]).toEqual([undefined, ['/data/river-0-delete']]);
});

test('a move keeps to its rate, and the present directory cancels it', async () => {
  const { machine, directories, log, move } = await filled(1, { bytesPerSecondMax: () => 1000 });
  move('/b');
  await machine.advance(1000);
  expect(log.bytes - directories.moveOf(RIVER.topicId, 0)!.copy.bytesLeft).toBeLessThanOrEqual(1000 + 1500);
  move('/data');
  await machine.advance(1000);
  expect(copies(machine)).toEqual(['/data/river-0']);
  move('/c');
  await machine.advance(6000);
  expect(log.directory.path).toBe('/c');
});

test('a canceled move whose source hangs does not keep other replicas from its target', async () => {
  const { machine, manager, directories, log, move } = await filled();
  const other = manager.create({ ...RIVER, partition: 1, settings: machine.settings });
  appendBatches(other, machine, 1);
  await machine.run();
  machine.held.add('read');
  move('/b');
  await machine.run();
  machine.held.clear();
  directories.move(RIVER.topicId, 1, directories.others[0]!);
  await machine.run();
  expect(other.directory.path).toBe('/data');
  move('/data');
  await machine.run();
  expect([log.directory.path, other.directory.path]).toEqual(['/data', '/b']);
  machine.release('read');
  await machine.run(manager.close());
  expect(machine.names('/b').filter((name) => name.startsWith('river'))).toEqual(['river-1']);
});

test('a target that stalls during the last part does not hold the writes for long', async () => {
  const { machine, log, move } = await filled();
  machine.held.add('rename');
  move('/b');
  await machine.run();
  appendBatches(log, machine, 1);
  await machine.advance(6000);
  expect([log.flushedOffset, log.directory.path]).toEqual([BATCHES + 1, '/data']);
  machine.release('rename');
  await machine.run();
  expect(copies(machine)).toEqual(['/data/river-0']);
  machine.held.clear();
  await machine.advance(2000);
  expect([log.directory.path, await readAll(machine, log)]).toEqual(['/b', offsets(0, BATCHES + 1)]);
});

test.each([
  ['starts over', '/b'],
  ['can be canceled', '/data'],
])('a move that lacks file descriptors is reported, stays pending, and %s', async (_, path) => {
  const { machine, directories, stoppedParts, log, move } = await filled();
  machine.failures.set('open', 'EMFILE');
  move('/b');
  await machine.run();
  expect(stoppedParts.list()).toMatchObject([{ part: 'replica move', subject: 'river-0' }]);
  expect(directories.moveOf(RIVER.topicId, 0)).toBeDefined();
  move(path);
  await machine.advance(2000);
  expect([log.directory.path, await readAll(machine, log)]).toEqual([path, offsets(0, BATCHES)]);
  expect([stoppedParts.list(), directories.moveOf(RIVER.topicId, 0)]).toEqual([[], undefined]);
});

test('a target that runs out of space ends the move, and stays online', async () => {
  const { machine, directories, log, move } = await filled();
  machine.freeBytes = 2000;
  move('/b');
  await machine.run();
  expect(copies(machine)).toEqual(['/data/river-0']);
  expect([log.failure, directories.others[0]!.failure]).toEqual([undefined, undefined]);
  expect(machine.warnings).toEqual(['cannot move the replica to another log directory']);
});

test('a move whose target has filled up while it waited for its turn writes nothing', async () => {
  const { machine, directories, move } = await filled();
  move('/b');
  directories.others[0]!.reserve.take(directories.others[0]!.reserve.availableBytes - 2000, {});
  const { writev } = machine.calls;
  await machine.run();
  expect([machine.calls.writev, copies(machine)]).toEqual([writev, ['/data/river-0']]);
});

test('a move fails if its source has no space for a deferred write, and does not hold up retention', async () => {
  const { machine, manager, move } = await open(new FakeMachine());
  const logs = [0, 1, 2, 3].map((partition) => manager.create({ ...RIVER, partition, settings: machine.settings }));
  const log = logs[0]!;
  machine.held.add('fdatasync');
  for (const each of logs) appendBatches(each, machine, 1);
  await machine.run();
  await resume(machine, 'fdatasync');
  appendBatches(log, machine, 3);
  await machine.run();
  expect(log.hasDeferredWrite).toBe(true);
  log.setHighWatermark(log.endOffset);
  const write = vi.spyOn(log.segments[0]!.file.handle!, 'writev');
  write.mockImplementation((_buffers, _position, done) => done({ code: 'ENOSPC', message: 'the disk is full' }));
  move('/b');
  await machine.advance(3000);
  log.raiseStartOffset(at(1));
  await machine.advance(3000);
  expect([log.directory.path, log.durableStartOffset]).toEqual(['/data', 1]);
  expect(machine.warnings).toContainEqual(expect.stringContaining('cannot move'));
  write.mockRestore();
  move('/b');
  await machine.advance(3000);
  expect([log.directory.path, await readAll(machine, log)]).toEqual(['/b', offsets(1, 4)]);
});
