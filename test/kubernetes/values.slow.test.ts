// Values as people write them: each gives the clean result, or one message that names the cause.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { nodeSettings, type Setting } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import { CHART, helm, parseRelease, type Release, render, renderText } from './kit/chart.ts';

const KEY_ID = 'REMOTE_LOG_STORAGE_S3_ACCESS_KEY_ID';
const SECRET_KEY = 'REMOTE_LOG_STORAGE_S3_SECRET_ACCESS_KEY';
const url = 's3://records';
const sasl = { enabled: true, existingSecret: 'admin' };
const serviceMonitor = { enabled: true };

const settingsOf = (release: Release) => JSON.parse(release.get('ConfigMap').data['cluster.json']).settings;
const fromSecret = (name: string) => ({ name, valueFrom: { secretKeyRef: { name: 'mine', key: name } } });
const optional = (name: string) => ({ name, valueFrom: { secretKeyRef: { name: 'mine', key: name, optional: true } } });
const env = (variables: object) => ({ extraEnv: Object.entries(variables).map(([name, value]) => ({ name, value })) });

describe.skipIf(helm === undefined)('the values of the Helm chart', () => {
  test.each(['off', 'OFF', 'no', 'false'])(
    'give %s without quotes to every setting with the keyword off',
    async (word) => {
      const takesOff = ({ allowed, spellings }: Setting) => allowed?.includes('off') || spellings?.off !== undefined;
      const names = Object.entries<Setting>(nodeSettings).flatMap(([name, setting]) => (takesOff(setting) ? name : []));
      expect(names).toContain('balancer.mode');
      const release = await render(`
      config: { ${names.map((name) => `${name}: ${word}`).join(', ')}, auto.create.topics.enable: ${word} }
      extraEnv: [{ name: KAFKA_CFG_AUDIT_LOG, value: ${word} }, { name: DEBUG, value: ${word} }]`);
      const expected = Object.fromEntries(names.map((name) => [name, 'off']));
      expect(settingsOf(release)).toMatchObject({ ...expected, 'auto.create.topics.enable': 'false' });
      expect(release.environment).toMatchObject({ KAFKA_CFG_AUDIT_LOG: 'off', DEBUG: 'false' });
    },
  );

  test('give a list in extraEnv as they do in config', async () => {
    const { environment } = await render(
      env({ MOLDAU_LOG_CLEANUP_POLICY: ['compact', 'delete'], KAFKA_SUPER_USERS: ['User:a', 'User:b'] }),
    );
    expect(environment).toMatchObject({
      MOLDAU_LOG_CLEANUP_POLICY: 'compact,delete',
      KAFKA_SUPER_USERS: 'User:a;User:b',
    });
  });

  test.each<[string, object]>([
    ['static', { extraEnv: [`MOLDAU_${KEY_ID}`, `MOLDAU_${SECRET_KEY}`].map(fromSecret) }],
    ['static', { extraEnv: [`KAFKA_${KEY_ID}`, `KAFKA_CFG_${SECRET_KEY}`].map(fromSecret) }],
    ['static', env({ [`MOLDAU_${KEY_ID}`]: 12_345_678, [`MOLDAU_${SECRET_KEY}`]: '$(PASSWORD)' })],
    [
      'static',
      { config: { 'remote.log.storage.s3.access.key.id': 'id' }, extraEnv: [fromSecret(`MOLDAU_${SECRET_KEY}`)] },
    ],
    ['static', { tieredStorage: { url, existingSecret: 'bucket' }, extraEnv: [fromSecret(`MOLDAU_${KEY_ID}`)] }],
    ['aws', env({ [`MOLDAU_${KEY_ID}`]: '', [`MOLDAU_${SECRET_KEY}`]: null })],
    ['aws', { extraEnv: [`MOLDAU_${KEY_ID}`, `MOLDAU_${SECRET_KEY}`].map(optional) }],
    ['aws', { extraEnv: [optional(`KAFKA_${KEY_ID}`)] }],
    ['static', { extraEnv: [fromSecret(`MOLDAU_${KEY_ID}`), optional(`MOLDAU_${SECRET_KEY}`)] }],
    ['aws', { extraEnv: ['AWS_ACCESS_KEY_ID', 'AWS_SECRET_ACCESS_KEY'].map(fromSecret) }],
  ])('select %s credentials for %j', async (credentials, values) => {
    const release = await render({ tieredStorage: { url }, ...values });
    expect(settingsOf(release)['remote.log.storage.s3.credentials']).toBe(credentials);
  });

  test('give the nodes and the Job a truststore, a proxy and encryption', async () => {
    const truststore = { existingConfigMap: 'bundle', key: 'cas.p12' };
    const proxy = { url: 'environment', existingSecret: 'proxy' };
    const release = await render({
      tieredStorage: { url, truststore, proxy, encryption: { type: 'aws:kms', kmsKeyId: 'alias/a' } },
    });
    expect(settingsOf(release)).toMatchObject({
      'remote.log.storage.s3.ssl.truststore.location': '/etc/moldau/store/truststore',
      'remote.log.storage.s3.proxy.url': 'environment',
      'remote.log.storage.s3.server.side.encryption': 'aws:kms',
      'remote.log.storage.s3.kms.key.id': 'alias/a',
    });
    for (const { spec } of [release.pod, release.job.spec.template]) {
      const configMap = { name: 'bundle', items: [{ key: 'cas.p12', path: 'truststore' }] };
      expect(spec.volumes).toContainEqual({ name: 'store-truststore', configMap });
      const valueFrom = { secretKeyRef: { name: 'proxy', key: 'password' } };
      expect(spec.containers[0].env).toContainEqual({ name: 'MOLDAU_REMOTE_LOG_STORAGE_S3_PROXY_PASSWORD', valueFrom });
    }
  });

  test.each<[object, object, string | undefined]>([
    [{ storageClass: 'fast' }, {}, 'fast'],
    [{ defaultStorageClass: 'usual' }, {}, 'usual'],
    [{ storageClass: 'fast', defaultStorageClass: 'usual' }, {}, 'fast'],
    [{ storageClass: '', defaultStorageClass: null }, {}, undefined],
    [{ storageClass: '-' }, {}, ''],
    [{ storageClass: 'fast' }, { storageClass: 'own' }, 'own'],
    [{ storageClass: 'fast' }, { ignoreGlobalStorageClass: true }, undefined],
  ])('take the class of all claims from global %j and persistence %j', async (global, persistence, name) => {
    const { spec } = (await render({ global, persistence: { volumes: 2, ...persistence } })).get('StatefulSet');
    expect(spec.volumeClaimTemplates.map((claim: typeof spec) => claim.spec.storageClassName)).toEqual([name, name]);
  });

  test.each([
    ['a.example', 'moldau/moldau', 'a.example/moldau/moldau:dev'],
    ['a.example:5000/cache/', 'moldau', 'a.example:5000/cache/moldau:dev'],
    ['a.example', 'localhost/moldau', 'localhost/moldau:dev'],
    ['a.example', 'b:5000/moldau', 'b:5000/moldau:dev'],
    ['a.example', 'a.example/moldau', 'a.example/moldau:dev'],
  ])('take the image from the global registry %s and the repository %s', async (imageRegistry, repository, image) => {
    const global = { imageRegistry, imagePullSecrets: ['a', { name: 'b' }] };
    const values = { global, image: { repository }, imagePullSecrets: [{ name: 'b' }, 'c'] };
    const { pod, job } = await render(values);
    for (const { spec } of [pod, job.spec.template])
      expect(spec).toMatchObject({
        containers: [{ image }],
        imagePullSecrets: ['a', 'b', 'c'].map((name) => ({ name })),
      });
    expect((await renderText(values)).includes('WARNING: global.imageRegistry')).toBe(!image.startsWith('a.example'));
  });

  test('leave the ids to OpenShift, and the image then still proves that it is not root', async () => {
    const { pod, job } = await render({ podSecurityContext: { runAsUser: null, runAsGroup: null, fsGroup: null } });
    for (const { spec } of [pod, job.spec.template])
      expect(Object.keys(spec.securityContext)).toEqual(['fsGroupChangePolicy', 'runAsNonRoot', 'seccompProfile']);
    const [, id] = /^USER (.*)/m.exec(readFileSync(join(CHART, '../../Dockerfile'), 'utf8'))!;
    expect(readFileSync(join(CHART, '../../root/etc/passwd'), 'utf8')).toContain(`\nnode:x:${id}:`);
  });

  test.each<object>([
    { sasl, serviceMonitor, ...env({ MOLDAU_HTTP_OPEN_PAGES: '/metrics' }) },
    { sasl, serviceMonitor, extraEnv: [fromSecret('MOLDAU_HTTP_OPEN_PAGES')] },
    { replicas: 5, config: { 'min.insync.replicas': 4 }, ...env({ KAFKA_DEFAULT_REPLICATION_FACTOR: 5 }) },
    { replicas: 5, config: { 'min.insync.replicas': 4 }, extraEnv: [fromSecret('KAFKA_DEFAULT_REPLICATION_FACTOR')] },
    env({ MOLDAU_DEFAULT_REPLICATION_FACTOR: 3, KAFKA_DEFAULT_REPLICATION_FACTOR: 9, BACKUP_REPLICATION_FACTOR: 9 }),
    { extraEnv: [fromSecret('MOLDAU_CONSOLE_TOKEN'), { name: 'KAFKA_SSL_KEY_PASSWORD', value: '$(PASSWORD)' }] },
    env({
      KAFKA_CONFLUENT_LICENSE_TOPIC_REPLICATION_FACTOR: 4,
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: 4,
    }),
    { serviceMonitor, ...env({ KAFKA_AUTHORIZER_CLASS_NAME: 'moldau', KAFKA_ALLOW_EVERYONE_IF_NO_ACL_FOUND: true }) },
    { tieredStorage: { proxy: { url: 'none' } } },
    { tieredStorage: { url, proxy: { url: 'http://[2001:db8::1]:3128/' } } },
    { resources: { requests: { cpu: 0.5, memory: 1e9 }, limits: { cpu: '2', memory: '1.5G' } } },
    { resources: { requests: { cpu: '700m', memory: '2048Mi' }, limits: { cpu: 0.7, memory: 2147483648 } } },
  ])('accept %j', async (values) => {
    const text = await renderText(values);
    expect(text).toContain('kind: StatefulSet');
    expect(text).not.toContain('WARNING');
  });

  test.each<[object | string, string]>([
    [env({ KAFKA_CFG_DEFAULT_REPLICATION_FACTOR: 4 }), 'is 4, but replicas is 3'],
    [env({ KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 4 }), 'is 4, but replicas is 3'],
    [env({ MOLDAU_MIN_INSYNC_REPLICAS: 4 }), 'a partition has only 3 replicas'],
    [{ config: { 'min.insync.replicas': 3 }, ...env({ KAFKA_DEFAULT_REPLICATION_FACTOR: 2 }) }, 'only 2 replicas'],
    [{ serviceMonitor, ...env({ KAFKA_AUTHORIZER_CLASS_NAME: 'moldau' }) }, 'Prometheus cannot authenticate'],
    [{ extraEnv: [1, 2].map((value) => ({ name: 'KAFKA_NUM_PARTITIONS', value })) }, 'PARTITIONS is given twice'],
    [env({ KAFKA_NUM_PARTITIONS: 1, 'KAFKA_num.partitions': 2 }), 'partitions is given twice'],
    [env({ MOLDAU_CONSOLE_TOKEN: 'in-the-open' }), 'MOLDAU_CONSOLE_TOKEN contains a secret'],
    [env({ KAFKA_CFG_SCHEMA_REGISTRY_URL: 'http://a:tea@registry' }), 'REGISTRY_URL contains a secret'],
    [env({ KAFKA_LISTENER_NAME_A_PLAIN_SASL_JAAS_CONFIG: 'a required user_b="c";' }), 'CONFIG contains a secret'],
    [env({ KAFKA_TLS_CLIENT_AUTH: 'required' }), 'use the value tls.clientAuth'],
    [env({ KAFKA_TLS_EXTERNAL_CLIENT_AUTH: 'none' }), 'use the value tls.clientAuth'],
    [env({ KAFKA_PORT: 9092 }), 'KAFKA_PORT may replace the addresses'],
    [env({ KAFKA_ADVERTISED_HOST_NAME: 'kafka' }), 'HOST_NAME may replace the addresses'],
    ['config: { broker.rack: no }', 'config.broker.rack is false'],
    [
      { tieredStorage: { url }, extraEnv: [optional(`MOLDAU_${KEY_ID}`)] },
      'is optional, so the nodes use the AWS role',
    ],
    [{ tieredStorage: { url, existingSecret: 'a' }, ...env({ [`MOLDAU_${KEY_ID}`]: 'b' }) }, 'only the variable'],
    [{ tieredStorage: { url, existingSecret: 'a' }, ...env({ [`KAFKA_${KEY_ID}`]: 'b' }) }, 'only the Secret'],
  ])('warn about %j', async (values, reason) => {
    expect((await renderText(values)).match(/^# WARNING.*/gm)).toEqual([expect.stringContaining(reason)]);
  });

  test.each<[object, string | undefined]>([
    [{ global: { imageRegistry: 'https://a.example' } }, 'global.imageRegistry'],
    [{ global: { imageRegistry: '{{ .Values.global.host }}' } }, 'global.imageRegistry'],
    [{ global: { storageClass: 'Fast SSD' } }, 'global.storageClass'],
    [{ global: { storageClass: { name: 'fast' } } }, 'global.storageClass'],
    [{ global: { defaultStorageClass: true } }, 'global.defaultStorageClass'],
    [{ global: { imagePullSecrets: ['', '{{ .Release.Name }}-pull'] } }, 'global.imagePullSecrets[1]'],
    [{ global: { imagePullSecrets: 'a,b' } }, 'global.imagePullSecrets[0]'],
    [{ global: { imagePullSecrets: { create: false } } }, 'global.imagePullSecrets[0]'],
    [{ global: { imagePullSecrets: ['', null, { name: null }] } }, undefined],
    [{ imagePullSecrets: [{ name: 'My_Registry' }] }, 'imagePullSecrets[0]'],
  ])('skip %j', async (values, path) => {
    const text = await renderText(values);
    expect(parseRelease(text).manifests).toEqual((await render()).manifests);
    expect(/WARNING: The chart ignores (.*?),/.exec(text)?.[1]).toBe(path);
  });

  test.each<[object | string, string]>([
    ['config: { balancer.mode: on }', 'config.balancer.mode is on, yes or true, but takes a keyword'],
    [
      { replicas: 1, ...env({ KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: '3' }) },
      'extraEnv: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR is 3, but replicas is 1',
    ],
    [env({ MOLDAU_LOG_RETENTION_MS: 2 ** 63 }), 'put it in quotes'],
    [env({ MOLDAU_LOG_LEVEL: { a: 'b' } }), 'neither text nor a number'],
    [env({ 'MOLDAU_LOG_LEVEL=debug': null }), 'is not the name of a setting'],
    [{ tieredStorage: { url }, extraEnv: [fromSecret(`MOLDAU_${SECRET_KEY}`)] }, 'only one of the two S3 keys'],
    [{ tieredStorage: { truststore: { existingSecret: 'ca' } } }, 'has a truststore, but no bucket'],
    [{ tieredStorage: { url: 'file:///a', proxy: { url: 'environment' } } }, 'has a proxy, but no bucket'],
    [{ tieredStorage: { encryption: { type: 'AES256' } } }, 'has encryption, but no bucket'],
    [
      { tieredStorage: { url, truststore: { existingSecret: 'a', existingConfigMap: 'b' } } },
      'both a Secret and a ConfigMap',
    ],
    [{ tieredStorage: { url, proxy: { existingSecret: 'proxy' } } }, 'no effect without a proxy'],
    [{ tieredStorage: { url, encryption: { type: 'AES256', kmsKeyId: 'a' } } }, 'uses no KMS key'],
    [{ persistence: { size: '100GB' } }, 'persistence.size is "100GB", which is not valid; write 100Gi'],
    [{ persistence: { size: '1.5 tib' } }, 'write 1.5Ti'],
    [{ persistence: { size: 100 } }, 'write a size such as 100Gi'],
    [{ resources: { limits: { memory: '4GB' } } }, 'write 4Gi'],
    [{ resources: { requests: { memory: '512m' } } }, 'write 512Mi'],
    [{ resources: { requests: { memory: '4Gi' } } }, 'resources.requests.memory is 4Gi, but its limit is 2Gi'],
    [{ resources: { requests: { cpu: 1.5 }, limits: { cpu: '900m' } } }, 'but its limit is 900m'],
    [{ resources: { requests: { cpu: '2 cores' } } }, 'such as 2 or 500m'],
    [{ tieredStorage: { url, endpoint: 'minio:9000' } }, 'write http://minio:9000, or https://minio:9000 if'],
    [{ tieredStorage: { url, proxy: { url: 'squid:3128' } } }, 'write http://squid:3128'],
    [
      { tieredStorage: { url, endpoint: 'https://a:tea@minio' } },
      'endpoint is not valid; write a URL without credentials',
    ],
    [{ tieredStorage: { url, proxy: { url: 'http://a:tea@squid' } } }, 'proxy.url is not valid; write'],
    [{ tieredStorage: { url, proxy: { url: 'http://squid:abc' } } }, 'a URL such as http://proxy'],
    [{ tieredStorage: { url, proxy: { url: 'Environment' } } }, 'write environment or'],
    [{ resources: { limits: '2Gi' } }, 'resources.limits is not a map'],
    [{ resources: { requests: [] } }, 'resources.requests is not a map'],
    [{ resources: { limits: { memory: '1.2.3Gi' } } }, 'write a size such as 2Gi'],
    [{ serviceMonitor, config: { 'authorizer.class.name': 'moldau' } }, 'Prometheus cannot authenticate'],
    [{ tieredStorage: { url: 'records/shop' } }, 'write s3://BUCKET/PREFIX'],
    [{ tieredStorage: { url, region: 'EU (Frankfurt)' } }, 'such as eu-central-1'],
    [{ decommissionTimeout: '1h30m' }, 'with one unit, such as 30s, 90m'],
    [{ serviceMonitor: { interval: 30 } }, 'with one unit'],
    [{ tls: { enabled: true, existingSecret: 'certs/moldau' } }, "an object in the release's namespace"],
    [{ clusterDomain: 'cluster.local.' }, 'without a dot at either end'],
    [{ image: { tag: 'v 1' } }, 'a tag such as'],
  ])('reject %j', async (values, reason) => {
    await expect(renderText(values)).rejects.toThrow(reason);
  });

  test('have no pattern in the schema, because Helm would print it as the message', () => {
    expect(readFileSync(join(CHART, 'values.schema.json'), 'utf8')).not.toContain('"pattern"');
  });
});
