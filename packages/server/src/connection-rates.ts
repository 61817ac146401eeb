import { type Configuration, INT32_MAX, type Instant, listenerSetting, listenerSettingName } from '@moldau/core';
import { type ClusterImage, nodeSetting } from '@moldau/metadata';
import { QuotaAccount } from '@moldau/security';

const SETTING = 'max.connection.creation.rate';

/** The part of the metadata image that holds dynamic broker settings. */
type DynamicSettings = { readonly configs: Pick<ClusterImage['configs'], 'of'> };

/** Delays new connections to enforce the connection creation rate of the broker and of each listener (KIP-612). */
export class ConnectionRates {
  readonly #configuration: Configuration;
  readonly #image: DynamicSettings;
  /** Keyed by listener name. The broker-wide account has the empty name. */
  readonly #accounts = new Map<string, QuotaAccount>();

  constructor(configuration: Configuration, image: DynamicSettings) {
    this.#configuration = configuration;
    this.#image = image;
  }

  /** Counts a new connection, and returns how long the broker must wait before it reads from it. */
  delayMs(listener: string, now: Instant): number {
    const configuration = this.#configuration;
    const hasOwn = listenerSettingName(configuration, SETTING, listener) !== SETTING;
    return Math.max(
      this.#wait('', nodeSetting(this.#image.configs, configuration, SETTING), now),
      hasOwn ? this.#wait(listener, listenerSetting(configuration, SETTING, listener), now) : 0,
    );
  }

  #wait(name: string, limit: number, now: Instant): number {
    if (limit >= INT32_MAX) return 0;
    const window = {
      samples: this.#configuration['quota.window.num'],
      sampleMs: this.#configuration['quota.window.size.seconds'] * 1000,
    };
    const account = this.#accounts.get(name) ?? new QuotaAccount('accepted_connections', limit, window, now);
    this.#accounts.set(name, account);
    account.changeLimit(limit, now);
    account.spend(1, now);
    return account.waitMs(now);
  }
}
