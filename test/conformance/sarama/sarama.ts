import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { BackgroundProgram } from '../../kit/programs/background-program.ts';
import { type ConformanceTest, type Step, Unsupported } from '../conformance-test.ts';
import { type GoTestResult, parseGoTestOutput } from './go-test-output.ts';
import { ProxiedCluster } from './proxied-cluster.ts';
import { buildSaramaTests, buildToxiproxy, SARAMA_VERSION, type SaramaBuild } from './sarama-build.ts';

/** The tests choose their features by this version. It is the one that Sarama itself tests with. */
const KAFKA_VERSION = '4.3.1';

/** Sarama skips the tests that run Java inside its containers, and one that its authors have disabled. Any other skip is a failure. */
const EXPECTED_SKIP = /requires docker compose exec|TestReadOnlyAndAllCommittedMessages is periodically failing/;

/** Sarama's own functional tests, on a cluster of their own. Each is one step. */
export const sarama: ConformanceTest = {
  name: 'sarama',
  async install() {
    await Promise.all([buildSaramaTests(), buildToxiproxy()]);
    return SARAMA_VERSION;
  },
  async begin({ cluster }) {
    const build = await buildSaramaTests();
    const directory = join(cluster.directory, 'sarama');
    const log = join(directory, 'tests.log');
    const exitCode = await runTests(build, directory, log);
    const output = readFileSync(log, 'utf8');
    const results = parseGoTestOutput(output);
    if (exitCode !== 0 && ![...results.values()].some(({ outcome }) => outcome === 'FAIL'))
      throw new Error(
        `the tests ended with exit code ${exitCode}: ${/^panic: .*/m.exec(output)?.[0] ?? ''}; see ${log}`,
      );
    const steps = build.tests.map(
      (name): Step => ({ scenario: name, apis: [], run: async () => expectPass(results.get(name)) }),
    );
    return { steps, end: async () => {} };
  },
};

async function runTests({ program, tests }: SaramaBuild, directory: string, log: string): Promise<number | null> {
  await using nodes = new ProxiedCluster(directory);
  const env = { ...process.env, ...(await nodes.start(await buildToxiproxy())), KAFKA_VERSION };
  const words = ['-test.v', '-test.timeout=15m', `-test.run=^(${tests.join('|')})$`];
  return await new BackgroundProgram(program, words, log, { env, cwd: directory }).exitCode;
}

function expectPass(result: GoTestResult | undefined): undefined {
  if (result?.outcome === undefined) throw new Error('the test did not finish');
  if (result.outcome === 'PASS') return undefined;
  const lines = result.lines.join(' ').slice(-1_000);
  throw result.outcome === 'SKIP' && EXPECTED_SKIP.test(lines) ? new Unsupported(lines) : new Error(lines);
}
