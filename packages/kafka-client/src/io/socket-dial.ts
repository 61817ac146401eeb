import { connect, type LookupFunction, type OnReadOpts, type Socket } from 'node:net';
import {
  type ByteReceiver,
  type ClientTls,
  type Dial,
  type DialFailure,
  defaultClientConfiguration,
  deliverBytes,
  type OutgoingStream,
  Secret,
  splitAddress,
} from '@moldau/core';
import { hostResolver } from '@moldau/core/host-resolver';
import { startTls, type TlsContext, TlsFault, tlsContext } from '@moldau/security/tls';

/** Keeps firewalls from dropping an idle connection. */
const KEEP_ALIVE_MS = 10_000;

const reasons: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'connection refused',
  ENOTFOUND: 'the host name is unknown',
  EAI_AGAIN: 'the host name cannot be resolved',
  EHOSTUNREACH: 'no route to the host',
  ENETUNREACH: 'no route to the host',
  ETIMEDOUT: 'no response',
  ERR_SOCKET_BAD_PORT: 'the port is invalid',
};

const contexts = new WeakMap<ClientTls, TlsContext>();

/** The `dial` port on the sockets of the operating system. */
export const socketDial: Dial = (address, tls) => new OutgoingSocket(address, tls);

class OutgoingSocket implements OutgoingStream {
  readonly remoteAddress: string;
  readonly takesRegions = false;
  failure: DialFailure | undefined;
  readonly #tls: ClientTls | undefined;
  #socket: Socket | undefined;
  /** What was written before the connection was ready. Undefined once it is. */
  #early: ((socket: Socket) => void)[] | undefined = [];

  constructor(address: string, tls: ClientTls | undefined) {
    this.remoteAddress = address;
    this.#tls = tls;
  }

  get localAddress(): string {
    return this.#socket?.localPort === undefined ? '' : `${this.#socket.localAddress}:${this.#socket.localPort}`;
  }

  receive(receiver: ByteReceiver): void {
    this.#open(receiver).then(
      (socket) => {
        socket.on('drain', () => receiver.drained());
        if (socket.closed) return receiver.closed();
        socket.once('close', () => receiver.closed());
        const early = this.#early ?? [];
        this.#early = undefined;
        for (const step of early) step(socket);
      },
      (error) => {
        this.failure ??= describeFailure(this.remoteAddress, error);
        this.#socket?.destroy();
        receiver.closed();
      },
    );
  }

  write(buffers: readonly Uint8Array[]): boolean {
    let hasRoom = true;
    this.#whenReady((socket) => {
      socket.cork();
      for (const buffer of buffers) if (buffer.length > 0) hasRoom = socket.write(buffer);
      socket.uncork();
    });
    return hasRoom;
  }

  pause(): void {
    this.#whenReady((socket) => socket.pause());
  }

  resume(): void {
    this.#whenReady((socket) => socket.resume());
  }

  end(): void {
    this.#whenReady((socket) => socket.destroySoon());
  }

  destroy(): void {
    this.#socket?.destroy();
  }

  #whenReady(step: (socket: Socket) => void): void {
    if (this.#early === undefined) step(this.#socket!);
    else this.#early.push(step);
  }

  async #open(receiver: ByteReceiver): Promise<Socket> {
    const context = this.#tls && contextOf(this.#tls);
    const onread: OnReadOpts = {
      buffer: () => receiver.room,
      callback(bytes) {
        receiver.arrived(bytes);
        return true;
      },
    };
    const plain = connect({
      ...splitAddress(this.remoteAddress),
      lookup,
      autoSelectFamily: true,
      noDelay: true,
      keepAlive: true,
      keepAliveInitialDelay: KEEP_ALIVE_MS,
      ...(context === undefined && { onread }),
    });
    this.#socket = plain;
    await new Promise((resolve, reject) => {
      plain.once('connect', resolve).on('error', reject);
      plain.once('close', () => reject(new Error('the connection was closed')));
    });
    if (context === undefined) return plain;
    const onRejected = ({ message }: TlsFault) => {
      this.failure = { kind: 'tls', message };
    };
    this.#socket = await startTls(plain, this.remoteAddress, { context, onRejected, isKafkaProtocol: true });
    return this.#socket.on('data', (bytes: Buffer) => deliverBytes(bytes, receiver));
  }
}

/** Resolves the name for each connection, because a broker may have moved to another IP address. */
const lookup: LookupFunction = (host, options, done) => {
  hostResolver.resolve(host).then(
    () => hostResolver.lastResult(host, options, done),
    (error) => done(error, []),
  );
};

function contextOf(tls: ClientTls): TlsContext {
  const known = contexts.get(tls);
  if (known !== undefined) return known;
  const pem = (text: string | undefined) => (text === undefined ? null : new Secret(text));
  const configuration = defaultClientConfiguration({
    'ssl.truststore.certificates': pem(tls.trustedCertificates),
    'ssl.keystore.certificate.chain': pem(tls.certificateChain),
    'ssl.keystore.key': tls.key ?? null,
    'ssl.endpoint.identification.algorithm': tls.checksHost ? 'https' : '',
    'ssl.enabled.protocols': tls.protocols,
    'ssl.cipher.suites': tls.cipherSuites,
  });
  const context = tlsContext({ value: (name) => configuration[name] as never, nameOf: (name) => name });
  contexts.set(tls, context);
  return context;
}

function describeFailure(address: string, error: NodeJS.ErrnoException): DialFailure {
  if (error instanceof TlsFault) return { kind: 'tls', message: error.message };
  const reason = reasons[error.code ?? ''] ?? (error.message || error.code);
  const namesAddress = reason?.startsWith(address) ?? false;
  return { kind: 'unreachable', message: namesAddress ? `${reason}` : `cannot connect to ${address}: ${reason}` };
}
