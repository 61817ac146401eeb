// Reads vitest's JSON report. As a program it prints the numbers of passed and failed tests, then a line for each failure.
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import type { JsonTestResults } from 'vitest/node';

export function readTestReport(path: string) {
  const files = (JSON.parse(readFileSync(path, 'utf8')) as JsonTestResults).testResults;
  const tests = files.flatMap((file) => file.assertionResults);
  const failures = files.flatMap(({ name, status, message, assertionResults }) => {
    const failed = assertionResults.filter((test) => test.status === 'failed');
    const file = relative(process.cwd(), name);
    if (failed.length === 0 && status === 'failed') return [`${file}: ${firstLine(message)}`]; // did not even load
    return failed.map((test) => `${file}: ${test.fullName}: ${firstLine(test.failureMessages?.[0])}`);
  });
  const passed = tests.filter((test) => test.status === 'passed').length;
  const skipped = tests.filter((test) => test.status !== 'passed' && test.status !== 'failed').length;
  return { passed, failed: failures.length, skipped, failures };
}

function firstLine(text = ''): string {
  return text.split('\n')[0]!.slice(0, 300);
}

if (import.meta.main) {
  const [path] = process.argv.slice(2);
  const { passed, failed, failures } = readTestReport(path!);
  process.stdout.write([`${passed} ${failed}`, ...failures, ''].join('\n'));
}
