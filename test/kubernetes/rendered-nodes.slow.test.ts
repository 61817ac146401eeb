// The settings and the Job that the chart renders, on real nodes but without Kubernetes. They take too long for CI, so
// they run only with CHART_NODES=1, which `npm run verify` sets.
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { get } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from '@moldau/client';
import { afterAll, describe, expect, test } from 'vitest';
import { makeAuthority } from '../kit/certificates.ts';
import { listSubjects, registerSubject } from '../kit/schema-registry.ts';
import { helm, render } from './kit/chart.ts';
import { LocalPods } from './kit/local-pods.ts';

const directory = mkdtempSync(join(tmpdir(), 'moldau-chart-'));
afterAll(() => rmSync(directory, { recursive: true }));

const authority = makeAuthority(directory);
const password = String.raw` "a,b] \n $x {y} 'ž🌊 `;
const secrets = {
  ...tlsSecret(authority, 'moldau'),
  'sasl/username': 'admin\n',
  'sasl/password': `${password}\n`,
  'sasl/node-password': `\${NODE}${password}`,
};
const tls = { enabled: true, existingSecret: 'certificate' };
const sasl = { enabled: true, existingSecret: 'admin' };

function tlsSecret(issuer: typeof authority, name: string) {
  const { key, certificate } = issuer.issue({ name });
  const read = (path: string) => readFileSync(path, 'utf8');
  return { 'tls/tls.crt': read(certificate), 'tls/tls.key': read(key), 'tls/ca.crt': read(issuer.file) };
}

const isWanted = process.env.CHART_NODES === '1';

