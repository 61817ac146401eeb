import type { QuotaKey, QuotaSource } from './quota.ts';
import type { QuotaEntity } from './quota-entity.ts';

/** Who uses a broker: a client by its user and the name that it gives itself, or an address that connects. */
export type Payer = { readonly user: string; readonly clientId: string } | { readonly ip: string };

export interface AppliedQuota {
  readonly limit: number;
  /** All payers with these names share one account. It has no default: a default gives an account to each. */
  readonly holder: QuotaEntity;
}

/** Kafka's quotas name a user without its type. */
export function payerOf(principal: string, clientId: string | null | undefined): Payer {
  return { user: principal.slice(principal.indexOf(':') + 1), clientId: clientId ?? '' };
}

/** The nearest entity that has this limit decides; each key is looked up for itself. */
export function appliedQuota(quotas: QuotaSource, key: QuotaKey, payer: Payer): AppliedQuota | undefined {
  for (const entity of candidates(payer)) {
    const limit = quotas.of(entity)?.get(key);
    if (limit === undefined) continue;
    return { limit, holder: Object.fromEntries(Object.entries(payer).filter(([part]) => part in entity)) };
  }
  return undefined;
}

/** In Kafka's order. */
function candidates(payer: Payer): QuotaEntity[] {
  if ('ip' in payer) return [payer, { ip: null }];
  const { clientId } = payer;
  const ofUser = (user: string | null) => [{ user, clientId }, { user, clientId: null }, { user }];
  return [...ofUser(payer.user), ...ofUser(null), { clientId }, { clientId: null }];
}
