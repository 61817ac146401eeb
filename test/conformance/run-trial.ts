import { countRequests, highestVersions, requestsBetween } from './request-counts.ts';
import type { Row } from './rows.ts';
import { type Stage, type Step, type Steps, type Trial, Unsayable } from './trial.ts';

/** Yields a row for each step, or a single row if the installation or the setup fails. */
export async function* runTrial(
  trial: Trial,
  installed: Promise<string>,
  { allowMissing, ...stage }: Stage & { /** Skip a client that cannot be installed. */ allowMissing: boolean },
): AsyncGenerator<Row> {
  const row = { client: trial.name, version: '', api: null, apiVersion: null };
  let steps: Steps;
  const before = await countRequests(stage.cluster.nodes);
  try {
    row.version = await installed;
  } catch (error) {
    return yield { ...row, scenario: 'install', result: allowMissing ? 'skipped' : 'failed', note: said(error) };
  }
  try {
    steps = await trial.begin(stage);
  } catch (error) {
    return yield { ...row, scenario: 'begin', result: 'failed', note: said(error) };
  }
  for (const step of steps.steps) {
    const outcome = await attempt(step);
    const versions = highestVersions(requestsBetween(before, await countRequests(stage.cluster.nodes)));
    yield { ...row, scenario: step.scenario, ...asked(step, versions), ...outcome };
  }
  await steps.end();
}

async function attempt(step: Step): Promise<Pick<Row, 'result' | 'note'>> {
  try {
    const note = await step.run();
    return { result: 'passed', ...(note !== undefined && { note }) };
  } catch (error) {
    return { result: error instanceof Unsayable ? 'skipped' : 'failed', note: said(error) };
  }
}

function asked({ apis }: Step, versions: ReadonlyMap<string, number>): Pick<Row, 'api' | 'apiVersion'> {
  const api = apis.find((name) => versions.has(name));
  return { api: api ?? null, apiVersion: versions.get(api ?? '') ?? null };
}

function said(error: unknown): string {
  return (error instanceof Error ? error.message : String(error)).replaceAll(/\s+/g, ' ');
}
