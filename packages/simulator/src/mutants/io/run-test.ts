import { fileURLToPath } from 'node:url';
import { type CliOptions, startVitest } from 'vitest/node';
import type { FailedTest } from '../detection.ts';
import { type Edit, mutate } from '../mutant.ts';

const root = fileURLToPath(new URL('../../../../../', import.meta.url));

/** Runs a test, given by its path below `packages/`, with the edits applied to its imports. Returns its failures. */
export async function runTest(
  test: string,
  edits: readonly Edit[],
  limits: Pick<CliOptions, 'bail'> = {},
): Promise<FailedTest[]> {
  const mutantPlugin = {
    name: 'mutant',
    enforce: 'pre',
    transform(source: string, id: string) {
      const here = edits.filter(({ file }) => id.endsWith(`/packages/${file}`));
      return here.length === 0 ? undefined : here.reduce(mutate, source);
    },
  } as const;
  // A module cache would leak one mutant into the next.
  const settings: CliOptions = {
    fsModuleCache: false,
    root,
    config: false,
    watch: false,
    reporters: [{}],
    include: [test.startsWith('../') ? test.slice(3) : `packages/**/${test}`],
    // A wait must fail before its test times out, because a timeout is no detection.
    expect: { poll: { timeout: 60_000 } },
    testTimeout: 180_000,
    hookTimeout: 180_000,
    ...limits,
  };
  const vitest = await startVitest('test', [], settings, { plugins: [mutantPlugin] });
  const tests = vitest.state.getTestModules().flatMap((module) => [...module.children.allTests()]);
  const failed = tests.filter((each) => each.result().state === 'failed');
  await vitest.close();
  if (tests.length === 0) throw new Error(`${test} does not exist, or cannot be loaded`);
  process.exitCode = 0; // the test is expected to fail
  return failed.map((each) => ({ name: each.fullName, message: each.result().errors?.[0]?.message ?? '' }));
}
