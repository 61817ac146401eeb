import { connect, type OnReadOpts, type Socket } from 'node:net';
import { type ByteReceiver, type ByteStream, splitAddress } from '@moldau/core';
import { hostResolver } from '@moldau/core/host-resolver';
import { CREDIT_BYTES } from '../stream-limits.ts';
import { socketAddress } from './socket-address.ts';

/** Keeps firewalls from dropping an idle connection. */
const KEEP_ALIVE_MS = 10_000;

/**
 * An outgoing plaintext connection. It connects when `receive` is called, and reads directly into the receiver's
 * buffer.
 */
export class DialedStream implements ByteStream {
  readonly remoteAddress: string;
  readonly takesRegions = false;
  readonly #open: Set<ByteStream>;
  #socket!: Socket;

  /** The stream adds itself to the set `open` when `receive` is called, and removes itself when it closes. */
  constructor(address: string, open: Set<ByteStream>) {
    this.remoteAddress = address;
    this.#open = open;
  }

  get localAddress(): string {
    return socketAddress(this.#socket.localAddress, this.#socket.localPort) ?? '';
  }

  receive(receiver: ByteReceiver): void {
    this.#socket = dial(this.remoteAddress, {
      buffer: () => receiver.room,
      callback: (bytes: number) => {
        receiver.arrived(bytes);
        return true;
      },
    });
    this.#open.add(this);
    this.#socket.on('drain', () => receiver.drained());
    this.#socket.once('close', () => {
      this.#open.delete(this);
      receiver.closed();
    });
  }

  write(buffers: readonly Uint8Array[]): boolean {
    this.#socket.cork(); // one writev for all of them
    let more = true;
    for (const buffer of buffers) more = this.#socket.write(buffer);
    this.#socket.uncork();
    return more;
  }

  pause(): void {
    this.#socket.pause();
  }

  resume(): void {
    this.#socket.resume();
  }

  end(): void {
    this.#socket.destroySoon();
  }

  destroy(): void {
    this.#socket.destroy();
  }
}

/** Connects to the IP addresses that the last gRPC connection to this host used. A failure is reported as a close. */
export function dial(address: string, onread?: OnReadOpts): Socket {
  const options = {
    ...splitAddress(address),
    lookup: hostResolver.lastResult,
    autoSelectFamily: true, // Like gRPC, try every address of a name.
    noDelay: true,
    keepAlive: true,
    keepAliveInitialDelay: KEEP_ALIVE_MS,
    highWaterMark: CREDIT_BYTES,
    ...(onread && { onread }),
  };
  return connect(options).on('error', () => {});
}
