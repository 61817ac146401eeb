import type { Configuration } from '@moldau/core';
import { type ClusterImage, nodeSetting } from '@moldau/metadata';

/** The part of the metadata image that holds dynamic broker settings. */
type DynamicSettings = { readonly configs: Pick<ClusterImage['configs'], 'of'> };
type Limit = 'max.connections' | 'max.connections.per.ip' | 'max.connections.per.ip.overrides';

/** Enforces a broker's limits on client connections, for all protocols together. */
export class ConnectionLimits {
  readonly #configuration: Configuration;
  readonly #image: DynamicSettings;
  readonly #perAddress = new Map<string, number>();
  readonly #descriptors: number;
  #total = 0;

  /** `descriptors` is the number of file descriptors that client connections may use. */
  constructor(configuration: Configuration, image: DynamicSettings, descriptors = Number.POSITIVE_INFINITY) {
    this.#descriptors = descriptors;
    this.#configuration = configuration;
    this.#image = image;
  }

  /** Counts a connection from `address` until `release` is called, or returns the limit that rejects it. */
  admit(address: string): Limit | 'ulimit -n' | undefined {
    const count = this.#perAddress.get(address) ?? 0;
    if (this.#total >= this.#setting('max.connections')) return 'max.connections';
    if (this.#total >= this.#descriptors) return 'ulimit -n';
    const overrides = this.#setting('max.connections.per.ip.overrides');
    const own = overrides.find((override) => override.startsWith(`${address}:`));
    const limit = own?.slice(own.lastIndexOf(':') + 1) ?? this.#setting('max.connections.per.ip');
    if (count >= Number(limit))
      return own === undefined ? 'max.connections.per.ip' : 'max.connections.per.ip.overrides';
    this.#total++;
    this.#perAddress.set(address, count + 1);
    return undefined;
  }

  release(address: string): void {
    const count = this.#perAddress.get(address)! - 1;
    this.#total--;
    if (count === 0) this.#perAddress.delete(address);
    else this.#perAddress.set(address, count);
  }

  #setting<Name extends Limit>(name: Name): Configuration[Name] {
    return nodeSetting(this.#image.configs, this.#configuration, name);
  }
}
