import { defaultConfiguration, type Logger } from '@moldau/core';
import { HostResolver } from '@moldau/core/host-resolver';
import { call, messages, methods, serveUnary } from '@moldau/rpc';
import { WAIT } from '@moldau/test-kit';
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

test('a request that is forwarded to the controller of the same node needs no connection', async () => {
  const logger: Logger = { debug() {}, info() {}, warn() {}, error() {}, child: () => logger };
  const resolver = new HostResolver(() => Promise.reject({ code: 'ENOTFOUND' }));
  const time = { clock: systemClock, timers: new SystemTimers(systemClock) };
  const options = { ...time, logger, resolver, configuration: defaultConfiguration(), connectTimeoutMs: 20_000 };
  const transport = new NodeTransport(options, undefined);
  onTestFinished(() => transport.close());
  const { ForwardOnce } = methods.Controller;
  const serve = serveUnary(ForwardOnce, (_request, _peer, reply) => reply(messages.peer.ForwardResponse.create()));
  transport.serveInProcess('node-1:9093', new Map([[ForwardOnce.path, serve]]));
  const forwardTo = (address: string) =>
    new Promise((resolve) => {
      const request = messages.peer.ForwardRequest.create();
      call(transport, address, ForwardOnce, request, { ...time, timeoutMs: WAIT.timeout }, (error) =>
        resolve(error?.kind),
      );
    });
  expect([await forwardTo('node-1:9093'), await forwardTo('node-2:9093')]).toEqual([undefined, 'unreachable']);
});
