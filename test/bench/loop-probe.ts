// Load this into a node with `--import`. SIGUSR2 starts recording its event loop, and a second one stops it.
import { createHook } from 'node:async_hooks';
import { renameSync, writeFileSync } from 'node:fs';
import type { Profiler } from 'node:inspector';
import { Session } from 'node:inspector/promises';
import { join } from 'node:path';

/** Times are in microseconds. The three arrays are parallel, with one entry per mark. */
export interface Recording {
  readonly profile: Profiler.Profile;
  /** The time of the mark, on the profile's clock. */
  readonly at: number[];
  /** The CPU time of the main thread up to the mark. */
  readonly ran: number[];
  /** The event-loop iteration that runs from the mark on. */
  readonly iteration: number[];
}

const SAMPLE_MICROS = 250;
const MARK_MICROS_MIN = 100;

process.once('SIGUSR2', async () => {
  const file = join(process.env.LOOP_PROBE!, 'recording');
  const marks: Omit<Recording, 'profile'> = { at: [], ran: [], iteration: [] };
  const micros = () => Number(process.hrtime.bigint() / 1000n);
  let iteration = 0;
  const mark = () => {
    process.cpuUsage(); // makes Linux update the CPU time of a running thread
    const { user, system } = process.threadCpuUsage();
    marks.at.push(micros());
    marks.ran.push(user + system);
    marks.iteration.push(iteration);
  };
  const nextIteration = () => {
    iteration++;
    mark();
    setImmediate(nextIteration).unref();
  };
  const session = new Session();
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.setSamplingInterval', { interval: SAMPLE_MICROS });
  await session.post('Profiler.start');
  nextIteration();
  const hook = createHook({ before: () => void (micros() - marks.at.at(-1)! >= MARK_MICROS_MIN && mark()) }).enable();
  process.once('SIGUSR2', async () => {
    hook.disable();
    writeFileSync(file, JSON.stringify({ ...marks, ...(await session.post('Profiler.stop')) } satisfies Recording));
    renameSync(file, `${file}.json`);
  });
  writeFileSync(file, '');
});
