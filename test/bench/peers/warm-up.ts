// Warms a cluster in steps until its results stop improving.

import { compilerSeconds, usageOf } from '../../kit/clusters/node-usage.ts';
import type { System } from '../../kit/clusters/system.ts';
import { mean } from '../../kit/statistics.ts';
import type { Measurements } from './compare-peers.ts';
import { advantage, type Metric } from './row.ts';

/** All are seconds of load. */
export interface WarmUpLimits {
  readonly step: number;
  readonly least: number;
  readonly most: number;
}

export interface Step {
  readonly measured: Measurements;
  /** The part of the nodes' CPU time that the JVM's compilers took. */
  readonly compiling: number;
}

/** The last steps are compared with as many steps before them. */
const WINDOW = 2;
const IMPROVEMENT_MAX = 1.03;
const COMPILING_MAX = 0.05;

/** `run` puts the system under load for some seconds. If the limit ends the warm-up, `unsteady` gives the reason. */
export async function warmUntilSteady(
  system: System,
  metrics: readonly Metric[],
  { step, least, most }: WarmUpLimits,
  run: (seconds: number) => Promise<Measurements>,
): Promise<{ seconds: number; unsteady?: string }> {
  const steps: Step[] = [];
  for (let seconds = 0; ; seconds = steps.length * step) {
    const unsteady = most === 0 ? undefined : whyUnsteady(steps, metrics);
    if (unsteady === undefined && seconds >= least) return { seconds };
    if (unsteady !== undefined && seconds >= most) return { seconds, unsteady };
    const [cpuBefore, compilerBefore] = [usageOf(system).cpuSeconds, compilerSeconds(system)];
    const measured = await run(step);
    const cpuSeconds = usageOf(system).cpuSeconds - cpuBefore;
    steps.push({ measured, compiling: (compilerSeconds(system) - compilerBefore) / cpuSeconds });
  }
}

/**
 * Returns undefined if the JVM has nearly stopped compiling, and neither the workload's first metric nor its first rate
 * improves any longer. The rate alone would not do: it stalls for many seconds while the compilers work through their queue.
 */
export function whyUnsteady(steps: readonly Step[], metrics: readonly Metric[]): string | undefined {
  if (steps.length < 2 * WINDOW) return 'it was too short to show a trend';
  const [earlier, last] = [steps.slice(-2 * WINDOW, -WINDOW), steps.slice(-WINDOW)];
  const compiling = mean(last.map((step) => step.compiling));
  if (compiling > COMPILING_MAX) return `its compilers still took ${Math.ceil(100 * compiling)} % of its CPU time`;
  const watched = [metrics[0]!, metrics.find(({ better }) => better === 'more') ?? metrics[0]!];
  const improving = watched.find((of) => {
    const average = (some: readonly Step[]) => mean(some.map(({ measured }) => measured[of.metric]!));
    return advantage(of, average(last), average(earlier)) > IMPROVEMENT_MAX;
  });
  return improving && `its result for "${improving.metric}" was still improving`;
}
