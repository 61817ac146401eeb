import { percentile, spread } from '../../kit/statistics.ts';
import { watchIdle } from '../calibration.ts';
import { type Row, SIX, type TieredBench } from './tiered-bench.ts';

interface Run {
  readonly p99Ms: number;
  /** The share of all cores' time, from 0 to 1. */
  readonly idle: number;
  readonly lagMs: number;
}

const BUSY_SHARE = 0.5;
/** Filling the topics also warms up the JIT, whose work would otherwise lower the rate that counts as half idle. */
const RATE_FILLING = 20e6;
const RATE_FIRST = 10e6;
/** Other programs may keep the machine busy at any rate. */
const RATE_MIN = 2e6;
const RATE_ADJUSTMENTS = 4;
const ADJUSTMENT_SECONDS = 4;
const TOPICS = ['steady-local', 'steady-tiered'] as const;

/** Writes to a local and a tiered topic in turn, at the rate at which the local one leaves the machine half idle. */
export async function produceLatency(bench: TieredBench, runs: number, seconds: number): Promise<Row[]> {
  // In one cycle, every partition closes one segment. A run has whole cycles, so it has its full share of uploads.
  const cycleBytes = SIX.length * bench.segmentBytes;
  for (const topic of TOPICS) {
    await bench.create(topic, SIX, topic === 'steady-tiered');
    // Local retention has begun after this, and segments close early in each cycle, so that a run includes all its uploads.
    await bench.write(topic, RATE_FILLING, (bytes) => bytes >= 2.85 * cycleBytes);
  }
  await bench.settled('steady-tiered');
  const rate = await halfIdleRate(bench);
  const runBytes = Math.ceil((rate * seconds) / cycleBytes) * cycleBytes;
  const [local, tiered]: [Run[], Run[]] = [[], []];
  for (let round = 0; round < runs; round++) {
    await bench.settled('steady-tiered');
    local.push(await run(bench, 'steady-local', rate, runBytes));
    tiered.push(await run(bench, 'steady-tiered', rate, runBytes));
  }
  await bench.verify('steady-tiered');
  const both = (value: (run: Run) => number, unit: string) =>
    [tiered, local].map((each) => withRange(each.map(value), 0, unit)).join(', ');
  const ratios = tiered.map(({ p99Ms }, round) => p99Ms / local[round]!.p99Ms);
  return [
    ['Steady load', `${(rate / 1e6).toFixed(1)} MB/s, ${runs} runs of ${(runBytes / rate).toFixed(0)} s each`, ''],
    ['Idle share of the cores, tiered and local', both(({ idle }) => 100 * idle, ' %'), 'about 50 %'],
    ['Produce p99, tiered and local', both(({ p99Ms }) => p99Ms, ' ms'), ''],
    ['Their ratio', withRange(ratios, 2, ''), 'at most 2'],
    ['Largest upload lag', `${(Math.max(...tiered.map(({ lagMs }) => lagMs)) / 1000).toFixed(1)} s`, 'below 30 s'],
  ];
}

/** This takes several steps, because the CPU time is not proportional to the rate. */
async function halfIdleRate(bench: TieredBench): Promise<number> {
  await bench.create('adjustment', SIX, false);
  let rate = RATE_FIRST;
  for (let step = 0; step < RATE_ADJUSTMENTS; step++) {
    const { idle } = await run(bench, 'adjustment', rate, rate * ADJUSTMENT_SECONDS);
    rate = Math.max(RATE_MIN, (rate * BUSY_SHARE) / (1 - idle));
  }
  return rate;
}

async function run(bench: TieredBench, topic: string, rate: number, runBytes: number): Promise<Run> {
  const idleShare = watchIdle();
  const [latencies, lagMs] = await bench.withLag(topic, () => bench.write(topic, rate, (bytes) => bytes >= runBytes));
  const [p99Ms, idle] = [percentile(latencies, 0.99), idleShare()];
  const load = `${(rate / 1e6).toFixed(1)} MB/s, ${(100 * idle).toFixed(0)} % idle`;
  process.stderr.write(`${topic}: ${load}, p99 ${p99Ms.toFixed(0)} ms\n`);
  return { p99Ms, idle, lagMs };
}

/** The median, and the range in parentheses. */
function withRange(values: readonly number[], digits: number, unit: string): string {
  const { median, min, max } = spread(values);
  return `${median.toFixed(digits)}${unit} (${min.toFixed(digits)} to ${max.toFixed(digits)})`;
}
