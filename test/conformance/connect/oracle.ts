import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type Cluster, type ConsumerRecord, connect } from '@moldau/client';
import { postgresSource, runSource } from '@moldau/connectors';
import type { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { ConnectWorkers } from '../../kit/connect/connect-workers.ts';
import { debeziumConfig, debeziumJars, EVENT_ROUTER, installDebezium } from '../../kit/connect/debezium.ts';
import { readAll } from '../../kit/load/read-all.ts';
import { Postgres } from '../../kit/postgres/postgres.ts';
import { until } from '../../kit/until.ts';
import type { ConformanceTest, Step } from '../conformance-test.ts';
import { CREATE_TYPES, OUTBOX, type TableCase, tableCases } from './changes.ts';
import { Differences } from './differences.ts';

/** The name of the source, and Debezium's topic prefix. */
const NAME = 'oracle';
const ROUTER = 'router';
const STRINGS = 'org.apache.kafka.connect.storage.StringConverter';

type TopicPair = readonly [moldau: string, debezium: string];
const changeTopics = (table: string): TopicPair => [`moldau.public.${table}`, `${NAME}.public.${table}`];
const eventTopics = (type: string): TopicPair => [`outbox.event.${type}`, `${ROUTER}.${type}`];

/** Debezium and the PostgreSQL source capture one database. Their records may differ only as the manual says. */
export const debeziumOracle: ConformanceTest = {
  name: 'debezium-oracle',
  install: installDebezium,
  async begin({ cluster }) {
    const differences = new Differences();
    const cases = tableCases(differences.columns);
    await using onFailure = new AsyncDisposableStack();
    const client = onFailure.use(await connect({ bootstrap: cluster.bootstrap }));
    await captureWithBoth(cluster, client, cases);
    onFailure.move();
    const read = ([ours, theirs]: TopicPair) => Promise.all([readAll(client, ours), readAll(client, theirs)]);
    const step = (scenario: string, run: Step['run']): Step => ({ scenario, apis: [], run });
    const steps = [
      ...cases.map(({ scenario, table, counts }) =>
        step(scenario, async () => {
          const [ours, theirs] = await read(changeTopics(table));
          assert.deepEqual(countOperations(ours), counts);
          differences.compare(ours, theirs);
          return `${ours.length} records`;
        }),
      ),
      ...Object.entries(OUTBOX.counts).map(([type, count]) =>
        step(`outboxTable and the event router write the same bytes for the aggregate type ${type}`, async () => {
          const [ours, theirs] = await read(eventTopics(type));
          assert.deepEqual(contents(ours), contents(theirs));
          assert.equal(ours.length, count);
          return `${count} records`;
        }),
      ),
      step('each difference in the manual has occurred', async () => differences.assertAllOccurred()),
    ];
    return { steps, end: () => client.close() };
  },
};

/** Resolves when the snapshot and all changes are in the topics of both. */
async function captureWithBoth(cluster: ProcessCluster, client: Cluster, cases: readonly TableCase[]): Promise<void> {
  await using postgres = await Postgres.start({ log: join(cluster.directory, 'oracle-postgres.log') });
  const schema = [CREATE_TYPES, 'create table marks (id integer primary key)', ...cases.map(({ create }) => create)];
  await postgres.query([...schema, OUTBOX.create].join(';'));
  const tables = ['marks', ...cases.map(({ table }) => table)];
  const events = ['mark', ...Object.keys(OUTBOX.counts)].map(eventTopics);
  for (const name of [...tables.map(changeTopics), ...events].flat())
    await client.admin.createTopic({ name, partitions: 3 });

  await using workers = new ConnectWorkers();
  await workers.start(cluster, await debeziumJars(), { name: 'oracle-connect', count: 1 });
  await createConnectors(workers, postgres.url, tables);
  const source = postgresSource({
    connection: postgres.url,
    tables: Object.fromEntries(tables.map((table) => [`public.${table}`, changeTopics(table)[0]])),
    outbox: events.map(([ours]) => ours),
    outboxTable: 'public.outbox',
  });
  let failure: unknown;
  const fail = (error: unknown) => {
    failure ??= error;
  };
  await using sourceClient = await connect({ bootstrap: cluster.bootstrap });
  runSource(sourceClient, NAME, source).catch(fail);
  const arrive = async (topics: readonly string[], count: number) => {
    for (const topic of topics) {
      await until(`${topic} has ${count} records`, async () => {
        for (const connector of [NAME, ROUTER]) await workers.throwIfFailed(connector).catch(fail);
        return failure ?? (await readAll(client, topic)).length >= count;
      });
      if (failure !== undefined) throw failure;
    }
  };

  for (const { table, counts } of cases) await arrive(changeTopics(table), counts.r);
  await arrive(eventTopics('order'), 1);
  for (const sql of [...cases, OUTBOX].flatMap(({ changes }) => changes)) await postgres.query(sql);
  // The second mark is in a later transaction than all changes, so each partition has their commit markers by then.
  for (const mark of [1, 2]) {
    await postgres.query(
      `insert into marks values (${mark}); insert into outbox values (default, 'mark', '', '', '{}')`,
    );
    await arrive([...changeTopics('marks'), ...eventTopics('mark')], mark);
  }
}

async function createConnectors(workers: ConnectWorkers, url: string, tables: readonly string[]): Promise<void> {
  const included = tables.map((table) => `public.${table}`);
  await workers.createConnector(NAME, debeziumConfig(url, NAME, included));
  await workers.createConnector(ROUTER, {
    ...debeziumConfig(url, ROUTER, ['public.outbox']),
    ...EVENT_ROUTER,
    'transforms.outbox.route.topic.replacement': `${ROUTER}.\${routedByValue}`,
    'key.converter': STRINGS,
    'value.converter': STRINGS,
  });
}

function countOperations(records: readonly ConsumerRecord[]): Record<string, number> {
  const groups = Map.groupBy(records, ({ value }) => (value === null ? 'tombstone' : JSON.parse(String(value)).op));
  return Object.fromEntries([...groups].map(([op, { length }]) => [op, length]));
}

function contents(events: readonly ConsumerRecord[]): object[] {
  return events
    .toSorted((a, b) => a.partition - b.partition)
    .map(({ partition, key, value, headers }) => ({
      partition,
      key: key?.toString(),
      value: value?.toString(),
      headers: headers.filter(([name]) => !name.startsWith('__debezium.context.')).map(String),
    }));
}
