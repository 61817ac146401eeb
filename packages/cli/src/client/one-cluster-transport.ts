import type { MessageStream, StreamEnd, Traffic, Transport } from '@moldau/core';
import { methods } from '@moldau/rpc';
import { callPeer } from '@moldau/server';
import type { PeerAccess } from '@moldau/server/io';

const DISCOVER_MS = 15_000;

export const CONFLICT_HINT = 'the id of a cluster cannot change, so correct cluster.id or the addresses';

/** Opens streams only to nodes that have shown that they belong to the cluster with the given id. */
export class OneClusterTransport implements Transport {
  readonly #access: PeerAccess;
  readonly #clusterId: string;
  readonly #members = new Set<string>();

  constructor(access: PeerAccess, clusterId: string) {
    this.#access = access;
    this.#clusterId = clusterId;
  }

  /** A stream to any other node only checks that node, and fails. The caller's retry then finds it checked. */
  open(address: string, method: string, traffic: Traffic): MessageStream {
    if (this.#members.has(address)) return this.#access.transport.open(address, method, traffic);
    return {
      receive: (handler) => void this.#endOfUnchecked(address).then((end) => handler.closed(end)),
      send: () => true,
      end() {},
      cancel() {},
      pause() {},
      resume() {},
    };
  }

  /** Queries the node for its cluster id. `conflict` says why it is the wrong one, and `error` why it is unknown. */
  async check(
    address: string,
    timeoutMs: number,
  ): Promise<{ readonly conflict?: string; readonly error?: StreamEnd | undefined }> {
    const { error, response } = await callPeer(
      this.#access,
      address,
      methods.Discovery.Discover,
      { hasNews: false },
      timeoutMs,
    );
    if (!response?.isMember) return { error };
    if (response.clusterId !== this.#clusterId)
      return {
        conflict: `the node at ${address} belongs to cluster ${response.clusterId}, but cluster.id is ${this.#clusterId}`,
      };
    this.#members.add(address);
    return {};
  }

  async #endOfUnchecked(address: string): Promise<StreamEnd> {
    const { conflict, error } = await this.check(address, DISCOVER_MS);
    if (conflict !== undefined) return { kind: 'failed', message: conflict, hint: CONFLICT_HINT };
    // The request itself was not sent, and only `unreachable` says so.
    if (error !== undefined) return error.kind === 'unavailable' ? { ...error, kind: 'unreachable' } : error;
    return {
      kind: 'unreachable',
      message: `the node at ${address} has not confirmed cluster.id=${this.#clusterId} yet`,
    };
  }
}
