import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect, test } from 'vitest';
import { nodeListeners } from '../../../packages/server/src/listeners.ts';
import { registryPortWarning } from '../../../packages/server/src/port-security.ts';
import { replication } from '../../../packages/testing/src/node-configurations.ts';
import { NodeCluster, type Settings } from '../../kit/clusters/node-cluster.ts';
import { authorityOf, tlsSettings } from '../../kit/clusters/secured-nodes.ts';
import { endingIn, Issuer } from '../../kit/issuer.ts';
import { listSubjects, registerSubject } from '../../kit/schema-registry.ts';

const SMALL = { ...replication(1), 'transaction.state.log.num.partitions': 1 };

/** The code of the bundles that the nodes in this process have loaded. */
function loadedCode(): string {
  const files = Object.keys(createRequire(import.meta.url).cache).filter((path) => path.includes('/dist/console/'));
  return files.map((path) => readFileSync(path, 'utf8')).join();
}

// This test must be the first, because loaded code stays in the process.
test('a node loads the registry only if it is enabled, without waiting for a request, and loads no parser', async () => {
  const PARSERS = /\bParsedSchema\b|require_ajv|forSchema/;
  expect(readFileSync(new URL('../../../packages/server/dist/main.js', import.meta.url), 'utf8')).not.toMatch(
    /^\/\/ packages\/(?:registry|schema-formats|server\/src\/io\/registry)\//m,
  );
  await using nodes = await NodeCluster.create(SMALL, [1]);
  await nodes.startReady([1], { 'schema.registry.listener': '' });
  const session = await fetch(`http://127.0.0.1:${nodes.portsOf(1).http}/api/v1/session`);
  expect(await session.json()).toMatchObject({ schemaRegistry: false });
  expect(['ConsoleApi', 'RegistryApi'].filter((name) => loadedCode().includes(name))).toEqual(['ConsoleApi']);

  await nodes.startReady([1], nodes.schemaRegistry(1));
  await expect.poll(() => loadedCode().includes('RegistryApi')).toBe(true);
  await registerSubject(nodes.schemaRegistryUrl(1), 'a');
  expect(PARSERS.exec(loadedCode())?.[0]).toBeUndefined();
});

test('a controller serves the registry, and a broker does not until it has caught up', async () => {
  await using nodes = await NodeCluster.create(SMALL, [1]);
  const controller = {
    'process.roles': 'controller',
    listeners: `CONTROLLER://${nodes.peerAddress(1)}`,
    'controller.listener.names': 'CONTROLLER',
    'listener.security.protocol.map': 'CONTROLLER:PLAINTEXT',
  };
  const subjects = (id: number) => listSubjects(nodes.schemaRegistryUrl(id)).catch(String);
  void nodes.start(2, nodes.schemaRegistry(2));
  await expect.poll(() => subjects(2)).toContain('{"error_code":50301,"message":"the node is starting');
  await nodes.start(1, { ...controller, ...nodes.schemaRegistry(1) });
  await nodes.ready(1, 2);
  await expect.poll(() => subjects(1)).toEqual([]);
  await registerSubject(nodes.schemaRegistryUrl(1), 'a');
  expect(await subjects(2)).toEqual(['a']);
});

test('clients authenticate over TLS with a password, a token or a certificate, while that is valid', async () => {
  await using issuer = await Issuer.start();
  await using nodes = await NodeCluster.create(SMALL, [1]);
  await nodes.startReady([1], {
    ...tlsSettings(nodes, 1),
    ...issuer.settings,
    ...nodes.schemaRegistry(1),
    'listener.security.protocol.map': 'CLIENTS:SASL_PLAINTEXT,HTTP:SSL',
    'listener.name.http.ssl.client.auth': 'requested',
    'sasl.enabled.mechanisms': 'SCRAM-SHA-512,OAUTHBEARER',
    'sasl.oauthbearer.clock.skew.seconds': 0,
    'add.scram': 'SCRAM-SHA-512=[name=alice,password=secret]',
    'authorizer.class.name': 'moldau',
    'super.users': 'User:alice;User:carol;User:CN=app',
  });
  const [url, ca] = [nodes.schemaRegistryUrl(1, 'https'), readFileSync(authorityOf(nodes).file)];
  const list = (options: object) => listSubjects(url, { ca, ...options }).catch(({ message }: Error) => message);
  const bearer = (claims = {}) => ({ headers: { authorization: `Bearer ${issuer.token(claims)}` } });
  const keystore = readFileSync(authorityOf(nodes).issue({ name: 'app' }).keystore);
  const REJECTED = /^401 .*"error_code":40101/;
  await registerSubject(url, 'a', { ca, auth: 'alice:secret' });
  for (const login of [{ auth: 'alice:secret' }, bearer(), { key: keystore, cert: keystore }])
    expect(await list(login)).toEqual(['a']);
  expect(await list(bearer({ sub: 'stranger' }))).toEqual([]);
  for (const login of [{}, { auth: 'alice:wrong' }, bearer({ aud: 'other' })])
    expect(await list(login)).toMatch(REJECTED);
  await expect(listSubjects(nodes.schemaRegistryUrl(1))).rejects.toThrow();

  const expiring = bearer(endingIn(1));
  await expect.poll(() => list(expiring)).toMatch(REJECTED);
  const client = await nodes.client([1], { securityProtocol: 'SASL_PLAINTEXT', username: 'alice', password: 'secret' });
  await client.admin.setUser('alice', 'changed');
  await expect.poll(() => list({ auth: 'alice:changed' })).toEqual(['a']);
  expect(await list({ auth: 'alice:secret' })).toMatch(REJECTED);
});

test('a node rejects an unusable address, and warns about a port that is open or lacks TLS', async () => {
  await using nodes = await NodeCluster.create({ 'schema.registry.listener': ':8081' }, [1]);
  const start = (address: string) => nodes.start(1, { 'schema.registry.listener': address });
  await expect(start('8081')).rejects.toThrow("schema.registry.listener has the invalid value '8081'");
  await expect(start(`127.0.0.1:${nodes.portsOf(1).http}`)).rejects.toThrow('is in use');
  const warning = (settings: Settings) => {
    const configuration = nodes.configuration(1, { 'sasl.enabled.mechanisms': 'SCRAM-SHA-512', ...settings });
    return registryPortWarning(configuration, nodeListeners(configuration));
  };
  const secured = (map: string) => ({ ...tlsSettings(nodes, 1), 'listener.security.protocol.map': map });
  expect(warning(nodes.schemaRegistry(1))).toBeUndefined();
  expect(warning({})).toContain('requires no authentication');
  expect(warning(secured('CLIENTS:SASL_SSL'))).toContain('has no TLS');
  expect(warning(secured('CLIENTS:SASL_SSL,HTTP:SSL'))).toBeUndefined();
});
