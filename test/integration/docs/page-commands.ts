// Runs the commands of a tutorial in a shell.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { delimiter, join } from 'node:path';
import { codeOf } from '../../kit/package/pages.ts';

interface Step {
  readonly command: string;
  readonly output: string;
}

export const root = join(import.meta.dirname, '../../..');

/** A `console` block has commands that begin with `$ `, each followed by its output. */
export function stepsOf(page: string): Step[] {
  const steps = codeOf(page, 'console').join('').split(/^\$ /m).slice(1);
  return steps.map((step) => {
    const [command = '', ...lines] = step.split('\n');
    return { command, output: lines.join('\n') };
  });
}

/** Masks what differs between runs: ids, ports, timings and placement. Records, offsets and the members of the ISR remain. */
export function normalize(output: string): string {
  return output
    .replaceAll(/ +/g, ' ')
    .replaceAll(/\b(cluster|id) [\w-]{22}/g, '$1 ID')
    .replaceAll(/127\.0\.0\.1:\d+( \d+$)?/gm, 'ADDRESS')
    .replaceAll(/\d+ (ms|retries)\b/g, 'N $1')
    .replaceAll(/coordinator \d/g, 'coordinator N')
    .replaceAll(/^(\d) \d \d+ \d,\d,\d ([\d,]+)/gm, (_, partition, isr) => `${partition} isr ${isr.split(',').sort()}`)
    .replaceAll(/^still trying: .*\n/gm, '') // progress of `produce` on a busy machine
    .trim();
}

export function startShell(command: string, cwd: string) {
  const inherited = Object.entries(process.env).filter(([name]) => !/^(?:MOLDAU|KAFKA)_/.test(name));
  const PATH = `${join(root, 'node_modules/.bin')}${delimiter}${process.env.PATH}`;
  const env = { ...Object.fromEntries(inherited), PATH };
  const child = spawn('bash', ['-o', 'pipefail', '-c', `exec 2>&1; ${command}`], {
    cwd,
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => (output += text));
  const result = once(child, 'close').then(([code]) => ({ command, code, output: normalize(output) }));
  return { child, result, output: () => output };
}
