import { expect, test, vi } from 'vitest';
import { connectMoldau, protocolOf } from './connect-options.ts';

test('--protocol overrides MOLDAU_PROTOCOL, and the default is auto', () => {
  vi.stubEnv('MOLDAU_PROTOCOL', '');
  expect(protocolOf({})).toBe('auto');
  vi.stubEnv('MOLDAU_PROTOCOL', 'Kafka');
  expect([protocolOf({}), protocolOf({ protocol: 'moldau' })]).toEqual(['kafka', 'moldau']);
});

test('an unknown protocol is rejected with its source', () => {
  vi.stubEnv('MOLDAU_PROTOCOL', 'grpc');
  expect(() => protocolOf({})).toThrow("MOLDAU_PROTOCOL 'grpc': expected auto, moldau or kafka");
  expect(() => protocolOf({ protocol: '' })).toThrow("--protocol '': expected auto, moldau or kafka");
  expect(() => protocolOf({ protocol: 'SASL_SSL' })).toThrow('set security.protocol in the --config file');
});

test("a command that needs gRPC rejects Kafka's protocol before it connects", async () => {
  await expect(connectMoldau('moldau acls', { protocol: 'kafka', config: '/no/such/file' })).rejects.toThrow(
    "moldau acls is not available over Kafka's protocol; on Apache Kafka, use kafka-acls.sh",
  );
});
