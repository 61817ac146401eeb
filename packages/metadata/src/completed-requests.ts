import type { Uuid } from '@moldau/core';

/** How an administrative request was answered that changed the cluster: in Kafka's encoding, in this version. */
export interface CompletedRequest {
  readonly responseVersion: number;
  readonly response: Buffer;
}

/** A request is asked again within seconds, when its answer got lost with a controller. */
const KEPT = 1_000;

/** The last administrative requests that changed the cluster, so that none of them is carried out twice. */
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
    this.#byId.set(id, { responseVersion, response: Buffer.from(response) }); // a record is a view on its whole batch
    if (this.#byId.size > KEPT) this.#byId.delete(this.#byId.keys().next().value!);
  }

  copy(): CompletedRequests {
    const copy = new CompletedRequests();
    for (const [id, answered] of this.#byId) copy.#byId.set(id, answered);
    return copy;
  }
}
