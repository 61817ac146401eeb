// `npm run models` exhaustively searches small systems built from production classes. Exit codes: 0 clean, 1 invariant
// violated, 4 unknown (a search ended before it had tried every path with one fault), 64 usage error.
import { parseArgs } from 'node:util';
import type { Exploration } from './explore.ts';
import { searchMutant } from './io/search-mutant.ts';
import { LONG_MODEL_STATES, longModels, type ModelName, modelNames, search } from './models.ts';
import { modelMutants } from './mutants.ts';

const USAGE = `usage: npm run models -- [options]
  --states N    distinct states to visit in each model (1000000); below ${LONG_MODEL_STATES} the long models need --only
  --minutes M   time limit for each model
  --only NAME   ${modelNames.join(', ')}
  --json        print one JSON object per model
  --mutants     apply known bugs and report whether the models detect them`;
const EXIT_USAGE = 64;
const EXIT_UNKNOWN = 4;

interface Options {
  readonly names: readonly ModelName[];
  readonly statesMax: number;
  readonly minutes: number;
  readonly json: boolean;
  readonly mutants: boolean;
}

const options = readOptions();
if (typeof options === 'string') {
  process.stderr.write(`${options}\n${USAGE}\n`);
  process.exitCode = EXIT_USAGE;
} else process.exitCode = options.mutants ? await searchMutants(options) : searchAll(options);

function searchAll({ names, statesMax, minutes, json }: Options): number {
  const begin = performance.now();
  const results = names.map((name) => {
    const start = performance.now();
    const result = search(name, { statesMax, isOver: () => performance.now() - start > minutes * 60_000 });
    const seconds = Math.round((performance.now() - start) / 1000);
    print(json ? JSON.stringify({ model: name, ...result, seconds }) : describe(name, result, seconds));
    return result;
  });
  const clean = results.filter((result) => result.problem === undefined && hasTriedEnough(result)).length;
  const states = results.reduce((sum, result) => sum + total(result), 0);
  const wall = Math.round((performance.now() - begin) / 1000);
  print(`models ${names.length}, clean ${clean}, states ${states}, wall ${wall} s`);
  if (results.some(({ problem }) => problem !== undefined)) return 1;
  return clean === names.length ? 0 : EXIT_UNKNOWN;
}

async function searchMutants({ names, statesMax }: Options): Promise<number> {
  const chosen = modelMutants.filter(({ model }) => names.includes(model));
  let caught = 0;
  for (const { name, model, edits } of chosen) {
    const { problem } = await searchMutant({ name, model, edits }, statesMax);
    if (problem !== undefined) caught++;
    print(
      `${problem === undefined ? 'missed' : 'caught'} ${model}: ${name}${problem === undefined ? '' : ` (${problem})`}`,
    );
  }
  print(`caught ${caught} of ${chosen.length}`);
  return caught === chosen.length ? 0 : 1;
}

function describe(name: ModelName, result: Exploration, seconds: number): string {
  const { problem, trace, states } = result;
  if (problem !== undefined) return [`${name}: ${problem}`, ...trace.map((what) => `  ${what}`)].join('\n');
  const byFaults = states.map((count, faults) => `${count} with ${faults}`).join(', ');
  const part = result.isComplete ? '' : ' (not all)';
  const caveat = hasTriedEnough(result) ? '' : '; unknown: not all paths with one fault were tried';
  return `${name}: ${total(result)} states in ${seconds} s; by faults needed: ${byFaults}${part}${caveat}`;
}

function total({ states }: Exploration): number {
  return states.reduce((sum, count) => sum + count, 0);
}

/** Whether all paths with one fault were tried. The last count of an incomplete search is partial. */
function hasTriedEnough({ states, isComplete }: Exploration): boolean {
  return isComplete || states.length > 2;
}

/** Returns the options, or an error message. */
function readOptions(): Options | string {
  try {
    const text = { type: 'string' } as const;
    const flag = { type: 'boolean', default: false } as const;
    const { values } = parseArgs({
      options: { states: text, minutes: text, only: text, json: flag, mutants: flag },
    });
    const names = modelNames.filter((name) => values.only === undefined || name === values.only);
    if (names.length === 0) return `--only is '${values.only}'; it must be one of ${modelNames.join(', ')}`;
    const statesMax = Number(values.states ?? 1_000_000);
    if (!(Number.isSafeInteger(statesMax) && statesMax > 0))
      return `--states is '${values.states}'; it must be a positive whole number`;
    const minutes = Number(values.minutes ?? Number.POSITIVE_INFINITY);
    if (!(minutes > 0)) return `--minutes is '${values.minutes}'; it must be a positive number`;
    const isShort = values.only === undefined && statesMax < LONG_MODEL_STATES;
    const chosen = names.filter((name) => !(isShort && longModels.includes(name)));
    return { names: chosen, statesMax, minutes, json: values.json, mutants: values.mutants };
  } catch (error) {
    return (error as Error).message;
  }
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
