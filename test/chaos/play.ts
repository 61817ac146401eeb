import { existsSync } from 'node:fs';
import { Skipped } from '../kit/skipped.ts';
import { Machines } from './kit/machines.ts';
import { RealCluster } from './kit/real-cluster.ts';
import { type Scenario, type Stage, Unknown } from './scenario.ts';

const SIGNALS = ['SIGINT', 'SIGTERM'];
const EXIT_INTERRUPTED = 130;

export interface PlayOptions {
  readonly port: number;
  readonly rounds: number;
  readonly seconds: number;
  readonly seed: number;
  readonly quick: boolean;
}

export interface Outcome {
  readonly result: 'passed' | 'failed' | 'skipped' | 'unknown';
  /** Figures, or why it failed was skipped, or proved nothing. */
  readonly told: string;
}

/** Plays one scenario and takes its clusters away. The files of a failed one stay, for whoever looks into it. */
export async function play(scenario: Scenario, { port, ...options }: PlayOptions): Promise<Outcome> {
  const clusters: (RealCluster | Machines)[] = [];
  let isInterrupted = false;
  const added = <Made extends RealCluster | Machines>(make: () => Made): Made => {
    if (isInterrupted) throw new Error('interrupted');
    const cluster = make();
    clusters.push(cluster);
    return cluster;
  };
  const stage: Stage = {
    ...options,
    cluster(options = {}) {
      return added(() => new RealCluster({ ...options, port }));
    },
    machines(settings, layout) {
      return added(() => new Machines(settings, layout));
    },
    tell: (line) => void process.stdout.write(`  ${line}\n`),
  };
  const interrupted = async () => {
    isInterrupted = true;
    for (const cluster of clusters) await cluster.close({ keep: false });
    process.exit(EXIT_INTERRUPTED);
  };
  for (const signal of SIGNALS) process.on(signal, interrupted);
  let outcome: Outcome;
  try {
    outcome = { result: 'passed', told: await scenario.run(stage) };
  } catch (error) {
    const { message } = error as Error;
    if (error instanceof Skipped) outcome = { result: 'skipped', told: message };
    else if (error instanceof Unknown) outcome = { result: 'unknown', told: message };
    else {
      const kept = clusters.map(({ directory }) => directory).filter((directory) => existsSync(directory));
      outcome = { result: 'failed', told: [message, ...kept].join('; see ') };
    }
  }
  if (isInterrupted) return new Promise(() => {}); // `interrupted` ends the process
  for (const cluster of clusters) await cluster.close({ keep: outcome.result === 'failed' });
  for (const signal of SIGNALS) process.off(signal, interrupted);
  return outcome;
}
