import { javaOptions } from '../../kit/clients/java.ts';
import { Skipped } from '../../kit/skipped.ts';
import { runHistory } from '../history/run-history.ts';
import type { Layout } from '../kit/machine.ts';
import type { Evaluation } from '../rounds/evaluate-round.ts';
import { type FaultKind, planFaults } from '../rounds/fault-plan.ts';
import { type Scenario, type ScenarioContext, Unknown } from '../scenario.ts';

/** More brokers than replicas. The controllers are separate nodes, so a firewall can delay a broker's metadata and nothing else. */
const layout: Layout = { brokers: [1, 2, 3, 4, 5], controllers: [6, 7, 8] };

const settings = [
  // The Java client would otherwise create a topic that it uses before the workload's own request arrives.
  'auto.create.topics.enable=false',
  'group.initial.rebalance.delay.ms=0',
  // Each broker leads two partitions of each internal topic at first.
  'offsets.topic.num.partitions=10',
  'transaction.state.log.num.partitions=10',
];

const kinds: readonly FaultKind[] = [
  ...(['killed', 'cut-off', 'metadata-lags'] as const).flatMap((kind) => [kind, kind]),
  ...(['paused', 'cut-from-all', 'cut-from-one', 'cut-one-way', 'connections-reset'] as const),
];

/** A black-box check of what the SDK and the Java client see under faults, after Jepsen's Kafka workload. */
export const history: Scenario = {
  name: 'history',
  rounds: 1,
  async run(context) {
    const java = await javaOptions().catch((error: Error) => {
      context.log(`WARNING: THE JAVA CLIENT IS SKIPPED, because it cannot be installed: ${error.message}`);
      return undefined;
    });
    const outcomes: Evaluation['outcome'][] = [];
    for (let round = 0; round < context.rounds; round++)
      outcomes.push(await runSeed(context, context.seed + round, java));
    const count = (wanted: Evaluation['outcome']) => outcomes.filter((outcome) => outcome === wanted).length;
    const clients = java === undefined ? 'the SDK only, THE JAVA CLIENT WAS SKIPPED' : 'the SDK and the Java client';
    const summary = `${context.rounds} rounds of ${context.seconds} s with ${clients}: ${count('failed')} failed, ${count('unknown')} unknown`;
    if (count('failed') > 0) throw new Error(summary);
    if (count('unknown') > 0) throw new Unknown(summary);
    return summary;
  },
};

async function runSeed(
  context: ScenarioContext,
  seed: number,
  java: readonly string[] | undefined,
): Promise<Evaluation['outcome']> {
  const machines = context.machines(settings, layout);
  const lengthMs = context.seconds * 1000;
  const plan = planFaults({ seed, lengthMs, kinds, layout });
  const report = (line: string) => context.log(`seed ${seed}  ${line}`);
  const { outcome, why } = await runHistory(machines, { plan, lengthMs, javaOptions: java, report }).catch(
    (error): Evaluation => {
      if (error instanceof Skipped) throw error;
      return { outcome: 'failed', why: error.message };
    },
  );
  const keep = outcome === 'failed';
  await machines.cluster.close({ keep });
  const kept = keep ? `history.jsonl, anomalies.txt and the node logs are in ${machines.cluster.directory}` : '';
  context.log([`${outcome}  seed ${seed}`, why, kept].filter((text) => text !== '').join('; '));
  return outcome;
}
