import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import {
  type Api,
  type ApiName,
  apis,
  decodeResponse,
  type RequestInputOf,
  type ResponseOf,
  readResponseHeader,
  requestFrame,
} from '@moldau/kafka-protocol';
import type { ClientExchange } from '@moldau/security';

/** A connection to the Kafka port that can send any bytes in any order. */
export class RawClient implements Disposable {
  readonly closed: Promise<void>;
  readonly #socket: Socket;
  #received = Buffer.alloc(0);
  #wake = () => {};

  constructor(port: number) {
    this.#socket = connect({ port, host: '127.0.0.1', noDelay: true });
    this.#socket.on('error', () => {});
    this.#socket.on('data', (chunk: Buffer) => {
      this.#received = Buffer.concat([this.#received, chunk]);
      this.#wake();
    });
    this.closed = new Promise((resolve) => this.#socket.once('close', () => resolve(this.#wake())));
  }

  async send(...parts: Uint8Array[]): Promise<void> {
    if (this.#socket.connecting) await once(this.#socket, 'connect');
    this.#socket.write(Buffer.concat(parts));
  }

  /** Resolves to the next frame without its size prefix, or to 'closed' if the connection closes first. */
  async frame(): Promise<Buffer | 'closed'> {
    while (this.#received.length < 4 || this.#received.length < 4 + this.#received.readInt32BE(0)) {
      if (this.#socket.closed) return 'closed';
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
    const frame = this.#received.subarray(4, 4 + this.#received.readInt32BE(0));
    this.#received = this.#received.subarray(4 + frame.length);
    return frame;
  }

  async response<Name extends ApiName>(
    name: Name,
    version = apis[name].versions.max,
  ): Promise<ResponseOf<Name> | 'closed'> {
    const frame = await this.frame();
    return frame === 'closed' ? frame : responseOf(name, version, frame);
  }

  async request<Name extends ApiName>(name: Name, request: RequestInputOf<Name>, version = apis[name].versions.max) {
    await this.send(frameOf(name, request, version));
    return this.response(name, version);
  }

  /** Runs a SASL exchange, and resolves to its last response. */
  async logIn(exchange: ClientExchange) {
    const handshake = await this.request('saslHandshake', { mechanism: exchange.mechanism });
    if (handshake === 'closed' || handshake.errorCode !== 0) return handshake;
    for (let token = exchange.first; ; ) {
      const response = await this.request('saslAuthenticate', { authBytes: token });
      const next = response === 'closed' || response.errorCode !== 0 ? undefined : exchange.next(response.authBytes);
      if (next === undefined) return response;
      token = next;
    }
  }

  /** Lists the topics that the connection's principal may describe. */
  async topics(): Promise<(string | null)[] | 'closed'> {
    const response = await this.request('metadata', ALL_TOPICS);
    return response === 'closed' ? response : response.topics.map(({ name }) => name);
  }

  [Symbol.dispose](): void {
    this.#socket.destroy();
  }
}

export const ALL_TOPICS = { topics: null, allowAutoTopicCreation: false, includeTopicAuthorizedOperations: false };

export function frameOf<Name extends ApiName>(
  name: Name,
  request: RequestInputOf<Name>,
  apiVersion = apis[name].versions.max,
  { correlationId = 1, clientId = 'raw' } = {},
): Buffer {
  return requestFrame(apis[name] as Api, { apiVersion, correlationId, clientId }, request as never);
}

/** Decodes a response frame without its size prefix. */
export function responseOf<Name extends ApiName>(name: Name, version: number, frame: Buffer): ResponseOf<Name> {
  const api = apis[name] as Api;
  return decodeResponse(api, version, frame, readResponseHeader(api, version, frame, 0).bodyAt) as ResponseOf<Name>;
}

export function sized(bytes: Uint8Array, claimed = bytes.length): Buffer {
  const size = Buffer.alloc(4);
  size.writeInt32BE(claimed);
  return Buffer.concat([size, bytes]);
}
