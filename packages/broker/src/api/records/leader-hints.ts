import { Errors, NO_LEADER, type NodeId } from '@moldau/core';
import type { RequestContext } from '../../requests/api-handler.ts';
import { type AdvertisedEndpoint, advertisedEndpoint } from '../advertised-endpoint.ts';
import type { ApiBroker } from '../api-broker.ts';
import { type RequestedTopic, resolveTopicId } from '../requested-topic.ts';

interface Hint {
  readonly currentLeader?: { readonly leaderId: NodeId; readonly leaderEpoch: number };
}

type Endpoint = AdvertisedEndpoint & { readonly nodeId: NodeId; readonly rack: string | null };

const NO_HINT: Hint = {};

/** Adds the current leader and its address to error responses, which saves the client a Metadata request (KIP-951). */
export class LeaderHints {
  readonly #broker: ApiBroker;
  readonly #context: RequestContext;
  readonly #isSupported: boolean;
  #endpoints: Map<NodeId, Endpoint> | undefined;

  /** `since` is the first API version whose response has these fields. */
  constructor(broker: ApiBroker, context: RequestContext, since: number) {
    this.#broker = broker;
    this.#context = context;
    this.#isSupported = context.apiVersion >= since;
  }

  /** Returns the fields to add to a partition's response. */
  hintFor(error: number, topic: RequestedTopic, partition: number): Hint {
    if (error !== Errors.NOT_LEADER_OR_FOLLOWER && error !== Errors.FENCED_LEADER_EPOCH) return NO_HINT;
    const { image } = this.#broker;
    const registration = this.#isSupported ? image.partition(resolveTopicId(image, topic), partition) : undefined;
    if (registration === undefined || registration.leader === NO_LEADER) return NO_HINT;
    const { leader, leaderEpoch } = registration;
    // The metadata names this broker as leader, yet it responds NOT_LEADER_OR_FOLLOWER. A hint would only send the
    // client back here.
    if (leader === this.#broker.nodeId && error === Errors.NOT_LEADER_OR_FOLLOWER) return NO_HINT;
    const node = image.brokers.get(leader);
    const endpoint = node && advertisedEndpoint(node, this.#context.requester, this.#broker);
    this.#endpoints ??= new Map();
    if (endpoint !== undefined) this.#endpoints.set(leader, { nodeId: leader, ...endpoint, rack: node?.rack ?? null });
    return { currentLeader: { leaderId: leader, leaderEpoch } };
  }

  /** The response's `nodeEndpoints`. Read it after all calls to `hintFor`. */
  get nodeEndpoints(): readonly Endpoint[] | undefined {
    return this.#endpoints && Array.from(this.#endpoints.values());
  }
}
