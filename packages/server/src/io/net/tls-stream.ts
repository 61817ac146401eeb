import type { Socket } from 'node:net';
import type { ByteReceiver, Part } from '@moldau/core';
import { SecuredStream } from '@moldau/rpc/grpc';
import { type Outlet, RegionSender } from '../../region-sender.ts';
import { directReads, readTlsInto } from '../native/direct-reads.ts';
import { identityOf } from './socket-identity.ts';
import { type PortResources, regionTraffic, SocketOutlet } from './socket-outlet.ts';

/**
 * The node's side of a TLS connection. A large response is copied and encrypted in pieces, so the client decrypts one
 * piece while the node encrypts the next, and no response is in memory twice.
 */
export class TlsStream extends SecuredStream {
  override readonly takesRegions = true;
  readonly #plain: SocketOutlet;
  readonly #sender: RegionSender;
  #receiver: ByteReceiver | undefined;

  constructor(socket: Socket, resources: PortResources = {}) {
    super(socket, identityOf(socket));
    const plain = new SocketOutlet(socket, resources);
    this.#plain = plain;
    const outlet: Outlet = {
      isIdle: true, // Nothing bypasses `write`, and the socket gets only copies.
      encrypts: true,
      write: (buffers) => super.write(buffers),
      writeThen: (bytes, written) => plain.writeThen(bytes, written),
      sendPages: () => undefined,
      yieldThen: setImmediate,
      logEviction: (reason) => plain.logEviction(reason),
      break: () => plain.break(),
    };
    this.#sender = new RegionSender(outlet, regionTraffic, () => this.#receiver?.drained(), resources.memory);
  }

  override receive(receiver: ByteReceiver): void {
    this.#receiver = receiver;
    super.receive({
      get room() {
        return receiver.room;
      },
      arrived: (bytes) => receiver.arrived(bytes),
      drained: () => this.#sender.drained(),
      closed: () => {
        this.#sender.close();
        receiver.closed();
      },
    });
  }

  protected override readInto(socket: Socket, receiver: ByteReceiver): void {
    if (directReads.tls) readTlsInto(socket, receiver);
    else super.readInto(socket, receiver);
  }

  override write(parts: readonly Part[]): boolean {
    return this.#sender.write(parts);
  }

  whenSent(sent: () => void): void {
    this.#sender.whenWritten(sent);
  }

  limitReceiveWindow(bytes: number | undefined): void {
    this.#plain.limitReceiveWindow(bytes);
  }

  override end(): void {
    this.giveUpOnIdlePeer();
    this.#sender.end(() => super.end());
  }
}
