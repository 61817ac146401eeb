import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Evaluation } from '../rounds/evaluate-round.ts';
import { describeEffects } from '../rounds/faults.ts';
import { GapWatch } from '../rounds/gap-watch.ts';
import { checkHistory } from './check-history.ts';
import { measureCoverage } from './coverage.ts';
import { evaluateHistory } from './evaluate-history.ts';
import type { HistoryCluster } from './history-cluster.ts';
import { HistoryLog, partitionName } from './history-log.ts';
import { IndexedHistory } from './indexed-history.ts';
import { Workload } from './workload.ts';

export interface HistoryOptions {
  /** Undefined: the Java client is not available. */
  readonly javaOptions: readonly string[] | undefined;
  readonly report: (line: string) => void;
}

/** Examples printed per kind of anomaly. `anomalies.txt` has all of them. */
const EXAMPLES = 3;

/** Runs the workload under the cluster's faults and checks its history, which it leaves in the cluster's directory. */
export async function runHistory(
  cluster: HistoryCluster,
  { javaOptions, report }: HistoryOptions,
): Promise<Evaluation> {
  using log = new HistoryLog(join(cluster.directory, 'history.jsonl'));
  using workload = new Workload(cluster, await cluster.connect(), log, javaOptions);
  await workload.start();
  using gaps = new GapWatch(cluster, () => workload.producers, report);
  const effects = await cluster.injectFaults({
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
  const problems = [...(await workload.finish()), ...cluster.crashes];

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
    join(cluster.directory, 'anomalies.txt'),
    anomalies.map((anomaly) => `${anomaly.join(': ')}\n`).join(''),
  );
  return evaluateHistory({ anomalies, problems, coverage, effects: effects.size });
}
