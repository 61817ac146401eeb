import { Skipped } from '../../kit/skipped.ts';
import { type FaultKind, planFaults } from '../rounds/fault-plan.ts';
import { describeEffects } from '../rounds/faults.ts';
import { type RoundOptions, type RoundResult, runRound } from '../rounds/run-round.ts';
import { type Scenario, type ScenarioContext, Unknown } from '../scenario.ts';

/** Two cores are enough for two mostly idle clusters. */
const AT_ONCE = 2;

interface Kind extends Omit<RoundOptions, 'plan' | 'lengthMs' | 'report'> {
  /** Settings for all nodes, as `name=value`. */
  readonly settings: readonly string[];
  /** If undefined, the seed chooses the kinds. */
  readonly faults: readonly FaultKind[] | undefined;
}

/** The length of a round that expects data loss, which happens within seconds. */
const LOSING_SECONDS = 15;

/**
 * Random overlapping faults, planned from a seed, on a new cluster for each round. No acknowledged record may be lost.
 */
export const rounds = scenario('rounds', { acks: 'all', expected: 'no-loss', settings: [], faults: undefined });

/** With `acks=1`, a leader that is cut off and loses power loses the records that only it had. */
export const roundsAcksOne = scenario('rounds-acks-1', {
  acks: '1',
  expected: 'loss',
  settings: [],
  faults: ['cut-off-then-power-lost'],
});

/** Without flushes, records are lost when all machines lose power at once. */
export const roundsUnflushed = scenario('rounds-unflushed', {
  acks: 'all',
  expected: 'loss',
  settings: ['log.durability=page-cache'],
  faults: ['power-lost-by-all'],
});

function scenario(name: string, kind: Kind): Scenario {
  return {
    name,
    async run(context) {
      const results: RoundResult[] = [];
      const count = kind.expected === 'no-loss' ? context.rounds : 1;
      let started = 0;
      const runRounds = async () => {
        while (started < count) results.push(await runSeed(context, context.seed + started++, kind));
      };
      await Promise.all(Array.from({ length: AT_ONCE }, runRounds));
      const of = (wanted: RoundResult['outcome']) => results.filter(({ outcome }) => outcome === wanted).length;
      const summary = `${count} rounds, ${of('failed')} failed, ${of('unknown')} unknown: ${summarize(results)}`;
      if (of('failed') > 0) throw new Error(summary);
      if (of('unknown') > 0) throw new Unknown(summary);
      return summary;
    },
  };
}

async function runSeed(
  context: ScenarioContext,
  seed: number,
  { settings, faults, ...how }: Kind,
): Promise<RoundResult> {
  const start = performance.now();
  const machines = context.machines(settings);
  const lengthMs = (how.expected === 'no-loss' ? context.seconds : LOSING_SECONDS) * 1000;
  const plan = planFaults({ seed, lengthMs, kinds: faults });
  const report = (line: string) => context.log(`seed ${seed}  ${line}`);
  const result = await runRound(machines, { ...how, plan, lengthMs, report }).catch((error): RoundResult => {
    if (error instanceof Skipped) throw error;
    return { outcome: 'failed', why: error.message, acknowledged: 0, longestGapMs: 0, effects: new Map() };
  });
  const keep = result.outcome === 'failed';
  await machines.cluster.close({ keep });
  const seconds = Math.round((performance.now() - start) / 1000);
  const more = [result.why, keep ? `see ${machines.cluster.directory}` : ''].filter((text) => text !== '');
  context.log([`${result.outcome}  seed ${seed}  ${seconds} s  ${summarize([result])}`, ...more].join('; '));
  return result;
}

function summarize(results: readonly RoundResult[]): string {
  const acknowledged = results.reduce((sum, result) => sum + result.acknowledged, 0);
  const gap = Math.max(...results.map(({ longestGapMs }) => longestGapMs));
  const faults = describeEffects(results.flatMap(({ effects }) => [...effects]));
  return [`${acknowledged} records acknowledged, longest gap ${gap} ms`, ...faults].join(', ');
}
