import { status } from '@grpc/grpc-js';
import type { MessageStream, StreamEnd, Traffic, Transport } from '@moldau/core';
import { type HostResolver, hostResolver } from '@moldau/core/host-resolver';
import {
  ConnectionAuthenticator,
  type LoginOptions,
  type OpenOnConnection,
} from '../session/connection-authenticator.ts';
import { CREDIT_BYTES } from '../stream-limits.ts';
import type { Secure } from './channel-credentials.ts';
import { channelOptions, type GrpcOptions } from './channel-options.ts';
import { ClosedStream } from './closed-stream.ts';
import { ConnectionSlot, type SetupOptions } from './connection-slot.ts';
import { GrpcClientStream } from './grpc-client-stream.ts';
import { GrpcConnection } from './grpc-connection.ts';
import { passThrough } from './pass-through.ts';

export interface GrpcTransportOptions extends GrpcOptions, SetupOptions {
  /** By default the resolver of the process. */
  readonly resolver?: HostResolver;
  /** What a peer may send ahead on one connection. */
  readonly windowBytes?: number;
  /** Without it connections are plain. */
  readonly secure?: Secure | undefined;
  /** Hears of each stream that an address ends because it does not know who calls. */
  readonly turnedAway?: (address: string, why: string) => void;
  /** Each connection logs in with it before its first stream. */
  readonly login?: LoginOptions | undefined;
}

export type CutRule = (address: string, method: string) => boolean;

/**
 * Streams over gRPC, one connection for each address and kind of traffic. A connection is made when it is needed and made
 * again after it broke; how often to try again is for the caller to decide.
 */
export class GrpcTransport implements Transport {
  readonly #options: GrpcTransportOptions;
  readonly #slots = new Map<string, ConnectionSlot>();
  readonly #streams = new Map<GrpcClientStream, { readonly connection: GrpcConnection; readonly method: string }>();
  readonly #logins = new WeakMap<GrpcConnection, ConnectionAuthenticator>();
  #isCut: CutRule | undefined;
  #closed = false;

  constructor(options: GrpcTransportOptions = {}) {
    this.#options = options;
  }

  open(address: string, method: string, traffic: Traffic): MessageStream {
    if (!isAddress(address)) return new ClosedStream(`'${address}' is no host:port`);
    if (this.#closed) return new ClosedStream('this node closes its connections');
    if (this.#isCut?.(address, method)) return new ClosedStream(`the way to ${address} is cut`);
    const connection = this.#slot(address, traffic).connection();
    return this.#logins.get(connection)?.open(method) ?? this.#open(connection, method);
  }

  #open(connection: GrpcConnection, method: string, judged = (end: StreamEnd) => end): MessageStream {
    const { client, address } = connection;
    if (connection.isClosed) return new ClosedStream(`no connection to ${address}`);
    const call = client.makeBidiStreamRequest(method, passThrough, passThrough);
    const creditBytes = this.#options.creditBytes ?? CREDIT_BYTES;
    const stream = new GrpcClientStream(call, creditBytes, client.getChannel().getTarget(), (end) =>
      judged(connection.explain(end)),
    );
    this.#streams.set(stream, { connection, method });
    call.once('status', ({ code, details }) => {
      this.#streams.delete(stream);
      if (code === status.UNAUTHENTICATED) this.#options.turnedAway?.(address, details);
    });
    return stream;
  }

  /** A fault made on purpose: breaks the streams that the rule names, and refuses such from now on. Undefined ends that. */
  cut(isCut: CutRule | undefined): void {
    this.#isCut = isCut;
    for (const [
      stream,
      {
        connection: { address },
        method,
      },
    ] of this.#streams)
      if (isCut?.(address, method)) stream.break(`the way to ${address} is cut`);
  }

  /** Breaks all streams; later ones end as `unavailable`. */
  close(): void {
    this.#closed = true;
    for (const stream of this.#streams.keys()) stream.break('this node closes its connections');
    for (const slot of this.#slots.values()) slot.close();
  }

  #slot(address: string, traffic: Traffic): ConnectionSlot {
    const key = `${traffic} ${address}`;
    const slot =
      this.#slots.get(key) ??
      new ConnectionSlot(
        {
          connect: (settled) => this.#connect(address, settled),
          failWaiting: (connection, message) => this.#failWaiting(connection, message),
          close: (connection) => this.#drop(connection),
        },
        this.#options,
      );
    this.#slots.set(key, slot);
    return slot;
  }

  #connect(address: string, settled: (isEstablished: boolean) => void): GrpcConnection {
    const { resolver = hostResolver, secure, login } = this.#options;
    const channel = {
      ...channelOptions(this.#options),
      'grpc.use_local_subchannel_pool': 1, // or both kinds of traffic would share one connection
      'grpc.enable_retries': 0,
      'grpc-node.flow_control_window': this.#options.windowBytes ?? 8 * 1024 * 1024,
    };
    const connection = new GrpcConnection(address, { channel, resolver, secure, settled });
    const open: OpenOnConnection = (method, judged) => this.#open(connection, method, judged);
    if (login !== undefined) this.#logins.set(connection, new ConnectionAuthenticator(address, open, login));
    return connection;
  }

  #failWaiting(connection: GrpcConnection, message: string): void {
    const end = { kind: 'unreachable', message, ...(connection.step === 'dns' && { isResolving: true }) } as const;
    this.#logins.get(connection)?.failWaiting(end);
    const waiting = [...this.#streams].filter(([, stream]) => stream.connection === connection);
    for (const [stream] of waiting) stream.fail(end);
  }

  #drop(connection: GrpcConnection): void {
    this.#logins.get(connection)?.close('the connection was closed before its login');
    connection.close();
  }
}

function isAddress(address: string): boolean {
  const port = Number(/^(?:\[[0-9a-f:.]+\]|[\w.-]+):(\d{1,5})$/i.exec(address)?.[1]);
  return port > 0 && port < 65_536;
}
