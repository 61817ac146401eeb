import { javaOptions } from '../../conformance/clients/java.ts';
import { Skipped } from '../../kit/skipped.ts';
import { playHistory } from '../history/play-history.ts';
import type { Layout } from '../kit/machine.ts';
import { type FaultKind, planFaults } from '../rounds/fault-plan.ts';
import type { Verdict } from '../rounds/verdict.ts';
import { type Scenario, type Stage, Unknown } from '../scenario.ts';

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
  async run(stage) {
    const java = await javaOptions().catch((error: Error) => {
      stage.tell(`WARNING: THE JAVA CLIENT IS SKIPPED, because it cannot be installed: ${error.message}`);
      return undefined;
    });
    const outcomes: Verdict['outcome'][] = [];
    for (let round = 0; round < stage.rounds; round++) outcomes.push(await play(stage, stage.seed + round, java));
    const count = (wanted: Verdict['outcome']) => outcomes.filter((outcome) => outcome === wanted).length;
    const clients = java === undefined ? 'the SDK only, THE JAVA CLIENT WAS SKIPPED' : 'the SDK and the Java client';
    const summary = `${stage.rounds} rounds of ${stage.seconds} s with ${clients}: ${count('failed')} failed, ${count('unknown')} unknown`;
    if (count('failed') > 0) throw new Error(summary);
    if (count('unknown') > 0) throw new Unknown(summary);
    return summary;
  },
};

async function play(stage: Stage, seed: number, java: readonly string[] | undefined): Promise<Verdict['outcome']> {
  const machines = stage.machines(settings, layout);
  const lengthMs = stage.seconds * 1000;
  const plan = planFaults({ seed, lengthMs, kinds, layout });
  const report = (line: string) => stage.tell(`seed ${seed}  ${line}`);
  const { outcome, why } = await playHistory(machines, { plan, lengthMs, javaOptions: java, report }).catch(
    (error): Verdict => {
      if (error instanceof Skipped) throw error;
      return { outcome: 'failed', why: error.message };
    },
  );
  const keep = outcome === 'failed';
  await machines.close({ keep });
  const kept = keep ? `history.jsonl, anomalies.txt and the node logs are in ${machines.directory}` : '';
  stage.tell([`${outcome}  seed ${seed}`, why, kept].filter((text) => text !== '').join('; '));
  return outcome;
}
