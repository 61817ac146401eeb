import { type Configuration, Errors, type Instant } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import { payerOf, type QuotaAccount, QuotaAccounts } from '@moldau/security';
import type { Requester } from '../runtime/controller-calls.ts';
import { type ApiError, apiError } from './assignments.ts';

/**
 * From these API versions on, clients understand THROTTLING_QUOTA_EXCEEDED (KIP-599). Requests of older clients
 * succeed, and the client is throttled afterward.
 */
const strictQuotaSince = { createTopics: 6, createPartitions: 3, deleteTopics: 5 } as const;

/** Enforces `controller_mutation_rate` on created and deleted partitions. Usage resets on a controller failover. */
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

  /** Returns the budget for one request. Internal requests are exempt. */
  budget(name: keyof typeof strictQuotaSince, requester: Requester | undefined, now: Instant): MutationBudget {
    if (requester === undefined || requester.isClustersOwn || this.#image.quotas.size === 0)
      return new MutationBudget(undefined, false, now);
    const account = this.#accounts.of(
      'controller_mutation_rate',
      payerOf(requester.identity.principal, requester.clientId),
      now,
    );
    return new MutationBudget(account, requester.apiVersion >= strictQuotaSince[name], now);
  }
}

/** Charges the partitions of one request to the client's quota. */
export class MutationBudget {
  readonly #account: QuotaAccount | undefined;
  readonly #isStrict: boolean;
  readonly #now: Instant;
  #hasRejected = false;

  constructor(account: QuotaAccount | undefined, isStrict: boolean, now: Instant) {
    this.#account = account;
    this.#isStrict = isStrict;
    this.#now = now;
  }

  /** The throttle time for the response: how long until the client is within its quota again. */
  get throttleTimeMs(): number {
    return this.#hasRejected || !this.#isStrict ? (this.#account?.waitMs(this.#now) ?? 0) : 0;
  }

  /**
   * Charges one topic's partitions, however many. Returns an error instead if the client is already over its quota and
   * understands THROTTLING_QUOTA_EXCEEDED.
   */
  take(partitions: number): ApiError | undefined {
    const account = this.#account;
    if (account === undefined || partitions === 0) return undefined;
    if (this.#isStrict && account.credit(this.#now) < 0) {
      this.#hasRejected = true;
      const message = `controller_mutation_rate allows ${account.limit} partitions per second; retry in ${this.throttleTimeMs} ms`;
      return apiError(Errors.THROTTLING_QUOTA_EXCEEDED, message);
    }
    account.spend(partitions, this.#now);
    return undefined;
  }
}
