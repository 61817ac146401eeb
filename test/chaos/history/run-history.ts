import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Machines } from '../kit/machines.ts';
import type { Evaluation } from '../rounds/evaluate-round.ts';
import type { PlannedFault } from '../rounds/fault-plan.ts';
import { describeEffects, injectFaults } from '../rounds/faults.ts';
import { GapWatch } from '../rounds/gap-watch.ts';
import { checkHistory } from './check-history.ts';
import { measureCoverage } from './coverage.ts';
import { evaluateHistory } from './evaluate-history.ts';
import { HistoryLog, partitionName } from './history-log.ts';
import { IndexedHistory } from './indexed-history.ts';
import { Workload } from './workload.ts';

export interface HistoryOptions {
  readonly plan: readonly PlannedFault[];
  readonly lengthMs: number;
  /** Undefined: the Java client is not available. */
  readonly javaOptions: readonly string[] | undefined;
  readonly report: (line: string) => void;
}

/** Examples printed per kind of anomaly. `anomalies.txt` has all of them. */
const EXAMPLES = 3;

/** Runs the workload under the planned faults and checks its history, which it leaves in the cluster's directory. */
export async function runHistory(machines: Machines, options: HistoryOptions): Promise<Evaluation> {
  const { plan, lengthMs, javaOptions, report } = options;
  await machines.up();
  using log = new HistoryLog(join(machines.cluster.directory, 'history.jsonl'));
  using workload = new Workload(machines.cluster, await machines.cluster.connect(), log, javaOptions);
  await workload.start();
  using gaps = new GapWatch(machines, () => workload.producers, report);
  const effects = await injectFaults(machines, plan, lengthMs, {
    began(fault) {
      log.note(`${fault.kind} begins at node ${fault.machine}`);
      gaps.began(fault);
      workload.growDuring(fault);
    },
    ended(fault) {
      log.note(`${fault.kind} ends at node ${fault.machine}`);
      gaps.ended(fault);
    },
  });
  const problems = [...(await workload.finish()), ...machines.all.flatMap(({ crashes }) => crashes)];

  const history = new IndexedHistory(log.events);
  const anomalies = checkHistory(history);
  const added = new Set(workload.topics.added.map(partitionName));
  const kinds = javaOptions === undefined ? ['sdk'] : ['sdk', 'java'];
  const coverage = new Map(kinds.map((kind) => [kind, measureCoverage(history, `${kind}-`, added)]));
  for (const [kind, counted] of coverage)
    report(
      `${kind}: ${Object.entries(counted)
        .map(([activity, count]) => `${count} ${activity}`)
        .join(', ')}`,
    );
  report(`faults: ${describeEffects(effects).join(', ')}`);
  for (const ofKind of Map.groupBy(anomalies, ([kind]) => kind).values())
    for (const anomaly of ofKind.slice(0, EXAMPLES)) report(anomaly.join(': '));
  writeFileSync(
    join(machines.cluster.directory, 'anomalies.txt'),
    anomalies.map((anomaly) => `${anomaly.join(': ')}\n`).join(''),
  );
  return evaluateHistory({ anomalies, problems, coverage, effects: effects.size });
}
