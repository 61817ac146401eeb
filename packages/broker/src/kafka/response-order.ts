import type { ByteStream, FileRegion, Part } from '@moldau/core';
import type { Api, RequestHeader } from '@moldau/kafka-protocol';

/** A position in the response order, reserved when a request arrives and filled when its response is ready. */
export interface ResponseSlot {
  readonly api: Api;
  readonly header: RequestHeader;
  response: readonly Part[] | undefined;
  /** The segment file ranges that the response sends. Their files stay open until it is written or abandoned. */
  regions: readonly FileRegion[];
  done: boolean;
  work: { cancel(): void } | undefined;
}

const NONE: readonly FileRegion[] = [];

/**
 * Keeps the responses of one connection in request order, although the requests are handled concurrently. A request
 * without a response (acks=0) also fills its slot.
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

  /** Keeps open the segment files that a response refers to, while it waits for earlier responses. */
  hold(slot: ResponseSlot, regions: readonly FileRegion[]): void {
    for (const region of regions) region.hold();
    slot.regions = regions;
  }

  /** Fills a slot and writes all responses that are now ready, in order. Returns false under backpressure. */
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

  /** Cancels the pending requests and releases their regions after the connection has closed. */
  abandon(): void {
    for (const { done, work, regions } of this.#slots.splice(0)) {
      if (!done) work?.cancel();
      for (const region of regions) region.release();
    }
  }
}
