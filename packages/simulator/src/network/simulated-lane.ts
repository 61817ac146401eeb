import { type MemoryBudget, type MessageStream, type Part, type StreamHandler, totalLength } from '@moldau/core';
import { RegionSender, type RegionTraffic } from '@moldau/server';
import { SimulatedOutlet } from './simulated-outlet.ts';

/**
 * The node's end of a simulated lane: a message stream that can send regions, which are ranges of a segment file. A
 * message is passed to the network once all its bytes have been gathered.
 */
export class SimulatedLane implements MessageStream {
  readonly takesRegions = true;
  readonly #stream: MessageStream;
  readonly #outlet: SimulatedOutlet;
  readonly #sender: RegionSender;
  /** The lengths of the unsent messages, and the bytes gathered for them so far. */
  readonly #lengths: number[] = [];
  #bytes = Buffer.alloc(0);
  #handler: StreamHandler | undefined;

  constructor(stream: MessageStream, traffic: RegionTraffic, memory?: MemoryBudget) {
    this.#stream = stream;
    // The reason is dropped, because a real client does not learn why its lane broke either.
    this.#outlet = new SimulatedOutlet({ send: (bytes) => this.#gather(bytes), cancel: () => stream.cancel() });
    this.#sender = new RegionSender(this.#outlet, traffic, () => this.#handler?.drained?.(), memory);
  }

  receive(handler: StreamHandler): void {
    this.#handler = handler;
    this.#stream.receive({
      ...handler,
      drained: () => this.#outlet.drained() && this.#sender.drained(),
      closed: (end) => {
        this.#sender.close();
        handler.closed(end);
      },
    });
  }

  send(bytes: Uint8Array): boolean {
    return this.sendParts([bytes]);
  }

  sendParts(parts: readonly Part[]): boolean {
    this.#lengths.push(totalLength(parts));
    return this.#sender.write(parts.length === 0 ? [Buffer.alloc(0)] : parts);
  }

  whenSent(sent: () => void): void {
    this.#sender.whenWritten(sent);
  }

  end(): void {
    this.#sender.end(() => this.#stream.end());
  }

  cancel(reason?: string): void {
    this.#stream.cancel(reason);
  }

  pause(): void {
    this.#stream.pause();
  }

  resume(): void {
    this.#stream.resume();
  }

  #gather(bytes: Uint8Array): boolean {
    this.#bytes = Buffer.concat([this.#bytes, bytes]);
    let hasRoom = true;
    while (this.#lengths.length > 0 && this.#bytes.length >= this.#lengths[0]!) {
      const length = this.#lengths.shift()!;
      if (!this.#stream.send(this.#bytes.subarray(0, length))) hasRoom = false;
      this.#bytes = this.#bytes.subarray(length);
    }
    return hasRoom;
  }
}
