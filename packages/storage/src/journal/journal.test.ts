import { defaultConfiguration, type TopicId } from '@moldau/core';
import { encodeBatch } from '@moldau/records';
import { describe, expect, test } from 'vitest';
import { LogManager } from '../directory/log-manager.ts';
import { flushed } from '../directory/replica-checkpoints.ts';
import { FakeMachine } from '../testing/fake-machine.ts';
import { appendBatches, at, inEpoch, RIVER } from '../testing/sample-log.ts';
import { FIRST_SEGMENT, flushedOffsets, resume, sharedLogs } from '../testing/shared-logs.ts';

describe('small writes to many logs', () => {
  test.each([12, 500])('to %i logs take one flush', async (count) => {
    const { machine, logs, write, flushesOf, losePower } = await sharedLogs(count);
    const flushes = await flushesOf(async () => {
      machine.held.add('fdatasync');
      await write();
      expect(new Set(flushedOffsets(logs))).toEqual(new Set([1]));
      await resume(machine, 'fdatasync');
    });
    expect([flushes, new Set(flushedOffsets(logs))]).toEqual([1, new Set([2])]);
    expect(new Set(await losePower())).toEqual(new Set([2]));
  });

  test('seldom change the size of the journal file, which a flush would have to write too', async () => {
    const { machine, write, journalFiles, losePower } = await sharedLogs(2);
    const sizes = new Set<number>();
    for (let i = 0; i < 100; i++) {
      await write(1, 2000);
      sizes.add(machine.file(`/data/${journalFiles()[0]}`).length);
    }
    expect([sizes.size, await losePower(), machine.warnings]).toEqual([2, [101, 101], []]);
  });

  test('survive a power loss that follows the replay', async () => {
    const { write, losePower, journalFiles } = await sharedLogs(2);
    await write(3);
    expect([await losePower(), journalFiles(), await losePower()]).toEqual([[4, 4], [], [4, 4]]);
  });

  test('are replayed even if the journal has been switched off', async () => {
    const { machine, write } = await sharedLogs(2);
    await write(3);
    machine.crash(() => 'lost');
    expect([...(await machine.open({ journal: false })).logs()].map(({ endOffset }) => endOffset)).toEqual([4, 4]);
  });

  test('count as flushed only after an earlier large write is', async () => {
    const { machine, first, write } = await sharedLogs(2, { journal: { logBytesMax: 100_000 } });
    const flushSegment = first.segments[0]!.unflushed ?? first.segments[0]!.file.handle!;
    const held: (() => void)[] = [];
    const { fdatasync } = flushSegment;
    flushSegment.fdatasync = (done) => void held.push(() => fdatasync.call(flushSegment, done));
    await write(1, 60_000, [first]);
    machine.held.add('fdatasync');
    await write(1, 60_000, [first]);
    await write(1, 60_000, [first]);
    await resume(machine, 'fdatasync');
    await write(1, 100, [first]);
    expect([first.flushedOffset, first.endOffset, held.length]).toEqual([3, 5, 1]);
    held.pop()!();
    await machine.run();
    expect([first.flushedOffset, held.length]).toEqual([5, 0]);
  });
});

describe('the journal is not used', () => {
  test('by a single active log', async () => {
    const { write, journalFiles, first } = await sharedLogs(1);
    await write(20);
    expect([first.flushedOffset, journalFiles()]).toEqual([21, []]);
  });

  test('for large writes', async () => {
    const { manager, logs, write } = await sharedLogs(2);
    const before = manager.journalBytes;
    await write(1, 300_000);
    expect([manager.journalBytes, flushedOffsets(logs)]).toEqual([before, [2, 2]]);
  });

  test('with log.durability=page-cache', async () => {
    const { journalFiles } = await sharedLogs(3, {}, { 'log.durability': 'page-cache' });
    expect(journalFiles()).toEqual([]);
  });

  test('by the metadata log', async () => {
    const { manager, first, write } = await sharedLogs(2);
    manager.reserveSpaceFor(first);
    const before = manager.journalBytes;
    await write(1, 100, [first]);
    expect([manager.journalBytes, first.flushedOffset]).toEqual([before, 2]);
  });

  test('by more logs than may keep a file open', async () => {
    const { machine, logs, write, losePower } = await sharedLogs(20, { journal: { logsMax: 5 } });
    await write();
    await machine.advance(1000);
    expect(machine.warnings).toEqual([expect.stringContaining('cannot use the journal')]);
    expect(logs.filter((log) => log.segments[0]!.unflushed !== undefined).length).toBe(5);
    expect(new Set(await losePower())).toEqual(new Set([2]));
  });

  test('once connections have taken the spare descriptors', async () => {
    let spare = 20;
    const { machine, logs, write } = await sharedLogs(20, { journal: { logsMax: 5, spareDescriptors: () => spare } });
    const openFiles = () => logs.filter((log) => log.segments[0]!.unflushed !== undefined).length;
    await write();
    await machine.advance(1000);
    expect([openFiles(), machine.warnings]).toEqual([20, []]);
    spare = 0;
    await machine.advance(61_000);
    await write();
    await machine.advance(1000);
    expect(openFiles()).toBe(5);
  });

  test('before older versions are locked out', async () => {
    const { promise, resolve } = Promise.withResolvers<void>();
    const { machine, logs, journalFiles } = await sharedLogs(2, { journal: { beforeFirstFile: () => promise } });
    expect([journalFiles(), flushedOffsets(logs).sort()]).toEqual([[], [0, 1]]);
    resolve();
    await machine.run();
    expect([journalFiles().length, flushedOffsets(logs)]).toEqual([1, [1, 1]]);
  });
});

