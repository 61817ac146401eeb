import { setMaxListeners } from 'node:events';
import type { Socket } from 'node:net';
import { type ChannelOptions, Client, connectivityState } from '@grpc/grpc-js';
import { type StreamEnd, splitAddress } from '@moldau/core';
import type { HostResolver } from '@moldau/core/host-resolver';
import { channelCredentials, type Secure } from './channel-credentials.ts';
import { resolvedBy } from './channel-resolver.ts';

/** The steps of a connection's setup, in order. `security` is the TLS handshake and the authentication of a node. */
export type SetupStep = 'dns' | 'tcp' | 'security' | 'http2';

export interface SetupFailure {
  readonly address: string;
  readonly step: SetupStep;
  /** Set if the step was still in progress after this time. */
  readonly timeoutMs?: number;
}

export interface GrpcConnectionOptions {
  readonly channel: ChannelOptions;
  readonly resolver: HostResolver;
  readonly secure: Secure | undefined;
  /** Called once, when the setup has succeeded or failed, unless the connection is closed before. */
  readonly settled: (isEstablished: boolean) => void;
}

/** One channel of grpc-js, used for one connection. It tracks the step that the setup has reached. */
export class GrpcConnection {
  readonly address: string;
  readonly client: Client;
  #step: SetupStep = 'dns';
  #isEstablished = false;
  #isEncrypted = false;
  /** The state of the channel is unreliable: a pending callback of grpc-js can change it after `close`. */
  #isClosed = false;
  /**
   * Tracked so that `close` can destroy them: grpc-js leaves a socket open until the server sends its HTTP/2 settings.
   */
  readonly #sockets = new Set<Socket>();
  /**
   * Aborts TCP handshakes in progress. Closing the channel does not, and they would keep the process alive until the
   * kernel gives up after two minutes.
   */
  readonly #dialing = new AbortController();

  constructor(address: string, { channel, resolver, secure, settled }: GrpcConnectionOptions) {
    this.address = address;
    const resolve = async () => {
      const addresses = await resolver.resolve(splitAddress(address).host);
      this.#step = 'tcp';
      return addresses;
    };
    setMaxListeners(0, this.#dialing.signal); // each IP address of the host adds one
    const { target, options } = resolvedBy(address, resolve, this.#dialing.signal);
    const secureAndTrack = async (dialed: Socket) => {
      this.#step = 'security';
      const socket = (await secure?.(dialed, address)) ?? dialed;
      this.#step = 'http2';
      this.#isEncrypted = 'encrypted' in socket;
      this.#track(socket);
      return socket;
    };
    const credentials = channelCredentials(address, secureAndTrack, () => this.#isClosed);
    this.client = new Client(target, credentials, { ...channel, ...options });
    this.client.getChannel().getConnectivityState(true);
    this.#watch(settled);
  }

  get step(): SetupStep {
    return this.#step;
  }

  get isReady(): boolean {
    return this.#state === connectivityState.READY;
  }

  /** False once the first attempt has succeeded or failed. */
  get isConnecting(): boolean {
    const state = this.#state;
    // grpc-js falls back to IDLE when a lookup takes longer than its backoff of about a second.
    const isStillResolving = state === connectivityState.IDLE && this.#step !== 'http2';
    return !this.#isEstablished && (state === connectivityState.CONNECTING || isStillResolving);
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Closes the channel to new streams. Streams that have already reached the server continue. */
  close(): void {
    const isUnused = this.isConnecting;
    this.#isClosed = true;
    this.client.close();
    if (isUnused) for (const socket of this.#sockets) socket.destroy();
    this.#endDialing();
  }

  /** Replaces the message of grpc-js for a failed HTTP/2 handshake, which names no cause. */
  explain(end: StreamEnd): StreamEnd {
    if (end.kind !== 'unreachable' || this.#isEstablished || this.#step !== 'http2') return end;
    if (this.#state !== connectivityState.TRANSIENT_FAILURE) return end;
    const message = this.#isEncrypted
      ? `${this.address} closed the connection after the TLS handshake`
      : `${this.address} accepted the connection, but the HTTP/2 handshake failed: ${end.message}`;
    return { kind: 'unreachable', message };
  }

  get #state(): connectivityState {
    return this.client.getChannel().getConnectivityState(false);
  }

  #track(socket: Socket): void {
    if (this.isClosed) return void socket.destroy();
    this.#sockets.add(socket);
    socket.once('close', () => {
      this.#sockets.delete(socket);
      this.#endDialing();
    });
  }

  /**
   * Aborts pending TCP handshakes once all established sockets have closed, because the abort would destroy those too.
   */
  #endDialing(): void {
    // Deferred, because a dial that began before `close` may still reach `net.connect` in this event-loop iteration, and
    // Node connects a socket whose signal is already aborted.
    if (this.isClosed && this.#sockets.size === 0) setImmediate(() => this.#dialing.abort());
  }

  #watch(settled: GrpcConnectionOptions['settled']): void {
    const channel = this.client.getChannel();
    channel.watchConnectivityState(this.#state, Number.POSITIVE_INFINITY, () => {
      if (this.isClosed) return;
      if (this.isConnecting) return this.#watch(settled);
      this.#isEstablished = this.#state !== connectivityState.TRANSIENT_FAILURE;
      settled(this.#isEstablished);
    });
  }
}

export function describeSetupTimeout({ address, step, timeoutMs }: SetupFailure): string {
  const steps: Readonly<Record<SetupStep, string>> = {
    dns: `the DNS lookup for ${address}`,
    tcp: `the TCP handshake with ${address}`,
    security: `the TLS handshake or node authentication with ${address}`,
    http2: `the HTTP/2 handshake with ${address}`,
  };
  return `${steps[step]} did not finish within ${timeoutMs} ms`;
}
