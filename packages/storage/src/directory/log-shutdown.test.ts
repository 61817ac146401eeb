import { type BrokerEpoch, instantAfter, type TopicId } from '@moldau/core';
import { expect, test } from 'vitest';
import { FakeMachine } from '../testing/fake-machine.ts';
import { idempotent } from '../testing/sample-batches.ts';
import { appendBatches, createRiver, inEpoch, RIVER, readAll } from '../testing/sample-log.ts';

const brokerEpoch = 17 as BrokerEpoch;
const hasSnapshot = (machine: FakeMachine, partition: number) =>
  machine.names(`/data/river-${partition}`).some((name) => name.endsWith('.snapshot'));

/** Each log has one batch more than the previous one. */
async function written(count: number) {
  const machine = new FakeMachine({ 'index.interval.bytes': 100 });
  const manager = await machine.open();
  for (let partition = 0; partition < count; partition++) {
    const log = manager.create({ ...RIVER, partition, settings: machine.settings });
    appendBatches(log, machine, partition + 1);
  }
  await machine.run();
  for (const log of manager.logs()) log.setHighWatermark(log.endOffset);
  return { machine, manager };
}

test('the shutdown is clean before any index or snapshot is saved', async () => {
  const { machine, manager } = await written(20);
  machine.held.add('replaceFile');
  void manager.close({ brokerEpoch });
  await machine.run();
  machine.crash(() => 'lost');
  machine.held.clear();
  expect(machine.names('/data').filter((name) => name.endsWith('.journal'))).toEqual([]);
  const reopened = await machine.open();
  expect(reopened.cleanShutdownEpoch).toBe(brokerEpoch);
  for (const log of reopened.logs()) expect(await readAll(machine, log)).toHaveLength(log.partition + 1);
  expect([[...reopened.logs()].length, machine.warnings]).toEqual([20, []]);
});

test('when time runs out, the logs that the next start would scan the most are saved', async () => {
  const { machine, manager } = await written(20);
  machine.held.add('replaceFile');
  const closed = manager.close({ brokerEpoch });
  await machine.advance(10_000);
  machine.held.clear();
  machine.release('replaceFile');
  await machine.run(closed);
  const unsaved = [...manager.logs()].filter(({ partition }) => !hasSnapshot(machine, partition));
  expect(unsaved.map(({ partition }) => partition)).toEqual([0, 1, 2, 3]);
});

test('a start with stale indexes and snapshots knows the later producers and epochs', async () => {
  const { machine, manager } = await written(1);
  await machine.run(manager.close({ brokerEpoch }));
  const second = await machine.open();
  const log = createRiver(second, machine);
  for (let sequence = 0; sequence < 9; sequence++)
    log.appendAsLeader(idempotent(5, sequence, 1), inEpoch(7), machine.clock.wall());
  await machine.run();
  log.setHighWatermark(log.endOffset);
  const replaced = machine.calls.replaceFile;
  await machine.run(second.close({ brokerEpoch, stoppingSince: instantAfter(machine.clock.now(), -10_000) }));
  expect(machine.calls.replaceFile).toBe(replaced);
  machine.crash(() => 'lost');
  const recovered = createRiver(await machine.open(), machine);
  expect(recovered).toMatchObject({ endOffset: log.endOffset, highWatermark: log.endOffset, lastEpoch: 7 });
  expect(recovered.producers.check(idempotent(5, 8, 1), 0)).toMatchObject({ lastOffset: log.endOffset - 1 });
  expect(machine.warnings).toEqual([]);
});

test('a replica that waits for a stalled deletion does not hold up a clean shutdown', async () => {
  const { machine, manager } = await written(1);
  machine.held.add('rename');
  manager.delete(createRiver(manager, machine));
  const topicId = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
  const recreated = manager.create({ ...RIVER, topicId, settings: machine.settings });
  appendBatches(recreated, machine, 1);
  const closed = manager.close({ brokerEpoch });
  await machine.advance(3000);
  await machine.run(closed);
  expect(recreated.writtenOffset).toBe(0);
  machine.crash(() => 'lost');
  machine.held.clear();
  const reopened = await machine.open();
  expect(reopened).toMatchObject({ cleanShutdownEpoch: brokerEpoch, lost: [] });
  expect([...reopened.logs()]).toMatchObject([{ topicId, endOffset: 0 }]);
});

test("the metadata log's flush waits for no other log's", async () => {
  const machine = new FakeMachine();
  const manager = await machine.open({ journal: false, flushesMax: 2 });
  const create = (partition: number) => manager.create({ ...RIVER, partition, settings: machine.settings });
  const [metadata, others] = [create(0), [1, 2, 3].map(create)];
  manager.reserveSpaceFor(metadata);
  machine.held.add('fdatasync');
  for (const log of others) appendBatches(log, machine, 1);
  await machine.run();
  machine.held.clear();
  appendBatches(metadata, machine, 1);
  await machine.run();
  expect([metadata, ...others].map(({ flushedOffset }) => flushedOffset > 0)).toEqual([true, false, false, false]);
});
