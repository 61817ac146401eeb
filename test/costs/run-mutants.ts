// `npm run costs:plants`: applies each cost mutant in turn, and checks that a cost test fails.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { JsonTestResults } from 'vitest/node';
import { costMutants } from './cost-mutants.ts';
import { ABOVE } from './limits.ts';

interface Failure {
  readonly test: string;
  readonly message: string;
}

const control = failuresWith('', /./);
if (control.length > 0) {
  process.stderr.write(`the tests fail without a mutant: ${control[0]!.test}: ${control[0]!.message}\n`);
  process.exitCode = 1;
} else {
  const caught = costMutants.filter(({ name, test }) => {
    const failure = failuresWith(name, test).find(({ message }) => message.includes(ABOVE));
    process.stdout.write(`${failure === undefined ? 'missed' : 'caught'} ${name}\n`);
    if (failure !== undefined) process.stdout.write(`  ${failure.test}: ${failure.message.split('\n')[0]}\n`);
    return failure !== undefined;
  });
  process.stdout.write(`caught ${caught.length} of ${costMutants.length}\n`);
  process.exitCode = caught.length === costMutants.length ? 0 : 1;
}

/** Runs the cost tests that match `tests` with a mutant, and returns their failures. */
function failuresWith(mutant: string, tests: RegExp): Failure[] {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-cost-mutant-'));
  try {
    const report = join(directory, 'report.json');
    const args = [
      'test',
      '--',
      'test/costs/costs.slow.test.ts',
      '-t',
      tests.source,
      '--reporter=json',
      `--outputFile=${report}`,
    ];
    const { status } = spawnSync('npm', args, { env: { ...process.env, COST_MUTANT: mutant }, stdio: 'ignore' });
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
