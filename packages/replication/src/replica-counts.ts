import type { Partition } from './partition.ts';

/** Partitions with a replica here, by state. */
export interface ReplicaCounts {
  readonly partitions: number;
  readonly leaders: number;
  /** Led here with fewer in-sync replicas than replicas. */
  readonly underReplicated: number;
  /** Led here with too few in-sync replicas to acknowledge anything. */
  readonly underMinIsr: number;
  /** Without a leader as far as this broker knows. */
  readonly offline: number;
}

export function countReplicas(all: Iterable<Partition>): ReplicaCounts {
  const counts = { partitions: 0, leaders: 0, underReplicated: 0, underMinIsr: 0, offline: 0 };
  for (const { role, minInsyncReplicas } of all) {
    counts.partitions++;
    if (role.kind === 'offline') counts.offline++;
    if (role.kind !== 'leader') continue;
    counts.leaders++;
    if (role.isr.isr.length < role.replicas.length) counts.underReplicated++;
    if (role.isr.isr.length < minInsyncReplicas) counts.underMinIsr++;
  }
  return counts;
}
