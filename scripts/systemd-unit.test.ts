import { readFileSync } from 'node:fs';
import { resolveConfiguration } from '@moldau/core';
import { nodeListeners } from '@moldau/server';
import { expect, test } from 'vitest';

const read = (name: string) => readFileSync(new URL(`../deploy/systemd/${name}`, import.meta.url), 'utf8');
const unit = read('moldau.service');
const sets = Array.from(unit.matchAll(/--set (\S+)/g), ([, set]) => set!);
const { configuration, errors, notes } = resolveConfiguration({ properties: read('server.properties'), sets });

test('the settings of the unit and its sample file are valid, and name the ports that the node opens', () => {
  expect([errors, notes]).toEqual([[], []]);
  const { peer, advertisedPeer } = nodeListeners(configuration);
  expect([peer.port, advertisedPeer]).toEqual([9093, { host: 'moldau-1', port: 9093 }]);
  expect(configuration['shutdown.on.sighup']).toBe(false);
});

test('systemd does not kill a node that waits for its grant and then shuts down', () => {
  const shutdownMs = 14_000;
  const timeoutMs = Number(/^TimeoutStopSec=(\d+)$/m.exec(unit)?.[1]) * 1000;
  expect(timeoutMs).toBeGreaterThan(configuration['controlled.shutdown.safe.wait.ms'] + shutdownMs);
});

test('the manual makes systemd wait for each disk that it lets the node write to', () => {
  const manual = read('../../docs/operations/systemd.md');
  const [, mounted, writable] = /^\[Unit]\nRequiresMountsFor=(.+)\s+\[Service]\nReadWritePaths=(.+)$/m.exec(manual)!;
  expect(mounted).toBe(writable);
  // StateDirectory implies both lines for the default directory.
  expect(configuration['log.dirs']).toEqual([`/var/lib/${/^StateDirectory=(.+)$/m.exec(unit)?.[1]}`]);
});
