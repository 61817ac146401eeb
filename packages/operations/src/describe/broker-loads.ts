import type { ClusterDescription } from '@moldau/client';
import type { BrokerRow } from '../shapes/index.ts';

/** How many partitions each broker leads and holds. */
export class BrokerLoads {
  readonly #leaders = new Map<number, number>();
  readonly #replicas = new Map<number, number>();

  add({ leader, replicas }: { readonly leader: number; readonly replicas: readonly number[] }): void {
    this.#leaders.set(leader, (this.#leaders.get(leader) ?? 0) + 1);
    for (const id of replicas) this.#replicas.set(id, (this.#replicas.get(id) ?? 0) + 1);
  }

  rows(brokers: ClusterDescription['brokers']): BrokerRow[] {
    const rows = brokers.map(({ id, host, port, rack, state, epoch }) => ({
      id,
      host,
      port,
      rack: rack === '' ? null : rack,
      state,
      epoch,
      leaders: this.#leaders.get(id) ?? 0,
      replicas: this.#replicas.get(id) ?? 0,
    }));
    return rows.sort((one, other) => one.id - other.id);
  }
}
