import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { type Result, start } from '../programs/moldau.ts';

/** A `moldau copy` in a process of its own, which a test can signal. */
export class CopyProcess implements Disposable {
  readonly ended: Promise<Result>;
  stderr = '';
  readonly #child: ChildProcess;

  constructor(words: readonly string[]) {
    this.#child = start(['copy', ...words]);
    let stdout = '';
    this.#child.stdout!.on('data', (chunk) => {
      stdout += chunk;
    });
    this.#child.stderr!.on('data', (chunk) => {
      this.stderr += chunk;
    });
    this.ended = once(this.#child, 'close').then(([code]) => ({ code, stdout, stderr: this.stderr }));
  }

  get hasEnded(): boolean {
    return this.#child.exitCode !== null || this.#child.signalCode !== null;
  }

  kill(signal: 'SIGKILL' | 'SIGTERM'): Promise<Result> {
    this.#child.kill(signal);
    return this.ended;
  }

  [Symbol.dispose](): void {
    this.#child.kill('SIGKILL');
  }
}
