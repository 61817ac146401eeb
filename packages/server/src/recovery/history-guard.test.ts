import type { MessageStream, Peer, Services, Transport, Uuid } from '@moldau/core';
import { methods } from '@moldau/rpc';
import { silentLogger } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { HistoryGuard } from './history-guard.ts';

const [FOUNDED, RECOVERED, RECOVERED_AGAIN] = ['found-A', 'recov-B', 'recov-C'] as Uuid[];
const changing = [methods.Controller, methods.Replication, methods.Participants, [methods.Broker.Forward]].flatMap(
  (service) => Object.values<{ readonly path: string }>(service).map(({ path }) => path),
);

/** Whether a call from a node of one history reaches the handler on a node of the other. */
function arrives(path: string, from: Uuid | undefined, to: Uuid | undefined): boolean {
  let hasArrived = false;
  const handlers: Services = new Map([[path, () => (hasArrived = true)]]);
  const served = new HistoryGuard(to).services(handlers, silentLogger);
  const stream = { cancel() {} } as MessageStream;
  const network: Transport = {
    open(address, sent) {
      served.get(sent)?.(stream, { address } satisfies Peer);
      return stream;
    },
  };
  new HistoryGuard(from).transport(network).open('node:9093', path, 'control');
  return hasArrived;
}

test.each(changing.filter((path) => path !== methods.Controller.AssignNodeId.path))(
  '%s passes only between nodes of the same recovery',
  (path) => {
    expect(arrives(path, RECOVERED, RECOVERED)).toBe(true);
    for (const other of [undefined, FOUNDED, RECOVERED_AGAIN])
      expect([arrives(path, other, RECOVERED), arrives(path, RECOVERED, other)]).toEqual([false, false]);
  },
);

test('a cluster that was never recovered uses the plain paths, and discovery works across histories', () => {
  expect(arrives(methods.Replication.Fetch.path, undefined, FOUNDED)).toBe(true);
  expect(arrives(methods.Discovery.Discover.path, FOUNDED, RECOVERED)).toBe(true);
  expect(arrives(methods.Controller.AssignNodeId.path, undefined, RECOVERED)).toBe(true);
});
