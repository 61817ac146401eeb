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

interface Asked {
  readonly name: ApiName;
  readonly version: number;
}

/** What came back, in the order it came. */
export interface Answered extends Asked {
  readonly correlationId: number;
  readonly response: unknown;
}

/** A client of the Kafka protocol with frames as they are on the wire. */
export class KafkaClient {
  readonly connection: MemoryConnection;
  readonly #run: (ms: number) => void;
  readonly #asked = new Map<number, Asked>();
  readonly #answered: Answered[] = [];
  #lastId = 0;
  #bytes = Buffer.alloc(0);

  /** `run` lets time pass. */
  constructor(connection: MemoryConnection, run: (ms: number) => void) {
    this.connection = connection;
    this.#run = run;
  }

  /** Sends a request and gives its correlation id. */
  send<Name extends ApiName>(name: Name, request: RequestInputOf<Name>, version = apis[name].versions.max): number {
    const correlationId = ++this.#lastId;
    this.#asked.set(correlationId, { name, version });
    const header = { apiVersion: version, correlationId, clientId: 'test' };
    // biome-ignore lint/suspicious/noExplicitAny: the name ties request and API together, which the union of APIs hides
    this.connection.send(requestFrame(apis[name] as any, header, request as any));
    return correlationId;
  }

  /** Sends a request and waits for its answer, as long as it takes within reason. */
  ask<Name extends ApiName>(
    name: Name,
    request: RequestInputOf<Name>,
    version = apis[name].versions.max,
  ): ResponseOf<Name> {
    const id = this.send(name, request, version);
    for (let ms = 0; ms < 60_000; ms += 5) {
      this.#run(5);
      const answer = this.answers().find(({ correlationId }) => correlationId === id);
      if (answer !== undefined) return answer.response as ResponseOf<Name>;
      if (this.connection.state !== 'open') break;
    }
    throw new Error(`no answer to ${name} ${version}: the connection is ${this.connection.state}`);
  }

  /** Every answer so far. */
  answers(): readonly Answered[] {
    this.#bytes = Buffer.concat([this.#bytes, this.connection.read()]);
    while (this.#bytes.length >= 4 && this.#bytes.length >= 4 + this.#bytes.readInt32BE(0)) {
      const end = 4 + this.#bytes.readInt32BE(0);
      this.#answered.push(this.#decode(this.#bytes.subarray(4, end)));
      this.#bytes = this.#bytes.subarray(end);
    }
    return this.#answered;
  }

  #decode(frame: Buffer): Answered {
    const asked = this.#asked.get(frame.readInt32BE(0));
    if (asked === undefined) throw new Error(`an answer to a request that was never sent: ${frame.toString('hex')}`);
    const api = apis[asked.name];
    const { correlationId, bodyAt } = readResponseHeader(api, asked.version, frame);
    // biome-ignore lint/suspicious/noExplicitAny: as above
    return { ...asked, correlationId, response: decodeResponse(api as any, asked.version, frame, bodyAt) };
  }
}
