// Writes format-15.tar.gz, with the directory `1` of a node and the lists that its schema registry served. Once the
// format is released, never replace that archive.
//
//   node scripts/bootstrap.js node test/released/write-format-15.ts
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { NodeCluster } from '../kit/clusters/node-cluster.ts';
import { IMPORTED, REGISTERED, startRegistry } from './format-15-schemas.ts';

const CHANGES: readonly (readonly [line: string, body?: object])[] = [
  ...REGISTERED.map(({ subject, body }) => [`POST /subjects/${encodeURIComponent(subject)}/versions`, body] as const),
  ['DELETE /subjects/history/versions/1'],
  ['DELETE /subjects/history/versions/1?permanent=true'],
  ['DELETE /subjects/history/versions/2'],
  ['PUT /mode/imported', { mode: 'IMPORT' }],
  ['POST /subjects/imported/versions', IMPORTED],
  ['DELETE /mode/imported'],
  ['PUT /config/imported', { compatibility: 'NONE' }],
  ['DELETE /config/imported'],
  ['PUT /config/history', { compatibility: 'FORWARD', compatibilityPolicy: 'STRICT', normalize: true }],
  ['PUT /mode/history', { mode: 'READONLY' }],
  ['PUT /config', { compatibility: 'FULL_TRANSITIVE' }],
  ['POST /moldau/next-id', { above: 999 }],
  ['PUT /mode', { mode: 'READONLY_OVERRIDE' }],
];

await using nodes = await NodeCluster.create({}, [1]);
const registry = await startRegistry(nodes);
for (const [line, body] of CHANGES) await registry.json(line, body);
const served = {
  text: await registry.json('GET /schemas?deleted=true'),
  serialized: await registry.json('GET /schemas?subjectPrefix=protobuf&format=serialized'),
};
writeFileSync(join(nodes.directory, 'served.json'), JSON.stringify(served, null, 2));
await nodes.stop(1);
const archive = join(import.meta.dirname, 'format-15.tar.gz');
execFileSync('tar', ['-czf', archive, '--exclude=*-lock', '-C', nodes.directory, '1', 'served.json']);
