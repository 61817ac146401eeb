import { createInterface } from 'node:readline/promises';
import { CommandFailure } from '../command-failure.ts';
import { printNotice } from './print.ts';

/** Whether the user can see a prompt and respond to it. */
export function canPrompt(): boolean {
  return Boolean(process.stdin.isTTY && process.stderr.isTTY);
}

/** Shows a consequence on the terminal, and throws unless the user agrees to it. */
export async function confirm(consequence: string): Promise<void> {
  printNotice(consequence);
  using lines = createInterface({ input: process.stdin, output: process.stderr });
  if (/^y(?:es)?$/i.test((await lines.question('Continue? [y/N] ')).trim())) return;
  throw new CommandFailure('rejected', 'nothing has changed');
}
