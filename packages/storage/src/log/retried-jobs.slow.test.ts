import type { Offset } from '@moldau/core';
import { baseOffset } from '@moldau/records';
import { describe, expect, test } from 'vitest';
import { CrashHarness, checkRecovered } from '../testing/crash-harness.ts';

describe('a job that is retried after an error', () => {
  const RETRY_MS = 1000;

  /** An idle log with several segments and two snapshots. */
  async function filled(): Promise<CrashHarness> {
    const harness = new CrashHarness(1, 'fsync');
    await harness.start();
    for (let round = 0; round < 3; round++) {
      for (let i = 0; i < 10; i++) harness.append();
      await harness.machine.run();
      harness.commit();
    }
    return harness;
  }

  function truncate(harness: CrashHarness, keptBatches: number): void {
    harness.earlier.push({ batches: [...harness.batches], from: 0 });
    harness.log.truncateTo(baseOffset(harness.batches.splice(keptBatches)[0]!));
  }

  /** Makes the first `call` after `steps` steps fail. Returns false if the job makes no such call any more. */
  async function failOnce({ machine }: CrashHarness, call: string, steps: number): Promise<boolean> {
    await machine.steps(steps);
    machine.failures.set(call, 'EMFILE');
    await machine.run();
    return !machine.failures.delete(call);
  }

  test('leaves a valid log if the power fails during the retry of a truncation', async () => {
    for (let failsAt = 0, hasFailed = true; hasFailed; failsAt += 4) {
      for (let steps = 0; steps <= 6; steps++) {
        const harness = await filled();
        const { machine } = harness;
        truncate(harness, 0);
        hasFailed = await failOnce(harness, 'syncDirectory', failsAt);
        machine.callsLeft = steps;
        await machine.advance(RETRY_MS);
        // The oldest change that was not flushed is lost, and all later ones survive.
        let changes = 0;
        machine.crash(() => (changes++ === 0 ? 'lost' : 'kept'));
        await harness.start();
        await checkRecovered(harness, 0 as Offset);
      }
    }
  });

  const retriedJobs: Record<string, (harness: CrashHarness) => void> = {
    'a truncation to the start': (harness) => truncate(harness, 0),
    'a truncation within a segment': (harness) => truncate(harness, 5),
    'a deletion of old segments': (harness) => {
      harness.commit();
      harness.log.raiseStartOffset(harness.log.segments.at(-1)!.baseOffset);
    },
  };

  /** The name and contents of each file that survives a power failure once the log is idle. */
  async function durableFiles({ machine, log }: CrashHarness): Promise<Record<string, string>> {
    await machine.advance(RETRY_MS + log.settings['file.delete.delay.ms']);
    const path = '/data/river-0';
    expect(machine.names(path).filter((name) => name.endsWith('.deleted'))).toEqual([]);
    machine.crash(() => 'lost');
    const names = machine.names(path).filter((name) => !name.endsWith('.deleted'));
    return Object.fromEntries(names.map((name) => [name, machine.file(`${path}/${name}`).toString('base64')]));
  }

  test.each(Object.entries(retriedJobs))('%s leaves the same files, whichever call fails', async (name, job) => {
    const undisturbed = await filled();
    job(undisturbed);
    const expected = await durableFiles(undisturbed);
    expect(Object.keys(expected).length).toBeGreaterThan(0);
    // A deletion continues without its producer snapshot if that cannot be saved, because it may have to free the disk.
    const calls = name.includes('deletion') ? ['list', 'rename'] : ['remove', 'open', 'replaceFile'];
    for (const call of ['syncDirectory', ...calls]) {
      for (let steps = 0; ; steps++) {
        const harness = await filled();
        job(harness);
        if (!(await failOnce(harness, call, steps))) break;
        expect(await durableFiles(harness), `${call} failed after ${steps} steps`).toEqual(expected);
      }
    }
  });

  test('a truncation removes an old snapshot whose removal had failed', async () => {
    const harness = await filled();
    const { machine } = harness;
    machine.failures.set('remove', 'EMFILE');
    // Of several snapshots within one segment, only the last is kept.
    for (let i = 0; i < 10 && machine.failures.size > 0; i++) {
      harness.append();
      await machine.run();
      harness.commit();
      await machine.run(harness.log.files.save(harness.log.sidecars()).catch(() => {}));
    }
    expect(machine.failures.size).toBe(0);
    truncate(harness, 0);
    await machine.run();
    expect(machine.names('/data/river-0').filter((name) => /[1-9].*\.snapshot$/.test(name))).toEqual([]);
  });
});
