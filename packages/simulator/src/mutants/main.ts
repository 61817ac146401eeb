// `npm run sim:mutants`: plants known bugs, one at a time, and sees whether the tests find them.
import { availableParallelism } from 'node:os';
import { type Catch, medianSeeds } from './catch.ts';
import { type HuntOptions, readHuntOptions, SEEDS_MAX } from './hunt-options.ts';
import { hunt } from './io/hunt.ts';
import type { Mutant } from './mutant.ts';
import { mutants } from './mutants.ts';

const USAGE = `usage: npm run sim:mutants -- [options]
  --start S      first seed for each of them (1)
  --ranges N     look again from S+${SEEDS_MAX}, S+${2 * SEEDS_MAX}…, and tell the median of the seeds needed (1)
  --only ID      those with this number in docs/development/mutants.md
  --parallel N   so many at a time (one for each core)`;
const EXIT_USAGE = 64;

const options = readHuntOptions(process.argv.slice(2), mutants, availableParallelism());
if (options === undefined) {
  process.stderr.write(`${USAGE}\n`);
  process.exitCode = EXIT_USAGE;
} else {
  const caught = await huntAll(options);
  process.stdout.write(`caught ${caught} of ${options.chosen.length}\n`);
  process.exitCode = caught === options.chosen.length ? 0 : 1;
}

async function huntAll({ chosen, starts, parallel }: HuntOptions): Promise<number> {
  const rest = chosen.values();
  let caught = 0;
  const hunter = async () => {
    for (const mutant of rest) if (await isCaught(mutant, starts)) caught++;
  };
  await Promise.all(Array.from({ length: parallel }, hunter));
  return caught;
}

/** In every range of seeds. */
async function isCaught(mutant: Mutant, starts: readonly number[]): Promise<boolean> {
  const begin = performance.now();
  const catches: Catch[] = [];
  let last: Catch;
  do {
    last = await hunt(mutant, starts[catches.length]!);
    catches.push(last);
  } while (typeof last.by === 'number' && catches.length < starts.length);
  const wall = `${((performance.now() - begin) / 1000).toFixed(1)} s`;
  const median = catches.length > 1 ? `, median ${medianSeeds(catches, starts)} seeds` : '';
  const verdict = last.by === undefined ? 'missed' : 'caught';
  process.stdout.write(`${verdict} ${mutant.id} ${mutant.name} ${last.by ?? '-'} ${wall}${median}\n`);
  if (last.by !== undefined) process.stderr.write(`  ${last.problem.split('\n')[0]?.slice(0, 200)}\n`);
  return last.by !== undefined;
}
