import type { Socket } from 'node:net';
import type { ByteReceiver, ByteStream } from '@moldau/core';
import type { Secure } from './channel-credentials.ts';
import { dial } from './dialed-stream.ts';
import { SecuredStream } from './secured-stream.ts';

/** An outgoing connection with TLS or node authentication. Writes are held until it is secured. */
export class DialedSecuredStream implements ByteStream {
  readonly remoteAddress: string;
  readonly takesRegions = false;
  readonly #secure: Secure;
  readonly #open: Set<ByteStream>;
  #socket!: Socket;
  #stream: SecuredStream | undefined;
  #waiting: ((stream: SecuredStream) => void)[] | undefined = [];

  /** The stream adds itself to the set `open` when `receive` is called, and removes itself when it closes. */
  constructor(address: string, secure: Secure, open: Set<ByteStream>) {
    this.remoteAddress = address;
    this.#secure = secure;
    this.#open = open;
  }

  get localAddress(): string {
    return this.#stream?.localAddress ?? '';
  }

  receive(receiver: ByteReceiver): void {
    const dialed = dial(this.remoteAddress);
    this.#socket = dialed;
    this.#open.add(this);
    const secured = new Promise<Socket>((resolve, reject) => {
      dialed.once('connect', () => resolve(this.#secure(dialed, this.remoteAddress)));
      dialed.once('close', reject);
    });
    const failed = () => {
      dialed.destroy();
      this.#open.delete(this);
      receiver.closed();
    };
    secured.then((socket) => {
      if (this.#waiting === undefined) socket.destroy();
      if (socket.destroyed) return failed();
      this.#socket = socket;
      socket.once('close', () => this.#open.delete(this));
      this.#stream = new SecuredStream(socket);
      this.#stream.receive(receiver);
      for (const step of this.#waiting?.splice(0) ?? []) step(this.#stream);
    }, failed);
  }

  /** Until the connection is secured, callers write only one short handshake message, so the queue needs no limit. */
  write(buffers: readonly Uint8Array[]): boolean {
    if (this.#stream !== undefined) return this.#stream.write(buffers);
    this.#waiting?.push((stream) => stream.write(buffers));
    return true;
  }

  pause(): void {
    this.#whenSecured((stream) => stream.pause());
  }

  resume(): void {
    this.#whenSecured((stream) => stream.resume());
  }

  end(): void {
    this.#whenSecured((stream) => stream.end());
  }

  destroy(): void {
    this.#waiting = undefined;
    this.#socket.destroy();
  }

  #whenSecured(step: (stream: SecuredStream) => void): void {
    if (this.#stream === undefined) this.#waiting?.push(step);
    else step(this.#stream);
  }
}
