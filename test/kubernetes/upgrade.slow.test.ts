// Upgrades of a release that the chart of the latest release has installed.
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { RELEASES } from '../kit/clusters/releases.ts';
import { apiServer } from './kit/api-server.ts';
import {
  CHART,
  helm,
  type Manifest,
  parseRelease,
  type Release,
  render,
  renderChart,
  renderText,
} from './kit/chart.ts';
import { MANUAL } from './kit/documented-examples.ts';
import { everyFeature } from './kit/every-feature.ts';
import { LocalPods } from './kit/local-pods.ts';

const scratch = mkdtempSync(join(tmpdir(), 'moldau-chart-'));
afterAll(() => rmSync(scratch, { recursive: true }));

const FORMER = join(scratch, 'deploy/helm/moldau');
const install = async (values: object) => parseRelease(await renderChart(FORMER, values));
const { url, endpoint, existingSecret } = everyFeature.tieredStorage;
const formerFeatures = { ...everyFeature, schemaRegistry: undefined, tieredStorage: { url, endpoint, existingSecret } };
const global = { storageClass: 'fast' };

/** The fields that Kubernetes does not let an upgrade change. */
function immutableFields(release: Release): object {
  const { replicas: _, template: __, updateStrategy: ___, ...statefulSet } = release.get('StatefulSet').spec;
  const services = release.manifests.filter(({ kind }) => kind === 'Service');
  return { statefulSet, services: services.map(({ metadata, spec }) => [metadata.name, spec.clusterIP]) };
}

