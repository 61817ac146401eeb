import { status } from '@grpc/grpc-js';
import {
  isAddress,
  type MessageStream,
  type StreamEnd,
  type StreamHandler,
  type Traffic,
  type Transport,
} from '@moldau/core';
import { type HostResolver, hostResolver } from '@moldau/core/host-resolver';
import {
  ConnectionAuthenticator,
  type OpenOnConnection,
  type SaslClientOptions,
} from '../session/connection-authenticator.ts';
import { CREDIT_BYTES } from '../stream-limits.ts';
import type { Secure } from './channel-credentials.ts';
import { channelOptions, type GrpcOptions } from './channel-options.ts';
import { ConnectionSlot, type SetupOptions } from './connection-slot.ts';
import { GrpcClientStream } from './grpc-client-stream.ts';
import { GrpcConnection } from './grpc-connection.ts';
import { passThrough } from './pass-through.ts';

export interface GrpcTransportOptions extends GrpcOptions, SetupOptions {
  /** By default the resolver of the process. */
  readonly resolver?: HostResolver;
  /** The HTTP/2 flow control window of a connection. */
  readonly windowBytes?: number;
  /** Secures each new connection. Without it, connections are plaintext. */
  readonly secure?: Secure | undefined;
  /** Called for each stream that a peer ends as UNAUTHENTICATED. */
  readonly onUnauthenticated?: (address: string, why: string) => void;
  /** If set, each connection authenticates with SASL before its first stream. */
  readonly sasl?: SaslClientOptions | undefined;
}

export type CutRule = (address: string, method: string) => boolean;

/**
 * A Transport over gRPC, with one connection per address and kind of traffic. It connects on demand, also after a
 * break. Retries and backoff are up to the caller.
 */
export class GrpcTransport implements Transport {
  readonly #options: GrpcTransportOptions;
  readonly #slots = new Map<string, ConnectionSlot>();
  readonly #streams = new Map<GrpcClientStream, { readonly connection: GrpcConnection; readonly method: string }>();
  readonly #authenticators = new WeakMap<GrpcConnection, ConnectionAuthenticator>();
  #isCut: CutRule | undefined;
  #closed = false;

  constructor(options: GrpcTransportOptions = {}) {
    this.#options = options;
  }

  open(address: string, method: string, traffic: Traffic): MessageStream {
    if (!isAddress(address)) return new ClosedStream(`'${address}' is not a valid host:port`);
    if (this.#closed) return new ClosedStream('the transport is closing its connections');
    if (this.#isCut?.(address, method)) return new ClosedStream(`the link to ${address} is cut by an injected fault`);
    const connection = this.#slot(address, traffic).connection();
    return this.#authenticators.get(connection)?.open(method) ?? this.#open(connection, method);
  }

  #open(connection: GrpcConnection, method: string, mapEnd = (end: StreamEnd) => end): MessageStream {
    const { client, address } = connection;
    if (connection.isClosed) return new ClosedStream(`no connection to ${address}`);
    const call = client.makeBidiStreamRequest(method, passThrough, passThrough);
    const creditBytes = this.#options.creditBytes ?? CREDIT_BYTES;
    const stream = new GrpcClientStream(call, creditBytes, client.getChannel().getTarget(), (end) =>
      mapEnd(connection.explain(end)),
    );
    this.#streams.set(stream, { connection, method });
    call.once('status', ({ code, details }) => {
      this.#streams.delete(stream);
      if (code === status.UNAUTHENTICATED) this.#options.onUnauthenticated?.(address, details);
    });
    return stream;
  }

  /**
   * Injects a network partition: it breaks the streams that match the rule, and fails new ones. Pass undefined to heal
   * the partition.
   */
  cut(isCut: CutRule | undefined): void {
    this.#isCut = isCut;
    for (const [
      stream,
      {
        connection: { address },
        method,
      },
    ] of this.#streams)
      if (isCut?.(address, method)) stream.break(`the link to ${address} is cut by an injected fault`);
  }

  /** Breaks all streams. Later streams end as `unreachable`. */
  close(): void {
    this.#closed = true;
    for (const stream of this.#streams.keys()) stream.break('the transport is closing its connections');
    for (const slot of this.#slots.values()) slot.close();
  }

  #slot(address: string, traffic: Traffic): ConnectionSlot {
    const key = `${traffic} ${address}`;
    if (!this.#slots.has(key)) this.#removeUnusedSlots();
    const slot: ConnectionSlot =
      this.#slots.get(key) ??
      new ConnectionSlot(
        {
          connect: (settled) => this.#connect(address, slot, settled),
          failWaiting: (connection, message) => this.#failWaiting(connection, message),
          close: (connection) => this.#drop(connection),
        },
        this.#options,
      );
    this.#slots.set(key, slot);
    return slot;
  }

  /** Without this, the lost connections of removed nodes would accumulate. */
  #removeUnusedSlots(): void {
    for (const [key, slot] of this.#slots) {
      if (!slot.isUnused) continue;
      this.#slots.delete(key);
      slot.close();
    }
  }

  #connect(address: string, slot: ConnectionSlot, settled: (isEstablished: boolean) => void): GrpcConnection {
    const { resolver = hostResolver, secure, sasl } = this.#options;
    const channel = {
      ...channelOptions(this.#options),
      'grpc.use_local_subchannel_pool': 1, // Otherwise both kinds of traffic would share one connection.
      'grpc.enable_retries': 0,
      'grpc-node.flow_control_window': this.#options.windowBytes ?? 8 * 1024 * 1024,
    };
    const connection = new GrpcConnection(address, { channel, resolver, secure, settled });
    const open: OpenOnConnection = (method, mapEnd) => this.#open(connection, method, mapEnd);
    if (sasl !== undefined)
      this.#authenticators.set(
        connection,
        new ConnectionAuthenticator(address, open, sasl, () => slot.drop(connection)),
      );
    return connection;
  }

  #failWaiting(connection: GrpcConnection, message: string): void {
    const end = { kind: 'unreachable', message, ...(connection.step === 'dns' && { isResolving: true }) } as const;
    this.#authenticators.get(connection)?.failWaiting(end);
    const waiting = [...this.#streams].filter(([, stream]) => stream.connection === connection);
    for (const [stream] of waiting) stream.fail(end);
  }

  #drop(connection: GrpcConnection): void {
    this.#authenticators.get(connection)?.close('the connection was closed before it authenticated');
    connection.close();
  }
}

/** A stream that fails as `unreachable` without an attempt to connect. */
class ClosedStream implements MessageStream {
  readonly #reason: string;

  constructor(reason: string) {
    this.#reason = reason;
  }

  receive(handler: StreamHandler): void {
    setImmediate(() => handler.closed({ kind: 'unreachable', message: this.#reason }));
  }

  send(): boolean {
    return true;
  }

  end(): void {}
  cancel(): void {}
  pause(): void {}
  resume(): void {}
}
