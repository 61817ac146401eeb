import { type ByteStream, type FileRegion, type Hold, type Part, releaseAll } from '@moldau/core';
import type { Api, RequestHeader } from '@moldau/kafka-protocol';

/** A position in the response order, reserved when a request arrives and filled when its response is ready. */
export interface ResponseSlot {
  readonly api: Api;
  readonly header: RequestHeader;
  response: readonly Part[] | undefined;
  /** The segment file ranges that the response sends. Their files stay open until it is written or abandoned. */
  regions: readonly FileRegion[];
  /** The holds on the pooled memory that the response sends. They are released once it has been sent. */
  holds: readonly Hold[] | undefined;
  /** What the response has been charged to the memory budget. */
  chargedBytes: number;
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

  /** The charged bytes of the responses that have not been written to the stream yet. */
  get unwrittenBytes(): number {
    return this.#slots.reduce((sum, { chargedBytes }) => sum + chargedBytes, 0);
  }

  reserve(api: Api, header: RequestHeader): ResponseSlot {
    const slot: ResponseSlot = {
      api,
      header,
      response: undefined,
      regions: NONE,
      holds: undefined,
      chargedBytes: 0,
      done: false,
      work: undefined,
    };
    this.#slots.push(slot);
    return slot;
  }

  /** Keeps open the segment files that a response refers to, while it waits for earlier responses. */
  hold(slot: ResponseSlot, regions: readonly FileRegion[]): void {
    for (const region of regions) region.hold();
    slot.regions = regions;
  }

  /** Fills a slot and writes all responses that are now ready, in order. Returns false under backpressure. */
  fill(
    slot: ResponseSlot,
    response: readonly Part[] | undefined,
    stream: Pick<ByteStream, 'write' | 'whenSent'>,
  ): boolean {
    slot.response = response;
    slot.done = true;
    const slots = this.#slots;
    if (!slots[0]!.done) return true;
    if (slots.length === 1 || !slots[1]!.done) {
      const first = slots.shift()!;
      const isWritable = first.response === undefined || stream.write(first.response);
      release(first, stream);
      return isWritable;
    }
    const waiting = slots.findIndex(({ done }) => !done);
    const ready = slots.splice(0, waiting < 0 ? slots.length : waiting);
    const parts = ready.flatMap((each) => each.response ?? NONE);
    const isWritable = parts.length === 0 || stream.write(parts);
    for (const each of ready) release(each, stream);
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

/** Releases what a written response refers to. The stream has its own holds on regions, but none on memory. */
function release({ regions, holds }: ResponseSlot, stream: Pick<ByteStream, 'whenSent'>): void {
  for (const region of regions) region.release();
  if (holds !== undefined) stream.whenSent?.(() => releaseAll(holds));
}
