import { connect } from 'node:net';
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';
import { HttpClient } from '../../kit/http-client.ts';

test('clients that request large schemas and do not read fill only their share of memory, and block no other', async () => {
  const cluster = await startCluster({
    brokers: 1,
    schemaRegistry: true,
    settings: { 'memory.budget.bytes': 2 ** 26 },
  });
  onTestFinished(() => cluster.stop());
  const { hostname, port, host } = new URL(cluster.schemaRegistryUrl!);
  const registry = new HttpClient(host);
  const schema = JSON.stringify({ type: 'record', name: 'Large', doc: 'x'.repeat(900_000), fields: [] });
  await registry.json('POST /subjects/large/versions', { schema });
  for (let count = 0; count < 4; count++) {
    const socket = connect(Number(port), hostname).on('error', () => {});
    onTestFinished(() => void socket.destroy());
    socket.pause().write('GET /subjects/large/versions/1 HTTP/1.1\r\nHost: localhost\r\n\r\n'.repeat(40));
  }
  const metrics = async () => await (await fetch(`http://${cluster.http[0]}/metrics`)).text();
  await expect.poll(metrics, { interval: 500 }).toContain('bound="stalled-http-transfers"');
  expect(await registry.json('GET /subjects')).toEqual(['large']);
});
