// Regression: after a failed flush the kernel marks the pages clean although they are not on disk. The restarted node
// read them, flushed without an error, and acknowledged records that the next power loss removed.
import { expect, test } from 'vitest';
import { startScenario } from './start-scenario.ts';

test.each([
  { file: 'a segment', partitions: 1, hasJournal: false, pathIn: (topic: string) => `${topic}-0/` },
  // A node uses its journal only when several logs need flushes.
  { file: 'the journal', partitions: 8, hasJournal: true, pathIn: () => '.journal' },
])(
  'what was read after a failed flush of $file is written again before it counts as flushed',
  async ({ partitions, hasJournal, pathIn }) => {
    const violations: string[] = [];
    const options = { nodes: 3, voters: 3, settings: { 'log.journal.enable': hasJournal } };
    const { world, history, workload, scheduler } = startScenario(
      3,
      options,
      (check) => violations.push(check),
      partitions,
    );
    await scheduler.runUntil(5000);

    for (const { disk } of world.machines) disk.failNext('fdatasync', 'EIO', { path: pathIn(workload.topic!.name) });
    await scheduler.runUntil(6000);
    expect(
      world.machines.filter(({ incarnation }) => incarnation === undefined),
      'halted nodes',
    ).toHaveLength(3);
    for (const machine of world.machines) machine.crash('process');
    world.startAll();
    await scheduler.runUntil(12_000);
    expect(history.acknowledgedCount).toBeGreaterThan(300);
    for (const machine of world.machines) machine.crash('power');
    world.startAll();
    await scheduler.runUntil(15_000);

    workload.stop();
    await scheduler.runUntil(60_000, () => workload.waitsFor === undefined);
    expect(workload.waitsFor).toBeUndefined();
    workload.readAll();
    await scheduler.runUntil(scheduler.now + 5000, () => workload.allRead);
    expect(workload.allRead).toBe(true);
    expect(violations).toEqual([]);
  },
);
