// For `--import` into a node. SIGUSR2 begins a recording of its event loop, and a second one ends it.
import { createHook } from 'node:async_hooks';
import { renameSync, writeFileSync } from 'node:fs';
import type { Profiler } from 'node:inspector';
import { Session } from 'node:inspector/promises';
import { join } from 'node:path';

/** Times are microseconds. The three lists go together. */
export interface Recording {
  readonly profile: Profiler.Profile;
  /** By the clock of the profile. */
  readonly at: number[];
  /** Processor time of the main thread until then. */
  readonly ran: number[];
  /** The turn of the loop that goes on from then. */
  readonly turn: number[];
}

const SAMPLE_MICROS = 250;
const MARK_MICROS_MIN = 100;

process.once('SIGUSR2', async () => {
  const file = join(process.env.LOOP_PROBE!, 'recording');
  const marks: Omit<Recording, 'profile'> = { at: [], ran: [], turn: [] };
  const micros = () => Number(process.hrtime.bigint() / 1000n);
  let turn = 0;
  const mark = () => {
    process.cpuUsage(); // Linux brings the account of a running thread up to date only for this
    const { user, system } = process.threadCpuUsage();
    marks.at.push(micros());
    marks.ran.push(user + system);
    marks.turn.push(turn);
  };
  const nextTurn = () => {
    turn++;
    mark();
    setImmediate(nextTurn).unref();
  };
  const session = new Session();
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.setSamplingInterval', { interval: SAMPLE_MICROS });
  await session.post('Profiler.start');
  nextTurn();
  const hook = createHook({ before: () => void (micros() - marks.at.at(-1)! >= MARK_MICROS_MIN && mark()) }).enable();
  process.once('SIGUSR2', async () => {
    hook.disable();
    writeFileSync(file, JSON.stringify({ ...marks, ...(await session.post('Profiler.stop')) } satisfies Recording));
    renameSync(file, `${file}.json`);
  });
  writeFileSync(file, '');
});
