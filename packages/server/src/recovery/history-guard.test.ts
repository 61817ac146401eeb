import type { MessageStream, NodeId, Peer, Services, Transport, Uuid } from '@moldau/core';
import { type BrokerRegistration, type ClusterImage, SAFEGUARDS_VERSION } from '@moldau/metadata';
import { methods } from '@moldau/rpc';
import { silentLogger } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { HistoryGuard } from './history-guard.ts';

const [FOUNDED, RECOVERED, RECOVERED_AGAIN] = ['found-A', 'recov-B', 'recov-C'] as Uuid[];
const { Broker, Controller, Participants, Replication, Shares } = methods;
const changing = [Controller, Replication, Participants, Shares, [Broker.Forward, Broker.HandOver]].flatMap((service) =>
  Object.values<{ readonly path: string }>(service).map(({ path }) => path),
);

function imageWith(...brokers: Pick<BrokerRegistration, 'fenced' | 'features'>[]): Pick<ClusterImage, 'brokers'> {
  return { brokers: new Map(brokers.map((broker, id) => [id as NodeId, broker as BrokerRegistration])) };
}
const CURRENT = { fenced: false, features: [{ name: SAFEGUARDS_VERSION, min: 0, max: 1 }] };
const UPGRADED = imageWith(CURRENT, { fenced: true, features: [] });

/** Whether a call from a node of one history reaches the handler on a node of the other. */
function arrives(path: string, from: Uuid | undefined, to: Uuid | undefined, image = UPGRADED): boolean {
  let hasArrived = false;
  const handlers: Services = new Map([[path, () => (hasArrived = true)]]);
  const served = new HistoryGuard(to, image).services(handlers, silentLogger);
  const stream = { cancel() {} } as MessageStream;
  const network: Transport = {
    open(address, sent) {
      served.get(sent)?.(stream, { address } satisfies Peer);
      return stream;
    },
  };
  new HistoryGuard(from, image).transport(network).open('node:9093', path, 'control');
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

test('share group calls keep their plain paths while a broker of version 0.1.0 is active', () => {
  const mixed = imageWith(CURRENT, { fenced: false, features: [] });
  const { path } = Shares.Append;
  expect([arrives(path, undefined, RECOVERED, mixed), arrives(path, RECOVERED, undefined, mixed)]).toEqual([
    true,
    true,
  ]);
  expect(arrives(Replication.Fetch.path, undefined, RECOVERED, mixed)).toBe(false);
});
