// The schema registry continues from the topic that write-format-15.ts has left.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { SCHEMAS_TOPIC } from '@moldau/core';
import { expect, test } from 'vitest';
import { readTopic } from '../../packages/testing/src/read-topic.ts';
import { NodeCluster } from '../kit/clusters/node-cluster.ts';
import { IMPORTED, REGISTERED, startRegistry } from './format-15-schemas.ts';

const RESPONSES = {
  '/schemas/ids/2': { metadata: REGISTERED[1]!.body.metadata },
  '/schemas/ids/7': { error_code: 40403 },
  '/schemas/ids/8': { schema: '["null","long"]' },
  [`/schemas/guids/${IMPORTED.guid}`]: { schema: IMPORTED.schema },
  '/subjects/imported/versions/latest': IMPORTED,
  '/subjects/history/versions': [3],
  '/subjects/history/versions?deleted=true': [2, 3],
  '/subjects/shop%2Fmoney.proto/versions/1/referencedby': [6],
  '/config': { compatibilityLevel: 'FULL_TRANSITIVE' },
  '/config/history': { compatibilityLevel: 'FORWARD', compatibilityPolicy: 'STRICT', normalize: true },
  '/config/imported': { error_code: 40408 },
  '/mode': { mode: 'READONLY_OVERRIDE' },
  '/mode/history': { mode: 'READONLY' },
  '/mode/imported': { error_code: 40409 },
  '/moldau/next-id': { nextId: 1000 },
};

async function restore(nodes: NodeCluster) {
  execFileSync('tar', ['-xzmf', join(import.meta.dirname, 'format-15.tar.gz'), '-C', nodes.directory]);
  const served = JSON.parse(readFileSync(join(nodes.directory, 'served.json'), 'utf8'));
  return { registry: await startRegistry(nodes), served };
}

test('a registry reads every kind of entry of format 15', async () => {
  await using nodes = await NodeCluster.create({}, [1]);
  const { registry, served } = await restore(nodes);
  const kinds = (await readTopic(await nodes.client([1]), SCHEMAS_TOPIC)).map(({ key }) => String(key).split('/')[0]);
  expect(new Set(kinds)).toEqual(new Set(['id', 'version', 'config', 'mode', 'next-id', 'writer']));
  expect(await registry.json('GET /schemas?deleted=true')).toMatchObject(served.text);
  expect(await registry.json('GET /schemas?subjectPrefix=protobuf&format=serialized')).toMatchObject(served.serialized);
  for (const [path, response] of Object.entries(RESPONSES))
    expect((await registry.send(`GET ${path}`)).json, path).toMatchObject(response);
});

// An id is found by the stored hash of the canonical form, so this fails if that form changes.
test('a schema of format 15 keeps its id in another spelling', async () => {
  await using nodes = await NodeCluster.create({}, [1]);
  const { registry, served } = await restore(nodes);
  const idOf = async (path: string, body: object) => (await registry.send(`POST /subjects/${path}`, body)).json.id;
  await registry.json('DELETE /mode');
  for (const [index, { subject, body, reorder }] of REGISTERED.entries()) {
    const respelled = { ...body, schema: body.schema.replaceAll('\n', '\r\n\t') };
    expect(await idOf(`again-${index}/versions`, respelled), subject).toBe(index + 1);
    if (reorder === undefined) continue;
    const reordered = { ...body, schema: body.schema.replace(...reorder) };
    expect(await idOf(subject, reordered), subject).toBe(index + 1);
    expect(await idOf(`${subject}?normalize=true`, reordered), subject).toBe(index + 1);
  }
  expect(await idOf('descriptor/versions', { ...REGISTERED[5]!.body, schema: served.serialized[0].schema })).toBe(6);
  expect(await idOf('not-imported/versions', { schema: '["bytes"]' })).toBe(IMPORTED.id);
  expect(await idOf('new/versions', { schema: '"string"' })).toBe(1000);
});
