import {
  type ByteReceiver,
  type ByteStream,
  deliverBytes,
  type MemoryBudget,
  type MessageStream,
  type Part,
} from '@moldau/core';
import { RegionSender, RegionTraffic } from '@moldau/server';
import { SimulatedOutlet } from './simulated-outlet.ts';
import { SimulatedStream } from './simulated-stream.ts';

/** Most Produce requests of a run are longer, so the broker needs several reads for them. */
const READ_BYTES_MAX = 1024;

/** Streams with this method name act as plain TCP connections for Kafka clients. */
export const KAFKA_METHOD = 'kafka';

/** Returns the method name for a Kafka connection that is authenticated as `user`. */
export function kafkaMethodFor(user: string): string {
  return `${KAFKA_METHOD} as ${user}`;
}

/** The broker's end of a plain connection. The messages of its stream are arbitrary chunks of bytes. */
export class SimulatedSocket implements ByteStream {
  readonly localAddress: string;
  readonly remoteAddress: string;
  readonly identity: ByteStream['identity'];
  readonly takesRegions = true;
  readonly #stream: MessageStream;
  readonly #outlet: SimulatedOutlet;
  readonly #sender: RegionSender;
  #receiver: ByteReceiver | undefined;

  constructor(
    stream: MessageStream,
    addresses: Pick<ByteStream, 'localAddress' | 'remoteAddress' | 'identity'>,
    traffic = new RegionTraffic(),
    memory?: MemoryBudget,
  ) {
    this.#stream = stream;
    if (stream instanceof SimulatedStream) stream.readBytesMax = READ_BYTES_MAX;
    // Like the kernel, the wire copies what it is given, so that the broker may reuse that memory.
    const wire = { send: (bytes: Uint8Array) => stream.send(Buffer.from(bytes)), cancel: stream.cancel.bind(stream) };
    this.#outlet = new SimulatedOutlet(wire);
    this.#sender = new RegionSender(this.#outlet, traffic, () => this.#receiver?.drained(), memory);
    this.localAddress = addresses.localAddress;
    this.remoteAddress = addresses.remoteAddress;
    this.identity = addresses.identity;
  }

  receive(receiver: ByteReceiver): void {
    this.#receiver = receiver;
    this.#stream.receive({
      message(bytes, hold) {
        deliverBytes(bytes, receiver);
        hold?.release();
      },
      drained: () => this.#outlet.drained() && this.#sender.drained(),
      closed: () => {
        this.#sender.close();
        receiver.closed();
      },
    });
  }

  write(parts: readonly Part[]): boolean {
    return this.#sender.write(parts);
  }

  whenSent(sent: () => void): void {
    this.#sender.whenWritten(sent);
  }

  pause(): void {
    this.#stream.pause();
  }

  resume(): void {
    this.#stream.resume();
  }

  end(): void {
    this.#sender.end(() => this.#stream.end());
  }

  destroy(): void {
    this.#stream.cancel();
  }
}
