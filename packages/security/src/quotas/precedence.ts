import type { QuotaKey, QuotaSource } from './quota.ts';
import type { QuotaEntity } from './quota-entity.ts';

/** The party that is charged against a quota: a user with a client id, or an IP address. */
export type Payer = { readonly user: string; readonly clientId: string } | { readonly ip: string };

export interface AppliedQuota {
  readonly limit: number;
  /**
   * The entity whose clients share this limit. It has real names in place of a default's nulls, because a default quota
   * applies to each name separately.
   */
  readonly holder: QuotaEntity;
}

/** Kafka's quotas identify a user by name, without the principal type. */
export function payerOf(principal: string, clientId: string | null | undefined): Payer {
  return { user: principal.slice(principal.indexOf(':') + 1), clientId: clientId ?? '' };
}

/** Returns the quota of the most specific entity that has this key. Each key is resolved independently. */
export function appliedQuota(quotas: QuotaSource, key: QuotaKey, payer: Payer): AppliedQuota | undefined {
  for (const entity of candidates(payer)) {
    const limit = quotas.of(entity)?.get(key);
    if (limit === undefined) continue;
    return { limit, holder: Object.fromEntries(Object.entries(payer).filter(([part]) => part in entity)) };
  }
  return undefined;
}

/** The entities that may apply, in Kafka's order of precedence. */
function candidates(payer: Payer): QuotaEntity[] {
  if ('ip' in payer) return [payer, { ip: null }];
  const { clientId } = payer;
  const ofUser = (user: string | null) => [{ user, clientId }, { user, clientId: null }, { user }];
  return [...ofUser(payer.user), ...ofUser(null), { clientId }, { clientId: null }];
}
