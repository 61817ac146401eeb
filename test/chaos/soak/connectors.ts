import { Orders } from '../connectors/orders.ts';
import { createPgbenchTables, pgbenchTables, runPgbench, untilEqual } from '../connectors/pgbench.ts';
import { Pipeline } from '../connectors/pipeline.ts';
import { RowVersions } from '../connectors/row-versions.ts';
import { RETAINED } from './settings.ts';
import type { Finish, Soak } from './workload.ts';

/** pgbench chooses among 100,000 accounts, so one transaction in twenty changes one of these. */
const ACCOUNTS = 5000;
const TRANSACTIONS_PER_SECOND = 2;

/** The outbox, change capture, sinks and checks of `postgres-copied`. */
export async function startConnectors({ nodes, monitor, resources, applications }: Soak): Promise<Finish> {
  const tables = pgbenchTables(ACCOUNTS);
  const versions = Object.fromEntries(tables.map((table) => [table.name, new RowVersions(table)]));
  const orders = new Orders();
  const client = await nodes.connect(resources, 'pipeline');
  const pipeline = resources.use(new Pipeline({ cluster: () => nodes.cluster }, { ...versions, orders }));
  await pipeline.attach(client, RETAINED);
  const target = await pipeline.startDatabase('target');
  await createPgbenchTables(pipeline.database, target, tables);
  await orders.createTables(pipeline.database);
  const sink = pipeline.startConnector(
    { kind: 'sink', connection: target.url, tables, credentials: nodes.credentials('sink') },
    1,
  );
  const source = await pipeline.startSource({ tables, outbox: ['orders'], credentials: nodes.credentials('source') });
  await pipeline.until('the snapshot is complete', () => Object.values(versions).every(({ missing }) => missing === 0));
  await nodes.shortenSegments('source.tasks');
  applications.push(source, sink);

  let copied = 0;
  const stops = [
    runPgbench(pipeline, TRANSACTIONS_PER_SECOND),
    monitor.repeat('the outbox', 1000, () => orders.place()),
    monitor.repeat('the connectors', 5000, async () => {
      copied = Number(await target.query('select count(*) from pgbench_history'));
      if (pipeline.failure !== undefined) throw pipeline.failure;
    }),
  ];
  monitor.progress.watch('outbox', () => orders.counts.arrived);
  monitor.progress.watch('captured', () => versions.pgbench_history!.counts.c);
  monitor.progress.watch('sink', () => copied);
  return async () => {
    for (const stop of stops) await stop();
    await pipeline.finish(source);
    for (const table of tables) await untilEqual(pipeline, target, table);
  };
}
