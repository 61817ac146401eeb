import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SeededRandom } from '@moldau/test-kit';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { openStateDirectory } from '../io/lmdb-state-directory.ts';
import { type Binary, toBinary } from './binary.ts';
import { MemoryStateDirectory } from './memory-state-directory.ts';
import type { Entry, KeyTimer, StateDirectory, StateFile } from './state-file.ts';

const STORES = ['a', 'ab', 's'.repeat(249)];
const ODD_KEYS = [0, 1, 2, 511, 512, 513, 1978, 1979, 9000].flatMap((length) =>
  [0, 255].map((byte) => toBinary(Buffer.alloc(length, byte))),
);

function randomChange(random: SeededRandom): [Binary, Entry | null] {
  const key = random.oneIn(4) ? ODD_KEYS[random.integer(ODD_KEYS.length)]! : toBinary(random.bytes(1));
  const value = toBinary(random.bytes(random.integer(20))).repeat(random.oneIn(50) ? 9000 : 1) as Binary;
  const times = [undefined, undefined, 0, random.integer(5), random.integer(2 ** 41), Number.MAX_SAFE_INTEGER];
  return [key, random.oneIn(4) ? null : { value, timerAt: times[random.integer(times.length)] }];
}

function allTimers(file: StateFile, store: string, limit: number): KeyTimer[] {
  const timers: KeyTimer[] = [];
  for (;;) {
    const page = file.timers(store, timers.at(-1), limit);
    timers.push(...page);
    if (page.length !== limit) return timers;
  }
}

function expectStore(file: StateFile, store: string, model: ReadonlyMap<Binary, Entry | null>, limit: number): void {
  const sorted = (pairs: (readonly [Binary, unknown])[]) => pairs.toSorted(([a], [b]) => (a < b ? -1 : 1));
  expect(Array.from(model.keys(), (key) => file.get(store, key) ?? null)).toEqual([...model.values()]);
  expect(sorted([...file.entries(store)])).toEqual(sorted([...model].filter(([, entry]) => entry !== null)));
  const timers = allTimers(file, store, limit);
  const wanted = [...model].flatMap(([key, entry]) =>
    entry?.timerAt === undefined ? [] : [[key, entry.timerAt] as const],
  );
  expect(sorted(timers.map(({ key, at }) => [key, at]))).toEqual(sorted(wanted));
  expect(timers.map(({ at }) => at)).toEqual(wanted.map(([, at]) => at).sort((a, b) => a - b));
}

function numbered(count: number): Map<Binary, Entry | null> {
  return new Map(
    Array.from({ length: count }, (_, n) => [toBinary(`${n}`), { value: toBinary('v'), timerAt: (n * 37) % 1000 }]),
  );
}

describe.each(['memory', 'LMDB'])('state in %s', (kind) => {
  let path: string;
  let directory: StateDirectory;
  let file: StateFile;
  beforeEach(async () => {
    path = mkdtempSync(join(tmpdir(), 'moldau-state-'));
    directory = kind === 'LMDB' ? await openStateDirectory(path, 'app') : new MemoryStateDirectory();
    file = await directory.open('0');
  });
  afterEach(async () => {
    await directory.close();
    rmSync(path, { recursive: true });
  });

  async function restart(): Promise<void> {
    await directory.close();
    if (kind === 'LMDB') directory = await openStateDirectory(path, 'app');
    file = await directory.open('0');
  }

  test('random writes and restarts leave what a map holds', async () => {
    const random = new SeededRandom(1);
    const model = new Map(STORES.map((store) => [store, new Map<Binary, Entry | null>()]));
    for (let step = 0; step < 30; step++) {
      const some = () => new Map(Array.from({ length: random.integer(60) }, () => randomChange(random)));
      const changes = new Map(STORES.filter(() => random.oneIn(2)).map((store) => [store, some()]));
      await file.write(changes, `€${step}`);
      for (const [store, changed] of changes) for (const [key, entry] of changed) model.get(store)!.set(key, entry);
      const clears = step === 10;
      if (clears) await file.clear();
      if (clears) for (const entries of model.values()) entries.clear();
      if (random.oneIn(3)) await restart();
      expect(file.checkpoint).toBe(clears ? undefined : `€${step}`);
      for (const [store, entries] of model) expectStore(file, store, entries, 1 + random.integer(20));
    }
  });

  test('an iteration continues across a write that deletes most timers', async () => {
    const model = numbered(2500);
    await file.write(new Map([['a', model]]), '1');
    for (const [key, entry] of model) if (entry!.timerAt! < 800) model.set(key, null);
    const seen: Binary[] = [];
    for (const [key] of file.entries('a')) if (seen.push(key) === 10) await file.write(new Map([['a', model]]), '2');
    expect(seen.filter((key) => model.get(key))).toHaveLength(model.values().filter(Boolean).toArray().length);
    expectStore(file, 'a', model, 300);
  });

  test('close waits for a write, and later calls throw', async () => {
    void file.write(new Map([['a', numbered(3)]]), '1');
    await file.close();
    expect(() => file.get('a', toBinary('1'))).toThrow('closed');
    await expect(file.write(new Map(), '2')).rejects.toThrow('closed');
    await restart();
    expectStore(file, 'a', numbered(3), 2);
  });

  test('a second open takes the file over', async () => {
    await file.write(new Map(), '1');
    expect((await directory.open('0')).checkpoint).toBe('1');
    await expect(file.clear()).rejects.toThrow('closed');
  });

  test('only files that have been closed for long enough are removed', async () => {
    const name = '../'.repeat(100);
    await file.write(new Map(), 'open');
    await (await directory.open(name)).write(new Map(), 'unused');
    for (const forMs of [3_600_000, 0]) {
      await restart();
      await directory.removeUnused(forMs);
      expect((await directory.open(name)).checkpoint).toBe(forMs === 0 ? undefined : 'unused');
    }
    await restart();
    expect(file.checkpoint).toBe('open');
  });
});
