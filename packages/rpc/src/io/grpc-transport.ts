import { Client, connectivityState, status } from '@grpc/grpc-js';
import type { MessageStream, StreamEnd, Traffic, Transport } from '@moldau/core';
import { ConnectionLogin, type LoginOptions } from '../session/connection-login.ts';
import { CREDIT_BYTES } from '../stream-limits.ts';
import { channelCredentials, type Secure } from './channel-credentials.ts';
import { channelOptions, type GrpcOptions } from './channel-options.ts';
import { ClosedStream } from './closed-stream.ts';
import { GrpcClientStream } from './grpc-client-stream.ts';
import { passThrough } from './pass-through.ts';

export interface GrpcTransportOptions extends GrpcOptions {
  /** An address that does not answer counts as unreachable after this. */
  readonly connectTimeoutMs?: number;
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
  readonly #clients = new Map<string, Client>();
  readonly #streams = new Map<GrpcClientStream, { readonly address: string; readonly method: string }>();
  readonly #logins = new WeakMap<Client, ConnectionLogin>();
  #isCut: CutRule | undefined;
  #closed = false;

  constructor(options: GrpcTransportOptions = {}) {
    this.#options = options;
  }

  open(address: string, method: string, traffic: Traffic): MessageStream {
    if (!isAddress(address)) return new ClosedStream(`'${address}' is no host:port`);
    if (this.#closed) return new ClosedStream('this node closes its connections');
    if (this.#isCut?.(address, method)) return new ClosedStream(`the way to ${address} is cut`);
    const client = this.#client(address, traffic);
    return this.#logins.get(client)?.open(method) ?? this.#open(client, address, method);
  }

  #open(client: Client, address: string, method: string, judged?: (end: StreamEnd) => StreamEnd): MessageStream {
    if (client.getChannel().getConnectivityState(false) === connectivityState.SHUTDOWN)
      return new ClosedStream(`no connection to ${address}`);
    const call = client.makeBidiStreamRequest(method, passThrough, passThrough);
    const creditBytes = this.#options.creditBytes ?? CREDIT_BYTES;
    const stream = new GrpcClientStream(call, creditBytes, client.getChannel().getTarget(), judged);
    this.#streams.set(stream, { address, method });
    call.once('status', ({ code, details }) => {
      this.#streams.delete(stream);
      if (code === status.UNAUTHENTICATED) this.#options.turnedAway?.(address, details);
    });
    return stream;
  }

  /** A fault made on purpose: breaks the streams that the rule names, and refuses such from now on. Undefined ends that. */
  cut(isCut: CutRule | undefined): void {
    this.#isCut = isCut;
    for (const [stream, { address, method }] of this.#streams)
      if (isCut?.(address, method)) stream.break(`the way to ${address} is cut`);
  }

  /** Breaks all streams; later ones end as `unavailable`. */
  close(): void {
    this.#closed = true;
    for (const stream of this.#streams.keys()) stream.break('this node closes its connections');
    for (const client of this.#clients.values()) this.#drop(client);
  }

  /**
   * A Client lives as long as its connection. One that lost it would first wait, and fail all streams meanwhile; a new one
   * tries at once.
   */
  #client(address: string, traffic: Traffic): Client {
    const key = `${traffic} ${address}`;
    const present = this.#clients.get(key);
    if (present && isConnected(present)) return present;
    if (present) this.#drop(present); // streams that it still has go on
    const client = new Client(address, channelCredentials(address, this.#options.secure), {
      ...channelOptions(this.#options),
      'grpc.use_local_subchannel_pool': 1, // or both kinds of traffic would share one connection
      'grpc.enable_retries': 0,
      'grpc.service_config_disable_resolution': 1,
      'grpc-node.flow_control_window': this.#options.windowBytes ?? 8 * 1024 * 1024,
    });
    setTimeout(() => {
      if (client.getChannel().getConnectivityState(false) !== connectivityState.READY) client.close();
    }, this.#options.connectTimeoutMs ?? 2000).unref();
    this.#clients.set(key, client);
    const { login } = this.#options;
    if (login === undefined) return client;
    client.getChannel().getConnectivityState(true); // connects while the token is fetched
    const open = (method: string, judged?: (end: StreamEnd) => StreamEnd) =>
      this.#open(client, address, method, judged);
    this.#logins.set(client, new ConnectionLogin(address, open, login));
    return client;
  }

  #drop(client: Client): void {
    this.#logins.get(client)?.close('the connection was closed before its login');
    client.close();
  }
}

/** Or on the way to it. */
function isConnected(client: Client): boolean {
  const state = client.getChannel().getConnectivityState(false);
  return state === connectivityState.READY || state === connectivityState.CONNECTING;
}

function isAddress(address: string): boolean {
  const port = Number(/^(?:\[[0-9a-f:.]+\]|[\w.-]+):(\d{1,5})$/i.exec(address)?.[1]);
  return port > 0 && port < 65_536;
}
