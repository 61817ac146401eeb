import { defaultConfiguration, type TopicConfiguration } from '@moldau/core';
import { encodeBatch } from '@moldau/records';
import { expect, test } from 'vitest';
import { FakeMachine } from '../testing/fake-machine.ts';
import {
  appendBatches,
  at,
  createRiver,
  inEpoch,
  RIVER_PATH,
  readAll,
  reopened,
  replicaNames,
} from '../testing/sample-log.ts';
import { flushedOffsets, sharedLogs } from '../testing/shared-logs.ts';
import type { LogManagerOptions } from './log-manager.ts';

const stopped = (machine: FakeMachine) => machine.stoppedParts.list().map(({ part, subject }) => `${part} ${subject}`);

/** A committed log of several segments, whose files are closed. Its 40 records have four keys. */
async function coldLog(topic: Partial<TopicConfiguration>, options: Partial<LogManagerOptions> = {}) {
  const machine = new FakeMachine({ 'segment.bytes': 400, 'file.delete.delay.ms': 0, ...topic });
  const first = await machine.open();
  const written = createRiver(first, machine);
  for (let i = 0; i < 40; i++) {
    const records = [{ timestamp: machine.clock.wall(), key: Buffer.from(`k${i % 4}`), value: Buffer.from('v') }];
    written.appendAsLeader(encodeBatch({ records }), inEpoch(1), machine.clock.wall());
  }
  await machine.run();
  written.setHighWatermark(at(40));
  await machine.run(first.close());
  const manager = await machine.open({ idleFilesMax: 0, ...options });
  const log = reopened(manager, machine);
  log.allHave = at(40);
  return { machine, manager, log };
}

const cleaning = { cleanerSetting: (name) => defaultConfiguration()[name] } satisfies Partial<LogManagerOptions>;

test('the log cleaner is named while it lacks file descriptors, and then compacts the log', async () => {
  const { machine, log } = await coldLog({ 'cleanup.policy': ['compact'] }, cleaning);
  machine.lastingFailures.set('open', 'EMFILE');
  await machine.advance(120_000);
  expect(stopped(machine)).toContain('log cleaner river-0');
  machine.lastingFailures.clear();
  await machine.advance(50_000);
  expect([log.cleaned.cleanedTo > 30, stopped(machine)]).toEqual([true, []]);
});

test('a log that the cleaner fails on is forgotten when it is deleted', async () => {
  const { machine, manager, log } = await coldLog({ 'cleanup.policy': ['compact'] }, cleaning);
  machine.failures.set('open', 'EMFILE');
  await machine.advance(1500);
  expect(stopped(machine)).toEqual(['log cleaner river-0']);
  manager.delete(log);
  await machine.advance(1000);
  expect(stopped(machine)).toEqual([]);
});

test('the background verification is named after a failed read, and soon reads the log', async () => {
  const { machine, log } = await coldLog({});
  log.owner = { ...log.owner, hasOtherCopy: () => true };
  await readAll(machine, log); // The indexes are then in memory.
  machine.lastingFailures.set('open', 'EMFILE');
  await machine.advance(1500);
  expect(stopped(machine)).toEqual(['background verification river-0']);
  machine.lastingFailures.clear();
  const reads = machine.calls.read ?? 0;
  await machine.advance(7000);
  expect([machine.calls.read! - reads >= log.segments.length, stopped(machine)]).toEqual([true, []]);
});

test('retention that cannot delete a segment is named, and continues', async () => {
  const { machine, log } = await coldLog({ 'retention.bytes': 500 });
  const files = machine.names(RIVER_PATH).length;
  machine.lastingFailures.set('rename', 'ENOSPC').set('remove', 'ENOSPC');
  await machine.advance(35_000);
  expect(stopped(machine)).not.toEqual([]);
  machine.lastingFailures.clear();
  await machine.advance(12_000);
  expect([log.startOffset > 0, machine.names(RIVER_PATH).length < files / 2, stopped(machine)]).toEqual([
    true,
    true,
    [],
  ]);
});

test('a log that cannot be written is named, and continues', async () => {
  const { machine, log } = await coldLog({});
  machine.lastingFailures.set('open', 'EMFILE');
  appendBatches(log, machine, 1);
  await machine.advance(2000);
  expect(machine.stoppedParts.list()).toContainEqual(
    expect.objectContaining({ part: 'log writer', subject: '/data', reason: '1 log cannot be written: open failed' }),
  );
  machine.lastingFailures.clear();
  await machine.advance(8000);
  expect([log.flushedOffset, stopped(machine)]).toEqual([41, []]);
});

test('the files of a deleted replica are removed although the first attempts fail', async () => {
  const { machine, manager, log } = await coldLog({});
  machine.lastingFailures.set('remove', 'EMFILE');
  manager.delete(log);
  await machine.advance(5000);
  expect([replicaNames(machine).length, stopped(machine)]).toEqual([1, ['file removal /data']]);
  machine.lastingFailures.clear();
  await machine.advance(10_000);
  expect([replicaNames(machine), stopped(machine)]).toEqual([[], []]);
});

test('checkpoints are named while the state store has no space, also if no offset changes afterward', async () => {
  const { machine, log } = await coldLog({});
  appendBatches(log, machine, 1);
  await machine.run();
  machine.lastingFailures.set('stateFlush', 'ENOSPC');
  await machine.advance(12_000);
  expect(stopped(machine)).toEqual(['checkpoint writer ']);
  machine.lastingFailures.clear();
  await machine.advance(6000);
  expect(stopped(machine)).toEqual([]);
});

test('the journal is named after a failed write, and is used again', async () => {
  const { machine, logs, write, flushesOf } = await sharedLogs(12);
  machine.failures.set('writev', 'ENOSPC');
  await write();
  expect(stopped(machine)).toEqual(['journal /data']);
  await machine.advance(7000);
  expect(stopped(machine)).toEqual([]);
  await write();
  expect(await flushesOf(write)).toBeLessThan(4);
  expect(new Set(flushedOffsets(logs))).toEqual(new Set([4]));
});
