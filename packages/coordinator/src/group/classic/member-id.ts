import { type Random, uuidToBytes } from '@moldau/core';

/** At three bytes for each character the member id stays within its limit. */
const ORIGIN_LENGTH_MAX = 1_000;

/** Says in lists and logs where the member comes from. */
export function newMemberId(origin: string, random: Pick<Random, 'uuid'>): string {
  const hex = uuidToBytes(random.uuid()).toString('hex');
  return `${origin.slice(0, ORIGIN_LENGTH_MAX).toWellFormed()}-${hex.replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')}`;
}
