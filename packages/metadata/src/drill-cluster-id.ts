import { createHash } from 'node:crypto';
import { type Uuid, uuidFromBytes } from '@moldau/core';

const PREFIX = 'drill-of-';

/** The id of a cluster's copy for a restore drill. It is derived, because each node's directory is marked on its own. */
export function drillClusterId(original: Uuid): Uuid {
  if (isDrill(original)) return original;
  const digest = uuidFromBytes(createHash('sha256').update(original).digest().subarray(0, 16));
  return `${PREFIX}${digest.slice(PREFIX.length)}` as Uuid;
}

/** The id itself says so, and therefore also an empty node that joins a drill knows it (R39). */
export function isDrill(clusterId: string): boolean {
  return clusterId.startsWith(PREFIX);
}
