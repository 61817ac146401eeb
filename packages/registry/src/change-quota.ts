import { payerOf, QuotaAccounts } from '@moldau/security';
import { reject } from './registry-error.ts';
import type { RegistryNode, RegistryRequest } from './registry-node.ts';

/**
 * Applies `producer_byte_rate` to the changes that one node's registry writes. Brokers cannot, because all users share
 * the registry's producer. HTTP clients have the empty client id.
 */
export class ChangeQuota {
  readonly #node: RegistryNode;
  readonly #accounts: QuotaAccounts;

  constructor(node: RegistryNode) {
    const { configuration } = node;
    this.#node = node;
    this.#accounts = new QuotaAccounts(() => node.image.quotas, {
      samples: configuration['quota.window.num'],
      sampleMs: configuration['quota.window.size.seconds'] * 1000,
    });
  }

  /** Rejects the change while its user is over the quota. */
  charge({ client, url, body }: RegistryRequest): void {
    const now = this.#node.clock.now();
    const account = this.#accounts.of('producer_byte_rate', payerOf(client.identity.principal, ''), now);
    const seconds = Math.ceil((account?.waitMs(now) ?? 0) / 1000);
    if (seconds > 0)
      reject(
        'QUOTA_EXCEEDED',
        `the quota producer_byte_rate is exceeded, so nothing was changed; retry in ${seconds} s`,
      );
    account?.spend(url.length + body.length, now);
  }
}
