import type { ProducerId } from '@moldau/core';
import { encodeBatch, encodeControlBatch } from '@moldau/records';
import { expect, test } from 'vitest';
import type { LogManagerOptions } from '../directory/log-manager.ts';
import { FakeMachine } from '../testing/fake-machine.ts';
import { severalDirectories } from '../testing/sample-directories.ts';
import {
  appendBatches,
  at,
  createRiver,
  evictIndexes,
  inEpoch,
  RIVER,
  RIVER_PATH,
  reopened,
} from '../testing/sample-log.ts';
import { resume } from '../testing/shared-logs.ts';
import { readCommitted } from '../testing/transaction-history.ts';
import type { Log } from './log.ts';

const FIRST_SEGMENT = `${RIVER_PATH}/${'0'.repeat(20)}`;

/** Appends one record and its marker. */
function transact(log: Log, type: 'abort' | 'commit'): void {
  const timestamp = log.directory.clock.wall();
  const producer = { producerId: 1 as ProducerId, producerEpoch: log.endOffset };
  const records = [{ timestamp, key: Buffer.from(`${log.endOffset}`), value: Buffer.alloc(1) }];
  const data = encodeBatch({ records, ...producer, baseSequence: 0, transactional: true });
  for (const batch of [data, encodeControlBatch({ type, coordinatorEpoch: 0, timestamp, ...producer })])
    expect(log.appendAsLeader(batch, inEpoch(1), timestamp, 'node').error).toBe(0);
}

async function commit(machine: FakeMachine, log: Log): Promise<void> {
  await machine.run();
  log.setHighWatermark(log.endOffset);
}

async function visibleOffsets(machine: FakeMachine, log: Log): Promise<number[]> {
  await commit(machine, log);
  return (await readCommitted(machine, log, at(0))).map(({ offset }) => offset);
}

/** Offset 0 is committed. Offset 2 is aborted, which the valid index file of their segment does not show yet. */
async function withUnsavedAbort(machine = new FakeMachine(), options: Partial<LogManagerOptions> = {}) {
  const first = await machine.open();
  const created = createRiver(first, machine);
  transact(created, 'commit');
  await commit(machine, created);
  await machine.run(first.close());
  const logs = await machine.open(options);
  const log = reopened(logs, machine);
  transact(log, 'abort');
  await commit(machine, log);
  return { machine, logs, log };
}

/** Rolls the segment. The first write of its save ends only at `resume`, with `error` if there is one. */
async function rollSlowly(machine: FakeMachine, log: Log, error?: string): Promise<void> {
  if (error !== undefined) machine.failures.set('replaceFile', error);
  machine.held.add('replaceFile');
  log.cleanup.rollSegment();
  await machine.run();
  machine.held.clear();
}

test.each(['loadedIndexes', 'loadedTransactionIndexes'] as const)(
  'an eviction from %s loses nothing if the running save fails',
  async (part) => {
    const { machine, logs, log } = await withUnsavedAbort();
    await rollSlowly(machine, log, 'ENOSPC');
    evictIndexes(log.directory[part]);
    await resume(machine, 'replaceFile');
    transact(log, 'commit');
    expect(await visibleOffsets(machine, log)).toEqual([0, 4]);
    await machine.run(logs.close());
    expect(await visibleOffsets(machine, reopened(await machine.open(), machine))).toEqual([0, 4]);
  },
);

test('an index that a save has kept in memory can be evicted afterward', async () => {
  const { machine, log } = await withUnsavedAbort();
  await rollSlowly(machine, log);
  evictIndexes(log.directory.loadedTransactionIndexes);
  await resume(machine, 'replaceFile');
  evictIndexes(log.directory.loadedTransactionIndexes);
  expect(log.segments[0]!.aborted).toBeUndefined();
});

test('no snapshot vouches for the indexes of a save that failed before it', async () => {
  const { machine, log } = await withUnsavedAbort();
  await rollSlowly(machine, log, 'ENOSPC');
  transact(log, 'commit');
  await commit(machine, log);
  log.cleanup.rollSegment();
  await resume(machine, 'replaceFile');
  machine.crash(() => 'kept');
  expect(await visibleOffsets(machine, reopened(await machine.open(), machine))).toEqual([0, 4]);
});

