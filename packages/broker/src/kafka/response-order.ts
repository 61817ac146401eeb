import type { ByteStream, FileRegion, Part } from '@moldau/core';
import type { Api, RequestHeader } from '@moldau/kafka-protocol';

/** A place in the queue, taken when a request comes in and filled when its answer is known. */
export interface ResponseSlot {
  readonly api: Api;
  readonly header: RequestHeader;
  response: readonly Part[] | undefined;
  /** Held until the answer has left, or nobody reads it. */
  regions: readonly FileRegion[];
  done: boolean;
  work: { cancel(): void } | undefined;
}

const NONE: readonly FileRegion[] = [];

/**
 * Requests of one connection are worked on together and answered in the order they came.
 * A request that is not answered at all (acks=0) still fills its place.
 */
export class ResponseOrder {
  readonly #slots: ResponseSlot[] = [];

  get inFlight(): number {
    return this.#slots.length;
  }

  reserve(api: Api, header: RequestHeader): ResponseSlot {
    const slot: ResponseSlot = { api, header, response: undefined, regions: NONE, done: false, work: undefined };
    this.#slots.push(slot);
    return slot;
  }

  /** The answer of this place names these regions, and may have to wait. */
  hold(slot: ResponseSlot, regions: readonly FileRegion[]): void {
    for (const region of regions) region.hold();
    slot.regions = regions;
  }

  /** Fills a place, and writes what may leave now, in order. False: the stream is over its limit. */
  fill(slot: ResponseSlot, response: readonly Part[] | undefined, stream: Pick<ByteStream, 'write'>): boolean {
    slot.response = response;
    slot.done = true;
    const ready: ResponseSlot[] = [];
    while (this.#slots[0]?.done) ready.push(this.#slots.shift()!);
    const parts = ready.length === 1 ? (response ?? NONE) : ready.flatMap((each) => each.response ?? NONE);
    const isWritable = parts.length === 0 || stream.write(parts);
    for (const { regions } of ready) for (const region of regions) region.release();
    return isWritable;
  }

  /** Nobody reads answers any more. */
  abandon(): void {
    for (const { done, work, regions } of this.#slots.splice(0)) {
      if (!done) work?.cancel();
      for (const region of regions) region.release();
    }
  }
}
