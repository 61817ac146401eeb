import { existsSync } from 'node:fs';
import { moldau } from '../kit/clusters/node-process.ts';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { Skipped } from '../kit/skipped.ts';
import { checkLeaks, liveSockets } from './kit/leaks.ts';
import { Machines } from './kit/machines.ts';
import { type Scenario, type ScenarioContext, Unknown } from './scenario.ts';

const SIGNALS = ['SIGINT', 'SIGTERM'];
const EXIT_INTERRUPTED = 130;
const PORT_STEP = 10;

export interface RunOptions {
  readonly port: number;
  readonly rounds: number;
  readonly seconds: number;
  readonly minutes: number;
  readonly scale: number;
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
  const clusters: ProcessCluster[] = [];
  let isInterrupted = false;
  const context: ScenarioContext = {
    ...options,
    port,
    cluster(options) {
      if (isInterrupted) throw new Error('interrupted');
      clusters.push(new ProcessCluster({ ...options, port, quiet: true }));
      return clusters.at(-1)!;
    },
    machines: (settings, layout) => new Machines(context.cluster(), settings, layout),
    servers(count) {
      const cluster = context.cluster();
      for (let id = 1; id <= count; id++) {
        const first = port + (id - 1) * PORT_STEP;
        const node = cluster.place(id, { ports: [first, first + 1, first + 2], program: moldau });
        node.configure({ listeners: `PLAINTEXT://${node.client}` });
      }
      return cluster;
    },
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
