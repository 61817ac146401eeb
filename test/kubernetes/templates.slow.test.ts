import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { nodeSettings, resolveConfiguration } from '@moldau/core';
import { nodeListeners } from '@moldau/server';
import { afterAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { parseProperties } from '../../packages/core/src/configuration/properties.ts';
import { runProgram } from '../kit/run-program.ts';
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

const DOMAIN = 'moldau-headless.streams.svc.cluster.local';
const tls = { enabled: true, existingSecret: 'certificate' };
const sasl = { enabled: true, existingSecret: 'admin' };
const store = { url: 's3://records', endpoint: 'https://127.0.0.1:1' };

const scratch = mkdtempSync(join(tmpdir(), 'moldau-chart-'));
afterAll(() => rmSync(scratch, { recursive: true }));

const readFile = (path: string) => readFileSync(join(CHART, path), 'utf8');

function propertiesOf(release: Release, env: Record<string, string> = {}): string {
  return release.writeSettings(mkdtempSync(join(scratch, 'pod-')), { POD_NAME: 'moldau-0', ...env }).server;
}

function configurationOf(release: Release, env?: Record<string, string>) {
  const { configuration, errors, notes } = resolveConfiguration({ properties: propertiesOf(release, env) });
  expect([errors, notes]).toEqual([[], []]);
  return configuration;
}

describe.skipIf(helm === undefined)('the Helm chart', () => {
  test.each([{}, everyFeature])('passes helm lint, and renders the same bytes twice (%#)', async (values) => {
    const input = Buffer.from(JSON.stringify(values));
    const report = String(await runProgram(helm!, ['lint', '--strict', CHART, '--values', '-'], { input }));
    expect(report).toContain('0 chart(s) failed');
    expect(await renderText(values)).toBe(await renderText(values));
  });

  test('has the version of the package', () => {
    const { version } = JSON.parse(readFile('../../../package.json'));
    expect(parse(readFile('Chart.yaml'))).toMatchObject({ version, appVersion: version });
  });

  test('gives a pod its index as id, its own addresses and its rack', async () => {
    const configuration = configurationOf(await render({ replicas: 5 }), { POD_NAME: 'moldau-4', POD_RACK: 'west' });
    expect(configuration).toMatchObject({
      'node.id': 4,
      'broker.rack': 'west',
      'controller.quorum.founding': 'all',
      'controller.quorum.voters': [0, 1, 2].map((id) => `${id}@moldau-${id}.${DOMAIN}:9093`),
      'controller.quorum.bootstrap.servers': [3, 4].map((id) => `moldau-${id}.${DOMAIN}:9093`),
      'default.replication.factor': 3,
      'min.insync.replicas': 2,
    });
    expect(nodeListeners(configuration)).toMatchObject({
      clients: [{ host: '', port: 9092, advertised: { host: `moldau-4.${DOMAIN}`, port: 9092 } }],
      advertisedPeer: { host: `moldau-4.${DOMAIN}`, port: 9093 },
      http: { host: '', port: 9094 },
    });
  });

  test('restarts pods for a changed setting, but not for more pods', async () => {
    const { pod } = await render();
    expect((await render({ replicas: 7 })).pod).toEqual(pod);
    expect((await render({ config: { 'log.level': 'debug' } })).pod).not.toEqual(pod);
  });

  test('lets a node wait for its grant and shut down before the kubelet kills it', async () => {
    const release = await render({ safeStopSeconds: 1800 });
    const shutdownMs = 14_000;
    expect(configurationOf(release)['controlled.shutdown.safe.wait.ms']).toBe(1_800_000);
    expect(release.pod.spec.terminationGracePeriodSeconds * 1000).toBeGreaterThan(1_800_000 + shutdownMs);
  });

  test("selects the nodes, and never the Job's pod, in Services, the budget and the topology spread", async () => {
    const release = await render(everyFeature);
    const selectors = [
      release.get('Service').spec.selector,
      release.get('Service', 'moldau-headless').spec.selector,
      release.get('PodDisruptionBudget').spec.selector.matchLabels,
      ...release.pod.spec.topologySpreadConstraints.map((spread: Manifest) => spread.labelSelector.matchLabels),
    ];
    for (const selector of selectors) {
      expect(release.pod.metadata.labels).toMatchObject(selector);
      expect(release.get('Job', 'moldau-resize').spec.template.metadata.labels).not.toMatchObject(selector);
    }
  });

  test('keeps two clusters apart that a parent chart installs under aliases', async () => {
    const parent = join(scratch, 'shop');
    cpSync(CHART, join(parent, 'charts/moldau'), { recursive: true });
    const dependencies = ['orders', 'logs'].map((alias) => ({ name: 'moldau', version: '*', alias }));
    const chart = { apiVersion: 'v2', name: 'shop', version: '1.0.0', dependencies };
    writeFileSync(join(parent, 'Chart.yaml'), JSON.stringify(chart));
    const release = parseRelease(String(await runProgram(helm!, ['template', 'shop', parent])));
    const names = release.manifests.map(({ kind, metadata }) => `${kind}/${metadata.name}`);
    expect(names).toEqual([...new Set(names)]);
    const { selector } = release.get('Service', 'shop-orders').spec;
    expect(release.get('StatefulSet', 'shop-orders').spec.template.metadata.labels).toMatchObject(selector);
    expect(release.get('StatefulSet', 'shop-logs').spec.template.metadata.labels).not.toMatchObject(selector);
  });

  test("leaves the ids to OpenShift if the manual's values are in the values.yaml of a parent chart", async () => {
    const parent = join(scratch, 'platform');
    cpSync(CHART, join(parent, 'charts/moldau'), { recursive: true });
    writeFileSync(join(parent, 'Chart.yaml'), JSON.stringify({ apiVersion: 'v2', name: 'platform', version: '1.0.0' }));
    const [values] = /^podSecurityContext: .*/m.exec(readFileSync(MANUAL, 'utf8'))!;
    writeFileSync(join(parent, 'values.yaml'), `moldau:\n  ${values}`);
    const { pod, job } = parseRelease(await renderChart(parent, {}));
    for (const { spec } of [pod, job.spec.template])
      expect(Object.keys(spec.securityContext)).toEqual(['fsGroupChangePolicy', 'runAsNonRoot', 'seccompProfile']);
  });

  test('gives the nodes their object store, with keys from a Secret or else with the role of the pod', async () => {
    const { url, endpoint } = everyFeature.tieredStorage;
    expect(configurationOf(await render({ tieredStorage: { url, endpoint } }))).toMatchObject({
      'remote.log.storage.url': url,
      'remote.log.storage.s3.endpoint': endpoint,
      'remote.log.storage.s3.credentials': 'aws',
    });
    configurationOf(await render({ tieredStorage: { url: 'file:///shared' } }));
    const release = await render({ tieredStorage: everyFeature.tieredStorage });
    const variables: Manifest[] = release.pod.spec.containers[0].env;
    const fromSecret = variables.filter(({ valueFrom }) => valueFrom?.secretKeyRef?.name === 'bucket');
    const environment = Object.fromEntries(fromSecret.map(({ name, valueFrom }) => [name, valueFrom.secretKeyRef.key]));
    const { configuration, errors } = resolveConfiguration({ properties: propertiesOf(release), environment });
    expect([errors, configuration['remote.log.storage.s3.access.key.id']]).toEqual([[], 'access-key-id']);
  });

  test('gives each volume of a pod one log directory', async () => {
    const release = await render({ persistence: { volumes: 3 } });
    const mounts: Manifest[] = release.pod.spec.containers[0].volumeMounts;
    const claims: Manifest[] = release.get('StatefulSet').spec.volumeClaimTemplates;
    const paths = claims.map(({ metadata }) => mounts.find(({ name }) => name === metadata.name)!.mountPath);
    expect(claims.map(({ metadata }) => metadata.name)).toEqual(['data', 'data-1', 'data-2']);
    expect(paths).toEqual(['/var/lib/moldau', '/var/lib/moldau-1', '/var/lib/moldau-2']);
    const { settings } = JSON.parse(release.get('ConfigMap').data['cluster.json']);
    expect(settings['log.dirs']).toBe(paths.map((path) => `${path}/data`).join());
  });

  test('creates the log directory on a new volume, so that the node takes it for a replaced disk', async () => {
    const release = await render({ persistence: { volumes: 3 } });
    const root = mkdtempSync(join(scratch, 'pod-'));
    mkdirSync(join(root, 'var/lib/moldau-1'), { recursive: true });
    release.writeSettings(root, { POD_NAME: 'moldau-0' });
    expect(readdirSync(join(root, 'var/lib'), { recursive: true })).toEqual(['moldau-1', 'moldau-1/data']);
  });

  test.each([
    ['90s', 90],
    ['30m', 1_800],
    ['2h', 7_200],
  ])('ends a Job that never starts ten minutes after a decommissionTimeout of %s', async (timeout, seconds) => {
    expect((await render({ decommissionTimeout: timeout })).job.spec.activeDeadlineSeconds).toBe(seconds + 600);
  });

  test.each<[object, object, string]>([
    [{}, { tls }, 'from PLAINTEXT to SSL'],
    [{}, { sasl }, 'from PLAINTEXT to SASL_PLAINTEXT'],
    [{ tls, sasl }, { tls }, 'from SASL_SSL to SSL'],
    [{}, { fullnameOverride: 'kafka' }, 'from moldau to kafka'],
    [{ fullnameOverride: 'kafka' }, {}, 'from kafka to moldau'],
    [{}, { clusterDomain: 'example.test' }, 'keep the former clusterDomain'],
    [{ persistence: { volumes: 2 } }, {}, 'persistence.volumes from 2 to 1'],
    [{ persistence: { volumes: 3 } }, { tls }, 'first empty /var/lib/moldau-1/data and /var/lib/moldau-2/data'],
    [{}, { persistence: { volumes: 2 } }, 'from 1 to 2, which a rolling update cannot do'],
    [{ global: { storageClass: 'fast' } }, {}, 'set persistence.storageClass=fast'],
    [{}, { persistence: { storageClass: 'fast' } }, 'and remove persistence.storageClass'],
    [{}, { tieredStorage: { ...store, truststore: { existingSecret: 'ca' } } }, 'would reject the new settings'],
    [{}, { tieredStorage: { ...store, proxy: { url: 'http://127.0.0.1:99999' } } }, 'would reject the new settings'],
  ])('fails the Job before an upgrade from %j to %j', async (before, after, reason) => {
    await using pods = await LocalPods.create({
      'sasl/username': 'a',
      'sasl/password': 'b',
      'sasl/node-password': 'c',
      'store/truststore': 'no certificate',
    });
    await expect(pods.resize(await render(after), await render(before))).rejects.toThrow(reason);
  });

  test.each([
    [{ host: 'kafka-{id}.example.com', port: 443 }, 'kafka-2.example.com', 443, { port: 443 }],
    [{ type: 'NodePort', host: '{hostIP}', port: 31000 }, '2001:db8::7', 31002, { nodePort: 31002 }],
  ])('advertises the port of the external Service of a pod: %j', async (external, host, port, servicePort) => {
    const release = await render({ external: { enabled: true, annotations: { dns: 'kafka-{id}' }, ...external } });
    const { clients } = nodeListeners(configurationOf(release, { POD_NAME: 'moldau-2', HOST_IP: '2001:db8::7' }));
    expect(clients[1]).toMatchObject({ port: 9095, advertised: { host, port } });
    expect(release.get('Service', 'moldau-ext-2')).toMatchObject({
      metadata: { annotations: { dns: 'kafka-2' } },
      spec: { selector: { 'statefulset.kubernetes.io/pod-name': 'moldau-2' }, ports: [servicePort] },
    });
  });

  test('routes a port of the bootstrap Service to the schema registry, only if that is enabled', async () => {
    const release = await render({ schemaRegistry: { enabled: true } });
    const { targetPort } = release.get('Service').spec.ports.find(({ port }: Manifest) => port === 8081);
    const { containerPort } = release.pod.spec.containers[0].ports.find(({ name }: Manifest) => name === targetPort);
    expect(configurationOf(release)['schema.registry.listener']).toBe(`:${containerPort}`);
    // After `helm upgrade --reuse-values` from an older chart, the value is missing.
    for (const values of [{}, { schemaRegistry: null }])
      expect(await renderText(values)).not.toMatch(/schema.registry/);
    await expect(render({ config: { 'schema.registry.listener': ':8081' } })).rejects.toThrow('schemaRegistry.enabled');
  });

  test('has the alerts of deploy/monitoring, and scrapes the jobs that they select', async () => {
    const release = await render(everyFeature);
    expect(release.get('PrometheusRule').spec).toEqual(parse(readFile('../../monitoring/alerts.yaml')));
    const { selector, endpoints } = release.get('ServiceMonitor').spec;
    expect(release.get('Service', 'moldau-headless').metadata.labels).toMatchObject(selector.matchLabels);
    const jobOf = ({ relabelings }: Manifest) => relabelings.find((rule: Manifest) => rule.targetLabel === 'job');
    const { scrape_configs: jobs } = parse(readFile('../../monitoring/prometheus.yaml'));
    expect(endpoints.map((endpoint: Manifest) => [jobOf(endpoint).replacement, endpoint.path])).toEqual(
      jobs.map((job: Manifest) => [job.job_name, job.metrics_path ?? '/metrics']),
    );
  });

  test('takes settings as people type them', async () => {
    const config = {
      'log.retention.bytes': 107_374_182_400,
      'auto.create.topics.enable': false,
      'log.cleaner.min.cleanable.ratio': 0.25,
      'log.cleanup.policy': ['compact', 'delete'],
      'num.partitions': null,
      Default_Replication_Factor: 2,
    };
    const sets = String.raw`config.log.level=debug,config.message\.max\.bytes=20000000`;
    const { 'num.partitions': _, Default_Replication_Factor: factor, ...typed } = config;
    expect(configurationOf(await render({ config }, '--set', sets))).toMatchObject({
      ...typed,
      'default.replication.factor': factor,
      'log.level': 'debug',
      'message.max.bytes': 20_000_000,
      'num.partitions': 1,
    });
  });

  test.each([
    'one\nnode.id=7\n---\nkind: Secret',
    ' "a\': #b \\ \\u0041 {{ .Release.Name }} $(POD_NAME) `id` \r\tžluť 🌊 \\',
    'no',
  ])('keeps the text %j as text', async (text) => {
    const release = await render({
      config: { 'broker.rack': text },
      podAnnotations: { note: text, scraped: true, bytes: 10_000_000 },
      extraEnv: [
        { name: 'NOTE', value: text },
        { name: 'BYTES', value: 10_000_000 },
      ],
      external: { enabled: true, host: 'kafka-{id}', annotations: { note: text } },
    });
    expect(release.manifests.map(({ kind }) => kind)).not.toContain('Secret');
    expect(release.pod.metadata.annotations).toMatchObject({ note: text, scraped: 'true', bytes: '10000000' });
    expect(release.pod.spec.containers[0].env).toContainEqual({ name: 'NOTE', value: text });
    expect(release.pod.spec.containers[0].env).toContainEqual({ name: 'BYTES', value: '10000000' });
    expect(release.get('Service', 'moldau-ext-0').metadata.annotations).toEqual({ note: text });
    expect(parseProperties(propertiesOf(release)).get('broker.rack')?.value).toBe(text);
  });

  test.each<[object, string]>([
    [{ replica: 5 }, 'replica'],
    [{ replicas: 0 }, 'replicas'],
    [{ persistence: { size: '20GB' } }, 'size'],
    [{ fullnameOverride: '1st.cluster' }, 'cannot name a StatefulSet'],
    [{ podLabels: { 'app.kubernetes.io/name': 'kafka' } }, 'by which the chart selects its pods'],
    [{ config: { 'default.replication.factor': 4 } }, 'is 4, but replicas is 3'],
    [{ replicas: 1, config: { offsets: { 'topic.replication.factor': '3' } } }, 'is 3, but replicas is 1'],
    [{ config: { 'min.insync.replicas': 4 } }, 'a partition has only 3 replicas'],
    [{ config: { NODE_ID: 1 } }, 'config.NODE_ID is controlled by the chart'],
    [{ extraEnv: [{ name: 'KAFKA_CFG_LOG_DIRS', value: '/tmp' }] }, 'KAFKA_CFG_LOG_DIRS is controlled by the chart'],
    [{ extraEnv: [{ name: 'MOLDAU_NODE_ID', value: '1' }] }, 'MOLDAU_NODE_ID is controlled by the chart'],
    [{ sasl, extraEnv: [{ name: 'KAFKA_SUPER_USERS', value: 'User:a' }] }, 'use config.super.users'],
    [{ extraVolumeMounts: [{ name: 'a', mountPath: '/var/lib/moldau/data' }] }, "would hide the node's data"],
    [{ config: { 'listener.name.client.plain.sasl.jaas.config': 'M required user_a="b";' } }, 'contains a secret'],
    [{ image: { tag: 1 } }, 'image.tag is a number'],
    [{ image: { repository: 'registry.example.com:5000/moldau:0.1.0' } }, 'move it to image.tag'],
    [{ config: { 'a=b': 1 } }, 'not the name of a setting'],
    [{ config: { 'log.level': 'warn', log: { level: 'debug' } } }, 'log.level twice'],
    [{ config: { 'log.retention.ms': 2 ** 63 } }, 'put it in quotes'],
    [{ tls: { enabled: true } }, 'tls.enabled needs tls.existingSecret'],
    [{ sasl: { enabled: true } }, 'sasl.enabled needs sasl.existingSecret'],
    [{ sasl: { existingSecret: 'admin' } }, 'no effect while sasl.enabled is false'],
    [{ sasl: { ...sasl, mechanisms: ['OAUTHBEARER'] } }, 'the first user has a password'],
    [{ tls: { clientAuth: 'required' } }, 'tls.clientAuth needs tls.enabled'],
    [{ sasl, serviceMonitor: { enabled: true } }, 'Prometheus must authenticate'],
    [{ tls: { ...tls, clientAuth: 'required' }, serviceMonitor: { enabled: true } }, 'cannot authenticate'],
    [{ tieredStorage: { existingSecret: 'bucket' } }, 'but no bucket'],
    [{ config: { 'remote.log.storage.url': 's3://records' } }, 'use the value tieredStorage.url'],
    [{ external: { enabled: true } }, 'needs external.host'],
    [{ external: { host: 'kafka-{id}' } }, 'no effect while external.enabled is false'],
    [{ external: { enabled: true, host: 'kafka.example.com' } }, 'external.host needs {id}'],
    [{ external: { enabled: true, host: 'kafka-{id}:9095' } }, 'without a port'],
    [{ external: { enabled: true, host: '{hostIP}' } }, 'needs external.type=NodePort'],
    [{ external: { enabled: true, host: '{hostIP}', type: 'NodePort' } }, 'needs external.port'],
  ])('rejects %j', async (values, reason) => {
    await expect(renderText(values)).rejects.toThrow(reason);
  });

  test('keeps secret settings out of the ConfigMap and of its own messages', async () => {
    const certificates = ['ssl.keystore.certificate.chain', 'ssl.truststore.certificates'];
    const secrets = Object.entries(nodeSettings).filter(([, setting]) => 'sensitive' in setting);
    expect(secrets).not.toEqual([]);
    for (const [name] of secrets.filter(([name]) => !certificates.includes(name))) {
      const message = await renderText({ config: { [name]: 'https://user:password=tea@host' } }).catch(String);
      expect(message).toMatch(/contains a secret|controlled by the chart/);
      expect(message).not.toContain('=tea');
    }
  });

  test('takes a secret setting from a Secret, and one without a secret from config', async () => {
    const variable = { name: 'MOLDAU_CONSOLE_TOKEN', valueFrom: { secretKeyRef: { name: 'console', key: 'token' } } };
    const config = { 'schema.registry.url': 'http://registry:8081' };
    expect((await render({ config, extraEnv: [variable] })).pod.spec.containers[0].env).toContainEqual(variable);
  });

  test('lets config override none of the settings that it fixes', async () => {
    const defaults = ['default.replication.factor', 'min.insync.replicas', 'authorizer.class.name'];
    const { data } = (await render(everyFeature)).get('ConfigMap');
    const names = Object.keys({ ...JSON.parse(data['cluster.json']).settings, ...JSON.parse(data['founders.json']) });
    for (const name of names.filter((name) => !defaults.includes(name)))
      expect(readFile('templates/_checks.tpl')).toContain(`\n${name}: `);
  });
});