describe('a replay respects', () => {
  test('a truncation', async () => {
    const { machine, first, write, losePower } = await sharedLogs(2);
    await write(5);
    first.truncateTo(at(3));
    await machine.run();
    expect(await losePower()).toEqual([3, 6]);
  });

  test('a truncation that a crash interrupts at any step', async () => {
    for (let steps = 0; steps < 30; steps++) {
      const { machine, first, write, losePower } = await sharedLogs(2);
      await write(5);
      first.truncateTo(at(3));
      await machine.steps(steps);
      expect([3, 6]).toContain((await losePower())[0]);
    }
  });

  test('a truncation during a commit', async () => {
    const { machine, first, write } = await sharedLogs(2);
    machine.held.add('fdatasync');
    await write(5, 100, [first]);
    machine.held.delete('fdatasync');
    first.truncateTo(at(1));
    await write(1, 100, [first]);
    await resume(machine, 'fdatasync');
    expect([first.flushedOffset, first.endOffset]).toEqual([2, 2]);
  });

  test('a reset', async () => {
    const { machine, first, write, losePower } = await sharedLogs(2);
    await write(5);
    first.resetTo(at(0));
    await machine.run();
    await write(1, 100, [first]);
    expect(await losePower()).toEqual([1, 6]);
  });

  test.each([RIVER.topicId, 'AAAAAAAAAAAAAAAAAAAACA' as TopicId])(
    'a replica that is created again (%s)',
    async (topicId) => {
      const { machine, manager, first, write, losePower } = await sharedLogs(2);
      await write(5);
      manager.delete(first);
      await write(1, 100, [manager.create({ ...RIVER, topicId, settings: machine.settings })]);
      expect(await losePower()).toEqual([1, 6]);
    },
  );

  test('retention', async () => {
    const { machine, first, write, losePower } = await sharedLogs(2, {}, { 'segment.bytes': 1000 });
    for (let i = 0; i < 12; i++) await write();
    first.setHighWatermark(at(13));
    first.raiseStartOffset(at(13));
    await machine.run();
    expect(await losePower()).toEqual([13, 13]);
    expect(machine.names('/data/river-0')).not.toContain(FIRST_SEGMENT);
  });

  test('compaction', async () => {
    const cleaner = { 'log.cleaner.enable': true, 'log.cleaner.backoff.ms': 0 };
    const defaults = defaultConfiguration(cleaner);
    const compact = { 'segment.bytes': 1000, 'cleanup.policy': ['compact' as const], 'min.cleanable.dirty.ratio': 0 };
    const machine = new FakeMachine(compact);
    const manager = await machine.open({ cleanerSetting: (name) => defaults[name] });
    const logs = [0, 1].map((partition) => manager.create({ ...RIVER, partition, settings: machine.settings }));
    for (let i = 0; i < 20; i++) {
      const record = { key: Buffer.from('key'), value: Buffer.alloc(100, i), timestamp: machine.clock.wall() };
      machine.held.add('fdatasync');
      for (const log of logs) log.appendAsLeader(encodeBatch({ records: [record] }), inEpoch(1), machine.clock.wall());
      await machine.run();
      await resume(machine, 'fdatasync');
    }
    for (const log of logs) {
      log.setHighWatermark(log.endOffset);
      log.allHave = log.endOffset;
    }
    await machine.advance(10_000);
    const compacted = machine.file(`/data/river-0/${FIRST_SEGMENT}`);
    expect([logs[0]!.cleaned.cleanedTo > 0, manager.journalBytes > 0]).toEqual([true, true]);
    machine.crash(() => 'lost');
    await machine.open();
    expect(machine.file(`/data/river-0/${FIRST_SEGMENT}`)).toEqual(compacted);
  });
});

