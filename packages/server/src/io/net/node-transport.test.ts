import { defaultConfiguration, type Logger } from '@moldau/core';
import { HostResolver } from '@moldau/core/host-resolver';
import { methods } from '@moldau/rpc';
import { expect, onTestFinished, test, vi } from 'vitest';
import { systemClock } from '../process/clock.ts';
import { SystemTimers } from '../process/timers.ts';
import { NodeTransport } from './node-transport.ts';

test('a node warns once of a peer whose name does not resolve, however often it retries', async () => {
  const warn = vi.fn();
  const logger: Logger = { debug() {}, info() {}, warn, error() {}, child: () => logger };
  const resolver = new HostResolver(() => Promise.reject({ code: 'ENOTFOUND' }));
  const time = { clock: systemClock, timers: new SystemTimers(systemClock) };
  const options = { ...time, logger, resolver, configuration: defaultConfiguration(), connectTimeoutMs: 20_000 };
  const transport = new NodeTransport(options, undefined);
  onTestFinished(() => transport.close());
  for (let attempt = 0; attempt < 5; attempt++)
    await new Promise((closed) =>
      transport.open('node-2:9093', methods.Quorum.Vote.path, 'control').receive({ message() {}, closed }),
    );
  expect(warn.mock.calls).toEqual([
    ['the DNS lookup for node-2:9093 failed: check the host name and the name servers'],
  ]);
});
