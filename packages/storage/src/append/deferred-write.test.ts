import type { Timestamp } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import type { Log } from '../log/log.ts';
import { at, RIVER_PATH, readAll } from '../testing/sample-log.ts';
import { FIRST_SEGMENT, resume, sharedLogs } from '../testing/shared-logs.ts';

const DEFER_MS = 250;
/** A timestamp after that of each log's first batch. */
const LATER = 1_700_000_005_000;

/** Resolves to the offset that the search finds, or to the code of its error. */
function searchByTime({ reader }: Log, timestamp: number): Promise<unknown> {
  return new Promise((resolve) =>
    reader.offsetForTimestamp(timestamp as Timestamp, (error, found) => resolve(error?.code ?? found?.offset)),
  );
}

describe('batches that the journal has', () => {
  test('are flushed, read and counted before their segment has them', async () => {
    const { machine, first, write } = await sharedLogs(2);
    await write(3);
    expect([first.segmentsEndOffset, first.writtenOffset, first.flushedOffset]).toEqual([1, 4, 4]);
    expect(await readAll(machine, first)).toHaveLength(4);
    const { bytes } = first;
    await machine.advance(DEFER_MS);
    expect([first.segmentsEndOffset, machine.file(`${RIVER_PATH}/${FIRST_SEGMENT}`).length]).toEqual([4, bytes]);
  });

  test('are written when a read bypasses the cache', async () => {
    const { machine, first, write } = await sharedLogs(2);
    await write(3);
    expect(await machine.run(first.reader.readFromDisk(at(2), 10_000))).toMatchObject({ from: 2, next: 4 });
  });

  test('cost one write for each commit, one for each log, and one that grows the ballast', async () => {
    const { machine, write } = await sharedLogs(50);
    const before = machine.calls.writev!;
    for (let commit = 0; commit < 20; commit++) await write();
    await machine.advance(DEFER_MS);
    expect(machine.calls.writev! - before).toBe(20 + 50 + 1);
  });

  test('survive a crash of the process', async () => {
    const { machine, write } = await sharedLogs(2);
    await write(3);
    machine.killProcess();
    expect([...(await machine.open()).logs()].map(({ endOffset }) => endOffset)).toEqual([4, 4]);
  });

  test('are written as soon as they are many', async () => {
    const { first, write } = await sharedLogs(2, { journal: { logBytesMax: 1000 } });
    for (let i = 0; i < 3; i++) await write(1, 400);
    expect([first.segmentsEndOffset, first.flushedOffset]).toEqual([4, 4]);
  });

  test('do not make the cache outgrow its limit', async () => {
    const { first, write } = await sharedLogs(2, { cacheBytesMax: 100_000 });
    for (let i = 0; i < 20; i++) await write(1, 10_000);
    expect(first.directory.cache.bytes).toBeLessThan(130_000);
  });

  test('are written without waiting for a flush if a producer with acks=1 needs that', async () => {
    const { machine, first, write } = await sharedLogs(2);
    machine.held.add('fdatasync');
    await write();
    expect(first.writtenOffset).toBe(1);
    first.expediteWrite();
    await machine.run();
    expect([first.writtenOffset, first.flushedOffset]).toEqual([2, 1]);
    await resume(machine, 'fdatasync');
  });

  test('are found by their time', async () => {
    const { machine, first, write } = await sharedLogs(2);
    await write(1, 100, [first], LATER);
    expect(await machine.run(searchByTime(first, LATER))).toBe(1);
  });

  test('stay out of a producer snapshot', async () => {
    const { first, write } = await sharedLogs(2);
    await write(3);
    first.setHighWatermark(at(4));
    expect(first.sidecars().offset).toBe(1);
  });
});

