import type { Clock, NodeId, Timers, Transport } from '@moldau/core';
import type { RaftRequest, RaftResponse, RaftTransport } from '@moldau/raft';
import { call } from '@moldau/rpc';
import type { FetchFields } from './node-announcement.ts';
import type { QuorumChannelCounts } from './quorum-channel-counts.ts';
import { quorumMethod, requestToWire, responseFromWire } from './quorum-methods.ts';

export interface QuorumTransportOptions {
  readonly transport: Transport;
  readonly clock: Clock;
  readonly timers: Timers;
  /** Returns the configured address of a static voter. Raft supplies all other addresses. */
  readonly addressOf: (id: NodeId) => string | undefined;
  readonly counts: QuorumChannelCounts;
  readonly fetchFields: FetchFields;
}

/** The request timeout, in addition to the time that a fetch may wait at the leader. */
const RESPONSE_TIMEOUT_MS = 2000;

/** Sends Raft requests over the gRPC connections to other nodes. */
export class QuorumTransport implements RaftTransport {
  readonly #options: QuorumTransportOptions;
  readonly #listeners: ((nodeId: NodeId) => void)[] = [];

  constructor(options: QuorumTransportOptions) {
    this.#options = options;
  }

  onBroken(listener: (nodeId: NodeId) => void): void {
    this.#listeners.push(listener);
  }

  send(
    nodeId: NodeId,
    request: RaftRequest,
    done: (response: RaftResponse | undefined) => void,
    knownAddress?: string,
  ): void {
    const { transport, clock, timers, addressOf, fetchFields } = this.#options;
    const address = knownAddress ?? addressOf(nodeId);
    if (address === undefined) {
      timers.at(clock.now(), () => done(undefined));
      return;
    }
    const timeoutMs = RESPONSE_TIMEOUT_MS + (request.type === 'fetch' ? request.maxWaitMs : 0);
    const deadline = clock.now() + timeoutMs;
    const method = this.#options.counts.counting(quorumMethod(request.type));
    call(
      transport,
      address,
      method,
      requestToWire(request, fetchFields),
      { timeoutMs, clock, timers },
      (error, response) => {
        // A call that fails before its deadline has lost its connection, so the peer may be dead.
        const broken = (error?.kind === 'unreachable' || error?.kind === 'unavailable') && clock.now() < deadline;
        done(error === undefined ? responseFromWire(request, response as object) : undefined);
        if (broken) for (const listener of this.#listeners) listener(nodeId);
      },
    );
  }
}
