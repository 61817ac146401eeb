import type { MessageStream, Ports } from '@moldau/core';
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
import { KAFKA_METHOD } from '../network/simulated-socket.ts';

type OnResponse = (response: object | undefined) => void;

/** The subset of a stream that is needed here, so that tests with real processes can supply a socket. */
type Connection = Pick<MessageStream, 'receive' | 'send' | 'cancel'>;

export interface ConnectionPorts {
  readonly transport: { open(...where: Parameters<Ports['transport']['open']>): Connection };
}

interface InFlightRequest {
  readonly api: Api;
  readonly version: number;
  readonly onResponse: OnResponse;
}

const SIZE_BYTES = 4;

/** A connection to one broker over the Kafka protocol. Responses arrive in request order. */
export class KafkaConnection {
  readonly #stream: Connection;
  readonly #inFlight: InFlightRequest[] = [];
  #bytes = Buffer.alloc(0);
  #correlationId = 0;
  isOpen = true;

  constructor({ transport }: ConnectionPorts, broker: string, method = KAFKA_METHOD) {
    this.#stream = transport.open(broker, method, 'data');
    this.#stream.receive({ message: (bytes) => this.#receive(bytes), closed: () => this.#closed() });
  }

  /** Calls `onResponse` once, with undefined if the connection breaks first. */
  send<Name extends ApiName>(
    name: Name,
    request: RequestInputOf<Name>,
    onResponse: (response: ResponseOf<Name> | undefined) => void,
    version = apis[name].versions.max,
  ): void {
    if (!this.isOpen) return onResponse(undefined);
    const api = apis[name] as unknown as Api;
    this.#inFlight.push({ api, version, onResponse: onResponse as OnResponse });
    const header = { apiVersion: version, correlationId: ++this.#correlationId, clientId: 'member' };
    this.#stream.send(requestFrame(api, header, request as unknown as Record<string, never>));
  }

  /** Like `send`, as a promise. */
  request<Name extends ApiName>(
    name: Name,
    request: RequestInputOf<Name>,
    version?: number,
  ): Promise<ResponseOf<Name> | undefined> {
    return new Promise((resolve) => this.send(name, request, resolve, version));
  }

  close(): void {
    this.#stream.cancel();
    this.#closed();
  }

  #closed(): void {
    this.isOpen = false;
    for (const { onResponse } of this.#inFlight.splice(0)) onResponse(undefined);
  }

  #receive(bytes: Buffer): void {
    this.#bytes = Buffer.concat([this.#bytes, bytes]);
    while (this.isOpen && this.#bytes.length >= SIZE_BYTES) {
      const end = SIZE_BYTES + this.#bytes.readInt32BE(0);
      if (this.#bytes.length < end) return;
      const frame = this.#bytes.subarray(SIZE_BYTES, end);
      this.#bytes = this.#bytes.subarray(end);
      const { api, version, onResponse } = this.#inFlight.shift()!;
      onResponse(decodeResponse(api, version, frame, readResponseHeader(api, version, frame).bodyAt));
    }
  }
}
