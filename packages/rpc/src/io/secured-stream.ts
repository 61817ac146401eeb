import type { Socket } from 'node:net';
import { type ByteReceiver, type ByteStream, deliverBytes, type Identity } from '@moldau/core';
import { readBuffered } from './buffered-bytes.ts';
import { socketAddress } from './socket-address.ts';

const HIGH_WATER_BYTES = 1024 * 1024;
/** When a connection is closing, a peer that reads nothing for this long loses its pending responses. */
const UNREAD_MS = 10_000;

/** An incoming or outgoing connection after its TLS handshake or authentication. It does not support sendfile. */
export class SecuredStream implements ByteStream {
  readonly localAddress: string;
  readonly remoteAddress: string;
  readonly identity: Identity | undefined;
  readonly isEncrypted = true;
  readonly takesRegions: boolean = false;
  readonly #socket: Socket;
  #owesDrained = false;
  #isReading = false;
  #isPaused = false;

  constructor(socket: Socket, identity?: Identity) {
    this.#socket = socket;
    this.identity = identity;
    this.localAddress = socketAddress(socket.localAddress, socket.localPort) ?? '';
    this.remoteAddress = socketAddress(socket.remoteAddress, socket.remotePort) ?? '';
  }

  receive(receiver: ByteReceiver): void {
    const socket = this.#socket;
    socket.on('drain', () => {
      if (!this.#owesDrained) return;
      this.#owesDrained = false;
      receiver.drained();
    });
    if (socket.closed) setImmediate(() => receiver.closed());
    else socket.once('close', () => receiver.closed());
    socket.pause();
    // Deferred, because TLS may be in the middle of emitting decrypted data.
    setImmediate(() => {
      if (socket.destroyed) return;
      const buffered = readBuffered(socket);
      this.readInto(socket, receiver);
      this.#isReading = true;
      if (this.#isPaused) socket.pause();
      else socket.resume();
      if (buffered !== null) deliverBytes(buffered, receiver);
    });
  }

  write(buffers: readonly Uint8Array[]): boolean {
    const socket = this.#socket;
    if (!socket.writable) return false;
    socket.cork(); // Fills TLS records, and uses one system call for all buffers.
    // An empty write would make TLS emit received data synchronously, within this call.
    for (const buffer of buffers) if (buffer.length > 0) socket.write(buffer);
    socket.uncork();
    const isFull = socket.writableLength >= HIGH_WATER_BYTES && socket.writableNeedDrain;
    this.#owesDrained ||= isFull;
    return !isFull;
  }

  pause(): void {
    this.#isPaused = true;
    this.#socket.pause();
  }

  resume(): void {
    this.#isPaused = false;
    if (this.#isReading) this.#socket.resume();
  }

  end(): void {
    this.giveUpOnIdlePeer();
    this.#socket.destroySoon();
  }

  protected readInto(socket: Socket, receiver: ByteReceiver): void {
    socket.on('data', (bytes: Buffer) => deliverBytes(bytes, receiver));
  }

  protected giveUpOnIdlePeer(): void {
    this.#socket.setTimeout(UNREAD_MS, () => this.#socket.destroy());
  }

  destroy(): void {
    this.#socket.destroy();
  }
}
