import { expect, onTestFinished, test, vi } from 'vitest';
import { startCluster } from './index.ts';

test('startCluster keeps a SASL listener, advertises its own port, and warns of replaced settings', async () => {
  const emitWarning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => emitWarning.mockRestore());
  const settings = {
    listeners: 'SASL_PLAINTEXT://:9092',
    'advertised.listeners': 'SASL_PLAINTEXT://127.0.0.1:9092',
    'node.id': 7,
    'sasl.enabled.mechanisms': 'SCRAM-SHA-512',
    'add.scram': 'SCRAM-SHA-512=[name=ana,password=a-secret]',
  };
  await using cluster = await startCluster({ brokers: 1, settings });
  await expect(cluster.client()).rejects.toThrow('SASL_AUTHENTICATION_FAILED');
  const client = await cluster.client({ securityProtocol: 'SASL_PLAINTEXT', username: 'ana', password: 'a-secret' });
  const { brokers } = await client.admin.metadata();
  expect(brokers.map(({ host, port }) => `${host}:${port}`)).toEqual([cluster.bootstrap]);
  const named = emitWarning.mock.calls.map(([warning]) => String(warning).split(' ')[0]);
  expect(named).toEqual(['listeners', 'advertised.listeners', 'node.id']);
});

test.each([
  ['PLAINTEXT://:9092,SSL://:9192', 'keep only SSL'],
  ['SASL_TLS://:9092', 'has no protocol'],
])('startCluster rejects listeners=%s', async (listeners, message) => {
  const started = startCluster({ brokers: 1, settings: { listeners } });
  await expect(started.then((cluster) => cluster.stop())).rejects.toThrow(message);
});
