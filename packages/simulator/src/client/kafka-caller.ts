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
import { KAFKA_DOOR } from '../network/simulated-socket.ts';

type Answered = (response: object | undefined) => void;

/** What it needs of a connection, so that a real one can take the place of a simulated. */
type Connection = Pick<MessageStream, 'receive' | 'send' | 'cancel'>;

export interface CallerPorts {
  readonly transport: { open(...where: Parameters<Ports['transport']['open']>): Connection };
}

interface Asked {
  readonly api: Api;
  readonly version: number;
  readonly answered: Answered;
}

const SIZE_BYTES = 4;

/** A connection to one broker in Kafka's protocol. Its answers come in the order of the questions. */
export class KafkaCaller {
  readonly #stream: Connection;
  readonly #asked: Asked[] = [];
  #bytes = Buffer.alloc(0);
  #correlationId = 0;
  isOpen = true;

  constructor({ transport }: CallerPorts, broker: string, door = KAFKA_DOOR) {
    this.#stream = transport.open(broker, door, 'data');
    this.#stream.receive({ message: (bytes) => this.#take(bytes), closed: () => this.#closed() });
  }

  /** `answered` comes once, without an answer when the connection breaks before. */
  ask<Name extends ApiName>(
    name: Name,
    request: RequestInputOf<Name>,
    answered: (response: ResponseOf<Name> | undefined) => void,
    version = apis[name].versions.max,
  ): void {
    if (!this.isOpen) return answered(undefined);
    const api = apis[name] as unknown as Api;
    this.#asked.push({ api, version, answered: answered as Answered });
    const header = { apiVersion: version, correlationId: ++this.#correlationId, clientId: 'member' };
    this.#stream.send(requestFrame(api, header, request as unknown as Record<string, never>));
  }

  close(): void {
    this.#stream.cancel();
    this.#closed();
  }

  #closed(): void {
    this.isOpen = false;
    for (const { answered } of this.#asked.splice(0)) answered(undefined);
  }

  #take(bytes: Buffer): void {
    this.#bytes = Buffer.concat([this.#bytes, bytes]);
    while (this.isOpen && this.#bytes.length >= SIZE_BYTES) {
      const end = SIZE_BYTES + this.#bytes.readInt32BE(0);
      if (this.#bytes.length < end) return;
      const frame = this.#bytes.subarray(SIZE_BYTES, end);
      this.#bytes = this.#bytes.subarray(end);
      const { api, version, answered } = this.#asked.shift()!;
      answered(decodeResponse(api, version, frame, readResponseHeader(api, version, frame).bodyAt));
    }
  }
}
