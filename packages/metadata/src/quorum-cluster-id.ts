import { createHash } from 'node:crypto';
import { type Uuid, uuidFromBytes } from '@moldau/core';

/** All nodes of a new cluster must come to the same id without talking: it follows from the voters they are told of. */
export function quorumClusterId(voters: readonly string[]): Uuid {
  const digest = createHash('sha256').update(voters.toSorted().join()).digest();
  digest[0]! &= 0x7f; // a first character of A to f, never a dash
  return uuidFromBytes(digest.subarray(0, 16));
}