describe('a disk that another program has filled', () => {
  /** Three batches are deferred. */
  async function filled() {
    const shared = await sharedLogs(2);
    const { machine, first, write } = shared;
    await write(3, 100, [first]);
    machine.freeBytes = 0;
    machine.reclaimsSpace = true;
    return { ...shared, files: () => machine.names('/data').filter((name) => name.includes('journal')) };
  }

  test('takes the deferred write in place of the ballast, so that the journal can be trimmed', async () => {
    const { machine, first, files } = await filled();
    await machine.advance(4000);
    expect([first.segmentsEndOffset, files()]).toEqual([4, []]);
  });

  test('takes a burst at once, although the other program keeps writing', async () => {
    const { machine, logs, write } = await sharedLogs(12);
    await write(3, 50_000);
    machine.freeBytes = 0;
    machine.reclaimsSpace = true;
    await machine.advance(DEFER_MS);
    expect(new Set(logs.map(({ segmentsEndOffset }) => segmentsEndOffset))).toEqual(new Set([4]));
  });

  test('finds no more deferred batches than the ballast has space for', async () => {
    const { machine, logs, write } = await sharedLogs(12);
    const { length } = machine.file('/data/journal.ballast');
    await write(1, 100_000);
    const deferred = logs.filter(({ hasDeferredWrite }) => hasDeferredWrite);
    expect([deferred.length, logs.every(({ flushedOffset }) => flushedOffset === 2)]).toEqual([
      Math.floor(length / 105_000),
      true,
    ]);
    await machine.advance(DEFER_MS);
    expect(logs[0]!.directory.journal!.ballast.claimedBytes).toBe(0);
  });

  test('finds a whole ballast after its growth has failed once', async () => {
    const { machine, write } = await sharedLogs(12);
    await write(1, 15_000);
    await machine.advance(DEFER_MS);
    machine.failures.set('open', 'EMFILE');
    await write(1, 15_000);
    const { length } = machine.file('/data/journal.ballast');
    await write();
    expect([length < 400_000, machine.file('/data/journal.ballast').length > 400_000]).toEqual([true, true]);
    expect(machine.warnings).toEqual([expect.stringContaining('cannot resize')]);
  });

  test('takes the deferred write although the first removal of the ballast fails', async () => {
    const { machine, first, files } = await filled();
    machine.failures.set('remove', 'EIO');
    const before = machine.calls.writev!;
    await machine.advance(DEFER_MS);
    expect(machine.calls.writev! - before).toBe(1);
    await machine.advance(5000);
    expect([first.segmentsEndOffset, files()]).toEqual([4, []]);
    expect(machine.warnings).toContainEqual(expect.stringContaining('cannot resize'));
  });

  test('allows a clean shutdown', async () => {
    const { machine, manager, files, losePower } = await filled();
    await machine.run(manager.close());
    expect([files(), await losePower()]).toEqual([[], [4, 1]]);
  });

  test('allows the replay after a crash', async () => {
    const { machine, files } = await filled();
    machine.killProcess();
    const logs = [...(await machine.open()).logs()].sort((a, b) => a.partition - b.partition);
    expect([logs.map(({ endOffset }) => endOffset), files()]).toEqual([[4, 1], []]);
  });
});

describe('a full disk that holds up a deferred write', () => {
  /** The first log has flushed four batches, of which its segment has only one. */
  async function stalled() {
    const shared = await sharedLogs(2);
    const { machine, first, write } = shared;
    await write(3, 100, [first], LATER);
    machine.freeBytes = 0;
    await machine.advance(DEFER_MS);
    expect([first.segmentsEndOffset, first.flushedOffset]).toEqual([1, 4]);
    const losePower = async () => {
      machine.freeBytes = Number.POSITIVE_INFINITY;
      return (await shared.losePower())[0];
    };
    return { ...shared, losePower };
  }

  test('fails a read that bypasses the cache, instead of reporting the offset as removed', async () => {
    const { machine, first } = await stalled();
    const read = first.reader.readFromDisk(at(2), 10_000).catch(({ code }) => code);
    await machine.advance(2000);
    expect(await read).toBe('ENOSPC');
  });

  test('keeps the journal until there is space', async () => {
    const { machine, first, journalFiles, losePower } = await stalled();
    await machine.advance(70_000);
    expect(journalFiles()).toHaveLength(1);
    machine.freeBytes = Number.POSITIVE_INFINITY;
    await machine.advance(3000);
    expect([first.segmentsEndOffset, journalFiles(), await losePower()]).toEqual([4, [], 4]);
  });

  test('does not hold up a shutdown, which keeps the journal', async () => {
    const { machine, manager, losePower } = await stalled();
    const closing = manager.close();
    await machine.advance(2000);
    await machine.run(closing);
    expect(await losePower()).toBe(4);
  });

  test('loses nothing below a truncation', async () => {
    const { machine, first, losePower } = await stalled();
    first.truncateTo(at(3));
    await machine.advance(2000);
    expect(await losePower()).toBeGreaterThanOrEqual(3);
  });

  test('loses nothing to a roll', async () => {
    const { machine, first } = await stalled();
    first.cleanup.rollSegment();
    await machine.advance(2000);
    machine.freeBytes = Number.POSITIVE_INFINITY;
    await machine.advance(2000);
    first.cleanup.rollSegment();
    await machine.run();
    expect(first.segments.map(({ baseOffset }) => baseOffset)).toEqual([0, 4]);
  });

  test('lets retention run even after a roll was requested, and keeps the active segment', async () => {
    const { machine, first, losePower } = await stalled();
    first.cleanup.rollSegment();
    first.setHighWatermark(at(4));
    first.raiseStartOffset(at(1));
    await machine.advance(2000);
    expect([first.durableStartOffset, first.segments.length, await losePower()]).toEqual([1, 1, 4]);
  });

  test('lets a reset free its space', async () => {
    const { machine, first } = await stalled();
    first.resetTo(at(10));
    await machine.advance(2000);
    expect([first.bytes, first.flushedOffset]).toEqual([0, 10]);
  });

  test('fails a search by time that would miss those batches', async () => {
    const { machine, first } = await stalled();
    const searches = [searchByTime(first, 1), searchByTime(first, LATER)];
    await machine.advance(3000);
    expect(await Promise.all(searches)).toEqual([0, 'ENOSPC']);
  });
});

test('the replay keeps the journal if it has the deferred batches of a replica that becomes stray', async () => {
  const { machine, write, journalFiles } = await sharedLogs(2);
  await write(3);
  const [name] = journalFiles();
  machine.killProcess();
  machine.forget();
  await machine.open();
  expect(machine.names('/data')).toContain(`${name}-stray`);
  expect(machine.warnings).toContainEqual(expect.stringContaining('the newest records of an unknown replica'));
});
