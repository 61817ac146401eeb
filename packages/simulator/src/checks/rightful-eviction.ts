import type { ClusterWorld } from '../cluster/cluster-world.ts';
import type { SimulatedMachine } from '../machine/simulated-machine.ts';

/**
 * Call it when a client connects to the broker at `address`. The result says whether the broker may have closed that
 * connection by now: a broker has evicted a stalled client, and a fault has held up this client, its broker or their links.
 */
export function watchForEviction(world: ClusterWorld, client: SimulatedMachine, address: string): () => boolean {
  const broker = world.machines.find(({ name }) => address.startsWith(`${name}:`))!;
  const links = [world.network.link(client.name, broker.name), world.network.link(broker.name, client.name)];
  const linkFaults = () => links.reduce((sum, { cuts, slowdowns }) => sum + cuts + slowdowns, 0);
  const evictions = () => world.bounds.get('stalled-client') ?? 0;
  const before = { now: world.scheduler.now, linkFaults: linkFaults(), evictions: evictions() };
  const wasFaulty = links.some(({ whole, isSlowed }) => !whole || isSlowed);
  return () => {
    const ends = [
      client.troubledUntil,
      broker.troubledUntil,
      ...links.map(({ throughput }) => throughput.limitedUntil),
    ];
    const isHeldUp = wasFaulty || linkFaults() > before.linkFaults || ends.some((end) => end > before.now);
    return isHeldUp && evictions() > before.evictions;
  };
}
