import type { LookupAddress } from 'node:dns';
import { type ChannelOptions, experimental, status } from '@grpc/grpc-js';
import { splitAddress } from '@moldau/core/host-resolver';

const SCHEME = 'moldau';
const OPTION = 'moldau.resolve';

type Resolve = () => Promise<readonly LookupAddress[]>;

/** The target and the option with which a channel gets its IP addresses from `resolve`, instead of a lookup of its own. */
export function resolvedBy(address: string, resolve: Resolve): { target: string; options: ChannelOptions } {
  return { target: `${SCHEME}:${address}`, options: { [OPTION]: resolve } };
}

/** Resolves once. A channel that loses its connection is replaced, and its successor resolves again. */
class ChannelResolver implements experimental.Resolver {
  readonly #address: string;
  readonly #listener: experimental.ResolverListener;
  readonly #resolve: Resolve;
  #result: ReturnType<Resolve> | undefined;

  constructor({ path }: experimental.GrpcUri, listener: experimental.ResolverListener, options: ChannelOptions) {
    this.#address = path;
    this.#listener = listener;
    this.#resolve = options[OPTION];
  }

  static getDefaultAuthority({ path }: experimental.GrpcUri): string {
    return path;
  }

  updateResolution(): void {
    if (this.#result !== undefined) return;
    const { host, port } = splitAddress(this.#address);
    const result = this.#resolve();
    this.#result = result;
    const report = (endpoints: Parameters<experimental.ResolverListener>[0]) => {
      if (this.#result === result) this.#listener(endpoints, {}, null, '');
    };
    result.then(
      (found) =>
        report(experimental.statusOrFromValue(found.map(({ address }) => ({ addresses: [{ host: address, port }] })))),
      ({ code, message }: NodeJS.ErrnoException) => {
        const details = `the DNS lookup of ${host} failed with ${code ?? message}`;
        report(experimental.statusOrFromError({ code: status.UNAVAILABLE, details }));
      },
    );
  }

  destroy(): void {
    this.#result = undefined;
  }
}

experimental.registerResolver(SCHEME, ChannelResolver);
