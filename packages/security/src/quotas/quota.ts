import { nearestName } from '@moldau/core';
import type { QuotaEntity } from './quota-entity.ts';

/** What a quota can limit, by Kafka's names; `most` where the limit is a whole number. */
const keys = {
  producer_byte_rate: { ofAddress: false, most: 2 ** 63 },
  consumer_byte_rate: { ofAddress: false, most: 2 ** 63 },
  request_percentage: { ofAddress: false, most: undefined },
  controller_mutation_rate: { ofAddress: false, most: undefined },
  connection_creation_rate: { ofAddress: true, most: 2 ** 31 - 1 },
} as const;

export type QuotaKey = keyof typeof keys;

export const QUOTA_KEYS = Object.keys(keys) as readonly QuotaKey[];

/** The limits of one entity: bytes, partitions or connections a second, or percent of a broker's time. */
export interface Quota {
  readonly entity: QuotaEntity;
  readonly limits: Readonly<Partial<Record<QuotaKey, number>>>;
}

/** The quotas of a cluster. */
export interface QuotaSource {
  /** Entities with a limit. */
  readonly size: number;
  /** Another number whenever a limit has changed. */
  readonly revision: number;
  /** What is set for this entity itself. */
  of(entity: QuotaEntity): ReadonlyMap<string, number> | undefined;
}

/** Why no quota has this name, or undefined. */
export function quotaKeyFault(key: string): string | undefined {
  if (Object.hasOwn(keys, key)) return undefined;
  const nearest = nearestName(key, QUOTA_KEYS);
  return `there is no quota '${key}'; ${nearest ? `did you mean ${nearest}?` : `there are ${QUOTA_KEYS.join(', ')}`}`;
}

/** Why the entity cannot have this limit, or undefined. */
export function limitFault(entity: QuotaEntity, key: string, limit: number): string | undefined {
  if (!Object.hasOwn(keys, key)) return quotaKeyFault(key);
  const { ofAddress, most } = keys[key as QuotaKey];
  if (ofAddress !== (entity.ip !== undefined))
    return `${key} is a quota of ${ofAddress ? 'addresses' : 'users and client ids'}`;
  if (!(limit > 0 && Number.isFinite(limit))) return `${key} must be above 0, not ${limit}; remove it to have no limit`;
  if (most === undefined) return undefined;
  if (!Number.isInteger(limit)) return `${key} must be a whole number, not ${limit}`;
  return limit > most ? `${key} is ${most} at most` : undefined;
}
