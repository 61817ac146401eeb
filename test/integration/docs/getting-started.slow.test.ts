// Runs the commands of docs/getting-started.md in a shell, and compares their output with the page.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runAsProcess } from '../../kit/programs/moldau.ts';
import { normalize, root, startShell, stepsOf } from './page-commands.ts';

test('the commands of the tutorial print what the page shows', async () => {
  const [first, ...steps] = stepsOf(join(root, 'docs/getting-started.md'));
  expect(first?.command).toBe('npx moldau up');
  expect(steps.map(({ command }) => command)).toContain('moldau node kill 2 --dir data');

  const folder = mkdtempSync(join(tmpdir(), 'moldau-tutorial-'));
  // The test needs its own folder and free ports.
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
