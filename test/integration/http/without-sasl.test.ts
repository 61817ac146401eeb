// W10 for nodes whose listeners have no SASL: the HTTP port grants no more than the other ports.
import { connect } from '@moldau/client';
import { expect, test } from 'vitest';
import type { NodeCluster } from '../../kit/clusters/node-cluster.ts';
import { authorityOf, securedNodes, tlsSettings } from '../../kit/clusters/secured-nodes.ts';

const PAGES = ['/metrics', '/metrics/cluster', '/api/v1/brokers'];

function statuses(nodes: NodeCluster, login?: string): Promise<number[]> {
  const headers = login === undefined ? {} : { authorization: `Basic ${btoa(login)}` };
  return Promise.all(
    PAGES.map(async (page) => {
      const response = await fetch(`http://127.0.0.1:${nodes.portsOf(1).http}${page}`, { headers });
      await response.text();
      return response.status;
    }),
  );
}

test('with only an authorizer a user has the permissions of ANONYMOUS, and the node warns about its peer port', async () => {
  await using nodes = await securedNodes();
  await nodes.startReady([1], { 'authorizer.class.name': 'moldau' });
  expect(await statuses(nodes)).toEqual([403, 403, 403]);
  await nodes.logged('any client that reaches the peer port can act as a node');

  await nodes.startReady([1], { 'authorizer.class.name': 'moldau', 'super.users': 'User:ANONYMOUS' });
  expect(await statuses(nodes)).toEqual([200, 200, 200]);
});

test('the console reports a certificate that expires within 30 days', async () => {
  await using nodes = await securedNodes();
  const settings = tlsSettings(nodes, 1);
  authorityOf(nodes).issue({ name: 'node-1', days: 10 });
  await nodes.startReady([1], settings);
  const findings = async () =>
    (await (await fetch(`http://127.0.0.1:${nodes.portsOf(1).http}/api/v1/cluster`)).json()) as object;
  const what = expect.stringMatching(/^on broker 1, a certificate expires on \d{4}-/);
  await expect.poll(findings).toMatchObject({ findings: [{ severity: 'warn', finding: 'security', what }] });
});

test('console users need certificates too, whatever the case of ssl.client.auth', async () => {
  await using nodes = await securedNodes();
  const map = { 'listener.security.protocol.map': 'CLIENTS:SSL' };
  await nodes.startReady([1], { ...tlsSettings(nodes, 1), ...map, 'ssl.client.auth': 'REQUIRED' });
  expect(await statuses(nodes)).toEqual([401, 401, 401]);
});

test('a controller without a client listener requires a cluster user, and ends its streams when the user is removed', async () => {
  await using nodes = await securedNodes();
  const principals = { 'peer.principals': 'User:CN=node-1;User:CN=node-2' };
  await nodes.start(1, {
    ...tlsSettings(nodes, 1),
    ...principals,
    'process.roles': 'controller',
    listeners: `CONTROLLER://127.0.0.1:${nodes.portsOf(1).peer}`,
    'controller.listener.names': 'CONTROLLER',
    'listener.security.protocol.map': 'CONTROLLER:SSL',
    'add.scram': 'SCRAM-SHA-512=[name=alice,password=secret]',
  });
  const logins = {
    'listener.security.protocol.map': 'CLIENTS:SASL_PLAINTEXT',
    'sasl.enabled.mechanisms': 'SCRAM-SHA-512',
  };
  await nodes.start(2, { ...tlsSettings(nodes, 2), ...principals, ...logins });
  await nodes.ready(1, 2);
  await expect.poll(() => statuses(nodes)).toEqual([401, 401, 401]);
  expect(await statuses(nodes, 'alice:wrong')).toEqual([401, 401, 401]);
  expect(await statuses(nodes, 'alice:secret')).toEqual([200, 200, 200]);

  const headers = { authorization: `Basic ${btoa('alice:secret')}` };
  const stream = await fetch(`http://127.0.0.1:${nodes.portsOf(1).http}/api/v1/live?views=brokers`, { headers });
  const login = { securityProtocol: 'SASL_PLAINTEXT', username: 'alice', password: 'secret' } as const;
  await using client = await connect({ bootstrap: nodes.address(2), ...login });
  await client.admin.removeUser('alice');
  expect([stream.status, await stream.text()]).toEqual([200, expect.any(String)]); // it has ended
  expect(await statuses(nodes, 'alice:secret')).toEqual([401, 401, 401]);
});
