import { inspect } from 'node:util';
import { postgresSource, runSource } from '@moldau/connectors';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { createClient } from '../../../packages/connectors/src/postgres/source/io/create-client.ts';
import { hasPostgres } from '../../kit/postgres/postgres.ts';
import { Capture, ITEMS, insert, sharedServers } from './capture-fixture.ts';

const TENANT = `create schema "Tenant"; create schema lower; create table "Tenant".items (id int primary key);
  create table lower.items (id int primary key); create table lower.own (id int primary key); insert into "Tenant".items values (2);`;

describe.skipIf(!(await hasPostgres()))("a source's connection", () => {
  const servers = sharedServers();
  const server = () => ({ host: '127.0.0.1', port: servers.postgres.port, user: 'postgres', password: 'hush' });

  /** Resolves to the error of the source's check, in which no password may appear. */
  async function problemOf(connection: string | object, table = 'items'): Promise<string> {
    const source = postgresSource({ connection, tables: { [table]: 'items' } });
    const error = await source.check!({ name: 'forms', signal: new AbortController().signal }).catch((error) => error);
    expect(inspect(error, { depth: 9 })).not.toContain('hush');
    return error?.message ?? 'accepted';
  }

  test('is rejected if pg would ignore the setting that selects the database or the server', async () => {
    await using shop = await Capture.create(servers);
    await servers.postgres.query(ITEMS);
    const { name } = shop;
    const { host, port, user, password } = server();
    const root = `postgres://${user}:${password}@${host}:${port}`;
    const forms: [string | object, string][] = [
      ...['dbname', 'db', 'databaseName', 'Database', 'PGDATABASE'].map((key): [object, string] => [
        { ...server(), [key]: name },
        key,
      ]),
      [`${root}?dbname=${name}`, 'dbname'],
      [`${root}/postgres?database=${name}`, 'database'],
      [{ connectionString: root, database: name }, 'database'],
      [{ ...server(), url: `${root}/${name}` }, 'url'],
      [`${root}?service=${name}`, 'service'],
      [{ host, port, username: 'hush' }, 'username'],
      [{ hostname: '127.0.0.2', port, user, database: name }, 'hostname'],
      [`postgres:///${name}?hostaddr=127.0.0.2&port=${port}`, 'hostaddr'],
    ];
    for (const [connection, key] of forms) expect.soft(await problemOf(connection)).toContain(`pg ignores \`${key}\``);
  });

  test('names the cause if it has the syntax of another client', async () => {
    const { host, port } = server();
    const address = `${host}:${port}`;
    const forms: [string | object, string][] = [
      [`postgres://postgres:hush@${address},${address}/postgres`, 'several hosts'],
      [`postgres://[::1]:${port},${address}/postgres`, 'several hosts'],
      [`postgres://${host},${host}:${port}/postgres`, 'several hosts'],
      [`postgres:///postgres?host=${host},${host}&port=${port}`, 'several hosts'],
      [{ ...server(), host: [host, host] }, 'several hosts'],
      [{ ...server(), host: address }, 'a port or a URL'],
      [{ ...server(), host: `postgres://postgres:hush@${address}` }, 'a port or a URL'],
      [`host=${host} port=${port} password=hush`, "libpq's keyword=value"],
      [`jdbc:postgresql://${address}/postgres?password=hush`, 'the scheme jdbc:postgresql'],
      [`postgresql+psycopg://postgres:hush@${address}/postgres`, 'the scheme postgresql+psycopg'],
      [`postgres://postgres:a,hush/#@${address}/postgres`, 'percent-encode'],
    ];
    for (const [connection, cause] of forms) expect.soft(await problemOf(connection)).toContain(cause);
  });

  test('is rejected if its schema would select another table than the search path does', async () => {
    await using shop = await Capture.create(servers, ITEMS + TENANT);
    const config = { ...server(), database: shop.name };
    const forms: [string | object, string, string][] = [
      [`${shop.url}?schema=Tenant`, 'items', '"Tenant".items'],
      [`${shop.url}?currentSchema=missing,LOWER,public`, 'items', 'lower.items'],
      [`${shop.url}?search_path="Tenant"`, 'items', '"Tenant".items'],
      [{ ...config, schema: 'lower' }, 'own', 'lower.own'],
      [{ ...config, searchPath: ['lower', 'public'] }, 'items', 'lower.items'],
    ];
    for (const [connection, table, remedy] of forms)
      expect.soft(await problemOf(connection, table)).toMatch(new RegExp(`pg ignores .* write ${remedy} `));
    await shop.start({ connection: forms[0]![0], tables: { '"Tenant".items': shop.name } });
    expect(await shop.operations()).toEqual(['r2']);
  });

  test('is accepted if its other settings agree with what pg does', async () => {
    await using shop = await Capture.create(servers, ITEMS + TENANT);
    for (const connection of [
      `${shop.url}?schema=public&connection_limit=5&dbname=${shop.name}&target_session_attrs=read-write`,
      `${shop.url}?schema=lower&options=-c%20search_path%3Dlower`,
      `${shop.url}?search_path="$user",public,lower`,
      shop.url.replace('@', ':a,b@c@'),
      { ...server(), host: undefined, hostname: '127.0.0.1', database: shop.name, dbname: shop.name, db: undefined },
      { ...server(), connectionString: shop.url, database: shop.name, max: 10 },
    ])
      expect.soft(await problemOf(connection)).toBe('accepted');
  });

  test('has a warning if its URL overrides a port, or if PGSERVICE would have named its database', async () => {
    const warningsOf = async (connection: object) => (await createClient(connection, false, 0)).target.warnings;
    vi.stubEnv('PGSERVICE', 'shop');
    onTestFinished(() => void vi.unstubAllEnvs());
    const overridden = { connectionString: 'postgres://127.0.0.1/shop', port: 1 };
    expect.soft(await warningsOf(server())).toEqual([expect.stringContaining('pg ignores PGSERVICE')]);
    expect(await warningsOf(overridden)).toEqual([expect.stringContaining('pg ignores `port`')]);
  });

  test('is logged with its tables, and with a warning for each ignored setting that another one overrides', async () => {
    await using shop = await Capture.create(servers, ITEMS + insert(1));
    const logger = { debug() {}, info: vi.fn(), warn: vi.fn(), error() {} };
    await using client = await servers.cluster.client({ logger });
    const connection = { connectionString: `${shop.url.replace('@', ':hush@')}?schema=empty`, database: 'other' };
    const started = new AbortController();
    const source = postgresSource({ connection, tables: { items: shop.name }, onSlot: () => started.abort() });
    await runSource(client, shop.name, source, { signal: started.signal });
    const { host, port, user } = server();
    const { name, slot } = shop;
    expect(logger.info).toHaveBeenCalledWith(
      { group: name, host, port, user, database: name, slot, publication: slot, tables: ['public.items'] },
      'the source reads from PostgreSQL',
    );
    const warnings = logger.warn.mock.calls.map(([, message]) => message);
    expect(warnings).toContainEqual(expect.stringMatching(`pg ignores \`database\`.* ${name}`));
    expect(warnings).toContainEqual(expect.stringMatching('pg ignores `schema`.* public.items'));
    expect(inspect([logger.info.mock.calls, warnings], { depth: 9 })).not.toContain('hush');
  });
});
