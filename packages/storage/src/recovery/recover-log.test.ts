import type { Offset } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import { checkRecovered, TestRehearsal } from '../testing/test-rehearsal.ts';

const KNOWN = Number(process.env.STORAGE_SEEDS ?? 15);
/** Seeds that have found bugs. */
const FOUND = [1893, 10548, 985655];
const known = [...FOUND, ...Array.from({ length: KNOWN }, (_, i) => i + 1)];
/** CI sets this, so that each commit runs new seeds. */
const fresh = process.env.MOLDAU_FRESH_SEED;
const seeds = fresh === undefined ? known : [...known, ...known.map((_, i) => Number(fresh) + i)];
/** The most I/O steps that one job takes. */
const STEPS = 60;
/** Plain `npm test` crashes only at every STRIDE-th step. */
const STRIDE = Number(process.env.CRASH_STRIDE ?? 1);

async function live(seed: number, mode: 'fsync' | 'page-cache'): Promise<void> {
  const rehearsal = new TestRehearsal(seed, mode);
  const { machine } = rehearsal;
  await rehearsal.start();
  for (let life = 0; life < 4; life++) {
    for (let i = machine.random(80); i > 0; i--) await rehearsal.act();
    const flushed = rehearsal.log.flushedOffset;
    await rehearsal.crash();
    await rehearsal.start();
    await checkRecovered(rehearsal, flushed);
  }
}

describe('after a crash at any moment', () => {
  test.each(['fsync', 'page-cache'] as const)(
    'a log holds a prefix with all that was flushed (%s)',
    async (mode) => {
      for (const seed of seeds) {
        await live(seed, mode).catch((cause: Error) => {
          throw new Error(`seed ${seed} (MOLDAU_FRESH_SEED=${seed} begins with it): ${cause.message}`, { cause });
        });
      }
    },
    60_000 + seeds.length * 2_000,
  );
});

/** Each job starts on an idle log with several segments, and is interrupted by a crash after each of its steps. */
const jobs: Record<string, (rehearsal: TestRehearsal) => void> = {
  'new segments': (rehearsal) => {
    for (let i = 0; i < 30; i++) rehearsal.append();
  },
  truncation: (rehearsal) => rehearsal.truncate(),
  'a new beginning': (rehearsal) => {
    rehearsal.reset();
    for (let i = 0; i < 5; i++) rehearsal.append();
  },
  'the deletion of segments': ({ log }) => log.raiseStartOffset(log.highWatermark),
  'a stop in order': ({ manager }) => void manager.close(),
};

async function removePartialWrite(job: (typeof jobs)[string], steps: number, isNew: boolean): Promise<void> {
  const rehearsal = new TestRehearsal(steps, 'fsync');
  const { machine } = rehearsal;
  const fill = async () => {
    for (let i = 0; i < 20; i++) rehearsal.append();
    await machine.run();
    rehearsal.commit();
    for (let i = 0; i < 10; i++) rehearsal.append();
    await machine.run();
  };
  await rehearsal.start();
  if (!isNew) await fill();
  void job(rehearsal);
  await machine.steps(steps);
  // What the crash left behind must not break later runs either.
  for (let life = 0; life < 2; life++) {
    const flushed = rehearsal.log.flushedOffset;
    await rehearsal.crash();
    await rehearsal.start();
    await checkRecovered(rehearsal, flushed);
    await fill();
  }
}

describe('a crash after each step', () => {
  const cases = Object.keys(jobs).flatMap((name) => [true, false].map((isNew) => ({ name, isNew })));
  test.each(cases)(
    'of $name (new: $isNew)',
    async ({ name, isNew }) => {
      for (let steps = 0; steps <= STEPS; steps += STRIDE) {
        await removePartialWrite(jobs[name]!, steps, isNew).catch((cause: Error) => {
          throw new Error(`after ${steps} steps: ${cause.message}`, { cause });
        });
      }
    },
    60_000,
  );
});

test('a truncation to the start is no damage, whichever removal a crash undoes', async () => {
  for (let steps = 0; steps <= STEPS / 2; steps += STRIDE) {
    for (let undone = 0, changes = 1; undone < changes; undone++) {
      const rehearsal = new TestRehearsal(1, 'fsync');
      const { machine } = rehearsal;
      await rehearsal.start();
      for (let i = 0; i < 30; i++) rehearsal.append();
      await machine.run();
      expect(rehearsal.log.segments.length).toBeGreaterThan(1);
      rehearsal.earlier.push({ batches: rehearsal.batches.splice(0), from: 0 });
      rehearsal.log.truncateTo(0 as Offset);
      await machine.steps(steps);
      changes = 0;
      machine.crash(() => (changes++ === undone ? 'lost' : 'kept'));
      await rehearsal.start();
      await checkRecovered(rehearsal, 0 as Offset);
    }
  }
});