describe.skipIf(helm === undefined || !isWanted)('the settings of the Helm chart', () => {
  test.each([
    ['SASL_SSL', { tls, sasl }],
    ['SASL_PLAINTEXT', { sasl: { ...sasl, mechanisms: ['PLAIN', 'SCRAM-SHA-256'] } }],
    ['SSL', { tls: { ...tls, clientAuth: 'required' } }],
  ] as const)('start nodes with %s, which admit only clients that authenticate', async (securityProtocol, values) => {
    await using pods = await LocalPods.create(secrets);
    const release = await render({ replicas: 2, ...values });
    await pods.start(release, 0, 1);
    await pods.exec(1, ['topics', 'create', 'orders']);
    expect(await pods.resize(release, release)).toContain('ready for replicas=2');

    const trust = 'tls' in values && { sslTruststoreLocation: authority.file };
    const options = { bootstrap: `127.0.0.1:${pods.port(0, 9092)}`, securityProtocol, ...trust };
    const saslMechanism = 'tls' in values ? 'SCRAM-SHA-512' : 'SCRAM-SHA-256';
    const login = { saslMechanism, username: 'admin', password } as const;
    const [right, wrong] =
      'sasl' in values
        ? [login, { ...login, password: password.trim() }]
        : [{ sslKeystoreLocation: authority.issue({ name: 'alice' }).keystore }, {}];
    await using client = await connect({ ...options, ...right });
    await client.admin.createTopic({ name: 'payments', partitions: 1, replicationFactor: 2 });
    await expect(connect({ ...options, ...wrong })).rejects.toThrow(/authentication|certificate/i);
  });

  test.each([
    ['a password', { tls, sasl }],
    ['a certificate', { tls: { ...tls, clientAuth: 'required' } }],
  ])('serve the schema registry on every pod, only to clients with %s', async (_, values) => {
    await using pods = await LocalPods.create(secrets);
    await pods.start(await render({ replicas: 2, schemaRegistry: { enabled: true }, ...values }), 0, 1);
    const url = (id: number) => `https://127.0.0.1:${pods.port(id, 8081)}`;
    const ca = secrets['tls/ca.crt'];
    const alice = tlsSecret(authority, 'alice');
    const login =
      'sasl' in values ? { auth: `admin:${password}` } : { cert: alice['tls/tls.crt'], key: alice['tls/tls.key'] };
    await registerSubject(url(0), 'orders-value', { ca, ...login });
    expect(await listSubjects(url(1), { ca, ...login })).toEqual(['orders-value']);
    await expect(listSubjects(url(1), { ca })).rejects.toThrow(/^401/);
  });

  test('grow a cluster, and the Job empties a pod before its removal and admits it again', async () => {
    await using pods = await LocalPods.create();
    const [one, three, four] = await Promise.all([1, 3, 4].map((replicas) => render({ replicas })));
    await pods.start(one!, 0);
    await pods.exec(0, ['topics', 'create', 'early']);
    await pods.exec(0, ['produce', 'early'], 'kept\n');
    await pods.resize(four!, one);
    await pods.start(four!, 1, 2, 3);
    await pods.start(four!, 0);
    await pods.exec(0, ['topics', 'create', 'late', '--partitions', '4']);

    await pods.resize(three!, four);
    const { nodes } = JSON.parse(await pods.exec(0, ['node', 'list', '--json']));
    expect(nodes[3]).toMatchObject({ id: 3, state: 'decommissioned', replicas: 0 });
    await expect(pods.resize(one!, three)).rejects.toThrow(/cannot decommission.*no pod was removed/s);
    await expect(pods.resize(await render({ config: { 'log.level': 'loud' } }), three)).rejects.toThrow(/log\.level/);

    await pods.resize(four!, three);
    await pods.start(four!, 3);
    expect(await pods.exec(3, ['consume', 'early', '--from-beginning', '--max-messages', '1'])).toContain('kept');
  });

  test('without a controller, the Job passes unless the upgrade removes pods', async () => {
    await using pods = await LocalPods.create();
    const release = await render();
    await pods.resize(release);
    await pods.resize(release, release);
    const larger = await render({ replicas: 4 });
    await expect(pods.resize(release, larger)).rejects.toThrow('repair the cluster with replicas=4 first');
  });

  test.each([
    ['another node-password', { sasl }, { 'sasl/node-password': 'another' }],
    ['another authority', { tls }, tlsSecret(makeAuthority(join(directory, 'other')), 'moldau')],
    ['another subject', { tls }, tlsSecret(authority, 'kafka')],
  ])('the Job fails if the Secret has %s than the running nodes', async (_, values, changes) => {
    await using pods = await LocalPods.create(secrets);
    const release = await render({ replicas: 1, ...values });
    await pods.start(release, 0);
    await expect(pods.resize(release, release, changes)).rejects.toThrow('a restarted pod could not rejoin');
  });

  test('the Job fails a truststore that no node could open, although the cluster responds', async () => {
    await using pods = await LocalPods.create({ 'store/truststore': secrets['tls/tls.key'] });
    const installed = await render({ replicas: 1 });
    await pods.start(installed, 0);
    const tieredStorage = {
      url: 's3://records',
      endpoint: 'https://127.0.0.1:1',
      truststore: { existingSecret: 'ca' },
    };
    const release = await render({ replicas: 1, tieredStorage });
    await expect(pods.resize(release, installed)).rejects.toThrow(/truststore.*the upgrade has changed nothing/s);
    const repaired = { 'store/truststore': secrets['tls/ca.crt'] };
    expect(await pods.resize(release, installed, repaired)).toContain('ready for replicas=1');
  });

  test('the first of two pods founds no cluster while the second is silent', async () => {
    await using pods = await LocalPods.create();
    const [two, three] = await Promise.all([2, 3].map((replicas) => render({ replicas })));
    await pods.launch(two!, 0);
    await pods.untilLogged(0, 'no cluster is founded while there is no response');
    await pods.start(two!, 1);
    await pods.start(three!, 2);
    await pods.start(three!, 0, 1);
  });

  test('with allowFounding=false, a pod that has its volume starts, and an empty one founds no cluster', async () => {
    const [installed, upgraded] = await Promise.all(
      [true, false].map((allowFounding) => render({ replicas: 1, allowFounding })),
    );
    expect(upgraded!.get('StatefulSet')).toEqual(installed!.get('StatefulSet'));
    await using kept = await LocalPods.create();
    await kept.start(installed!, 0);
    await kept.start(upgraded!, 0);
    await using emptied = await LocalPods.create();
    await emptied.launch(upgraded!, 0);
    await emptied.untilLogged(0, 'controller.quorum.founding=never forbids a new cluster');
  });

  test('a reinstallation on the same volumes adds a pod, a volume and SASL, and keeps the records', async () => {
    await using pods = await LocalPods.create({ ...secrets, 'sasl/password': 'tea-for-two' });
    await pods.start(await render({ replicas: 1 }), 0);
    await pods.exec(0, ['topics', 'create', 'early']);
    await pods.exec(0, ['produce', 'early'], 'kept\n');
    await pods.exec(0, ['users', 'add', 'admin'], 'tea-for-two');
    await pods.start(await render({ replicas: 2, sasl, persistence: { volumes: 2 } }), 0, 1);
    expect(await pods.exec(0, ['logdirs', '--broker', '0'])).toMatch(/moldau\/data +online.*moldau-1\/data +online/s);
    expect(await pods.exec(1, ['consume', 'early', '--from-beginning', '--max-messages', '1'])).toContain('kept');
  });

  test('a reinstallation removes a volume that has been emptied as the Job advises', async () => {
    await using pods = await LocalPods.create();
    const [two, one] = await Promise.all([2, 1].map((volumes) => render({ replicas: 1, persistence: { volumes } })));
    await pods.start(two!, 0);
    const [home, second] = (await pods.exec(0, ['logdirs', '--broker', '0'])).match(/\/\S+\/data/g)!;
    const moveTo = (path: string) => pods.exec(0, ['logdirs', 'move', 'early-0', '--broker=0', '--to', path, '--wait']);
    await pods.exec(0, ['topics', 'create', 'early', '--partitions', '1']);
    await moveTo(second!);
    await pods.exec(0, ['produce', 'early'], 'kept\n');
    await expect(pods.resize(one!, two)).rejects.toThrow('first empty');
    await moveTo(home!);
    await pods.start(one!, 0);
    expect(await pods.exec(0, ['consume', 'early', '--from-beginning', '--max-messages', '1'])).toContain('kept');
  });

  test('with client certificates, the HTTP port serves their holders and the probes', async () => {
    await using pods = await LocalPods.create(secrets);
    await pods.start(await render({ replicas: 1, tls: { ...tls, clientAuth: 'required' } }), 0);
    const alice = authority.issue({ name: 'alice' });
    const statusOf = async (path: string, identity = {}) => {
      const options = { host: '127.0.0.1', port: pods.port(0, 9094), path, ca: secrets['tls/ca.crt'], agent: false };
      const [response] = await once(get({ ...options, ...identity }), 'response');
      return response.resume().statusCode;
    };
    expect(await statusOf('/livez')).toBe(200);
    expect(await statusOf('/metrics')).toBe(401);
    expect(await statusOf('/metrics', { cert: readFileSync(alice.certificate), key: readFileSync(alice.key) })).toBe(
      200,
    );
  });
});
