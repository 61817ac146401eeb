// `moldau up` with settings that collide with the ids, directories and addresses that it assigns.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type ConnectOptions, connect } from '@moldau/client';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { newAuthority, newCertificate } from '../../../packages/cli/src/secure/certificates.ts';

const launcher = fileURLToPath(new URL('../../../packages/cli/bin/moldau', import.meta.url));
const JAAS =
  'org.apache.kafka.common.security.plain.PlainLoginModule required username="ana" password="a-secret" user_ana="a-secret";';

let home: string;
let running: ChildProcess[];

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'moldau-up-'));
  running = [];
});

afterEach(async () => {
  await stopAll();
  rmSync(home, { recursive: true, force: true });
});

async function stopAll(): Promise<void> {
  for (const child of running.filter(({ exitCode }) => exitCode === null)) {
    child.kill('SIGTERM');
    await once(child, 'close');
  }
}

/** Resolves when the command has ended, or has printed that the cluster is ready. */
async function run(words: readonly string[], variables: Record<string, string> = {}) {
  const child = spawn(launcher, [...words, '--dir', join(home, 'data')], { env: { ...process.env, ...variables } });
  running.push(child);
  let stderr = '';
  child.stderr.on('data', (chunk) => {
    stderr += chunk;
  });
  const [first] = await Promise.race([once(child.stdout, 'data'), once(child, 'close')]);
  const { bootstrap = '' } = Buffer.isBuffer(first) && words[0] === 'up' ? JSON.parse(String(first)) : {};
  return { code: child.exitCode, bootstrap: bootstrap as string, stderr: () => stderr };
}

function up(words: readonly string[], variables?: Record<string, string>) {
  return run(['up', '--port', '0', '--json', ...words], variables);
}

function file(name: string, ...lines: string[]): string {
  writeFileSync(join(home, name), lines.join('\n'), { mode: 0o600 });
  return join(home, name);
}

async function advertised(options: ConnectOptions): Promise<string[]> {
  await using client = await connect({ timeoutMs: 10_000, ...options });
  return (await client.admin.metadata()).brokers.map(({ host, port }) => `${host}:${port}`).sort();
}

test('a file with mutual TLS is served with mutual TLS on every node', async () => {
  const authority = newAuthority({ name: 'authority', days: 1 });
  const { key, certificate } = newCertificate({ name: 'node', hosts: ['127.0.0.1'], days: 1 }, authority);
  const [keystore, truststore] = [file('node.pem', key, certificate), file('ca.pem', authority.certificate)];
  const settings = file(
    'server.properties',
    'listeners=SSL://127.0.0.1:9092',
    `ssl.keystore.location=${keystore}`,
    `ssl.truststore.location=${truststore}`,
    'ssl.client.auth=required',
  );
  const { bootstrap, stderr } = await up([settings, '--nodes', '2']);
  const tls = { bootstrap, securityProtocol: 'SSL', sslTruststoreLocation: truststore } as const;
  await expect(advertised({ bootstrap, timeoutMs: 1000 })).rejects.toThrow();
  await expect(advertised({ ...tls, timeoutMs: 1000 })).rejects.toThrow();
  expect(await advertised({ ...tls, sslKeystoreLocation: keystore })).toEqual(bootstrap.split(',').sort());
  expect(stderr()).not.toContain('PLAINTEXT');
});

test('SASL from variables also holds after node start in another shell, and a start without it is rejected', async () => {
  const { bootstrap } = await up(['--nodes', '1'], {
    KAFKA_LISTENERS: 'CLIENTS://:9092',
    KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: 'CLIENTS:SASL_PLAINTEXT',
    KAFKA_SASL_ENABLED_MECHANISMS: 'PLAIN',
    KAFKA_LISTENER_NAME_CLIENTS_PLAIN_SASL_JAAS_CONFIG: JAAS,
  });
  await expect(advertised({ bootstrap })).rejects.toThrow('SASL_AUTHENTICATION_FAILED');
  await run(['node', 'stop', '1']);
  await run(['node', 'start', '1']);
  await expect(advertised({ bootstrap })).rejects.toThrow('SASL_AUTHENTICATION_FAILED');
  expect(await advertised({ bootstrap, securityProtocol: 'SASL_PLAINTEXT', saslJaasConfig: JAAS })).toEqual([
    bootstrap,
  ]);
  await stopAll();
  for (const bare of [await up([]), await up([])]) {
    expect(bare.code).toBe(2);
    expect(bare.stderr()).toMatch(/served SASL_PLAINTEXT, and this one would serve the same data in PLAINTEXT/);
  }
  const opened = await up(['--set', 'listeners=PLAINTEXT://:9092']);
  await expect.poll(opened.stderr).toMatch(/previous start of this directory had .*sasl.enabled.mechanisms/);
  expect(await advertised({ bootstrap: opened.bootstrap })).toEqual([opened.bootstrap]);
});

test("Kafka's sample starts, each broker advertises its own port, and each replaced setting is named", async () => {
  const sample = file(
    'server.properties',
    'process.roles=broker,controller',
    'node.id=7',
    'controller.quorum.bootstrap.servers=localhost:9093',
    'listeners=PLAINTEXT://:9092,CONTROLLER://:9093',
    'inter.broker.listener.name=PLAINTEXT',
    'advertised.listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093',
    'controller.listener.names=CONTROLLER',
    'listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL',
  );
  const { bootstrap, stderr } = await up(['--nodes', '2'], {
    MOLDAU_PROPERTIES: sample,
    KAFKA_LOG_DIRS: join(home, 'big'),
  });
  expect(await advertised({ bootstrap })).toEqual(bootstrap.replaceAll('127.0.0.1', 'localhost').split(',').sort());
  expect([...stderr().matchAll(/^warning: (.*?) is /gm)].map(([, setting]) => setting)).toEqual([
    'node.id',
    'controller.quorum.bootstrap.servers',
    'listeners',
    'advertised.listeners',
    'KAFKA_LOG_DIRS (log.dirs)',
  ]);
  expect([existsSync(join(home, 'data', 'node-1')), existsSync(join(home, 'big'))]).toEqual([true, false]);
});

test.each([
  [['listeners=PLAINTEXT://:9092,SSL://:9192'], /listeners: .* keep only SSL/],
  [['listeners=SSL://:9092'], /ssl\.keystore/],
  [['listeners=SASL_PLAINTEXT://:9092', 'security.inter.broker.protocol=PLAINTEXT'], /sasl\.enabled|security\.inter/],
])('%j cannot be honored: exit code 2 and one message', async (sets, message) => {
  const { code, stderr } = await up(['--nodes', '1', ...sets.flatMap((set) => ['--set', set])]);
  expect([code, stderr().trim().split('\n')]).toEqual([2, [expect.stringMatching(message)]]);
});
