import type { Identity, MemoryBudget, Services, StreamAcceptor, Transport } from '@moldau/core';
import { methods } from '@moldau/rpc';
import { acceptsClients, type MoldauNode, type RegionTraffic } from '@moldau/server';
import { ACL_USERS } from '../checks/acl-history.ts';
import type { Incarnation } from '../kernel/incarnation.ts';
import { SimulatedLane } from '../network/simulated-lane.ts';
import type { SimulatedNetwork } from '../network/simulated-network.ts';
import { KAFKA_METHOD, kafkaMethodFor, SimulatedSocket } from '../network/simulated-socket.ts';
import { CLIENT_PORT } from './node-options.ts';

/** A user of the SDK who is subject to ACLs. */
export const RESTRICTED_USER: Identity = { principal: 'User:restricted', roles: [] };
const AS_RESTRICTED = ' as restricted';

/** Returns a transport whose connections are authenticated as RESTRICTED_USER. */
export function asRestrictedUser(transport: Transport): Transport {
  return { open: (address, method, traffic) => transport.open(address, method + AS_RESTRICTED, traffic) };
}

/** Opens the node's client port. Like the server's, it closes connections until the node accepts clients. */
export function serveClients(
  network: SimulatedNetwork,
  incarnation: Incarnation,
  node: MoldauNode,
  regions: RegionTraffic,
  memory?: MemoryBudget,
): void {
  const services = clientServices(node, `${incarnation.name}:${CLIENT_PORT}`, regions, memory);
  network.listen(incarnation, CLIENT_PORT, services, () => acceptsClients(node));
}

/**
 * Serves Moldau's RPCs and the Kafka protocol on one port. Two of every three fetch streams simulate a lane, the
 * alternative to gRPC that can send file regions with `sendfile`.
 */
function clientServices(
  node: MoldauNode,
  localAddress: string,
  regions: RegionTraffic,
  memory?: MemoryBudget,
): Services {
  const acceptKafka =
    (identity?: Identity): StreamAcceptor =>
    (stream, { address: remoteAddress }) =>
      node.accept(new SimulatedSocket(stream, { localAddress, remoteAddress, identity }, regions, memory), 'PLAINTEXT');
  const authenticated = Object.entries(ACL_USERS).map(
    ([user, identity]) => [kafkaMethodFor(user), acceptKafka(identity)] as const,
  );
  const services = node.clientServices('PLAINTEXT');
  const { path } = methods.Data.Fetch;
  const fetch = services.get(path);
  let streams = 0;
  const acceptFetch: StreamAcceptor = (stream, peer) =>
    fetch!(++streams % 3 === 0 ? stream : new SimulatedLane(stream, regions, memory), peer);
  const ofRestricted = Array.from(services, ([method, accept]): [string, StreamAcceptor] => [
    method + AS_RESTRICTED,
    (stream, peer) => accept(stream, { ...peer, identity: RESTRICTED_USER }),
  ]);
  return new Map([
    ...services,
    ...ofRestricted,
    ...(fetch ? [[path, acceptFetch] as const] : []),
    [KAFKA_METHOD, acceptKafka()],
    [KAFKA_METHOD + AS_RESTRICTED, acceptKafka(RESTRICTED_USER)],
    ...authenticated,
  ]);
}
