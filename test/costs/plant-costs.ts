// `npm run costs:plants`: plants one more copy or system call at a time, and sees whether the tests of cost turn red.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { JsonTestResults } from 'vitest/node';
import { ABOVE } from './limits.ts';
import { plantedCosts } from './planted-costs.ts';

interface Failure {
  readonly test: string;
  readonly message: string;
}

const control = failuresWith('', /./);
if (control.length > 0) {
  process.stderr.write(`the tests are red with nothing planted: ${control[0]!.test}: ${control[0]!.message}\n`);
  process.exitCode = 1;
} else {
  const caught = plantedCosts.filter(({ name, test }) => {
    const failure = failuresWith(name, test).find(({ message }) => message.includes(ABOVE));
    process.stdout.write(`${failure === undefined ? 'missed' : 'caught'} ${name}\n`);
    if (failure !== undefined) process.stdout.write(`  ${failure.test}: ${failure.message.split('\n')[0]}\n`);
    return failure !== undefined;
  });
  process.stdout.write(`caught ${caught.length} of ${plantedCosts.length}\n`);
  process.exitCode = caught.length === plantedCosts.length ? 0 : 1;
}

/** Of `npm test` for the tests of cost with such names. */
function failuresWith(plant: string, tests: RegExp): Failure[] {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-plant-'));
  try {
    const report = join(directory, 'report.json');
    const words = [
      'test',
      '--',
      'test/costs/costs.test.ts',
      '-t',
      tests.source,
      '--reporter=json',
      `--outputFile=${report}`,
    ];
    const { status } = spawnSync('npm', words, { env: { ...process.env, PLANTED_COST: plant }, stdio: 'ignore' });
    if (status === 0) return [];
    const [file] = (JSON.parse(readFileSync(report, 'utf8')) as JsonTestResults).testResults;
    const failures = file!.assertionResults.flatMap(({ fullName: test, failureMessages }) =>
      (failureMessages ?? []).map((message) => ({ test, message })),
    );
    return failures.length > 0 ? failures : [{ test: 'before any test', message: file!.message }];
  } finally {
    rmSync(directory, { recursive: true });
  }
}
