import { type ConformanceTest, type Step, type Steps, type TestContext, Unsupported } from './conformance-test.ts';
import { countRequests, highestVersions, requestsBetween } from './request-counts.ts';
import type { Row } from './rows.ts';

/** Yields a row for each step, or a single row if the installation or the setup fails. */
export async function* runTest(
  test: ConformanceTest,
  installed: Promise<string>,
  { allowMissing, ...context }: TestContext & { /** Skip a client that cannot be installed. */ allowMissing: boolean },
): AsyncGenerator<Row> {
  const row = { client: test.name, version: '', api: null, apiVersion: null };
  let steps: Steps;
  const before = await countRequests(context.cluster.nodes);
  try {
    row.version = await installed;
  } catch (error) {
    return yield { ...row, scenario: 'install', result: allowMissing ? 'skipped' : 'failed', note: messageOf(error) };
  }
  try {
    steps = await test.begin(context);
  } catch (error) {
    return yield { ...row, scenario: 'begin', result: 'failed', note: messageOf(error) };
  }
  for (const step of steps.steps) {
    const outcome = await attempt(step);
    const versions = highestVersions(requestsBetween(before, await countRequests(context.cluster.nodes)));
    yield { ...row, scenario: step.scenario, ...apiOf(step, versions), ...outcome };
  }
  await steps.end();
}

async function attempt(step: Step): Promise<Pick<Row, 'result' | 'note'>> {
  try {
    const note = await step.run();
    return { result: 'passed', ...(note !== undefined && { note }) };
  } catch (error) {
    return { result: error instanceof Unsupported ? 'skipped' : 'failed', note: messageOf(error) };
  }
}

function apiOf({ apis }: Step, versions: ReadonlyMap<string, number>): Pick<Row, 'api' | 'apiVersion'> {
  const api = apis.find((name) => versions.has(name));
  return { api: api ?? null, apiVersion: versions.get(api ?? '') ?? null };
}

function messageOf(error: unknown): string {
  return (error instanceof Error ? error.message : String(error)).replaceAll(/\s+/g, ' ');
}
