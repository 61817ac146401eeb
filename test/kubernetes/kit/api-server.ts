import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Manifest } from './chart.ts';

const group = (name: string) => ({ name, versions: [{ groupVersion: `${name}/v1`, version: 'v1' }] });
const resources = (groupVersion: string, ...kinds: string[]) => ({
  kind: 'APIResourceList',
  groupVersion,
  resources: kinds.map((kind) => ({ kind, name: `${kind.toLowerCase()}s`, namespaced: true, verbs: ['get'] })),
});

/** Serves the little that Helm's `lookup` needs to find an installed StatefulSet and its ConfigMap. `options` direct Helm to it. */
export async function apiServer(
  installed?: Manifest,
  configMap?: Manifest,
): Promise<{ options: string[] } & Disposable> {
  const responses: Record<string, object | undefined> = {
    '/version': { major: '1', minor: '34', gitVersion: 'v1.34.0' },
    '/api': { kind: 'APIVersions', versions: ['v1'] },
    '/api/v1': resources('v1', 'ConfigMap', 'Service'),
    '/apis': { kind: 'APIGroupList', groups: ['apps', 'policy'].map(group) },
    '/apis/policy/v1': resources('policy/v1', 'PodDisruptionBudget'),
    '/apis/apps/v1': resources('apps/v1', 'StatefulSet'),
    '/apis/apps/v1/namespaces/streams/statefulsets/moldau': installed,
    '/api/v1/namespaces/streams/configmaps/moldau': configMap,
  };
  const server = createServer((request, response) => {
    const body = responses[request.url!.split('?')[0]!];
    response.writeHead(body ? 200 : 404, { 'content-type': 'application/json' });
    response.end(
      JSON.stringify(body ?? { apiVersion: 'v1', kind: 'Status', status: 'Failure', reason: 'NotFound', code: 404 }),
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const directory = mkdtempSync(join(tmpdir(), 'moldau-api-'));
  const kubeconfig = {
    clusters: [{ name: 'test', cluster: { server: `http://127.0.0.1:${(server.address() as AddressInfo).port}` } }],
    contexts: [{ name: 'test', context: { cluster: 'test' } }],
    'current-context': 'test',
  };
  writeFileSync(join(directory, 'config'), JSON.stringify(kubeconfig));
  return {
    options: ['--dry-run=server', '--disable-openapi-validation', '--kubeconfig', join(directory, 'config')],
    [Symbol.dispose]() {
      server.close();
      rmSync(directory, { recursive: true });
    },
  };
}