test('a roll does not close a segment whose marker a truncation has kept from its index', async () => {
  const { machine, log } = await withUnsavedAbort();
  transact(log, 'abort');
  while (log.segmentsEndOffset < 5) await machine.steps(1);
  transact(log, 'commit');
  log.cleanup.rollSegment();
  log.truncateTo(at(7));
  for (let step = 0; step < 50; step++) {
    await machine.steps(1);
    evictIndexes(log.directory.loadedTransactionIndexes);
  }
  expect(await visibleOffsets(machine, log)).toEqual([0]);
});

test('the recovery of another log does not evict an index that is being replayed', async () => {
  const machine = new FakeMachine();
  let logs = await machine.open();
  for (const partition of [0, 1, 2, 3]) {
    const log = logs.create({ ...RIVER, partition, settings: machine.settings });
    transact(log, 'abort');
    await commit(machine, log);
    transact(log, 'abort');
    await machine.run();
    log.cleanup.rollSegment();
    transact(log, 'commit');
  }
  await machine.run(logs.close());
  logs = await machine.open();
  for (const log of logs.logs()) {
    log.truncateTo(at(4));
    transact(log, 'abort');
    await machine.run();
    await rollSlowly(machine, log);
    transact(log, 'commit');
  }
  await machine.run();
  machine.crash(() => 'kept');
  logs = await machine.open({ indexBytesMax: 1 });
  for (const log of logs.logs()) expect(await visibleOffsets(machine, log)).toEqual([6]);
});

test('an index whose file is lost after its eviction is rebuilt', async () => {
  const { machine, log } = await withUnsavedAbort();
  log.cleanup.rollSegment();
  await machine.run();
  evictIndexes(log.directory.loadedTransactionIndexes);
  machine.replace(`${FIRST_SEGMENT}.txncheck`, undefined);
  expect(await visibleOffsets(machine, log)).toEqual([0]);
});

test('a slow save does not overwrite the indexes of a compacted segment', async () => {
  const cleaner: Record<string, unknown> = {
    'log.cleaner.enable': true,
    'log.cleaner.threads': 1,
    'log.cleaner.backoff.ms': 500,
  };
  const { machine, log } = await withUnsavedAbort(new FakeMachine({ 'cleanup.policy': ['compact'] }), {
    cleanerSetting: ((name: string) => cleaner[name] ?? 1 << 20) as never,
  });
  for (let count = 0; count < 7; count++) {
    transact(log, 'commit');
    await commit(machine, log);
  }
  await rollSlowly(machine, log);
  log.allHave = log.endOffset;
  await machine.advance(2000);
  await resume(machine, 'replaceFile');
  expect(log.cleaned.cleanedTo).toBe(log.endOffset);
  expect(machine.file(`${FIRST_SEGMENT}.txnindex`)).toEqual(log.segments[0]!.aborted!.encode());
});

test('a move copies an index again that was saved while it was copied', async () => {
  const machine = new FakeMachine();
  await machine.run((await withUnsavedAbort(machine)).logs.close());
  const logs = await machine.open({ directories: await severalDirectories(machine) });
  const log = reopened(logs, machine);
  transact(log, 'abort');
  await commit(machine, log);
  await rollSlowly(machine, log, 'ENOSPC');
  transact(log, 'commit');
  logs.directories!.move(RIVER.topicId, 0, logs.directories!.all.find(({ path }) => path === '/b')!);
  await machine.run();
  machine.release('replaceFile');
  const copied = () => machine.names('/b').flatMap((name) => machine.names(`/b/${name}`));
  while (!copied().some((name) => name.endsWith('.txnindex'))) await machine.steps(1);
  log.cleanup.rollSegment();
  await machine.run();
  expect(log.directory.path).toBe('/b');
  evictIndexes(log.directory.loadedTransactionIndexes);
  expect(await visibleOffsets(machine, log)).toEqual([0, 6]);
});

test('a transaction does not reopen if its marker was deleted while no snapshot could be written', async () => {
  const machine = new FakeMachine();
  const log = createRiver(await machine.open(), machine);
  transact(log, 'commit');
  await machine.run();
  log.setHighWatermark(at(1));
  log.cleanup.rollSegment();
  await machine.run();
  appendBatches(log, machine, 1);
  await commit(machine, log);
  machine.failures.set('replaceFile', 'ENOSPC');
  log.raiseStartOffset(at(2));
  await machine.run();
  machine.crash(() => 'kept');
  const recovered = reopened(await machine.open(), machine);
  await commit(machine, recovered);
  expect(recovered.lastStableOffset).toBe(3);
});
