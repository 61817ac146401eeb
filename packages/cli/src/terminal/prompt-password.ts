import { createInterface } from 'node:readline';
import { type Readable, Writable } from 'node:stream';
import { printable } from '@moldau/operations/terminal';
import { CommandFailure } from '../command-failure.ts';

/** Prompts for a line on the terminal without echoing it. */
export function promptPassword(prompt: string, input: Readable = process.stdin): Promise<string> {
  const silent = new Writable({ write: (_typed, _encoding, done) => done() });
  const lines = createInterface({ input, output: silent, terminal: true, historySize: 0 });
  process.stderr.write(printable(prompt));
  return new Promise<string>((resolve, reject) => {
    lines.once('line', resolve);
    lines.once('close', () => reject(new CommandFailure('rejected', 'no password was given')));
  }).finally(() => {
    lines.close();
    process.stderr.write('\n');
  });
}
