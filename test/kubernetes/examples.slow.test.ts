// Each documented example of the chart, on a real node. A stand-in on the loopback address replaces every other host.
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { type Configuration, resolveConfiguration } from '@moldau/core';
import { afterAll, describe, expect, test } from 'vitest';
import { makeAuthority } from '../kit/certificates.ts';
import { helm, type Manifest, type Release, render } from './kit/chart.ts';
import { documentedExamples, MANUAL } from './kit/documented-examples.ts';
import { everyFeature } from './kit/every-feature.ts';
import { LocalPods } from './kit/local-pods.ts';

const scratch = mkdtempSync(join(tmpdir(), 'moldau-chart-'));
const standIn = createServer((_, response) => response.writeHead(503).end()).listen(0, '127.0.0.1');
await once(standIn, 'listening');
afterAll(() => {
  standIn.close();
  rmSync(scratch, { recursive: true });
});

const authority = makeAuthority(scratch);
const { key, certificate } = authority.issue({ name: 'moldau' });
const read = (path: string) => readFileSync(path, 'utf8');
const contentsByKey: Record<string, string> = {
  'tls.crt': read(certificate),
  'tls.key': read(key),
  'ca.crt': read(authority.file),
};

/** The files that the kubelet would mount from the user's Secrets and ConfigMaps, by their paths below `/etc/moldau`. */
function mountedFiles({ pod: { spec } }: Release): Record<string, string> {
  const files: Record<string, string> = {};
  for (const { name, mountPath } of spec.containers[0].volumeMounts) {
    const volume = spec.volumes.find((volume: Manifest) => volume.name === name);
    for (const { key, path } of (volume?.secret ?? volume?.configMap)?.items ?? [])
      files[relative('/etc/moldau', join(mountPath, path))] = contentsByKey[key] ?? randomBytes(32).toString('base64');
  }
  return files;
}

/** Directs an S3 client to the stand-in. The AWS credential chain ends at its first link, the environment. */
function localStore(configuration: Configuration): NodeJS.ProcessEnv {
  if (!configuration['remote.log.storage.url']?.startsWith('s3:')) return {};
  const address = `127.0.0.1:${(standIn.address() as AddressInfo).port}`;
  const scheme = configuration['remote.log.storage.s3.endpoint']?.split(':')[0] ?? 'https';
  return {
    MOLDAU_REMOTE_LOG_STORAGE_S3_ENDPOINT: `${scheme}://${address}`,
    ...(configuration['remote.log.storage.s3.proxy.url'] && {
      MOLDAU_REMOTE_LOG_STORAGE_S3_PROXY_URL: `http://${address}`,
    }),
    AWS_PROFILE: undefined,
    AWS_ACCESS_KEY_ID: 'role',
    AWS_SECRET_ACCESS_KEY: 'role-secret',
    AWS_EC2_METADATA_DISABLED: 'true',
  };
}

const examples = documentedExamples();

test('every block of values in the manual is an example, and so is the advice in the chart', () => {
  const blocks = read(MANUAL).match(/^```yaml\n(?!apiVersion)|<<END$/gm)!;
  const sources = examples.filter(({ values }) => values !== '').map(({ source }) => source);
  expect(sources.filter((source) => source.includes('kubernetes.md'))).toHaveLength(blocks.length);
  expect(sources).toContainEqual(expect.stringContaining('values.yaml'));
  expect(examples.flatMap(({ options }) => options)).toEqual(
    expect.arrayContaining(['replicas=5', 'persistence.volumes=3', 'config.http.open.pages=/metrics']),
  );
});

describe.skipIf(helm === undefined)('a node accepts what the chart renders', () => {
  test.each([
    ...examples,
    { source: 'every feature', values: JSON.stringify(everyFeature), options: [] },
    { source: 'keywords without quotes', values: 'config: { balancer.mode: off, audit.log: off }', options: [] },
  ])('for $source', async ({ values, options }) => {
    const release = await render(values, ...options);
    const files = mountedFiles(release);
    await using pods = await LocalPods.create(files);

    // First the settings with their real hosts, which no process gets.
    const directory = mkdtempSync(join(scratch, 'pod-'));
    const { server } = release.writeSettings(directory, { POD_NAME: 'moldau-0', HOST_IP: '192.0.2.1' }, files);
    const { environment } = release;
    const { configuration, errors, notes } = resolveConfiguration({ properties: server, environment });
    expect([errors, notes]).toEqual([[], []]);
    for (const [, path] of server.matchAll(/=.*\/etc\/moldau\/(.+)/g)) expect(files).toHaveProperty([path!]);

    const hostsLog = join(directory, 'hosts');
    const preload = `--import=${import.meta.resolve('./kit/loopback-only.ts')}`;
    Object.assign(pods.env, environment, localStore(configuration), { HOSTS_LOG: hostsLog, NODE_OPTIONS: preload });
    // The example with the most pods starts all its founders. In the others, the first pod founds the cluster alone.
    const ids = configuration['controller.quorum.bootstrap.servers'].length > 0 ? [0, 1, 2] : [0];
    if (ids.length === 1) pods.env.MOLDAU_CONTROLLER_QUORUM_VOTERS = `0@127.0.0.1:${pods.port(0, 9093)}`;
    await pods.launch(release, ...ids);
    for (const id of ids) await pods.untilLogged(id, 'Transitioning from RECOVERY to RUNNING');
    expect(new Set(read(hostsLog).trim().split('\n'))).toEqual(new Set(['127.0.0.1']));
  });
});