describe('the journal is trimmed', () => {
  test('by size, and a crash at any step loses nothing', async () => {
    for (let steps = 0; steps < 30; steps++) {
      const { machine, logs, write, losePower } = await sharedLogs(3, { journal: { fileBytes: 2000 } });
      await write(2);
      for (const log of logs) appendBatches(log, machine, 4, { bytes: 100 });
      await machine.steps(steps);
      const before = flushedOffsets(logs);
      for (const [i, end] of (await losePower()).entries()) expect(end).toBeGreaterThanOrEqual(before[i]!);
    }
  });

  test('so that its size stays bounded', async () => {
    const { manager, write } = await sharedLogs(3, { journal: { fileBytes: 2000 } });
    for (let i = 0; i < 50; i++) {
      await write();
      expect(manager.journalBytes).toBeLessThan(2000);
    }
  });

  test('after a minute, which lets the segment files close', async () => {
    const { machine, logs, write, journalFiles, losePower } = await sharedLogs(3);
    await write();
    await machine.advance(61_000);
    expect([journalFiles(), logs.filter((log) => log.segments[0]!.unflushed !== undefined)]).toEqual([[], []]);
    expect(await losePower()).toEqual([2, 2, 2]);
  });

  test('but not after a failed flush of a segment', async () => {
    const { machine, manager, write, losePower } = await sharedLogs(3);
    await write();
    machine.failures.set('fdatasync', 'EIO');
    await machine.advance(61_000);
    expect(manager.failure?.code).toBe('EIO');
    await machine.run(manager.close());
    machine.crash(() => 'kept');
    expect(machine.names('/data').filter((name) => name.endsWith('.journal')).length).toBe(1);
    expect(await losePower()).toEqual([2, 2, 2]);
  });

  test('by a clean shutdown, which then lets older versions in', async () => {
    const seen: number[] = [];
    const afterJournalRemoved = async () => void seen.push(shared?.journalFiles().length ?? 0);
    let shared: Awaited<ReturnType<typeof sharedLogs>> | undefined;
    shared = await sharedLogs(3, { afterJournalRemoved });
    await shared.write();
    await shared.machine.run(shared.manager.close());
    expect([seen, await shared.losePower()]).toEqual([
      [0, 0],
      [2, 2, 2],
    ]);
  });
});

