import { expect, test } from 'vitest';
import { FakeMachine } from '../testing/fake-machine.ts';
import { idempotent } from '../testing/sample-batches.ts';
import { inEpoch, RIVER } from '../testing/sample-log.ts';

test('with log.durability=page-cache, the logs that remember the most batches are flushed and forget them', async () => {
  const machine = new FakeMachine({ 'log.durability': 'page-cache' });
  const manager = await machine.open({ unflushedBatchesMax: 100 });
  const logs = [0, 1].map((partition) => manager.create({ ...RIVER, partition, settings: machine.settings }));
  const write = async (counts: number[]) => {
    for (const [i, log] of logs.entries())
      for (let n = 0; n < counts[i]!; n++)
        log.appendAsLeader(idempotent(7, log.endOffset, 1), inEpoch(1), machine.clock.wall());
    await machine.run();
    for (const log of logs) log.setHighWatermark(log.endOffset);
    await machine.advance(1000);
    return logs.map((log) => [log.flushedOffset, log.producers.referencedOffsets().size]);
  };
  expect(await write([80, 10])).toEqual([
    [0, 80],
    [0, 10],
  ]);
  expect(await write([20, 0])).toEqual([
    [100, 5],
    [0, 10],
  ]);
  expect(await write([20, 0])).toEqual([
    [100, 25],
    [0, 10],
  ]);
});
