// These tests append batches from a frame pool that overwrites every released frame.
import { FramePool } from '@moldau/core';
import { expect, test, vi } from 'vitest';
import { BatchCache, LogCache } from '../read/batch-cache.ts';
import { FakeMachine } from '../testing/fake-machine.ts';
import { batchOf } from '../testing/sample-batches.ts';
import { at, createRiver, inEpoch, readAll } from '../testing/sample-log.ts';
import type { Log } from './log.ts';

const FRAME_BYTES = 4096;

function poolOf(machine: FakeMachine) {
  return new FramePool({ ...machine.ports(), frameBytesMin: FRAME_BYTES, poisons: true });
}

/** Creates a log whose cache can hold one frame. */
async function riverInFrames() {
  const machine = new FakeMachine();
  const frames = poolOf(machine);
  const manager = await machine.open({ frames, cacheBytesMax: 1.5 * FRAME_BYTES });
  const log = createRiver(manager, machine);
  /** Acts like a Produce request: it appends one batch to each log, then releases the frame. */
  const produce = (logs: readonly Log[] = [log], epoch = 1) => {
    const { bytes, finish, release } = frames.take(FRAME_BYTES)!;
    finish();
    for (const [slot, each] of logs.entries()) {
      const fields = bytes.subarray(slot * 1500);
      const batch = fields.subarray(0, batchOf(1, { bytes: 1200 }).copy(fields));
      expect(each.appendAsLeader(batch, inEpoch(epoch), machine.clock.wall()).error).toBe(0);
    }
    release();
    const memory = Buffer.from(bytes);
    return { isBack: () => !bytes.equals(memory) };
  };
  const produceWritten = async () => {
    const frame = produce();
    await machine.run();
    return frame;
  };
  return { machine, manager, frames, log, produce, produceWritten };
}

test('a frame is released only when its batch is written and evicted', async () => {
  const { machine, log, produce, produceWritten } = await riverInFrames();
  const frames = [produce(), produce(), produce()];
  await machine.run();
  expect(frames.map(({ isBack }) => isBack())).toEqual([false, false, false]);
  await produceWritten();
  expect(frames.map(({ isBack }) => isBack())).toEqual([true, true, true]);
  expect(await readAll(machine, log)).toHaveLength(4);
});

test('a frame with batches of two logs waits for both', async () => {
  const { machine, manager, log, produce, produceWritten } = await riverInFrames();
  const other = manager.create({ ...log, partition: 1, settings: machine.settings });
  const frame = produce([log, other]);
  await machine.run();
  const read = other.reader.read(at(0), at(1), 10_000, true);
  await produceWritten();
  expect([log.reader.read(at(0), at(1), 1, true).kind, frame.isBack()]).toEqual(['cold', false]);
  for (const hold of (read.kind === 'served' && read.holds) || []) hold.release();
  expect(frame.isBack()).toBe(true);
});

test('a reader that releases nothing keeps what it has read', async () => {
  const { log, produceWritten } = await riverInFrames();
  const frame = await produceWritten();
  expect(log.reader.read(at(0), at(1), 10_000, true).kind).toBe('served');
  for (let more = 0; more < 3; more++) await produceWritten();
  expect([log.reader.read(at(0), at(1), 1, true).kind, frame.isBack()]).toEqual(['cold', false]);
});

test('a truncated frame is not released, because a write may be in progress', async () => {
  const { machine, log, produce, produceWritten } = await riverInFrames();
  await produceWritten();
  const frame = produce();
  log.truncateTo(at(1));
  for (let more = 0; more < 3; more++) await produceWritten();
  expect(frame.isBack()).toBe(false);
  expect(await readAll(machine, log)).toHaveLength(4);
});

test('a disk read uses a frame, which is released unless a reader holds it', async () => {
  const { machine, manager, frames, log, produce, produceWritten } = await riverInFrames();
  for (let count = 0; count < 6; count++) await produceWritten();
  const other = manager.create({ ...log, partition: 1, settings: machine.settings });
  const displace = async () => {
    produce([other]);
    await machine.run();
  };
  await displace();
  const take = vi.spyOn(frames, 'take');
  const loadAndDisplace = async (isRead: boolean) => {
    take.mockClear();
    log.reader.load(at(0), 1, () => {});
    await machine.run();
    const { bytes } = take.mock.results[0]!.value;
    const loaded = Buffer.from(bytes);
    if (isRead) expect(log.reader.read(at(0), at(1), 10_000, true).kind).toBe('served');
    await displace();
    expect(log.reader.read(at(0), at(1), 1, true).kind).toBe('cold');
    return { isBack: !bytes.equals(loaded) };
  };
  expect([await loadAndDisplace(false), await loadAndDisplace(true)]).toEqual([{ isBack: true }, { isBack: false }]);
  expect(await readAll(machine, log)).toHaveLength(6);
});

test('the cache counts a frame once at its full size, and copies batches that are small or overfill it', () => {
  const frameBytes = 4 * FRAME_BYTES;
  const frames = poolOf(new FakeMachine());
  const cache = new BatchCache(1.5 * frameBytes, frames);
  const log = new LogCache(cache, at(0));
  const [small, medium] = [batchOf(1), batchOf(1, { bytes: 3000 })];
  let next = 0;
  const staysIn = (frame: Buffer, position: number, source = medium) => {
    const batch = frame.subarray(position, position + source.copy(frame, position));
    return log.append(at(next), at(++next), batch).bytes === batch;
  };
  const [first, second, third] = Array.from({ length: 3 }, () => frames.take(frameBytes)!.bytes);
  expect([staysIn(first!, 0), staysIn(first!, 4000), cache.bytes]).toEqual([true, true, frameBytes + 2 * 200]);
  expect([staysIn(first!, 8000, small), staysIn(second!, 0), staysIn(third!, 0)]).toEqual([false, true, false]);
  expect(cache.bytes).toBe(2 * frameBytes + small.length + medium.length + 5 * 200);
  log.clear();
  expect(cache.bytes).toBe(0);
});
