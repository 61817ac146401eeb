import { Errors } from '@moldau/core';
import { expect, test } from 'vitest';
import type { LogManager } from '../directory/log-manager.ts';
import type { Log } from '../log/log.ts';
import { FakeMachine } from '../testing/fake-machine.ts';
import { idempotent } from '../testing/sample-batches.ts';
import { appendBatches, at, createRiver, inEpoch, RIVER, RIVER_PATH } from '../testing/sample-log.ts';

const river = (manager: LogManager) => manager.get(RIVER.topicId, 0)!;
const files = (machine: FakeMachine, ending: string) =>
  machine.names(RIVER_PATH).filter((name) => name.endsWith(`.${ending}`));

function send(log: Log, machine: FakeMachine, sequence: number) {
  const { error, baseOffset, duplicate } = log.appendAsLeader(
    idempotent(7, sequence),
    inEpoch(1),
    machine.clock.wall(),
  );
  return error === Errors.NONE ? [baseOffset, duplicate] : error;
}

/** A cleanly shut down log, in small segments, whose producer started at sequence 30. */
async function stopped(): Promise<FakeMachine> {
  const machine = new FakeMachine({ 'segment.bytes': 300, 'index.interval.bytes': 100 });
  const manager = await machine.open();
  const log = createRiver(manager, machine);
  for (let sequence = 30; sequence < 38; sequence++) {
    send(log, machine, sequence);
    appendBatches(log, machine, 1);
  }
  await machine.run();
  log.setHighWatermark(log.endOffset);
  await machine.run(manager.close());
  return machine;
}

test.each([
  ['as it was left', () => {}, 0],
  // Kafka and older versions of Moldau do not write this file.
  ['without the file of recent batches', (path: string, machine: FakeMachine) => machine.replace(path, undefined), 0],
  [
    'with a damaged one',
    (path: string, machine: FakeMachine) => machine.replace(path, machine.file(path).subarray(1)),
    1,
  ],
])('after a restart a duplicate batch is detected: %s (I4)', async (_, change, warnings) => {
  const machine = await stopped();
  for (const name of files(machine, 'producers')) change(`${RIVER_PATH}/${name}`, machine);
  const manager = await machine.open();
  const log = river(manager);
  expect(send(log, machine, 38)).toEqual([16, false]);
  for (const sequence of [34, 35, 36, 37]) expect(send(log, machine, sequence)).toEqual([2 * (sequence - 30), true]);
  for (const sequence of [10, 29, 40]) expect(send(log, machine, sequence)).toBe(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
  expect(machine.warnings).toHaveLength(warnings);
  await machine.run(manager.close());
  const newest = files(machine, 'snapshot').at(-1)!;
  expect(files(machine, 'producers')).toEqual([newest.replace('snapshot', 'producers')]);
});

test('a truncation removes the file of recent batches together with its snapshot', async () => {
  const machine = await stopped();
  const log = river(await machine.open());
  log.truncateTo(at(1));
  await machine.run();
  expect([files(machine, 'snapshot'), files(machine, 'producers')]).toEqual([['00000000000000000000.snapshot'], []]);
  expect(send(log, machine, 31)).toEqual([1, false]);
});

test('a log without idempotent producers has no such file', async () => {
  const machine = new FakeMachine();
  const manager = await machine.open();
  appendBatches(createRiver(manager, machine), machine, 3);
  await machine.run(manager.close());
  expect([files(machine, 'snapshot').length, files(machine, 'producers').length]).toEqual([1, 0]);
});

test('producer state outlives its records, even if a crash lowers the high watermark', async () => {
  const machine = new FakeMachine({ 'segment.bytes': 300, 'file.delete.delay.ms': 0 });
  const eager = { snapshotIntervalBytes: 1 };
  let log = createRiver(await machine.open(eager), machine);
  const write = async (batches: number) => {
    for (let i = 0; i < batches; i++) {
      appendBatches(log, machine, 1);
      await machine.run();
    }
  };
  send(log, machine, 0);
  await write(3);
  log.setHighWatermark(log.endOffset);
  await write(1);
  machine.crash(() => 'kept');

  log = river(await machine.open(eager));
  expect(log.highWatermark).toBe(0);
  await write(2);
  log.setHighWatermark(at(4));
  await write(1);
  log.raiseStartOffset(at(4));
  await machine.run();
  machine.crash(() => 'kept');
  expect(send(river(await machine.open()), machine, 0)).toEqual([0, true]);
});
