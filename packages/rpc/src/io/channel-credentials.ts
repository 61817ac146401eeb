import type { Socket } from 'node:net';
import { CallCredentials, ChannelCredentials, credentials, type experimental } from '@grpc/grpc-js';

/**
 * Performs the TLS handshake and node authentication on a new connection to `host:port`. Returns the socket to use from
 * then on.
 */
export type Secure = (socket: Socket, address: string) => Promise<Socket>;

/**
 * Creates grpc-js credentials that leave the whole handshake, including certificate validation, to `secure`. With
 * `secure`, the channel dials no more once `isClosed` returns true.
 */
export function channelCredentials(
  address: string,
  secure: Secure | undefined,
  isClosed: () => boolean = () => false,
): ChannelCredentials {
  return secure === undefined ? credentials.createInsecure() : new SecuredChannelCredentials(address, secure, isClosed);
}

class SecuredChannelCredentials extends ChannelCredentials {
  readonly #address: string;
  readonly #secure: Secure;
  readonly #isClosed: () => boolean;

  constructor(address: string, secure: Secure, isClosed: () => boolean) {
    super();
    this.#address = address;
    this.#secure = secure;
    this.#isClosed = isClosed;
  }

  override _isSecure(): boolean {
    return true;
  }

  override _equals(other: ChannelCredentials): boolean {
    return other === this;
  }

  override _createSecureConnector(): experimental.SecureConnector {
    const handshaking = new Set<Socket>();
    let isDestroyed = false;
    return {
      connect: async (dialed) => {
        if (isDestroyed) throw new Error('cannot open a gRPC connection: the channel is closed');
        dialed.on('error', () => {}); // The close event reports the failure.
        handshaking.add(dialed);
        const socket = await this.#secure(dialed, this.#address).finally(() => handshaking.delete(dialed));
        return { socket, secure: 'encrypted' in socket };
      },
      // grpc-js calls this before it dials, also when the backoff of a closed channel ends. A rejection could make it
      // try again, so that attempt never continues.
      waitForReady: () => (isDestroyed || this.#isClosed() ? new Promise(() => {}) : Promise.resolve()),
      getCallCredentials: () => CallCredentials.createEmpty(),
      destroy() {
        isDestroyed = true;
        for (const socket of handshaking) socket.destroy();
      },
    };
  }
}
