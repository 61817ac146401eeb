import { type ConnectOptions, connect, json, nullable, type RecordOf, topic } from '@moldau/client';
import { dropSource, postgresSink, postgresSource, runSink, runSource, sendOutbox } from '@moldau/connectors';
import { afterAll, expect, test } from 'vitest';
import { SHORT_SESSIONS } from '../kit/client-protocol.ts';
import { startKafka } from '../kit/clusters/apache-kafka.ts';
import { checkTakeover, NumberSource, numbersIn, start, upTo } from '../kit/connectors/runners.ts';
import { hasPostgres, Postgres } from '../kit/postgres/postgres.ts';
import { RequestProxy } from '../kit/protocol/request-proxy.ts';

const proxy = await RequestProxy.start();
const kafka = await startKafka({
  settings: { ...SHORT_SESSIONS, 'advertised.listeners': `PLAINTEXT://${proxy.address}` },
});
proxy.target = kafka.bootstrap;
afterAll(() => kafka.stop().then(() => proxy[Symbol.asyncDispose]()));

const newClient = (options: ConnectOptions = {}) =>
  connect({ bootstrap: proxy.address, protocol: 'kafka', ...options });

test.each(['consumer', 'classic'] as const)('both runners move under load in a %s group', async (groupProtocol) => {
  await using one = await newClient({ groupProtocol });
  await using other = await newClient({ groupProtocol });
  await checkTakeover(groupProtocol, one, other);
});

test('a source whose commit is delayed beyond a takeover writes nothing twice', async () => {
  const name = 'delayed';
  await using one = await newClient({ clientId: name, groupProtocol: 'consumer' });
  await using other = await newClient({ groupProtocol: 'consumer' });
  await other.admin.createTopic({ name, partitions: 1 });
  const [former, next] = [new NumberSource(name, 1), new NumberSource(name, 3)];
  const producer = { transactionTimeoutMs: 120_000 };
  await using first = start((options) => runSource(one, name, former, { ...options, producer }));
  await first.until(() => former.confirmed === 1);
  const holding = Promise.all([proxy.hold(name, 'produce'), proxy.hold(name, 'consumerGroupHeartbeat')]);
  former.grow(5);
  const [records, heartbeat] = await holding;
  await using second = start((options) => runSource(other, name, next, options));
  await second.until(() => next.confirmed === 3);
  await second.stop();
  void heartbeat.release();
  await first.until(async () => (await other.admin.describeGroups([name]))[0]!.members[0]?.assignment.length === 1);
  void records.release();
  await first.until(() => former.confirmed === 5);
  expect(former.reads.map(({ position }) => position)).toEqual([undefined, 3]);
  await expect.poll(() => numbersIn(other, name)).toEqual(upTo(5));
});

test.runIf(await hasPostgres())('a snapshot, changes and an outbox event reach another table', async () => {
  await using postgres = await Postgres.start();
  await using client = await newClient();
  const codecs = {
    key: json<{ id: number }>(),
    value: nullable(json<{ after: { id: number; item: string } | null }>()),
  };
  const [changes, events] = [topic('changes', codecs), topic('events', codecs)];
  await client.admin.createTopics([changes, events].map(({ name }) => ({ name, partitions: 2 })));
  for (const table of ['orders', 'copies'])
    await postgres.query(`create table ${table} (id int primary key, item text)`);
  await postgres.query("insert into orders values (1, 'tea'), (2, 'cake')");
  const [connection, pool] = [postgres.url, postgres.pool()];
  const source = postgresSource({ connection, tables: { 'public.orders': changes.name }, outbox: [events] });
  const sink = postgresSink<RecordOf<typeof changes | typeof events>>({
    pool,
    table: 'copies',
    key: ['id'],
    row: ({ value }) => value?.after ?? null,
  });
  await using running = start(async (options) => {
    await Promise.all([
      runSource(client, 'shop', source, options),
      runSink(client, 'copy', [changes, events], sink, options),
    ]);
  });
  const copies = async () => (await postgres.query('select item from copies order by id')).join();
  await running.until(async () => (await copies()) === 'tea,cake');
  const db = await pool.connect();
  await db.query("begin; delete from orders where id = 1; update orders set item = 'pie'");
  await sendOutbox(db, { topic: events, key: { id: 3 }, value: { after: { id: 3, item: 'milk' } } });
  await db.query('commit').finally(() => db.release());
  await running.until(async () => (await copies()) === 'pie,milk');
  await running.stop();
  await dropSource(client, 'shop', { connection });
  expect(await postgres.query('select slot_name from pg_replication_slots')).toEqual([]);
});
