// Writes format-19.tar.gz, with the directory `1` of a node, the directory `target/1` of the node that has its copy, the
// state directory `state` and a dump of the database. Once the format is released, never replace that archive.
//
//   node scripts/bootstrap.js node test/released/write-format-19.ts
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { openTable } from '@moldau/processing';
import { NodeCluster } from '../kit/clusters/node-cluster.ts';
import { Postgres } from '../kit/postgres/postgres.ts';
import { clockFrom, NODE_SETTINGS, WRITTEN_AT } from './format-14-application.ts';
import { CREATE_PRICES, copyPrices, prices, storePrices, TARGET_SETTINGS } from './format-19-readers.ts';

Date.now = clockFrom(WRITTEN_AT);
await using postgres = await Postgres.start({ build: 'debian' });
await using nodes = await NodeCluster.create(NODE_SETTINGS, [1]);
await using target = await NodeCluster.create(TARGET_SETTINGS, [1]);
await Promise.all([nodes.startReady([1]), target.startReady([1])]);
const client = await nodes.client([1]);
await client.admin.createTopic({ name: 'prices', partitions: 1, configs: { 'cleanup.policy': 'compact' } });
await client.producer().sendMany(['tea', 'rum'].map((key) => ({ topic: prices, key, value: '1' })));

await postgres.query(CREATE_PRICES);
await storePrices(client, postgres);
await client.admin.deleteGroups(['store']); // Only moldau_offsets has the sink's position now.
await (await openTable(client, prices, { stateDir: join(nodes.directory, 'state') })).close();
const { code, stderr } = await copyPrices(nodes, target);
assert.equal(code, 0, stderr);

await client.close();
await Promise.all([nodes.stop(1), target.stop(1)]);
cpSync(join(target.directory, '1'), join(nodes.directory, 'target/1'), { recursive: true });
execFileSync(postgres.programPath('pg_dump'), ['--file', join(nodes.directory, 'database.sql'), postgres.url]);
const [archive, contents] = [join(import.meta.dirname, 'format-19.tar.gz'), ['1', 'target', 'state', 'database.sql']];
execFileSync('tar', ['-czf', archive, '--exclude=*-lock', '-C', nodes.directory, ...contents]);
