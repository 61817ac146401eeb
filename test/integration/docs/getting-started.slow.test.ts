// Runs the commands of docs/getting-started.md in a shell, and compares their output with the page.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { codeOf } from '../../kit/package/pages.ts';
import { runAsProcess } from '../../kit/programs/moldau.ts';

interface Step {
  readonly command: string;
  readonly output: string;
}

const root = join(import.meta.dirname, '../../..');

/** A `console` block has commands that begin with `$ `, each followed by its output. */
function stepsOf(page: string): Step[] {
  const steps = codeOf(page, 'console').join('').split(/^\$ /m).slice(1);
  return steps.map((step) => {
    const [command = '', ...lines] = step.split('\n');
    return { command, output: lines.join('\n') };
  });
}

/** Masks what differs between runs: ids, ports, timings and placement. Records, offsets and the members of the ISR remain. */
function normalize(output: string): string {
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

function startShell(command: string, cwd: string) {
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

test('the commands of the tutorial print what the page shows', async () => {
  const [first, ...steps] = stepsOf(join(root, 'docs/getting-started.md'));
  expect(first?.command).toBe('npm start');
  expect(steps.map(({ command }) => command)).toContain('moldau node kill 2 --dir data');

  const folder = mkdtempSync(join(tmpdir(), 'moldau-tutorial-'));
  // `npm start` runs `moldau up` in the checkout. The test needs its own folder and free ports.
  const up = startShell('exec moldau up --port 0', folder);
  onTestFinished(async () => {
    up.child.kill('SIGTERM');
    await up.result;
    await runAsProcess(['down', '--dir', join(folder, 'data')]);
    rmSync(folder, { recursive: true });
  });
  await expect.poll(up.output).toMatch(/^ready in .*\n/m);
  // Nodes may print warnings too, for example about a slow start.
  expect(normalize(up.output()).split('\n')).toEqual(expect.arrayContaining(normalize(first!.output).split('\n')));

  for (const { command, output } of steps) {
    const expected = { command, code: 0, output: normalize(output) };
    const run = () => startShell(command, folder).result;
    // The ISR changes in the background, and a describe command can safely be repeated.
    if (command.includes(' describe ')) await expect.poll(run).toEqual(expected);
    else expect(await run()).toEqual(expected);
  }
});
