import { createHash } from 'node:crypto';
import { type Uuid, uuidFromBytes } from '@moldau/core';

/** Derives the cluster id from the voter list, so that all nodes of a new cluster agree on it without communicating. */
export function quorumClusterId(voters: readonly string[]): Uuid {
  const digest = createHash('sha256').update(voters.toSorted().join()).digest();
  digest[0]! &= 0x7f; // The base64 id then starts with a letter, never a dash.
  return uuidFromBytes(digest.subarray(0, 16));
}
