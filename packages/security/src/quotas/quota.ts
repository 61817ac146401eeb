import { INT32_MAX, nearestName } from '@moldau/core';
import type { QuotaEntity } from './quota-entity.ts';

/** The quota keys, by Kafka's names. `max` is set if the limit must be an integer. */
const keys = {
  producer_byte_rate: { isIpQuota: false, max: 2 ** 63 },
  consumer_byte_rate: { isIpQuota: false, max: 2 ** 63 },
  request_percentage: { isIpQuota: false, max: undefined },
  controller_mutation_rate: { isIpQuota: false, max: undefined },
  connection_creation_rate: { isIpQuota: true, max: INT32_MAX },
} as const;

/** Kafka's name for a kind of quota. */
export type QuotaKey = keyof typeof keys;

const QUOTA_KEYS = Object.keys(keys) as readonly QuotaKey[];

/** The quotas of one entity, in bytes, partitions or connections per second, or in percent of a broker's time. */
export interface Quota {
  /** The user, client id or IP address that the limits apply to. */
  readonly entity: QuotaEntity;
  /** The limit of each configured quota. */
  readonly limits: Readonly<Partial<Record<QuotaKey, number>>>;
}

/** The quotas of a cluster. */
export interface QuotaSource {
  /** The number of entities that have a quota. */
  readonly size: number;
  /** Changes whenever a quota changes. */
  readonly revision: number;
  /** Returns the quotas of exactly this entity, without defaults. */
  of(entity: QuotaEntity): ReadonlyMap<string, number> | undefined;
}

/** Returns an error if `key` is not a quota key, or undefined. */
export function quotaKeyFault(key: string): string | undefined {
  if (Object.hasOwn(keys, key)) return undefined;
  const nearest = nearestName(key, QUOTA_KEYS);
  return `there is no quota '${key}'; ${nearest ? `did you mean ${nearest}?` : `there are ${QUOTA_KEYS.join(', ')}`}`;
}

/** Returns why this limit is invalid for the entity, or undefined. */
export function limitFault(entity: QuotaEntity, key: string, limit: number): string | undefined {
  if (!Object.hasOwn(keys, key)) return quotaKeyFault(key);
  const { isIpQuota, max } = keys[key as QuotaKey];
  if (isIpQuota !== (entity.ip !== undefined))
    return `${key} applies only to ${isIpQuota ? 'IP addresses' : 'users and client ids'}`;
  if (!(limit > 0 && Number.isFinite(limit))) return `${key} must be above 0, not ${limit}; remove it to have no limit`;
  if (max === undefined) return undefined;
  if (!Number.isInteger(limit)) return `${key} must be a whole number, not ${limit}`;
  return limit > max ? `${key} is ${max} at most` : undefined;
}
