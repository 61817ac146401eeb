import { fstatSync, writeFileSync } from 'node:fs';
import { CODE_GENERATION, forbidsCodeGeneration } from '@moldau/core/missing-part';
import { printable } from '@moldau/operations/terminal';
import { CommandFailure, Exit, isRejection } from './command-failure.ts';

/** A `moldau` command line, or a function that does the work itself and may resolve to an exit code. */
export type Translation = readonly string[] | (() => Promise<unknown>);

export type Translate = (words: readonly string[]) => Translation;

/**
 * Runs one command, prints its error in one line, and exits with the documented code. `translate` converts the command
 * line of another tool to that of `moldau`.
 */
export async function main(words: readonly string[], translate?: Translate): Promise<void> {
  if (fstatSync(1).isFile()) process.stdout._write = writeToFile;
  process.stdout.on('error', cannotWrite);
  process.stderr.on('error', cannotWrite);
  const exitCode = await runAndReport(words, translate);
  await Promise.all([written(process.stdout), new Promise((resolve) => process.stderr.write('', resolve))]);
  process.exit(exitCode);
}

/** Runs one command and prints its error, if any. Resolves to the exit code and leaves the process running. */
export async function runAndReport(words: readonly string[], translate?: Translate): Promise<number> {
  try {
    return words[0] === '--version' ? await showVersion() : await run(translate?.(words) ?? words);
  } catch (error) {
    process.stderr.write(`moldau: ${linesOf(error).map(printable).join('\n')}\n`);
    return exitCodeOf(error);
  }
}

/** Node's own stream for a file ignores a short write, and so drops what no longer fits on the disk. */
function writeToFile(chunk: Buffer, _encoding: string, done: (error?: Error) => void): void {
  try {
    writeFileSync(1, chunk);
  } catch (error) {
    return done(error as Error);
  }
  done();
}

/** Resolves when all output has been flushed. Writes to a pipe can be asynchronous. */
function written(stream: NodeJS.WriteStream): Promise<void> {
  return new Promise((resolve) => stream.write('', (error) => resolve(error ? cannotWrite(error) : undefined)));
}

/**
 * Exits after a write error, because output is lost. After EPIPE, as in `moldau … | head`, the command still finishes and
 * reports its own outcome, so one that prints without end must stop at its first failed write.
 */
function cannotWrite(error: NodeJS.ErrnoException): void {
  if (error.code === 'EPIPE') return;
  process.stderr.write(`moldau: the output cannot be written: ${error.message}\n`);
  process.exit(Exit.failed);
}

async function run(command: Translation): Promise<number> {
  if (typeof command === 'function') return Number((await command()) ?? 0);
  const { runCommandLine } = await import('./command-line.ts');
  return runCommandLine(command);
}

async function showVersion(): Promise<number> {
  const { version } = await import('./version.ts');
  process.stdout.write(`moldau ${version()}\n`);
  return 0;
}

function exitCodeOf(error: unknown): number {
  if (error instanceof SuppressedError) return exitCodeOf(error.suppressed);
  const { exitCode, error: name, status } = error as { exitCode?: number; error?: string; status?: number };
  if (exitCode !== undefined) return exitCode;
  if ((error as Error).name === 'HttpError') return status === 504 ? Exit.failed : Exit.rejected;
  return name !== undefined && isRejection(name) ? Exit.rejected : Exit.failed;
}

/** Returns the lines to print for an error. An unexpected error is a bug, so it gets its stack trace. */
function linesOf(error: unknown): readonly string[] {
  if (error instanceof SuppressedError) return linesOf(error.suppressed); // report the first error, not that of closing
  if (error instanceof CommandFailure) return error.lines;
  if (forbidsCodeGeneration(error)) return [`${CODE_GENERATION.what}; ${CODE_GENERATION.hint}`];
  if (!(error instanceof Error)) return [String(error)];
  const isExpected = error.name === 'MoldauError' || 'code' in error;
  return isExpected ? [error.message] : (error.stack ?? error.message).split('\n');
}
