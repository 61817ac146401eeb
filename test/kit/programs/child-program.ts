import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

const endWithParent = new URL('end-with-parent.ts', import.meta.url);

/** A program that runs in a child process, and the lines that it has written. */
export class ChildProgram implements AsyncDisposable {
  readonly lines: string[] = [];
  readonly #process: ChildProcess;
  readonly #ended: Promise<unknown>;
  #nextOutput = Promise.withResolvers<void>();

  /** `program` is a script for Node, or the command of another program, whose error output is dropped. */
  constructor(program: URL | readonly string[], ...args: readonly string[]) {
    const isScript = program instanceof URL;
    const [command, ...words] = isScript
      ? [process.execPath, '--import', endWithParent.href, fileURLToPath(program)]
      : ['setpriv', '--pdeathsig', 'KILL', ...program];
    const child = spawn(command!, [...words, ...args], { stdio: ['pipe', 'pipe', isScript ? 'inherit' : 'ignore'] });
    this.#process = child;
    this.#ended = once(child, 'close').then(() => this.#announce());
    createInterface(child.stdout).on('line', (line) => {
      this.lines.push(line);
      this.#announce();
    });
  }

  get pid(): number {
    return this.#process.pid!;
  }

  get hasEnded(): boolean {
    return this.#process.exitCode !== null || this.#process.signalCode !== null;
  }

  /** Resolves at the next line of output, or when the program exits. */
  get nextOutput(): Promise<void> {
    return this.#nextOutput.promise;
  }

  /** Resolves with the exit code, or the signal that ended it. */
  async end(signal?: NodeJS.Signals): Promise<number | string | null> {
    if (signal !== undefined) this.#process.kill(signal);
    await this.#ended;
    return this.#process.exitCode ?? this.#process.signalCode;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.end('SIGKILL');
  }

  #announce(): void {
    this.#nextOutput.resolve();
    this.#nextOutput = Promise.withResolvers();
  }
}

/** Resolves when the programs' output satisfies the condition. Rejects if one of them exits first. */
export async function until(programs: readonly ChildProgram[], isThere: () => boolean): Promise<void> {
  while (!isThere()) {
    const ended = programs.find(({ hasEnded }) => hasEnded);
    if (ended !== undefined)
      throw new Error(`a program ended after ${ended.lines.length} lines: ${ended.lines.at(-1)}`);
    await Promise.race(programs.map(({ nextOutput }) => nextOutput));
  }
}
