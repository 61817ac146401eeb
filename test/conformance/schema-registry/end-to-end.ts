// The end-to-end tests that @confluentinc/schemaregistry ships, unchanged. They connect to fixed ports of localhost and change
// global configs, so they run in a network namespace that has only a loopback interface and their own node.
import assert from 'node:assert/strict';
import { cpSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { installConfluent, installConfluentRegistry } from '../../kit/clients/install-confluent.ts';
import { cachedFolder, debianPackage, install } from '../../kit/installation.ts';
import { runProgram } from '../../kit/run-program.ts';
import type { Step } from '../conformance-test.ts';

const JEST_VERSION = '29.7.0';
const TEST_COUNT = 23;
const TIMEOUT_MS = 600_000;
/** The PID namespace kills the node and jest if the run ends early. */
const NAMESPACES = ['--map-root-user', '--net', '--pid', '--mount-proc', '--kill-child'];

interface TestResult {
  readonly title: string;
  readonly status: string;
  readonly failureMessages: readonly string[];
}

export async function installJest(): Promise<string> {
  await debianPackage('iproute2', 'ip', '-V');
  const folder = await cachedFolder(`jest-${JEST_VERSION}`, (fresh) =>
    install('npm', [
      'install',
      '--prefix',
      fresh,
      '--ignore-scripts',
      '--no-audit',
      '--no-fund',
      `jest@${JEST_VERSION}`,
    ]),
  );
  return join(folder, 'node_modules/jest/bin/jest.js');
}

export function endToEndStep(directory: string): Step {
  return {
    scenario: "the end-to-end tests of Confluent's JavaScript client",
    apis: [],
    async run() {
      const results = await runTests(directory);
      assert.equal(results.length, TEST_COUNT, `jest ran ${results.length} tests; see ${directory}/results.json`);
      const failed = results.filter(({ status }) => status !== 'passed');
      const failures = failed
        .filter((result) => !differsOnlyInPolicy(result))
        .map(({ title, status, failureMessages: [message = status] }) => `${title}: ${message.split('\n    at ')[0]}`);
      assert.equal(failures.length, 0, failures.join('; '));
      return `${TEST_COUNT - failed.length} passed, and ${failed.length} failed only because GET /config has compatibilityPolicy`;
    },
  };
}

/** One test admits no further field in the global config. Moldau reports its policy, whose default is not Confluent's. */
function differsOnlyInPolicy({ title, failureMessages }: TestResult): boolean {
  const differences = failureMessages.join('\n').match(/^[+-] {2}.*/gm);
  return title.endsWith('default Config') && differences?.join() === '+   "compatibilityPolicy": "LENIENT",';
}

async function runTests(directory: string): Promise<TestResult[]> {
  const library = await installConfluentRegistry();
  // jest looks for no tests inside node_modules.
  cpSync(join(library, 'dist'), join(directory, 'dist'), { recursive: true });
  symlinkSync(join(library, '../..'), join(directory, 'node_modules'));
  const config = {
    roots: ['dist/e2e'],
    modulePaths: [join(await installConfluent(), '../..')],
    cacheDirectory: join(directory, 'cache'),
    transform: {},
    testTimeout: 60_000,
  };
  const jest = [await installJest(), '--config', JSON.stringify(config), '--runInBand', '--forceExit'];
  const report = ['--json', '--outputFile', 'results.json'];
  const command = [process.execPath, join(import.meta.dirname, 'with-default-ports.ts'), ...jest, ...report];
  await runProgram('unshare', [...NAMESPACES, 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh', ...command], {
    cwd: directory,
    timeoutMs: TIMEOUT_MS,
    env: { FORCE_COLOR: '0', no_proxy: 'localhost' },
  });
  const { testResults } = JSON.parse(readFileSync(join(directory, 'results.json'), 'utf8'));
  return testResults.flatMap((file: { assertionResults: TestResult[] }) => file.assertionResults);
}
