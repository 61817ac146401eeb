import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';

const program = fileURLToPath(new URL('./verify.ts', import.meta.url));

/** A repository whose scripts only note that they ran. `containers` ends as the file `outcome` says. */
function repository() {
  const cwd = mkdtempSync(join(tmpdir(), 'moldau-verify-test-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const scripts = { image: 'echo image >> ran', containers: 'echo containers >> ran; . ./outcome' };
  writeFileSync(join(cwd, 'package.json'), JSON.stringify({ scripts }));
  writeFileSync(join(cwd, '.gitignore'), 'ran\noutcome\ntmp\n');
  const git = (...words: string[]) => spawnSync('git', words, { cwd, encoding: 'utf8' }).stdout.trim();
  git('init');
  return {
    commit() {
      git('add', '.');
      git('-c', 'user.name=test', '-c', 'user.email=test@example.com', 'commit', '--allow-empty', '-m', 'change');
      return git('rev-parse', '--short', 'HEAD');
    },
    verify(exitCode: number, ...options: string[]) {
      writeFileSync(join(cwd, 'outcome'), `exit ${exitCode}`);
      return spawnSync(process.execPath, [program, '--only', 'containers', ...options], { cwd, encoding: 'utf8' });
    },
    cwd,
    ran: () => readFileSync(join(cwd, 'ran'), 'utf8').trim().split('\n'),
  };
}

test('a resumed run repeats only what has not passed, and names the commit of each part', () => {
  const { commit, verify, ran } = repository();
  const first = commit();
  expect(verify(0, '--resume')).toMatchObject({ status: 64, stderr: expect.stringContaining('no run to resume') });
  expect(verify(1)).toMatchObject({ status: 1, stdout: expect.stringContaining(`ran at ${first}\n`) });
  const second = commit();
  const resumed = verify(0, '--resume');
  expect(ran()).toEqual(['image', 'containers', 'containers']);
  expect(resumed.stdout).toContain(`ran at different commits: ${first}, ${second}\n2 passed, 0 failed`);
  expect(resumed.status).toBe(0);
  const third = commit();
  const stderr = expect.stringMatching(`nothing is left to resume.*none ran at the present commit, ${third}`);
  expect(verify(0, '--resume')).toMatchObject({ status: 64, stderr });
});

test('a run replaces only its own record, and resumes only with its own options', () => {
  const { commit, verify, cwd } = repository();
  commit();
  verify(1);
  expect(existsSync(join(cwd, 'tmp/verify.json'))).toBe(false);
  const rejected = (cause: string) => ({ status: 64, stderr: expect.stringContaining(cause) });
  expect(verify(0, '--resume', '--only', 'dns')).toMatchObject(rejected('had other options'));
  expect(verify(0, '--resume', '--soak')).toMatchObject(rejected('had other options'));
  expect(verify(0, '--record', 'package.json')).toMatchObject(rejected('not the record of a run'));
  expect(verify(0, '--record', '--list')).toMatchObject(rejected('--record needs a file'));
  expect(verify(0, '--resume', '--list').stdout).toBe('containers    npm run containers\n');
});
