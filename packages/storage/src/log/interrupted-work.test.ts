// Work on a log's files that an error or another checkpoint interrupts must leave a directory that opens whole.
import { defaultConfiguration } from '@moldau/core';
import { encodeBatch } from '@moldau/records';
import { expect, test } from 'vitest';
import type { LogManager } from '../directory/log-manager.ts';
import { FakeMachine } from '../testing/fake-machine.ts';
import { appendBatches, at, createRiver, inEpoch, RIVER, RIVER_PATH, readAll } from '../testing/sample-log.ts';

/** The start and end offset of the log, after all of it has been read. */
async function rangeOf(machine: FakeMachine, manager: LogManager): Promise<number[]> {
  expect(manager.lost).toEqual([]);
  const log = manager.get(RIVER.topicId, 0)!;
  await readAll(machine, log);
  return [log.startOffset, log.endOffset];
}

test('a periodic checkpoint during the swap of a compacted segment does not lose the log in a crash', async () => {
  const cleaner = defaultConfiguration({ 'log.cleaner.backoff.ms': 0 });
  let swapsInterrupted = 0;
  for (let steps = 0; steps < 120; steps += 3) {
    const machine = new FakeMachine({ 'cleanup.policy': ['compact'], 'segment.bytes': 400 });
    const manager = await machine.open({ cleanerSetting: (name) => cleaner[name] });
    const log = createRiver(manager, machine);
    for (let i = 0; i < 12; i++) {
      const records = [{ timestamp: machine.clock.wall(), key: Buffer.from('key'), value: Buffer.alloc(50, i) }];
      log.appendAsLeader(encodeBatch({ records }), inEpoch(1), machine.clock.wall());
    }
    await machine.run();
    log.setHighWatermark(at(12));
    log.allHave = at(12);
    machine.callsLeft = steps;
    await machine.advance(1500);
    if (machine.names(RIVER_PATH).some((name) => name.endsWith('.log.swap'))) swapsInterrupted++;
    manager.checkpointLogs([log]);
    machine.crash(() => 'kept');
    expect(await rangeOf(machine, await machine.open())).toEqual([0, 12]);
  }
  expect(swapsInterrupted).toBeGreaterThan(1);
});

test('a truncation that overlaps a deletion does not bring the replica back in a crash', async () => {
  for (let steps = 0; steps < 25; steps++) {
    const machine = new FakeMachine();
    const manager = await machine.open();
    const log = createRiver(manager, machine);
    appendBatches(log, machine, 5);
    await machine.run();
    manager.delete(log);
    log.truncateTo(at(2));
    await machine.steps(steps);
    machine.crash(() => 'kept');
    const reopened = await machine.open();
    expect([reopened.lost, [...reopened.logs()].length]).toEqual([[], 0]);
  }
});

test.each(['segment.bytes is raised', 'the log is reset'])(
  'a failed roll leaves no file behind if %s',
  async (what) => {
    const machine = new FakeMachine({ 'segment.bytes': 1000 });
    const manager = await machine.open();
    const log = createRiver(manager, machine);
    appendBatches(log, machine, 1, { bytes: 600 });
    await machine.run();
    machine.failures.set('syncDirectory', 'EMFILE');
    appendBatches(log, machine, 3, { bytes: 600 });
    await machine.run();
    if (what === 'the log is reset') log.resetTo(at(0));
    else log.configure({ ...machine.settings, 'segment.bytes': 100_000 });
    await machine.advance(2000);
    expect(machine.names(RIVER_PATH)).not.toContain('00000000000000000001.log');
    await machine.run(manager.close());
    expect(await rangeOf(machine, await machine.open())).toEqual([0, what === 'the log is reset' ? 0 : 4]);
  },
);

test('a replica whose first write met a full disk keeps its records after a restart', async () => {
  const machine = new FakeMachine();
  const manager = await machine.open();
  const log = createRiver(manager, machine);
  machine.failures.set('stateFlush', 'ENOSPC');
  appendBatches(log, machine, 3);
  await machine.advance(2000);
  expect(log.flushedOffset).toBe(3);
  await machine.run(manager.close());
  expect(await rangeOf(machine, await machine.open())).toEqual([0, 3]);
});

test.each([
  ['EIO', 'EIO'],
  ['ENOSPC', undefined],
])('after a periodic checkpoint fails with %s, the failure of the directory is %s', async (code, failure) => {
  const machine = new FakeMachine();
  const manager = await machine.open();
  appendBatches(createRiver(manager, machine), machine, 1);
  await machine.run();
  machine.failures.set('stateFlush', code);
  await machine.advance(6000);
  expect([machine.failures.size, manager.failure?.code]).toEqual([0, failure]);
});
