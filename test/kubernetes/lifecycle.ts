// The life of a release on a real API server, kubelet and containerd. main.ts runs it, with the path of Helm.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Cluster, connect } from '@moldau/client';
import { makeAuthority } from '../kit/certificates.ts';
import { AcceptanceLoad } from '../kit/load/acceptance-load.ts';
import { Ledger } from '../kit/load/ledger.ts';
import { NumberedLoad } from '../kit/load/numbered-load.ts';
import { verify } from '../kit/load/verify.ts';
import { listSubjects, registerSubject } from '../kit/schema-registry.ts';
import { until } from '../kit/until.ts';
import { InstalledRelease } from './kit/installed-release.ts';
import { kubectl, NODE_ADDRESS, startKubernetes } from './kit/kubernetes.ts';

const POLL_MS = 1_000;
const TIMEOUT_MS = 180_000;
const helm = process.argv[2]!;
const changed = { config: { 'log.retention.hours': 72 } };
const tls = { enabled: true, existingSecret: 'certificate' };
const SECURED = 'moldau-secured';
const authority = makeAuthority('authority');

try {
  await step('start Kubernetes', startKubernetes);
  await createSecrets();
  await step('install with TLS, SASL and node ports, and reinstall with a second volume', installSecured);
  await changeUnderLoad(new InstalledRelease(helm, 'moldau', {}));
} catch (error) {
  console.error(error);
  const logs = 'logs -l app.kubernetes.io/name=moldau --prefix --tail=40 --ignore-errors';
  for (const words of ['get pods,pvc -o wide', 'events --types=Warning', logs])
    console.error(await kubectl(words).catch(String));
  process.exit(1);
}

async function step(what: string, work: () => Promise<unknown>, load?: AcceptanceLoad): Promise<void> {
  const started = performance.now();
  await work();
  const stall = load === undefined ? '' : `, longest stall ${load.takeLongestStallMs()} ms`;
  console.log(`ok  ${what} (${Math.round((performance.now() - started) / 1000)} s${stall})`);
}

async function changeUnderLoad(release: InstalledRelease): Promise<void> {
  await step('install one pod', () => release.apply({ replicas: 1 }));
  await using client = await until('the Service responds', () => connect({ bootstrap: `${release.host}:9092` }));
  await using load = await AcceptanceLoad.start(client, { replicationFactor: 1 });
  await step('grow to three pods', () => growToThree(release, client), load);
  await step(
    'grow to five pods, shrink to three, roll back to five, and roll back again',
    () => resize(release, client),
    load,
  );
  await step('change a setting', () => roll(release), load);
  await step('delete a volume', () => deleteVolume(release, client), load);
  await step('evict two pods at once', () => evictTwo(release), load);
  await step('reject a setting, a size, a name and a protocol that cannot work', () => rejectUpgrades(release), load);
  await load.finish();
  console.log(`ok  all ${load.ledger.acknowledged} records are acknowledged, stored once and consumed`);
}

async function growToThree(release: InstalledRelease, client: Cluster): Promise<void> {
  await release.apply({ replicas: 3 });
  await release.readyPods(3);
  await release.moldau('configs alter broker --set balancer.min.replication.factor=3');
  await untilWhole(release, client);
}

async function resize(release: InstalledRelease, client: Cluster): Promise<void> {
  const before = await release.readyPods(3);
  await release.apply({ replicas: 5 });
  await release.readyPods(5);
  const ledger = await fill(client, 'spread');
  const added = async () => (await release.nodes()).filter(({ id }) => id >= 3);
  assert.deepEqual(
    (await added()).map(({ replicas }) => replicas > 0),
    [true, true],
  );
  const assertShrunk = async () => {
    assert.deepEqual(await release.readyPods(3), before, 'resizing has restarted a pod');
    const left = (await added()).map(({ state, replicas }) => `${state} with ${replicas}`);
    assert.deepEqual(left, ['decommissioned with 0', 'decommissioned with 0']);
  };
  await release.apply({ replicas: 3 });
  await assertShrunk();
  await release.rollBack();
  await release.readyPods(5);
  await release.rollBack();
  await assertShrunk();
  await verify(client, ledger);
}

async function roll(release: InstalledRelease): Promise<void> {
  const before = await release.readyPods(3);
  let fewestReady = 3;
  const upgrade = release.apply({ replicas: 3, ...changed }).then(() => true);
  while (!(await Promise.race([upgrade, sleep(POLL_MS)])))
    fewestReady = Math.min(fewestReady, (await release.pods()).filter(({ isReady }) => isReady).length);
  assert.equal(fewestReady, 2);
  for (const [id, { uid }] of (await release.readyPods(3)).entries()) assert.notEqual(uid, before[id]!.uid);
  assert.match(await release.moldau('configs describe broker 1'), /log\.retention\.hours\s+72/);
}

