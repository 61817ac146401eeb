import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

/** Runs `npm test`'s script in a project with one quick and one slow file. Returns what each file that ran has printed. */
function filesRun(...words: string[]): string[] {
  const folder = mkdtempSync(join(tmpdir(), 'moldau-npm-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const projects = ['quick', 'slow'].map((name) => {
    const body = `process.stdout.write('ran ${name} at scale ' + (process.env.TEST_SCALE ?? 1) + '\\n');`;
    writeFileSync(join(folder, `${name}.test.js`), `test('runs', () => { ${body} });`);
    return { test: { name, include: [`${name}.test.js`], globals: true } };
  });
  writeFileSync(join(folder, 'vitest.config.mjs'), `export default ${JSON.stringify({ test: { projects } })};`);
  const { TEST_SCALE: _, ...env } = process.env;
  const script = join(import.meta.dirname, 'test.ts');
  const { status, stdout, stderr } = spawnSync(process.execPath, [script, ...words], { cwd: folder, env });
  expect(status, String(stderr)).toBe(0);
  return String(stdout).match(/ran \w+ at scale [\d.]+/g) ?? [];
}

test('npm test leaves out the slow files and shortens the sweeps', () => {
  expect(filesRun()).toEqual(['ran quick at scale 0.15']);
});

test('npm test with a path runs a slow file, with whole sweeps', () => {
  expect(filesRun('slow.test')).toEqual(['ran slow at scale 1']);
});
