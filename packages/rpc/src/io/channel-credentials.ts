import type { Socket } from 'node:net';
import { CallCredentials, ChannelCredentials, credentials, type experimental } from '@grpc/grpc-js';

/**
 * Performs the TLS handshake and node authentication on a new connection to `host:port`. Returns the socket to use from
 * then on.
 */
export type Secure = (socket: Socket, address: string) => Promise<Socket>;

/** Creates grpc-js credentials that leave the whole handshake, including certificate validation, to `secure`. */
export function channelCredentials(address: string, secure: Secure | undefined): ChannelCredentials {
  return secure === undefined ? credentials.createInsecure() : new SecuredChannelCredentials(address, secure);
}

class SecuredChannelCredentials extends ChannelCredentials {
  readonly #address: string;
  readonly #secure: Secure;

  constructor(address: string, secure: Secure) {
    super();
    this.#address = address;
    this.#secure = secure;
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
      waitForReady: () => Promise.resolve(),
      getCallCredentials: () => CallCredentials.createEmpty(),
      destroy() {
        isDestroyed = true;
        for (const socket of handshaking) socket.destroy();
      },
    };
  }
}
