import type { Instant } from '@moldau/core';
import { appliedQuota, type Payer } from './precedence.ts';
import type { QuotaKey, QuotaSource } from './quota.ts';
import { QuotaAccount } from './quota-account.ts';
import { entityKey, type QuotaEntity } from './quota-entity.ts';
import type { QuotaWindow } from './rate-window.ts';

/** How one account stands on one broker. */
export interface AccountUse {
  readonly key: QuotaKey;
  /** Who shares the account. */
  readonly entity: QuotaEntity;
  readonly limit: number;
  /** A second, over the window; in the unit of the limit. */
  readonly rate: number;
  /** How long its clients have to wait now. */
  readonly throttleMs: number;
}

interface Kept {
  readonly key: QuotaKey;
  /** The first who used it. */
  readonly payer: Payer;
  readonly holder: QuotaEntity;
  readonly account: QuotaAccount;
}

const IDLE_MS = 10 * 60_000;
const REVIEW_MS = 60_000;
/** Clients choose their names, and a default gives an account to each. Beyond these the oldest make way. */
const ACCOUNTS_MAX = 20_000;
/** Longer ones count by their beginning. */
const CLIENT_ID_LENGTH_MAX = 1000;

/** The accounts of one node. They follow the limits of the cluster, and those that nobody uses are forgotten. */
export class QuotaAccounts {
  readonly #quotas: () => QuotaSource;
  readonly #window: QuotaWindow;
  readonly #kept = new Map<string, Kept>();
  #revision = 0;
  #reviewAt = 0;
  #generation = 0;

  constructor(quotas: () => QuotaSource, window: QuotaWindow) {
    this.#quotas = quotas;
    this.#window = window;
  }

  /** What `of` has answered holds for as long as this stays the same. */
  generation(now: Instant): number {
    this.#review(now);
    return this.#generation;
  }

  size(now: Instant): number {
    this.#review(now);
    return this.#kept.size;
  }

  /** Undefined where no quota limits this payer. */
  of(key: QuotaKey, payer: Payer, now: Instant): QuotaAccount | undefined {
    this.#review(now);
    const quota = appliedQuota(this.#quotas(), key, payer);
    if (quota === undefined) return undefined;
    const holder = shortened(quota.holder);
    const name = `${key} ${entityKey(holder)}`;
    if (!this.#kept.has(name)) {
      if (this.#kept.size >= ACCOUNTS_MAX) this.#forget(this.#kept.keys().next().value!);
      const account = new QuotaAccount(key, quota.limit, this.#window, now);
      this.#kept.set(name, { key, payer: shortened(payer), holder, account });
    }
    return this.#kept.get(name)!.account;
  }

  use(now: Instant): AccountUse[] {
    this.#review(now);
    return Array.from(this.#kept.values(), ({ key, holder: entity, account }) => {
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
    for (const [name, { key, payer, holder, account }] of this.#kept) {
      const quota = hasChanged ? appliedQuota(quotas, key, payer) : { holder, limit: account.limit };
      const isSame = quota !== undefined && (!hasChanged || entityKey(quota.holder) === entityKey(holder));
      if (isSame && !account.isIdle(idleMs, now)) account.changeLimit(quota.limit, now);
      else this.#forget(name);
    }
  }

  #forget(name: string): void {
    this.#kept.delete(name);
    this.#generation++;
  }
}

function shortened<Names extends QuotaEntity>(names: Names): Names {
  const { clientId } = names;
  if (!clientId || clientId.length <= CLIENT_ID_LENGTH_MAX) return names;
  return { ...names, clientId: [...clientId.slice(0, CLIENT_ID_LENGTH_MAX)].join('') }; // a slice would keep the whole text
}
