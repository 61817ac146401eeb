import type { LookupAddress } from 'node:dns';
import { type ChannelOptions, experimental, status } from '@grpc/grpc-js';
import { splitAddress } from '@moldau/core';

const SCHEME = 'moldau';
const RESOLVE_OPTION = 'moldau.resolve';
const SIGNAL_OPTION = 'moldau.signal';

type Resolve = () => Promise<readonly LookupAddress[]>;

/**
 * The target and the options with which a channel gets its IP addresses from `resolve`, instead of a lookup of its own.
 * `signal` destroys every socket that the channel has dialed: grpc-js passes each address object to `net.connect` as it is.
 */
export function resolvedBy(
  address: string,
  resolve: Resolve,
  signal: AbortSignal,
): { target: string; options: ChannelOptions } {
  return { target: `${SCHEME}:${address}`, options: { [RESOLVE_OPTION]: resolve, [SIGNAL_OPTION]: signal } };
}

/** Resolves once. A channel that loses its connection is replaced, and its successor resolves again. */
class ChannelResolver implements experimental.Resolver {
  readonly #address: string;
  readonly #listener: experimental.ResolverListener;
  readonly #resolve: Resolve;
  readonly #signal: AbortSignal;
  #result: ReturnType<Resolve> | undefined;

  constructor({ path }: experimental.GrpcUri, listener: experimental.ResolverListener, options: ChannelOptions) {
    this.#address = path;
    this.#listener = listener;
    this.#resolve = options[RESOLVE_OPTION];
    this.#signal = options[SIGNAL_OPTION];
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
    const endpointOf = ({ address }: LookupAddress) => ({ addresses: [{ host: address, port, signal: this.#signal }] });
    result.then(
      (found) => report(experimental.statusOrFromValue(found.map(endpointOf))),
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
