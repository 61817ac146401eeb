import type { TopicConfiguration } from '@moldau/core';

export type Durability = TopicConfiguration['log.durability'];

/** The values of `ReplicaRecords.durability` in replication.proto. */
export const durabilityCodes: Readonly<Record<Durability, number>> = { fsync: 1, 'page-cache': 2 };

/** Decodes a leader's `log.durability`. Returns undefined if the leader runs an older version, which sends none. */
export function durabilityOf(code: number): Durability | undefined {
  if (code === durabilityCodes.fsync) return 'fsync';
  return code === durabilityCodes['page-cache'] ? 'page-cache' : undefined;
}
