import type { FileHandle, IoError } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import { Scheduler } from '../kernel/scheduler.ts';
import { SeededRandom } from '../kernel/seeded-random.ts';
import { SimulatedDisk } from './simulated-disk.ts';
import { SimulatedState } from './simulated-state.ts';

/** Creates a machine whose `run` executes async work in a new process and then ends that process. */
function machine(seed: number) {
  const scheduler = new Scheduler();
  const disk = new SimulatedDisk(scheduler, new SeededRandom(seed));
  const run = async <Result>(work: (files: ReturnType<SimulatedDisk['mount']>) => Promise<Result>): Promise<Result> => {
    let outcome: { result: Result } | undefined;
    const incarnation = scheduler.begin('node');
    scheduler.at(scheduler.now, incarnation, 'begin', () => {
      void work(disk.mount(incarnation)).then((result) => {
        outcome = { result };
      });
    });
    await scheduler.runUntil(scheduler.now + 60_000, () => outcome !== undefined);
    incarnation.alive = false;
    if (outcome === undefined) throw new Error('the work did not finish');
    return outcome.result;
  };
  return { scheduler, disk, run };
}

const write = (file: FileHandle, text: string, position: number) =>
  new Promise<IoError | null>((resolve) => file.writev([Buffer.from(text)], position, resolve));
const flush = (file: FileHandle) => new Promise<IoError | null>((resolve) => file.fdatasync(resolve));

describe('a power cut', () => {
  test('keeps everything flushed and, over many seeds, loses, keeps and tears the rest', async () => {
    const survivors = new Set<string>();
    for (let seed = 0; seed < 60; seed++) {
      const { disk, run } = machine(seed);
      await run(async (files) => {
        await files.makeDirectory('/data');
        const file = await files.open('/data/log', 'write');
        await write(file, 'a'.repeat(700), 0);
        await flush(file);
        await files.syncDirectory('/data');
        await write(file, 'b'.repeat(700), 700);
        await write(file, 'c'.repeat(700), 1400);
      });
      disk.losePower();
      const contents = (await run((files) => files.readFile('/data/log')))?.toString('latin1') ?? '';
      expect(contents.slice(0, 700)).toBe('a'.repeat(700));
      survivors.add(
        contents
          .slice(700)
          .replace(/(.)\1*/gs, '$1')
          .replaceAll('\0', '-'),
      );
    }
    for (const outcome of ['', 'b', 'bc', '-c']) expect(survivors).toContain(outcome);
    expect(survivors.size).toBeGreaterThan(4);
  });

  test('may undo a new directory entry unless its directory was flushed', async () => {
    const seen = new Set<boolean>();
    for (let seed = 0; seed < 20; seed++) {
      const { disk, run } = machine(seed);
      await run(async (files) => {
        await files.makeDirectory('/data');
        await files.open('/data/flushed', 'write');
        await files.syncDirectory('/data');
        await flush(await files.open('/data/late', 'write'));
      });
      disk.losePower();
      const names = await run((files) => files.list('/data'));
      expect(names).toContain('flushed');
      seen.add(names?.includes('late') ?? false);
    }
    expect(seen).toEqual(new Set([true, false]));
  });

  test('leaves either the complete old or the complete new version of a replaced file', async () => {
    for (let seed = 0; seed < 20; seed++) {
      const { disk, run, scheduler } = machine(seed);
      await run((files) => files.replaceFile('/facts', Buffer.from('old')));
      const incarnation = scheduler.begin('node');
      void disk.mount(incarnation).replaceFile('/facts', Buffer.from('new'));
      incarnation.alive = false;
      disk.losePower();
      expect(['old', 'new']).toContain((await run((files) => files.readFile('/facts')))?.toString());
    }
  });

  test('loses the writes of a failed fdatasync, even if the next one succeeds', async () => {
    const { disk, run } = machine(3);
    await run(async (files) => {
      const file = await files.open('/log', 'write');
      await files.syncDirectory('/');
      await write(file, 'lost', 0);
      disk.failNext('fdatasync', 'EIO');
      expect(await flush(file)).toMatchObject({ code: 'EIO' });
      await write(file, 'kept', 4);
      expect(await flush(file)).toBeNull();
    });
    disk.losePower();
    expect((await run((files) => files.readFile('/log')))?.toString()).toBe('\0\0\0\0kept');
  });
});

test('data that is rewritten after a failed fdatasync is durable after the next one', async () => {
  const { disk, run } = machine(3);
  await run(async (files) => {
    const file = await files.open('/log', 'write');
    await files.syncDirectory('/');
    await write(file, 'abcdef', 0);
    disk.failNext('fdatasync', 'EIO');
    await flush(file);
    await write(file, 'abc', 0);
    await flush(file);
    await write(file, 'ef', 4);
    await flush(file);
  });
  disk.losePower();
  expect((await run((files) => files.readFile('/log')))?.toString()).toBe('abc\0ef');
});

describe('a crash of the process alone', () => {
  test('keeps what was written, flushed or not', async () => {
    const { disk, run } = machine(1);
    await run(async (files) => write(await files.open('/log', 'write'), 'written', 0));
    disk.processDied();
    expect((await run((files) => files.readFile('/log')))?.toString()).toBe('written');
  });
});

test('a full disk writes what fits and fails with ENOSPC', async () => {
  const { disk, run } = machine(1);
  disk.capacity = 6;
  await run(async (files) => {
    expect(await write(await files.open('/log', 'write'), 'too much', 0)).toMatchObject({ code: 'ENOSPC' });
  });
  expect((await run((files) => files.readFile('/log')))?.toString()).toBe('too mu');
});

test('the state store loses a suffix of transactions after the last flush, never a part of one', async () => {
  const seen = new Set<string>();
  for (let seed = 0; seed < 30; seed++) {
    const scheduler = new Scheduler();
    const state = new SimulatedState(scheduler, new SeededRandom(seed));
    const store = state.mount(scheduler.begin('node'));
    const transaction = (value: number) => [['a', value] as const, ['b', { value }] as const];
    let flushed = false;
    store.write(transaction(1), () => {
      flushed = true;
    });
    await scheduler.runUntil(1000, () => flushed);
    store.write(transaction(2));
    store.write(transaction(3));
    state.crash();
    expect(store.get('b')).toEqual({ value: store.get('a') });
    seen.add(String(store.get('a')));
  }
  expect([...seen].sort()).toEqual(['1', '2', '3']);
});
