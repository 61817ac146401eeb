import { type Uuid, unpooledCopy } from '@moldau/core';

/**
 * The response to an admin request that changed the cluster, in Kafka's encoding at `responseVersion`. For the restore
 * of a tiered topic it is the topic's remote id.
 */
export interface CompletedRequest {
  readonly responseVersion: number;
  readonly response: Buffer;
}

/** How many responses are kept. A retry follows within seconds, so only the most recent ones are needed. */
const REQUESTS_MAX = 1_000;

/** The most recent admin requests that changed the cluster, so that a retry is not executed twice. */
export class CompletedRequests {
  readonly #byId = new Map<Uuid, CompletedRequest>();

  get(id: Uuid): CompletedRequest | undefined {
    return this.#byId.get(id);
  }

  /** Oldest first. */
  entries(): Iterable<readonly [Uuid, CompletedRequest]> {
    return this.#byId;
  }

  add(id: Uuid, { responseVersion, response }: CompletedRequest): void {
    // Copy, because a record's bytes are a view of its whole batch.
    this.#byId.set(id, { responseVersion, response: unpooledCopy(response) });
    if (this.#byId.size > REQUESTS_MAX) this.#byId.delete(this.#byId.keys().next().value!);
  }

  copy(): CompletedRequests {
    const copy = new CompletedRequests();
    for (const [id, completed] of this.#byId) copy.#byId.set(id, completed);
    return copy;
  }
}
