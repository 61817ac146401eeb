import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { javaOptions } from '../../kit/clients/java.ts';
import { compareReplicas } from '../../kit/replica-bytes.ts';
import type { HistoryCluster } from '../history/history-cluster.ts';
import { runHistory } from '../history/run-history.ts';
import { deleteAll } from './churn.ts';
import type { Soak } from './workload.ts';

/** Runs the history check under names of its own, and deletes its topics and groups. A round that proves nothing fails. */
export async function runRound(
  { nodes, monitor }: Soak,
  round: number,
  injectFaults: HistoryCluster['injectFaults'],
): Promise<void> {
  const { cluster } = nodes;
  const name = `round-${round}`;
  const directory = join(cluster.directory, name);
  mkdirSync(directory);
  await using clients = new AsyncDisposableStack();
  const credentials = nodes.credentials('history');
  const { outcome, why } = await runHistory(
    {
      bootstrap: cluster.bootstrap,
      prefix: `${name}-`,
      slowdown: 2,
      javaSettings: nodes.javaSettings('history'),
      directory,
      get brokers() {
        return cluster.nodes.map((node) => ({ id: node.id, isRunning: node.isRunning, node, credentials }));
      },
      crashes: [], // `Nodes` reports them at once.
      connect: () => nodes.connect(clients, 'history'),
      injectFaults,
      checkReplicas: (client, topic) => compareReplicas(cluster, client, topic),
    },
    { javaOptions: await javaOptions(), report: (line) => monitor.note(`${name}: ${line}`) },
  );
  if (outcome === 'passed') rmSync(directory, { recursive: true });
  else monitor.fail(`the history of ${name}`, `${outcome}: ${why}`);
  const client = await nodes.connect(clients, 'history');
  await monitor
    .retry(`${name} is deleted`, () => deleteAll(client, 'round-'))
    .catch((error) => monitor.fail(name, error));
  await monitor.retry('the names are counted', async () => {
    const { admin } = nodes.operator;
    const [{ topics }, groups, ids] = await Promise.all([
      admin.metadata(),
      admin.listGroups(),
      admin.listTransactions(),
    ]);
    monitor.report(
      `${name} ${outcome}; ${topics.length} topics, ${groups.length} groups and ${ids.length} transactional ids remain`,
    );
  });
}