async function deleteVolume(release: InstalledRelease, client: Cluster): Promise<void> {
  const claim = `pvc data-${release.name}-0`;
  const volume = () => kubectl(`get ${claim} -o jsonpath={.spec.volumeName}`);
  const before = await volume();
  await kubectl(`delete ${claim} --wait=false`);
  await kubectl(`delete pod ${release.name}-0`);
  await release.readyPods(3);
  assert.notEqual(await volume(), before);
  await untilWhole(release, client);
}

async function evictTwo(release: InstalledRelease): Promise<void> {
  await kubectl(`wait pdb/${release.name} --for=jsonpath={.status.disruptionsAllowed}=1`);
  const evictions = await Promise.allSettled([release.evict(1), release.evict(2)]);
  const rejections = evictions.flatMap((eviction) => (eviction.status === 'rejected' ? [eviction.reason] : []));
  assert.equal(rejections.length, 1);
  assert.match(String(rejections[0]), /disruption budget/);
  await release.readyPods(3);
}

async function rejectUpgrades(release: InstalledRelease): Promise<void> {
  const before = await release.readyPods(3);
  await assert.rejects(release.apply({ replicas: 3, config: { 'log.level': 'loud' } }), /log\.level/);
  await assert.rejects(release.apply({ replicas: 2, ...changed }), /no pod was removed/);
  await assert.rejects(release.apply({ ...changed, fullnameOverride: 'kafka' }), /from moldau to kafka/);
  await assert.rejects(release.apply({ ...changed, tls }), /from PLAINTEXT to SSL/);
  assert.deepEqual(await release.readyPods(3), before);
}

async function createSecrets(): Promise<void> {
  const domain = 'default.svc.cluster.local';
  const hosts = [`${SECURED}.${domain}`, `*.${SECURED}-headless.${domain}`, NODE_ADDRESS];
  const { key, certificate } = authority.issue({ name: SECURED, hosts });
  const files = `--from-file=tls.crt=${certificate} --from-file=tls.key=${key} --from-file=ca.crt=${authority.file}`;
  await kubectl(`create secret generic certificate ${files}`);
  await kubectl('create secret generic admin --from-literal=username=admin --from-literal=password=tea-for-two');
}

async function installSecured(): Promise<void> {
  const release = new InstalledRelease(helm, SECURED, {
    tls,
    sasl: { enabled: true, existingSecret: 'admin' },
    external: { enabled: true, type: 'NodePort', host: '{hostIP}', port: 30_000 },
    schemaRegistry: { enabled: true },
    safeStopSeconds: 5,
  });
  await release.apply({});
  const options = {
    bootstrap: `${NODE_ADDRESS}:30001`,
    securityProtocol: 'SASL_SSL',
    sslTruststoreLocation: authority.file,
    saslMechanism: 'SCRAM-SHA-512',
    username: 'admin',
  } as const;
  await using client = await connect({ ...options, password: 'tea-for-two' });
  await assert.rejects(connect({ ...options, password: 'coffee' }), /authentication/i);
  const ledger = await fill(client, 'orders');
  const registry = `https://${release.host}:8081`;
  const login = { ca: readFileSync(authority.file), auth: 'admin:tea-for-two' };
  await registerSubject(registry, 'orders-value', login);
  await release.uninstall();
  const twoVolumes = { persistence: { volumes: 2 } };
  await release.apply(twoVolumes);
  assert.equal((await release.moldau('logdirs')).match(/ online /g)?.length, 6);
  await release.apply(twoVolumes); // an upgrade runs the Job, which needs the Secrets too
  assert.match(await kubectl(`logs job/${release.name}-resize`), /ready for replicas=3/);
  await verify(client, ledger);
  assert.deepEqual(await listSubjects(registry, login), ['orders-value']);
  await release.moldau('doctor');
}

async function fill(client: Cluster, topic: string): Promise<Ledger> {
  const [partitions, count] = [10, 20_000];
  await client.admin.createTopic({ name: topic, partitions, replicationFactor: 3 });
  const ledger = new Ledger(topic, partitions, 500);
  const load = new NumberedLoad(client, ledger, { count });
  await load.done();
  await load.producer.close();
  assert.equal(ledger.acknowledged, count);
  return ledger;
}

/** Waits until three nodes vote, and every partition has three replicas in sync. */
async function untilWhole(release: InstalledRelease, client: Cluster): Promise<void> {
  const isWhole = async () => {
    const { topics } = await client.admin.metadata();
    if (!topics.every(({ partitions }) => partitions.every(({ isr }) => isr.length === 3))) return false;
    return (await release.nodes()).filter(({ quorumRole }) => ['leader', 'voter'].includes(quorumRole)).length === 3;
  };
  await until('the cluster has three voters and three replicas of everything', isWhole, TIMEOUT_MS, POLL_MS);
}
