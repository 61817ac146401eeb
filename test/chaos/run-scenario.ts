import { existsSync } from 'node:fs';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { RealCluster } from '../kit/clusters/real-cluster.ts';
import { Skipped } from '../kit/skipped.ts';
import { checkLeaks, liveSockets } from './kit/leaks.ts';
import { Machines } from './kit/machines.ts';
import { ServerProcesses } from './kit/server-processes.ts';
import { type Scenario, type ScenarioContext, Unknown } from './scenario.ts';

type Cluster = RealCluster | Machines | ServerProcesses | ProcessCluster;

const SIGNALS = ['SIGINT', 'SIGTERM'];
const EXIT_INTERRUPTED = 130;

export interface RunOptions {
  readonly port: number;
  readonly rounds: number;
  readonly seconds: number;
  readonly seed: number;
  readonly quick: boolean;
}

export interface Outcome {
  readonly result: 'passed' | 'failed' | 'skipped' | 'unknown';
  /** The scenario's statistics, or why it failed, was skipped or proved nothing. */
  readonly summary: string;
}

/** Runs one scenario and stops its clusters. The files of a failed scenario are kept for inspection. */
export async function runScenario(scenario: Scenario, { port, ...options }: RunOptions): Promise<Outcome> {
  const clusters: Cluster[] = [];
  let isInterrupted = false;
  const added = <Made extends Cluster>(make: () => Made): Made => {
    if (isInterrupted) throw new Error('interrupted');
    const cluster = make();
    clusters.push(cluster);
    return cluster;
  };
  const context: ScenarioContext = {
    ...options,
    cluster(options = {}) {
      return added(() => new RealCluster({ ...options, port }));
    },
    machines(settings, layout) {
      return added(() => new Machines(settings, layout));
    },
    servers(namespaces) {
      return added(() => new ServerProcesses(port, namespaces));
    },
    nodes: () => added(() => new ProcessCluster()),
    log: (line) => void process.stdout.write(`  ${line}\n`),
  };
  const interrupted = async () => {
    isInterrupted = true;
    for (const cluster of clusters) await cluster.close({ keep: false });
    process.exit(EXIT_INTERRUPTED);
  };
  for (const signal of SIGNALS) process.on(signal, interrupted);
  let outcome: Outcome;
  try {
    const liveBefore = liveSockets();
    outcome = { result: 'passed', summary: await scenario.run(context) };
    await checkLeaks(clusters, liveBefore);
  } catch (error) {
    const { message } = error as Error;
    if (error instanceof Skipped) outcome = { result: 'skipped', summary: message };
    else if (error instanceof Unknown) outcome = { result: 'unknown', summary: message };
    else {
      const kept = clusters.map(({ directory }) => directory).filter((directory) => existsSync(directory));
      outcome = { result: 'failed', summary: [message, ...kept].join('; see ') };
    }
  }
  if (isInterrupted) return new Promise(() => {}); // `interrupted` ends the process
  for (const cluster of clusters) await cluster.close({ keep: outcome.result === 'failed' });
  for (const signal of SIGNALS) process.off(signal, interrupted);
  return outcome;
}
