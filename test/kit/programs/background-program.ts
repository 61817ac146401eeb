import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

/** A Connect worker needs minutes to start on a busy machine. */
const START_TIMEOUT_MS = 300_000;

/** A program that runs during a test and appends its output to a log file. It is killed when this process exits. */
export class BackgroundProgram {
  /** Resolves when the program has ended: to null if a signal ended it or it could not be started. */
  readonly exitCode: Promise<number | null>;
  readonly #process: ChildProcess;
  readonly #log: string;
  #hasExited = false;

  constructor(program: string, words: readonly string[], log: string, options: SpawnOptions = {}) {
    const output = openSync(log, 'a');
    this.#log = log;
    this.#process = spawn(program, words, { ...options, stdio: ['ignore', output, output] });
    closeSync(output);
    const kill = () => this.#process.kill('SIGKILL');
    process.once('exit', kill);
    this.exitCode = new Promise<number | null>((resolve) => {
      this.#process.once('exit', resolve).once('error', () => resolve(null));
    }).finally(() => {
      this.#hasExited = true;
      process.off('exit', kill);
    });
  }

  /** Undefined once the program has ended. */
  get pid(): number | undefined {
    return this.#hasExited ? undefined : this.#process.pid;
  }

  /** Repeats `probe` until it no longer throws. Throws if the program exits first or takes too long. */
  async waitUntilReady(probe: () => Promise<unknown>): Promise<void> {
    for (const deadline = performance.now() + START_TIMEOUT_MS; ; await sleep(200)) {
      try {
        return void (await probe());
      } catch (error) {
        if (!this.#hasExited && performance.now() < deadline) continue;
        const state = this.#hasExited ? 'has exited' : 'is not ready';
        throw new Error(`${this.#process.spawnfile} ${state} (${(error as Error).message}); see ${this.#log}`);
      }
    }
  }

  /** Resolves when the program has exited. */
  async stop(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    this.#process.kill(signal);
    await this.exitCode;
  }
}
