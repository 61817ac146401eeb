import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

const START_TIMEOUT_MS = 120_000;

/** A server that runs beside a trial and appends its output to a log file. It is killed when this process exits. */
export class BackgroundProgram {
  readonly #process: ChildProcess;
  readonly #exited: Promise<unknown>;
  readonly #log: string;
  #hasExited = false;

  constructor(program: string, words: readonly string[], log: string, options: SpawnOptions = {}) {
    const output = openSync(log, 'a');
    this.#log = log;
    this.#process = spawn(program, words, { ...options, stdio: ['ignore', output, output] });
    closeSync(output);
    const kill = () => this.#process.kill('SIGKILL');
    process.once('exit', kill);
    this.#exited = new Promise((resolve) => this.#process.once('exit', resolve).once('error', resolve)).then(() => {
      this.#hasExited = true;
      process.off('exit', kill);
    });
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
    await this.#exited;
  }
}
