import type { Configuration } from '@moldau/core';
import { type ClusterImage, nodeSetting } from '@moldau/metadata';

/** Settings that were changed while the node runs. */
type Changeable = { readonly configs: Pick<ClusterImage['configs'], 'of'> };
type Limit = 'max.connections' | 'max.connections.per.ip' | 'max.connections.per.ip.overrides';

/** Counts clients, whichever protocol they speak, against what a broker takes at most. */
export class ConnectionLimits {
  readonly #configuration: Configuration;
  readonly #image: Changeable;
  readonly #perAddress = new Map<string, number>();
  readonly #descriptors: number;
  #all = 0;

  /** `descriptors`: how many file descriptors clients may have. */
  constructor(configuration: Configuration, image: Changeable, descriptors = Number.POSITIVE_INFINITY) {
    this.#descriptors = descriptors;
    this.#configuration = configuration;
    this.#image = image;
  }

  /** Counts a connection from `address` until `left`; or says which setting forbids it. */
  admit(address: string): Limit | 'ulimit -n' | undefined {
    const here = this.#perAddress.get(address) ?? 0;
    if (this.#all >= this.#setting('max.connections')) return 'max.connections';
    if (this.#all >= this.#descriptors) return 'ulimit -n';
    const overrides = this.#setting('max.connections.per.ip.overrides');
    const own = overrides.find((override) => override.startsWith(`${address}:`));
    const most = own?.slice(own.lastIndexOf(':') + 1) ?? this.#setting('max.connections.per.ip');
    if (here >= Number(most)) return own === undefined ? 'max.connections.per.ip' : 'max.connections.per.ip.overrides';
    this.#all++;
    this.#perAddress.set(address, here + 1);
    return undefined;
  }

  left(address: string): void {
    const here = this.#perAddress.get(address)! - 1;
    this.#all--;
    if (here === 0) this.#perAddress.delete(address);
    else this.#perAddress.set(address, here);
  }

  #setting<Name extends Limit>(name: Name): Configuration[Name] {
    return nodeSetting(this.#image.configs, this.#configuration, name);
  }
}
