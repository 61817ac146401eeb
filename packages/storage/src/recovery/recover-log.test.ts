import type { Offset } from '@moldau/core';
import { scaled, scaledStride, seedFailure, testSeeds } from '@moldau/test-kit';
import { describe, expect, test } from 'vitest';
import { CrashHarness, type CrashMode, checkRecovered } from '../testing/crash-harness.ts';

/** Seeds that have found bugs. */
const FOUND = [1893, 10548, 985655];
const seeds = [...FOUND, ...testSeeds(scaled(15, 1000))];
/** The most I/O steps that one job takes. */
const STEPS = 60;
const STRIDE = scaledStride();

async function live(seed: number, mode: CrashMode): Promise<void> {
  const harness = new CrashHarness(seed, mode);
  const { machine } = harness;
  await harness.start();
  for (let incarnation = 0; incarnation < 4; incarnation++) {
    for (let i = machine.random(80); i > 0; i--) await harness.act();
    const flushed = harness.log.flushedOffset;
    await harness.crash();
    await harness.start();
    await checkRecovered(harness, flushed);
  }
}

describe('after a crash at any moment', () => {
  test.each(['fsync', 'page-cache', 'journal'] as const)(
    'a log has a prefix that includes everything flushed (%s)',
    async (mode) => {
      for (const seed of seeds) {
        await live(seed, mode).catch((cause: Error) => {
          throw seedFailure(seed, 'recover-log', cause);
        });
      }
    },
  );
});

/** Each job starts on an idle log with several segments, and is interrupted by a crash after each of its steps. */
const jobs: Record<string, (harness: CrashHarness) => void> = {
  'new segments': (harness) => {
    for (let i = 0; i < 30; i++) harness.append();
  },
  truncation: (harness) => harness.truncate(),
  'a new beginning': (harness) => {
    harness.reset();
    for (let i = 0; i < 5; i++) harness.append();
  },
  'the deletion of segments': ({ log }) => log.raiseStartOffset(log.highWatermark),
  'a stop in order': ({ manager }) => void manager.close(),
};

async function removePartialWrite(job: (typeof jobs)[string], steps: number, isNew: boolean): Promise<void> {
  const harness = new CrashHarness(steps, 'fsync');
  const { machine } = harness;
  const fill = async () => {
    for (let i = 0; i < 20; i++) harness.append();
    await machine.run();
    harness.commit();
    for (let i = 0; i < 10; i++) harness.append();
    await machine.run();
  };
  await harness.start();
  if (!isNew) await fill();
  void job(harness);
  await machine.steps(steps);
  // What the crash left behind must not break later runs either.
  for (let incarnation = 0; incarnation < 2; incarnation++) {
    const flushed = harness.log.flushedOffset;
    await harness.crash();
    await harness.start();
    await checkRecovered(harness, flushed);
    await fill();
  }
}

describe('a crash after each step', () => {
  const cases = Object.keys(jobs).flatMap((name) => [true, false].map((isNew) => ({ name, isNew })));
  test.each(cases)('of $name (new: $isNew)', async ({ name, isNew }) => {
    for (let steps = 0; steps <= STEPS; steps += STRIDE) {
      await removePartialWrite(jobs[name]!, steps, isNew).catch((cause: Error) => {
        throw new Error(`after ${steps} steps: ${cause.message}`, { cause });
      });
    }
  });
});

test('a truncation to the start is not reported as corruption, whichever removal a crash undoes', async () => {
  for (let steps = 0; steps <= STEPS / 2; steps += STRIDE) {
    for (let undone = 0, changes = 1; undone < changes; undone++) {
      const harness = new CrashHarness(1, 'fsync');
      const { machine } = harness;
      await harness.start();
      for (let i = 0; i < 30; i++) harness.append();
      await machine.run();
      expect(harness.log.segments.length).toBeGreaterThan(1);
      harness.earlier.push({ batches: harness.batches.splice(0), from: 0 });
      harness.log.truncateTo(0 as Offset);
      await machine.steps(steps);
      changes = 0;
      machine.crash(() => (changes++ === undone ? 'lost' : 'kept'));
      await harness.start();
      await checkRecovered(harness, 0 as Offset);
    }
  }
});
