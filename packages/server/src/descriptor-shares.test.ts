import { defaultConfiguration } from '@moldau/core';
import { expect, test } from 'vitest';
import { descriptorShares, spareDescriptors } from './descriptor-shares.ts';

test.each([
  [1024, 576, 128, 64, 128, 128],
  [65_536, 56_320, 4096, 1024, 500, 8192],
  [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY, 4096, 1024, 500, 65_536],
])(
  '%d descriptors are divided as docs/reference/limits.md says',
  (limit, clientConnections, peerConnections, httpConnections, idleFiles, journaledLogs) => {
    expect(descriptorShares(limit, defaultConfiguration())).toEqual({
      clientConnections,
      peerConnections,
      httpConnections,
      idleFiles,
      journaledLogs,
    });
  },
);

test("a setting is honored at the cost of the clients' share, or the node fails to start", () => {
  const withHttp = (connections: number) =>
    descriptorShares(1024, defaultConfiguration({ 'http.max.connections': connections }));
  expect(withHttp(500)).toMatchObject({ httpConnections: 500, clientConnections: 140 });
  expect(() => withHttp(640)).toThrow('http.max.connections=640 leave no file descriptors');
});

test("the schema registry's port gets as many descriptors as the HTTP port", () => {
  const shares = descriptorShares(1024, defaultConfiguration({ 'schema.registry.listener': ':8081' }));
  expect(shares).toMatchObject({ httpConnections: 64, clientConnections: 512 });
});

test('the journal may use only descriptors that connections leave spare', () => {
  expect([spareDescriptors(20_000, 8), spareDescriptors(20_000, 11_000)]).toEqual([11_800, 808]);
  expect(spareDescriptors(Number.POSITIVE_INFINITY, 8)).toBe(65_536);
});
