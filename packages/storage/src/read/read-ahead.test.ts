import { isRegion, type Offset } from '@moldau/core';
import { expect, test } from 'vitest';
import { FakeMachine } from '../testing/fake-machine.ts';
import { batchOf } from '../testing/sample-batches.ts';
import { appendBatches, at, createRiver, load, RIVER, RIVER_PATH } from '../testing/sample-log.ts';

const VALUE = { bytes: 10_000 };
const BATCH = batchOf(1, VALUE).length;
const BATCHES = 400;
const FETCH_BYTES = 32 * BATCH;
const OPTIONS = { regionBytesMin: 2 * BATCH };

/** A log of several segments after a restart, so that nothing of it is cached or verified. */
async function coldRiver(reportsPages = true) {
  const machine = new FakeMachine({ 'segment.bytes': 150 * BATCH });
  machine.reportsPages = reportsPages;
  const first = await machine.open(OPTIONS);
  appendBatches(createRiver(first, machine), machine, BATCHES, VALUE);
  await machine.run();
  await machine.run(first.close());
  const log = (await machine.open(OPTIONS)).get(RIVER.topicId, 0)!;
  log.setHighWatermark(log.endOffset);
  const read = (from: Offset) => log.reader.readParts(from, FETCH_BYTES, true, false);

  /** Reads like a consumer that takes a while for each response. Returns where it waited for the disk, and where it ended. */
  const consume = async () => {
    const waits: number[] = [];
    let next = at(0);
    while (next < BATCHES) {
      const result = read(next);
      if (result.kind === 'served') next = result.next;
      else if (waits.push(next) > BATCHES || (await load(machine, log, next)) !== null) break;
      await machine.run();
    }
    return { waits, next };
  };
  return { machine, log, read, consume };
}

test('a consumer that catches up waits only for its first read, also across segments', async () => {
  const { consume } = await coldRiver();
  expect(await consume()).toEqual({ waits: [0], next: BATCHES });
});

test('batches that are read ahead stay out of the batch cache', async () => {
  const { log, consume } = await coldRiver();
  await consume();
  expect(log.reader.read(at(BATCHES / 2), log.endOffset, FETCH_BYTES, true).kind).toBe('cold');
});

test('a load waits for the read-ahead of its batches, instead of reading them again', async () => {
  const { machine, log, read } = await coldRiver();
  await machine.run(new Promise((done) => log.reader.load(at(0), FETCH_BYTES, done)));
  const reads = machine.calls.read!;
  expect(read(at(0))).toMatchObject({ next: 32 });
  expect(read(at(32)).kind).toBe('cold');
  expect([await load(machine, log, at(32)), machine.calls.read]).toEqual([null, reads + 1]);
  const second = read(at(32));
  expect(second.kind === 'served' && second.batches.every(isRegion)).toBe(true);
});

test('a corrupt batch is not served after a read-ahead has met it', async () => {
  const { machine, consume } = await coldRiver();
  machine.file(`${RIVER_PATH}/00000000000000000000.log`)[100 * BATCH + 500]! ^= 1;
  const { next } = await consume();
  expect(next).toBeGreaterThan(100 - 2 * 32);
  expect(next).toBeLessThanOrEqual(100);
});

test('without sendfile nothing is read ahead, because it would be read again', async () => {
  const { machine, log, read } = await coldRiver(false);
  await machine.run(new Promise((done) => log.reader.load(at(0), FETCH_BYTES, done)));
  const reads = machine.calls.read;
  read(at(0));
  await machine.run();
  expect(machine.calls.read).toBe(reads);
});
