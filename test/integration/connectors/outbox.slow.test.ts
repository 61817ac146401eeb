import { json, MoldauError, text, topic } from '@moldau/client';
import { postgresSource, runSource, sendOutbox } from '@moldau/connectors';
import { describe, expect, test, vi } from 'vitest';
import { hasPostgres } from '../../kit/postgres/postgres.ts';
import { Capture, crashAtSecondBatch, sharedServers } from './capture-fixture.ts';

describe.skipIf(!(await hasPostgres())).concurrent('the outbox', () => {
  const servers = sharedServers();

  test('delivers exactly the committed records, also from a database that is not in UTF-8', async () => {
    await using shop = await Capture.create(servers, '', `encoding 'LATIN1' template template0`);
    const orders = topic(shop.name, { key: text, value: json<string>() });
    const options = { tables: undefined, outbox: [orders] };
    await shop.start(options);
    const db = await shop.session();
    const record = {
      topic: orders,
      key: '🙂',
      headers: [['raw', Buffer.from([0, 255])]] as const,
      timestamp: Date.now(),
      partition: 0,
    };
    for (const value of ['commit', 'rollback', 'end']) {
      await db.query('begin');
      await sendOutbox(db, { ...record, value });
      await db.query(value);
      await shop.stop();
      await shop.start(options);
    }
    await shop.caughtUp();
    expect(await servers.cluster.records(orders)).toMatchObject(
      ['commit', 'end'].map((value) => ({ ...record, topic: shop.name, value })),
    );
    await expect(sendOutbox(servers.postgres.pool(shop.url), { ...record, value: '' })).rejects.toThrow('with a pool');
    await expect(sendOutbox(db, { ...record, value: 'x'.repeat(9e6) })).rejects.toThrow('more than');
    await expect(sendOutbox(db, { topic: shop.name, value: {} as never })).rejects.toThrow('value is an object');
  });

  test("turns an unprivileged role's invalid messages into dead letters, once", async () => {
    await using shop = await Capture.create(servers, 'create role guest');
    const options = { tables: undefined, outbox: [shop.name] };
    await shop.start(options);
    const message = (fields = {}) => JSON.stringify({ version: 1, topic: shop.name, value: 'valid', ...fields });
    const emit = (content: string, isTransactional = true) =>
      shop.sql(`set role guest; select pg_logical_emit_message(${isTransactional}, 'moldau.outbox', '${content}')`);
    const invalid = {
      JSON: '{',
      version: message({ version: 2 }),
      'does not list': message({ topic: `${shop.name}.tasks` }),
      base64: message({ key: { base64: '?' } }),
      headers: message({ headers: [1] }),
      'too many': message({ headers: Array(5000).fill(['', '']) }),
      'no partition': message({ partition: 9 }),
      timestamp: message({ timestamp: 9e15 }),
      bytes: message({ value: 'x'.repeat(2e6) }),
      'more than': 'x'.repeat(9e6),
    };
    for (const content of [...Object.values(invalid), message()]) await emit(content);
    await emit(message(), false);
    await shop.caughtUp();
    await shop.stop();
    await shop.start(options);
    await shop.caughtUp();
    const letters = await servers.cluster.records(topic(`${shop.name}.failed`));
    const reasons = [...Object.keys(invalid), 'not transactional'].map((reason) => expect.stringContaining(reason));
    expect(letters.map((letter) => letter.header('x-exception-message'))).toEqual(reasons);
    expect([String(letters[0]!.value), letters.filter((letter) => letter.header('x-omitted')).length]).toEqual([
      '{',
      1,
    ]);
    expect((await servers.cluster.records(shop.name)).map(({ value }) => String(value))).toEqual(['valid']);
    await shop.sql(`do $$ begin execute (select 'revoke execute on function ' || string_agg(oid::regprocedure::text, ',')
      || ' from public' from pg_proc where proname = 'pg_logical_emit_message'); end $$`);
    await expect(emit(message())).rejects.toThrow('permission denied');
  });

  test('keeps the whole of an event that is too large for its topic, and the start of a message that is not parsed', async () => {
    await using shop = await Capture.create(servers, '');
    await shop.start({ tables: undefined, outbox: [shop.name] });
    const db = await shop.session();
    const value = 'x'.repeat(8e6);
    await db.query('begin');
    await sendOutbox(db, { topic: shop.name, key: 'A-17', value, headers: { trace: '7' } });
    await db.query('commit');
    await shop.caughtUp();
    const limit = { set: { 'max.message.bytes': '9000000' } };
    await servers.client.admin.alterConfigs({ type: 'topic', name: shop.name }, limit);
    await (await servers.client.planRedrive(`${shop.name}.failed`)).execute();
    expect((await servers.cluster.records(shop.name)).map((record) => record.value!.length)).toEqual([value.length]);
    await db.query(`select pg_logical_emit_message(true, 'moldau.outbox', '{"key":"A-18",' || repeat(' ', 9000000))`);
    await shop.caughtUp();
    const [whole, cut] = await servers.cluster.records(topic(`${shop.name}.failed`, { key: text, value: text }));
    expect([whole!.key, whole!.value.length, whole!.header('trace')]).toEqual(['A-17', value.length, '7']);
    expect(whole!.header('x-omitted')).toBeUndefined();
    expect([cut!.value, cut!.header('x-omitted')]).toEqual(['{"key":"A-18",'.padEnd(1000), 'value']);
  });

  test("keeps the key and the headers that fit into an existing dead-letter topic's limit", async () => {
    await using shop = await Capture.create(servers, '');
    const failed = topic(`${shop.name}.failed`, { key: text, value: text });
    await servers.client.admin.createTopic({ name: failed.name, partitions: 1 });
    await shop.start({ tables: undefined, outbox: [shop.name] });
    const [db, large] = [await shop.session(), 'x'.repeat(1.2e6)];
    await db.query('begin');
    for (const part of [{ value: large }, { headers: { trace: large } }, { key: large }])
      await sendOutbox(db, { topic: shop.name, key: 'A-17', value: 'v', headers: { trace: '7' }, ...part });
    await db.query('commit');
    await shop.caughtUp();
    const letters = await servers.cluster.records(failed);
    expect(letters.map((each) => [each.key, each.value, each.header('trace'), each.header('x-omitted')])).toEqual([
      ['A-17', '', '7', 'value'],
      ['A-17', '', undefined, 'value,headers'],
      [letters[2]!.header('x-original-lsn'), '', undefined, 'key,value,headers'],
    ]);
    expect(shop.warnings).toContainEqual(expect.stringContaining(`max.message.bytes of ${failed.name}`));
  });

  test("creates the dead-letter topic with the default limit if a broker's policy rejects a higher one", async () => {
    await using shop = await Capture.create(servers, '');
    await using client = await servers.cluster.client();
    const create = client.admin.createTopics.bind(client.admin);
    const rejected: string[] = [];
    vi.spyOn(client.admin, 'createTopics').mockImplementation(async (topics, options) => {
      const { name, configs } = [...topics][0]!;
      if (configs?.['max.message.bytes'] === undefined) return create(topics, options);
      rejected.push(name);
      return [{ name, error: new MoldauError('POLICY_VIOLATION', name) }] as never;
    });
    const started = new AbortController();
    const source = postgresSource({ connection: shop.url, outbox: [shop.name], onSlot: () => started.abort() });
    await runSource(client, shop.name, source, { signal: started.signal });
    expect([rejected, await servers.cluster.records(`${shop.name}.failed`)]).toEqual([[`${shop.name}.failed`], []]);
  });

  test('maxMessageBytes rejects exactly the events that a topic with that limit would', async () => {
    await using shop = await Capture.create(servers, '');
    const maxMessageBytes = 2000;
    const limit = { set: { 'max.message.bytes': String(maxMessageBytes) } };
    await servers.client.admin.alterConfigs({ type: 'topic', name: shop.name }, limit);
    await shop.start({ tables: undefined, outbox: [shop.name] });
    const db = await shop.session();
    const send = (bytes: number, options = {}) =>
      sendOutbox(db, { topic: shop.name, key: 'é', value: Buffer.alloc(bytes), headers: { größe: '7' } }, options);
    await db.query('begin');
    await expect(send(1, { maxMessageBytes: '1 MB' })).rejects.toThrow('maxMessageBytes');
    await expect(send(1, { maxMessageBytes: Number.NaN })).rejects.toThrow('maxMessageBytes');
    await expect(send(maxMessageBytes, { maxMessageBytes })).rejects.toMatchObject({ error: 'MESSAGE_TOO_LARGE' });
    let bytes = maxMessageBytes;
    while (await send(bytes, { maxMessageBytes }).catch(() => bytes > 0)) bytes--;
    await send(bytes + 1);
    await db.query('commit');
    await shop.caughtUp();
    const sizesIn = async (name: string) => (await servers.cluster.records(name)).map(({ value }) => value!.length);
    expect([await sizesIn(shop.name), await sizesIn(`${shop.name}.failed`)]).toEqual([[bytes], [bytes + 1]]);
  });

  test.each(['new', 'running'])('routes old and new rows of an outbox table once, for a %s source', async (type) => {
    const add = (from: number, to = from) =>
      `insert into outbox select n, '${type}', 'key', to_jsonb(repeat('x', 1000)) from generate_series(${from}, ${to}) n;`;
    await using shop = await Capture.create(
      servers,
      `create table outbox (id int primary key, aggregatetype text, aggregateid text, payload jsonb); ${add(1, 500)}`,
    );
    const events = topic(`outbox.event.${type}`, { key: text, value: json() });
    await servers.client.admin.createTopics([{ name: events.name, partitions: 1 }]);
    if (type === 'running') await shop.start({ tables: {} }).then(() => shop.stop());
    const options = { tables: undefined, outbox: [events], outboxTable: 'outbox' };
    await expect(shop.run(options, crashAtSecondBatch())).rejects.toThrow('crashed');
    await shop.sql(`begin; ${add(501)} savepoint s; ${add(502, 503)} delete from outbox where id = 503;
      insert into outbox values (0, 'unlisted'); commit`);
    await shop.start(options);
    await shop.sql('truncate outbox');
    await shop.caughtUp();
    const records = await servers.cluster.records(events);
    expect(records.map((record) => Number(record.header('id')))).toEqual(Array.from({ length: 503 }, (_, n) => n + 1));
    expect(records[0]).toMatchObject({ key: 'key', value: 'x'.repeat(1000) });
    expect(await servers.cluster.records(`${shop.name}.failed`)).toHaveLength(1);
  });
});