describe('a faulty disk', () => {
  test('that is too full for the journal makes each log flush its own segment', async () => {
    const { machine, manager, first, write, journalFiles, losePower } = await sharedLogs(2);
    machine.failures.set('writev', 'ENOSPC');
    await write(1, 100, [first]);
    expect([first.flushedOffset, manager.failure, journalFiles()]).toEqual([2, undefined, []]);
    expect(await losePower()).toEqual([2, 1]);
  });

  test('that is too full for the replay delays the start until there is space', async () => {
    const { machine, write } = await sharedLogs(2);
    await write(3);
    machine.crash(() => 'lost');
    machine.freeBytes = 100;
    const opening = LogManager.open(machine.ports());
    await machine.advance(5000);
    expect(new Set(machine.warnings)).toEqual(new Set([expect.stringContaining('cannot replay the journal')]));
    machine.freeBytes = Number.POSITIVE_INFINITY;
    await machine.advance(1000);
    expect([...(await machine.run(opening)).logs()].map(({ endOffset }) => endOffset)).toEqual([4, 4]);
  });

  test('that fails a flush of the journal takes the directory offline', async () => {
    const { machine, manager, logs, write } = await sharedLogs(2);
    machine.failures.set('fdatasync', 'EIO');
    await write();
    expect([manager.failure?.code, flushedOffsets(logs)]).toEqual(['EIO', [1, 1]]);
  });

  test('that stalls a flush of the journal is noticed', async () => {
    const { machine, manager, write } = await sharedLogs(2);
    expect(manager.flushingSince).toBeUndefined();
    machine.held.add('fdatasync');
    await write();
    expect(manager.flushingSince).toBe(machine.clock.now());
  });

  test('that corrupts a commit is reported, and the other commits are replayed', async () => {
    const { machine, manager, logs, write, journalFiles, losePower } = await sharedLogs(2);
    const position = manager.journalBytes + 100;
    await write(1, 100, [logs[0]!]);
    await write(1, 100, [logs[1]!]);
    const path = `/data/${journalFiles()[0]}`;
    const corrupted = Buffer.from(machine.file(path));
    corrupted[position]! ^= 1;
    machine.replace(path, corrupted);
    await machine.run(machine.ports().files.syncDirectory('/data'));
    expect(await losePower()).toEqual([1, 2]);
    expect(machine.warnings).toEqual([expect.stringContaining('journal is corrupt')]);
  });

  test.each([
    ['header', 0],
    ['entries', 100],
  ])('that tears the %s of the last commit, before the padding, is not reported', async (_, skipped) => {
    const { machine, manager, first, write, journalFiles, losePower } = await sharedLogs(2);
    const position = manager.journalBytes + skipped;
    await write(1, 100, [first]);
    const path = `/data/${journalFiles()[0]}`;
    expect(machine.file(path).length).toBeGreaterThan(manager.journalBytes);
    machine.replace(path, Buffer.from(machine.file(path)).fill(0xff, position, position + 12));
    await machine.run(machine.ports().files.syncDirectory('/data'));
    expect([await losePower(), machine.warnings]).toEqual([[1, 1], []]);
  });

  test('that corrupts the header of a commit is reported, and the file is kept', async () => {
    const { machine, manager, write, journalFiles, losePower } = await sharedLogs(2);
    const position = manager.journalBytes;
    await write();
    await write();
    const [name] = journalFiles();
    machine.replace(`/data/${name}`, Buffer.from(machine.file(`/data/${name}`)).fill(0, position, position + 12));
    await machine.run(machine.ports().files.syncDirectory('/data'));
    expect(await losePower()).toEqual([1, 1]);
    expect(machine.warnings).toEqual([expect.stringContaining('journal is corrupt')]);
    expect(machine.names('/data')).toContain(`${name}-stray`);
  });

  test('that corrupts a commit costs only the newest records, although checkpoints and snapshots count them', async () => {
    const { machine, manager, logs, write, journalFiles, losePower } = await sharedLogs(2, {
      snapshotIntervalBytes: 1,
    });
    const position = manager.journalBytes;
    for (let i = 0; i < 3; i++) {
      await write();
      await machine.advance(250);
      for (const log of logs) log.setHighWatermark(log.endOffset);
    }
    manager.checkpoint();
    await machine.run(flushed(machine.ports().state, []));
    expect(machine.names('/data/river-0')).toContain('00000000000000000003.snapshot');
    const path = `/data/${journalFiles()[0]}`;
    machine.replace(path, Buffer.from(machine.file(path)).fill(0, position, position + 12));
    await machine.run(machine.ports().files.syncDirectory('/data'));
    expect([await losePower(), await losePower()]).toEqual([
      [1, 1],
      [1, 1],
    ]);
  });

  test('that is nearly full is left to the logs', async () => {
    const { machine, manager, logs, create, write, journalFiles } = await sharedLogs(2);
    machine.freeBytes = 100_000_000;
    manager.reserveSpaceFor(create(9));
    await machine.advance(2000);
    await write();
    expect([journalFiles(), flushedOffsets(logs)]).toEqual([[], [2, 2]]);
  });

  test('that corrupts a log leaves all its flushed batches in the quarantined directory', async () => {
    const { machine, first, write } = await sharedLogs(2);
    await write(3);
    const { bytes } = first;
    first.tryQuarantine({ code: 'EBADMSG', message: 'the batch is corrupt' }, at(0));
    await machine.run();
    machine.crash(() => 'lost');
    const stray = machine.names('/data').find((name) => name.endsWith('-stray'));
    expect(machine.file(`/data/${stray}/${FIRST_SEGMENT}`).length).toBe(bytes);
  });

  test('that loses the journal makes the replicas lost if their checkpoints know of its records', async () => {
    const { machine, manager, write, journalFiles } = await sharedLogs(2);
    await write();
    manager.checkpoint();
    await machine.run(flushed(machine.ports().state, []));
    machine.crash(() => 'lost');
    machine.replace(`/data/${journalFiles()[0]}`, undefined);
    expect((await machine.open()).lost.length).toBe(2);
  });
});
