import type { Socket } from 'node:net';
import { CallCredentials, ChannelCredentials, credentials, type experimental } from '@grpc/grpc-js';

/**
 * Does on a new connection to `host:port` what has to come before the first message: TLS, the login of a node. Answers the socket
 * to go on with.
 */
export type Secure = (socket: Socket, address: string) => Promise<Socket>;

/** For a channel of grpc-js to that address. It gets its connections as lanes do, and judges no certificate itself. */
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
    const beginning = new Set<Socket>();
    let isDestroyed = false;
    return {
      connect: async (dialed) => {
        if (isDestroyed) throw new Error('the channel is closed');
        dialed.on('error', () => {}); // what matters is that it closes
        beginning.add(dialed);
        const socket = await this.#secure(dialed, this.#address).finally(() => beginning.delete(dialed));
        return { socket, secure: 'encrypted' in socket };
      },
      waitForReady: () => Promise.resolve(),
      getCallCredentials: () => CallCredentials.createEmpty(),
      destroy() {
        isDestroyed = true;
        for (const socket of beginning) socket.destroy();
      },
    };
  }
}
