import { type Random, uuidToBytes } from '@moldau/core';

/** Keeps the member id below its limit of 4,096 bytes, even at three bytes per character. */
const ORIGIN_LENGTH_MAX = 1_000;

/** `origin` is the instance id or client id. It makes the member recognizable in listings and logs. */
export function newMemberId(origin: string, random: Pick<Random, 'uuid'>): string {
  const hex = uuidToBytes(random.uuid()).toString('hex');
  return `${origin.slice(0, ORIGIN_LENGTH_MAX).toWellFormed()}-${hex.replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')}`;
}
