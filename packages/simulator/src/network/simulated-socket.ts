import type { ByteReceiver, ByteStream, MessageStream } from '@moldau/core';

/** Streams of this name are plain connections, for clients that speak Kafka's protocol. */
export const KAFKA_DOOR = 'kafka';

/** A broker's end of a plain connection: the messages of its stream are pieces of bytes, and mean nothing. */
export class SimulatedSocket implements ByteStream {
  readonly localAddress: string;
  readonly remoteAddress: string;
  readonly takesRegions = false;
  readonly #stream: MessageStream;

  constructor(stream: MessageStream, addresses: Pick<ByteStream, 'localAddress' | 'remoteAddress'>) {
    this.#stream = stream;
    this.localAddress = addresses.localAddress;
    this.remoteAddress = addresses.remoteAddress;
  }

  receive(receiver: ByteReceiver): void {
    this.#stream.receive({
      message(bytes, hold) {
        for (let at = 0; at < bytes.length; ) {
          const copied = bytes.copy(receiver.room, 0, at);
          at += copied;
          receiver.arrived(copied);
        }
        hold?.release();
      },
      drained: () => receiver.drained(),
      closed: () => receiver.closed(),
    });
  }

  write(buffers: readonly Uint8Array[]): boolean {
    return buffers.map((bytes) => this.#stream.send(bytes)).every((hasRoom) => hasRoom);
  }

  pause(): void {
    this.#stream.pause();
  }

  resume(): void {
    this.#stream.resume();
  }

  end(): void {
    this.#stream.end();
  }

  destroy(): void {
    this.#stream.cancel();
  }
}
