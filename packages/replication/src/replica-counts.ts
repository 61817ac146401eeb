import type { Partition } from './partition.ts';

/** The number of partitions with a replica on this broker, by state. */
export interface ReplicaCounts {
  readonly partitions: number;
  readonly leaders: number;
  /** Partitions led by this broker whose ISR lacks a replica. */
  readonly underReplicated: number;
  /** Partitions led by this broker whose ISR is below `min.insync.replicas`. */
  readonly underMinIsr: number;
  /** Partitions that have no leader as far as this broker knows. */
  readonly offline: number;
}

export function countReplicas(all: Iterable<Partition>): ReplicaCounts {
  const counts = { partitions: 0, leaders: 0, underReplicated: 0, underMinIsr: 0, offline: 0 };
  for (const { role, minInsyncReplicas } of all) {
    counts.partitions++;
    if (role.kind === 'offline') counts.offline++;
    if (role.kind !== 'leader') continue;
    counts.leaders++;
    if (role.isr.isr.length < role.replicationFactor) counts.underReplicated++;
    if (role.isr.isr.length < minInsyncReplicas) counts.underMinIsr++;
  }
  return counts;
}
