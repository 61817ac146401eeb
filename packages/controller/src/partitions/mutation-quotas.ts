import { type Configuration, Errors, type Instant } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import { payerOf, type QuotaAccount, QuotaAccounts } from '@moldau/security';
import type { Requester } from '../runtime/controller-calls.ts';
import { type Refusal, refusal } from './assignments.ts';

/** From these versions on a client understands that a topic is refused for now (KIP-599). Older ones get it, and wait. */
const refusableSince = { createTopics: 6, createPartitions: 3, deleteTopics: 5 } as const;

/** Counts the partitions that clients create and delete. A new active controller begins with full accounts. */
export class MutationQuotas {
  readonly #image: ClusterImage;
  readonly #accounts: QuotaAccounts;

  constructor(image: ClusterImage, configuration: Configuration) {
    this.#image = image;
    this.#accounts = new QuotaAccounts(() => image.quotas, {
      samples: configuration['controller.quota.window.num'],
      sampleMs: configuration['controller.quota.window.size.seconds'] * 1000,
    });
  }

  /** For one request. The cluster itself pays nothing. */
  budget(name: keyof typeof refusableSince, by: Requester | undefined, now: Instant): MutationBudget {
    if (by === undefined || by.isClustersOwn || this.#image.quotas.size === 0)
      return new MutationBudget(undefined, false, now);
    const account = this.#accounts.of('controller_mutation_rate', payerOf(by.identity.principal, by.clientId), now);
    return new MutationBudget(account, by.apiVersion >= refusableSince[name], now);
  }
}

/** What one request may change. */
export class MutationBudget {
  readonly #account: QuotaAccount | undefined;
  readonly #mayRefuse: boolean;
  readonly #now: Instant;
  #hasRefused = false;

  constructor(account: QuotaAccount | undefined, mayRefuse: boolean, now: Instant) {
    this.#account = account;
    this.#mayRefuse = mayRefuse;
    this.#now = now;
  }

  /** For the answer: until the account is back at zero. */
  get throttleTimeMs(): number {
    return this.#hasRefused || !this.#mayRefuse ? (this.#account?.waitMs(this.#now) ?? 0) : 0;
  }

  /** A topic passes however many partitions it has, unless the account is overdrawn already. */
  take(partitions: number): Refusal | undefined {
    const account = this.#account;
    if (account === undefined || partitions === 0) return undefined;
    if (this.#mayRefuse && account.credit(this.#now) < 0) {
      this.#hasRefused = true;
      const why = `controller_mutation_rate allows ${account.limit} partitions a second; ask again in ${this.throttleTimeMs} ms`;
      return refusal(Errors.THROTTLING_QUOTA_EXCEEDED, why);
    }
    account.spend(partitions, this.#now);
    return undefined;
  }
}
