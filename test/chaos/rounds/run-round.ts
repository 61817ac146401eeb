import { ClientHistory, historyChecks } from '@moldau/simulator';
import { compareReplicas } from '../../kit/replica-bytes.ts';
import type { Machines } from '../kit/machines.ts';
import { type Evaluation, type Expectation, evaluateRound } from './evaluate-round.ts';
import type { FaultKind, PlannedFault } from './fault-plan.ts';
import { injectFaults } from './faults.ts';
import { GapWatch } from './gap-watch.ts';
import { PARTITIONS, TOPIC, WatchedClients } from './watched-clients.ts';

export interface RoundOptions {
  readonly plan: readonly PlannedFault[];
  readonly lengthMs: number;
  readonly acks: 'all' | '1';
  readonly expected: Expectation;
  /** Prints a line of diagnostics while the round runs. */
  readonly report: (line: string) => void;
}

export interface RoundResult extends Evaluation {
  readonly acknowledged: number;
  readonly longestGapMs: number;
  /** How often each kind of fault took effect. */
  readonly effects: ReadonlyMap<FaultKind, number>;
}

/** After these faults a node is allowed to exit. */
const fatalFaults: readonly FaultKind[] = ['disk-full', 'flush-failed'];

/** Runs clients under the planned faults, repairs the faults, and checks what the clients saw. */
export async function runRound(machines: Machines, options: RoundOptions): Promise<RoundResult> {
  const { plan, lengthMs, acks, expected, report } = options;
  const violations: string[] = [];
  // The SDK's consumer does not expose the high watermark, which P17 needs.
  const checks = historyChecks().filter(({ name }) => !name.startsWith('P17 '));
  const history = new ClientHistory(checks, ({ check, what }) => violations.push(`${check}: ${what}`));
  await machines.up();
  const client = await machines.cluster.connect();
  await client.admin.createTopic({ name: TOPIC, partitions: PARTITIONS });
  const clients = new WatchedClients(client, history, acks);
  using gaps = new GapWatch(machines, () => clients.producers, report);
  const effects = await injectFaults(machines, plan, lengthMs, gaps);
  try {
    await clients.finish();
    await compareReplicas(machines.cluster, client, TOPIC);
    await clients.readAll();
  } catch (error) {
    violations.push(`L1 the cluster recovers: ${(error as Error).message}`);
  }
  if (expected === 'no-loss') {
    for (const [error, records] of clients.failures)
      violations.push(`L1 every record is delivered: ${records} failed, ${error}`);
    for (const { id, crashes } of machines.all)
      if (!plan.some(({ kind, machine }) => machine === id && fatalFaults.includes(kind))) violations.push(...crashes);
  }
  const { acknowledgedCount: acknowledged } = history;
  const sum = [...effects.values()].reduce((total, count) => total + count, 0);
  const evaluation = evaluateRound({ expected, acknowledged, effects: sum, checks, violations });
  return { ...evaluation, acknowledged, longestGapMs: Math.round(clients.longestGapMs), effects };
}
