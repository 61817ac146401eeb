import { MoldauError } from '@moldau/core';
import type { KafkaConnection } from '@moldau/kafka-client';
import { type ApiName, apis, findOutOfRange, type RequestInputOf, type ResponseOf } from '@moldau/kafka-protocol';
import type { KafkaCalls } from '@moldau/translation';
import { requestAdapters, type Sender } from './request-adapters.ts';
import type { TransportParts } from './transport-parts.ts';

/** Sends the requests of one stream on one connection. They have the form that `KafkaCalls` describes. */
export class BrokerCalls {
  readonly parts: TransportParts;
  readonly connection: KafkaConnection;
  readonly #sender: Sender;

  /** `isWanted` keeps a request from being sent after the SDK has given up its stream. */
  constructor(parts: TransportParts, connection: KafkaConnection, isWanted: () => boolean, clientId?: string) {
    this.parts = parts;
    this.connection = connection;
    this.#sender = {
      connection,
      topics: parts.topics,
      send: async (name, request, options) => {
        if (!isWanted()) throw new Error('the stream is closed');
        return await connection.request(name, request, { ...options, clientId: clientId || undefined });
      },
    };
  }

  async request<Name extends ApiName>(
    name: Name,
    request: RequestInputOf<Name>,
    timeoutMs?: number,
  ): Promise<ResponseOf<Name>> {
    const wide = findOutOfRange(apis[name].request.fields, request);
    if (wide !== undefined) throw new MoldauError('INVALID_REQUEST', wide);
    const adapted = requestAdapters[name]?.(this.#sender, request);
    return await (adapted ?? this.#sender.send(name, request, timeoutMs === undefined ? {} : { timeoutMs }));
  }

  /** Runs a translation that the brokers of Moldau use too. */
  translate<Response>(run: (kafka: KafkaCalls, reply: (response: Response) => void) => void): Promise<Response> {
    return new Promise((resolve, reject) => {
      run({ call: (name, request, reply) => void this.request(name, request).then(reply).catch(reject) }, resolve);
    });
  }
}
