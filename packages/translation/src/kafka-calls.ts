import type { ApiName, RequestInputOf, ResponseOf } from '@moldau/kafka-protocol';
import type { Sendable } from '@moldau/rpc';

/**
 * Serves Kafka requests in the form of their newest version, and lists the results in request order. On a broker it
 * calls the request handlers. In the SDK it sends the requests to Apache Kafka.
 */
export interface KafkaCalls {
  call<Name extends ApiName>(
    name: Name,
    request: RequestInputOf<Name>,
    reply: (response: ResponseOf<Name>) => void,
  ): void;
}

export type Reply<Response> = (response: Sendable<Response>) => void;

/** Serves a unary method of the SDK with Kafka requests. */
export type Translation<Request, Response> = (request: Request, kafka: KafkaCalls, reply: Reply<Response>) => void;
