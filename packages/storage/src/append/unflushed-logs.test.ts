import { expect, test } from 'vitest';
import { FakeMachine } from '../testing/fake-machine.ts';
import { appendBatches, RIVER } from '../testing/sample-log.ts';

/** Writes once to each of ten logs with `log.durability=page-cache`. */
async function written(unflushedLogsMax: number) {
  const machine = new FakeMachine({ 'log.durability': 'page-cache' });
  const manager = await machine.open({ unflushedLogsMax, idleFilesMax: 1 });
  const write = async (partition: number) => {
    appendBatches(manager.create({ ...RIVER, partition, settings: machine.settings }), machine, 1);
    await machine.run();
  };
  for (let partition = 0; partition < 10; partition++) await write(partition);
  const holdingFiles = () => [...manager.logs()].filter(({ segments }) => segments[0]?.unflushed !== undefined);
  return { machine, write, holdingFiles: () => holdingFiles().map(({ partition }) => partition) };
}

test('beyond their share of the descriptors, the logs that have waited the longest are flushed', async () => {
  const { write, holdingFiles } = await written(3);
  expect(holdingFiles()).toEqual([7, 8, 9]);
  await write(0);
  expect(holdingFiles()).toEqual([0, 8, 9]);
});

test('a lack of descriptors flushes all logs that hold one', async () => {
  const { machine, write, holdingFiles } = await written(100);
  expect(holdingFiles()).toHaveLength(10);
  machine.failures.set('open', 'EMFILE');
  await write(10);
  await machine.advance(1000);
  expect(holdingFiles()).toEqual([10]);
});
