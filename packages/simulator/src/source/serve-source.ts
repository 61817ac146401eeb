import type { Ports, StreamAcceptor } from '@moldau/core';
import type { ClusterWorld } from '../cluster/cluster-world.ts';
import { CLIENT_PORT } from '../cluster/node-options.ts';
import type { SimulatedMachine } from '../machine/simulated-machine.ts';
import { KAFKA_METHOD } from '../network/simulated-socket.ts';
import { SOURCE_BROKERS, type SourceCluster } from './source-cluster.ts';
import { SourceConnection } from './source-connection.ts';

/** Starts the source's brokers on machines of their own. `onStart` receives the ports of the first. */
export function serveSource(
  world: ClusterWorld,
  source: SourceCluster,
  onStart?: (ports: Ports) => void,
): SimulatedMachine[] {
  return SOURCE_BROKERS.map((broker) => {
    const machine = world.addClient();
    source.addresses.push(`${machine.name}:${CLIENT_PORT}`);
    machine.start((ports, incarnation) => {
      const accept: StreamAcceptor = (stream) => void new SourceConnection(stream, ports, source, broker);
      world.network.listen(incarnation, CLIENT_PORT, new Map([[KAFKA_METHOD, accept]]));
      if (broker === 0) onStart?.(ports);
    });
    return machine;
  });
}
