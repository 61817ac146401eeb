import { type ByteReceiver, type ByteStream, deliverBytes, type MessageStream, type Part } from '@moldau/core';
import { RegionSender, RegionTraffic } from '@moldau/server';
import { SimulatedOutlet } from './simulated-outlet.ts';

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
  readonly #sender: RegionSender;
  #receiver: ByteReceiver | undefined;

  constructor(
    stream: MessageStream,
    addresses: Pick<ByteStream, 'localAddress' | 'remoteAddress' | 'identity'>,
    traffic = new RegionTraffic(),
  ) {
    this.#stream = stream;
    // Like the kernel, the wire copies what it is given, so that the broker may reuse that memory.
    const wire = { send: (bytes: Uint8Array) => stream.send(Buffer.from(bytes)), cancel: stream.cancel.bind(stream) };
    this.#sender = new RegionSender(new SimulatedOutlet(wire), traffic, () => this.#receiver?.drained());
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
      drained: () => this.#sender.drained(),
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
