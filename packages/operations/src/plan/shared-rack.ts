import type { ClusterDescription } from '@moldau/client';

type Broker = Pick<ClusterDescription['brokers'][number], 'id' | 'rack' | 'state'>;

/**
 * Whether two replicas share a rack while an active broker is in a rack with no replica. A broker without a rack counts
 * as its own rack.
 */
export function sharesRack(replicas: readonly number[], brokers: readonly Broker[]): boolean {
  const placeOf = ({ id, rack }: Broker) => (rack === '' ? id : rack);
  const holders = brokers.filter(({ id }) => replicas.includes(id));
  const used = new Set(holders.map(placeOf));
  return (
    used.size < holders.length && brokers.some((broker) => broker.state === 'active' && !used.has(placeOf(broker)))
  );
}
