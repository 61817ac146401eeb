// The registry's steps of the runbook. A disaster can lose the newest schemas, but their ids are never used again (SR1).
import { cpSync, mkdtempDisposableSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect, topic } from '@moldau/client';
import { SCHEMAS_TOPIC } from '@moldau/core';
import { schemaRegistry } from '@moldau/schemas';
import { expect, test } from 'vitest';
import { replication } from '../../../packages/testing/src/node-configurations.ts';
import { readTopic } from '../../../packages/testing/src/read-topic.ts';
import { NodeCluster } from '../../kit/clusters/node-cluster.ts';
import { startReady } from '../../kit/clusters/node-process.ts';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { HttpClient } from '../../kit/http-client.ts';
import { MirrorCommand } from '../../kit/mirroring/mirror-command.ts';
import { moldau } from '../../kit/programs/moldau.ts';

const SMALL = { ...replication(1), 'offsets.topic.num.partitions': 1, 'transaction.state.log.num.partitions': 1 };
const BOTH = `--topics orders,${SCHEMAS_TOPIC}`;
const FIELDS = ['copied', 'lost', 'second', 'newest'] as const;
const NOT_FOUND = expect.stringMatching(/schema.*(?:not found|does not|no schema|unknown)/is);

type Field = (typeof FIELDS)[number];

/** An application on one cluster. Each call has a new codec, so no cache hides what the registry has. */
class Application {
  readonly #cluster: { readonly bootstrap: string; readonly schemaRegistryUrls: readonly string[] };

  constructor(cluster: Pick<ProcessCluster, 'bootstrap' | 'schemaRegistryUrls'>) {
    this.#cluster = cluster;
  }

