import type { Instant } from '@moldau/core';
import { appliedQuota, type Payer } from './precedence.ts';
import type { QuotaKey, QuotaSource } from './quota.ts';
import { QuotaAccount } from './quota-account.ts';
import { entityKey, type QuotaEntity } from './quota-entity.ts';
import type { QuotaWindow } from './rate-window.ts';

/** The usage of one quota account on one broker. */
export interface AccountUse {
  /** The kind of quota. */
  readonly key: QuotaKey;
  /** The entity whose clients share the account. */
  readonly entity: QuotaEntity;
  /** The configured limit. */
  readonly limit: number;
  /** The usage per second over the window, in the unit of the limit. */
  readonly rate: number;
  /** The current throttle time of its clients. */
  readonly throttleMs: number;
}

interface AccountEntry {
  readonly key: QuotaKey;
  /** The first payer that used the account. */
  readonly payer: Payer;
  readonly holder: QuotaEntity;
  readonly account: QuotaAccount;
}

const IDLE_MS = 10 * 60_000;
const REVIEW_MS = 60_000;
/**
 * Beyond this many accounts, the oldest are evicted. The limit is needed because clients choose their own ids, and a
 * default quota creates an account for each.
 */
const ACCOUNTS_MAX = 20_000;
/** Longer client ids are truncated. */
const CLIENT_ID_LENGTH_MAX = 1000;

/** The quota accounts (token buckets) of one node. They track the cluster's quota changes, and idle accounts expire. */
export class QuotaAccounts {
  readonly #quotas: () => QuotaSource;
  readonly #window: QuotaWindow;
  readonly #accounts = new Map<string, AccountEntry>();
  #revision = 0;
  #reviewAt = 0;
  #generation = 0;

  constructor(quotas: () => QuotaSource, window: QuotaWindow) {
    this.#quotas = quotas;
    this.#window = window;
  }

  /** A result of `of` may be cached for as long as this value is unchanged. */
  generation(now: Instant): number {
    this.#review(now);
    return this.#generation;
  }

  size(now: Instant): number {
    this.#review(now);
    return this.#accounts.size;
  }

  /** Returns the payer's account, or undefined if no quota applies. */
  of(key: QuotaKey, payer: Payer, now: Instant): QuotaAccount | undefined {
    this.#review(now);
    const quota = appliedQuota(this.#quotas(), key, payer);
    if (quota === undefined) return undefined;
    const holder = shortened(quota.holder);
    const name = `${key} ${entityKey(holder)}`;
    if (!this.#accounts.has(name)) {
      if (this.#accounts.size >= ACCOUNTS_MAX) this.#remove(this.#accounts.keys().next().value!);
      const account = new QuotaAccount(key, quota.limit, this.#window, now);
      this.#accounts.set(name, { key, payer: shortened(payer), holder, account });
    }
    return this.#accounts.get(name)!.account;
  }

  use(now: Instant): AccountUse[] {
    this.#review(now);
    return Array.from(this.#accounts.values(), ({ key, holder: entity, account }) => {
      const throttleMs = account.waitMs(now, key === 'connection_creation_rate' ? 1 : 0);
      return { key, entity, limit: account.limit, rate: account.rate(now), throttleMs };
    });
  }

  #review(now: Instant): void {
    const quotas = this.#quotas();
    const hasChanged = quotas.revision !== this.#revision;
    if (!hasChanged && now < this.#reviewAt) return;
    this.#revision = quotas.revision;
    this.#reviewAt = now + REVIEW_MS;
    if (hasChanged) this.#generation++;
    const idleMs = Math.max(IDLE_MS, this.#window.samples * this.#window.sampleMs);
    for (const [name, { key, payer, holder, account }] of this.#accounts) {
      const quota = hasChanged ? appliedQuota(quotas, key, payer) : { holder, limit: account.limit };
      const isSame = quota !== undefined && (!hasChanged || entityKey(quota.holder) === entityKey(holder));
      if (isSame && !account.isIdle(idleMs, now)) account.changeLimit(quota.limit, now);
      else this.#remove(name);
    }
  }

  #remove(name: string): void {
    this.#accounts.delete(name);
    this.#generation++;
  }
}

function shortened<Names extends QuotaEntity>(names: Names): Names {
  const { clientId } = names;
  if (!clientId || clientId.length <= CLIENT_ID_LENGTH_MAX) return names;
  return { ...names, clientId: [...clientId.slice(0, CLIENT_ID_LENGTH_MAX)].join('') }; // A slice would retain the whole string.
}