/** A pod with its settings, but without the script that writes them and the way in which both reach it. */
function podOf(release: Release): object {
  const { metadata, spec } = release.pod;
  const annotations = Object.entries(metadata.annotations).filter(([name]) => !/^(checksum|moldau)\//.test(name));
  const volumes = spec.volumes.filter(({ name }: Manifest) => name !== 'chart');
  const { 'write-settings.mjs': _, replicas: __, storageClass: ___, ...files } = release.chartFiles();
  return { metadata: { ...metadata, annotations }, spec: { ...spec, volumes }, files };
}

/** Renders the upgrade as `helm upgrade` does, which sees the installed objects. */
async function upgradeFrom(installed: Release, values: object, status = {}): Promise<Release> {
  using api = await apiServer({ ...installed.get('StatefulSet'), status }, installed.get('ConfigMap'));
  return await render(values, '--is-upgrade', ...api.options);
}

/** The settings with which a pod of this template starts while `release` is installed, in an image of this version. */
function settingsOf(pod: Manifest, release: Release, version: string): string {
  const root = mkdtempSync(join(scratch, 'pod-'));
  writeFileSync(join(root, 'moldau'), `#!/bin/sh\necho 'moldau ${version} (9f8fedd2c1a4)'`, { mode: 0o755 });
  return release.writeSettings(root, { POD_NAME: 'moldau-0', PATH: root }, {}, pod).server.replaceAll(root, '');
}

const changed = { image: { tag: 'next' }, allowFounding: false, config: { 'num.partitions': 7 } };

describe.skipIf(helm === undefined)('a pod that restarts before the rollout reaches it', () => {
  test('keeps the settings of its revision', async () => {
    const [before, after] = await Promise.all([render(), render(changed)]);
    expect(settingsOf(before.pod, after, '0.2.0')).toBe(settingsOf(before.pod, before, '0.2.0'));
    expect(settingsOf(after.pod, after, '0.3.0')).toMatch(/founding=never.*num.partitions=7/s);
  });

  test('follows allowFounding if its image can, and the Job rejects it for an image that cannot', async () => {
    const [before, after] = await Promise.all([render(), render(changed)]);
    expect(settingsOf(before.pod, after, '0.3.0')).toContain('founding=never');
    expect(settingsOf(after.job.spec.template, after, '0.2.0')).toContain('founding=never');
  });
});

describe.skipIf(helm === undefined)('a release of the former chart', () => {
  beforeAll(() => {
    const input = execFileSync('git', ['archive', RELEASES[12], 'deploy/helm'], { cwd: join(CHART, '../../..') });
    execFileSync('tar', ['-x'], { cwd: scratch, input });
  });

  test.each([
    {},
    formerFeatures,
    { replicas: 1, tieredStorage: { url }, extraEnv: [{ name: 'KAFKA_NUM_PARTITIONS', value: 3 }] },
    {
      replicas: 1,
      global: { imagePullSecrets: ['{{ .Release.Name }}-pull'], storageClass: { name: 'fast' } },
      tieredStorage: { url },
      extraEnv: [
        ...['1g', '2g'].map((size) => ({ name: 'KAFKA_HEAP_OPTS', value: `-Xmx${size}` })),
        { name: 'KAFKA_MIN_INSYNC_REPLICAS', value: 3 },
        ...['ACCESS_KEY_ID', 'SECRET_ACCESS_KEY'].map((key) => ({
          name: `MOLDAU_REMOTE_LOG_STORAGE_S3_${key}`,
          valueFrom: { secretKeyRef: { name: 'keys', key, optional: true } },
        })),
      ],
    },
    {
      global: { ...global, imageRegistry: 'a.example' },
      persistence: { storageClass: 'slow' },
      image: { repository: 'b.example/moldau' },
    },
  ])('keeps its immutable fields and the settings of its pods (%#)', async (values) => {
    const [before, after] = [await install(values), await render(values)];
    expect(immutableFields(after)).toEqual(immutableFields(before));
    expect(podOf(after)).toEqual(podOf(before));
  });

  test('keeps the settings of its pods until a rollout has replaced them all', async () => {
    const before = await install({});
    const first = await upgradeFrom(before, changed);
    const second = await upgradeFrom(first, changed, { currentRevision: 'a', updateRevision: 'b' });
    for (const release of [first, second])
      expect(settingsOf(before.pod, release, '0.2.0')).toBe(settingsOf(before.pod, before, '0.2.0'));
    const third = await upgradeFrom(second, changed, { currentRevision: 'b', updateRevision: 'b' });
    expect(third.get('ConfigMap')).toEqual((await render(changed)).get('ConfigMap'));
  });

  test('compares the next upgrade with the new settings, although its pods keep the former ones', async () => {
    const values = { clusterDomain: 'example.test' };
    const forced = await upgradeFrom(await install({}), values);
    await using pods = await LocalPods.create();
    await expect(pods.resize(await render(), forced)).rejects.toThrow('keep the former clusterDomain');
  });

  test('rejects another size of the claims before the Job can decommission a node', async () => {
    const before = await install({ replicas: 4 });
    await expect(upgradeFrom(before, { persistence: { size: '40Gi' } })).rejects.toThrow('set it to "20Gi"');
    expect((await upgradeFrom(before, { persistence: { size: '20480Mi' } })).get('StatefulSet').spec.replicas).toBe(3);
  });

  test('upgrades with --reuse-values, which keeps the former defaults', async () => {
    const chart = join(scratch, 'reused');
    cpSync(CHART, chart, { recursive: true });
    cpSync(join(FORMER, 'values.yaml'), join(chart, 'values.yaml'));
    const after = parseRelease(await renderChart(chart, formerFeatures));
    const specOf = (release: Release) => ({ ...release.get('StatefulSet').spec, template: podOf(release) });
    expect(specOf(after)).toEqual(specOf(await install(formerFeatures)));
  });

  test.each([
    [{ global }, { global }],
    [
      { global: { defaultStorageClass: 'fast' }, persistence: { volumes: 2 } },
      { global, persistence: { volumes: 2 } },
    ],
    [{ persistence: { storageClass: 'slow' } }, { global }],
  ])('with %j keeps the class of its claims under helm upgrade', async (former, values) => {
    const before = await install(former);
    using api = await apiServer(before.get('StatefulSet'));
    const text = await renderText(values, '--is-upgrade', ...api.options);
    expect(immutableFields(parseRelease(text))).toEqual(immutableFields(before));
    expect(text).toContain('WARNING: The global storage class "fast" does not apply, because an upgrade cannot');
    expect(text).not.toContain('--storage-class');
  });

  test('is warned if the global registry changes its image, and the advice keeps the image', async () => {
    const values = { global: { imageRegistry: 'a.example' }, image: { repository: 'acme/moldau' } };
    const upgrade = async (installed: Release) => {
      using api = await apiServer(installed.get('StatefulSet'));
      return await renderText(values, '--is-upgrade', ...api.options);
    };
    const text = await upgrade(await install(values));
    const [, repository] = /changes the image to a.example\/acme\/moldau.* to (\S+)\.$/m.exec(text)!;
    const { pod } = await render({ ...values, image: { repository } });
    expect(pod.spec.containers[0].image).toBe('docker.io/acme/moldau:dev');
    expect(await upgrade(parseRelease(text))).not.toContain('WARNING');
  });

  test('stops in the Job where Helm cannot see the claims, and the advice keeps their class', async () => {
    const before = await install({ global });
    await using pods = await LocalPods.create();
    const message = await pods.resize(await render({ global }), before).catch(String);
    const advice = /set (persistence\S+)/.exec(message)![1]!;
    const after = await render({ global }, '--set', advice);
    expect(immutableFields(after)).toEqual(immutableFields(before));
    await pods.resize(after, before);
  });
});

describe.skipIf(helm === undefined)('a release with a global storage class', () => {
  test.each([{}, { global, persistence: { ignoreGlobalStorageClass: true } }])('keeps it with %j', async (values) => {
    const before = await render({ global });
    using api = await apiServer(before.get('StatefulSet'));
    const text = await renderText(values, '--is-upgrade', ...api.options);
    expect(immutableFields(parseRelease(text))).toEqual(immutableFields(before));
    expect(text).toContain('WARNING: The claims keep the storage class "fast"');
  });

  test('rejects another class of its own before the Job can decommission a node', async () => {
    using api = await apiServer((await render({ global })).get('StatefulSet'));
    const upgrade = renderText({ persistence: { storageClass: 'slow' } }, '--is-upgrade', ...api.options);
    await expect(upgrade).rejects.toThrow('set it to "fast"');
  });
});

describe.skipIf(helm === undefined)('the Job', () => {
  test('passes a first installation with a global class, and its next upgrade', async () => {
    using api = await apiServer();
    const release = await render({ global }, ...api.options);
    expect(release.get('StatefulSet').spec.volumeClaimTemplates[0].spec.storageClassName).toBe('fast');
    await using pods = await LocalPods.create();
    await pods.resize(release);
    await pods.resize(release, release);
  });

  test("is applied before everything else by the manual's commands for kubectl", async () => {
    const commands = readFileSync(MANUAL, 'utf8').matchAll(/helm template .* values\.yaml (.*) \| kubectl apply/g);
    const [first, second] = await Promise.all(Array.from(commands, ([, words]) => render({}, ...words!.split(' '))));
    const names = ({ manifests }: Release) => manifests.map(({ kind, metadata }) => `${kind}/${metadata.name}`).sort();
    expect(names(first!)).toEqual(['ConfigMap/moldau-resize', 'Job/moldau-resize']);
    expect([...names(first!), ...names(second!)].sort()).toEqual(names(await render()));
  });

  test('needs no object of the release but its own ConfigMap, because Argo CD runs it first', async () => {
    const { job, manifests } = await render(everyFeature);
    const sources = job.spec.template.spec.volumes.flatMap((volume: Manifest) => volume.projected?.sources ?? volume);
    const required = sources.flatMap(({ configMap }: Manifest) =>
      configMap && !configMap.optional ? configMap.name : [],
    );
    expect(required).toEqual(['moldau-resize']);
    expect(manifests.filter(({ kind }) => kind === 'Secret' || kind === 'ServiceAccount')).toEqual([]);
  });
});

// Kubernetes 1.35.0 to 1.35.3 keep a pod that is not ready if the StatefulSet starts its pods in parallel.
describe.skipIf(helm === undefined)('a pod that Kubernetes does not replace', () => {
  test('has its remedy in the manual, for as long as the pods start in parallel', async () => {
    expect((await render()).get('StatefulSet').spec.podManagementPolicy).toBe('Parallel');
    expect(readFileSync(MANUAL, 'utf8')).toMatch(/1\.35\.0 to 1\.35\.3.*\(runbook\.md#pod-that-is-not-ready\)/);
    const runbook = readFileSync(join(MANUAL, '../runbook.md'), 'utf8');
    const [section] = /^## Pod that is not ready$.*?^## /ms.exec(runbook)!;
    expect(section).toMatch(/installation or upgrade.*delete each pod that is not ready.*1\.35\.0 to 1\.35\.3/s);
  });

  test('starts once it is deleted, after an upgrade has corrected the image of a first installation', async () => {
    const broken = await render({ replicas: 1, image: { tag: 'mistyped' } });
    const corrected = await render({ replicas: 1 });
    await using pods = await LocalPods.create();
    // No node has ever run, so the Job must neither use the wrong image nor need a controller.
    expect(JSON.stringify([corrected.job, corrected.pod])).not.toContain('mistyped');
    expect(await pods.resize(corrected, broken).catch(String)).toBe('');
    expect(immutableFields(corrected)).toEqual(immutableFields(broken));
    await pods.start(corrected, 0);
    expect(await pods.resize(corrected, corrected)).toContain('ready for replicas=1');
  });
});