  get registry(): HttpClient {
    return new HttpClient(new URL(this.#cluster.schemaRegistryUrls[0]!).host);
  }

  /** Sends a record whose schema has only this field, and resolves to the id in it. All such records have one payload. */
  async send(field: Field): Promise<number> {
    await using client = await connect({ bootstrap: this.#cluster.bootstrap });
    await client.producer().send({ topic: topic('orders', { value: this.#codec([field]) }), value: { [field]: true } });
    return ((await readTopic(client, 'orders')).at(-1)!.value as Buffer).readInt32BE(1);
  }

  /** Resolves to the field of each record, which only its writer's schema reveals, or to its decoding error. */
  async read(): Promise<string[]> {
    await using client = await connect({ bootstrap: this.#cluster.bootstrap });
    const codec = this.#codec(FIELDS);
    const decode = async (bytes: Buffer) => {
      const order = await codec.decode(bytes, { topic: 'orders', part: 'value', headers: [] });
      return FIELDS.filter((field) => order[field]).join();
    };
    const records = await readTopic(client, 'orders');
    return await Promise.all(records.map(({ value }) => decode(value as Buffer).catch(String)));
  }

  #codec(names: readonly Field[]) {
    const fields = names.map((name) => ({ name, type: 'boolean', default: false }));
    const schemas = schemaRegistry({ url: this.#cluster.schemaRegistryUrls[0]! });
    return schemas.avro<Partial<Record<Field, boolean>>>({ type: 'record', name: 'Order', fields });
  }
}

async function startSite() {
  const nodes = await NodeCluster.create({ ...SMALL, 'cluster.id': undefined }, [1]);
  const restart = () => nodes.startReady([1], nodes.schemaRegistry(1));
  await restart();
  const bootstrap = nodes.address(1);
  return Object.assign(new Application({ bootstrap, schemaRegistryUrls: [nodes.schemaRegistryUrl(1)] }), {
    bootstrap,
    mirror: new MirrorCommand({ bootstrap }),
    kill: () => nodes.kill(1),
    restart,
    [Symbol.asyncDispose]: () => nodes[Symbol.asyncDispose](),
  });
}

type Site = Awaited<ReturnType<typeof startSite>>;

async function createOrders({ bootstrap }: Pick<Site, 'bootstrap'>): Promise<void> {
  expect(await moldau(['topics', 'create', 'orders', '--partitions', '1'], '', bootstrap)).toMatchObject({ code: 0 });
}

/** The mirror copies two records, but only the schema of the first. Resolves to the id of the other. */
async function failOverWithLag(first: Site, second: Site): Promise<number> {
  await createOrders(first);
  await first.send('copied');
  await second.mirror.ok(`create old --source ${first.bootstrap} ${BOTH} --wait`);
  await second.mirror.ok(`pause old ${SCHEMAS_TOPIC}`);
  const lostId = await first.send('lost');
  await second.mirror.untilEnds('old', 'orders', [2]);
  // A consumer must retry, because the schema may still arrive.
  expect((await second.registry.send(`GET /schemas/ids/${lostId}`)).json).toMatchObject({ error_code: 50001 });
  await first.kill();
  await second.mirror.ok('failover old --all');
  await second.mirror.ok('delete old');
  return lostId;
}

async function failBack(first: Site, second: Site): Promise<void> {
  await first.restart();
  expect((await first.read()).slice(0, 2)).toEqual(['copied', 'lost']);
  await first.mirror.ok(`create back --source ${second.bootstrap} ${BOTH} --adopt --yes`);
  await first.mirror.untilFault('back', SCHEMAS_TOPIC, 'diverged');
  await first.mirror.ok(`resync back ${SCHEMAS_TOPIC} --yes`);
  await first.mirror.ok('promote back --all');
  await first.mirror.ok('delete back');
}

test('a mirror of the registry is a whole, read-only standby, and a mirror without it warns', async () => {
  await using first = await startSite();
  await using second = await startSite();
  const create = `create old --source ${first.bootstrap}`;
  const warning = async (options: string) => {
    const { code, stderr } = await second.mirror.run(`${create} ${options} --dry-run`);
    expect(code, stderr).toBe(0);
    return stderr;
  };
  await createOrders(first);
  expect(await warning('--topics orders')).not.toContain('registry');
  const id = await first.send('copied');
  expect(await warning('--topics orders')).toContain(`add the topic ${SCHEMAS_TOPIC}`);
  expect(await warning('--topics .* --prefix old.')).toContain(`mirror ${SCHEMAS_TOPIC} without a prefix`);
  for (const options of [BOTH, '--topics .*', `--topics .* --add-exclude ${SCHEMAS_TOPIC}`])
    expect(await warning(options)).not.toContain('registry');

  await second.mirror.ok(`${create} ${BOTH} --start latest --wait`);
  expect(await second.read()).toEqual([]);
  for (const field of ['copied', 'newest'] as const) await first.send(field);
  await expect.poll(() => second.read()).toEqual(['copied', 'newest']);

  const known = await first.registry.json(`GET /schemas/ids/${id}`);
  expect(await second.registry.json('POST /subjects/orders-value/versions', known)).toMatchObject({ id });
  for (const path of ['/mode', '/mode/orders-value?defaultToGlobal=true'])
    expect(await second.registry.json(`GET ${path}`)).toEqual({ mode: 'READONLY' });
  const changes = {
    'POST /subjects/other/versions': known,
    'DELETE /subjects/orders-value': undefined,
    'PUT /config': { compatibility: 'NONE' },
    'PUT /mode': { mode: 'READWRITE' },
    'POST /moldau/next-id': { skip: 1 },
  };
  const rejection = { error_code: 42205, message: expect.stringContaining('read-only standby') };
  for (const [line, body] of Object.entries(changes))
    expect((await second.registry.send(line, body)).json, line).toEqual(rejection);
  expect(await second.registry.json('GET /schemas')).toEqual(await first.registry.json('GET /schemas'));
});

test('no id is reused after the failover of a lagging mirror, or after failing back', async () => {
  await using first = await startSite();
  await using second = await startSite();
  const lostId = await failOverWithLag(first, second);
  const secondId = await second.send('second');
  expect(secondId).toBeGreaterThan(lostId);
  expect(await second.read()).toEqual(['copied', NOT_FOUND, 'second']);

  await failBack(first, second);
  expect(await first.send('newest')).toBeGreaterThan(secondId);
  expect(await first.read()).toEqual(['copied', NOT_FOUND, 'second', 'newest']);
});

test('no id is reused if a mirror misses the first schema of a promoted source, or loses its copy', async () => {
  await using first = await startSite();
  await using second = await startSite();
  await using third = await startSite();
  await failOverWithLag(first, second);
  await third.mirror.ok(`create old --source ${second.bootstrap} --topics .* --wait`);
  const deleteCopy = () => moldau(['topics', 'delete', SCHEMAS_TOPIC], '', third.bootstrap);
  expect((await deleteCopy()).stderr).toContain(`--add-topics ${SCHEMAS_TOPIC}`);
  await third.mirror.ok(`alter old --add-topics ${SCHEMAS_TOPIC}`);
  expect(await deleteCopy()).toMatchObject({ code: 0 });
  await expect(third.send('newest')).rejects.toThrow('read-only standby');

  await third.mirror.ok('alter old');
  const { nextId } = await second.registry.json('GET /moldau/next-id');
  await expect.poll(() => third.registry.json('GET /moldau/next-id')).toEqual({ nextId: nextId + 100_000 });
  await third.mirror.ok(`pause old ${SCHEMAS_TOPIC}`);
  const lostId = await second.send('second');
  await third.mirror.ok('failover old --all');
  expect(await third.send('newest')).toBeGreaterThan(lostId);
});

test('no id is reused if a mirror misses a skip on its source', async () => {
  await using first = await startSite();
  await using second = await startSite();
  await createOrders(first);
  await first.send('copied');
  await second.mirror.ok(`create old --source ${first.bootstrap} ${BOTH} --wait`);
  await second.mirror.ok(`pause old ${SCHEMAS_TOPIC}`);
  await first.registry.json('POST /moldau/next-id', { skip: 100_000 });
  const lostId = await first.send('lost');
  await second.mirror.ok('failover old --all');
  expect(await second.send('newest')).toBeGreaterThan(lostId);
  expect(await second.registry.json('GET /mode')).toEqual({ mode: 'READWRITE' });
});

test('no id is reused after failing back from a cluster that registered nothing, and a restart', async () => {
  await using first = await startSite();
  await using second = await startSite();
  const lostId = await failOverWithLag(first, second);
  await failBack(first, second);
  await first.restart();
  expect(await first.send('newest')).toBeGreaterThan(lostId);
  expect(await first.read()).toEqual(['copied', NOT_FOUND, 'newest']);
});

test('a mirror that never got the registry keeps it read-only, and its failover and deletion say what to do', async () => {
  await using first = await startSite();
  await using second = await startSite();
  await createOrders(first);
  await second.mirror.ok(`create old --source ${first.bootstrap} ${BOTH} --wait`);
  await first.kill();
  const warned = { code: 0, stderr: expect.stringContaining('moldau schemas skip-ids') };
  expect(await second.mirror.run('failover old --all')).toMatchObject(warned);
  await expect(second.send('newest')).rejects.toThrow('read-only standby');
  expect(await second.mirror.run('delete old')).toMatchObject(warned);
  await second.registry.json('POST /moldau/next-id', { skip: 100 });
  expect(await second.send('newest')).toBe(101);
});

test('no id is reused after a restore from a backup and `moldau schemas skip-ids`', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'moldau-backup-'));
  const settings = Object.entries(SMALL).flatMap((setting) => ['--set', setting.join('=')]);
  await using cluster = await ProcessCluster.up(['--nodes', '1', '--schema-registry', ...settings]);
  const application = new Application(cluster);
  const copyWhileDown = async (from: string, to: string) => {
    await cluster.down();
    rmSync(to, { recursive: true });
    cpSync(from, to, { recursive: true });
    await cluster.up();
  };
  await createOrders(cluster);
  const copiedId = await application.send('copied');
  await copyWhileDown(cluster.directory, folder.path);
  const lostId = await application.send('lost');

  await copyWhileDown(folder.path, cluster.directory);
  // The registry cannot detect that it was restored.
  expect(await application.registry.json('GET /moldau/next-id')).toEqual({ nextId: lostId });
  await cluster.command('schemas', 'skip-ids');
  expect(await application.send('newest')).toBeGreaterThan(lostId);
  expect(await application.send('copied')).toBe(copiedId);
  expect(await application.read()).toEqual(['copied', 'newest', 'copied']);
});

test('each quorum recovery skips ids by itself, even if no schema has survived', async () => {
  await using cluster = new ProcessCluster({ schemaRegistry: true });
  const node = await cluster.add(1, SMALL);
  const application = new Application(cluster);
  await startReady(node);
  await createOrders(cluster);
  let lastId = 0;
  for (const field of ['second', 'newest'] as const) {
    await node.end('SIGINT');
    expect(await moldau(['node', 'mark-restored', node.file])).toMatchObject({ code: 0 });
    await node.start();
    await expect.poll(() => moldau(['quorum', 'recover', node.file, '--execute'])).toMatchObject({ code: 0 });
    await node.ready();
    const id = await application.send(field);
    expect(id).toBeGreaterThan(lastId + 100_000);
    lastId = id;
  }
});
