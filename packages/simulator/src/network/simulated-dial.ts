import {
  type ByteReceiver,
  type Dial,
  type DialFailure,
  deliverBytes,
  type MessageStream,
  type OutgoingStream,
  type Transport,
} from '@moldau/core';
import { KAFKA_METHOD } from './simulated-socket.ts';

/** The `dial` port on the simulated network, which has no TLS. */
export function simulatedDial(transport: Transport): Dial {
  return (address) => new SimulatedOutgoingStream(transport, address);
}

class SimulatedOutgoingStream implements OutgoingStream {
  readonly localAddress = '';
  readonly remoteAddress: string;
  readonly takesRegions = false;
  failure: DialFailure | undefined;
  readonly #stream: MessageStream;

  constructor(transport: Transport, address: string) {
    this.remoteAddress = address;
    this.#stream = transport.open(address, KAFKA_METHOD, 'data');
  }

  receive(receiver: ByteReceiver): void {
    this.#stream.receive({
      message(bytes, hold) {
        deliverBytes(bytes, receiver);
        hold?.release();
      },
      drained: () => receiver.drained(),
      closed: (end) => {
        if (end.kind === 'unreachable') this.failure = { kind: 'unreachable', message: end.message };
        receiver.closed();
      },
    });
  }

  write(buffers: readonly Uint8Array[]): boolean {
    return this.#stream.send(Buffer.concat(buffers));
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
