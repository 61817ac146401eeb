import { expect, test, vi } from 'vitest';
import { startCluster } from './start-cluster.ts';

test('MOLDAU_PROTOCOL chooses the protocol of the clients that name none', async () => {
  await using cluster = await startCluster({ brokers: 1 });
  vi.stubEnv('MOLDAU_PROTOCOL', '');
  expect((await cluster.client()).protocol).toBe('moldau');
  vi.stubEnv('MOLDAU_PROTOCOL', 'kafka');
  expect((await cluster.client()).protocol).toBe('kafka');
  expect((await cluster.client({ protocol: 'moldau' })).protocol).toBe('moldau');
  vi.stubEnv('MOLDAU_PROTOCOL', 'grpc');
  await expect(cluster.client()).rejects.toThrow(/MOLDAU_PROTOCOL 'grpc' is unknown.*use auto, moldau or kafka/);
  await expect(cluster.records('orders')).rejects.toThrow("MOLDAU_PROTOCOL 'grpc' is unknown");
});
