import { Skipped } from '../../kit/skipped.ts';
import { type FaultKind, planFaults } from '../rounds/fault-plan.ts';
import { describeEffects } from '../rounds/faults.ts';
import { playRound, type RoundOptions, type RoundResult } from '../rounds/play-round.ts';
import { type Scenario, type Stage, Unknown } from '../scenario.ts';

/** Two cores carry two clusters that sleep most of the time. */
const AT_ONCE = 2;

interface Kind extends Omit<RoundOptions, 'plan' | 'lengthMs' | 'report'> {
  /** Of all nodes, as `name=value`. */
  readonly settings: readonly string[];
  /** Undefined: as the seed has it. */
  readonly faults: readonly FaultKind[] | undefined;
}

/** Of a round that must lose records: they are lost within seconds. */
const LOSING_SECONDS = 15;

/** Everything at once, by plans drawn from seeds; a new cluster for each. Nothing acknowledged may be lost. */
export const rounds = scenario('rounds', { acks: 'all', promise: 'kept', settings: [], faults: undefined });

/** A leader that is cut off and dies takes with it what it alone had. */
export const roundsAcksOne = scenario('rounds-acks-1', {
  acks: '1',
  promise: 'broken',
  settings: [],
  faults: ['cut-off-then-power-lost'],
});

/** Without flushes, what all machines lose at once is nowhere. */
export const roundsUnflushed = scenario('rounds-unflushed', {
  acks: 'all',
  promise: 'broken',
  settings: ['log.durability=page-cache'],
  faults: ['power-lost-by-all'],
});

function scenario(name: string, kind: Kind): Scenario {
  return {
    name,
    async run(stage) {
      const results: RoundResult[] = [];
      const count = kind.promise === 'kept' ? stage.rounds : 1;
      let started = 0;
      const playOn = async () => {
        while (started < count) results.push(await play(stage, stage.seed + started++, kind));
      };
      await Promise.all(Array.from({ length: AT_ONCE }, playOn));
      const of = (wanted: RoundResult['outcome']) => results.filter(({ outcome }) => outcome === wanted).length;
      const told = `${count} rounds, ${of('failed')} failed, ${of('unknown')} unknown: ${tell(results)}`;
      if (of('failed') > 0) throw new Error(told);
      if (of('unknown') > 0) throw new Unknown(told);
      return told;
    },
  };
}

async function play(stage: Stage, seed: number, { settings, faults, ...how }: Kind): Promise<RoundResult> {
  const start = performance.now();
  const machines = stage.machines(settings);
  const lengthMs = (how.promise === 'kept' ? stage.seconds : LOSING_SECONDS) * 1000;
  const plan = planFaults({ seed, lengthMs, kinds: faults });
  const report = (line: string) => stage.tell(`seed ${seed}  ${line}`);
  const result = await playRound(machines, { ...how, plan, lengthMs, report }).catch((error): RoundResult => {
    if (error instanceof Skipped) throw error;
    return { outcome: 'failed', why: error.message, acknowledged: 0, longestGapMs: 0, effects: new Map() };
  });
  const keep = result.outcome === 'failed';
  await machines.close({ keep });
  const seconds = Math.round((performance.now() - start) / 1000);
  const more = [result.why, keep ? `see ${machines.directory}` : ''].filter((text) => text !== '');
  stage.tell([`${result.outcome}  seed ${seed}  ${seconds} s  ${tell([result])}`, ...more].join('; '));
  return result;
}

function tell(results: readonly RoundResult[]): string {
  const acknowledged = results.reduce((sum, result) => sum + result.acknowledged, 0);
  const gap = Math.max(...results.map(({ longestGapMs }) => longestGapMs));
  const faults = describeEffects(results.flatMap(({ effects }) => [...effects]));
  return [`${acknowledged} records acknowledged, longest gap ${gap} ms`, ...faults].join(', ');
}
