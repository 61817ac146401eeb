import { ClientHistory, historyChecks } from '@moldau/simulator';
import { compareReplicas } from '../../kit/replica-bytes.ts';
import type { Machines } from '../kit/machines.ts';
import type { FaultKind, PlannedFault } from './fault-plan.ts';
import { inflict } from './faults.ts';
import { GapWatch } from './gap-watch.ts';
import { judge, type Promised, type Verdict } from './verdict.ts';
import { PARTITIONS, TOPIC, WatchedClients } from './watched-clients.ts';

export interface RoundOptions {
  readonly plan: readonly PlannedFault[];
  readonly lengthMs: number;
  readonly acks: 'all' | '1';
  readonly promise: Promised;
  /** Prints a line of diagnostics while the round runs. */
  readonly report: (line: string) => void;
}

export interface RoundResult extends Verdict {
  readonly acknowledged: number;
  readonly longestGapMs: number;
  /** How often each kind of fault took effect. */
  readonly effects: ReadonlyMap<FaultKind, number>;
}

/** After these a node may give up, and says so in its log. */
const ruinous: readonly FaultKind[] = ['disk-full', 'flush-failed'];

/** Clients at work while machines suffer; then all heals, and what the clients saw is judged. */
export async function playRound(machines: Machines, options: RoundOptions): Promise<RoundResult> {
  const { plan, lengthMs, acks, promise, report } = options;
  const violations: string[] = [];
  // The SDK's consumer does not tell the high watermark.
  const checks = historyChecks().filter(({ name }) => !name.startsWith('P17 '));
  const history = new ClientHistory(checks, ({ check, what }) => violations.push(`${check}: ${what}`));
  await machines.up();
  const client = await machines.client();
  await client.admin.createTopic({ name: TOPIC, partitions: PARTITIONS });
  const clients = new WatchedClients(client, history, acks);
  using gaps = new GapWatch(machines, () => clients.producers, report);
  const effects = await inflict(machines, plan, lengthMs, gaps);
  try {
    await clients.finish();
    await compareReplicas(machines, client, TOPIC);
    await clients.readAll();
  } catch (error) {
    violations.push(`L1 all is well in the end: ${(error as Error).message}`);
  }
  if (promise === 'kept') {
    for (const [error, records] of clients.failures)
      violations.push(`L1 all is delivered: ${records} failed, ${error}`);
    for (const { id, collapses } of machines.all)
      if (!plan.some(({ kind, machine }) => machine === id && ruinous.includes(kind))) violations.push(...collapses);
  }
  const { acknowledgedCount: acknowledged } = history;
  const sum = [...effects.values()].reduce((total, count) => total + count, 0);
  const verdict = judge({ promise, acknowledged, effects: sum, checks, violations });
  return { ...verdict, acknowledged, longestGapMs: Math.round(clients.longestGapMs), effects };
}
