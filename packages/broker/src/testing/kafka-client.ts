import {
  type ApiName,
  apis,
  decodeResponse,
  type RequestInputOf,
  type ResponseOf,
  readResponseHeader,
  requestFrame,
} from '@moldau/kafka-protocol';
import type { MemoryConnection } from './memory-connection.ts';

interface SentRequest {
  readonly name: ApiName;
  readonly version: number;
}

/** A decoded response with the API and version of its request. */
export interface ReceivedResponse extends SentRequest {
  readonly correlationId: number;
  readonly response: unknown;
}

/** A Kafka protocol client that exchanges real wire frames with a broker. */
export class KafkaClient {
  readonly connection: MemoryConnection;
  readonly #run: (ms: number) => void;
  readonly #sent = new Map<number, SentRequest>();
  readonly #received: ReceivedResponse[] = [];
  #lastId = 0;
  #bytes = Buffer.alloc(0);

  /** `run` advances virtual time. */
  constructor(connection: MemoryConnection, run: (ms: number) => void) {
    this.connection = connection;
    this.#run = run;
  }

  /** Sends a request and returns its correlation id. */
  send<Name extends ApiName>(name: Name, request: RequestInputOf<Name>, version = apis[name].versions.max): number {
    const correlationId = ++this.#lastId;
    this.#sent.set(correlationId, { name, version });
    const header = { apiVersion: version, correlationId, clientId: 'test' };
    // biome-ignore lint/suspicious/noExplicitAny: the name ties request and API together, which the union of APIs hides
    this.connection.send(requestFrame(apis[name] as any, header, request as any));
    return correlationId;
  }

  /** Sends a request and waits up to 60 s of virtual time for its response. */
  call<Name extends ApiName>(
    name: Name,
    request: RequestInputOf<Name>,
    version = apis[name].versions.max,
  ): ResponseOf<Name> {
    const id = this.send(name, request, version);
    for (let ms = 0; ms < 60_000; ms += 5) {
      this.#run(5);
      const received = this.responses().find(({ correlationId }) => correlationId === id);
      if (received !== undefined) return received.response as ResponseOf<Name>;
      if (this.connection.state !== 'open') break;
    }
    throw new Error(`no response to ${name} ${version}: the connection is ${this.connection.state}`);
  }

  /** Returns all responses so far, in arrival order. */
  responses(): readonly ReceivedResponse[] {
    this.#bytes = Buffer.concat([this.#bytes, this.connection.read()]);
    while (this.#bytes.length >= 4 && this.#bytes.length >= 4 + this.#bytes.readInt32BE(0)) {
      const end = 4 + this.#bytes.readInt32BE(0);
      this.#received.push(this.#decode(this.#bytes.subarray(4, end)));
      this.#bytes = this.#bytes.subarray(end);
    }
    return this.#received;
  }

  #decode(frame: Buffer): ReceivedResponse {
    const sent = this.#sent.get(frame.readInt32BE(0));
    if (sent === undefined) throw new Error(`a response to a request that was never sent: ${frame.toString('hex')}`);
    const api = apis[sent.name];
    const { correlationId, bodyAt } = readResponseHeader(api, sent.version, frame);
    // biome-ignore lint/suspicious/noExplicitAny: as above
    return { ...sent, correlationId, response: decodeResponse(api as any, sent.version, frame, bodyAt) };
  }
}
