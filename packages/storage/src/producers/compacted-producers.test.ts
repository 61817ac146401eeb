import { Errors, type ProducerId, type Timestamp } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import type { Log } from '../log/log.ts';
import { FakeMachine } from '../testing/fake-machine.ts';
import { batchOf, idempotent } from '../testing/sample-batches.ts';
import { at, createRiver, inEpoch, reopened } from '../testing/sample-log.ts';

const DAY = 86_400_000;
const { NONE, OUT_OF_ORDER_SEQUENCE_NUMBER, INVALID_PRODUCER_EPOCH } = Errors;

/** A replica that has copied sequence 10 of producer 7 in epoch 1, and then a batch of another client at `nextOffset`. */
async function copied(nextOffset: number) {
  const machine = new FakeMachine({ 'cleanup.policy': ['compact'] });
  const manager = await machine.open();
  const log = createRiver(manager, machine);
  const producer = { producerId: 7 as ProducerId, producerEpoch: 1, baseSequence: 10 };
  const copy = (batch: Buffer) => expect(log.appendAsFollower(batch).error).toBe(NONE);
  copy(batchOf(1, { ...producer, baseOffset: at(0), leaderEpoch: inEpoch(1) }));
  if (nextOffset > 1) log.expectGaps(at(nextOffset), at(0));
  copy(batchOf(1, { baseOffset: at(nextOffset), leaderEpoch: inEpoch(1) }));
  await machine.run();
  const send = (to: Log, afterMs: number, sequence: number, epoch = 1) =>
    to.appendAsLeader(idempotent(7, sequence, 1, epoch), inEpoch(2), (machine.clock.wall() + afterMs) as Timestamp);
  return { machine, manager, log, send };
}

describe('a producer whose last batches compaction may have removed (I3)', () => {
  test.each([
    [12, 1],
    [2 ** 31 - 2 ** 28, 1],
    [3, 2],
  ])('continues with sequence %i in epoch %i if it may have expired', async (sequence, epoch) => {
    const { log, send } = await copied(5);
    expect(send(log, 2 * DAY, sequence, epoch)).toMatchObject({ error: NONE, duplicate: false });
    expect(send(log, 2 * DAY, sequence + 2, epoch).error).toBe(OUT_OF_ORDER_SEQUENCE_NUMBER);
  });

  test('continues after a restart too', async () => {
    const { machine, manager, send } = await copied(5);
    await machine.run(manager.close());
    expect(send(reopened(await machine.open(), machine), 2 * DAY, 12).error).toBe(NONE);
  });

  test('neither repeats a batch nor returns to an older epoch (I1)', async () => {
    const { log, send } = await copied(5);
    expect(send(log, 2 * DAY, 10)).toMatchObject({ error: NONE, duplicate: true, baseOffset: 0 });
    expect(send(log, 2 * DAY, 9).error).toBe(OUT_OF_ORDER_SEQUENCE_NUMBER);
    expect(send(log, 2 * DAY, 12, 0).error).toBe(INVALID_PRODUCER_EPOCH);
  });

  test('skips no sequence if it cannot have expired, or if the replica has seen every batch (I2)', async () => {
    const [recent, whole] = [await copied(5), await copied(1)];
    expect(recent.send(recent.log, DAY / 2, 12).error).toBe(OUT_OF_ORDER_SEQUENCE_NUMBER);
    expect(whole.send(whole.log, 2 * DAY, 12).error).toBe(OUT_OF_ORDER_SEQUENCE_NUMBER);
  });

  test('leaves it to the broker to keep a later batch from overtaking a rejected one', async () => {
    const checked = ({ log }: { log: Log }) =>
      [10, 11, 12].map((sequence) => log.producers.checksSequence(idempotent(7, sequence, 1, 1)));
    expect(checked(await copied(5))).toEqual([true, true, false]);
    expect(checked(await copied(1))).toEqual([true, true, true]);
  });
});
